// Helpers for the plain data in actions and states.

/** @typedef {Record<string, any>} Slices A state, or its shared parts by name. */
/** @typedef {{ type: string, [key: string]: any }} Action */

/** The key under which a node's state has its bookkeeping: see node-options.js. */
export const META = '@@conflux'
/** The action that gives slices which are shared by actions their first value. */
export const IMPORT = '@@conflux/import'
/** The maximum depth of shared data. The limit also stops the recursion into a cycle. */
export const MAX_DEPTH = 500

/**
 * @param {any} value
 * @returns {value is Record<string, any>}
 */
export const isPlain = (value) => {
  if (typeof value !== 'object' || value === null) return false
  const prototype = Object.getPrototypeOf(value)
  return (
    prototype === Object.prototype ||
    prototype === null ||
    Object.getPrototypeOf(prototype) === null
  )
}

/** @type {(value: unknown) => boolean} */
export const isContainer = (value) => Array.isArray(value) || isPlain(value)

/**
 * Whether both are arrays, or both are plain objects.
 * @type {(a: any, b: any) => boolean}
 */
export const isSameKind = (a, b) => (Array.isArray(a) ? Array.isArray(b) : isPlain(a) && isPlain(b))

/**
 * Reads an own property of a plain object. Keys come from users, and `constructor` is a valid key.
 * @type {(object: any, key: string) => any}
 */
export const own = (object, key) =>
  object && Object.hasOwn(object, key) && isPlain(object) ? object[key] : undefined

/**
 * Maps the items of an array or the values of an object.
 * @type {(value: any, change: (part: any, key: any) => unknown) => any}
 */
export const map = (value, change) => {
  if (Array.isArray(value)) return Array.from(value, change)
  // Assigning `__proto__` would set the prototype.
  const result = Object.hasOwn(value, '__proto__') ? { ...value } : {}
  for (const key of Object.keys(value)) result[key] = change(value[key], key)
  return result
}

/** @type {(value: any) => any} */
export const shallowCopy = (value) =>
  Array.isArray(value) ? [...value] : map(value, (part) => part)

/** @type {(a: unknown[], b: unknown[]) => boolean} */
export const isSameList = (a, b) => {
  if (a.length !== b.length) return false
  if (a !== b) for (let i = 0; i < a.length; i++) if (!Object.is(a[i], b[i])) return false
  return true
}

/**
 * The indexes at which two lists differ. V8 copies a frozen list ten times as fast as a loop reads it.
 * @type {(first: unknown[], second: unknown[]) => number[]}
 */
export const changedIndexes = (first, second) => {
  const [a, b, indexes] = [[...first], [...second], /** @type {number[]} */ ([])]
  for (let i = 0; i < a.length || i < b.length; i++) if (!Object.is(a[i], b[i])) indexes.push(i)
  return indexes
}

/** @type {(state: any, keys: string[]) => Record<string, any>} */
export const pick = (state, keys) => Object.fromEntries(keys.map((key) => [key, state[key]]))

/** @type {<T, Key>(items: T[], keyOf: (item: T) => Key) => Map<Key, T[]>} */
export const groupBy = (items, keyOf) => {
  const groups = new Map()
  for (const item of items) {
    const key = keyOf(item)
    if (!groups.get(key)?.push(item)) groups.set(key, [item])
  }
  return groups
}

/**
 * Whether a value has nothing but empty strings, zeros, `false` and `null`.
 * @type {(value: any) => boolean}
 */
export const isEmpty = (value) =>
  isContainer(value) ? Object.values(value).every(isEmpty) : !value

/** @type {(state: any, path: string[]) => any} */
export const getIn = (state, path) => path.reduce(own, state)

/**
 * Replaces the value at a path, or with `undefined` deletes it.
 * @type {(state: any, path: string[], value: unknown) => any}
 */
export const setIn = (state, path, value) => {
  if (path.length === 0) return value
  const [key, ...rest] = path
  const old = own(state, key)
  const part = setIn(old, rest, value)
  if (part === old) return state
  const next = { ...(isPlain(state) && state), [key]: part }
  if (part === undefined) delete next[key]
  return next
}

/**
 * A deep copy of plain data. A cycle is left in place for the node to report.
 * @type {(value: any, above?: unknown[]) => any}
 */
export const clone = (value, above = []) =>
  isContainer(value) && !above.includes(value)
    ? map(value, (part) => clone(part, [...above, value]))
    : value

/**
 * Stands for `undefined`, which JSON would drop. A real string with this prefix is escaped by
 * appending `_`.
 */
const UNDEFINED = '@@conflux/undefined'

/**
 * Prepares an action for JSON. Other values that JSON cannot represent are passed to `leaf`. By
 * default they stay, so that the node reports their path.
 * @type {(value: any, leaf?: (value: unknown) => unknown, above?: unknown[]) => any}
 */
export const encode = (value, leaf = (value) => value, above = []) => {
  if (value === undefined) return UNDEFINED
  if (typeof value === 'string') return value.startsWith(UNDEFINED) ? `${value}_` : value
  return isContainer(value) && !above.includes(value)
    ? map(value, (part) => encode(part, leaf, [...above, value]))
    : leaf(value)
}

/** @type {(value: unknown) => boolean} */
const isEncoded = (value) =>
  typeof value === 'string'
    ? value.startsWith(UNDEFINED)
    : isContainer(value) && Object.values(/** @type {object} */ (value)).some(isEncoded)

/**
 * The inverse of `encode`. It copies only the parts that change.
 * @type {(value: any) => any}
 */
export const decode = (value) => {
  if (!isEncoded(value)) return value
  if (value === UNDEFINED) return undefined
  return typeof value === 'string' ? value.slice(0, -1) : map(value, decode)
}
