// Lets a method's action go beyond its room's limit (api/state-limit.js), because a removal can add
// bytes before it frees any.
import { hostOf, realNode } from './host-of.js'

/** In multiples of the limit. */
export const RESERVE = 1.25

/**
 * @param {unknown} node The `this` of the running method.
 * @param {number} [factor] How large the state may become, in multiples of the limit.
 */
export const useReserve = (node, factor = RESERVE) =>
  hostOf(realNode(node))?.stateLimit?.allow(factor)
