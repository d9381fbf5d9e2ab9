// The way from a public node to its inside. It uses a symbol, because each entry bundles its own
// copy of this file.

/** @import { AnyNode, Context } from '../api/context.js' */
/** @import { NodeHost } from '../api/host.js' */

/**
 * All of a node's internal state. tests/node/bundles.test.mjs lists the files that may use it.
 * @type {(node: unknown) => Context | undefined}
 */
export const contextOf = (node) => Object(node)[Symbol.for('conflux.context')]

/**
 * What an extension may use of a node; `undefined` for any other value.
 * @type {(node: unknown) => NodeHost | undefined}
 */
export const hostOf = (node) => contextOf(node)?.host

/**
 * The node of a method's `this`, which on a server only stands in for it (server/isolate.js). Its
 * core must not be called until the method has returned.
 * @type {<Node>(self: Node) => Node}
 */
export const realNode = (self) => Object(self)[Symbol.for('conflux.node')] ?? self

/**
 * The fields of a node's status that each edit needs.
 * @type {(node: AnyNode) => Pick<NodeHost, 'pending' | 'access'>}
 */
export const progressOf = (node) => hostOf(node) ?? node.status()
