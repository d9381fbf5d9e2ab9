// Finds the fewest moves that turn one order into another, and applies them. Moves are stored, so
// `reorder` must never change its results.

/** @import { Id } from './scope.js' */
/**
 * @typedef {{ ids: Id[], after?: Id, before?: Id }} Place Consecutive items that are new or have
 *   moved, and their neighbors that have not.
 */

/**
 * Marks a longest increasing subsequence, by patience sorting. Negative numbers are skipped.
 * @param {ArrayLike<number>} numbers The old position of each item.
 * @returns {Uint8Array} 1 for each item that need not move.
 */
const longestIncreasing = (numbers) => {
  /**
   * For each length, the index at which the subsequence with the lowest end ends.
   * @type {number[]}
   */
  const ends = []
  const previous = new Int32Array(numbers.length)
  for (let i = 0; i < numbers.length; i++) {
    if (numbers[i] < 0) continue
    let [low, high] = [0, ends.length]
    while (low < high) {
      const middle = (low + high) >> 1
      if (numbers[ends[middle]] < numbers[i]) low = middle + 1
      else high = middle
    }
    previous[i] = low > 0 ? ends[low - 1] : -1
    ends[low] = i
  }
  const marks = new Uint8Array(numbers.length)
  for (let i = ends.at(-1) ?? -1; i >= 0; i = previous[i]) marks[i] = 1
  return marks
}

/**
 * The fewest moves and insertions that turn one order into another.
 * @type {(before: Id[], after: Id[]) => Place[]}
 */
export const placesOf = (before, after) => {
  if (after.every((id, i) => id === before[i])) return []
  const positions = new Map(before.map((id, position) => [id, position]))
  const isUnmoved = longestIncreasing(after.map((id) => positions.get(id) ?? -1))
  /** @type {Place[]} */
  const places = []
  /** @type {Place} */
  let place = { ids: [] }
  for (const [i, id] of after.entries()) {
    if (!isUnmoved[i]) place.ids.push(id)
    else {
      if (place.ids.length > 0) places.push({ ...place, before: id })
      place = { ids: [], after: id }
    }
  }
  return place.ids.length > 0 ? [...places, place] : places
}

/**
 * Applies moves to a list of ids. Items that were moved to the start or the end go there. Other
 * items go next to one of their neighbors, or to the end if both neighbors are gone.
 * @type {(ids: Id[], places: Place[]) => Id[]}
 */
export const reorder = (ids, places) => {
  const placed = new Set(places.flatMap((place) => place.ids))
  const unmoved = ids.filter((id) => !placed.has(id))
  const positions = new Map(unmoved.map((id, position) => [id, position]))
  /** @param {Place} place */
  const gapOf = ({ after, before }) => {
    if (before === undefined) return unmoved.length
    if (after === undefined) return 0
    const previous = positions.get(after)
    return previous === undefined ? (positions.get(before) ?? unmoved.length) : previous + 1
  }
  /** @type {Id[][][]} */
  const gaps = []
  for (const place of places) (gaps[gapOf(place)] ??= []).push(place.ids)
  /** @param {number} gap */
  const inGap = (gap) => gaps[gap]?.flat() ?? []
  return [
    ...new Set([...unmoved.flatMap((id, gap) => [...inGap(gap), id]), ...inGap(unmoved.length)]),
  ]
}
