// The size limit of a node's performs and actions, for add-ons that have to stay below it.
import { hostOf } from './host-of.js'

/**
 * In bytes, as src/store/config.rs computes it. The relay's part is known only once the node has
 * connected.
 * @param {unknown} node
 */
export const maxActionBytes = (node) => {
  const { options, maxMessage = Infinity } = hostOf(node) ?? {}
  return Math.min(options?.maxActionBytes ?? 2 ** 20, 0.75 * maxMessage)
}
