// A shared text and its recent history. Reducers run this code, so its results must stay the same
// in every release.
//
// The history cuts the text into spans, each marked with the revisions that inserted and deleted
// it. From those marks the text can be measured as any author saw it, even with several edits of
// theirs in flight. A transform of plain offsets would allow only one.
import { fail } from '../../common/errors.js'
import { COPIED, spend } from '../../common/work.js'

/** @import { SharedText, TextChange } from '../../types/text.js' */
/** @typedef {[length: number, added: number, ...removed: number[]]} Span */
/**
 * @typedef {object} TextHistory
 * @property {string} text
 * @property {number} revision
 * @property {string[]} edits The latest ids, oldest first.
 * @property {Span[]} spans
 * @property {[string, string]} [halves] The text up to the last step, and after it.
 */
/**
 * @typedef {{ revision: number, seen: string[] }} Baseline What an author saw: a revision, and
 *   pending edits by id.
 */
/**
 * @typedef {Baseline & { length: number, at: number, remove: string, insert: string }} Step One
 *   replacement in its baseline, which has this length.
 */

/** How many edits a text remembers. */
const HISTORY = 200

/**
 * The histories that were used last. An edit starts from the result of the one before, in each of a
 * node's few states.
 */
const recent = /** @type {{ json: string, history: Omit<TextHistory, 'text'> }[]} */ ([])
const MAX_RECENT = 8

/** @type {(json: string, history: Omit<TextHistory, 'text'>) => Omit<TextHistory, 'text'>} */
const remember = (json, history) => {
  if (recent.unshift({ json, history }) > MAX_RECENT) recent.pop()
  return history
}

/** @type {(json: string) => Omit<TextHistory, 'text'>} */
const parse = (json) => {
  const [revision, edits, spans] = JSON.parse(json)
  return remember(json, { revision, edits, spans })
}

/**
 * In the state, the history is one string, so that copying, checking and freezing a state need not
 * walk it. The result is shared, and must not be changed.
 * @type {(shared: SharedText) => TextHistory}
 */
export const withHistory = (shared) => {
  if (typeof shared === 'string')
    return { text: shared, revision: 0, edits: [], spans: [[shared.length, 0]] }
  const { revision, edits, spans } =
    recent.find(({ json }) => json === shared.history)?.history ?? parse(shared.history)
  return { text: shared.text, revision, edits, spans }
}

/** @type {(text: SharedText) => string} */
export const plainText = (text) => (typeof text === 'string' ? text : text.text)

/** @type {(a: Span, b: Span) => boolean} */
const hasSameMarks = (a, b) =>
  a[1] === b[1] && a.length === b.length && a.every((mark, i) => i === 0 || mark === b[i])

/** @type {(span: Span, length: number) => Span} */
const withLength = (span, length) =>
  length === span[0] ? span : /** @type {Span} */ ([length, ...span.slice(1)])

/**
 * Whether one of the revisions that deleted a span passes a test.
 * @type {(span: Span, passes: (mark: number) => boolean) => boolean}
 */
const wasRemoved = (span, passes) => {
  for (let i = 2; i < span.length; i++) if (passes(span[i])) return true
  return false
}

/**
 * Appends a span, or extends the last one if it has the same marks.
 * @type {(spans: Span[], span: Span) => void}
 */
const push = (spans, span) => {
  const last = spans.length - 1
  if (last >= 0 && hasSameMarks(spans[last], span))
    spans[last] = withLength(span, spans[last][0] + span[0])
  else if (span[0] > 0) spans.push(span)
}

/**
 * Starts the next revision, and forgets the oldest.
 * @type {(shared: SharedText, id: string) => TextHistory}
 */
export const revise = (shared, id) => {
  const { text, revision, edits, spans: old } = withHistory(shared)
  // Also for the history's JSON, and for the one copy of the text that each edit needs.
  spend(500 + 30 * old.length + text.length / COPIED)
  /** @param {number} mark */
  const isForgotten = (mark) => mark <= revision + 1 - HISTORY
  /** @type {Span[]} */
  const spans = []
  for (const span of old) {
    if (!wasRemoved(span, isForgotten))
      push(spans, span[1] > 0 && isForgotten(span[1]) ? [span[0], 0, ...span.slice(2)] : span)
  }
  return { text, revision: revision + 1, edits: [...edits.slice(1 - HISTORY), id], spans }
}

/**
 * A part of the text. Slicing a string that was just concatenated copies all of it, which steps from
 * left to right avoid through its halves.
 * @type {(shared: TextHistory, start: number, end: number) => string}
 */
const sliceOf = ({ text, halves: [head, tail] = ['', text] }, start, end) => {
  if (start >= head.length) return tail.slice(start - head.length, end - head.length)
  if (start === 0 && end >= head.length) return head + tail.slice(0, end - head.length)
  spend(text.length / COPIED)
  return text.slice(start, end)
}

/**
 * Applies a step as part of the newest revision. Returns the result and the offset of the insertion
 * in it, or nothing if the history does not have the step's baseline.
 * @type {(shared: TextHistory, step: Step) => [TextHistory, number] | undefined}
 */
export const splice = (shared, { revision: base, seen, length: total, at, remove, insert }) => {
  spend(100 + shared.spans.length + seen.length)
  const { revision, edits } = shared
  const oldest = revision - edits.length
  if (!(base >= oldest && base < revision)) return undefined
  const seenIds = new Set(seen)
  /** @param {number} mark */
  const sees = (mark) => mark <= base || mark === revision || seenIds.has(edits[mark - oldest - 1])
  const end = at + remove.length
  /** @type {Span[]} */
  const spans = []
  // `position` counts in the baseline, and `offset` in the current text, which `text` has taken
  // over until `copied`.
  let [text, position, offset, copied, caret] = ['', 0, 0, 0, -1]
  const catchUp = () => {
    text += sliceOf(shared, copied, offset)
    copied = offset
  }
  // Directly after the character on its left, so that two people's words never interleave.
  const insertIfDue = () => {
    if (position !== at || caret >= 0) return
    catchUp()
    caret = text.length
    text += insert
    push(spans, [insert.length, revision])
  }
  for (const span of shared.spans) {
    const isSeen = sees(span[1]) && !wasRemoved(span, sees)
    const isInText = span.length === 2
    for (let rest = span[0]; rest > 0;) {
      insertIfDue()
      const length =
        isSeen && position < end ? Math.min(rest, (position < at ? at : end) - position) : rest
      const isRemoved = isSeen && position >= at && position < end
      if (isRemoved && isInText) {
        if (!remove.startsWith(sliceOf(shared, offset, offset + length), position - at))
          return undefined
        catchUp()
        copied += length
      }
      push(spans, isRemoved ? [...withLength(span, length), revision] : withLength(span, length))
      if (isInText) offset += length
      if (isSeen) position += length
      rest -= length
    }
  }
  insertIfDue()
  if (position !== total || end > total) return undefined
  const tail = sliceOf(shared, copied, offset)
  return [{ ...shared, text: text + tail, spans, halves: [text, tail] }, caret]
}

/** @type {(shared: TextHistory, step: Step) => TextHistory} */
export const applyStep = (shared, step) => {
  const result = splice(shared, step)
  if (!result) throw fail('INVALID_ARGUMENT', 'the change was made for a different text')
  return result[0]
}

/** @type {(history: TextHistory) => Exclude<SharedText, string>} */
export const toSharedText = ({ text, revision, edits, spans }) => {
  const history = JSON.stringify([revision, edits, spans])
  remember(history, { revision, edits, spans })
  return { text, history }
}

/** @type {(text: SharedText, change: TextChange) => SharedText} */
export const applyChange = (shared, { id, steps }) =>
  toSharedText(steps.reduce(applyStep, revise(shared, id)))
