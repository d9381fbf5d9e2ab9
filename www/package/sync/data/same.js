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
  /** @type {(_: unknown, key: any) => boolean} */
  const differs = (_, key) => !isSame(one[key], other[key], depth + 1)
  if (Array.isArray(one)) return (one.length > other.length ? one : other).findIndex(differs) < 0
  return !(
    Object.keys(one).some((key) => differs(one, key)) ||
    Object.keys(other).some((key) => !Object.hasOwn(one, key) && differs(one, key))
  )
}
