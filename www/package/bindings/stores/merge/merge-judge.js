// Checks a page's edits against the judge's state, and notes which of them no longer fit.
import { fail } from '../../../common/errors.js'
import { RESERVED, enterItem, isEqual, isId, isLocal, toShared } from '../scope.js'
import { CHANGE, UNDO } from '../sync.js'
import { META, isPlain, own } from '../values.js'
import { Cell } from './cell.js'
import { Draft } from './draft.js'
import { fingerprint, readable } from './identity.js'
import { requireWritten } from './merge-state.js'
import { Editor } from './operations.js'

/** @import { Scope } from '../scope.js' */
/** @import { Slices } from '../slices.js' */
/** @import { Dropped, Part } from '../sync.js' */
/** @import { Change } from './merge-state.js' */
/** @import { Edit } from './operations.js' */

/** @param {any} step */
const isStep = (step) => {
  if (typeof step === 'string') return !RESERVED.includes(step)
  return Array.isArray(step) ? step.length === 1 && isId(step[0]) : isId(step?.id)
}

/**
 * Whether stored keys, which an undo brings back, have the shape of their value.
 * @type {(ids: any, value: unknown) => boolean}
 */
const isIds = (ids, value) => {
  if (ids === undefined || ids === null) return true
  if (!isPlain(ids)) return false
  if (!Array.isArray(value))
    return Object.keys(ids).every((key) => own(value, key) && isIds(ids[key], own(value, key)))
  const { keys = value.map((_, i) => i), items = [], ...rest } = ids
  return (
    Object.keys(rest).length === 0 &&
    Array.isArray(keys) &&
    keys.length === value.length &&
    keys.every(isId) &&
    Array.isArray(items) &&
    items.every((inner, i) => isIds(inner, value[i]))
  )
}

/** @type {(edit: any, parts: Part[]) => void} */
const checkShape = (edit, parts) => {
  /** @param {any} path */
  const isPath = (path) => {
    if (!Array.isArray(path)) return false
    if (!parts.some(({ name, isSynced }) => isSynced && name === path[0]))
      throw fail('REJECTED', `\`${path[0]}\` is not in \`sync\``)
    return path.every(isStep)
  }
  /** @type {Record<string, () => boolean>} */
  const shapes = {
    set: () => isIds(edit.ids, edit.value),
    splice: () => typeof edit.text === 'string' && [edit.start, edit.end].every(Number.isInteger),
    add: () =>
      Array.isArray(edit.items) &&
      edit.items.every(
        /** @param {any} item */
        (item) =>
          Array.isArray(item) && item.length > 1 && isId(item[0]) && isIds(item[2], item[1]),
      ),
    move: () => edit.to === undefined || isPath(edit.to),
  }
  if (!isPath(edit?.path) || !own(shapes, edit.op)?.())
    throw fail('REJECTED', 'a change has a malformed edit')
}

/** @type {(edit: Edit, draft: Draft) => void} */
const checkLocal = (edit, draft) => {
  const cell = draft.locate(edit.path)
  if (!(cell instanceof Cell)) return
  /** @type {(value: unknown, scope: Scope) => boolean} */
  const hasLocal = (value, scope) => value !== undefined && !isEqual(toShared(value, scope), value)
  const { parent, key, scope } = cell
  const isOnLocal = parent?.isObject && isLocal(parent.scope, `${key}`)
  if (
    (edit.op === 'set' && (hasLocal(edit.value, scope) || (isOnLocal && 'value' in edit))) ||
    (edit.op === 'add' &&
      edit.items.some(([, item]) => hasLocal(item, enterItem(scope, item, '*'))))
  )
    throw fail('REJECTED', `\`${readable(edit.path).join('.')}\` is local, or has a local property`)
}

/** @type {(edit: Edit, index: number) => Dropped} */
const describe = (edit, index) => {
  const path = readable(edit.path)
  if (edit.op === 'add') return { path, value: edit.items.map(([, item]) => item), index }
  if (edit.op === 'move') return { path, index }
  return { path, value: edit.op === 'set' ? edit.value : edit.text, index }
}

/**
 * Leaves out of an undo the removal of each id whose record stays, because somebody has edited it.
 * `ids` and `entities` would disagree otherwise.
 * @type {(edits: Edit[], state: Slices) => Edit[]}
 */
const keepReferences = (edits, state) => {
  const draft = new Draft(state)
  const editor = new Editor(draft)
  /** @param {Edit} edit */
  const isRemoval = (edit) => edit.op === 'set' && edit.value === undefined
  const kept = new Set()
  for (const edit of edits) {
    if (editor.apply(edit) !== 'unfit' || !isRemoval(edit)) continue
    const cell = draft.locate(edit.path)
    const id = cell instanceof Cell && cell.isObject && (cell.value.id ?? cell.key)
    if (isId(id)) kept.add(fingerprint(id))
  }
  return edits.filter((edit) => !(isRemoval(edit) && 'expects' in edit && kept.has(edit.expects)))
}

/**
 * Returns the change to commit, and the draft after it. Throws if the change reaches outside
 * `sync`, or is an undo that has nothing left to revert.
 * @param {Change} change
 * @param {Slices} state
 * @param {Part[]} parts
 * @param {(edit: Edit) => Edit | undefined} [wholeOf] Replaces a range of a string that does not
 *   fit.
 * @returns {[Change, Draft]}
 */
export const judgeEdits = ({ label, edits, bases }, state, parts, wholeOf) => {
  if (!Array.isArray(edits) || typeof label !== 'string')
    throw fail('REJECTED', 'a change needs a `label` and `edits`')
  for (const edit of edits) checkShape(edit, parts)
  requireWritten(state, edits)
  const isUndo = label === UNDO
  const draft = new Draft(state, parts)
  const editor = new Editor(draft)
  /** @type {Dropped[]} */
  const dropped = []
  const judged = (isUndo ? keepReferences(edits, state) : edits).map((edit, index) => {
    checkLocal(edit, draft)
    const outcome = editor.apply(edit)
    const whole = outcome === 'unfit' && !isUndo && wholeOf?.(edit)
    if (whole) return editor.apply(whole) && whole
    // Only a page that has derived its keys from the same data knows that an item has been removed.
    const name = `${edit.path[0]}`
    const isKnown = own(bases, name) === state[META].merge.bases[name]
    if (outcome === 'unfit' || (outcome === 'removed' && !isKnown))
      dropped.push(describe(edit, index))
    return edit
  })
  if (isUndo && !editor.hasChanged)
    throw fail('SYNC_CONFLICT', 'Somebody else has changed everything that this would undo.')
  const isReported = dropped.length > 0 && !isUndo
  return [{ type: CHANGE, label, edits: judged, ...(isReported && { dropped }) }, draft]
}
