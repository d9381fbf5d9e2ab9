// The difference between two whole values. Deltas are stored, so `applyDelta` is a format.
//
// | delta                 | meaning                        |
// | --------------------- | ------------------------------ |
// | `{ key: delta }`      | changes an object's properties |
// | `[start, end, items]` | replaces a range of a list     |
// | `[value]`, a scalar   | replaces the value             |
// | `[]`                  | deletes it                     |
import { isEqual } from '../data/scope.js'
import { isContainer, isPlain, map, own } from '../data/values.js'

/**
 * Returns the lengths of the common prefix and the common suffix. The two do not overlap.
 * @type {(before: string | unknown[], after: string | unknown[]) => [number, number]}
 */
export const equalEnds = (before, after) => {
  /** @param {number} i */
  const isEqualAt = (i) => before.at(i) === after.at(i) || isEqual(before.at(i), after.at(i))
  const most = Math.min(before.length, after.length)
  let [start, tail] = [0, 0]
  while (start < most && isEqualAt(start)) start++
  while (start + tail < most && isEqualAt(-1 - tail)) tail++
  return [start, tail]
}

/** @type {(before: unknown, after: unknown) => unknown} */
export const deltaOf = (before, after) => {
  if (isPlain(before) && isPlain(after)) {
    const changed = Object.keys({ ...before, ...after }).filter(
      (key) => !isEqual(own(before, key), own(after, key)),
    )
    return Object.fromEntries(
      changed.map((key) => [key, deltaOf(own(before, key), own(after, key))]),
    )
  }
  if (Array.isArray(before) && Array.isArray(after)) {
    const [start, tail] = equalEnds(before, after)
    return [start, before.length - tail, after.slice(start, after.length - tail)]
  }
  if (after === undefined) return []
  return isContainer(after) ? [after] : after
}

/** @type {(delta: unknown) => boolean} */
export const isDelta = (delta) => {
  if (isPlain(delta)) return Object.values(delta).every(isDelta)
  if (!Array.isArray(delta) || delta.length < 2) return delta !== undefined
  const [start, end, items] = delta
  return [start, end].every(Number.isInteger) && start >= 0 && start <= end && Array.isArray(items)
}

/** @type {(value: unknown, delta: unknown) => unknown} */
export const applyDelta = (value, delta) => {
  if (isPlain(delta)) {
    const changed = map(delta, (inner, key) => applyDelta(own(value, key), inner))
    const entries = Object.entries({ ...(isPlain(value) && value), ...changed })
    return Object.fromEntries(entries.filter(([, part]) => part !== undefined))
  }
  if (!Array.isArray(delta)) return delta
  if (delta.length < 2) return delta[0]
  const [start, end, items] = delta
  return Array.isArray(value) ? [...value.slice(0, start), ...items, ...value.slice(end)] : items
}
