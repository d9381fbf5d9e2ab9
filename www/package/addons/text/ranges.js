// Finds the ranges in which two versions of a text differ: from its history, or by comparing them.
import { align } from './align.js'
import { diff } from './edits.js'

/** @import { Run } from './align.js' */
/** @import { Span, TextHistory, Baseline } from './spans.js' */
/**
 * @typedef {{ at: number, end: number, length: number }} Range The text from `at` to `end` is
 *   replaced by `length` characters. Ranges are listed from left to right, each in the result of
 *   the previous.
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

/** @type {(span: Span, sees: (mark: number) => boolean) => boolean} */
const isVisible = ([, added, ...removed], sees) => sees(added) && !removed.some(sees)

/**
 * Compares a baseline that the history still has with a later revision.
 * @type {(history: TextHistory, baseline: Baseline, until?: number) => Run[]}
 */
export const runsSince = (history, { revision, seen }, until = history.revision) => {
  const seenIds = new Set(seen)
  return history.spans.flatMap((span) => {
    const was = isVisible(span, (it) => it <= revision || seenIds.has(editAt(history, it) ?? ''))
    const is = isVisible(span, (mark) => mark <= until)
    if (!was && !is) return []
    return { length: span[0], side: was && is ? 'both' : was ? 'from' : 'to' }
  })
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
  for (const { length, side } of runs) {
    if (side !== 'both' && length > 0) {
      let last = ranges.at(-1)
      if (!last || last.at + last.length !== at) ranges.push((last = { at, end: at, length: 0 }))
      last[side === 'from' ? 'end' : 'length'] += length
    }
    if (side !== 'from') at += length
  }
  return ranges
}

/** @type {(from: string, to: string) => Range[]} */
export const rangesBetween = (from, to) => {
  const { at, remove, insert } = diff(from, to)
  /** @type {Range[]} */
  const ranges = []
  for (const range of rangesOf(align(remove, insert), at)) {
    const last = ranges.at(-1)
    // If the spaces of a replaced phrase stayed, the words of two users would alternate.
    if (last && to.slice(last.at + last.length, range.at) === ' ') {
      last.end += 1 + range.end - range.at
      last.length += 1 + range.length
    } else ranges.push(range)
  }
  if (ranges.length <= MAX_RANGES) return ranges
  return [{ at, end: at + remove.length, length: insert.length }]
}
