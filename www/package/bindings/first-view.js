// Shows a state that a server has rendered, until the page's own node has a usable one. The node
// never sees the rendered state, so it cannot store or send it.
import { CONNECTING } from '../common/connecting.js'
import { globalMap } from '../common/global-map.js'
import { badArgument } from '../common/options.js'
import { INTERNALS, internalsOf, isShared, nodeOf } from '../common/source.js'

/** @import { FirstView } from '../types/index.js' */
/** @import { Shared } from '../types/shared.js' */
/** @import { AnyNode, Internals } from '../common/source.js' */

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

/** @type {(source: AnyNode | Shared<any>, first: FirstView<unknown>) => boolean} */
const hasBetterState = (source, { index }) => {
  const { hasState, pending } = source.status()
  const { phase, lastApplied = 0, reason } = nodeOf(source)?.status() ?? {}
  // After the Back button, the cached copy is often newer than the rendered state.
  const hasCaughtUp = phase !== 'forming' || lastApplied >= index
  const isOffline = reason !== null && reason !== CONNECTING
  // The remaining edits of a running handler are still based on the rendered state.
  const inHandler = internalsOf(source)?.document.link?.pendingInHandler ?? 0
  return hasState && (hasCaughtUp || isOffline || pending > inHandler)
}

/** @type {(source: AnyNode | Shared<any>, first: FirstView<unknown>) => boolean} */
const isLive = (source, first) => {
  if (!live.has(source) && hasBetterState(source, first)) live.set(source, true)
  return live.has(source)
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
  const state = { ...internals.first.state, ...first.state }
  const get = () => (isLive(shared, first) ? shared.get() : state)
  return Object.assign(Object.create(shared), {
    [INTERNALS]: { ...internals, first: { ...internals.first, state }, rendered: first },
    get,
    getProvisionalState: get,
    getState: () => (isLive(shared, first) ? shared.getState() : state),
    /** @type {(keyOrChanges: unknown, value?: unknown) => void} */
    set(keyOrChanges, value) {
      // A pending edit ends the first view, but only after its handler. `end` switches to the live
      // state at once.
      const edited = { state, end: () => live.set(shared, true) }
      internals.set(keyOrChanges, value, isLive(shared, first) ? undefined : edited)
    },
  })
}

/** @type {(source: any, first: FirstView<any>) => any} */
export const withFirstView = (source, first) => {
  if (typeof first?.index !== 'number' || !('state' in first))
    throw badArgument('withFirstView', "the result of the server's read()", first)
  const known = standIns.get(first) ?? new WeakMap()
  const key = source ?? first
  if (!known.has(key))
    known.set(key, isShared(source) ? ofDocument(source, first) : ofNode(source, first))
  standIns.set(first, known)
  return known.get(key)
}
