// Turns a value from the node into one for the store. The result
// - equals the node's value, apart from local properties, which keep the store's values;
// - reuses every object of the store whose content has not changed, so that nothing renders again
//   without need;
// - shares only frozen objects with the node, so that an app that mutates its store cannot change
//   the node.
//
// Given the node's previous value, it visits only the parts of a large list or object that the node
// or the store has replaced since.
import { patchList, patchObject, patchTable } from '../data/copies.js'
import {
  LARGE,
  differenceOf,
  keepsKeys,
  keysOf,
  remember,
  rememberKeys,
  scanLists,
  scanObjects,
} from '../../common/difference.js'
import { freezeShallowly, isFrozen } from '../../common/freeze.js'
import { isTable } from '../../common/tables.js'
import { enter, enterItem, idOf, isLocal, sharedKeys } from '../data/scope.js'
import { clone, isContainer, isPlain, isSameKind, isSameList, own } from '../data/values.js'

/** @import { Scope } from '../data/scope.js' */
/**
 * @typedef {object} Pass
 * @property {WeakMap<object, any>} cache The last result for each object of the node. Only new
 *   objects need comparing.
 * @property {WeakMap<object, any>} [copies] For each large value of the node, a private shallow
 *   copy of its result, which a store's app cannot sort or change in place. Frozen results need none.
 *   Without `copies`, every part is compared.
 * @property {number} rechecks How many more values are compared despite a cached result, in case a
 *   reducer has mutated them.
 * @property {boolean} [ignoresOrder] Another order of keys is no difference. After an action that has
 *   cleared a field and set it again, that field has moved only in the node.
 * @property {boolean} freezes Whether the store's objects are frozen, as Redux Toolkit's are.
 *   Otherwise they stay writable.
 * @property {() => Map<unknown, unknown> | undefined} [counterparts] The store's item for each of
 *   the node's items without an id, if that is known.
 * @property {() => Map<unknown, unknown>} [departed] The result of `departedItems`.
 */

/**
 * Whether the store may use the node's object itself, instead of a copy.
 * @type {(next: object, scope: Scope, pass: Pass) => boolean}
 */
const isShareable = (next, scope, pass) =>
  pass.freezes && scope.local.length === 0 && isFrozen(next)

/**
 * An object may have moved here from a list that has other local properties.
 * @type {(scope: Scope, cached: any, next: any) => any}
 */
const withLocalOf = (scope, cached, next) => {
  if (!isPlain(cached)) return cached
  const missing = localEntries(undefined, next, scope).filter(([key]) => !(key in cached))
  const kept = Object.entries(cached).filter(([key]) => key in next || isLocal(scope, key))
  const fits = missing.length === 0 && kept.length === Object.keys(cached).length
  return fits ? cached : Object.fromEntries([...kept, ...missing])
}

/** @type {(value: unknown, scope: Scope) => unknown} */
const recordId = (value, scope) =>
  isPlain(value) ? keyOf(value, scope.parent ?? scope) : undefined

/**
 * The store's version of a record that has come from another list.
 * @type {(next: unknown, scope: Scope, pass: Pass) => unknown}
 */
const movedHere = (next, scope, pass) => {
  const id = scope.local.length > 0 ? recordId(next, scope) : undefined
  return id === undefined ? undefined : pass.departed?.().get(id)
}

/**
 * The store's records that the node no longer has in the same place, by id.
 * @type {(shown: any, next: any, scope: Scope, pass: Pass, found?: Map<unknown, unknown>) => Map<unknown, unknown>}
 */
export const departedItems = (shown, next, scope, pass, found = new Map()) => {
  if (!isContainer(shown) || scope.local.length === 0) return found
  if (!isSameKind(shown, next)) next = undefined
  if (shown === next || shown === pass.cache.get(next)) return found
  const id = recordId(shown, scope)
  if (id !== undefined && id !== recordId(next, scope)) found.set(id, shown)
  if (Array.isArray(shown)) {
    /** @type {any[]} */
    const items = next ?? []
    const known = []
    for (const item of items) known.push(pass.cache.get(item) ?? item)
    const { removed, added } = scanLists(shown, known)
    const successors = new Map(
      [...added.keys()].map((i) => [keyOf(items[i], scope) ?? i, items[i]]),
    )
    for (const [i, item] of removed) {
      const successor = successors.get(keyOf(item, scope) ?? i)
      departedItems(item, successor, enterItem(scope, item, i), pass, found)
    }
  } else {
    for (const key of sharedKeys(shown, scope))
      departedItems(shown[key], own(next, key), enter(scope, key), pass, found)
  }
  return found
}

/** @type {(shown: any, next: any, scope: Scope, pass: Pass, previous?: any) => any} */
export const reconcile = (shown, next, scope, pass, previous) => {
  if (shown === next || !isContainer(next)) return next
  const cached = pass.cache.get(next)
  const old = isSameKind(next, shown)
    ? shown
    : withLocalOf(scope, movedHere(next, scope, pass) ?? cached, next)
  if (cached && cached === old && (pass.rechecks <= 0 || isFrozen(next))) return cached
  if (!old && isShareable(next, scope, pass)) return next
  if (!isSameKind(next, previous)) previous = undefined
  const result = Array.isArray(next)
    ? reconcileList(old, next, scope, pass, previous)
    : (reconcileLarge(old, next, scope, pass, previous) ??
      reconcileObject(old, next, scope, pass, previous))
  if (pass.freezes && result !== shown) freezeShallowly(result)
  pass.cache.set(next, result)
  return result
}

/**
 * The result for the node's previous value. A private copy is removed, and the caller updates it in
 * place to match the next value.
 * @type {(pass: Pass, previous: any) => any}
 */
const takeCopy = ({ copies, cache, freezes }, previous) => {
  if (freezes) return copies && (cache.get(previous) ?? previous)
  const copy = copies?.get(previous)
  copies?.delete(previous)
  return copy
}

/** @type {(item: any, list: Scope) => unknown} */
const keyOf = (item, list) => idOf(item, list) ?? item?.id

/** @type {(items: Map<number, unknown> | undefined, list: Scope) => Map<unknown, unknown>} */
const byKey = (items, list) =>
  new Map([...(items?.values() ?? [])].map((item) => [keyOf(item, list) ?? item, item]))

/**
 * Finds the store's version of one of the node's items. That is not always `here`, the item at the
 * same index, because an insertion shifts the items after it.
 * @type {(item: any, here: unknown, unmatched: Map<unknown, unknown>, list: Scope, pass: Pass) => unknown}
 */
const counterpart = (item, here, unmatched, list, pass) => {
  if (!isContainer(item)) return here
  const id = keyOf(item, list)
  const known = id === undefined && list.local.length > 0 ? pass.counterparts?.() : undefined
  if (known?.has(item)) return known.get(item)
  if (item === here || (id !== undefined && id === keyOf(here, list))) return here
  // Another item's local properties must not pass to a new one.
  return unmatched.get(id ?? pass.cache.get(item) ?? item) ?? (id === undefined ? here : undefined)
}

/** @type {(old: any[] | undefined, next: any[], scope: Scope, pass: Pass, previous?: any[]) => any[]} */
const reconcileList = (old, next, scope, pass, previous) => {
  pass.rechecks -= next.length
  const copy = takeCopy(pass, previous)
  const inNode = copy && differenceOf(previous, next)
  // The list that the store should show. Where an item's result is not known yet, it has the node's
  // own item for now.
  const items = inNode
    ? patchList(copy, inNode, !pass.freezes)
    : next.map((item) => (pass.rechecks <= 0 && pass.cache.get(item)) || item)
  const { removed, added: unknown } = scanLists(old ?? [], items)

  const [unmatched, replaced] = [byKey(removed, scope), byKey(inNode?.removed, scope)]
  const added = new Map()
  for (const index of unknown.keys()) {
    const item = next[index]
    const shown = counterpart(item, old?.[index], unmatched, scope, pass)
    const previousItem = pass.cache.has(item)
      ? item
      : (replaced.get(keyOf(item, scope)) ?? previous?.[index])
    items[index] = reconcile(shown, item, enterItem(scope, item, index), pass, previousItem)
    added.set(index, items[index])
  }

  const isPrivate = pass.copies && !pass.freezes && items.length >= LARGE
  if (isPrivate) pass.copies?.set(next, items)
  const unchanged = [...added].filter(([index, item]) => removed.get(index) === item)
  if (old && unchanged.length === added.size && added.size === removed.size) return old
  const isNext = () =>
    inNode
      ? copy === previous && [...added].every(([index, item]) => item === next[index])
      : isSameList(next, items)
  if (isShareable(next, scope, pass) && isNext()) return next
  const result = isPrivate ? [...items] : items
  const reused = new Set(removed.values())
  if (old && ![...added.values()].some((item) => reused.has(item)))
    remember(old, result, { removed, added })
  return result
}

/**
 * Reconciles only the changed keys of a large object. Returns nothing unless the node's previous
 * value was a large object too.
 * @type {(old: any, next: any, scope: Scope, pass: Pass, previous?: object) => object | undefined}
 */
const reconcileLarge = (old, next, scope, pass, previous) => {
  const copy = old && takeCopy(pass, previous)
  if (!copy || !mayPatch(keysOf(next), scope)) return undefined
  const keys = keysOf(next)
  const differences = [
    differenceOf(previous, next),
    (pass.freezes ? differenceOf : scanObjects)(copy, old),
  ]
  const touched = differences.flatMap(({ removed, added }) => [...removed.keys(), ...added.keys()])
  /** @type {[string, unknown][]} */
  const values = [...new Set(touched)].map((key) => [
    key,
    reconcile(own(old, key), own(next, key), enter(scope, key), pass, own(previous, key)),
  ])
  if (!pass.freezes) {
    for (const [key, value] of values)
      if (value === undefined) delete copy[key]
      else copy[key] = value
    rememberKeys(copy, keys)
    pass.copies?.set(next, copy)
  }
  const hasSameOrder = () =>
    differences.every(keepsKeys) ||
    isSameList(keysOf(old), keys) ||
    isSameList(sharedKeys(old, scope), keys)
  const isOld = values.every(([key, value]) => value === own(old, key))
  if (isOld && (pass.ignoresOrder || hasSameOrder())) return old
  return (isTable(next) || isTable(old) ? patchTable : patchObject)(old, values, keys)
}

/**
 * Whether an object with these keys is large, and has no local ones.
 * @type {(keys: string[], scope: Scope) => boolean}
 */
const mayPatch = (keys, { local }) =>
  keys.length >= LARGE && local.every(({ path }) => path.length > 1)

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
  if (pass.copies && !pass.freezes && mayPatch(keys, scope))
    pass.copies.set(next, Object.fromEntries(keys.map((key, i) => [key, values[i]])))
  const oldKeys = old && isOld && sharedKeys(old, scope)
  if (oldKeys && (pass.ignoresOrder ? oldKeys.length === keys.length : isSameList(oldKeys, keys)))
    return old
  if (isNext) return next
  return Object.fromEntries([
    ...keys.map((key, i) => [key, values[i]]),
    ...localEntries(old, next, scope),
  ])
}

/**
 * The local properties for the result. They keep the store's values, and an object that is new in
 * this page gets the defaults of `local`. After `**`, only a record with an id gets them, because the
 * same pattern also matches objects such as a style, or records by id.
 * @type {(old: object | undefined, next: object, scope: Scope) => [string, unknown][]}
 */
const localEntries = (old, next, scope) => {
  if (scope.local.length === 0) return []
  if (old) return Object.entries(old).filter(([key]) => isLocal(scope, key))
  return scope.local.flatMap(({ path: [step, ...deeper], value, isDeep }) => {
    const key = `${step}`
    const byDefault = isDeep && recordId(next, scope) === undefined ? undefined : value
    const first = deeper.length === 0 ? (own(next, key) ?? byDefault) : undefined
    return first === undefined ? [] : [[key, clone(first)]]
  })
}
