// Checks a page's edit of a text, and fits it to the judge's state.
import { MAX_WORD } from '../../addons/text/align.js'
import { match, placeEdit, stepIn } from '../../addons/text/edits.js'
import { runsSince } from '../../addons/text/ranges.js'
import { fingerprint } from './identity.js'
import { editOfCurrent, withoutContext } from './text-edits.js'
import { canBeText, historyOf, textAfter } from './text-history.js'

/** @import { EditStep } from '../../addons/text/edits.js' */
/** @import { Cell } from './cell.js' */
/** @import { TextEdit, TextStep } from './text-history.js' */

/** Limits the cost of an edit, because each step visits the whole history. */
const MAX_STEPS = 2000
/** An estimated edit deletes text only if this many characters match on each side. */
const MIN_CONTEXT = 8
/** Stands for a character that has been deleted, which the history does not keep. */
const DELETED = '\0'

/** @param {unknown} value */
const isString = (value) => typeof value === 'string'

/** @param {any} step */
const isStep = (step) =>
  [step?.length, step?.at].every((n) => Number.isInteger(n) && n >= 0) &&
  [step.remove, step.insert, step.before ?? '', step.after ?? ''].every(isString)

/** @param {any} edit */
export const isTextEdit = ({ id, revision, seen, steps, base = '' }) =>
  isString(id) &&
  /^[\w.]{1,32}$/.test(id) &&
  Number.isInteger(revision) &&
  isString(base) &&
  Array.isArray(seen) &&
  seen.every(isString) &&
  Array.isArray(steps) &&
  steps.length <= MAX_STEPS &&
  steps.every(isStep)

/** @type {(step: TextStep) => EditStep} */
const withContext = (step) => ({ ...step, before: step.before ?? '', after: step.after ?? '' })

/**
 * Whether the history has the text that an edit's author saw. The revision and length alone could
 * also match a different text, such as a default or a card that was created again.
 * @type {(cell: Cell, edit: TextEdit) => boolean}
 */
const hasBaseline = (cell, edit) => {
  if (edit.steps.length === 0) return true
  const history = historyOf(cell)
  let [seen, offset] = ['', 0]
  for (const { length, side } of runsSince(history, edit)) {
    if (side === 'from') seen += DELETED.repeat(length)
    else offset += length
    if (side === 'both') seen += history.text.slice(offset - length, offset)
  }
  const { at, remove, before, after } = withContext(edit.steps[0])
  const found = stepIn(seen, at, at + remove.length, '')
  const context = found.before + found.after
  return (before + after).split('').every((it, i) => context[i] === it || context[i] === DELETED)
}

/**
 * Whether an edit rewrites a passage that somebody else has rewritten too. The text then has both
 * versions. A comparison also takes thousands of small edits for one rewrite.
 * @type {(before: string, after: string, edit: TextEdit) => boolean}
 */
const repeatsPassage = (before, after, { steps }) => {
  let [inserted, removed] = [0, 0]
  for (const { insert, remove } of steps) {
    inserted += insert.length
    removed += remove.length
  }
  const removedByBoth = after.length - (before.length + inserted - removed)
  const insertedByOthers = before.length - steps[0]?.length + removedByBoth
  return Math.min(inserted, removedByBoth, insertedByOthers) > MAX_WORD
}

/**
 * Places steps by the text around them. What the user has typed is always kept.
 * @type {(text: string, steps: EditStep[]) => TextStep[]}
 */
const placeByContext = (text, steps) =>
  steps.map((step) => {
    const [at, isFound] = match(text, step)
    const found = stepIn(text, at, at + step.remove.length, step.insert)
    // The user may have deleted a character whose insertion was rejected. Check the context, so
    // that an equal character beside it is not deleted instead.
    const isSure =
      isFound &&
      found.before.endsWith(step.before.slice(-MIN_CONTEXT)) &&
      found.after.startsWith(step.after.slice(0, MIN_CONTEXT))
    const remove = isSure ? step.remove : ''
    text = text.slice(0, at) + step.insert + text.slice(at + remove.length)
    return { ...found, remove }
  })

/** @type {(text: string, edit: TextEdit) => TextStep[]} */
const estimate = (text, { id, steps, base }) => {
  const given = steps.map((step) => ({ ...withContext(step), view: { revision: -1, seen: [] } }))
  if (base === undefined) return placeByContext(text, given)
  return placeEdit(text, { id, steps: given, base }).steps
}

/**
 * Returns a page's edit as it is committed, and whether its author should check the result. An undo
 * is never estimated, because it could remove the characters of another user.
 * @type {(edit: TextEdit, cell: Cell | undefined, isUndo: boolean) => [TextEdit, boolean?]}
 */
export const fitText = ({ expects, base, unless, ...edit }, cell, isUndo) => {
  const stored = { ...edit, steps: edit.steps.map(withoutContext) }
  if (!cell || !canBeText(cell)) return [stored]
  const text = cell.value ?? ''
  /** @param {TextStep[]} steps */
  const placed = (steps) => editOfCurrent(cell, { ...edit, steps })
  if (unless && fingerprint(text) === unless) return [placed([])]
  const merged = isUndo ? undefined : textAfter(cell, edit)
  if (merged && hasBaseline(cell, edit)) return [stored, repeatsPassage(text, merged.text, edit)]
  if (fingerprint(text) === expects) return [placed(edit.steps)]
  return isUndo ? [stored] : [placed(estimate(text, { ...edit, base })), true]
}
