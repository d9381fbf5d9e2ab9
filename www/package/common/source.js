// Resolves a source: the node or document that a hook or add-on is given. A document has no node
// until its engine has loaded, and may get another one later.

/** @import { ConfluxError, Node } from '../types/index.js' */
/** @import { Shared, SharedOptions, SharedStatus } from '../types/shared.js' */
/** @typedef {Node<any, any>} AnyNode */
/**
 * @typedef {object} Internals
 * @property {SharedOptions<any>} options
 * @property {{
 *   reject(error: ConfluxError, change: {}): void,
 *   listeners: { isEditing: boolean },
 *   headStart?: object,
 *   connection?: { rejections: Error[] },
 * }} document The document, which all its handles share.
 * @property {{ state: object, status: SharedStatus }} first What a server renders.
 * @property {{ view?: unknown }} [rendered] The first view of `withFirstView`.
 * @property {(maySuspend: boolean) => () => () => unknown} own Keeps a new handle from opening its
 *   document by itself, and with `maySuspend` lets `ready()` open it. Returns a function that opens
 *   the document, and that in turn returns a function that releases it.
 */

export const INTERNALS = Symbol.for('conflux.shared')
/** Under this key, a history stores the node or document that it was opened for. */
export const DOCUMENT = /* @__PURE__ */ Symbol.for('conflux.document')

/** Under this key, a store's adapter may have a function that `attach` calls with its arguments. */
export const ON_ATTACH = /* @__PURE__ */ Symbol.for('conflux.onAttach')

/** Under this key, an adapter has `true` if the app has named each of its values. */
export const HAS_NAMED_KEYS = /* @__PURE__ */ Symbol.for('conflux.hasNamedKeys')

/** An adapter passes this to its listener just before the app resets the store. */
export const RESET = /* @__PURE__ */ Symbol.for('conflux.reset')

/** @type {(value: any) => Internals | undefined} */
export const internalsOf = (value) => value?.[INTERNALS]

/**
 * @param {unknown} value
 * @returns {value is Shared<any>}
 */
export const isShared = (value) => internalsOf(value) !== undefined

/**
 * Whether this is a result of `openHistory`: a read-only node that also has a document's `get`.
 * @param {any} value
 */
export const isHistory = (value) => Boolean(value?.goTo)

/**
 * When a document calls a listener, in the order of the calls. With `first`, it is called for each
 * write. With `version`, it is called only once for the writes that a handler has staged
 * (mutation-writer.js), so it may read the state at no extra cost. The app's listeners have
 * `write`, and are also called for each write.
 * @typedef {'first' | 'version' | 'write'} Timing
 */
export const TIMING = /* @__PURE__ */ Symbol.for('conflux.timing')

/** @type {(source: { subscribe: Function }, callback: () => void, timing?: Timing) => () => void} */
export const subscribeTo = (source, callback, timing = 'version') =>
  source.subscribe(Object.assign(() => callback(), { [TIMING]: timing }))

/**
 * Unlike the app's own read of `node`, this keeps the token of a head start.
 * @type {(source: any) => AnyNode | undefined}
 */
export const nodeOf = (source) => {
  if (!isShared(source)) return source ?? undefined
  return internalsOf(source)?.document.headStart ? undefined : source.node
}

/**
 * Calls `start` with each node that a source has, now or later. If `start` returns a function, that
 * function is called when the source loses the node. Returns a function that stops following.
 * @type {(source: unknown, start: (node: AnyNode) => (() => void) | void) => () => void}
 */
export const followNode = (source, start) => {
  /** @type {AnyNode | undefined} */
  let node
  /** @type {(() => void) | void} */
  let stop
  /** @param {AnyNode} [next] */
  const switchTo = (next) => {
    if (next === node) return
    node = next
    stop = void stop?.()
    stop = next && start(next)
  }
  switchTo(nodeOf(source))
  const unsubscribe = isShared(source)
    ? subscribeTo(source, () => switchTo(nodeOf(source)))
    : undefined
  return () => {
    unsubscribe?.()
    switchTo(undefined)
  }
}

/**
 * Like `followNode`, for something that a component shows. `callback` also runs when a document
 * gets or loses its node.
 * @type {(source: unknown, watch: (node: AnyNode) => () => void, callback: () => void) => () => void}
 */
export const watchNode = (source, watch, callback) => {
  let isWatching = false
  const stop = followNode(source, (node) => {
    const unwatch = watch(node)
    if (isWatching) callback()
    return () => {
      unwatch()
      if (isWatching) callback()
    }
  })
  isWatching = true
  return () => {
    isWatching = false
    stop()
  }
}

/** @type {(source: unknown, callback: () => void) => () => void} */
export const watchPresence = (source, callback) =>
  watchNode(source, (node) => node.on('presence', callback), callback)
