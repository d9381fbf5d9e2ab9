// Keeps the cells of a positional list that two users fill at once. To write beyond the end of a
// list, an app appends `null` up to its cell. That padding must overwrite nothing, but the reducer
// merges an appended item into one that exists by then, like any other value.
//
// Padding is a `null`, or a row of nothing else, that is appended before a value. The judge
// recognizes it in any page's edit (`fitPadding`). Pages of 0.5.0 send it in guarded edits of their
// own, which their journals may still hold (`isOnlyPadding`).
import { idName, isWhole } from '../data/scope.js'
import { map, own } from '../data/values.js'
import { Cell } from './cell.js'
import { isHidden } from './identity.js'
import { isMergeable } from './operations.js'

/** @import { Draft } from './draft.js' */
/** @import { Add, Edit, SetEdit } from './operations.js' */

/**
 * Whether an edit's value is merged into one that another page has created meanwhile.
 * @param {Edit} edit
 * @returns {edit is Add | SetEdit}
 */
const creates = (edit) => edit.op === 'add' || (edit.op === 'set' && Boolean(edit.isNew))

/** @param {Add | SetEdit} edit */
const hasGuard = (edit) =>
  edit.op === 'add' ? Boolean(edit.isGuarded) : edit.expects !== undefined

/**
 * Whether a value is a positional list, or may contain one.
 * @param {Cell} cell
 */
const mayHavePadding = ({ scope }) =>
  [scope.rule, ...scope.rules.map(({ value }) => value)].some(
    (rule) => own(rule, 'kind') === 'positional',
  )

/** @type {(cell: Cell) => boolean} */
const isBlank = (cell) => cell.value === null || (cell.isPositional && cell.items.every(isBlank))

/**
 * Tells for each new child of a value whether it is padding.
 * @param {Cell} parent
 * @param {readonly Cell[]} children
 * @param {boolean} isAnyBlank Blank items count even if no value follows them.
 */
const paddingAmong = (parent, children, isAnyBlank) => {
  const first = Number(children[0]?.key)
  if (!parent.isPositional || children.some(({ key }, i) => key !== first + i)) return []
  const blanks = children.map(isBlank)
  const end = isAnyBlank ? Infinity : blanks.lastIndexOf(false)
  return blanks.map((blank, i) => blank && i < end)
}

/** @type {(list: Cell, edit: Add) => Cell[]} */
const itemsOf = (list, { items }) =>
  items.map(([key, value, ids]) => new Cell(list, key, value, ids))

/** @type {(cell: Cell, edit: SetEdit) => Cell} */
const valueOf = (cell, { value, ids }) => new Cell(cell.parent ?? cell.scope, cell.key, value, ids)

/**
 * A small value that changes nothing if it is merged into a cell.
 * @param {Cell} cell
 */
const neutralFor = ({ value, scope, isList, recordId }) => {
  if (isWhole(value, scope)) return value
  if (isList) return []
  return recordId === undefined ? {} : { [idName(scope)]: recordId }
}

/** Fits the values of one edit to the cells that exist already. */
class Fitting {
  #isGuarded
  hasChanged = false
  /**
   * A guard would keep a value from filling another page's padding, so these edits do that first.
   * @type {Edit[]}
   */
  fills = []

  /** @param {boolean} isGuarded */
  constructor(isGuarded) {
    this.#isGuarded = isGuarded
  }

  /**
   * The value of `added`, with a neutral value wherever its padding would overwrite something.
   * @type {(existing: Cell | undefined, added: Cell, isPadding?: boolean) => unknown}
   */
  fit(existing, added, isPadding = false) {
    const { value, ids } = added
    if (!existing) return value
    if (existing.value === null) {
      if (this.#isGuarded && value !== null && existing.parent?.isPositional)
        this.fills.push({ op: 'set', path: existing.path, value, ...(ids && { ids }) })
      return value
    }
    if (!isMergeable(existing, added)) {
      this.hasChanged ||= isPadding
      return isPadding ? neutralFor(existing) : value
    }
    if (added.isList) return this.fitItems(existing, added.items, isPadding)
    return map(value, (_, key) => this.fit(existing.field(key), added.field(key)))
  }

  /** @type {(list: Cell, items: readonly Cell[], isPadding?: boolean) => unknown[]} */
  fitItems(list, items, isPadding = false) {
    const padding = paddingAmong(list, items, isPadding || this.#isGuarded)
    // The key of an item without an id may be a hash of its value, which must then stay as it is.
    return items.map((item, i) =>
      isHidden(item.key) ? item.value : this.fit(list.item(item.key), item, padding[i]),
    )
  }
}

/**
 * Returns the edits to apply in place of one that was made for an older state: its padding
 * overwrites nothing, and its values fill the padding of others. The last one has its outcome.
 * @type {(edit: Edit, draft: Draft) => Edit[]}
 */
export const fitPadding = (edit, draft) => {
  if (!creates(edit)) return [edit]
  const cell = draft.find(edit.path)
  if (!cell || !mayHavePadding(cell) || (edit.op === 'add' && !cell.isList)) return [edit]
  const fitting = new Fitting(hasGuard(edit))
  const fitted = { ...edit }
  if (fitted.op === 'set') fitted.value = fitting.fit(cell, valueOf(cell, fitted))
  else {
    const values = fitting.fitItems(cell, itemsOf(cell, fitted))
    fitted.items = fitted.items.map(([key, , ...ids], i) => [key, values[i], ...ids])
  }
  return [...fitting.fills, fitting.hasChanged ? fitted : edit]
}

/**
 * Whether an edit has only padding, so that nobody loses anything if it is dropped.
 * @param {Edit} edit
 */
export const isOnlyPadding = (edit) =>
  edit.op === 'add' && Boolean(edit.isGuarded) && edit.items.every(([, value]) => value === null)

/**
 * Whether new items, or a positional list inside them, end with a `null` that is no padding.
 * @type {(parent: Cell, children: readonly Cell[]) => boolean}
 */
const endsWithNull = (parent, children) =>
  (parent.isPositional && children.at(-1)?.value === null) ||
  children.some((child) => mayHavePadding(child) && endsWithNull(child, child.children))

/**
 * Whether an edit appends a `null` that would clear another user's cell.
 * @type {(edit: Edit, draft: Draft) => boolean}
 */
export const appendsNull = (edit, draft) => {
  if (!creates(edit)) return false
  const cell = draft.find(edit.path)
  if (!cell || !mayHavePadding(cell)) return false
  if (edit.op === 'add') return endsWithNull(cell, itemsOf(cell, edit))
  const added = valueOf(cell, edit)
  return endsWithNull(added, added.children)
}
