// Makes and inverts the edits of a string with the kind `text`.
import { nextId } from '../../addons/text/edits.js'
import { rangesBack, stepsOf } from '../../addons/text/ranges.js'
import { kindOf } from '../data/scope.js'
import { fingerprint, nameOf } from './identity.js'
import { canBeText, historyOf } from './text-history.js'
import { createsPath } from './typed-items.js'

/** @import { TextHistory } from '../../addons/text/spans.js' */
/** @import { Cell } from './cell.js' */
/** @import { Edit, PackedEdit, SetEdit } from './operations.js' */
/** @import { TextEdit, TextStep } from './text-history.js' */

/**
 * Whether an edit gives a text a new value, and does not move another string into its slot.
 * @param {Edit} edit
 * @param {Cell} cell
 * @returns {edit is SetEdit & { value: string }}
 */
export const setsText = (edit, cell) =>
  edit.op === 'set' &&
  typeof edit.value === 'string' &&
  !edit.seen &&
  kindOf(cell.scope) === 'text' &&
  canBeText(cell)

/**
 * Whether an edit should set the whole text instead. Each step visits all spans of the history, and the
 * judge would refuse that much work (common/work.js).
 * @type {(cell: Cell, steps: unknown[]) => boolean}
 */
export const hasTooManySteps = (cell, { length }) =>
  length > 1 && length * (length + historyOf(cell).spans.length) > 2e6

/** @type {(edits?: PackedEdit[]) => TextEdit[]} */
export const textEditsIn = (edits = []) => edits.filter((edit) => edit.op === 'text')

/**
 * If a change is typing, returns an id for the texts that it edits. Besides text edits, typing may
 * only set scalars, such as `updatedAt`, and create the items of those texts.
 * @type {(edits: PackedEdit[]) => string | undefined}
 */
export const typingIn = (edits) => {
  const texts = textEditsIn(edits)
  /** @param {PackedEdit} edit */
  const isScalar = (edit) =>
    edit.op === 'set' && !['object', 'undefined'].includes(typeof edit.value)
  const isTyping =
    texts.length > 0 &&
    edits.every(
      (edit) =>
        edit.op === 'text' || isScalar(edit) || texts.some(({ path }) => createsPath(edit, path)),
    )
  return isTyping ? fingerprint(texts.map(({ path }) => nameOf(path))) : undefined
}

/** @param {TextEdit} edit */
export const insertedBy = ({ steps }) => steps.map(({ insert }) => insert).join('')

/** @type {(text: string, edit: TextEdit) => string} */
export const applySteps = (text, { steps }) =>
  steps.reduce(
    (text, { at, remove, insert }) => text.slice(0, at) + insert + text.slice(at + remove.length),
    text,
  )

/** @type {(step: TextStep) => TextStep} */
export const withoutContext = ({ length, at, remove, insert }) => ({ length, at, remove, insert })

/**
 * An edit that is based on the text's current revision, in the form that is stored.
 * @type {(cell: Cell, edit: Pick<TextEdit, 'path' | 'id' | 'steps' | 'reverses'>) => TextEdit}
 */
export const editOfCurrent = (cell, { path, id, steps, reverses }) => ({
  op: 'text',
  path,
  id,
  revision: historyOf(cell).revision,
  seen: [],
  steps: steps.map(withoutContext),
  ...(reverses && { reverses }),
})

/**
 * The inverse of the edit that is about to change a cell's text to `next`. See also text-undo.js.
 * @type {(cell: Cell, id: string, next: TextHistory) => TextEdit}
 */
export const invertText = (cell, id, next) => ({
  op: 'text',
  path: cell.path,
  id: nextId(id),
  revision: next.revision - 1,
  seen: [id],
  steps: stepsOf(next.text, cell.value ?? '', rangesBack(next)).map(withoutContext),
  expects: fingerprint(next.text),
})
