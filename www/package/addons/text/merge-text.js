// The three-way merge of a text: repeats an edit of an old version in the current one.
import { align, carryOver } from './align.js'
import { rangesBetween } from './ranges.js'

/** @import { Run } from './align.js' */
/** @import { Range } from './ranges.js' */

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
  runs = align(from, current),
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
