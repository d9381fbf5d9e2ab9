// Estimates which old value has become which new one, from the content that only those two share.
import { isContainer } from '../data/values.js'

/** @typedef {Map<string, number>} Leaves Scalars with the names of their properties, and sizes. */

/** So many other items show which values are usual in a list. */
export const SAMPLE = 20
const SEVERAL = -1

/** @type {(value: any, name?: string, leaves?: Leaves) => Leaves} */
const leavesOf = (value, name = '', leaves = new Map()) => {
  if (!isContainer(value)) return leaves.set(`${name}:${value}`, `${value}`.length + 1)
  for (const [key, part] of Object.entries(value))
    leavesOf(part, Array.isArray(value) ? name : `${name}.${key}`, leaves)
  return leaves
}

/**
 * Which of these items has each leaf.
 * @param {Leaves[]} items
 */
const ownersOf = (items) => {
  /** @type {Map<string, number>} */
  const owners = new Map()
  items.forEach((leaves, index) => {
    for (const leaf of leaves.keys()) owners.set(leaf, owners.has(leaf) ? SEVERAL : index)
  })
  return owners
}

/**
 * The pairs of indexes whose values have something in common, the most similar first. `isMost` says
 * whether that is over half of the smaller one.
 * @param {unknown[]} old
 * @param {unknown[]} now
 * @param {unknown[]} others Items that are neither.
 */
export const similarPairs = (old, now, others) => {
  const [oldLeaves, newLeaves] = [old, now].map((values) => values.map((value) => leavesOf(value)))
  const [oldOwners, newOwners] = [ownersOf(oldLeaves), ownersOf(newLeaves)]
  const usual = leavesOf(others)
  /**
   * What several items have in common, such as `done: false`, says nothing either way.
   * @param {Leaves} leaves
   */
  const telling = (leaves) =>
    [...leaves].filter(
      ([leaf]) =>
        oldOwners.get(leaf) !== SEVERAL && newOwners.get(leaf) !== SEVERAL && !usual.has(leaf),
    )
  /** @param {Leaves} leaves */
  const sizeOf = (leaves) => telling(leaves).reduce((sum, [, size]) => sum + size, 0)
  const newSizes = newLeaves.map(sizeOf)
  const pairs = oldLeaves.flatMap((leaves, from) => {
    /** @type {Map<number, number>} */
    const common = new Map()
    for (const [leaf, size] of telling(leaves)) {
      const to = newOwners.get(leaf)
      if (to !== undefined) common.set(to, (common.get(to) ?? 0) + size)
    }
    const oldSize = sizeOf(leaves)
    return [...common].map(([to, size]) => ({
      from,
      to,
      share: size / Math.min(oldSize, newSizes[to]),
    }))
  })
  return pairs
    .sort((a, b) => b.share - a.share)
    .map(({ from, to, share }) => ({ from, to, isMost: share > 0.5 }))
}
