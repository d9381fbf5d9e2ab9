// Joins consecutive edits of one list, so that a change of many items names their path once.
import { eachSet } from './set-runs.js'

/** @import { Add, Edit, PackedEdit, Remove } from './operations.js' */

/** @type {(a: Edit['path'], b: Edit['path']) => boolean} */
const isSamePath = (a, b) =>
  a.length === b.length &&
  a.every((step, i) => step === b[i] || JSON.stringify(step) === JSON.stringify(b[i]))

/**
 * @param {Edit} edit
 * @returns {PackedEdit}
 */
const asRun = (edit) => {
  const last = edit.path.at(-1)
  if (edit.op === 'add') return { ...edit, items: [...edit.items] }
  if (edit.op !== 'set' || edit.value !== undefined || edit.seen || !Array.isArray(last))
    return edit
  /** @type {Remove['items'][number]} */
  const item = edit.expects === undefined ? last : [last[0], edit.expects]
  return { op: 'remove', path: edit.path.slice(0, -1), items: [item] }
}

/**
 * Extends a run by the next edit, if that continues it. An undo adds its items back to front, and
 * those are collected in `front`.
 * @type {(run: PackedEdit, front: Add['items'][], next: PackedEdit) => boolean}
 */
const extend = (run, front, next) => {
  if ((next.op !== 'add' && next.op !== 'remove') || !isSamePath(run.path, next.path)) return false
  if (run.op === 'remove' && next.op === 'remove') return run.items.push(...next.items) > 0
  if (run.op !== 'add' || next.op !== 'add' || run.isGuarded !== next.isGuarded) return false
  if (next.after === run.items[run.items.length - 1][0] && next.before === run.before)
    return run.items.push(...next.items) > 0
  const [[firstKey]] = front.at(-1) ?? run.items
  return next.before === firstKey && next.after === run.after && front.push(next.items) > 0
}

/** @type {(edits: Edit[]) => PackedEdit[]} */
export const joinRuns = (edits) => {
  /** @type {[run: PackedEdit, front: Add['items'][]][]} */
  const runs = []
  for (const edit of edits.map(asRun)) {
    const last = runs.at(-1)
    if (!last || !extend(...last, edit)) runs.push([edit, []])
  }
  return runs.map(([run, front]) =>
    run.op === 'add' ? { ...run, items: [...front.reverse().flat(), ...run.items] } : run,
  )
}

/**
 * The edits with each removal and each `set` on its own.
 * @type {(edits: PackedEdit[]) => Edit[]}
 */
export const splitRuns = (edits) =>
  edits.flatMap((edit) => {
    if (edit.op !== 'remove') return /** @type {Edit[]} */ (eachSet(edit))
    return edit.items.map(
      ([key, expects]) => /** @type {Edit} */ ({ op: 'set', path: [...edit.path, [key]], expects }),
    )
  })
