// Adds the data of one device to the shared data, without overwriting anything that is shared.
import {
  enter,
  enterItem,
  idName,
  idOf,
  isEqual,
  isEqualItem,
  isWhole,
  kindOf,
  pathOf,
  sharedKeys,
} from '../data/scope.js'
import { groupBy, isContainer, isEmpty, isSameKind, map, own } from '../data/values.js'
import { canonical } from './identity.js'
import { matchItems } from './matching.js'
import { isFlag } from './slots.js'
import { valuesOf } from '../data/unique-values.js'

/** @import { Dropped } from '../data/change.js' */
/** @import { Id, Scope } from '../data/scope.js' */
/**
 * @typedef {{ value: unknown, isContained: boolean, dropped: Dropped[] }} Union The combined value,
 *   and whether the shared value already contains all of the device's data.
 */
/**
 * @typedef {(shared: unknown[], mine: unknown[], initial: any, scope: Scope, sent: unknown[]) => Union} UniteLists
 */

/**
 * Passed in place of the defaults if the device's initial state may contain the user's data. Empty
 * values then count as defaults.
 */
export const UNKNOWN_DEFAULTS = Symbol('unknown defaults')

/** @type {(value: unknown, initial: unknown, scope: Scope) => boolean} */
const isDefault = (value, initial, scope) =>
  initial === UNKNOWN_DEFAULTS
    ? isEmpty(value)
    : value === undefined || isEqual(value, initial, scope)

/** @type {(initial: any, key: Id) => unknown} */
const defaultAt = (initial, key) => {
  if (initial === UNKNOWN_DEFAULTS) return initial
  return isContainer(initial) && Object.hasOwn(initial, key) ? initial[key] : undefined
}

/** @type {(value: unknown, isContained: boolean) => Union} */
const resultOf = (value, isContained) => ({ value, isContained, dropped: [] })

/** @type {(shared: unknown, mine: unknown, scope: Scope) => Union} */
const conflictOf = (shared, mine, scope) => ({
  value: shared,
  isContained: false,
  dropped: [{ path: pathOf(scope), value: mine }],
})

/**
 * Puts the results for some properties or indexes into a copy of `shared`.
 * @type {(shared: any, parts: [Id, Union][]) => Union}
 */
const assemble = (shared, parts) => {
  const value = map(shared, (part) => part)
  for (const [key, part] of parts) if (part.value !== undefined) value[key] = part.value
  return {
    value,
    isContained: parts.every(([, { isContained }]) => isContained),
    dropped: parts.flatMap(([, { dropped }]) => dropped),
  }
}

/**
 * Whether the shared version and the device's version of a row of the initial state should merge
 * into one row. Each side may instead have replaced an example, or filled in a blank row, and then
 * both rows must stay.
 * @param {unknown} initial
 * @param {unknown[]} versions
 * @param {Dropped[]} dropped What merging them would lose.
 * @param {boolean} isFixed Whether the list has several rows, and neither side has changed its
 *   length.
 */
const isOneRow = (initial, versions, dropped, isFixed) => {
  if (isFixed) return dropped.length === 0 || !isEmpty(initial)
  const texts = [...valuesOf(initial)]
  const keepsTexts = versions
    .map((it) => valuesOf(it))
    .every((kept) => texts.every((text) => kept.has(text)))
  const losesContent = dropped.some(({ value }) => texts.length === 0 || typeof value === 'string')
  return isContainer(initial) && keepsTexts && !losesContent
}

/** @type {UniteLists} */
const uniteKeyed = (shared, mine, defaults, scope, sent) => {
  const initial = Array.isArray(defaults) ? defaults : []
  const isFixed =
    initial.length > 1 && [shared, mine].every(({ length }) => length === initial.length)
  /** @param {unknown} item */
  const keyOf = (item) => canonical(idOf(item, scope) ?? [item])
  const ids = new Set(mine.map((item) => idOf(item, scope)))
  const candidates = [...shared.keys()].filter((i) => ids.has(idOf(shared[i], scope)))
  const indexes = groupBy(candidates, (i) => keyOf(shared[i]))
  // Which row of the initial state each item was, and where that row is in the shared list.
  const [origins, sharedOrigins] = [mine, shared].map((list) => matchItems(initial, list, scope))
  const descendants = new Map(Array.from(sharedOrigins, (origin, i) => [origin, i]))
  const taken = new Set()

  /** @type {(item: unknown, j: number) => [number, Union] | undefined} */
  const uniteDefaultRow = (item, j) => {
    const origin = origins[j]
    const [i, id] = [descendants.get(origin), idOf(item, scope)]
    if (origin < 0 || i === undefined || idOf(shared[i], scope) !== id) return undefined
    const result = union(shared[i], item, initial[origin], enterItem(scope, item, i), sent[j])
    if (id === undefined && !isOneRow(initial[origin], [shared[i], item], result.dropped, isFixed))
      return undefined
    taken.add(i)
    return [i, result]
  }
  const defaultRows = mine.map(uniteDefaultRow)

  let end = shared.length
  /** @type {(item: unknown, j: number) => [number, Union][]} */
  const uniteItem = (item, j) => {
    const row = defaultRows[j]
    if (row) return [row]
    if (isEqualItem(item, initial[origins[j]], scope)) return []
    const equal = indexes.get(keyOf(item)) ?? []
    while (taken.has(equal[0])) equal.shift()
    const i = equal.shift()
    if (i === undefined && j < sent.length)
      return [[end, union(undefined, item, undefined, enterItem(scope, item, j), sent[j])]]
    if (i === undefined) return [[end++, resultOf(item, false)]]
    const inner = defaults === UNKNOWN_DEFAULTS ? defaults : undefined
    return [[i, union(shared[i], item, inner, enterItem(scope, item, i), sent[j])]]
  }
  return assemble(shared, mine.flatMap(uniteItem))
}

/**
 * How many of the first items have been added completely, and cannot be taken for a later one.
 * @type {(mine: unknown[], sent: unknown[], scope: Scope) => number}
 */
const countSent = (mine, sent, scope) => {
  const index = sent.findIndex((item, j) => item !== mine[j] || idOf(item, scope) === undefined)
  return index < 0 ? sent.length : index
}

/** @type {UniteLists} */
const uniteLists = (shared, mine, initial, scope, sent) => {
  const blank = initial === UNKNOWN_DEFAULTS ? mine.filter((item) => !isContainer(item)) : initial
  const hasSlots =
    Array.isArray(blank) &&
    blank.some(isFlag) &&
    [shared, mine].every(({ length }) => length === blank.length)
  if (scope.rule ? kindOf(scope) !== 'positional' : !hasSlots) {
    const start = initial?.length > 0 ? 0 : countSent(mine, sent, scope)
    return uniteKeyed(shared, mine.slice(start), initial, scope, sent.slice(start))
  }
  // The remaining slots cannot follow slots that have been removed.
  if (shared.length < sent.length) return conflictOf(shared, mine, scope)
  const end =
    mine.findLastIndex((item, i) => !isDefault(item, defaultAt(initial, i), enter(scope, i))) + 1
  /** @type {(item: unknown, i: number) => [number, Union]} */
  const uniteSlot = (item, i) => [
    i,
    i < shared.length
      ? union(shared[i], item, defaultAt(initial, i), enter(scope, i), sent[i])
      : resultOf(item, false),
  ]
  return assemble(shared, mine.slice(0, end).map(uniteSlot))
}

/**
 * Adds the device's value `mine` to the `shared` one. On either side, a value that still equals the
 * default counts as missing. If the two sides conflict, the shared value stays, and the device's
 * value is listed in `dropped`.
 *
 * `sent` is the part of `mine` that has been added before, and its lists are prefixes of those in
 * `mine`. It is not added again. If users have deleted a list or object that was sent in part, it
 * stays deleted, and is listed in `dropped`.
 * @type {(shared: any, mine: any, initial: any, scope: Scope, sent?: any) => Union}
 */
export const union = (shared, mine, initial, scope, sent) => {
  if (isDefault(mine, initial, scope) || [sent, shared].some((it) => isEqual(mine, it, scope)))
    return resultOf(shared, true)
  if (isSameKind(shared, mine) && !isWhole(shared, scope) && !isWhole(mine, scope)) {
    if (Array.isArray(mine)) return uniteLists(shared, mine, initial, scope, sent ?? [])
    /** @type {(key: string) => [string, Union]} */
    const uniteKey = (key) => [
      key,
      union(
        own(shared, key),
        mine[key],
        defaultAt(initial, key),
        enter(scope, key),
        own(sent, key),
      ),
    ]
    if (shared[idName(scope)] === mine[idName(scope)])
      return assemble(shared, sharedKeys(mine, scope).map(uniteKey))
  }
  if (sent === undefined && isDefault(shared, initial, scope)) return resultOf(mine, false)
  return conflictOf(shared, mine, scope)
}
