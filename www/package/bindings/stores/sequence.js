// Finds the fewest moves that turn one order into another.

/**
 * Marks a longest increasing subsequence, by patience sorting. Negative numbers are skipped.
 * @param {ArrayLike<number>} numbers The old position of each item.
 * @returns {Uint8Array} 1 for each item that need not move.
 */
export const longestIncreasing = (numbers) => {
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
