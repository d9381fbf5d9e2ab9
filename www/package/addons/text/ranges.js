// Finds the ranges in which two versions of a text differ: from its history, or by comparing them.
import { align } from './align.js'
import { CONTEXT, diff, stepIn } from './edits.js'
import { withWholeLineBreaks, withWholeWords } from './words.js'

/** @import { Deleted, Run } from './align.js' */
/** @import { EditStep } from './edits.js' */
/** @import { TextHistory, Baseline } from './spans.js' */
/**
 * @typedef {{ at: number, end: number, length: number, after?: Deleted }} Range The text from `at`
 *   to `end` is replaced by `length` characters. Ranges are listed from left to right, each in the
 *   result of the previous.
 */

/** A rewrite with more differences than this counts as one replacement. */
const MAX_RANGES = 1000

/** @param {TextHistory} history */
export const oldestRevision = ({ revision, edits }) => revision - edits.length

/** @type {(history: TextHistory, revision: number) => string | undefined} */
export const editAt = (history, revision) => history.edits[revision - oldestRevision(history) - 1]

/**
 * Describes the text that a page shows. Pending edits are named by id, because their revisions can
 * still change.
 * @type {(shown: TextHistory, committed: TextHistory) => Baseline}
 */
export const baselineOf = (shown, committed) => {
  const oldest = oldestRevision(shown)
  let revision = Math.min(Math.max(oldest, oldestRevision(committed)), shown.revision)
  /** @param {number} next */
  const isCommitted = (next) => editAt(shown, next) === editAt(committed, next)
  while (revision < shown.revision && isCommitted(revision + 1)) revision++
  return { revision, seen: shown.edits.slice(revision - oldest) }
}

/**
 * Compares a baseline that the history still has with a later revision.
 * @type {(history: TextHistory, baseline: Baseline, until?: number) => Run[]}
 */
export const runsSince = (history, { revision, seen }, until = history.revision) => {
  const seenIds = new Set(seen)
  /** @param {number} mark */
  const sees = (mark) => mark <= revision || seenIds.has(editAt(history, mark) ?? '')
  /** @type {Run[]} */
  const runs = []
  /** @type {Map<number, number>} */
  const counts = new Map()
  /** @type {Deleted | undefined} */
  let after
  let lastAdded = 0
  for (const span of history.spans) {
    const [length, added, removed = Infinity] = span
    const gone = removed > until ? undefined : span.find((mark, i) => i > 1 && sees(mark))
    const [was, is, last] = [sees(added) && !gone, added <= until && removed > until, runs.at(-1)]
    if (was || is) {
      const side = was && is ? 'both' : was ? 'from' : 'to'
      if (side === 'both' && last?.side === side) last.length += length
      else runs.push({ length, side, after: was ? undefined : after })
      after = undefined
      lastAdded = added
    } else if (gone && gone !== added) {
      const [id, count] = [editAt(history, gone) ?? '', counts.get(gone) ?? 0]
      // The author of new text on the left saw these characters, if they were deleted later.
      if (last?.side === 'to' && lastAdded < gone) last.after ??= [id, count]
      counts.set(gone, count + length)
      after = [id, count + length]
    }
  }
  return runs
}

/**
 * Compares an earlier text with the current one. That is exact if the history still has its
 * baseline.
 * @type {(history: TextHistory, baseline: Baseline, text: string) => Run[]}
 */
export const runsFrom = (history, baseline, text) => {
  const runs = runsSince(history, baseline)
  let [from, to] = [0, 0]
  const fits = runs.every(({ length, side }) => {
    if (side !== 'to') from += length
    if (side !== 'from') to += length
    return (
      side !== 'both' || text.slice(from - length, from) === history.text.slice(to - length, to)
    )
  })
  return fits && from === text.length ? runs : align(text, history.text)
}

/** @type {(runs: Run[], at?: number) => Range[]} */
export const rangesOf = (runs, at = 0) => {
  /** @type {Range[]} */
  const ranges = []
  for (const { length, side, after } of runs) {
    if (side !== 'both' && length > 0) {
      let last = ranges.at(-1)
      if (!last || after || last.at + last.length !== at)
        ranges.push((last = { at, end: at, length: 0, after }))
      last[side === 'from' ? 'end' : 'length'] += length
    }
    if (side !== 'from') at += length
  }
  return ranges
}

/**
 * The ranges that turn the text of a revision back into that of the one before.
 * @type {(history: TextHistory, revision?: number) => Range[]}
 */
export const rangesBack = (history, revision = history.revision) => {
  const opposite = /** @type {const} */ ({ both: 'both', from: 'to', to: 'from' })
  const runs = runsSince(history, { revision: revision - 1, seen: [] }, revision)
  return rangesOf(runs.map(({ length, side }) => ({ length, side: opposite[side] })))
}

/** @type {(from: string, to: string, ranges: Range[]) => EditStep[]} */
export const stepsOf = (from, to, ranges) => {
  let shift = 0
  return ranges.map(({ at, end, length }) => {
    // The earlier steps have made the text before `at` that of `to`.
    const start = Math.max(0, at - CONTEXT)
    const nearby = to.slice(start, at) + from.slice(at - shift, end - shift + CONTEXT)
    const step = stepIn(nearby, at - start, end - start, to.slice(at, at + length))
    const total = from.length + shift
    shift += length - (end - at)
    return { ...step, length: total, at }
  })
}

/**
 * The ranges of an edit of which only the result is known.
 * @type {(from: string, to: string) => Range[]}
 */
export const rangesBetween = (from, to) => {
  const { at, remove, insert } = diff(from, to)
  /** @param {Range[]} exact */
  const widen = (exact) => withWholeLineBreaks(from, to, withWholeWords(from, exact))
  /** @type {Range[]} */
  const ranges = []
  for (const range of widen(rangesOf(align(remove, insert), at))) {
    const last = ranges.at(-1)
    // If the spaces of a replaced phrase stayed, the words of two users would alternate.
    if (last && to.slice(last.at + last.length, range.at) === ' ') {
      last.end += 1 + range.end - range.at
      last.length += 1 + range.length
    } else ranges.push(range)
  }
  if (ranges.length <= MAX_RANGES) return ranges
  return widen([{ at, end: at + remove.length, length: insert.length }])
}
