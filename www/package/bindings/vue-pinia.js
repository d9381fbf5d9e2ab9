// The adapter for Pinia. It updates reactive objects in place, because components hold on to them.
// Vue would not notice that in any other object, so those are replaced.
// With esbuild, named imports would stay in the bundles of apps without Pinia.
import * as vue from 'vue'
import { fail } from '../common/errors.js'
import { badArgument } from '../common/options.js'
import { ON_ATTACH, RESET } from '../common/source.js'
import { isContainer, isSameKind, pick } from '../sync/data/values.js'
import { findMoved, matchParts, recordsById, scopeOf } from '../sync/data/item-identity.js'
import { StoreCopies, copyWith, isMutable, isShallowEqual } from './mutable/store-copies.js'
import { batch } from './vue-shared.js'

/** @import * as api from '../types/vue.js' */
/** @import { Scope } from '../sync/data/scope.js' */
/** @import { Match } from '../sync/data/item-identity.js' */

/**
 * The object and key through which a property can be written. A store may expose a ref as
 * `readonly`, so that only its actions change it.
 * @type {(object: any, key: string) => [any, string]}
 */
const slotOf = (object, key) => {
  const slot = vue.toRaw(object)[key]
  return vue.isRef(slot) && vue.isProxy(slot) ? [vue.toRaw(slot), 'value'] : [object, key]
}

/** @type {(object: any, key: any) => unknown} */
const partOf = (object, key) => {
  if (object instanceof Map) return object.get(key)
  if (!object || !Object.hasOwn(object, key)) return undefined
  const [holder, name] = slotOf(object, key)
  return holder[name]
}

/**
 * The value behind a readonly proxy. `toRaw` would also remove a reactive proxy below it.
 * @type {(value: any) => any}
 */
const writable = (value) => {
  if (!vue.isReadonly(value)) return value
  const raw = vue.toRaw(value)
  const isBehind = (/** @type {any} */ it) =>
    [vue.readonly(it), vue.shallowReadonly(it)].includes(value)
  return [vue.reactive(raw), vue.shallowReactive(raw)].find(isBehind) ?? raw
}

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
    const [holder, name] = slotOf(target, key)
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
  #findRecords
  /** @type {Map<unknown, object[]>[] | undefined} */ #records
  /**
   * The store may have one object in two places whose data now differs, so each object is reused
   * only once.
   */
  #used = new Set()

  /**
   * @param {StoreCopies} copies
   * @param {object} before
   * @param {object} after
   * @param {Scope} scope
   */
  constructor(copies, before, after, scope) {
    this.#copies = copies
    this.#findRecords = () => [before, after].map((state) => recordsById(state, scope))
  }

  /**
   * Returns the store's value for `data`, in the place that has `old`.
   * @param {any} old
   * @param {any} data
   * @param {Match} match
   * @param {boolean} [isFixed] `old` cannot be replaced.
   * @returns {any}
   */
  apply(old, data, match, isFixed) {
    if (!isMutable(data)) return data
    if (vue.isReadonly(old)) {
      const inner = writable(old)
      const value = this.apply(inner, data, match, isFixed)
      return value === inner
        ? old
        : (vue.isShallow(old) ? vue.shallowReadonly : vue.readonly)(value)
    }
    const stays = isFixed || 'source' in match || !isContainer(data)
    const found = stays ? old : this.#findMoved(data, match.id ?? data)
    const known = isSameType(data, found) && !this.#used.has(found) ? found : undefined
    this.#used.add(known)
    const parts = this.#applyToParts(known, data, match.scope)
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
   * @type {(known: any, data: any, scope: Scope) => any}
   */
  #applyToParts(known, data, scope) {
    if (data instanceof Set) return copyWith(data, (part) => writable(this.#copies.toValue(part)))
    /** @param {unknown} value */
    const dataOf = (value) => this.#copies.lastData(value) ?? value
    const [before, after] = [Array.isArray(known) ? known.map(dataOf) : dataOf(known), data].map(
      (it) => (it instanceof Map ? Object.fromEntries(it) : it),
    )
    const matchOf = matchParts(before, after, scope)
    return copyWith(data, (part, key) => {
      if (!isMutable(part)) return part
      const match = matchOf(key)
      const isItem = Array.isArray(data) && isContainer(part)
      return this.apply(partOf(known, isItem ? match.source : key), part, match)
    })
  }

  /** @type {(data: object, id: unknown) => unknown} */
  #findMoved(data, id) {
    const [old = [], next = []] = (this.#records ??= this.#findRecords()).map((it) => it.get(id))
    // With one more of them, it is a copy, and the original is still in its place.
    const moved = next.length <= old.length && findMoved(old, data, () => next)
    return moved && writable(this.#copies.lastValue(moved))
  }
}

/** @type {typeof api.fromPinia} */
export const fromPinia = (store) => {
  if (!vue.isReactive(store?.$state))
    throw badArgument('fromPinia', 'a store, as in useTodos()', store)
  const copies = new StoreCopies(vue.toRaw)
  const state = vue.effectScope(true).run(() => vue.computed(() => copies.toData(store.$state)))
  let scope = scopeOf({})
  /** @type {(shared: unknown, name: string) => void} */
  const useRules = (shared, name) => void (scope = scopeOf(shared, [name]))
  return {
    ...{ [ON_ATTACH]: useRules },
    source: store,
    getState: () => state?.value,
    setState(changes) {
      const before = pick(state?.value, Object.keys(changes))
      const patch = new Patch(copies, before, changes, scope)
      const matchOf = matchParts(before, changes, scope)
      /** @type {string[]} */
      const refused = []
      batch(() => {
        for (const [key, data] of Object.entries(changes)) {
          // A setup store cannot replace a `reactive` object.
          const isFixed = vue.isReactive(Object(vue.toRaw(store))[key])
          const [holder, name] = slotOf(isFixed ? store : store.$state, key)
          const value = patch.apply(holder[name], data, matchOf(key), isFixed)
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
      const { $reset } = Object(store)
      const reset = () => {
        Reflect.apply(listener, undefined, [RESET])
        $reset.call(store)
      }
      Object.assign(store, { $reset: reset })
      return () => {
        if (Object(store).$reset === reset) Object.assign(store, { $reset })
        scope.stop()
      }
    },
  }
}
