// Turns a value from the node into one for the store. The result
// - equals the node's value, apart from local properties, which keep the store's values;
// - reuses every object of the store whose content has not changed, so that nothing renders again
//   without need;
// - shares only frozen objects with the node, so that an app that mutates its store cannot change
//   the node.
//
// Given the node's previous value, it visits only the parts of a large list or object that the node or
// the store has replaced since.
import { patchList, patchObject } from '../data/copies.js'
import { LARGE, differenceOf, keysOf, remember, scanLists } from '../data/difference.js'
import { enter, enterItem, idOf, isEqual, isLocal, sharedKeys } from '../data/scope.js'
import { clone, isContainer, isSameKind, own } from '../data/values.js'

/** @import { Scope } from '../data/scope.js' */
/**
 * @typedef {object} Pass
 * @property {WeakMap<object, any>} cache The last result for each object of the node. Only new
 *   objects need comparing.
 * @property {WeakMap<unknown[], unknown[]>} [copies] Those results for long lists, in arrays that the
 *   app cannot sort in place.
 * @property {number} rechecks How many more values are compared despite a cached result, in case a
 *   reducer has mutated them.
 * @property {boolean} isOrdered Whether the order of keys counts. A field that was cleared and set
 *   again moves only in the node.
 * @property {boolean} freezes Whether the store's objects are frozen, as Redux Toolkit's are.
 *   Otherwise they stay writable.
 * @property {() => Map<unknown, unknown> | undefined} [counterparts] The store's item for each of
 *   the node's items without an id, if that is known.
 */

/**
 * Whether the store may have the node's own object.
 * @type {(next: object, scope: Scope, pass: Pass) => boolean}
 */
const isShareable = (next, scope, pass) =>
  pass.freezes && scope.local.length === 0 && Object.isFrozen(next)

/** @type {(shown: any, next: any, scope: Scope, pass: Pass, previous?: any) => any} */
export const reconcile = (shown, next, scope, pass, previous) => {
  if (shown === next || !isContainer(next)) return next
  const cached = pass.cache.get(next)
  const old = isSameKind(next, shown) ? shown : cached
  if (cached && cached === old && (pass.rechecks <= 0 || Object.isFrozen(next))) return cached
  if (!old && isShareable(next, scope, pass)) return next
  if (!isSameKind(next, previous)) previous = undefined
  const result = Array.isArray(next)
    ? reconcileList(old, next, scope, pass, previous)
    : (reconcileLarge(old, next, scope, pass, previous) ??
      reconcileObject(old, next, scope, pass, previous))
  if (pass.freezes && result !== old) Object.freeze(result)
  pass.cache.set(next, result)
  return result
}

/** @type {(old: any[] | undefined, next: any[], scope: Scope, pass: Pass, previous?: any[]) => any[]} */
const reconcileList = (old, next, scope, pass, previous) => {
  pass.rechecks -= next.length
  const last = previous && pass.copies?.get(previous)
  const ofNode = last && differenceOf(previous, next)
  if (last) pass.copies?.delete(previous)
  // What the store should have, with the node's own item wherever that is not known.
  const items = ofNode
    ? patchList(last, ofNode, true)
    : next.map((item) => (pass.rechecks <= 0 && pass.cache.get(item)) || item)
  const { removed, added } = scanLists(old ?? [], items)

  /** @param {any} item */
  const keyOf = (item) => idOf(item, scope) ?? item?.id
  /** @param {Map<number, unknown>} [parts] */
  const byKey = (parts) => new Map([...(parts?.values() ?? [])].map((it) => [keyOf(it) ?? it, it]))
  const [oldItems, previousItems] = [byKey(removed), byKey(ofNode?.removed)]
  /**
   * Items move when another one is inserted before them.
   * @type {(item: any, index: number) => unknown}
   */
  const counterpart = (item, index) => {
    const [id, here] = [keyOf(item), old?.[index]]
    if (!isContainer(item)) return here
    const known = id === undefined && scope.local.length > 0 ? pass.counterparts?.() : undefined
    if (known?.has(item)) return known.get(item)
    if (item === here || (id !== undefined && id === keyOf(here))) return here
    // Another item's local properties must not pass to a new one.
    return oldItems.get(id ?? pass.cache.get(item) ?? item) ?? (id === undefined ? here : undefined)
  }
  for (const index of added.keys()) {
    const item = next[index]
    const isKnown = pass.cache.has(item)
    const earlier = isKnown ? item : (previousItems.get(keyOf(item)) ?? previous?.[index])
    const itemScope = enterItem(scope, item, index)
    items[index] = reconcile(counterpart(item, index), item, itemScope, pass, earlier)
    added.set(index, items[index])
  }

  const copies = items.length >= LARGE ? pass.copies?.set(next, items) : undefined
  const isOld = added.size === removed.size && [...added].every(([i, it]) => removed.get(i) === it)
  if (old && isOld) return old
  if (isShareable(next, scope, pass) && next.every((item, i) => item === items[i])) return next
  const result = copies ? [...items] : items
  if (old) remember(old, result, { removed, added })
  return result
}

/**
 * Returns nothing unless the object is large, and a result for its previous value is known.
 * @type {(old: any, next: any, scope: Scope, pass: Pass, previous?: object) => object | undefined}
 */
const reconcileLarge = (old, next, scope, pass, previous) => {
  const last = old && previous && pass.cache.get(previous)
  const keys = last ? keysOf(next) : []
  if (keys.length < LARGE || scope.local.some(({ path }) => path.length === 1)) return undefined
  const touched = [differenceOf(previous, next), differenceOf(last, old)].flatMap(
    ({ removed, added }) => [...removed.keys(), ...added.keys()],
  )
  /** @type {[string, unknown][]} */
  const values = [...new Set(touched)].map((key) => [
    key,
    reconcile(own(old, key), own(next, key), enter(scope, key), pass, own(previous, key)),
  ])
  const hasSameOrder = () => keysOf(old) === keys || isEqual(sharedKeys(old, scope), keys)
  const isOld = values.every(([key, value]) => value === own(old, key))
  return isOld && (!pass.isOrdered || hasSameOrder()) ? old : patchObject(old, values, keys)
}

/**
 * @type {(
 *   old: Record<string, any> | undefined,
 *   next: Record<string, any>,
 *   scope: Scope,
 *   pass: Pass,
 *   previous?: object,
 * ) => Record<string, any>}
 */
const reconcileObject = (old, next, scope, pass, previous) => {
  const keys = sharedKeys(next, scope)
  pass.rechecks -= keys.length
  let isOld = old !== undefined
  let isNext = isShareable(next, scope, pass)
  const values = keys.map((key) => {
    const [shown, given] = [old && Object.hasOwn(old, key) ? old[key] : undefined, next[key]]
    const value =
      shown === given ? shown : reconcile(shown, given, enter(scope, key), pass, own(previous, key))
    isOld &&= value === shown
    isNext &&= value === given
    return value
  })
  if (old && isOld) {
    const oldKeys = sharedKeys(old, scope)
    if (
      oldKeys.length === keys.length &&
      (!pass.isOrdered || oldKeys.every((key, i) => key === keys[i]))
    )
      return old
  }
  if (isNext) return next
  return Object.fromEntries([
    ...keys.map((key, i) => [key, values[i]]),
    ...localEntries(old, next, scope),
  ])
}

/**
 * An object that is new in this page gets the defaults.
 * @type {(old: object | undefined, next: object, scope: Scope) => [string, unknown][]}
 */
const localEntries = (old, next, scope) => {
  if (scope.local.length === 0) return []
  if (old) return Object.entries(old).filter(([key]) => isLocal(scope, key))
  return scope.local.flatMap(({ path: [key, ...deeper], value }) => {
    const first = deeper.length === 0 ? (own(next, key) ?? value) : undefined
    return first === undefined ? [] : [[key, clone(first)]]
  })
}
