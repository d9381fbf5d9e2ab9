// The part of `conflux-wasm/shared` that a page loads on demand. It must not import browser.js,
// whose top-level `await` the default targets of Vite 5 and 6 reject.
import { connector } from './connector.js'
import { coreUrls } from './core-urls.js'
import { downloadCore, downloadRoomCore } from './download-core.js'

/** @import { Conflux } from '../api/context.js' */
/** @import { SharedOptions } from '../types/shared.js' */

/**
 * The full module also runs rooms. So a site that does not serve the small one, or whose service
 * worker has not cached it, still works.
 * @param {SharedOptions<any>} options
 */
const download = async (options) => {
  const { full, small } = coreUrls(options)
  const forRooms = small && (await downloadRoomCore(small))
  return forRooms ?? downloadCore(full, (await import('./sharedtabs.js')).withTabs)
}

/**
 * @param {Conflux | undefined} conflux Without it, a WebAssembly module is downloaded.
 * @param {SharedOptions<any>} options The document's.
 */
export const start = async (conflux, options) => connector(conflux ?? (await download(options)))
