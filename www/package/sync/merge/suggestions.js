// In development, notices the lists that need a rule in `merge`.
import { appPathOf, isEqual } from '../data/scope.js'
import { isContainer } from '../data/values.js'
import { isFlag } from './slots.js'

/** @import { Id } from '../data/scope.js' */
/** @import { Cell } from './cell.js' */
/** @import { SetEdit } from './operations.js' */

/** A shorter list of numbers is a point, a rectangle or a color. */
const MIN_SLOTS = 5

/** @type {(cell: Cell) => Id[]} */
const patternOf = ({ parent, key, recordId, scope }) =>
  parent
    ? [...patternOf(parent), parent.isList || `${recordId}` === key ? '*' : key]
    : appPathOf(scope)

/**
 * The list that an edit uses as slots, or as a row of a table.
 * @type {(edit: SetEdit, cell: Cell) => Cell | undefined}
 */
const slotsOf = ({ value, seen }, cell) => {
  const { parent, value: before } = cell
  if (Array.isArray(before) && Array.isArray(value) && before.length === value.length) {
    const isRow = value.length >= MIN_SLOTS || !value.every(Number.isFinite)
    const changed = value.filter((item, i) => !isEqual(item, before[i]))
    return isRow && changed.length <= 2 ? cell : undefined
  }
  if (value === undefined || !parent?.isList) return undefined
  const isInRow = parent.parent?.isList && !isContainer(value)
  return seen || isInRow || isFlag(before) || isFlag(value) ? parent : undefined
}

/**
 * The warning for an edit that is about to change `cell`, if any.
 * @type {(edit: SetEdit, cell: Cell) => string | undefined}
 */
export const suggestRule = (edit, cell) => {
  const list = slotsOf(edit, cell)
  if (!list || list.scope.rule !== undefined) return undefined
  const path = patternOf(list).join('.')
  return `\`${path}\` is edited by index, like slots or a table's row. To merge it that way, add \`'${path}': { kind: 'positional' }\` to \`merge\` and raise \`version\`. Any other rule also ends this warning`
}
