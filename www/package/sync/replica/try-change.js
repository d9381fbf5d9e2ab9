// Applies an unsent change to a state that its author may not have seen, if all of it fits exactly.
import { UNDO } from '../data/change.js'
import { Draft } from '../merge/draft.js'
import { withoutNote } from '../merge/late-edits.js'
import { undoOf } from '../merge/merge-state.js'
import { Editor, finderFor } from '../merge/operations.js'
import { fitPadding } from '../merge/padding.js'
import { splitRuns } from '../merge/runs.js'
import { historyOf } from '../merge/text-history.js'
import { fitText } from '../merge/text-judge.js'
import { applyChange } from '../patches/patch-change.js'

/** @import { Action, Slices } from '../data/values.js' */
/** @import { Edit, PackedEdit } from '../merge/operations.js' */
/**
 * @typedef {object} Applied
 * @property {Action} change
 * @property {PackedEdit[]} [edits] Its edits as they were applied, unless it is a patch.
 * @property {Slices} before
 * @property {Slices} state The state after it.
 */

/**
 * An edit as it applies to a draft. Returns nothing if its place would be a guess, because its
 * author saw another state, or if the draft has the edit already.
 * @type {(edit: Edit, draft: Draft, isUndo: boolean) => Edit | undefined}
 */
const placed = (edit, draft, isUndo) => {
  if (edit.op === 'text') {
    const cell = draft.find(edit.path)
    const [fitted, isEstimate] = fitText(edit, cell, isUndo)
    return isEstimate || historyOf(cell).edits.includes(edit.id) ? undefined : fitted
  }
  if (isUndo || (edit.op !== 'add' && edit.op !== 'move') || edit.before === undefined) return edit
  const list = draft.find(edit.op === 'add' ? edit.path : edit.to)
  return list?.isList && finderFor(list)(edit.before) ? edit : undefined
}

/**
 * Applies a change in either format. Returns nothing if one of its edits does not fit.
 * @type {(state: Slices, change: any) => Applied | undefined}
 */
export const tryChange = (state, change) => {
  if (!change.edits) return { change, before: state, state: applyChange(state, change, []) }
  const draft = new Draft(state)
  const editor = new Editor(draft)
  const edits = []
  for (const given of splitRuns(change.edits)) {
    const edit = placed(
      /** @type {Edit} */ (withoutNote(given, true)),
      draft,
      change.label === UNDO,
    )
    if (!edit) return undefined
    for (const fitted of fitPadding(edit, draft)) {
      if (editor.apply(fitted) !== 'applied') return undefined
      edits.push(fitted)
    }
  }
  return { change, edits, before: state, state: draft.state }
}

/** @type {(applied: Applied) => PackedEdit[]} */
export const inverseOf = ({ edits, before }) => undoOf(Object({ edits }), before)?.edits ?? []
