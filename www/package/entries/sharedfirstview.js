// The part of `conflux-wasm/shared` that only a document with the option `firstView` loads.
export { isFirstVisit } from '../storage/first-visit.js'
export { showFirstView } from '../sync/document/fetched-view.js'
