// Keeps a removal from taking an item that somebody has moved into its value unseen. Ann moves a
// chapter under an empty line, while Bob deletes that line. His removal is then dropped.
//
// A change that removes or replaces a list or object has `holds`: the keys of the moved items that
// its author saw inside.
import { isContainer } from '../data/values.js'
import { movedItemsIn } from './global-items.js'

/** @import { Id } from '../data/scope.js' */
/** @import { Cell } from './cell.js' */
/** @import { Edit } from './operations.js' */

/**
 * The keys of the moved items inside the list or object that an edit discards, if it discards one.
 * @type {(edit: Edit, cell: Cell | undefined) => Id[] | undefined}
 */
export const movedInside = (edit, cell) => {
  if (edit.op !== 'set' || edit.isNew || !cell || !isContainer(cell.value)) return undefined
  return cell.ids ? movedItemsIn(cell).flatMap((item) => (item === cell ? [] : item.key)) : []
}

/**
 * Gives an edit a guard that fails, if it would discard a moved item that is not among `holds`.
 * @type {(edit: Edit, cell: Cell | undefined, holds: Set<unknown>) => Edit}
 */
export const sparingUnseen = (edit, cell, holds) =>
  edit.op === 'set' && movedInside(edit, cell)?.some((key) => !holds.has(key))
    ? { ...edit, expects: '' }
    : edit
