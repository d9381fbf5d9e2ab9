// The entry `conflux-wasm/yjs`: a provider for Yjs documents.
export { prepareUpdate } from './prepare.js'
export { ConfluxProvider, yjsOptions } from './provider.js'
export { fromDoc, storeUpdate, toDoc } from './stored.js'
