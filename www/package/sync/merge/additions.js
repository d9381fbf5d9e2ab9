// Keeps one user's addition from replacing another's. Two users may create the same item, or append
// to the same list of numbers. The first one's values then stay, the second gets theirs back, and
// counters add up.
import { isEqual, isWhole, kindOf } from '../data/scope.js'
import { isContainer, isPlain, map } from '../data/values.js'
import { Cell } from './cell.js'
import { isPosition } from './conflicts.js'
import { isHidden, nameOf } from './identity.js'
import { countEdit, existingItem, isMergeable } from './operations.js'

/** @import { Draft } from './draft.js' */
/** @import { Add, Count, Edit, SetEdit } from './operations.js' */
/**
 * @typedef {object} Fitted
 * @property {Count[]} counts Apply these first.
 * @property {Edit} edit
 * @property {Edit} colliding The part of the original edit that may not fit.
 */

/** @param {Cell} cell */
const hasWholeRule = ({ scope }) => scope.rule === false || kindOf(scope) === 'whole'

/**
 * Guards a `set` of a list which merges as one value, unless the app has chosen that. The last writer
 * still wins if they keep the length and change at least half of the items, as in a point. Any other
 * edit is about single items, and would revert what others have done to the rest.
 * @type {(edit: SetEdit, seen: Cell) => SetEdit}
 */
export const withListGuard = (edit, seen) => {
  const { value } = edit
  if (!Array.isArray(value) || !seen.isList || hasWholeRule(seen)) return edit
  const changed = value.filter((item, i) => !isEqual(item, seen.value[i]))
  const isRewritten = value.length === seen.value.length && 2 * changed.length >= value.length
  return isRewritten ? edit : { ...edit, expects: seen.fingerprint }
}

/**
 * The value of `added` with the sum of each counter that both have, and the edits for those sums.
 * @type {(existing: Cell | undefined, added: Cell, counts: Count[]) => unknown}
 */
const withSums = (existing, added, counts) => {
  const { value } = added
  if (!existing) return value
  const areNumbers = typeof value === 'number' && typeof existing.value === 'number'
  if (areNumbers && kindOf(existing.scope) === 'counter') {
    if (value !== 0) counts.push(countEdit(existing.path, 0, value))
    return existing.value + value
  }
  if (existing.scope.rules.length === 0 || !isMergeable(existing, added)) return value
  if (added.isObject)
    return map(value, (_, key) => withSums(existing.field(key), added.field(key), counts))
  // The key of an item without an id may be a hash of its value, which must then stay as it is.
  return added.items.map((item) =>
    isHidden(item.key) ? item.value : withSums(existing.item(item.key), item, counts),
  )
}

/** @type {(edit: Add, list: Cell, draft: Draft, counts?: Count[]) => [Edit, Edit] | undefined} */
const fitItems = (edit, list, draft, counts) => {
  const name = nameOf(edit.path)
  const existing = edit.items.map(([key]) => existingItem(draft, list, name, key))
  if (!existing.some(Boolean)) return undefined
  /** @type {Add['items']} */
  const items = edit.items.map(([key, value, ...ids], i) => [
    key,
    counts && existing[i]
      ? withSums(existing[i], new Cell(list, key, value, ...ids), counts)
      : value,
    ...ids,
  ])
  const colliding = edit.items.filter((_, i) => existing[i])
  // Two users who fill one cell of a grid write the same value, and add nothing.
  if (list.isPositional && !colliding.some(([, value]) => isPlain(value)))
    return [{ ...edit, items }, edit]
  return [
    { ...edit, items, isGuarded: true },
    { ...edit, items: colliding },
  ]
}

/** @type {(edit: SetEdit, cell: Cell, counts?: Count[]) => [Edit, Edit] | undefined} */
const fitValue = (edit, cell, counts) => {
  if (!isContainer(cell.value) || hasWholeRule(cell)) return undefined
  const added = new Cell(cell.parent ?? cell.scope, cell.key, edit.value, edit.ids)
  const value = counts ? withSums(cell, added, counts) : edit.value
  // The first drag of an item may create its position, and the last drag wins.
  const isPoint = isWhole(value, cell.scope)
    ? added.isList && added.value.length > 1 && added.value.length === cell.value.length
    : isPosition(value) && added.recordId === undefined
  const isGuarded = !cell.isPositional && !isPoint
  return [{ ...edit, value, ...(isGuarded && { expects: '' }) }, edit]
}

/**
 * Fits an edit that was made for an older state to what others have created since.
 * @param {Edit} edit
 * @param {Draft} draft
 * @param {boolean} isCopy It adds data that has existed before, so its counters are no new clicks.
 * @returns {Fitted}
 */
export const fitAddition = (edit, draft, isCopy) => {
  /** @type {Count[]} */
  const counts = []
  const sums = isCopy ? undefined : counts
  const cell = (edit.op === 'add' || (edit.op === 'set' && edit.isNew)) && draft.find(edit.path)
  let result
  if (cell && edit.op === 'set') result = fitValue(edit, cell, sums)
  else if (cell && cell.isList && edit.op === 'add') result = fitItems(edit, cell, draft, sums)
  const [fitted, colliding] = result ?? [edit, edit]
  return { counts, edit: fitted, colliding }
}
