// The three-way merge of values. The author's edits and those of everybody else are both found by
// comparing with the value that the author saw, and are then applied like concurrent changes.
import { mergeText } from '../../addons/text/merge-text.js'
import { META } from '../data/values.js'
import { fitAddition, withLengthGuard } from './additions.js'
import { compareParts } from './compare.js'
import { describe } from './conflicts.js'
import { Draft } from './draft.js'
import { keySource } from './identity.js'
import { isCounting } from './merge-writer.js'
import { Editor, countEdit } from './operations.js'
import { fitPadding } from './padding.js'
import { setsText } from './text-edits.js'
import { sparingUnseen } from './unseen-moves.js'

/** @import { Dropped } from '../data/change.js' */
/** @import { Scope } from '../data/scope.js' */
/** @import { Edit } from './operations.js' */

/** The name of the only path in the drafts of this file. */
const ROOT = 'value'

/**
 * Turns a `set` into an edit that keeps what others have done to its value.
 * @type {(edit: Edit, seen: Draft, current: Draft) => Edit}
 */
const rebase = (edit, seen, current) => {
  const cell = edit.op === 'set' && seen.find(edit.path)
  if (!cell) return edit
  if (isCounting(edit, cell)) return countEdit(edit.path, cell.value, edit.value)
  const now = current.find(edit.path)
  if (!setsText(edit, cell)) return sparingUnseen(withLengthGuard(edit, cell), now, new Set())
  const text = now?.value
  // Two users who correct the same typo want one correction.
  if (typeof text !== 'string' || text === edit.value) return edit
  return { ...edit, value: mergeText(cell.value ?? '', edit.value, text).text }
}

/**
 * Repeats in `current` what has turned `from` into `to`. All three are shared JSON. `dropped` has
 * the edits that no longer fit, with paths that start at the value.
 * @param {{ from: unknown, to: unknown, current: unknown, isDeleted: boolean }} values
 * @param {Scope} scope
 * @returns {{ value: unknown, dropped: Dropped[] }}
 */
export const mergeValues = ({ from, to, current, isDeleted }, scope) => {
  const parts = [{ name: ROOT, path: [ROOT], scope, isSynced: true }]
  const state = { [ROOT]: from, [META]: { merge: { paths: [ROOT], rules: {}, ids: {} } } }
  const [seen, merged] = [new Draft(state, parts), new Draft(state, parts)]
  const context = { draft: seen, newKey: keySource(Math.random()) }
  /** @param {unknown} value */
  const editsTo = (value) => compareParts(parts, { [ROOT]: from }, { [ROOT]: value }, context)

  const editor = new Editor(merged)
  for (const edit of editsTo(current)) editor.apply(edit)
  const dropped = editsTo(to).flatMap((given) => {
    const { counts, edit, colliding } = fitAddition(rebase(given, seen, merged), merged, false)
    const fitted = isDeleted ? [] : [...counts, ...fitPadding(edit, merged)]
    const outcome = fitted.map((it) => editor.apply(it)).at(-1) ?? 'removed'
    const { path, value } = describe(given.op === 'add' && !isDeleted ? colliding : given)
    // Nothing is lost if the target of a removal or a move is gone.
    const isLost = outcome === 'removed' ? value !== undefined : outcome !== 'applied'
    return isLost && given.op !== 'keys' ? { path: path.slice(1), value } : []
  })
  return { value: merged.root(ROOT).value, dropped }
}
