// The entry for tools that cannot copy files, and for plain scripts. The script contains the WebAssembly module, which
// makes the download a third larger.
import { CoreNode, initSync } from './conflux.js'
import wasm from './conflux_bg.inline.js'
import { createConflux } from '../api/shell.js'
import { cannotLoad } from '../common/errors.js'
import { withTabs } from './sharedtabs.js'

// Compiles on first use, so that the import succeeds where WebAssembly is unavailable.
const core = () => {
  try {
    initSync({ module: wasm })
  } catch (error) {
    throw cannotLoad(error)
  }
  return CoreNode
}

export const conflux = createConflux(core, withTabs)
export default conflux
