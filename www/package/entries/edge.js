// The entry for edge runtimes that render pages, such as Cloudflare Workers. They can neither fetch
// nor compile the WebAssembly module, and an elastic cluster's node needs none to show its initial
// state.
import { createConflux } from '../api/shell.js'
import { fail } from '../common/errors.js'

const core = () => {
  throw fail(
    'UNSUPPORTED',
    'an edge runtime cannot load the WebAssembly module: call this only in the browser, or pass a compiled module to conflux-wasm/slim',
  )
}

export const conflux = createConflux(core, { missing: () => 'a browser', isServer: () => true })
export default conflux
