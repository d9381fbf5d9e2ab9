// Lets a method's action go beyond its room's limit (api/state-limit.js), because a removal can add
// bytes before it frees any.
import { hostOf } from './host-of.js'

/** In multiples of the limit. */
export const RESERVE = 1.25
/** On a server, a method's `this` has no host, and has its node's limit under this key instead. */
export const STATE_LIMIT = /* @__PURE__ */ Symbol.for('conflux.stateLimit')

/**
 * @param {unknown} node The `this` of the running method.
 * @param {number} [factor] How large the state may become, in multiples of the limit.
 */
export const useReserve = (node, factor = RESERVE) => {
  const limit = hostOf(node)?.stateLimit ?? Object(node)[STATE_LIMIT]
  limit?.allow(factor)
}
