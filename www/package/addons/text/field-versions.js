// Compares the value of an ordinary field with a text that has changed since the field showed it.
// All offsets count in the text as the field would show it.
import { align } from './align.js'
import { oldestRevision, runsSince } from './ranges.js'

/** @import { Run } from './align.js' */
/** @import { Field } from './field-events.js' */
/** @import { Baseline, TextHistory } from './spans.js' */
/** @typedef {{ value: string, baseline: Baseline }} Version A field's value, and the edits in it. */

/**
 * A field's value after a script has set it to a text.
 * @type {(field: Field, text: string) => string}
 */
export const valueIn = (field, text) =>
  text.replace(/\r\n?|\n/g, field.localName === 'input' ? '' : '\n')

/**
 * Returns nothing unless the value fits its baseline. Of the characters that were deleted since, the
 * history knows only the number.
 * @type {(field: Field, history: TextHistory, version: Version) => Run[] | undefined}
 */
const exactRuns = (field, history, { value, baseline }) => {
  /** @type {Run[]} */
  const runs = []
  let [position, offset, shown] = [0, 0, '']
  for (const run of runsSince(history, baseline)) {
    let { length, side } = run
    if (side !== 'from') {
      const part = valueIn(field, history.text.slice(offset, (offset += length)))
      if (side === 'both' && !value.startsWith(part, position)) return undefined
      shown += part
      length = part.length
    }
    if (side !== 'to') position += length
    runs.push({ length, side })
  }
  return position === value.length && shown === valueIn(field, history.text) ? runs : undefined
}

/**
 * Compares a version with the current text. That is exact if the history still has its baseline.
 * @type {(field: Field, history: TextHistory, version: Version) => Run[]}
 */
export const runsFromVersion = (field, history, version) =>
  exactRuns(field, history, version) ?? align(version.value, valueIn(field, history.text))

/**
 * Finds the newest revision that had a value, and compares it with the current text.
 * @param {Field} field
 * @param {TextHistory} history
 * @param {string} value
 * @param {string[]} ownIds This page's edits, which it showed before earlier ones of others arrived.
 */
export const findVersion = (field, history, value, ownIds) => {
  for (let revision = history.revision; revision >= oldestRevision(history); revision--) {
    for (const seen of [ownIds, []]) {
      const runs = exactRuns(field, history, { value, baseline: { revision, seen } })
      if (runs) return { revision, runs }
    }
  }
  return undefined
}

/**
 * Compares a first text with a third, from the runs between each of them and the second.
 * @type {(first: Run[], second: Run[]) => Run[]}
 */
export const chainRuns = (first, second) => {
  /** @type {Run[]} */
  const runs = []
  /** @type {(length: number, side: Run['side']) => void} */
  const add = (length, side) => {
    const last = runs.at(-1)
    if (last?.side === side) last.length += length
    else runs.push({ length, side })
  }
  const rest = [...second].reverse()
  for (let { length, side } of first) {
    if (side === 'from') add(length, side)
    while (side !== 'from' && length > 0) {
      const next = /** @type {Run} */ (rest.pop())
      const count = next.side === 'to' ? next.length : Math.min(length, next.length)
      if (next.side === 'to') add(count, 'to')
      else if (side === 'both') add(count, next.side)
      else if (next.side === 'both') add(count, 'to')
      if (next.side !== 'to') length -= count
      if (count < next.length) rest.push({ ...next, length: next.length - count })
    }
  }
  for (const { length, side } of rest.reverse()) add(length, side)
  return runs
}
