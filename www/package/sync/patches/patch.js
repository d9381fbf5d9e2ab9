// The difference between two values, in a form that also applies to a value that others have
// changed meanwhile.
//
// Objects merge by key, and arrays whose items have unique ids by id. Any other value is replaced
// whole. A patch for something that no longer exists does nothing. Pages send only first values
// as patches, and edits (merge/) after that. But older logs have patches for every change, so
// `applyPatch` must never change its results.
import { checkedDifference } from '../../common/difference.js'
import { fail } from '../../common/errors.js'
import { placesOf, reorder } from '../data/order.js'
import {
  enter,
  enterShared,
  idOf,
  isEqual,
  isId,
  isLocal,
  pathOf,
  toShared,
} from '../data/scope.js'
import { isPlain, isSameKind, own } from '../data/values.js'
import { hasUniqueIds } from '../merge/keyed-list.js'

/** @import { Place } from '../data/order.js' */
/** @import { Id, Scope } from '../data/scope.js' */
/**
 * A patch has one of three forms. `fields` changes an object. `items` and `places` change an array.
 * Any other patch sets `value`, or deletes if it has no `value`. `expects` is `[previous value]`,
 * or `[]` if there was none, and makes the patch fail if that value has changed.
 * @typedef {{
 *   fields?: Record<string, Patch>,
 *   items?: [Id, Patch][],
 *   places?: Place[],
 *   value?: any,
 *   expects?: unknown[],
 * }} Patch
 */

/**
 * An array's items by id, or `undefined` unless every item has a unique id.
 * @type {(list: unknown, scope: Scope) => Map<Id, any> | undefined}
 */
export const byId = (list, scope) => {
  if (!Array.isArray(list)) return undefined
  const items = new Map()
  for (const item of list) items.set(idOf(item, scope), item)
  return items.size === list.length && !items.has(undefined) ? items : undefined
}

/**
 * The items that two lists do not share, if they alone tell the difference: all ids are unique, and none
 * has moved.
 * @type {(before: any, after: any, scope: Scope) => unknown[][] | undefined}
 */
const touchedItems = (before, after, scope) => {
  if (!hasUniqueIds(before, scope) || !hasUniqueIds(after, scope)) return undefined
  const { removed, added } = checkedDifference(before, after)
  const places = new Map([...removed].map(([index, item]) => [idOf(item, scope), index]))
  const kept = [...added].filter(([, item]) => places.has(idOf(item, scope)))
  const isInPlace =
    kept.length === added.size &&
    kept.length === removed.size &&
    kept.every(([index, item]) => places.get(idOf(item, scope)) === index)
  return isInPlace || kept.length === 0 ? [[...removed.values()], [...added.values()]] : undefined
}

/**
 * Returns `undefined` if nothing shared has changed.
 * @type {(before: any, after: any, scope: Scope) => Patch | undefined}
 */
export const diff = (before, after, scope) => {
  if (before === after) return undefined
  if (isPlain(before) && isPlain(after)) return diffObjects(before, after, scope)
  const [from, to] = touchedItems(before, after, scope) ?? [before, after]
  const old = Array.isArray(to) && byId(from, scope)
  const items = old && byId(to, scope)
  if (old && items) return diffLists(old, items, scope)
  return isEqual(before, after, scope) ? undefined : replacement(after, scope)
}

/** @type {(value: unknown, scope: Scope) => Patch} */
export const replacement = (value, scope) =>
  value === undefined ? {} : { value: toShared(value, scope) }

/** @type {(before: Record<string, any>, after: Record<string, any>, scope: Scope) => Patch | undefined} */
const diffObjects = (before, after, scope) => {
  const { removed, added } = checkedDifference(before, after)
  /** @type {Record<string, Patch> | undefined} */
  let fields
  for (const key of new Set([...added.keys(), ...removed.keys()])) {
    const patch = isLocal(scope, key)
      ? undefined
      : diff(own(before, key), own(after, key), enterShared(scope, key))
    if (patch) (fields ??= {})[key] = patch
  }
  return fields && { fields }
}

/** @type {(before: Map<Id, any>, after: Map<Id, any>, scope: Scope) => Patch | undefined} */
const diffLists = (before, after, scope) => {
  const ids = [...after.keys()]
  /** @type {[Id, Patch][]} */
  const items = []
  for (const id of [...ids, ...[...before.keys()].filter((id) => !after.has(id))]) {
    const [old, item] = [before.get(id), after.get(id)]
    const patch = old === item ? undefined : diff(old, item, enter(scope, id))
    if (patch) items.push([id, patch])
  }
  const places = placesOf([...before.keys()], ids)
  return items.length + places.length > 0 ? { items, places } : undefined
}

/** @type {(scope: Scope, problem: string) => Error} */
const conflict = (scope, problem) =>
  fail('REDUCER_FAILED', `\`${pathOf(scope).join('.')}\` ${problem}`)

/**
 * Returns the patched value, which shares all unchanged parts. With `isStrict`, a patch for
 * something that does not exist throws.
 * @type {(current: any, patch: Patch, scope: Scope, isStrict?: boolean) => any}
 */
export const applyPatch = (current, patch, scope, isStrict) => {
  if (!patch.fields && !patch.items) return replace(current, patch, scope)
  if (patch.fields && isPlain(current)) return patchObject(current, patch.fields, scope, isStrict)
  const items = patch.items && byId(current, scope)
  if (items) return patchList(items, patch, scope, isStrict)
  if (isStrict)
    throw conflict(scope, 'is not in the shared state, so this change cannot be applied')
  return current
}

/** @type {(current: any, patch: Patch, scope: Scope) => any} */
const replace = (current, { value, expects }, scope) => {
  if (expects && !isEqual(current, expects[0]) && !isEqual(current, value)) {
    throw conflict(
      scope,
      'has a different value in the shared state than this change expects, so it is not overwritten',
    )
  }
  // If the page had seen a value of the same kind here, `diff` would have descended into it. So
  // another page has created `current` meanwhile, and the contents of both are kept.
  const isMergeable =
    isSameKind(current, value) && (isPlain(value) || (byId(current, scope) && byId(value, scope)))
  if (!isMergeable) return value
  const additions = diff(isPlain(value) ? {} : [], value, scope)
  return additions ? applyPatch(current, additions, scope) : current
}

/**
 * @type {(
 *   object: Record<string, any>,
 *   fields: Record<string, Patch>,
 *   scope: Scope,
 *   isStrict?: boolean,
 * ) => any}
 */
const patchObject = (object, fields, scope, isStrict) => {
  const next = { ...object }
  for (const [key, patch] of Object.entries(fields)) {
    const value = applyPatch(own(object, key), patch, enterShared(scope, key), isStrict)
    if (value === undefined) delete next[key]
    else next[key] = value
  }
  return next
}

/** @type {(list: Map<Id, any>, patch: Patch, scope: Scope, isStrict?: boolean) => any[]} */
const patchList = (list, { items = [], places = [] }, scope, isStrict) => {
  for (const [id, patch] of items) {
    const item = applyPatch(list.get(id), patch, enter(scope, id), isStrict)
    if (item === undefined) list.delete(id)
    else if (idOf(item, scope) === id) list.set(id, item)
    else throw conflict(enter(scope, id), 'would get a different id')
  }
  return places.length > 0
    ? reorder([...list.keys()], places).flatMap((id) => (list.has(id) ? [list.get(id)] : []))
    : [...list.values()]
}

/**
 * The path of each value that a patch sets, deletes or moves.
 * @type {(patch: Patch, path: string[]) => string[][]}
 */
export const changedPaths = ({ fields, items, places = [] }, path) => {
  if (fields)
    return Object.entries(fields).flatMap(([key, patch]) => changedPaths(patch, [...path, key]))
  if (!items) return [path]
  const placed = new Set(places.flatMap(({ ids }) => ids))
  const edited = items.flatMap(([id, patch]) =>
    placed.has(id) && 'value' in patch ? [] : changedPaths(patch, [...path, `${id}`]),
  )
  return [...edited, ...[...placed].map((id) => [...path, `${id}`])]
}

/**
 * Throws unless a patch from another page is well-formed and leaves local properties alone.
 * @type {(patch: any, scope: Scope) => void}
 */
export const checkPatch = (patch, scope) => {
  /** @type {(isValid: unknown, problem?: string) => void} */
  const require = (isValid, problem = 'has a malformed change') => {
    if (!isValid) throw fail('REJECTED', `\`${pathOf(scope).join('.')}\` ${problem}`)
  }
  /** @param {string[]} keys */
  const hasOnly = (...keys) => Object.keys(patch).every((key) => keys.includes(key))
  require(isPlain(patch))
  if ('fields' in patch) {
    require(hasOnly('fields') && isPlain(patch.fields))
    for (const [key, field] of Object.entries(patch.fields)) {
      require(!isLocal(scope, key), `has a change to \`${key}\`, which is local`)
      checkPatch(field, enterShared(scope, key))
    }
  } else if ('items' in patch) {
    require(hasOnly('items', 'places') && Array.isArray(patch.items) && Array.isArray(patch.places))
    for (const place of patch.places) require(Array.isArray(place?.ids))
    for (const item of patch.items) {
      require(Array.isArray(item) && isId(item[0]))
      checkPatch(item[1], enter(scope, item[0]))
    }
  } else {
    require(hasOnly('value', 'expects'))
    require(isEqual(
      replacement(patch.value, scope).value,
      patch.value,
    ), 'has a value with a local property')
  }
}
