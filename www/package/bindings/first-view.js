// Shows a state that a server has rendered, until the page's own node has a usable one. The node
// never sees the rendered state, so it cannot store or send it. A document adopts the view, so that
// the user can edit it: see shown-view.js.
import { globalMap } from '../common/global-map.js'
import { badArgument } from '../common/options.js'
import { INTERNALS, internalsOf, isHistory, isShared } from '../common/source.js'
import { ShownView } from '../sync/document/shown-view.js'
import { prefersNode } from '../sync/replica/base.js'

/** @import { FirstView } from '../types/index.js' */
/** @import { Shared } from '../types/shared.js' */
/** @import { AnyNode, Internals } from '../common/source.js' */
/** @import { SharedDocument } from '../sync/document/shared-document.js' */

/**
 * The nodes and documents that have shown their own state. They never return to a rendered one.
 * @type {WeakMap<object, true>}
 */
const live = /* @__PURE__ */ globalMap('liveSources')
/**
 * Caches the results of `withFirstView`, because hooks subscribe again whenever they get another
 * object.
 * @type {WeakMap<FirstView<unknown>, WeakMap<object, object>>}
 */
const standIns = /* @__PURE__ */ globalMap('firstViews')
/**
 * The room or name of the document that each view was first shown for.
 * @type {WeakMap<FirstView<unknown>, unknown>}
 */
const addresses = /* @__PURE__ */ globalMap('firstViewAddresses')

/** @type {(node: AnyNode, first: FirstView<unknown>) => boolean} */
const isLive = (node, { index }) => {
  if (!live.has(node) && prefersNode({ source: 'rendered', index }, node.status()))
    live.set(node, true)
  return live.has(node)
}

/** @type {(node: AnyNode | undefined, first: FirstView<unknown>) => object} */
const ofNode = (node, first) => {
  /** @type {(callback: () => void, stop?: () => void) => () => void} */
  const alsoWhenLive = (callback, stop) => {
    if (!node) return () => {}
    const check = () => {
      if (!isLive(node, first)) return
      for (const stopChecking of stops) stopChecking()
      callback()
    }
    const stops = live.has(node) ? [] : [node.on('status', check), node.on('pending', check)]
    return () => [stop, ...stops].forEach((it) => it?.())
  }
  return {
    [Symbol.for('conflux.context')]: { host: { rendered: first, node } },
    getState: () => (node && isLive(node, first) ? node.getState() : first.state),
    getProvisionalState: () =>
      node && isLive(node, first) ? node.getProvisionalState() : first.state,
    /** @param {() => void} callback */
    subscribe: (callback) => alsoWhenLive(callback, node?.subscribe(callback)),
    /** @type {(event: 'provisional', callback: (state?: unknown) => void) => () => void} */
    on: (event, callback) => alsoWhenLive(callback, node?.on(event, callback)),
  }
}

/** @type {(shared: Shared<any>, first: FirstView<any>) => object} */
const ofDocument = (shared, first) => {
  const internals = /** @type {Internals} */ (internalsOf(shared))
  const document = /** @type {SharedDocument} */ (internals.document)
  const state = { ...internals.first.state, ...first.state }
  const address = internals.options.room ?? internals.options.name
  if (!addresses.has(first)) addresses.set(first, address)
  // After a route change, an app may still pass the previous room's view, whose index means nothing.
  const index = addresses.get(first) === address ? first.index : -1
  /**
   * Returns whether the view has ended. If not, the document may adopt it. A server's document must
   * not, because it belongs to all requests.
   */
  const hasEnded = (adopts = Boolean(globalThis.document)) => {
    if (live.has(shared)) return true
    const { firstView, interim, connection } = document
    const isOver = () =>
      interim.source === 'kept' || connection?.replaces({ source: 'rendered', index: first.index })
    if (!firstView && isOver()) live.set(shared, true)
    else if (adopts) (firstView ?? new ShownView(document)).add(first.state, index)
    return live.has(shared)
  }
  const get = () => {
    const isOwn = hasEnded() || globalThis.document || document.firstView
    return isOwn ? shared.get() : state
  }
  /** @type {(keyOrChanges: any, value?: any) => void} */
  const set = (keyOrChanges, value) => {
    hasEnded(Boolean(globalThis.document || internals.options.conflux))
    shared.set(keyOrChanges, value)
  }
  hasEnded()
  return Object.assign(Object.create(shared), {
    [INTERNALS]: { ...internals, first: { ...internals.first, state }, rendered: first },
    get,
    set,
    getProvisionalState: get,
    getState: () => (hasEnded() ? shared.getState() : state),
  })
}

/** @type {(source: any, first: FirstView<any>) => any} */
export const withFirstView = (source, first) => {
  if (typeof first?.index !== 'number' || !('state' in first))
    throw badArgument('withFirstView', "the result of the server's read()", first)
  if (isHistory(source)) return source
  const known = standIns.get(first) ?? new WeakMap()
  const key = source ?? first
  if (!known.has(key))
    known.set(key, isShared(source) ? ofDocument(source, first) : ofNode(source, first))
  standIns.set(first, known)
  return known.get(key)
}
