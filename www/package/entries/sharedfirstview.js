// The part of `conflux-wasm/shared` that only a document with a fetched first view loads.
export { showFirstView } from '../sync/document/fetched-view.js'
