// Imports a document's engine on demand.
import { fail } from '../common/errors.js'

/** @import { Conflux } from '../api/context.js' */

/** @param {{ conflux?: Conflux }} options */
export const loadEngine = async ({ conflux }) => {
  try {
    const { start } = await import('./sharedengine.js')
    return await start(conflux)
  } catch (cause) {
    const message = `Conflux's scripts cannot be loaded (${cause}), so nothing is shared or saved: reload the page`
    throw Object.assign(fail('CANNOT_LOAD', message), { cause })
  }
}
