// The three-way merge of a text: repeats an edit of an old version in the current one.
import { carryOver } from './align.js'
import { rangesBetween } from './ranges.js'

/** @import { Run } from './align.js' */
/** @import { Range } from './ranges.js' */

/**
 * Compares two texts like the page that has made the edit. A finer comparison would find characters
 * of a replaced word in its replacement, and another edit of that word would then delete them.
 * @type {(from: string, to: string) => Run[]}
 */
export const runsBetween = (from, to) => {
  /** @type {Run[]} */
  const runs = []
  let position = 0
  for (const { at, end, length } of rangesBetween(from, to)) {
    runs.push(
      { length: at - position, side: 'both' },
      { length: end - at, side: 'from' },
      { length, side: 'to' },
    )
    position = at + length
  }
  return [...runs, { length: to.length - position, side: 'both' }]
}

/**
 * Returns the merged text, and the ranges in which it differs from `current`. It deletes only
 * characters that `from` has.
 * @param {string} from The text that the author saw.
 * @param {string} to The text that the author made of it.
 * @param {string} current
 * @param {Range[]} [edit] The ranges in which `to` differs from `from`, if the caller knows them.
 * @param {Run[]} [runs] How `current` differs from `from`, if the caller knows it.
 * @returns {{ text: string, ranges: Range[], runs: Run[] }} `runs` compare `to` with the merged text.
 */
export const mergeText = (
  from,
  to,
  current,
  edit = rangesBetween(from, to),
  runs = runsBetween(from, current),
) => {
  let text = current
  /** @type {Range[]} */
  const ranges = []
  for (const { at, end, length } of edit) {
    const [next, replacements] = carryOver(runs, { at, end, insert: to.slice(at, at + length) })
    runs = next
    for (const { at, end, insert } of replacements) {
      text = text.slice(0, at) + insert + text.slice(end)
      ranges.push({ at, end, length: insert.length })
    }
  }
  return { text, ranges, runs }
}
