// Handles the key that creates its text's item, such as an empty cell of a grid. If the item were
// created with that character, only one of two users' first keys could stay, and the other's later
// keys would land in the winner's text. So it is created empty, and the key is an edit of its text.
import { isWhole, kindOf } from '../data/scope.js'
import { map } from '../data/values.js'
import { Cell } from './cell.js'
import { isHidden, nameOf } from './identity.js'

/** @import { Draft } from './draft.js' */
/** @import { Path } from './identity.js' */
/** @import { Edit, PackedEdit } from './operations.js' */
/** @typedef {{ cell: Cell, text: string }} Typed An empty text that is not in the draft yet. */

/**
 * Returns an edit that creates the same values with empty texts, and what was typed into those.
 * @type {(edit: Edit, draft: Draft, isTyped: (cell: Cell) => boolean) => [Edit, Typed[]]}
 */
export const splitTyping = (edit, draft, isTyped) => {
  /** @type {Typed[]} */
  const typed = []
  /** @type {(cell: Cell) => unknown} */
  const emptied = (cell) => {
    const { parent, key, value, scope } = cell
    // The key of an item without an id may follow from its value.
    if (parent?.isKeyed && (isHidden(key) || !cell.isObject)) return value
    if (parent && value && typeof value === 'string' && kindOf(scope) === 'text' && isTyped(cell)) {
      typed.push({ cell: new Cell(parent, key, ''), text: value })
      return ''
    }
    if (isWhole(value, scope)) return value
    return map(value, (_, key) => emptied(cell.isList ? cell.items[key] : cell.field(key)))
  }
  const target = (edit.op === 'add' || (edit.op === 'set' && edit.isNew)) && draft.find(edit.path)
  if (!target) return [edit, typed]
  const result = { ...edit }
  if (result.op === 'set')
    result.value = emptied(new Cell(target.parent ?? target.scope, target.key, result.value))
  else if (result.op === 'add')
    result.items = result.items.map(([key, value]) => [key, emptied(new Cell(target, key, value))])
  return [typed.length > 0 ? result : edit, typed]
}

/**
 * Whether an edit creates the value at a path, or a value around it.
 * @type {(edit: PackedEdit, path: Path) => boolean}
 */
export const createsPath = (edit, path) => {
  /** @param {Path} start */
  const isStart = (start) => nameOf(start) === nameOf(path.slice(0, start.length))
  if (edit.op === 'add') return edit.items.some(([key]) => isStart([...edit.path, [key]]))
  return edit.op === 'set' && Boolean(edit.isNew) && isStart(edit.path)
}
