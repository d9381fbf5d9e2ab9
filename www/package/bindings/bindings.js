// The code that the bindings for all frameworks share: the values that hooks read from a node or
// document, and the memoizing of selections.
import { hostOf } from '../common/host-of.js'
import { badArgument } from '../common/options.js'
import {
  internalsOf,
  isHistory,
  isShared,
  nodeOf,
  subscribeTo,
  watchPresence,
} from '../common/source.js'

export { internalsOf, subscribeTo } from '../common/source.js'
export { acquire } from '../common/release.js'
export { withFirstView } from './first-view.js'
export { keyOf, keyWithSetter } from './key-source.js'
export { idsOf, itemOf, itemWithSetter, setItem } from './record-sources.js'
export { viewOf } from './private-view-source.js'
export { avatars } from '../addons/people/avatars.js'
export { cursors } from '../addons/people/cursors.js'

/** @import { Node, Status } from '../types/index.js' */
/** @typedef {Node<any, any>} AnyNode */
/** @typedef {(state: any) => unknown} Selector */
/** @typedef {(a: any, b: any) => boolean} Equality */
/**
 * A value of a node or document that a component shows. `watch` subscribes to it, and `read`
 * returns it. `first` returns the value for hydration, which must match the server's HTML: on a
 * server, the node of an elastic cluster has only its first state, and presence is empty.
 *
 * `watch` passes `true` if the state is unchanged but bound fields must be rewritten, because their
 * input was rejected.
 * @typedef {{
 *   watch: (node: any, callback: (isRepeat?: unknown) => void) => () => void,
 *   read: (node: any) => any,
 *   first: (node: any) => any,
 * }} Source
 */

/** @type {(what: 'state' | 'status', watch: Source['watch'], read: Source['read']) => Source} */
const rendered = (what, watch, read) => ({
  watch,
  read,
  first(node) {
    const first = internalsOf(node)?.first ?? hostOf(node)?.rendered
    return first ? first[what] : read(node)
  },
})

const committed = rendered('state', subscribeTo, (node) => node.getState())
const provisional = rendered(
  'state',
  (node, callback) => {
    if (isShared(node)) return subscribeTo(node, callback, 'first')
    let last = node.getProvisionalState()
    return node.on('provisional', (/** @type {unknown} */ state) => {
      const isRepeat = state === last
      last = state
      callback(isRepeat)
    })
  },
  (node) => node.getProvisionalState(),
)

/**
 * Each node's status as of its last `status` event. The counters in `status()` change without an
 * event, and React would abandon a transition for a blocking render if it saw such a change.
 * @type {WeakMap<AnyNode, Status>}
 */
const statuses = new WeakMap()
/** @param {AnyNode} node */
const lastStatus = (node) => {
  if (!statuses.has(node)) {
    statuses.set(node, node.status())
    node.on('status', (status) => statuses.set(node, status))
  }
  return /** @type {Status} */ (statuses.get(node))
}
const nodeStatus = rendered(
  'status',
  (node, callback) => {
    lastStatus(node)
    // During an outage, apps show how many performs are pending.
    const count = () => {
      if (lastStatus(node).connected) return
      statuses.set(node, node.status())
      callback()
    }
    const stops = [node.on('status', callback), node.on('provisional', count)]
    return () => stops.forEach((stop) => stop())
  },
  lastStatus,
)

/** The status of an undo history, or of a document of `createShared`. */
const ownStatus = rendered('status', subscribeTo, (owner) => owner.status())

/** @param {unknown} source */
const statusOf = (source) => (isShared(source) ? ownStatus : nodeStatus)
/** @type {Source} */
const status = {
  watch: (source, callback) => statusOf(source).watch(source, callback),
  read: (source) => statusOf(source).read(source),
  first: (source) => statusOf(source).first(source),
}

/** @type {readonly any[]} */
const nobody = []
/** @type {Source} */
const presence = {
  watch: watchPresence,
  read: (source) => nodeOf(source)?.presence.all() ?? nobody,
  first: () => nobody,
}

/** @type {Source} */
const pending = {
  watch: (source, callback) =>
    isShared(source) ? subscribeTo(source, callback) : source.on('pending', callback),
  read: (node) => node.status().pending,
  first: () => 0,
}

/**
 * Creates a document without opening it, because a render may be discarded. `retain` opens it, and
 * returns a function that releases it. A history belongs to whoever opened it, and stays open.
 * With `maySuspend`, `ready()` opens it too, because the component may wait for that before it mounts.
 * @type {<T>(create: () => T, caller?: string, maySuspend?: boolean) => { shared: T, retain: () => () => void }}
 */
export const ownDocument = (create, caller = 'useDocument', maySuspend = true) => {
  const shared = create()
  const retain = isHistory(shared) ? () => () => {} : internalsOf(shared)?.own(maySuspend)
  if (!retain) throw badArgument(caller, 'a function that returns createShared(…)', shared)
  return { shared, retain }
}

/**
 * Returns a function that returns its argument, or the previous result if the two are equal. This
 * keeps a component from rendering without need.
 * @param {Equality} [isEqual]
 * @param {[unknown]} [last] The value to compare with first.
 */
export const steady = (isEqual = Object.is, last = undefined) => {
  /** @param {unknown} value */
  return (value) => {
    if (!last || !isEqual(last[0], value)) last = [value]
    return last[0]
  }
}

/**
 * A framework's reactive value for a source, or for what `selector` selects from it. It shows
 * `without` while there is no node.
 * @template N
 * @typedef {(
 *   node: N,
 *   source: Source,
 *   selector?: Selector,
 *   isEqual?: Equality,
 *   without?: unknown,
 * ) => unknown} UseSource
 */

/**
 * @typedef {'useStatus' | 'usePresence' | 'usePending' | 'useUndo' | 'useConflux'
 *   | 'useProvisional'} HookName
 */

/**
 * The hooks that every framework exports.
 * @type {<N>(useSource: UseSource<N>) => Record<HookName, (
 *   node: N,
 *   selector?: Selector,
 *   isEqual?: Equality,
 * ) => unknown>}
 */
export const hooksFor = (useSource) => ({
  useStatus: (node) => useSource(node, status),
  usePresence: (node, selector, isEqual) =>
    useSource(node, presence, selector, isEqual, selector ? undefined : nobody),
  usePending: (node) => useSource(node, pending, undefined, undefined, 0),
  useUndo: (undo) => useSource(undo, ownStatus),
  useConflux: (node, selector, isEqual) => useSource(node, committed, selector, isEqual),
  useProvisional: (node, selector, isEqual) => useSource(node, provisional, selector, isEqual),
})
