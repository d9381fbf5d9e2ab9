// The part of `conflux-wasm/shared` that a page loads only if an older version of the app has left
// unsent edits.
export { changeMigrator } from '../sync/connection/old-changes.js'
