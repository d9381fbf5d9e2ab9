// Lets a Redux store take a frozen slice from its node without comparing the two (reconcile.js).
// If the node has reduced the slice from the very object that the store shows, the store's own
// reducer would have kept the same parts.
import { freeze } from '../../common/freeze.js'
import { isContainer } from '../../sync/data/values.js'

/** @import { Slices } from '../../sync/data/values.js' */
/**
 * @typedef {object} Lineage
 * @property {unknown[]} origins What the store may be showing since the last comparison.
 * @property {WeakSet<object>} descendants The node's slice then, and all that was reduced from it.
 */

export class FrozenSlices {
  /** @type {Map<string, Lineage>} */
  #lineages = new Map()

  /** @param {Slices} initial A slice that starts frozen has a reducer that never mutates. */
  constructor(initial) {
    for (const [key, slice] of Object.entries(initial))
      if (isContainer(slice) && Object.isFrozen(slice))
        this.#lineages.set(key, { origins: [], descendants: new WeakSet() })
  }

  /** @type {(before: Slices, after: Slices) => void} */
  reduced(before, after) {
    for (const [key, { descendants }] of this.#lineages)
      if (descendants.has(before[key]) && isContainer(after[key])) descendants.add(after[key])
  }

  /**
   * Freezes the node's slice, so that the store can share its parts. Returns whether the store can
   * take it as it is.
   * @type {(key: string, shown: unknown, slice: any) => boolean}
   */
  offer(key, shown, slice) {
    const lineage = this.#lineages.get(key)
    if (!lineage || !isContainer(slice)) return false
    freeze(slice)
    const descends = lineage.descendants.has(slice) && lineage.origins.includes(shown)
    // The store is compared once more before it takes the slice.
    lineage.origins = descends ? [shown, slice] : [slice]
    lineage.descendants = new WeakSet([slice])
    return descends
  }
}
