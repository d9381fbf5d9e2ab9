// The entry `conflux-wasm/redux`.
export { actionRejected, confluxEnhancer, sharedChanged } from './enhancer.js'
export { sharedOptions } from './redux-model.js'
export { invertSync } from '../../sync/node/invert-changes.js'
