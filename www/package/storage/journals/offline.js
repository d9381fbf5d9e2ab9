// The part of the package that is loaded on demand: in a room, or when another tab has left a
// journal. Its name stays, because servers may list the package's files.
export { Recovery } from './recovery.js'
export { endLogin } from './unsent.js'
