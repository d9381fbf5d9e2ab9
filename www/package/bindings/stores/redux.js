// The entry `conflux-wasm/redux`.
export { actionRejected, confluxEnhancer, sharedChanged, sharedOptions } from './enhancer.js'
export { createStore, reduxOptions } from './replicated.js'
