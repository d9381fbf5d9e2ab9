// The entry `conflux-wasm/view`: a user's private view, without a framework.
import { viewOf } from '../bindings/private-view-source.js'
import { badArgument } from '../common/options.js'

/** @type {typeof import('../types/view.js').watchView} */
export const watchView = (source, select, callback) => {
  if (!source) throw badArgument('watchView', 'the result of createShared() or conflux()', source)
  const { read, watch } = viewOf(select, 'watchView')
  if (typeof callback !== 'function') throw badArgument('watchView', 'a callback', callback)
  /** @type {any} */
  let last
  const notify = () => Object.is(last, (last = read(source))) || callback(last)
  const stop = watch(source, notify)
  // Another watcher may have the view already.
  notify()
  return stop
}
