// Who has called a method.

/** @import { Judge } from '../api/context.js' */

/**
 * Whether the judge has called the method itself.
 * @param {Judge} node
 */
export const isOwnCall = (node) => node.performer.id === node.status().id

/**
 * Whether a method's caller has the `judge` role. Only the relay sets this claim. Memory rooms
 * do not, but there a judge still knows itself.
 * @param {Judge} node
 */
export const isServer = (node) =>
  node.performer.claims?.role === 'judge' || (isOwnCall(node) && node.status().access === 'judge')
