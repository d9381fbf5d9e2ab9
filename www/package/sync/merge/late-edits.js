// Keeps an edit that has waited in storage from overwriting what somebody has written since.
//
// A page notes on each `set` the fingerprint of the value that it replaces, as `was`. The note has no
// effect while that page sends the edit: the last writer wins. A later page marks the change with
// `isLate` (storage/journals/loaded.js), and the judge then turns each note into a guard.
import { isContainer } from '../data/values.js'

/** @import { Cell } from './cell.js' */
/** @import { Edit, PackedEdit } from './operations.js' */

/**
 * The removal of an item or object gets no note. It may be one half of a move, or have an entry in a
 * list of ids that goes with it.
 * @type {(edit: Edit, cell: Cell) => Edit}
 */
export const withNote = (edit, cell) => {
  if (edit.op !== 'set' || edit.expects !== undefined) return edit
  const removesItem = edit.value === undefined && (cell.parent?.isList || isContainer(cell.value))
  return removesItem ? edit : { ...edit, was: cell.fingerprint }
}

/**
 * The edit as the judge applies and commits it.
 * @type {(edit: PackedEdit, isLate?: boolean) => PackedEdit}
 */
export const withoutNote = (edit, isLate) => {
  if ((edit.op !== 'set' && edit.op !== 'sets') || edit.was === undefined) return edit
  const { was, ...plain } = edit
  const expects = edit.op === 'sets' ? edit.was.map(String) : `${was}`
  return /** @type {PackedEdit} */ (isLate ? { ...plain, expects } : plain)
}
