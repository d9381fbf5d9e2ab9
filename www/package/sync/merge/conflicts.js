// Decides what the judge reports of an edit. A removal wins over an edit. But if the item had no
// id, the page has inferred which item is which, and the "edit" may have been a new item, or the
// "removal" a move. The judge lists such an edit in the change:
// - under `dropped`, which rejects, in a document, or if the list's rule has a kind;
// - under `missed` otherwise, because stores without such a rule rely on getting no rejection.
//
// In a document, typing and additions inside any removed item are `dropped` too, so that their
// author gets them back (authored-values.js). So is a move out of a removed list into one that still
// exists, because its author sees the item vanish from a list that nobody has touched.
//
// A page adds two hints to its edits, which the reducer and earlier releases ignore:
// - `isInferred`: an item on the path has moved and has no id, which its key no longer shows after
//   the move. On a reorder, the hint also says that the item may really be a new one.
// - `seen`: the fingerprint of a value that the edit removes or overwrites, and that the same
//   change may have copied elsewhere. If others have edited the value since, the copy lacks their
//   edits.
import { idName, idOf, isEqual, isId, kindOf } from '../data/scope.js'
import { isPlain } from '../data/values.js'
import { Cell } from './cell.js'
import { fingerprint, isHidden, isMoved, nameOf, readable } from './identity.js'
import { insertedBy } from './text-edits.js'

/** @import { Dropped } from '../data/change.js' */
/** @import { Draft } from './draft.js' */
/** @import { Step } from './identity.js' */
/** @import { Edit, Outcome, PackedEdit } from './operations.js' */

/**
 * Whether a cell is, or is inside, an item without an id that has moved.
 * @type {(cell: Cell) => boolean}
 */
export const needsInferredHint = (cell) => {
  const { parent, key } = cell
  if (!parent) return false
  if (!parent.isList || !isMoved(key)) return needsInferredHint(parent)
  const id = cell.isObject ? cell.field(idName(parent.scope)).value : idOf(cell.value, parent.scope)
  return !isId(id) || needsInferredHint(parent)
}

/**
 * The values of new items, without the `null`s that pad a positional list up to one of them.
 * @param {import('./operations.js').Add['items']} items
 */
const withoutPadding = (items) =>
  items
    .filter(([key, item], i) => item !== null || items[i + 1]?.[0] !== Number(key) + 1)
    .map(([, item]) => item)

/** @type {(edit: Edit) => Dropped} */
export const describe = (edit) => {
  const path = readable(edit.path)
  if (edit.op === 'add') return { path, value: withoutPadding(edit.items) }
  if (edit.op === 'splice') return { path, value: edit.text, string: edit.path }
  if (edit.op === 'delta') return { path, value: edit.delta, string: edit.path }
  if (edit.op === 'text') return { path, value: insertedBy(edit) }
  if (edit.op === 'count') return { path, value: edit.to ?? 0 }
  return 'value' in edit && edit.value !== undefined ? { path, value: edit.value } : { path }
}

/**
 * What identifies an edit for the page that has written it.
 * @type {(edit: Edit) => NonNullable<Dropped['source']>}
 */
export const sourceOf = (edit) => ({ path: edit.path, ...(edit.op === 'text' && { id: edit.id }) })

/**
 * Whether an edit inserts characters or list items.
 * @param {PackedEdit} edit
 */
export const inserts = (edit) =>
  edit.op === 'add' || (edit.op === 'text' && insertedBy(edit) !== '')

/**
 * Whether a value is an object like `{ x, y }`, which the first drag of an item may create.
 * @param {unknown} value
 */
export const isPosition = (value) => isPlain(value) && Object.values(value).every(Number.isFinite)

/**
 * Whether an edit types or adds something. A string is set with `expects` if its text edit would be
 * too large (text-writer.js).
 * @param {Edit} edit
 */
const addsContent = (edit) => {
  if (edit.op !== 'set') return inserts(edit)
  if (edit.isNew) return !isPosition(edit.value)
  return typeof edit.value === 'string' && edit.expects !== undefined
}

/**
 * For each target of an edit that is gone, the step at which the path to it leaves the data. Those
 * steps all start at the returned cell.
 * @type {(edit: Edit, draft: Draft) => [Cell, Step[]]}
 */
const missingSteps = (edit, draft) => {
  const trace = draft.trace(edit.path)
  const last = trace.findLastIndex((found) => found instanceof Cell)
  const [cell, step] = [/** @type {Cell} */ (trace[last]), edit.path[last + 1]]
  if (edit.op !== 'order') return [cell, [step]]
  const [list, name] = [trace[trace.length - 1], nameOf(edit.path)]
  const gone = edit.places
    .flatMap(({ ids }) => ids)
    .filter((key) => !(draft.enter(list, [key], () => nameOf([[key]], name)) instanceof Cell))
  return [cell, gone.map((key) => step ?? [key])]
}

/**
 * If an edit leads through a removed item without an id, returns the list that had the item.
 * @type {(edit: Edit, draft: Draft) => Cell | undefined}
 */
const listOfInferredItem = (edit, draft) => {
  const [list, steps] = missingSteps(edit, draft)
  /** @param {Step} step */
  const hadNoId = (step) =>
    Array.isArray(step) &&
    (list.isPositional || (isMoved(step[0]) ? edit.isInferred : isHidden(step[0])))
  return list.isList && steps.some(hadNoId) ? list : undefined
}

/**
 * The field of the change that lists an edit whose target was removed, or `undefined` if the edit
 * is not reported.
 * @type {(edit: Edit, draft: Draft, isDocument?: boolean) => 'dropped' | 'missed' | undefined}
 */
const reportOfMiss = (edit, draft, isDocument) => {
  const leavesRemovedList =
    edit.op === 'move' && !draft.find(edit.path.slice(0, -1))?.isList && draft.find(edit.to)?.isList
  if (isDocument && (addsContent(edit) || leavesRemovedList)) return 'dropped'
  if (edit.op === 'set' && edit.value === undefined) return undefined
  if (edit.op === 'order' && !edit.isInferred) return undefined
  if ((edit.op === 'set' && edit.seen) || (edit.op === 'move' && 'value' in edit)) return 'dropped'
  const list = listOfInferredItem(edit, draft)
  return list && (isDocument || kindOf(list.scope) ? 'dropped' : 'missed')
}

/**
 * What was lost by applying an edit, if that must be reported.
 * @param {Edit} edit
 * @param {Outcome} outcome
 * @param {{ before: Draft, after: Draft }} drafts Before the whole change, and after this edit.
 * @param {{ hasSameKeys: boolean, isDocument?: boolean }} page `hasSameKeys`: the page has derived
 *   its item keys from the same data as the judge. If not, a missing item may never have existed
 *   here.
 * @returns {['dropped' | 'missed', Dropped] | undefined}
 */
export const conflictOf = (edit, outcome, { before, after }, { hasSameKeys, isDocument }) => {
  if (edit.op === 'keys') return undefined
  if (outcome !== 'applied') {
    const report =
      outcome === 'removed' && hasSameKeys ? reportOfMiss(edit, after, isDocument) : 'dropped'
    return report && [report, describe(edit)]
  }
  if (edit.op !== 'set' || !edit.seen) return undefined
  const value = before.find(edit.path)?.value
  const isLost =
    value !== undefined && fingerprint(value) !== edit.seen && !isEqual(value, edit.value)
  return isLost ? ['dropped', { path: readable(edit.path), value }] : undefined
}

/**
 * Like `conflictOf`, for a document's undo. It skips what others have changed without a report,
 * apart from the characters and items that it could not bring back.
 * @type {(edit: Edit, outcome: Outcome) => ['dropped', Dropped] | undefined}
 */
export const conflictOfUndo = (edit, outcome) => {
  // An item is a `mismatch` if somebody has restored and edited it already.
  const isLost = outcome === 'removed' || (outcome === 'mismatch' && edit.op === 'text')
  return isLost && inserts(edit) ? ['dropped', describe(edit)] : undefined
}
