// What the bindings for all frameworks share: what of a node they show, and how a selection stays the same value.

/** @import { Node } from '../types/index.js' */
/** @typedef {Node<any, any>} AnyNode */
/**
 * Something that a node has and a component shows: how to hear of changes, how to read it, and what a page shows first. If a
 * server has rendered the page, that must be the same, or the framework would find two different pages: on servers, nodes of
 * elastic clusters have only a first state, and nobody is there.
 * @typedef {{
 *   watch: (node: AnyNode, callback: () => void) => () => void,
 *   read: (node: AnyNode) => any,
 *   first: (node: AnyNode) => any,
 * }} Source
 */

/**
 * @param {'state' | 'status'} what
 * @param {Source['read']} read
 * @returns {Source['first']}
 */
const rendered = (what, read) => (node) => {
  const first = /** @type {any} */ (node)[Symbol.for('conflux.rendered')]
  return first ? first[what] : read(node)
}

const getState = (/** @type {AnyNode} */ node) => node.getState()
const getProvisionalState = (/** @type {AnyNode} */ node) => node.getProvisionalState()
const getStatus = (/** @type {AnyNode} */ node) => node.status()
/** @type {readonly any[]} */
export const nobody = []

/** @type {Source} */
export const committed = { watch: (node, callback) => node.subscribe(callback), read: getState, first: rendered('state', getState) }
/** @type {Source} */
export const provisional = {
  watch: (node, callback) => node.on('provisional', callback),
  read: getProvisionalState,
  first: rendered('state', getProvisionalState),
}
/** @type {Source} */
export const status = { watch: (node, callback) => node.on('status', callback), read: getStatus, first: rendered('status', getStatus) }
/** @type {Source} */
export const presence = { watch: (node, callback) => node.on('presence', callback), read: (node) => node.presence.all(), first: () => nobody }

/** Whether there is something to undo or to redo. @type {Source} */
export const undoing = {
  watch: (undo, callback) => /** @type {any} */ (undo).subscribe(callback),
  read: (undo) => undo.status(),
  first: (undo) => undo.status(),
}

/**
 * Makes a function that returns the value that it gets, or the one before if that is equal: so a component does not render for
 * nothing.
 * @param {(a: any, b: any) => boolean} [isEqual]
 */
export const steady = (isEqual = Object.is) => {
  /** @type {[unknown] | undefined} */
  let last
  return (/** @type {unknown} */ value) => {
    if (!last || !isEqual(last[0], value)) last = [value]
    return last[0]
  }
}
