// The entry `conflux-wasm/shared` for browsers. It imports the engine on demand, so that a page
// renders without waiting for the WebAssembly module.
import { createHandle } from '../bindings/stores/document/create-shared.js'
import { fail } from '../common/errors.js'

/** @import { LoadEngine } from '../bindings/stores/document/shared-document.js' */
/** @import * as api from '../types/shared.js' */

export { avatars } from '../bindings/people/avatars.js'
export { cursors } from '../bindings/people/cursors.js'

/**
 * Imported once, because Safari resolves a second import before a top-level `await` has finished.
 * @type {Promise<typeof import('./browser.js')> | undefined}
 */
let core

/** @type {LoadEngine} */
const loadEngine = async (options) => {
  try {
    const [{ connector }, conflux] = await Promise.all([
      import('./sharedengine.js'),
      options.conflux ?? (core ??= import('./browser.js')).then(({ conflux }) => conflux),
    ])
    return connector(conflux)
  } catch (cause) {
    core = undefined
    const message = `Conflux's scripts cannot be loaded (${cause}), so nothing is shared or saved: reload the page`
    throw Object.assign(fail('CANNOT_LOAD', message), { cause })
  }
}

/** @type {typeof api.createShared} */
export const createShared = (options) => createHandle(options, loadEngine)
