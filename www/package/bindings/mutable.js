// Mutable views of immutable data, so that `cards.push(card)`, `v-model="card.title"` and
// `bind:value={card.title}` work. Each mutation writes a new root.
//
// Components hold on to items, so a view follows its object through other users' edits and moves.
import { isContainer, isPlain, isSameKind, map } from './stores/data/values.js'

/** @typedef {{ data: any, proxy?: any }} View */

/** A view has a function under this key that returns its data. Vue would wrap the data itself. */
const DATA = Symbol.for('conflux.data')
const MUTATORS = 'copyWithin fill pop push reverse shift sort splice unshift'.split(' ')

// Svelte's `$state` would keep the writes to a plain object for itself.
class SharedObject {}
class SharedList extends Array {}

/**
 * The objects that are known to contain no view.
 * @type {WeakSet<object>}
 */
const checked = new WeakSet()

/**
 * Like `map`, but returns the same value if no part changes.
 * @type {(value: any, change: (part: any) => unknown) => any}
 */
const mapIfChanged = (value, change) => {
  let result = value
  for (const key of Object.keys(value)) {
    const part = change(value[key])
    if (Object.is(part, value[key])) continue
    if (result === value) result = copyOf(value)
    result[key] = part
  }
  return result
}

/** @type {(value: any) => any} */
const copyOf = (value) => (Array.isArray(value) ? [...value] : { ...value })

/** @type {(value: any) => any} */
export const withoutViews = (value) => {
  if (value?.[DATA]) return value[DATA]()
  if (!isContainer(value) || checked.has(value)) return value
  // First, so that a cycle ends here. The engine reports it.
  checked.add(value)
  const result = mapIfChanged(value, withoutViews)
  if (result !== value) checked.delete(value)
  return result
}

/**
 * A copy of what the app assigns, because it may go on mutating that, as with a form's draft.
 * @type {(value: any, above?: unknown[]) => any}
 */
const toData = (value, above = []) => {
  if (value?.[DATA]) return value[DATA]()
  if (!isContainer(value) || above.includes(value)) return value
  return map(value, (part) => toData(part, [...above, value]))
}

/**
 * Calls back for each part of an object or list that has changed, with what it has become.
 * @type {(before: any, after: any, visit: (old: any, next: any) => void) => void}
 */
const pairParts = (before, after, visit) => {
  if (!Array.isArray(before))
    return Object.keys(before).forEach((key) => visit(before[key], after[key]))
  const [old, next] = [before, after].map((list) => new Set(list))
  const [gone, added] = [
    [...old].filter((it) => !next.has(it)),
    [...next].filter((it) => !old.has(it)),
  ]
  const byId = new Map(added.map((item) => [item?.id, item]))
  for (const [i, item] of gone.entries()) {
    if (item?.id !== undefined) visit(item, byId.get(item.id))
    else visit(item, gone.length === added.length ? added[i] : undefined)
  }
}

/**
 * The objects in a value that have an id, by that id. An id that repeats has none.
 * @type {(value: any, found?: Map<unknown, unknown>) => Map<unknown, unknown>}
 */
const recordsIn = (value, found = new Map()) => {
  if (isPlain(value) && value.id !== undefined)
    found.set(value.id, found.has(value.id) ? undefined : value)
  if (isContainer(value)) for (const part of Object.values(value)) recordsIn(part, found)
  return found
}

export class Mutable {
  #read
  #write
  /** @type {unknown} */ #root
  /** @type {WeakMap<object, View>} */ #views = new WeakMap()

  /**
   * @param {() => unknown} read Runs for each access, so that the framework tracks it.
   * @param {(root: unknown) => void} write
   */
  constructor(read, write) {
    this.#read = read
    this.#write = write
  }

  get value() {
    this.#catchUp()
    return this.#proxyOf(this.#root)
  }

  set value(value) {
    this.#write(toData(value))
  }

  #catchUp() {
    const [before, after] = [this.#root, this.#read()]
    if (before === after) return
    this.#root = after
    /** @type {Map<unknown, unknown>[] | undefined} */
    let records
    /** @param {any} old */
    const findMoved = (old) => {
      records ??= [recordsIn(before), recordsIn(after)]
      return records[0].get(old.id) && records[1].get(old.id)
    }
    /** @type {(old: any, next: any) => void} */
    const follow = (old, next) => {
      if (old === next || !this.#views.has(old)) return
      if (old.id !== next?.id) next = findMoved(old)
      if (!isSameKind(old, next) || this.#views.has(next)) return
      this.#move(old, next)
      pairParts(old, next, follow)
    }
    follow(before, after)
  }

  /** @type {(old: object, next: object) => void} */
  #move(old, next) {
    const view = this.#views.get(old)
    this.#views.delete(old)
    if (view) this.#views.set(next, Object.assign(view, { data: next }))
  }

  /** @type {<T>(view: View, change: (copy: any) => T) => T} */
  #mutate(view, change) {
    const [old, next] = [this.#dataOf(view), copyOf(view.data)]
    const result = change(next)
    /** @type {(value: any) => unknown} */
    const replace = (value) => {
      if (value === old) return next
      const replaced = isContainer(value) ? mapIfChanged(value, replace) : value
      if (!Object.is(replaced, value)) this.#move(value, replaced)
      return replaced
    }
    this.#move(old, next)
    this.#write((this.#root = replace(this.#root)))
    return result
  }

  /** @param {View} view */
  #dataOf(view) {
    this.#catchUp()
    return view.data
  }

  /**
   * Runs a method such as `splice` as one change, without the gaps and duplicates in between.
   * @type {(view: View, method: string, args: unknown[]) => unknown}
   */
  #callMutator(view, method, args) {
    return this.#mutate(view, (list) => {
      const result = list[method](...args.map((arg) => toData(arg)))
      if (result === list) return view.proxy
      return method === 'splice'
        ? map(result, (item) => this.#proxyOf(item))
        : this.#proxyOf(result)
    })
  }

  /** @type {(data: any) => any} */
  #proxyOf(data) {
    if (!isContainer(data)) return data
    const view = this.#views.get(data) ?? { data }
    this.#views.set(data, view)
    return (view.proxy ??= this.#createProxy(view, Array.isArray(data)))
  }

  /** @type {(view: View, isList: boolean) => object} */
  #createProxy(view, isList) {
    const data = () => this.#dataOf(view)
    /** @type {(target: unknown, key: any) => unknown} */
    const get = (_, key) => {
      if (Object.hasOwn(data(), key)) return this.#proxyOf(view.data[key])
      if (key === DATA || key === 'toJSON') return data
      if (!isList || !MUTATORS.includes(key)) return view.data[key]
      return (/** @type {unknown[]} */ ...args) => this.#callMutator(view, key, args)
    }
    return new Proxy(isList ? new SharedList() : new SharedObject(), {
      get,
      has: (_, key) => key in data(),
      ownKeys: () => Reflect.ownKeys(data()),
      getOwnPropertyDescriptor(target, key) {
        if (!Object.hasOwn(data(), key)) return undefined
        const isItem = !(isList && key === 'length')
        return { value: get(target, key), writable: true, enumerable: isItem, configurable: isItem }
      },
      set: (_, key, value) =>
        Object.is(data()[key], toData(value)) ||
        this.#mutate(view, (copy) => Reflect.set(copy, key, toData(value))),
      deleteProperty: (_, key) => this.#mutate(view, (copy) => delete copy[key]),
    })
  }
}
