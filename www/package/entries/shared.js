// The entry `conflux-wasm/shared` for browsers. It imports the engine on demand, so that a page
// renders without waiting for the WebAssembly module.
import { requestCore } from '../common/core-response.js'
import { createHandle } from '../sync/document/create-shared.js'
import { coreUrls } from './core-urls.js'
import { loadEngine } from './load-engine.js'

/** @import * as api from '../types/shared.js' */

export { avatars } from '../addons/people/avatars.js'
export { cursors } from '../addons/people/cursors.js'
export { saveChanges } from '../sync/document/save-changes.js'

/** @type {typeof api.createShared} */
export const createShared = (options) =>
  createHandle(options, (document) =>
    loadEngine(document, document.options.conflux, () => {
      const { full, small } = coreUrls(document.options)
      requestCore(small ?? full)
      // The engine waits for these, and reports a failure.
      if (!small) import('./sharedtabs.js').catch(() => {})
      if (document.options.room) import('../storage/journals/offline.js').catch(() => {})
    }),
  )
