// What an app with its own reducer calls in its method, and in the `invert` of its undo.
import { fail } from '../../common/errors.js'
import { MAX_STEPS, diff, nextId, placeEdit, previousId, textConflict } from './edits.js'
import { oldestRevision, rangesBack, stepsOf } from './ranges.js'
import { entriesOf, revert } from './revert.js'
import { applyStep, revise, withHistory } from './spans.js'

/** @import { SharedText, TextChange, TextEdit } from '../../types/text.js' */
/** @import { EditStep } from './edits.js' */
/** @import { TextHistory } from './spans.js' */

/** @param {any} step */
const isStep = (step) =>
  Number.isInteger(step?.at) &&
  step.at >= 0 &&
  [step.remove, step.insert, step.before, step.after].every((part) => typeof part === 'string') &&
  (!step.view || (Number.isInteger(step.view.revision) && Array.isArray(step.view.seen)))

/** @type {(steps: EditStep[], part: 'remove' | 'insert') => string} */
const joined = (steps, part) => steps.map((step) => step[part]).join('')

/**
 * Places an edit from `invertChange`, if the history has the edit that it reverses.
 * @type {(history: TextHistory, edit: TextEdit) => TextChange | undefined}
 */
const placeInverse = (history, { id, steps: given }) => {
  const index = id.includes('.') ? history.edits.lastIndexOf(previousId(id)) : -1
  if (index < 0) return undefined
  // An inverse has other ranges if it was made for a predicted change, or by comparing two texts.
  const ranges = rangesBack(history, oldestRevision(history) + index + 1)
  const expected = ranges.map(({ at, end, length }) => [at, end - at, length])
  const found = given.map(({ at, remove, insert }) => [at, remove.length, insert.length])
  const edits = new Map([[previousId(id), joined(given, 'insert')]])
  const steps = `${found}` === `${expected}` && revert(entriesOf(history), history.text, edits)
  if (!steps) return undefined
  // If others have replaced the replacement, the old text would stand beside theirs.
  const isReplacement = given.some(({ remove, insert }) => remove && insert)
  if (isReplacement && joined(steps, 'remove').length < joined(given, 'remove').length)
    throw textConflict()
  const baseline = { revision: history.revision, seen: [] }
  const placed = steps.map(({ before: _, after: __, ...step }) => ({ ...baseline, ...step }))
  return { id, steps: placed, isApproximate: false }
}

/** @type {(text: SharedText, edit: TextEdit) => TextChange} */
export const transformEdit = (text, edit) => {
  if (
    typeof edit?.id !== 'string' ||
    edit.id.length > 32 ||
    !Array.isArray(edit.steps) ||
    edit.steps.length > MAX_STEPS ||
    !edit.steps.every(isStep)
  ) {
    throw fail('INVALID_ARGUMENT', 'this is not an edit from bindText, createEdit or invertChange')
  }
  return placeInverse(withHistory(text), edit) ?? placeEdit(text, edit)
}

/** @type {(before: SharedText, change: TextChange) => TextEdit} */
export const invertChange = (before, { id, steps }) => {
  const old = revise(before, id)
  const next = steps.reduce(applyStep, old)
  const back = stepsOf(next.text, old.text, rangesBack(next))
  return { id: nextId(id), steps: back.length > MAX_STEPS ? [diff(next.text, old.text)] : back }
}
