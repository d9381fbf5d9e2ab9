// The entry `conflux-wasm/shared` for Node.js and edge runtimes. It never imports the WebAssembly
// module, so a server's bundler needs no setting for it.
import { internalsOf } from '../common/source.js'
import { createHandle } from '../sync/document/create-shared.js'
import { checkDocument } from '../sync/node/document-checks.js'
import { connector } from './connector.js'

/** @import { SharedDocument } from '../sync/document/shared-document.js' */
/** @import * as api from '../types/shared.js' */

export { avatars } from '../addons/people/avatars.js'
export { cursors } from '../addons/people/cursors.js'
export { saveChanges } from '../sync/document/save-changes.js'

const NO_ENGINE =
  'conflux: this call waits for an engine, but a document in Node.js has none without the ' +
  'option `conflux`. See "Components" in the guide "Testing and debugging"'

/**
 * In a test with a simulated DOM and without the option `conflux`, edits stay in memory, and the
 * calls that wait for the engine log a warning.
 * @type {typeof api.createShared}
 */
export const createShared = (options) => {
  const handle = createHandle(
    options,
    async ({ options: { conflux } }) => conflux && connector(conflux),
    checkDocument,
  )
  if (options.conflux || !globalThis.document) return handle
  const document = /** @type {SharedDocument} */ (internalsOf(handle)?.document)
  for (const name of /** @type {const} */ ([
    'perform',
    'undo',
    'redo',
    'load',
    'loaded',
    'ready',
    'settled',
  ])) {
    /** @type {Function} */
    const wait = handle[name]
    handle[name] = (/** @type {unknown[]} */ ...args) => {
      // Another handle may have given the document an engine.
      if (!document.connection && !document.options.conflux) console.warn(NO_ENGINE)
      return wait(...args)
    }
  }
  return handle
}
