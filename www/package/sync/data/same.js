// Equality of an app's own values, which may be dates, maps and sets.
import { MAX_DEPTH, isSameKind } from './values.js'

/** @type {(value: any) => any} */
const unwrap = (value) => {
  if (value instanceof Date) return [value.getTime()]
  return value instanceof Map || value instanceof Set ? [...value] : value
}

/**
 * Compares by content, because a store may copy its values.
 * @type {(a: any, b: any, depth?: number) => boolean}
 */
export const isSame = (a, b, depth = 0) => {
  if (Object.is(a, b)) return true
  const [one, other] = [unwrap(a), unwrap(b)]
  if (!isSameKind(one, other) || depth > MAX_DEPTH) return false
  return Object.keys({ ...one, ...other }).every((key) => isSame(one[key], other[key], depth + 1))
}
