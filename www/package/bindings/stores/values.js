// Helpers for the plain data in actions and states.

/** Stands for `undefined`, which JSON would drop. A string that starts like this gets one more character. */
const UNDEFINED = '@@conflux/undefined'

/** @param {any} value */
export const isPlain = (value) => value && typeof value === 'object' && !Object.getPrototypeOf(Object.getPrototypeOf(value) ?? value)

/** @param {any} value */
export const isContainer = (value) => Array.isArray(value) || isPlain(value)

/** Maps the items of an array or the values of an object. @type {(value: any, change: (part: any, key: any) => unknown) => any} */
export const map = (value, change) =>
  Array.isArray(value) ? Array.from(value, change) : Object.fromEntries(Object.entries(value).map(([key, part]) => [key, change(part, key)]))

/** @type {(state: any, keys: string[]) => Record<string, any>} */
export const pick = (state, keys) => Object.fromEntries(keys.map((key) => [key, state[key]]))

/**
 * A writable deep copy of plain data. With the same `clones`, unchanged parts keep their identity.
 * @type {(value: any, clones?: WeakMap<object, object>) => any}
 */
export const clone = (value, clones = new WeakMap()) => {
  if (!clones.has(value) && isContainer(value)) {
    // Ends a cycle, which the node then reports.
    clones.set(value, value)
    clones.set(value, map(value, (part) => clone(part, clones)))
  }
  return clones.get(value) ?? value
}

/**
 * Prepares a value for JSON. What JSON cannot carry stays, so that the node reports its path, unless `leaf` replaces it.
 * @type {(value: any, leaf?: (value: unknown) => unknown, above?: unknown[]) => any}
 */
export const encode = (value, leaf = (value) => value, above = []) => {
  if (value === undefined) return UNDEFINED
  if (typeof value === 'string') return value.startsWith(UNDEFINED) ? `${value}_` : value
  return isContainer(value) && !above.includes(value) ? map(value, (part) => encode(part, leaf, [...above, value])) : leaf(value)
}

/** @type {(value: any) => any} */
export const decode = (value) => {
  if (value === UNDEFINED) return undefined
  if (typeof value === 'string') return value.startsWith(UNDEFINED) ? value.slice(0, -1) : value
  return isContainer(value) ? map(value, decode) : value
}

/** Comparing collections with more items than this would slow down a drag. */
const LARGE = 1000
/** For each large collection that a store shares with its node, the key of an item that has not changed lately. @type {WeakMap<object, any>} */
const samples = new WeakMap()

/**
 * Returns a value equal to `next` that reuses every unchanged part of `shown`, so that nothing renders again without need.
 * An `undefined` property equals a missing one. `twins` remembers earlier results, so only new parts of `next` are compared.
 * The order of keys counts only with `isOrdered`: a field that was cleared and set again has moved in the node, but not in the store.
 * @type {(shown: any, next: any, twins?: WeakMap<object, object>, isOrdered?: unknown) => any}
 */
export const reuse = (shown, next, twins = new WeakMap(), isOrdered) => {
  if (shown === next || twins.get(next) === shown && shown) return shown
  const isList = Array.isArray(next)
  if (!isContainer(next) || !isContainer(shown) || isList !== Array.isArray(shown)) return twins.get(next) ?? next
  // A frozen value can be shared as it is, which saves copying it.
  let isNext = Object.isFrozen(next)
  let sample = samples.get(shown)
  // The reducer has reused one item, so it has not replaced the whole collection.
  if (isNext && sample && next[sample] === shown[sample]) {
    samples.set(next, sample)
    return next
  }
  sample = undefined
  /** Items move when another one is inserted before them. @type {Map<unknown, unknown> | undefined} */
  let items
  const moved = (/** @type {any} */ item) =>
    (items ??= new Map(shown.map((/** @type {any} */ item) => [item?.id ?? item, item]))).get(item.id ?? twins.get(item) ?? item)
  const keysOf = (/** @type {any} */ value) => (isList ? [...value.keys()] : Object.keys(value))
  const keys = keysOf(next)
  let before = keysOf(shown)
  if (before.length > keys.length && !isList) before = before.filter((key) => shown[key] !== undefined)
  let isSame = before.length === keys.length
  const parts = keys.map((key, i) => {
    const old = shown[key]
    const given = next[key]
    const part = given === old ? old : reuse((isList && isContainer(given) && (given.id === undefined || given.id !== old?.id) && moved(given)) || old, given, twins, isOrdered)
    if (i > LARGE && given === old && isContainer(old)) sample = key
    isNext &&= part === given
    isSame &&= part === old && (!isOrdered || key === before[i])
    return part
  })
  const result = isSame ? shown : isNext ? next : isList ? parts : Object.fromEntries(keys.map((key, i) => [key, parts[i]]))
  if (isNext) samples.set(next, sample)
  twins.set(next, result)
  return result
}
