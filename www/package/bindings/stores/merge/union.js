// Adds the data of one device to the shared data, without overwriting anything that is shared.
import {
  enter,
  enterItem,
  idName,
  idOf,
  isEqual,
  isWhole,
  pathOf,
  sharedKeys,
} from '../data/scope.js'
import { isSameKind, own } from '../data/values.js'
import { canonical } from './identity.js'

/** @import { Dropped } from '../data/change.js' */
/** @import { Scope } from '../data/scope.js' */

/**
 * Returns the combined value, and whether `shared` has everything of `mine` already. A value that
 * is still the default counts as missing on either side. If both have another, the shared one stays,
 * and mine is in `dropped`.
 * @type {(
 *   shared: unknown,
 *   mine: unknown,
 *   initial: unknown,
 *   scope: Scope,
 * ) => { value: unknown, isContained: boolean, dropped: Dropped[] }}
 */
export const union = (shared, mine, initial, scope) => {
  let isContained = true
  /** @type {Dropped[]} */
  const dropped = []

  /** @type {(shared: any, mine: any, initial: any, scope: Scope) => unknown} */
  const combine = (shared, mine, initial, scope) => {
    if (mine === undefined || isEqual(mine, initial, scope) || isEqual(mine, shared, scope))
      return shared
    if (isSameKind(shared, mine) && !isWhole(shared, scope) && !isWhole(mine, scope)) {
      if (Array.isArray(mine)) return combineLists(shared, mine, scope)
      if (shared[idName(scope)] === mine[idName(scope)]) {
        const result = { ...shared }
        for (const key of sharedKeys(mine, scope))
          result[key] = combine(own(shared, key), mine[key], own(initial, key), enter(scope, key))
        return result
      }
    }
    isContained = false
    if (shared === undefined || isEqual(shared, initial, scope)) return mine
    dropped.push({ path: pathOf(scope), value: mine })
    return shared
  }

  /** @type {(shared: unknown[], mine: unknown[], scope: Scope) => unknown[]} */
  const combineLists = (shared, mine, scope) => {
    /** @param {unknown} item */
    const keyOf = (item) => {
      const id = idOf(item, scope)
      return canonical(id === undefined ? [item] : id)
    }
    /** @type {Map<string, number[]>} */
    const indexes = new Map()
    shared.forEach((item, i) => {
      const key = keyOf(item)
      if (!indexes.get(key)?.push(i)) indexes.set(key, [i])
    })
    const result = [...shared]
    for (const item of mine) {
      const i = indexes.get(keyOf(item))?.shift()
      if (i === undefined) {
        isContained = false
        result.push(item)
      } else {
        result[i] = combine(shared[i], item, undefined, enterItem(scope, item, i))
      }
    }
    return result
  }

  const value = combine(shared, mine, initial, scope)
  return { value, isContained, dropped }
}
