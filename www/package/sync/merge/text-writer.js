// Turns a page's new value for a text into an edit that merges.
import { newId } from '../../addons/text/edits.js'
import { rangesBetween, rangesOf, runsFrom, baselineOf, stepsOf } from '../../addons/text/ranges.js'
import { jsonBytes } from '../data/change.js'
import { META } from '../data/values.js'
import { Draft } from './draft.js'
import { fingerprint, nameOf } from './identity.js'
import { hasTooManySteps, setsText, textEditsIn } from './text-edits.js'
import { historyOf } from './text-history.js'
import { splitTyping } from './typed-items.js'

/** @import { Range } from '../../addons/text/ranges.js' */
/** @import { Baseline } from '../../addons/text/spans.js' */
/** @import { WriteContext } from '../data/change.js' */
/** @import { Slices } from '../data/values.js' */
/** @import { Cell } from './cell.js' */
/** @import { Edit, PackedEdit, SetEdit } from './operations.js' */
/** @import { TextEdit } from './text-history.js' */
/**
 * @typedef {(cell: Cell, to: string) => { id: string, text: string, ranges: Range[] }} Describe
 *   The edit for a text's new value. `text` differs from `to` if that was made from an old version.
 */
/**
 * @typedef {{ from: string, to: string, ranges: Range[] }} Input What a bound field knows of an
 *   edit. Two strings alone do not tell which of two equal characters is new.
 */

/** @type {(cell: Cell, committed?: Slices) => Baseline} */
export const baselineAt = (cell, committed) => {
  const stored = committed?.[META]?.merge && new Draft(committed).find(cell.path)
  return baselineOf(historyOf(cell), historyOf(stored))
}

/** @type {(input?: Input) => Describe} */
export const newEdit = (input) => (cell, to) => {
  const from = cell.value ?? ''
  const isKnown = input && input.from === from && input.to === to
  return { id: newId(), text: to, ranges: isKnown ? input.ranges : rangesBetween(from, to) }
}

/** @type {(edits: PackedEdit[], cell: Cell) => TextEdit | undefined} */
export const editOfText = (edits, cell) => {
  const name = nameOf(cell.path)
  return textEditsIn(edits).find(({ path }) => nameOf(path) === name)
}

/**
 * Describes the text edit of a folded change. The ranges come from the history in `result`. The
 * edit keeps the id of the earlier edit, because a bound field knows it by that id.
 * @type {(earlier: PackedEdit[], result: Draft) => Describe}
 */
export const foldedEdit = (earlier, result) => (cell, to) => {
  const [{ revision, text }, next] = [historyOf(cell), historyOf(result.find(cell.path))]
  if (next.text !== to) return newEdit()(cell, to)
  return {
    id: editOfText(earlier, cell)?.id ?? newId(),
    text: to,
    ranges: rangesOf(runsFrom(next, { revision, seen: [] }, text)),
  }
}

/**
 * Replaces each `set` of a text among the edits that are about to be applied to a draft.
 * @param {Edit[]} edits
 * @param {Draft} draft
 * @param {WriteContext} context
 * @param {Describe} describe
 * @param {(cell: Cell) => boolean} [isTyped] Whether the user has typed a text of a new item.
 * @returns {Edit[]}
 */
export const withTextEdits = (edits, draft, context, describe, isTyped) => {
  const { committed, freshness, isConnected, maxBytes = Infinity } = context
  // Offline, others may edit more than the history keeps, and the judge then needs the author's
  // text. A character has up to three bytes, and each pending edit may have a copy.
  let room = isConnected ? 0 : (context.maxBytes ?? 0) / 4 / 3
  /** @type {(edit: SetEdit, cell: Cell) => Edit | Edit[]} */
  const asTextEdit = (edit, cell) => {
    const [from, baseline] = [cell.value ?? '', baselineAt(cell, committed)]
    const { id, text, ranges } = describe(cell, edit.value)
    if (text === cell.value) return []
    const [steps, expects] = [stepsOf(from, text, ranges), fingerprint(from)]
    // The steps also contain the deleted text. If they are too large, send a guarded `set`, because
    // the new value alone may still fit.
    if (jsonBytes(steps) > maxBytes * 0.7 || hasTooManySteps(cell, steps))
      return { ...edit, value: text, expects }
    room -= from.length * (baseline.seen.length + 1)
    return {
      op: 'text',
      path: edit.path,
      id,
      ...baseline,
      steps,
      expects,
      // An app may set the same value whenever a page opens. `unless` keeps that text from being
      // inserted twice.
      ...(freshness === 'early' && { unless: fingerprint(text) }),
      ...(room > 0 && { base: from }),
    }
  }
  return edits.flatMap((edit) => {
    const cell = edit.op === 'set' && draft.find(edit.path)
    if (cell && setsText(edit, cell)) return asTextEdit(edit, cell)
    if (!isTyped) return edit
    const [creation, typed] = splitTyping(edit, draft, isTyped)
    const texts = typed.flatMap(({ cell, text }) =>
      asTextEdit({ op: 'set', path: cell.path, value: text }, cell),
    )
    return [creation, ...texts]
  })
}
