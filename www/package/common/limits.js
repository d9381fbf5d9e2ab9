// The size limit of a node's performs and actions, for add-ons that have to stay below it.
import { hostOf } from './host-of.js'

/** The default of the option `maxActionBytes`. */
export const MAX_ACTION_BYTES = 6 * 2 ** 20

/**
 * In bytes, as src/store/config.rs computes it. The relay's part is known only once the node has
 * connected.
 * @param {{ options?: { maxActionBytes?: number }, maxMessage?: number }} [host]
 */
export const maxBytesOf = ({ options, maxMessage } = {}) =>
  Math.min(options?.maxActionBytes ?? MAX_ACTION_BYTES, 0.75 * (maxMessage || Infinity))

/** @param {unknown} node */
export const maxActionBytes = (node) => maxBytesOf(hostOf(node))
