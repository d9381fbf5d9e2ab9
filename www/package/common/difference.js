// Finds which parts of a list or object a new version has replaced, by identity. Every pass over an
// edit starts here, and then visits only those parts.
//
// The difference of a large value is remembered, so that later passes need not scan it again.
import { globalMap } from './global-map.js'
import { isTable, rowsOf, tables } from './tables.js'

/**
 * The parts that only the old version has, and those that only the new one has, by index or key. A
 * part that has changed or moved is in both. For lists, the indexes ascend, and the items in
 * neither map are identical and in the same order in both versions. For objects, `keepsOrder` may tell
 * that no key has moved, and that the new ones are last, in the order of `added`.
 * @template [Key=any]
 * @typedef {{ removed: Map<Key, any>, added: Map<Key, any>, keepsOrder?: boolean }} Difference
 */
/**
 * What is known of a large value. `from` is the `id` of an earlier version, because a reference
 * would keep all versions in memory.
 * @typedef {{ id: symbol, keys?: string[], from?: symbol, difference?: Difference }} Version
 */

/** Lists and objects with fewer parts are quicker to scan than to remember. */
export const LARGE = 64
/** After a mismatch, two lists are searched this far for an item that both have. */
const LOOKAHEAD = 16

/** @type {WeakMap<object, Version>} */
const versions = /* @__PURE__ */ globalMap('versions')

/** @type {(value: object) => Version} */
const versionOf = (value) => {
  const version = versions.get(value) ?? { id: Symbol() }
  versions.set(value, version)
  return version
}

/** @type {(object: object, keys: string[]) => string[]} */
export const rememberKeys = (object, keys) =>
  keys.length < LARGE ? keys : (versionOf(object).keys = keys)

/**
 * `Object.keys`, cached for large objects, where the call is slow because it has to sort the keys.
 * @type {(object: object) => string[]}
 */
export const keysOf = (object) => {
  const rows = tables.get(object)
  if (rows) return rows.keys
  const keys = versions.get(object)?.keys ?? Object.keys(object)
  return keys.length < LARGE ? keys : rememberKeys(object, keys)
}

/** @type {(before: object, after: object, difference: Difference) => void} */
export const remember = (before, after, difference) => {
  // An object is large if the keys of one of its versions are remembered.
  const isLarge = Array.isArray(after)
    ? after.length >= LARGE
    : versions.has(before) || versions.has(after)
  if (isLarge) Object.assign(versionOf(after), { from: versionOf(before).id, difference })
}

/**
 * Counts the identical items from indexes `i` and `j` on, up to `most`. A `step` of -1 goes
 * backwards.
 * @type {(a: readonly unknown[], i: number, b: readonly unknown[], j: number, most: number, step: number) => number}
 */
export const countSame = (a, i, b, j, most, step) => {
  let count = 0
  for (; count < most && Object.is(a[i], b[j]); count++) {
    i += step
    j += step
  }
  return count
}

/**
 * Like `differenceOf` for lists, but always scans.
 * @type {(first: readonly unknown[], second: readonly unknown[]) => Difference<number>}
 */
export const scanLists = (first, second) => {
  // V8 copies a frozen list ten times as fast as a loop reads it.
  const [before, after] = [[...first], [...second]]
  const [removed, added] = [new Map(), new Map()]
  const shorter = Math.min(before.length, after.length)
  const front = countSame(before, 0, after, 0, shorter, 1)
  const back = countSame(before, before.length - 1, after, after.length - 1, shorter - front, -1)
  const [oldEnd, end] = [before.length - back, after.length - back]
  for (let i = front, j = front; i < oldEnd || j < end;) {
    // How many items to skip on each side. The nearest match wins. Without a match, one item on
    // each side counts as replaced.
    let [gone, come] = [1, 1]
    for (let away = LOOKAHEAD; away > 0; away--) {
      if (i + away < oldEnd && before[i + away] === after[j]) [gone, come] = [away, 0]
      else if (j + away < end && before[i] === after[j + away]) [gone, come] = [0, away]
    }
    if (i === oldEnd || j === end) [gone, come] = [oldEnd - i, end - j]
    for (; gone > 0; gone--) removed.set(i, before[i++])
    for (; come > 0; come--) added.set(j, after[j++])
    const same = countSame(before, i, after, j, Math.min(oldEnd - i, end - j), 1)
    i += same
    j += same
  }
  return { removed, added }
}

/**
 * Like `scanLists`, for objects. It always compares the values, but may use remembered keys.
 * @type {(before: Record<string, any>, after: Record<string, any>) => Difference<string>}
 */
export const scanObjects = (before, after) => {
  const ofRows = rowsOf(before)?.differenceTo(rowsOf(after))
  if (ofRows) return ofRows
  const [removed, added] = [new Map(), new Map()]
  const [old, keys] = [keysOf(before), keysOf(after)]
  // A table is slow to read by key.
  const [oldValues, values] = [tables.get(before)?.values(), tables.get(after)?.values()]
  let hasSameKeys = old.length === keys.length
  for (let i = 0; i < keys.length; i++) {
    const key = keys[i]
    hasSameKeys &&= key === old[i]
    const part = values ? values[i] : after[key]
    if (Object.is(part, oldValues && key === old[i] ? oldValues[i] : before[key])) continue
    added.set(key, part)
    if (Object.hasOwn(before, key)) removed.set(key, before[key])
  }
  if (!hasSameKeys)
    for (const key of old) if (!Object.hasOwn(after, key)) removed.set(key, before[key])
  return { removed, added, keepsOrder: hasSameKeys }
}

/**
 * The difference between two lists, or two plain objects. Do not change the result.
 * @type {(before: any, after: any) => Difference}
 */
export const differenceOf = (before, after) => {
  if (before === after) return { removed: new Map(), added: new Map() }
  const known = versions.get(after)
  if (known?.difference && known.from === versions.get(before)?.id) return known.difference
  const difference = Array.isArray(after) ? scanLists(before, after) : scanObjects(before, after)
  remember(before, after, difference)
  return difference
}

/**
 * Like `differenceOf`, but returns nothing for a small value, whose parts are quicker to visit.
 * @type {(before: any, after: any) => Difference | undefined}
 */
export const largeDifference = (before, after) =>
  (Array.isArray(before) ? before : keysOf(before)).length < LARGE
    ? undefined
    : differenceOf(before, after)

/**
 * Whether two objects are known to have the same keys, in the same order.
 * @param {Difference} difference
 */
export const keepsKeys = ({ removed, added, keepsOrder }) =>
  Boolean(keepsOrder) &&
  removed.size === added.size &&
  [...added.keys()].every((it) => removed.has(it))

/** @param {object} value */
const isFixed = (value) => isTable(value) || !Object.isExtensible(value)

/**
 * Like `differenceOf`, for values that a store's app may have changed in place, for example by sorting
 * them. A remembered difference would then corrupt shared data.
 * @type {(before: any, after: any) => Difference}
 */
export const checkedDifference = (before, after) => {
  if (isFixed(before) && isFixed(after)) return differenceOf(before, after)
  if (Array.isArray(after)) return scanLists(before, after)
  if (!isTable(after)) rememberKeys(after, Object.keys(after))
  return scanObjects(before, after)
}
