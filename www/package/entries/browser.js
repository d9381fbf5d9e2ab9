// The entry for browsers and bundlers. The import waits until the WebAssembly module is ready, so that `conflux()`
// itself can be synchronous.
import init, { CoreNode } from './conflux.js'
import { createConflux } from '../api/shell.js'
import { browser } from '../browser/platform.js'
import { fail } from '../common/errors.js'

const source = new URL('conflux_bg.wasm', import.meta.url)
try {
  await init({ module_or_path: source })
} catch (error) {
  const hint = 'is this file there, and of the same release as the scripts? A bundler may have left it behind, and a cache may have an older one'
  throw fail('CANNOT_LOAD', `the WebAssembly module ${source} cannot be loaded: ${error.message}; ${hint}`)
}

export const conflux = createConflux(() => CoreNode, browser)
export default conflux
