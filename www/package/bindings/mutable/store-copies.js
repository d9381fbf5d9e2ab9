// Converts between a store's mutable objects and the immutable data that `attach` needs. Whatever
// has not changed keeps its identity, on both sides.
import { MAX_DEPTH, isContainer, isSameKind, map } from '../../sync/data/values.js'
import { recordsById } from './removed-items.js'

/** @type {(value: any) => boolean} */
const isMutable = (value) =>
  isContainer(value) || [Date, Map, Set].some((it) => value instanceof it)

/** @type {(value: any, copy: (part: any, key?: any) => unknown) => any} */
const copyWith = (value, copy) => {
  if (value instanceof Date) return new Date(value)
  if (value instanceof Set) return new Set(Array.from(value, (part) => copy(part)))
  if (value instanceof Map) return new Map(Array.from(value, ([key, part]) => [key, copy(part)]))
  return map(value, copy)
}

/** @type {(value: any) => unknown[]} */
const contentsOf = (value) => {
  if (value instanceof Date) return [value.getTime()]
  if (value instanceof Map) return [...value.keys(), ...value.values()]
  return Symbol.iterator in value ? [...value] : [...Object.keys(value), ...Object.values(value)]
}

/** @type {(a: object, b: object) => boolean} */
const isShallowEqual = (a, b) => {
  const [one, other] = [contentsOf(a), contentsOf(b)]
  return one.length === other.length && one.every((it, i) => Object.is(it, other[i]))
}

/**
 * Gives a `Map` or `Set` the contents of another.
 * @type {(target: any, source: any) => unknown}
 */
const refill = (target, source) => {
  if (!target?.clear || !source?.entries) return source
  const entries = [...source.entries()]
  target.clear()
  for (const entry of entries) (target.set ?? target.add).apply(target, entry)
  return target
}

export class StoreCopies {
  #wrap
  /** @type {WeakMap<object, any>} */ #dataOf = new WeakMap()
  /** @type {WeakMap<object, any>} */ #valueOf = new WeakMap()

  /** @param {(value: any) => any} [wrap] Returns a new object as the store will show it. */
  constructor(wrap = (value) => value) {
    this.#wrap = wrap
  }

  /** @type {(value: object, data: object) => void} */
  #pair(value, data) {
    this.#dataOf.set(value, data)
    this.#valueOf.set(data, value)
  }

  /** @type {(value: any, above?: unknown[]) => any} */
  toData(value, above = []) {
    // The engine reports a cycle, and data that is too deep.
    if (!isMutable(value) || above.includes(value) || above.length > MAX_DEPTH) return value
    const path = [...above, value]
    const data = copyWith(value, (part) => this.toData(part, path))
    const last = this.#dataOf.get(value)
    if (last && isShallowEqual(last, data)) return last
    this.#pair(value, data)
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
    const value = this.#wrap(copyWith(data, (part) => this.toValue(part)))
    this.#pair(value, data)
    return value
  }

  /**
   * Returns a function like `toValue` for the change between two states. It updates objects in
   * place, because components hold on to them.
   * @type {(before: object, after: object) => (old: any, data: any, isFixed?: boolean) => any}
   */
  patcher(before, after) {
    const records = [before, after].map((state) => recordsById(state, ({ id }) => id))
    /** @param {unknown} id */
    const findMoved = (id) => {
      const [old = [], next = []] = records.map((byId) => byId.get(id))
      return id !== undefined && old.length === 1 && next.length === 1 && this.#valueOf.get(old[0])
    }
    /**
     * The store may have one object in two places whose data now differs, so each object is reused
     * only once.
     */
    const used = new Set()
    /** @type {(old: any, data: any, isFixed?: boolean) => any} */
    const patch = (old, data, isFixed) => {
      if (!isContainer(data)) return isFixed ? refill(old, this.toValue(data)) : this.toValue(data)
      const known = isFixed || old?.id === data.id ? old : findMoved(data.id)
      const isList = Array.isArray(data)
      const value =
        isSameKind(data, known) && !used.has(known) ? known : this.#wrap(isList ? [] : {})
      used.add(value)
      const counterpart = isList ? this.#matcher(value, data) : undefined
      const parts = map(data, (part, key) =>
        patch(counterpart ? counterpart(part, key) : value[key], part),
      )
      if (isList) value.length = Math.min(value.length, data.length)
      else for (const key of Object.keys(value)) if (!Object.hasOwn(data, key)) delete value[key]
      this.#pair(Object.assign(value, parts), data)
      return value
    }
    return patch
  }

  /**
   * Finds a list's item for new data: by id, or because it is unchanged, or else by its place.
   * @type {(list: any[], data: any[]) => (item: any, index: number) => unknown}
   */
  #matcher(list, data) {
    const items = new Map(list.map((item) => [item?.id ?? this.#dataOf.get(item), item]))
    const kept = new Set(data)
    return (item, index) =>
      items.get(item?.id ?? item) ??
      (item?.id === undefined ? !kept.has(this.#dataOf.get(list[index])) && list[index] : undefined)
  }
}
