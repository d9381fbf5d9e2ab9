// Joins consecutive edits of one list, so that a change of many items names their path once.

/** @import { Edit, PackedEdit, Remove } from './operations.js' */

/** @type {(a: unknown, b: unknown) => boolean} */
const isSamePath = (a, b) => JSON.stringify(a) === JSON.stringify(b)

/**
 * @param {Edit} edit
 * @returns {PackedEdit}
 */
const asRun = (edit) => {
  const last = edit.path.at(-1)
  if (edit.op === 'add') return { ...edit, items: [...edit.items] }
  if (edit.op !== 'set' || edit.value !== undefined || !Array.isArray(last)) return edit
  /** @type {Remove['items'][number]} */
  const item = edit.expects === undefined ? last : [last[0], edit.expects]
  return { op: 'remove', path: edit.path.slice(0, -1), items: [item] }
}

/**
 * Extends `run` by the next edit, if that continues it. An undo adds its items back to front.
 * @type {(run: PackedEdit, next: PackedEdit) => boolean}
 */
const extend = (run, next) => {
  if (run.op === 'remove' && next.op === 'remove') return run.items.push(...next.items) > 0
  if (run.op !== 'add' || next.op !== 'add' || run.isGuarded !== next.isGuarded) return false
  if (next.after === run.items[run.items.length - 1][0] && next.before === run.before)
    return run.items.push(...next.items) > 0
  if (next.before === run.items[0][0] && next.after === run.after)
    return run.items.unshift(...next.items) > 0
  return false
}

/** @param {Edit[]} edits */
export const joinRuns = (edits) => {
  /** @type {PackedEdit[]} */
  const runs = []
  for (const edit of edits.map(asRun)) {
    const run = runs.at(-1)
    if (!(run && isSamePath(run.path, edit.path) && extend(run, edit))) runs.push(edit)
  }
  return runs
}

/**
 * The edits with each removal on its own.
 * @type {(edits: PackedEdit[]) => Edit[]}
 */
export const splitRuns = (edits) =>
  edits.flatMap((edit) =>
    edit.op === 'remove'
      ? edit.items.map(
          ([key, expects]) =>
            /** @type {Edit} */ ({ op: 'set', path: [...edit.path, [key]], expects }),
        )
      : [edit],
  )
