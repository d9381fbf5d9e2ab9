// Protects a fully replicated reducer from slices that are injected later. A node without such a
// slice ignores its actions when it replays the log, and its state can become the cluster's.
import { fail } from '../../common/errors.js'

/** @import { AnyNode } from '../../api/context.js' */

/** @param {(state?: any, action?: any) => any} reduce */
export const guardLateSlices = (reduce) => {
  const slices = () => Object.keys(Object(reduce()))
  /**
   * The slices of each node when it became ready.
   * @type {WeakMap<object, string[]>}
   */
  const known = new WeakMap()
  return {
    /** @param {AnyNode} node */
    start: (node) =>
      node.ready.then(
        () => known.set(node, slices()),
        () => {},
      ),
    /**
     * Runs on the dispatching node and on the leader, because either may be the one with the slice.
     * @type {(node: AnyNode, name: string, args: any[]) => void}
     */
    call(node, name, [action]) {
      const early = known.get(node)
      if (name !== 'dispatch' || !early) return
      for (const key of slices().filter((key) => !early.includes(key))) {
        const before = reduce(node.getProvisionalState())
        if (reduce(before, action)[key] === before[key]) continue
        throw fail(
          'LATE_SLICE',
          `the slice \`${key}\` was added after \`ready\` and would lose data: use confluxEnhancer, or inject the slice at startup`,
        )
      }
    },
  }
}
