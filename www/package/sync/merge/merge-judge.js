// Checks a page's edits against the judge's state, and notes which of them no longer fit.
import { fail } from '../../common/errors.js'
import { allowFor } from '../../common/work.js'
import { ADD, CHANGE, LOAD, UNDO } from '../data/change.js'
import { RESERVED, appPathOf, enterItem, hasLocal, isId, isLocal } from '../data/scope.js'
import { META, isPlain, own } from '../data/values.js'
import { fitAddition } from './additions.js'
import { Cell } from './cell.js'
import { conflictOf, conflictOfUndo, describe, sourceOf } from './conflicts.js'
import { applyDelta, isDelta } from './delta.js'
import { Draft } from './draft.js'
import { fingerprint } from './identity.js'
import { withoutNote } from './late-edits.js'
import { requireWritten } from './merge-state.js'
import { Editor } from './operations.js'
import { fitPadding, isOnlyPadding } from './padding.js'
import { joinRuns, splitRuns } from './runs.js'
import { isRun, joinSets, savedBy } from './set-runs.js'
import { hasTexts, textAfter } from './text-history.js'
import { fitText, isTextEdit } from './text-judge.js'
import { fitPlaces } from './undo-places.js'
import { sparingUnseen } from './unseen-moves.js'

/** @import { Dropped } from '../data/change.js' */
/** @import { Part } from '../data/parts.js' */
/** @import { Rules, Scope } from '../data/scope.js' */
/** @import { Slices } from '../data/values.js' */
/** @import { Change } from './merge-state.js' */
/** @import { Edit, PackedEdit } from './operations.js' */
/** @import { TextEdit } from './text-history.js' */

/**
 * A run has one path, which the judge follows and may report for each item. Those
 * copies may have so many characters, plus `MAX_GROWTH` times the length of the change.
 */
const [MAX_COPIED, MAX_GROWTH] = [2 ** 23, 32]

/** @param {any} step */
const isStep = (step) => {
  if (typeof step === 'string') return !RESERVED.includes(step)
  return Array.isArray(step) ? step.length === 1 && isId(step[0]) : isId(step?.id)
}

/**
 * Whether the stored keys in an edit match the shape of its value. An undo sends such keys to
 * restore them.
 * @type {(ids: any, value: unknown, rules: Rules) => boolean}
 */
const isIds = (ids, value, rules) => {
  if (ids === undefined || ids === null) return true
  if (!isPlain(ids)) return false
  if (typeof value === 'string' && `${Object.keys(ids)}` === 'revision')
    return (
      hasTexts(rules) &&
      Number.isInteger(ids.revision) &&
      ids.revision > 0 &&
      ids.revision < 2 ** 48
    )
  /** @param {string} key */
  const fits = (key) => own(value, key) !== undefined && isIds(ids[key], own(value, key), rules)
  if (!Array.isArray(value)) return Object.keys(ids).every(fits)
  const { keys = value.map((_, i) => i), items = [], ...rest } = ids
  return (
    Object.keys(rest).length === 0 &&
    Array.isArray(keys) &&
    keys.length === value.length &&
    keys.every(isId) &&
    Array.isArray(items) &&
    items.every((inner, i) => isIds(inner, value[i], rules))
  )
}

/** @type {(list: unknown, isValid: (item: any) => boolean) => boolean} */
const isListOf = (list, isValid) => Array.isArray(list) && list.length > 0 && list.every(isValid)

/** @type {(path: any, parts: Part[]) => boolean} */
const isPath = (path, parts) => {
  if (!Array.isArray(path)) return false
  if (!parts.some(({ name, isSynced }) => isSynced && name === path[0]))
    throw fail('REJECTED', `\`${path[0]}\` is not in \`sync\``)
  return path.every(isStep)
}

/** @type {Record<string, (edit: any, rules: Rules, parts: Part[]) => boolean>} */
const SHAPES = {
  set: ({ ids, value }, rules) => isIds(ids, value, rules),
  sets: isRun,
  splice: ({ text, start, end }) =>
    typeof text === 'string' && [start, end].every(Number.isInteger) && start >= 0 && start <= end,
  delta: ({ delta }) => isDelta(delta),
  count: ({ from, to }) => [from, to].every((n) => n === undefined || Number.isFinite(n)),
  text: isTextEdit,
  add: ({ items }, rules) =>
    isListOf(
      items,
      (item) => item?.length > 1 && isId(item[0]) && isIds(item[2], item[1], rules),
    ) && items.every(Array.isArray),
  remove: ({ items }) => isListOf(items, (item) => Array.isArray(item) && isId(item[0])),
  order: ({ places }) => isListOf(places, (place) => isListOf(place?.ids, isId)),
  keys: ({ places }) =>
    isListOf(places, (place) => isListOf(place?.ids, (key) => `${key}` === key)),
  move: ({ to }, _, parts) => isPath(to, parts),
}

/** @type {(edit: any, parts: Part[], rules: Rules) => void} */
const checkShape = (edit, parts, rules) => {
  if (!isPath(edit?.path, parts) || !own(SHAPES, edit.op)?.(edit, rules, parts))
    throw fail('REJECTED', 'a change has a malformed edit')
}

/** @param {PackedEdit[]} edits */
const checkRuns = (edits) => {
  let [copied, saved] = [0, 0]
  for (const edit of edits)
    if (edit.op === 'remove') copied += edit.items.length * JSON.stringify(edit.path).length
    else if (edit.op === 'sets') saved += savedBy(edit)
  copied += saved
  if (copied > MAX_COPIED && copied > MAX_COPIED + MAX_GROWTH * JSON.stringify(edits).length)
    throw fail(
      'TOO_LARGE',
      'a change removes or edits too many items with a very long path: change fewer at a time',
    )
  allowFor(saved)
}

/** @type {(edit: Edit, cell: Cell) => unknown} */
const writtenBy = (edit, cell) => {
  if (edit.op === 'delta') return applyDelta(cell.value, edit.delta)
  if (edit.op === 'count') return edit.to ?? 0
  if (edit.op === 'text') return ''
  return edit.op === 'set' ? edit.value : undefined
}

/**
 * Throws if an edit would share a local property, or nest data too deeply.
 * @type {(edit: Edit, draft: Draft) => void}
 */
const checkValues = (edit, draft) => {
  const cell = draft.locate(edit.path)
  if (!(cell instanceof Cell)) return
  const { parent, key, scope } = cell
  /** @type {(item: unknown, list: Scope) => boolean} */
  const isLocalItem = (item, list) => hasLocal(item, enterItem(list, item, '*'))
  const target = edit.op === 'move' && draft.locate(edit.to)
  const value = writtenBy(edit, cell)
  const isOnLocal = parent?.isObject && isLocal(parent.scope, `${key}`)
  if (
    hasLocal(value, scope) ||
    (isOnLocal && value !== undefined) ||
    (edit.op === 'add' && edit.items.some(([, item]) => isLocalItem(item, scope))) ||
    (target instanceof Cell && isLocalItem(cell.value, target.scope))
  )
    throw fail('REJECTED', `\`${appPathOf(scope).join('.')}\` is local, or has a local property`)
}

/**
 * An undo does not remove a record that somebody else has edited. This also leaves out the removal
 * of that record's id from a list, because `ids` and `entities` would disagree otherwise.
 * @type {(edits: Edit[], state: Slices) => Edit[]}
 */
const keepReferences = (edits, state) => {
  const draft = new Draft(state)
  const editor = new Editor(draft)
  /** @param {Edit} edit */
  const isRemoval = (edit) => edit.op === 'set' && edit.value === undefined
  const kept = new Set()
  for (const edit of edits) {
    if (editor.apply(edit) !== 'mismatch' || !isRemoval(edit)) continue
    const cell = draft.locate(edit.path)
    const id = cell instanceof Cell && cell.isObject && (cell.value.id ?? cell.key)
    if (isId(id)) kept.add(fingerprint(id))
  }
  return edits.filter((edit) => !(edit.op === 'set' && isRemoval(edit) && kept.has(edit.expects)))
}

/**
 * Stores a page's defaults wherever the draft has no value, and returns those edits.
 * @type {(defaults: unknown, draft: Draft, parts: Part[]) => Edit[]}
 */
const applyDefaults = (defaults, draft, parts) => {
  if (!Array.isArray(defaults)) throw fail('REJECTED', 'a change has malformed `defaults`')
  return defaults.flatMap((entry) => {
    /** @type {Edit} */
    const edit = { op: 'set', path: entry?.path, value: entry?.value, isDefault: true }
    checkShape(edit, parts, {})
    if (!draft.find(edit.path)?.isMissing) return []
    checkValues(edit, draft)
    new Editor(draft).apply(edit)
    return edit
  })
}

/**
 * Returns the change to commit, and the draft after it. Throws if the change reaches outside
 * `sync`, or is an undo that has nothing left to revert.
 * @param {Change} change
 * @param {Slices} state
 * @param {Part[]} parts
 * @param {{ isDocument?: boolean, wholeOf?: (edit: Edit) => Edit | undefined }} [options] `wholeOf`
 *   is for a page's prediction: it returns an edit with the whole value, to replace a difference
 *   that does not fit.
 * @returns {[Change, Draft]}
 */
export const judgeEdits = (change, state, parts, options = {}) => {
  const { label, edits, bases, defaults = [] } = change
  const { isDocument, wholeOf } = options
  if (!Array.isArray(edits) || typeof label !== 'string')
    throw fail('REJECTED', 'a change needs a `label` and `edits`')
  const { rules } = state[META].merge
  for (const edit of edits) checkShape(edit, parts, rules)
  checkRuns(edits)
  requireWritten(state, edits)
  const isUndo = label === UNDO
  const draft = new Draft(state, parts)
  const editor = new Editor(draft)
  const first = applyDefaults(defaults, draft, parts)
  // If a default was skipped, the stored value may have begun as another page's default, with other
  // items.
  const hasSameDefaults = first.length === defaults.length
  const drafts = { before: new Draft(state, parts), after: draft }
  /** @type {Pick<Change, 'dropped' | 'missed' | 'estimated'>} */
  const reports = {}
  /** @type {(edit: Edit, field: keyof typeof reports, entry: Dropped) => void} */
  const report = (edit, field, entry) => {
    reports[field] ??= []
    reports[field].push(isDocument ? { ...entry, source: sourceOf(edit) } : entry)
  }
  /** @type {(given: TextEdit) => Edit} */
  const placeText = (given) => {
    const cell = draft.find(given.path)
    const [edit, isEstimate] = fitText(given, cell, isUndo)
    if (isEstimate) report(edit, 'estimated', describe(edit))
    if (hasTexts(rules)) return edit
    // The edit was made before the last `text` rule was removed. Some node may now run a release
    // without that kind, so the edit is committed as a `set`.
    const value = cell && textAfter(cell, edit)?.text
    if (value !== undefined) return { op: 'set', path: edit.path, value }
    return { op: 'set', path: edit.path, value: describe(edit).value, expects: '' }
  }
  let rewritten = 0
  /**
   * A fitted edit repeats stored values and paths, so it can be far larger.
   * @param {Edit} edit
   */
  const countRewritten = (edit) => {
    rewritten += JSON.stringify(edit).length
    if (rewritten > MAX_COPIED) throw fail('TOO_LARGE', 'a change has too many conflicts')
  }
  // Join the edits before judging them. Joining can reorder hand-written edits, and the reducer
  // gets the joined ones.
  // A page's cached copy may be older than the value that a late edit replaces.
  const isLate = change.isLate && !wholeOf
  const split = splitRuns(edits.map((edit) => withoutNote(edit, isLate)))
  if (edits.some(({ op }) => op === 'sets'))
    for (const edit of split) checkShape(edit, parts, rules)
  const packed = joinRuns(isUndo ? fitPlaces(keepReferences(split, state), state) : split)
  const holds = Array.isArray(change.holds) && new Set(change.holds)
  const isCopy = [UNDO, LOAD, ADD].includes(label)
  const judged = splitRuns(packed).flatMap((given) => {
    const placed = given.op === 'text' ? placeText(given) : given
    checkValues(placed, draft)
    const spared = holds ? sparingUnseen(placed, draft.find(placed.path), holds) : placed
    const { counts, edit, colliding } = fitAddition(spared, draft, isCopy)
    const fitted = [...counts, ...fitPadding(edit, draft)]
    for (const it of fitted) if (it !== placed) countRewritten(it)
    const outcome = fitted.map((it) => editor.apply(it))[fitted.length - 1]
    const whole = outcome === 'mismatch' && !isUndo && wholeOf?.(edit)
    if (whole) return editor.apply(whole) && whole
    const name = `${edit.path[0]}`
    // A delta needs no `bases`. A page sends one only when it has caught up, or after a whole value
    // whose own conflict is reported.
    const hasSameKeys = edit.op === 'delta' || own(bases, name) === state[META].merge.bases[name]
    const page = { isDocument, hasSameKeys: hasSameKeys && hasSameDefaults }
    const conflict = isUndo
      ? isDocument && conflictOfUndo(colliding, outcome)
      : conflictOf(colliding, outcome, drafts, page)
    if (conflict && !isOnlyPadding(edit)) report(given, ...conflict)
    return fitted
  })
  if (isUndo && !editor.hasChanged)
    throw fail('SYNC_CONFLICT', 'Somebody else has changed everything that this would undo.')
  const isRewritten = wholeOf || rewritten > 0 || packed.some(({ op }) => op === 'text')
  return [
    {
      type: CHANGE,
      label,
      edits: [...first, ...joinSets(isRewritten ? joinRuns(judged) : packed)],
      ...reports,
    },
    draft,
  ]
}
