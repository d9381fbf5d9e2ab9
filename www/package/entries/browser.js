// The entry for browsers and bundlers. The import waits for the WebAssembly module, so that `conflux()` can be synchronous.
// It never fails: browsers cache a module's error, and every module that imports it would fail too.
import { downloadCore } from './download-core.js'
import { withTabs } from './sharedtabs.js'

export const conflux = await downloadCore(new URL('conflux_bg.wasm', import.meta.url), withTabs)
export default conflux
