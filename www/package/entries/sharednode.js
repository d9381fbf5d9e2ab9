// The entry `conflux-wasm/shared` for Node.js and edge runtimes. It never imports the WebAssembly
// module, so a server's bundler needs no setting for it.
import { createHandle } from '../sync/document/create-shared.js'
import { connector } from './connector.js'

/** @import * as api from '../types/shared.js' */

export { avatars } from '../addons/people/avatars.js'
export { cursors } from '../addons/people/cursors.js'
export { saveChanges } from '../sync/document/save-changes.js'

/**
 * In a test with a simulated DOM and without the option `conflux`, edits stay in memory.
 * @type {typeof api.createShared}
 */
export const createShared = (options) =>
  createHandle(options, async ({ conflux }) => conflux && connector(conflux))
