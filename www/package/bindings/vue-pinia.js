// The adapter for Pinia. It updates reactive objects in place, because components hold on to them.
// Vue would not notice that in any other object, so those are replaced.
// With esbuild, named imports would stay in the bundles of apps without Pinia.
import * as vue from 'vue'
import { fail } from '../common/errors.js'
import { badArgument } from '../common/options.js'
import { isContainer, isSameKind, own, pick } from '../sync/data/values.js'
import { recordsById } from './mutable/removed-items.js'
import { StoreCopies, copyWith, isMutable, isShallowEqual } from './mutable/store-copies.js'
import { batch } from './vue-shared.js'

/** @import * as api from '../types/vue.js' */

/**
 * The object and key through which a property can be written. A store may expose a ref as
 * `readonly`, so that only its actions change it.
 * @type {(object: any, key: string) => [any, string]}
 */
const placeOf = (object, key) => {
  const slot = vue.toRaw(object)[key]
  return vue.isRef(slot) && vue.isProxy(slot) ? [vue.toRaw(slot), 'value'] : [object, key]
}

/**
 * The value behind a readonly proxy. `toRaw` would also remove a reactive proxy below it.
 * @type {(value: any) => any}
 */
const writable = (value) => (vue.isReadonly(value) ? value.__v_raw : value)

/** @type {(a: any, b: any) => boolean} */
const isSameType = (a, b) =>
  isSameKind(a, b) || [Date, Map, Set].some((type) => a instanceof type && b instanceof type)

/**
 * Gives a reactive object the contents of another.
 * @type {(target: any, source: any) => void}
 */
const refill = (target, source) => {
  if (!isContainer(source)) {
    target.clear()
    for (const entry of source.entries()) (target.set ?? target.add).apply(target, entry)
    return
  }
  if (Array.isArray(source)) target.length = Math.min(target.length, source.length)
  else for (const key of Object.keys(target)) if (!Object.hasOwn(source, key)) delete target[key]
  for (const [key, part] of Object.entries(source)) {
    const [holder, name] = placeOf(target, key)
    holder[name] = part
  }
}

/**
 * Makes a new object shallow, raw or frozen, if the one that it replaces is.
 * @type {(old: any, value: object) => object}
 */
const markLike = (old, value) => {
  if (!isMutable(old)) return value
  if (vue.isShallow(old)) return vue.shallowReactive(value)
  if (Object.isFrozen(old)) return Object.freeze(value)
  const isRaw = !(old instanceof Date) && !vue.isProxy(vue.reactive(old))
  return isRaw ? vue.markRaw(value) : value
}

/**
 * What Vue stores when this value is assigned to a property of a reactive object.
 * @type {(value: unknown) => unknown}
 */
const asStored = (value) =>
  vue.isShallow(value) || vue.isReadonly(value) ? value : vue.toRaw(value)

/** Applies one change of the data to a store's objects. */
class Patch {
  #copies
  #records
  /**
   * The store may have one object in two places whose data now differs, so each object is reused
   * only once.
   */
  #used = new Set()

  /**
   * @param {StoreCopies} copies
   * @param {object} before
   * @param {object} after
   */
  constructor(copies, before, after) {
    this.#copies = copies
    this.#records = [before, after].map((state) => recordsById(state, ({ id }) => id))
  }

  /**
   * Returns the store's value for `data`, in the place that has `old`.
   * @param {any} old
   * @param {any} data
   * @param {boolean} [isFixed] `old` cannot be replaced.
   * @returns {any}
   */
  apply(old, data, isFixed) {
    if (!isMutable(data)) return data
    if (vue.isReadonly(old)) {
      const inner = writable(old)
      const value = this.apply(inner, data, isFixed)
      return value === inner
        ? old
        : (vue.isShallow(old) ? vue.shallowReadonly : vue.readonly)(value)
    }
    const found = isFixed || old?.id === data.id ? old : this.#findMoved(data.id)
    const known = isSameType(data, found) && !this.#used.has(found) ? found : undefined
    this.#used.add(known)
    const parts = this.#applyToParts(known, data)
    let value = known
    if (!known || !isShallowEqual(known, parts)) {
      const isWritable = vue.isReactive(known) && Object.isExtensible(known)
      if (isWritable && (isFixed || isContainer(data))) refill(known, parts)
      else if (known && !vue.isReactive(known)) value = markLike(known, parts)
      else value = markLike(known ?? old, copyWith(parts, asStored))
    }
    this.#copies.pair(value, data)
    return value
  }

  /**
   * A copy of `data` that has the store's value for each part.
   * @type {(known: any, data: any) => any}
   */
  #applyToParts(known, data) {
    if (data instanceof Set) return copyWith(data, (part) => writable(this.#copies.toValue(part)))
    const matcher = Array.isArray(data) && this.#matcher(known ?? [], data)
    return copyWith(data, (part, key) => {
      if (matcher) return this.apply(matcher(part, key), part)
      if (data instanceof Map) return this.apply(known?.get(key), part)
      if (own(known, key) === undefined) return this.apply(undefined, part)
      const [holder, name] = placeOf(known, key)
      return this.apply(holder[name], part)
    })
  }

  /** @param {unknown} id */
  #findMoved(id) {
    const [old = [], next = []] = this.#records.map((byId) => byId.get(id))
    const isUnique = id !== undefined && old.length === 1 && next.length === 1
    return isUnique && writable(this.#copies.lastValue(old[0]))
  }

  /**
   * Finds a list's item for new data: by id, or because it is unchanged, or else by its place.
   * @type {(list: any[], data: any[]) => (item: any, index: number) => unknown}
   */
  #matcher(list, data) {
    const copies = this.#copies
    const items = new Map(list.map((item) => [item?.id ?? copies.lastData(item), item]))
    const kept = new Set(data)
    return (item, index) =>
      items.get(item?.id ?? item) ??
      (item?.id === undefined ? !kept.has(copies.lastData(list[index])) && list[index] : undefined)
  }
}

/** @type {typeof api.fromPinia} */
export const fromPinia = (store) => {
  if (!vue.isReactive(store?.$state))
    throw badArgument('fromPinia', 'a store, as in useTodos()', store)
  const copies = new StoreCopies(vue.toRaw)
  const state = vue.effectScope(true).run(() => vue.computed(() => copies.toData(store.$state)))
  return {
    source: store,
    getState: () => state?.value,
    setState(changes) {
      const patch = new Patch(copies, pick(state?.value, Object.keys(changes)), changes)
      /** @type {string[]} */
      const refused = []
      batch(() => {
        for (const [key, data] of Object.entries(changes)) {
          const [holder, name] = placeOf(store.$state, key)
          // A setup store cannot replace a `reactive` object.
          const isFixed = vue.isReactive(Object(vue.toRaw(store))[key])
          const value = patch.apply(holder[name], data, isFixed)
          if (!isFixed) holder[name] = value
          else if (value !== holder[name]) refused.push(key)
        }
      })
      if (refused.length > 0)
        throw fail(
          'NOT_SHOWN',
          `the Pinia store's \`${refused.join('`, `')}\` is a \`reactive\` object, which cannot be replaced with the document's value: use a \`ref\``,
        )
    },
    subscribe(listener) {
      // Detached, so that it outlives the component that calls `attach`.
      const scope = vue.effectScope(true)
      scope.run(() => vue.watch(() => state?.value, listener))
      return () => scope.stop()
    },
  }
}
