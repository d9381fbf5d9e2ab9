// Finds the items that a list has kept from its previous version, by identity and without a lookup
// for each. The JSON check and the frozen copy then visit only the others.

/** How far an item is searched for on each side, for each item of the gap before it. */
const REACH = 64

/** @param {number} n */
const isPowerOfTwo = (n) => n > 0 && (n & (n - 1)) === 0

/**
 * V8 copies a frozen list ten times as fast as a loop reads it.
 * @type {(list: readonly unknown[]) => readonly unknown[]}
 */
const readable = (list) => (Object.isExtensible(list) ? list : [...list])

/**
 * The runs of items that both lists have, in the order of `after`. Each has `count` items, from
 * `start` in `after` and from `from` in `before`. An empty run marks the end. Items that a sort has
 * scattered are in no run.
 * @param {readonly unknown[]} before
 * @param {readonly unknown[]} after
 */
export const sharedRuns = (before, after) => {
  const [old, list] = [readable(before), readable(after)]
  /** @type {{ start: number, from: number, count: number }[]} */
  const runs = []
  // `misses` is the length of the current gap. An item without a match has replaced one.
  for (let start = 0, from = 0, misses = 0; start < list.length && old.length > 0;) {
    const item = list[start]
    const fromEnd = start + old.length - list.length
    if (item !== old[from]) {
      if (fromEnd >= 0 && item === old[fromEnd]) from = fromEnd
      // Each search of a gap reaches twice as far, so all of them cost in proportion to the gap.
      else if (isPowerOfTwo(misses)) {
        const first = Math.max(0, from - REACH * misses)
        const found = old.slice(first, from + REACH * misses).indexOf(item)
        if (found >= 0) from = first + found
      }
    }
    const most = Math.min(list.length - start, old.length - from)
    let count = 0
    while (count < most && Object.is(list[start + count], old[from + count])) count++
    if (count > 0) runs.push({ start, from, count })
    // A short run does not end a gap, or a sorted list would be searched again and again.
    misses = count > misses ? 0 : misses + 1
    start += count || 1
    from += count || 1
  }
  runs.push({ start: list.length, from: 0, count: 0 })
  return runs
}
