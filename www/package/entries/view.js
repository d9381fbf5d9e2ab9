// The entry `conflux-wasm/view`: a user's private view, without a framework.
import { privateViewOf } from '../bindings/privateview.js'
import { badArgument } from '../common/options.js'

/** @type {typeof import('../types/view.js').watchView} */
export const watchView = (node, select, callback) => {
  const view = privateViewOf('watchView', node, select)
  if (typeof callback !== 'function') throw badArgument('watchView', 'a callback', callback)
  /** @type {any} */
  let last
  const notify = () => Object.is(last, (last = view.value)) || callback(last)
  const stop = view.watch(select, notify)
  // Another watcher may have the view already.
  notify()
  return stop
}
