// The entry `conflux-wasm/shared` for development servers. Vite before 8 moves the package's scripts
// away from the WebAssembly file, so this entry embeds the module. The engine still loads on demand,
// so that an app goes through the same states as in production.
import { createHandle } from '../sync/document/create-shared.js'
// This import must be static. When an app starts to import another entry, Vite renames the chunks that
// use conflux.js, and Vite 8 notices that only if an entry's static imports have changed.
import inline from './inline.js'
import { loadEngine } from './load-engine.js'

/** @import * as api from '../types/shared.js' */

export { avatars } from '../addons/people/avatars.js'
export { cursors } from '../addons/people/cursors.js'
export { saveChanges } from '../sync/document/save-changes.js'

/** @type {typeof api.createShared} */
export const createShared = (options) =>
  createHandle(options, (document) => loadEngine(document, document.options.conflux ?? inline))
