// Widens the ranges of a compared edit, so that concurrent edits cannot mix inside a word or a line
// break. "Monday" becomes "Tuesday" by replacing "Mon", and "Friday" likewise, which would merge to
// "TuesFriday".
import { MAX_WORD, WORDS } from './align.js'

/** @import { Range } from './ranges.js' */
/**
 * @typedef {{ start: number, end: number, ranges: Range[] }} Group Ranges that belong together, and
 *   the part of the old text that their words cover.
 */

/** @type {Intl.Segmenter | undefined} */
let segmenter

/**
 * Firefox has `Intl.Segmenter` since version 125. A Node.js with small ICU has the class without its
 * data, and `segment()` ends the process (nodejs/node#51752).
 */
const canSegment = () => Intl.Segmenter && !Object(globalThis.process?.config?.variables).icu_small

/**
 * The word at an offset. `Intl.Segmenter` has dictionaries for the scripts without spaces, and
 * keeps the parts of an emoji together.
 * @type {(text: string, at: number) => { index: number, segment: string } | undefined}
 */
const segmentAt = (text, at) => {
  if (canSegment()) {
    segmenter ??= new Intl.Segmenter('en', { granularity: 'word' })
    return segmenter.segment(text).containing(at)
  }
  const words = [...text.matchAll(WORDS)].map(({ index, 0: segment }) => ({ index, segment }))
  return words.findLast(({ index }) => index <= at)
}

/**
 * The start and end of the word that an offset divides, or else that offset twice.
 * @type {(text: string, at: number) => [start: number, end: number]}
 */
const wordAround = (text, at) => {
  const first = Math.max(0, at - MAX_WORD)
  const { index = 0, segment = '' } = segmentAt(text.slice(first, at + MAX_WORD), at - first) ?? {}
  const start = first + index
  const divides = start < at && segment.length <= MAX_WORD && segment.trim() !== ''
  return divides ? [start, start + segment.length] : [at, at]
}

/** @param {Range} range */
const growthOf = ({ at, end, length }) => length - (end - at)

/**
 * Whether two groups share a word. An insertion at the edge of a word belongs to that word.
 * @type {(left: Group, right: Group) => boolean}
 */
const sharesWord = (left, right) =>
  left.end > right.start ||
  (left.end === right.start && [left, right].some(({ start, end }) => start === end))

/** @type {(from: string, ranges: Range[]) => Group[]} */
const groupByWord = (from, ranges) => {
  /** @type {Group[]} */
  const groups = []
  let shift = 0
  for (const range of ranges) {
    const [start, end] = [range.at - shift, range.end - shift]
    const group =
      start < end
        ? { start: wordAround(from, start)[0], end: wordAround(from, end)[1], ranges: [range] }
        : { start, end, ranges: [range] }
    for (let last; (last = groups.at(-1)) && sharesWord(last, group); groups.pop()) {
      group.start = Math.min(last.start, group.start)
      group.end = Math.max(last.end, group.end)
      group.ranges = last.ranges.concat(group.ranges)
    }
    groups.push(group)
    shift += growthOf(range)
  }
  return groups
}

/**
 * Replaces each word whole in which the ranges both remove and insert. Other ranges stay exact.
 * @type {(from: string, ranges: Range[]) => Range[]}
 */
export const withWholeWords = (from, ranges) => {
  let shift = 0
  return groupByWord(from, ranges).flatMap(({ start, end, ranges }) => {
    const at = start + shift
    const growth = ranges.reduce((sum, range) => sum + growthOf(range), 0)
    shift += growth
    if (ranges.every(({ length }) => length === 0)) return ranges
    return { at, end: at + end - start, length: end - start + growth }
  })
}

/** @type {(text: string, at: number) => boolean} */
const splitsLineBreak = (text, at) => text[at - 1] === '\r' && text[at] === '\n'

/**
 * Widens a range that would start inside a `\r\n`, or create one from its halves. Removing the `\r`
 * stays exact: if two pages both replaced the whole line break, the text would have it twice.
 * @type {(from: string, to: string, ranges: Range[]) => Range[]}
 */
export const withWholeLineBreaks = (from, to, ranges) => {
  /** @type {Range[]} */
  const result = []
  let shift = 0
  for (const range of ranges) {
    const left = Number(splitsLineBreak(from, range.at - shift) || splitsLineBreak(to, range.at))
    const right = Number(splitsLineBreak(to, range.at + range.length))
    const [at, end, length] = [range.at - left, range.end + right, range.length + left + right]
    const last = result.at(-1)
    const overlap = last ? last.at + last.length - at : -1
    if (last && overlap >= 0) {
      last.end += end - at - overlap
      last.length += length - overlap
    } else result.push({ at, end, length })
    shift += growthOf(range)
  }
  return result
}
