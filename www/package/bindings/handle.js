// What bindings know about the result of `createShared`, without importing that entry.

/** @import { Node } from '../types/index.js' */
/** @import { Shared, SharedOptions, SharedStatus } from '../types/shared.js' */
/** @typedef {Node<any, any>} AnyNode */
/** @typedef {{ state: object, end(): void }} EditedView */
/**
 * @typedef {object} Internals
 * @property {SharedOptions<any>} options
 * @property {{ state: object, status: SharedStatus }} first What a server renders.
 * @property {(keyOrChanges: unknown, value: unknown, view?: EditedView) => void} set Like the handle's,
 *   for an edit of a state that is shown in place of the document's.
 * @property {() => () => () => unknown} own Keeps a new handle from opening its document. Returns a
 *   function that opens it, which returns one that releases it.
 */

export const INTERNALS = Symbol.for('conflux.shared')

/** @type {(value: any) => Internals | undefined} */
export const internalsOf = (value) => value?.[INTERNALS]

/**
 * @param {unknown} value
 * @returns {value is Shared<any>}
 */
export const isShared = (value) => internalsOf(value) !== undefined

/** @type {(source: Shared<any> | AnyNode | null | undefined) => AnyNode | undefined} */
export const nodeOf = (source) => (isShared(source) ? source.node : (source ?? undefined))

/**
 * Calls back when presence changes, or a document gets another node.
 * @type {(source: Shared<any> | AnyNode, callback: () => void) => () => void}
 */
export const watchPresence = (source, callback) => {
  if (!isShared(source)) return source.on('presence', callback)
  let { node } = source
  let unwatch = node?.on('presence', callback)
  const unsubscribe = source.subscribe(() => {
    if (source.node === node) return
    unwatch?.()
    node = source.node
    unwatch = node?.on('presence', callback)
    callback()
  })
  return () => {
    unsubscribe()
    unwatch?.()
  }
}
