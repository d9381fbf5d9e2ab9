// Compares two texts, and moves an edit from one to the other. This places an edit whose baseline
// the history no longer has.
import { diffArrays } from 'diff'
import { COPIED, spend } from '../../common/work.js'

/**
 * @typedef {{ length: number, side: 'both' | 'from' | 'to', after?: Deleted }} Run A stretch of
 *   text that both texts have, or only one. A new one has `after` if it stands among deleted text.
 */
/** @typedef {[id: string, count: number]} Deleted The first characters that an edit deleted. */
/** @typedef {{ at: number, end: number, insert: string }} Replacement */

/** Splits a text into words and other characters. A script without spaces has only characters. */
export const WORDS =
  /(?:[^\P{L}\p{sc=Han}\p{sc=Hira}\p{sc=Kana}\p{sc=Thai}\p{sc=Laoo}\p{sc=Khmr}\p{sc=Mymr}]|[\p{M}\d])+|[^]/gu
/**
 * Lines, then words: comparing characters would find letters of an old word in the one that
 * replaces it.
 */
const TOKENS = [/[^\n]*\n|[^\n]+/g, WORDS]
/** A longer run of letters is data, such as a hash, and is not sent again for one character. */
export const MAX_WORD = 64
/** With more differing lines or words than this, a stretch counts as replaced. */
const MAX_DIFFERENCES = 2000
/** So do all remaining stretches, after this many lines or words have been compared in all. */
const MAX_COMPARISONS = MAX_DIFFERENCES ** 2

/**
 * Whether an offset is inside a surrogate pair, such as an emoji.
 * @param {string} text
 * @param {number} at
 */
export const splitsPair = (text, at) => (text.codePointAt(at - 1) ?? 0) > 0xffff

/**
 * How many characters two texts have in common at their start or end, up to `max`. This is a binary
 * search, because comparing slices is far quicker than a loop over their characters.
 * @type {(a: string, b: string, max: number, isAtEnd?: boolean) => number}
 */
export const commonLength = (a, b, max, isAtEnd) => {
  let [low, high] = [0, max]
  while (low < high) {
    const middle = (low + high + 1) >> 1
    /** @param {string} text */
    const part = (text) =>
      isAtEnd ? text.slice(-middle, text.length - low) : text.slice(low, middle)
    if (part(a) === part(b)) low = middle
    else high = middle - 1
  }
  return low
}

/**
 * The runs if one text is the other with one insertion.
 * @type {(from: string, to: string) => Run[] | undefined}
 */
const oneInsertion = (from, to) => {
  const [short, long] = from.length < to.length ? [from, to] : [to, from]
  let start = commonLength(short, long, short.length)
  if (splitsPair(long, start)) start--
  if (!long.endsWith(short.slice(start))) return undefined
  return [
    { length: start, side: 'both' },
    { length: long.length - short.length, side: long === to ? 'to' : 'from' },
    { length: short.length - start, side: 'both' },
  ]
}

/**
 * The runs if `from` is a long run of data, such as a hash, and `to` only has more characters between
 * its own. Prose could be found by chance in a long text that replaces it.
 * @type {(from: string, to: string) => Run[] | undefined}
 */
const onlyInsertions = (from, to) => {
  if (from.length <= MAX_WORD || /\s/.test(from)) return undefined
  /** @type {Run[]} */
  const runs = []
  let position = 0
  for (const character of from) {
    const at = to.indexOf(character, position)
    if (at < 0) return undefined
    runs.push({ length: at - position, side: 'to' }, { length: character.length, side: 'both' })
    position = at + character.length
  }
  return [...runs, { length: to.length - position, side: 'to' }]
}

/** @type {(from: string, to: string, level?: number, comparisons?: { left: number }) => Run[]} */
export const align = (from, to, level = 0, comparisons = { left: MAX_COMPARISONS }) => {
  spend((from.length + to.length) / COPIED)
  const simple = oneInsertion(from, to)
  if (simple) return simple
  const tokens = TOKENS[level]
  if (!tokens || comparisons.left <= 0)
    return (
      onlyInsertions(from, to) ?? [
        { length: from.length, side: 'from' },
        { length: to.length, side: 'to' },
      ]
    )
  spend((from.length + to.length) * (tokens === WORDS ? 3 : 0.2))
  const changes = diffArrays(from.match(tokens) ?? [], to.match(tokens) ?? [], {
    maxEditLength: MAX_DIFFERENCES,
    comparator(a, b) {
      spend(3)
      return comparisons.left-- > 0 && a === b
    },
  })
  /** @type {(from: string, to: string) => Run[]} */
  const alignCloser = (from, to) => align(from, to, level + 1, comparisons)
  if (!changes) return alignCloser(from, to)
  /** @type {Run[][]} */
  const runs = []
  let [removed, added] = ['', '']
  for (const change of changes) {
    const text = change.value.join('')
    if (change.removed) removed += text
    else if (change.added) added += text
    else {
      runs.push(alignCloser(removed, added), [{ length: text.length, side: 'both' }])
      removed = added = ''
    }
  }
  return [...runs.flat(), ...alignCloser(removed, added)].filter(({ length }) => length > 0)
}

/**
 * Makes a replacement in the first text. Returns the new runs, and the replacements that do the
 * same to the second text, each in the result of the one before. What only the second text has is
 * kept.
 * @type {(runs: Run[], replacement: Replacement) => [Run[], Replacement[]]}
 */
export const carryOver = (runs, { at, end, insert }) => {
  spend(5 * runs.length)
  /** @type {Run[]} */
  const next = []
  /** @type {Replacement[]} */
  const replacements = []
  // `position` counts in the first text, and `offset` in the second.
  let [position, offset] = [0, 0]
  const insertIfDue = () => {
    if (position !== at || replacements.length > 0) return
    replacements.push({ at: offset, end: offset, insert })
    next.push({ length: insert.length, side: 'both' })
    offset += insert.length
  }
  for (let { length: rest, side } of runs) {
    while (rest > 0) {
      insertIfDue()
      const length =
        side !== 'to' && position < end
          ? Math.min(rest, (position < at ? at : end) - position)
          : rest
      const last = replacements[replacements.length - 1]
      if (side === 'to' || position < at || position >= end) {
        next.push({ length, side })
        if (side !== 'from') offset += length
      } else if (side === 'both') {
        if (last.at + last.insert.length === offset) last.end += length
        else replacements.push({ at: offset, end: offset + length, insert: '' })
      }
      if (side !== 'to') position += length
      rest -= length
    }
  }
  insertIfDue()
  return [next, replacements]
}
