// The part of the package that is loaded on demand: with `offline`, or when another page has left a
// journal. Its name stays, because servers may list the package's files.
export { Recovery } from './recovery.js'
export { Queues } from './queue.js'
export { endFilesLogin } from '../file-database.js'
