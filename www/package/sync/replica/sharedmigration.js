// The part of a document or store that a page loads only if an older version of the app has left
// unsent edits. It is published under this name.
export { changeMigrator } from './old-changes.js'
