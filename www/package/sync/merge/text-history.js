// What a state keeps to merge the strings of the kind `text`. The reducer runs this file, so it is
// part of a format.
//
// A text's history (addons/text/spans.js) is in the tree of keys beside the data, so it moves and
// is deleted with its item.
import { revise, splice, toSharedText, withHistory } from '../../addons/text/spans.js'
import { isPlain, map, own } from '../data/values.js'

/** @import { TextHistory, Baseline } from '../../addons/text/spans.js' */
/** @import { SharedText } from '../../types/text.js' */
/** @import { Rules } from '../data/scope.js' */
/** @import { Cell, Ids } from './cell.js' */
/** @import { Draft } from './draft.js' */
/** @import { Path } from './identity.js' */
/**
 * @typedef {{ revision: number, history?: string, clock?: number }} TextIds A text's entry in the
 *   tree of keys. `clock` is the value of `TextTotals.clock` at the text's last edit.
 */
/**
 * @typedef {{ clock: number, size: number }} TextTotals The number of text edits in a state, and an
 *   upper bound of the size of all histories: a deletion does not lower it.
 */
/**
 * @typedef {object} TextStep One replacement in a text of this `length`.
 * @property {number} length
 * @property {number} at
 * @property {string} remove
 * @property {string} insert
 * @property {string} [before] The characters before the replaced range. `after` has the characters
 *   after it.
 * @property {string} [after]
 */
/**
 * @typedef {Baseline & {
 *   op: 'text',
 *   path: Path,
 *   id: string,
 *   steps: TextStep[],
 *   expects?: string,
 *   base?: string,
 *   unless?: string,
 *   reverses?: string[],
 * }} TextEdit Changes a text as its author saw it. The optional fields of the edit and of its steps
 *   are for the judge: `base` is the author's text, and `expects` its fingerprint. The edit does
 *   nothing to a text with the fingerprint `unless`. An undo names the edits that it `reverses`,
 *   which only the undo of other pages reads.
 */

/** The maximum number of characters in all histories of a state together. */
const MAX_SIZE = 128_000
/** An allowance for the JSON around each history, in characters. */
const OVERHEAD = 30

/** @param {Rules} rules */
export const hasTexts = (rules) => Object.values(rules).some((rule) => own(rule, 'kind') === 'text')

/**
 * A missing value or `null` counts as an empty text, so two users can both start one.
 * @param {Cell} cell
 */
export const canBeText = ({ value }) => typeof (value ?? '') === 'string'

/** @type {(cell: Cell | undefined) => SharedText} */
export const sharedTextOf = (cell) => {
  if (typeof cell?.value !== 'string') return ''
  const { value: text, ids } = cell
  if (!ids?.revision) return text
  if (ids.history) return { text, history: ids.history }
  return toSharedText({ ...withHistory(text), revision: ids.revision })
}

/** @param {Cell | undefined} cell */
export const historyOf = (cell) => withHistory(sharedTextOf(cell))

/**
 * The text after an edit, or nothing if the history lacks the edit's baseline.
 * @type {(cell: Cell, edit: TextEdit) => TextHistory | undefined}
 */
export const textAfter = (cell, { id, revision, seen, steps }) => {
  let history = canBeText(cell) ? revise(sharedTextOf(cell), id) : undefined
  // Each step reads `seen`, which can be far longer than the history.
  const ids = new Set(seen)
  seen = history?.edits.filter((id) => ids.has(id)) ?? []
  for (const step of steps) history &&= splice(history, { ...step, revision, seen })?.[0]
  return history
}

/** @param {Cell} cell */
const sizeOf = ({ ids }) => (ids?.history ? ids.history.length + OVERHEAD : 0)

/** @type {(cell: Cell) => Cell[]} */
const textsIn = (cell) =>
  cell.isList || cell.isObject ? cell.childrenWithIds.flatMap(textsIn) : [cell]

/**
 * Keeps only the most recently edited histories, and returns their total size. It frees half of the
 * limit, so that few edits have to visit all texts.
 * @param {Draft} draft
 */
const evict = (draft) => {
  const texts = draft.rootsInOrder().flatMap(textsIn).filter(sizeOf)
  let size = 0
  for (const cell of texts.sort((a, b) => b.ids?.clock - a.ids?.clock)) {
    if (size + sizeOf(cell) <= MAX_SIZE / 2) size += sizeOf(cell)
    else cell.set(cell.value, { revision: cell.ids?.revision })
  }
  return size
}

/** @type {(draft: Draft, cell: Cell, next: TextHistory) => void} */
export const storeText = (draft, cell, next) => {
  const { clock = 0, size: total = 0 } = draft.texts ?? {}
  const ofOthers = total - sizeOf(cell)
  cell.set(next.text, { revision: next.revision, history: toSharedText(next).history, clock })
  const size = ofOthers + sizeOf(cell)
  draft.texts = { clock: clock + 1, size: size > MAX_SIZE ? evict(draft) : size }
}

/**
 * A value's stored keys, with each text's history reduced to its revision. An undo does not restore
 * histories, because a page could forge one.
 * @type {(ids: Ids, value: any) => Ids}
 */
export const withoutHistories = (ids, value) => {
  if (!ids) return ids
  if (ids.history && typeof value === 'string') return { revision: ids.revision }
  if (isPlain(value)) return map(ids, (inner, key) => withoutHistories(inner, own(value, key)))
  if (!ids.items) return ids
  return { ...ids, items: map(ids.items, (inner, i) => withoutHistories(inner, value?.[i])) }
}

/**
 * Removes all text histories and revisions from a value's stored keys. Called once no rule has the
 * kind `text`.
 * @param {Cell} root
 */
export const forgetTexts = (root) => {
  for (const cell of textsIn(root)) if (cell.ids?.revision) cell.set(cell.value)
}
