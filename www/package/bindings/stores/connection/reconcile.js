// Turns a value from the node into one for the store. The result
// - equals the node's value, apart from local properties, which keep the store's values;
// - reuses every object of the store whose content has not changed, so that nothing renders again
//   without need;
// - shares only frozen objects with the node, so that an app that mutates its store cannot change
//   the node.
import { enter, enterItem, isLocal, sharedKeys } from '../data/scope.js'
import { clone, isContainer, isSameKind, own } from '../data/values.js'

/** @import { Scope } from '../data/scope.js' */
/**
 * @typedef {object} Pass
 * @property {WeakMap<object, any>} cache The last result for each object of the node. Only new
 *   objects need comparing.
 * @property {number} rechecks How many more values are compared despite a cached result, in case a
 *   reducer has mutated them.
 * @property {boolean} isOrdered Whether the order of keys counts. A field that was cleared and set
 *   again moves only in the node.
 * @property {boolean} freezes Whether the store's objects are frozen, as Redux Toolkit's are.
 *   Otherwise they stay writable.
 * @property {Map<unknown, unknown>} [counterparts] The store's item for each of the node's items
 *   without an id, if that is known.
 */

/**
 * Whether the store may have the node's own object.
 * @type {(next: object, scope: Scope, pass: Pass) => boolean}
 */
const isShareable = (next, scope, pass) =>
  pass.freezes && scope.local.length === 0 && Object.isFrozen(next)

/** @type {(shown: any, next: any, scope: Scope, pass: Pass) => any} */
export const reconcile = (shown, next, scope, pass) => {
  if (shown === next || !isContainer(next)) return next
  const cached = pass.cache.get(next)
  const old = isSameKind(next, shown) ? shown : cached
  if (cached && cached === old && (pass.rechecks <= 0 || Object.isFrozen(next))) return cached
  if (!old && isShareable(next, scope, pass)) return next
  const result = Array.isArray(next)
    ? reconcileList(old, next, scope, pass)
    : reconcileObject(old, next, scope, pass)
  if (pass.freezes && result !== old) Object.freeze(result)
  pass.cache.set(next, result)
  return result
}

/** @type {(old: any[] | undefined, next: any[], scope: Scope, pass: Pass) => any[]} */
const reconcileList = (old, next, scope, pass) => {
  pass.rechecks -= next.length
  const isInPlace = next.map((item, index) => {
    const here = old?.[index]
    return here && (here === item || (pass.rechecks <= 0 && pass.cache.get(item) === here))
  })
  /** @type {Map<unknown, unknown> | undefined} */
  let oldItems
  /**
   * Items move when another one is inserted before them.
   * @type {(item: any, index: number) => unknown}
   */
  const counterpart = (item, index) => {
    if (pass.counterparts?.has(item)) return pass.counterparts.get(item)
    const here = old?.[index]
    if (
      !old ||
      item === here ||
      !isContainer(item) ||
      (item.id !== undefined && item.id === here?.id)
    )
      return here
    oldItems ??= new Map(
      old.filter((_, i) => !isInPlace[i]).map((item) => [item?.id ?? item, item]),
    )
    // Another item's local properties must not pass to a new one.
    return (
      oldItems.get(item.id ?? pass.cache.get(item) ?? item) ??
      (item.id === undefined ? here : undefined)
    )
  }
  const items = next.map((item, index) =>
    isInPlace[index]
      ? old?.[index]
      : reconcile(counterpart(item, index), item, enterItem(scope, item, index), pass),
  )
  /** @param {any[]} list */
  const equals = (list) =>
    list.length === items.length && list.every((item, index) => item === items[index])
  if (old && equals(old)) return old
  return isShareable(next, scope, pass) && equals(next) ? next : items
}

/**
 * @type {(
 *   old: Record<string, any> | undefined,
 *   next: Record<string, any>,
 *   scope: Scope,
 *   pass: Pass,
 * ) => Record<string, any>}
 */
const reconcileObject = (old, next, scope, pass) => {
  const keys = sharedKeys(next, scope)
  pass.rechecks -= keys.length
  let isOld = old !== undefined
  let isNext = isShareable(next, scope, pass)
  const values = keys.map((key) => {
    const [shown, given] = [old && Object.hasOwn(old, key) ? old[key] : undefined, next[key]]
    const value = shown === given ? shown : reconcile(shown, given, enter(scope, key), pass)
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
