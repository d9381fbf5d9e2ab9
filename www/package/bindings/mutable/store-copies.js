// Converts between a store's mutable objects and the immutable data that `attach` needs. Whatever
// has not changed keeps its identity, on both sides.
import { MAX_DEPTH, isContainer, isPlain, isSameList, map } from '../../sync/data/values.js'

/** @type {(value: any) => boolean} */
export const isMutable = (value) =>
  isContainer(value) || value instanceof Date || value instanceof Map || value instanceof Set

/** @type {(value: any, copy: (part: any, key?: any) => unknown) => any} */
export const copyWith = (value, copy) => {
  if (value instanceof Date) return new Date(value)
  if (value instanceof Set) return new Set(Array.from(value, (part) => copy(part)))
  if (value instanceof Map)
    return new Map(Array.from(value, ([key, part]) => [key, copy(part, key)]))
  return map(value, copy)
}

/** @type {(value: any) => unknown[]} */
export const contentsOf = (value) => {
  if (value instanceof Date) return [value.getTime()]
  if (value instanceof Map) return [...value.keys(), ...value.values()]
  return Symbol.iterator in value ? [...value] : [...Object.keys(value), ...Object.values(value)]
}

/** @type {(a: object, b: object) => boolean} */
export const isShallowEqual = (a, b) => isSameList(contentsOf(a), contentsOf(b))

/** Stands for an object that contains itself. The document would freeze the store's own. */
const cycle = () => {
  const value = { self: {} }
  return (value.self = value)
}

export class StoreCopies {
  #toRaw
  /** @type {WeakMap<object, any>} */ #dataOf = new WeakMap()
  /** @type {WeakMap<object, any>} */ #valueOf = new WeakMap()

  /** @param {(value: any) => any} [toRaw] Returns the object behind a proxy of the store. */
  constructor(toRaw = (value) => value) {
    this.#toRaw = toRaw
  }

  /** @type {(value: object, data: object) => void} */
  pair(value, data) {
    this.#dataOf.set(this.#toRaw(value), data)
    this.#valueOf.set(data, value)
  }

  /**
   * The data that this object had when it was last converted.
   * @param {any} value
   */
  lastData(value) {
    return this.#dataOf.get(this.#toRaw(value))
  }

  /**
   * The object that had this data, as the store shows it.
   * @param {object} data
   */
  lastValue(data) {
    return this.#valueOf.get(data)
  }

  /** @type {(value: any, above?: unknown[]) => any} */
  toData(value, above = []) {
    // The engine reports a cycle, and data that is too deep.
    if (!isMutable(value) || above.length > MAX_DEPTH) return value
    if (above.includes(value)) return cycle()
    return this.copy(value, [...above, value])
  }

  /**
   * `path` ends with the value.
   * @type {(value: any, path: unknown[]) => any}
   */
  copy(value, path) {
    const last = this.lastData(value)
    /** @param {unknown} part */
    const toData = (part) => this.toData(part, path)
    let data
    if (isPlain(value)) {
      // Most objects have not changed, and making one costs more than comparing it.
      const [keys, parts] = [Object.keys(value), Object.values(value).map(toData)]
      const isSame =
        last && isSameList(parts, Object.values(last)) && isSameList(keys, Object.keys(last))
      data = isSame ? last : Object.fromEntries(keys.map((key, i) => [key, parts[i]]))
    } else {
      const copy = copyWith(value, toData)
      data = last && isShallowEqual(last, copy) ? last : copy
    }
    this.pair(value, data)
    return data
  }

  /**
   * The store's object for this data, or a new one if it has none that is equal.
   * @type {(data: any) => any}
   */
  toValue(data) {
    if (!isMutable(data)) return data
    const known = this.#valueOf.get(data)
    if (known && this.toData(known) === data) return known
    const value = copyWith(data, (part) => this.toValue(part))
    this.pair(value, data)
    return value
  }
}
