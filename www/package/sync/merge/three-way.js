// The three-way merge of values. The author's edits and those of everybody else are both found by
// comparing with the value that the author saw, and are then applied like concurrent changes.
import { chainRuns } from '../../addons/text/field-versions.js'
import { mergeText, runsBetween } from '../../addons/text/merge-text.js'
import { META } from '../data/values.js'
import { fitAddition, withListGuard } from './additions.js'
import { compareParts } from './compare.js'
import { describe } from './conflicts.js'
import { Draft } from './draft.js'
import { keySource } from './identity.js'
import { isCounting } from './merge-writer.js'
import { Editor, countEdit } from './operations.js'
import { fitPadding } from './padding.js'
import { setsText } from './text-edits.js'
import { sparingUnseen } from './unseen-moves.js'

/** @import { Run } from '../../addons/text/align.js' */
/** @import { Dropped } from '../data/change.js' */
/** @import { Scope } from '../data/scope.js' */
/** @import { Edit } from './operations.js' */

/**
 * @typedef {Map<string, { to: string, text: string, runs: Run[] }>} MergedTexts By path: an author's
 *   last text, the merged one, and where that has the author's characters. A comparison could take
 *   another user's characters for them.
 */

/** The name of the only path in the drafts of this file. */
const ROOT = 'value'

/**
 * Turns a `set` into an edit that keeps what others have done to its value.
 * @type {(edit: Edit, seen: Draft, current: Draft, texts?: MergedTexts) => Edit}
 */
const rebase = (edit, seen, current, texts) => {
  const cell = edit.op === 'set' && seen.find(edit.path)
  if (!cell) return edit
  if (isCounting(edit, cell)) return countEdit(edit.path, cell.value, edit.value)
  const now = current.find(edit.path)
  if (!setsText(edit, cell)) return sparingUnseen(withListGuard(edit, cell), now, new Set())
  const text = now?.value
  // Two users who correct the same typo want one correction.
  if (typeof text !== 'string' || text === edit.value) return edit
  const [from, to, key] = [cell.value ?? '', edit.value, JSON.stringify(edit.path)]
  const last = texts?.get(key)
  const runs =
    last && last.to === from ? chainRuns(last.runs, runsBetween(last.text, text)) : undefined
  const merged = mergeText(from, to, text, undefined, runs)
  texts?.set(key, { to, text: merged.text, runs: merged.runs })
  return { ...edit, value: merged.text }
}

/**
 * Repeats in `current` what has turned `from` into `to`. All three are shared JSON. `dropped` has
 * the edits that no longer fit, with paths that start at the value.
 * @param {{ from: unknown, to: unknown, current: unknown, isDeleted: boolean, texts?: MergedTexts }} values
 * @param {Scope} scope
 * @returns {{ value: unknown, dropped: Dropped[] }}
 */
export const mergeValues = ({ from, to, current, isDeleted, texts }, scope) => {
  const parts = [{ name: ROOT, path: [ROOT], scope, isSynced: true }]
  const state = { [ROOT]: from, [META]: { merge: { paths: [ROOT], rules: {}, ids: {} } } }
  const [seen, merged] = [new Draft(state, parts), new Draft(state, parts)]
  const context = { draft: seen, newKey: keySource(Math.random()) }
  /** @param {unknown} value */
  const editsTo = (value) => compareParts(parts, { [ROOT]: from }, { [ROOT]: value }, context)

  const editor = new Editor(merged)
  for (const edit of editsTo(current)) editor.apply(edit)
  const dropped = editsTo(to).flatMap((given) => {
    const { counts, edit, colliding } = fitAddition(
      rebase(given, seen, merged, texts),
      merged,
      false,
    )
    const fitted = isDeleted ? [] : [...counts, ...fitPadding(edit, merged)]
    const outcome = fitted.map((it) => editor.apply(it)).at(-1) ?? 'removed'
    const { path, value } = describe(given.op === 'add' && !isDeleted ? colliding : given)
    // Nothing is lost if the target of a removal or a move is gone.
    const isLost = outcome === 'removed' ? value !== undefined : outcome !== 'applied'
    return isLost && given.op !== 'keys' ? { path: path.slice(1), value } : []
  })
  return { value: merged.root(ROOT).value, dropped }
}
