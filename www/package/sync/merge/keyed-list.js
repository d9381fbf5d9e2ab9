// One version of a list with the keys of its items, and the functions that derive the next version
// without visiting every item.
import { patchList } from '../data/copies.js'
import { remember } from '../../common/difference.js'
import { spend } from '../../common/work.js'
import { idName, kindOf } from '../data/scope.js'
import { deriveKeys, idKey } from './identity.js'

/** @import { Id, Scope } from '../data/scope.js' */
/** @import { Ids } from './cell.js' */
/** @import { Placement } from './item-list.js' */
/**
 * @typedef {object} KeyedList
 * @property {unknown[]} values
 * @property {Id[]} keys
 * @property {Id[] | undefined} stored The keys as the state has them.
 * @property {string} rule Identifies the rule from which the items get their ids.
 * @property {number} withoutId How many items have no id.
 * @property {number} withOtherKey How many have a key that is not their id.
 */

/**
 * Caches the keys and counts of each list, because reading all ids again would be most of the cost
 * of the next edit. An entry must not refer to the array that it is stored under, or V8 keeps each
 * version of the list until a full garbage collection.
 * @type {WeakMap<unknown[], Omit<KeyedList, 'values'>>}
 */
const lists = new WeakMap()

/** @param {KeyedList} list */
const keep = ({ values, ...rest }) => lists.set(values, rest)

/** @param {Scope} scope */
const ruleOf = (scope) => `${kindOf(scope)} ${idName(scope)} ${scope.key}`

/**
 * Adds an item to the counts of a list, or with -1 takes it out.
 * @type {(list: KeyedList, value: unknown, key: Id, scope: Scope, by: number) => void}
 */
const count = (list, value, key, scope, by) => {
  const id = idKey(value, scope)
  if (id === undefined) list.withoutId += by
  if (id !== key) list.withOtherKey += by
}

/** @type {(values: unknown[], keys: Id[], stored: Id[] | undefined, scope: Scope) => KeyedList} */
const countAll = (values, keys, stored, scope) => {
  spend(25 * values.length)
  const list = { values, keys, stored, rule: ruleOf(scope), withoutId: 0, withOtherKey: 0 }
  values.forEach((value, i) => count(list, value, keys[i], scope, 1))
  return list
}

/**
 * Reads a list from the state, with its stored or derived keys.
 * @type {(values: unknown[], ids: Ids, scope: Scope) => KeyedList}
 */
export const openList = (values, ids, scope) => {
  const [known, stored] = [lists.get(values), ids?.keys]
  if (known?.rule === ruleOf(scope) && known.stored === stored) return { ...known, values }
  const isKeyed = kindOf(scope) !== 'positional'
  // Keys come from pages, and an operator may have edited an exported state by hand.
  const isValid =
    isKeyed && stored?.length === values.length && new Set(stored).size === values.length
  const list = countAll(values, isValid ? stored : deriveKeys(values, scope), stored, scope)
  keep(list)
  return list
}

/**
 * Whether each item of a list is known to have an id that no other has.
 * @type {(values: unknown[], scope: Scope) => boolean}
 */
export const hasUniqueIds = (values, scope) => {
  const known = lists.get(values)
  return known?.rule === ruleOf(scope) && known.withOtherKey === 0
}

/**
 * Applies placements to an array with one element for each item, such as a list's values or keys.
 * Returns a copy, or the same array if nothing has changed.
 * @type {<Item>(parts: any[], placements: Placement<Item>[], partOf: (item: Item) => unknown) => any[]}
 */
export const withPlacements = (parts, placements, partOf) => {
  const difference = { removed: new Map(), added: new Map() }
  for (const { item, from, to } of placements) {
    const part = to === undefined ? undefined : partOf(item)
    if (from !== undefined && to !== undefined && part === parts[from]) continue
    if (from !== undefined) difference.removed.set(from, parts[from])
    if (to !== undefined) difference.added.set(to, part)
  }
  if (difference.removed.size + difference.added.size === 0) return parts
  const result = patchList(parts, difference)
  remember(parts, result, difference)
  return result
}

/**
 * Returns a list after its edits. `scope` differs from the old list's scope if the list is inside
 * an item that has moved.
 * @type {(old: KeyedList, placements: Placement<{ key: Id, value: unknown }>[], scope: Scope, hasRepeats: boolean) => KeyedList}
 */
export const editedList = (old, placements, scope, hasRepeats) => {
  const values = withPlacements(old.values, placements, ({ value }) => value)
  const keys = withPlacements(old.keys, placements, ({ key }) => key)
  const hasSameRule = old.rule === ruleOf(scope)
  const list = hasSameRule ? { ...old, values, keys } : countAll(values, keys, undefined, scope)
  for (const { item, from, to } of hasSameRule ? placements : []) {
    if (from !== undefined) count(list, old.values[from], old.keys[from], scope, -1)
    if (to !== undefined) count(list, item.value, item.key, scope, 1)
  }
  const isKeyed = kindOf(scope) !== 'positional'
  list.stored = isKeyed && list.withOtherKey > 0 ? keys : undefined
  // Repeated keys are not cached. A node that loads this state derives new keys for such a list,
  // and this node must do the same.
  if (isKeyed && !hasRepeats) keep(list)
  return list
}
