// Mutable views of immutable data, so that `cards.push(card)`, `v-model="card.title"` and
// `bind:value={card.title}` work. Each mutation sets a new state.
//
// Components hold on to items, so a view follows its object through other users' edits and moves.
import { follow, recordsIn } from './follow.js'
import { internalsOf } from '../common/source.js'
import { differenceOf } from './stores/data/difference.js'
import { MAX_DEPTH, isContainer, isSameKind, map } from './stores/data/values.js'

/** @import { SharedSource } from '../types/shared.js' */
/**
 * @typedef {object} View
 * @property {any} data
 * @property {any} [proxy]
 * @property {string[]} [path] Where it was last read.
 * @property {object} [assigned] What the running handler has assigned, of which `data` is a copy.
 * @property {boolean} [isGone] Something other than a mutation has removed it.
 * @property {unknown} [id] Finds it if it comes back.
 */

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

/** @type {(value: any) => any} */
const copyOf = (value) => (Array.isArray(value) ? [...value] : { ...value })

/**
 * Replaces views, and Vue's reactive objects, with their current data. With `compare`, it skips the
 * parts that `current`, the value that is being replaced, has too.
 * @type {(value: any, current?: any, compare?: typeof differenceOf, depth?: number) => any}
 */
export const withoutViews = (value, current, compare, depth = 0) => {
  if (value?.[DATA] || value?.__v_isReactive) return toData(value)
  // The engine reports a cycle, and data that is too deep.
  if (!isContainer(value) || checked.has(value) || depth > MAX_DEPTH) return value
  checked.add(value)
  const old = isSameKind(value, current) ? current : undefined
  let result = value
  for (const [key, part] of (old && compare?.(old, value).added) ?? Object.entries(value)) {
    const data = withoutViews(part, old?.[key], compare, depth + 1)
    if (Object.is(data, part)) continue
    if (result === value) result = copyOf(value)
    result[key] = data
  }
  if (result !== value) checked.delete(value)
  return result
}

/**
 * A copy of what the app assigns, because it may go on mutating that, as with a form's draft.
 * @type {(value: any, above?: unknown[]) => any}
 */
const toData = (value, above = []) => {
  if (value?.[DATA]) return value[DATA]()
  if (!isContainer(value) || above.includes(value) || above.length > MAX_DEPTH) return value
  return map(value, (part) => toData(part, [...above, value]))
}

/** @type {(wanted: object, value: any) => string[] | undefined} */
const pathTo = (wanted, value) => {
  if (value === wanted) return []
  for (const key of isContainer(value) ? Object.keys(value) : []) {
    const rest = pathTo(wanted, value[key])
    if (rest) return [key, ...rest]
  }
  return undefined
}

/** One key of a document. Its views work on the whole state, because items move between keys. */
export class Mutable {
  #shared
  #key
  #track
  /** @type {import('./follow.js').IdOf} */ #idOf
  /** @type {any} */ #state
  /** @type {WeakMap<object, View>} */ #views = new WeakMap()

  /**
   * @param {SharedSource<any>} shared
   * @param {string} key
   * @param {() => unknown} track Runs for each access, so that the framework sees it.
   */
  constructor(shared, key, track) {
    const rules = Object.values(internalsOf(shared)?.options.merge ?? {})
    const idNames = ['id', ...rules.filter((rule) => typeof rule === 'string')]
    this.#shared = shared
    this.#key = key
    this.#track = track
    this.#idOf = (item) => idNames.map((name) => item?.[name]).find((id) => id !== undefined)
  }

  get value() {
    this.#catchUp()
    return this.#proxyOf(this.#state[this.#key], [this.#key])
  }

  set value(value) {
    const data = this.#take(value)
    this.#catchUp(false)
    this.#state = { ...this.#state, [this.#key]: data }
    this.#write(this.#key)
  }

  /** @param {string} key */
  #write(key) {
    const data = this.#state[key]
    // As a view, so that `set` does not search it for views.
    this.#shared.set(key, { [DATA]: () => data })
  }

  #catchUp(isRead = true) {
    if (isRead) this.#track()
    const [before = {}, after] = [this.#state, this.#shared.get()]
    this.#state = after
    if (before !== after) follow(before, after, this.#idOf, (...change) => this.#move(...change))
  }

  /** @type {(old: object, next?: object, id?: unknown) => void} */
  #move(old, next, id) {
    const view = this.#views.get(old)
    if (!view || old === next) return
    view.id = id
    view.isGone = !next || this.#views.has(next)
    if (!next || view.isGone) return
    this.#views.delete(old)
    this.#views.set(next, Object.assign(view, { data: next }))
  }

  /**
   * Copies what the app assigns. Its handler may still fill that in, as in `(tags ??= []).push(tag)`.
   * @param {any} value
   */
  #take(value) {
    const data = toData(value)
    if (!isContainer(value) || value[DATA]) return data
    const view = { data, assigned: value }
    this.#views.set(data, view)
    queueMicrotask(() => this.#dataOf(view))
    return data
  }

  /** @param {View} view */
  #dataOf(view) {
    this.#catchUp()
    const { assigned, data } = view
    view.assigned = undefined
    if (assigned && JSON.stringify(assigned) !== JSON.stringify(data))
      this.#replace(data, toData(assigned))
    return view.data
  }

  /** @type {<T>(view: View, change: (copy: any) => T) => T} */
  #mutate(view, change) {
    let old = this.#dataOf(view)
    // An undo may have brought it back.
    if (view.isGone) old = recordsIn(this.#state[this.#key], this.#idOf).get(view.id) ?? old
    const next = copyOf(old)
    const result = change(next)
    const { removed, added } = differenceOf(old, next)
    if (removed.size + added.size === 0) return result
    if (!this.#replace(old, next) && view.isGone) {
      console.warn(
        `conflux: an edit of an item of \`${this.#key}\` was not saved: the item was removed, or has no \`id\` to find it by`,
      )
    }
    view.data = next
    return result
  }

  /**
   * Returns whether the state had `old`.
   * @type {(old: object, next: object) => boolean}
   */
  #replace(old, next) {
    const view = this.#views.get(old)
    // Searching each time would make a loop over a long list quadratic.
    const isInPlace = view?.path?.reduce((value, key) => value?.[key], this.#state) === old
    const path = isInPlace ? view?.path : pathTo(old, this.#state)
    if (path || !view?.isGone) this.#move(old, next)
    if (!path) return false
    /** @type {(value: any, path: string[]) => object} */
    const replaceAt = (value, [key, ...rest]) => {
      const copy = copyOf(value)
      copy[key] = rest.length > 0 ? replaceAt(value[key], rest) : next
      this.#move(value, copy)
      return copy
    }
    this.#state = replaceAt(this.#state, path)
    this.#write(path[0])
    return true
  }

  /**
   * Runs a method such as `splice` as one change, without the gaps and duplicates in between.
   * @type {(view: View, method: string, args: unknown[]) => unknown}
   */
  #callMutator(view, method, args) {
    return this.#mutate(view, (list) => {
      const result = list[method](...args.map((arg) => this.#take(arg)))
      if (result === list) return view.proxy
      return method === 'splice'
        ? map(result, (item) => this.#proxyOf(item))
        : this.#proxyOf(result)
    })
  }

  /** @type {(data: any, path?: string[]) => any} */
  #proxyOf(data, path) {
    if (!isContainer(data)) return data
    const view = this.#views.get(data) ?? { data }
    this.#views.set(data, view)
    view.path = path
    return (view.proxy ??= this.#createProxy(view, Array.isArray(data)))
  }

  /** @type {(view: View, isList: boolean) => object} */
  #createProxy(view, isList) {
    const data = () => this.#dataOf(view)
    /** @type {(target: unknown, key: any) => unknown} */
    const get = (_, key) => {
      if (Object.hasOwn(data(), key))
        return this.#proxyOf(view.data[key], view.path && [...view.path, key])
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
        this.#mutate(view, (copy) => Reflect.set(copy, key, this.#take(value))),
      deleteProperty: (_, key) => this.#mutate(view, (copy) => delete copy[key]),
    })
  }
}
