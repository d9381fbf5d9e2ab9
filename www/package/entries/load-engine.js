// Imports a document's engine on demand, and starts whatever need not wait for it.
import { fail } from '../common/errors.js'
import { startEarly } from './head-start.js'

/** @import { Conflux } from '../api/context.js' */
/** @import { Connect, SharedDocument } from '../sync/document/shared-document.js' */

/**
 * @param {SharedDocument} document
 * @param {Conflux} [conflux]
 * @param {() => void} [requestCore] Called without `conflux`.
 * @returns {Promise<Connect>}
 */
export const loadEngine = async (document, conflux, requestCore) => {
  const engine = import('./sharedengine.js').then(({ start }) => start(conflux, document.options))
  try {
    // A prerendered page connects only when the user opens it.
    if (!Object(globalThis.document).prerendering) document.headStart = startEarly(document, engine)
    // A document that this task has created between tabs comes first, because its module serves both.
    if (document.options.room) await undefined
    if (!conflux) requestCore?.()
  } catch {
    // The engine runs into the same problem, and reports it.
  }
  try {
    return await engine
  } catch (cause) {
    const message = `Conflux's scripts cannot be loaded (${cause}), so nothing is shared or saved: reload the page`
    throw Object.assign(fail('CANNOT_LOAD', message), { cause })
  }
}
