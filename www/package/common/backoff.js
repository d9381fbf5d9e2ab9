// Exponential backoff.

/**
 * The first and the longest pause, in ms, and by how much each one grows.
 * @typedef {{ first: number, longest?: number, factor?: number }} Pauses
 */

/**
 * The next pause, in ms.
 * @param {Pauses} pauses
 * @param {number} earlier How many pauses have gone before it.
 */
export const backoff = ({ first, longest = Infinity, factor = 2 }, earlier) =>
  Math.min(first * factor ** earlier, longest)
