// The adapter for Pinia. It updates reactive objects in place, because components hold on to them.
// Vue would not notice that in any other object, so those are replaced.
// With esbuild, named imports would stay in the bundles of apps without Pinia.
import * as vue from 'vue'
import { differenceOf } from '../common/difference.js'
import { fail } from '../common/errors.js'
import { badArgument } from '../common/options.js'
import { ON_ATTACH, RESET } from '../common/source.js'
import { isSame } from '../sync/data/same.js'
import { isContainer, isSameKind, pick } from '../sync/data/values.js'
import { findMoved, matchParts, recordsById, scopeOf } from '../sync/data/item-identity.js'
import { copyWith, isMutable, isShallowEqual } from './mutable/store-copies.js'
import { VueCopies, writable } from './vue-copies.js'
import { batch } from './vue-shared.js'

/** @import * as api from '../types/vue.js' */
/** @import { Scope } from '../sync/data/scope.js' */
/** @import { Match } from '../sync/data/item-identity.js' */
/** @typedef {(part: any, key: any) => unknown} PartFor */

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

/** @type {(a: any, b: any) => boolean} */
const isSameType = (a, b) =>
  isSameKind(a, b) || [Date, Map, Set].some((type) => a instanceof type && b instanceof type)

/**
 * Gives a reactive map or set the contents of another.
 * @type {(target: any, source: any) => void}
 */
const refill = (target, source) => {
  target.clear()
  for (const entry of source.entries()) (target.set ?? target.add).apply(target, entry)
}

/**
 * The keys of each version at which the other has no part, or another one.
 * @type {(before: any, after: any) => any[][]}
 */
const changedKeys = (before, after) => {
  if (!Array.isArray(after)) {
    const { removed, added } = differenceOf(before, after)
    return [[...removed.keys()], [...added.keys()]]
  }
  /** @type {number[]} */
  const indexes = []
  for (let i = 0; i < before.length || i < after.length; i++)
    if (!Object.is(before[i], after[i]) || i >= before.length) indexes.push(i)
  return [before, after].map(({ length }) => indexes.filter((i) => i < length))
}

/** @type {(before: any, after: any) => any[][]} */
const allKeys = (before, after) =>
  [before, after].map((it) => (Array.isArray(it) ? [...it.keys()] : Object.keys(it)))

/**
 * The records that have left their list or object, and those that have joined one, by id.
 * @type {(before: object, after: object, scope: Scope) => Map<unknown, object[]>[]}
 */
const unmatchedRecords = (before, after, scope) => {
  const [left, joined] = [new Map(), new Map()]
  /** @type {(records: Map<unknown, object[]>, holder: any, keys: Iterable<any>, scope: Scope) => void} */
  const collect = (records, holder, keys, scope) => {
    const parts = Object.assign(Array.isArray(holder) ? [] : {}, pick(holder, [...keys]))
    for (const [id, found] of recordsById(parts, scope))
      records.set(id, found.concat(records.get(id) ?? []))
  }
  /** @type {(before: any, after: any, scope: Scope) => void} */
  const visit = (before, after, scope) => {
    const [gone, come] = changedKeys(before, after).map((keys) => new Set(keys))
    const matchOf = matchParts(before, after, scope)
    for (const key of come) {
      const { source, scope } = matchOf(key)
      if (source === undefined) continue
      gone.delete(source)
      come.delete(key)
      if (before[source] !== after[key]) visit(before[source], after[key], scope)
    }
    collect(left, before, gone, scope)
    collect(joined, after, come, scope)
  }
  visit(before, after, scope)
  return [left, joined]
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
  #isThorough

  /**
   * @param {VueCopies} copies
   * @param {object} before
   * @param {object} after
   * @param {Scope} scope
   * @param {boolean} isThorough Also visits the parts that have not changed.
   */
  constructor(copies, before, after, scope, isThorough) {
    this.#copies = copies
    this.#findRecords = () => unmatchedRecords(before, after, scope)
    this.#isThorough = isThorough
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
    const before = this.#copies.lastData(known)
    if (before === data && !this.#isThorough) return known
    const partFor = this.#partsFor(known, before, data, match.scope)
    const isWritable = before && vue.isReactive(known) && Object.isExtensible(known)
    let value = known
    if (isWritable && isContainer(data)) this.#write(known, before, data, partFor)
    else {
      const parts = copyWith(data, partFor)
      if (known && isShallowEqual(known, parts)) value = known
      else if (isWritable && isFixed) refill(known, parts)
      else if (known && !vue.isReactive(known)) value = markLike(known, parts)
      else value = markLike(known ?? old, copyWith(parts, asStored))
    }
    this.#copies.adopt(value, data)
    return value
  }

  /**
   * Returns a function that gives the store's value for a part of `data`.
   * @type {(known: any, before: any, data: any, scope: Scope) => PartFor}
   */
  #partsFor(known, before, data, scope) {
    if (data instanceof Set) return (part) => writable(this.#copies.toValue(part))
    const [old, next] = [before, data].map((it) =>
      it instanceof Map ? Object.fromEntries(it) : it,
    )
    const matchOf = matchParts(old, next, scope)
    return (part, key) => {
      if (!isMutable(part)) return part
      const match = matchOf(key)
      const isItem = Array.isArray(data) && isContainer(part)
      return this.apply(partOf(known, isItem ? match.source : key), part, match)
    }
  }

  /**
   * Changes a reactive list or object from `before` to `data`.
   * @type {(target: any, before: any, data: any, partFor: PartFor) => void}
   */
  #write(target, before, data, partFor) {
    const [oldKeys, keys] = (this.#isThorough ? allKeys : changedKeys)(before, data)
    // A part may come from a key that is about to be overwritten.
    const parts = keys.map((key) => partFor(data[key], key))
    if (Array.isArray(data)) target.length = Math.min(target.length, data.length)
    else for (const key of oldKeys) if (!Object.hasOwn(data, key)) delete target[key]
    for (const [i, key] of keys.entries()) {
      const [holder, name] = slotOf(target, key)
      holder[name] = parts[i]
    }
  }

  /** @type {(data: object, id: unknown) => unknown} */
  #findMoved(data, id) {
    const [old = [], next = []] = (this.#records ??= this.#findRecords()).map((it) => it.get(id))
    // With one more of them, it is a copy, and the original is still in its place.
    const moved = next.length <= old.length && findMoved(old, data, () => next)
    return moved && writable(this.#copies.lastValue(moved))
  }
}

/**
 * A store's copies follow it for life, so all its adapters share them.
 * @type {WeakMap<object, VueCopies>}
 */
const copiesOf = /* @__PURE__ */ new WeakMap()

/** @type {typeof api.fromPinia} */
export const fromPinia = (store) => {
  if (!vue.isReactive(store?.$state))
    throw badArgument('fromPinia', 'a store, as in useTodos()', store)
  const copies = copiesOf.get(store) ?? new VueCopies(store)
  copiesOf.set(store, copies)
  let scope = scopeOf({})
  /** @type {(shared: unknown, name: string) => void} */
  const useRules = (shared, name) => void (scope = scopeOf(shared, [name]))
  /**
   * Returns the keys that cannot take their values.
   * @type {(changes: Record<string, unknown>, isThorough: boolean) => string[]}
   */
  const write = (changes, isThorough) => {
    const before = pick(copies.state, Object.keys(changes))
    const patch = new Patch(copies, before, changes, scope, isThorough)
    const matchOf = matchParts(before, changes, scope)
    return Object.keys(changes).filter((key) => {
      // A setup store cannot replace a `reactive` object.
      const isFixed = vue.isReactive(Object(vue.toRaw(store))[key])
      const [holder, name] = slotOf(isFixed ? store : store.$state, key)
      const value = patch.apply(holder[name], changes[key], matchOf(key), isFixed)
      if (!isFixed) holder[name] = value
      return isFixed && value !== holder[name]
    })
  }
  return {
    ...{ [ON_ATTACH]: useRules },
    source: store,
    getState: () => copies.state,
    setState(changes) {
      /** @type {string[]} */
      let refused = []
      batch(() => {
        refused = write(changes, false)
        // An object that the store has in two places has now changed in both.
        if (!isSame(pick(copies.state, Object.keys(changes)), changes)) write(changes, true)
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
      scope.run(() => vue.watch(() => copies.state, listener))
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
