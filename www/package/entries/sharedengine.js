// The part of `conflux-wasm/shared` that a page loads on demand. It must not import browser.js,
// whose top-level `await` the default targets of Vite 5 and 6 reject.
import { connector } from './connector.js'
import { downloadCore } from './download-core.js'

/** @import { Conflux } from '../api/context.js' */

/** @param {Conflux} [conflux] Without it, the WebAssembly module is downloaded. */
export const start = async (conflux) =>
  connector(conflux ?? (await downloadCore(new URL('conflux_bg.wasm', import.meta.url))))
