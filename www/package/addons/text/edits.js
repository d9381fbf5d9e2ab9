// Edits of a shared text: creating and combining them, and fitting them to the current text.
import { fail } from '../../common/errors.js'
import { COPIED, spend } from '../../common/work.js'
import { align, carryOver, commonLength, splitsPair } from './align.js'
import { applyStep, revise, splice } from './spans.js'

/** @import { SharedText, TextChange, TextEdit } from '../../types/text.js' */
/** @import { Step, TextHistory } from './spans.js' */
/** @typedef {TextEdit['steps'][number]} EditStep */

/** How many characters on each side locate a step whose baseline is lost. */
export const CONTEXT = 24
/** Stands for both ends of a text in a context. */
const EDGE = '\n\n\n\n'
/** How many characters must match before a step deletes anything. */
const MIN_MATCH = 8
/** These two limit the work that one perform can cause. */
const MAX_DISTANCE = 20_000
export const MAX_STEPS = 100
/** A longer step is not added to an earlier edit. */
const MAX_COMBINED = 1000

/** @type {(text: string, at: number, end: number, insert: string) => EditStep} */
export const stepIn = (text, at, end, insert) => ({
  length: text.length,
  at,
  remove: text.slice(at, end),
  insert,
  before: (EDGE + text.slice(Math.max(0, at - CONTEXT), at)).slice(-CONTEXT),
  after: (text.slice(end, end + CONTEXT) + EDGE).slice(0, CONTEXT),
})

/**
 * The replacement that turns one text into another. The caret after the input tells which of two
 * equal characters is new.
 * @type {(from: string, to: string, caret?: number) => EditStep}
 */
export const diff = (from, to, caret = to.length) => {
  const shorter = Math.min(from.length, to.length)
  const afterCaret = commonLength(from, to, Math.min(shorter, to.length - caret), true)
  let start = commonLength(from, to, shorter - afterCaret)
  if (splitsPair(from, start)) start--
  let tail = commonLength(from, to, shorter - start, true)
  if (splitsPair(from, from.length - tail)) tail--
  return stepIn(from, start, from.length - tail, to.slice(start, to.length - tail))
}

export const newId = () => Math.random().toString(36).slice(2, 10)

/**
 * The id of the edit that reverses this one: `id`, `id.1`, `id.2`, and so on.
 * @param {string} id
 */
export const nextId = (id) => {
  const [root, number = 0] = id.split('.')
  return `${root}.${+number + 1}`
}

/** @param {string} id */
export const previousId = (id) => {
  const [root, number] = id.split('.')
  return +number > 1 ? `${root}.${+number - 1}` : root
}

/** @type {(...steps: EditStep[]) => TextEdit} */
export const editOf = (...steps) => ({ id: newId(), steps })

/** @type {(from: string, to: string) => TextEdit} */
export const createEdit = (from, to) => editOf(diff(from, to))

/** @param {string} text */
const codesOf = (text) => {
  const codes = new Uint16Array(text.length)
  for (let i = 0; i < codes.length; i++) codes[i] = text.charCodeAt(i)
  return codes
}

/**
 * For each index, how many codes from there on equal the first `max`. This is the Z algorithm,
 * which takes linear time even if the text repeats itself.
 * @type {(codes: Uint16Array, max: number) => Uint8Array}
 */
const prefixLengths = (codes, max) => {
  const lengths = new Uint8Array(codes.length + 1)
  // The match from `start` to `end` reaches furthest, and repeats indexes that are known already.
  for (let i = 1, start = 0, end = 0; i < codes.length; i++) {
    let n = i < end ? Math.min(lengths[i - start], end - i) : 0
    while (n < max && i + n < codes.length && codes[n] === codes[i + n]) n++
    lengths[i] = n
    if (i + n > end) {
      start = i
      end = i + n
    }
  }
  return lengths
}

/**
 * Finds the offset whose surroundings match a step best, nearest first, and says whether the text
 * to remove is there.
 * @type {(text: string, step: EditStep) => [at: number, isFound: boolean]}
 */
export const match = (text, { at, remove, before, after }) => {
  const origin = Math.min(at, text.length)
  const distance = Math.min(text.length + 1, MAX_DISTANCE)
  const first = Math.max(0, origin - distance - CONTEXT)
  const nearby = (EDGE + text + EDGE).slice(first, EDGE.length + origin + distance + CONTEXT)
  spend(5 * nearby.length + text.length / COPIED)
  const [previous, next] = [before.slice(-CONTEXT), (remove + after).slice(0, CONTEXT)]
  const left = prefixLengths(codesOf(nearby + previous).reverse(), previous.length).reverse()
  const right = prefixLengths(codesOf(next + nearby), next.length).subarray(next.length)
  let [best, most] = [0, -1]
  for (let i = 0; i < 2 * distance; i++) {
    const offset = origin + ((i % 2 ? ~i : i) >> 1)
    if (offset < 0 || offset > text.length || splitsPair(text, offset)) continue
    const index = EDGE.length + offset - first
    const score = left[index] + right[index]
    if (score > most) [best, most] = [offset, score]
  }
  return [best, most >= MIN_MATCH && text.startsWith(remove, best)]
}

/**
 * The text after a step, if the step was made for this one.
 * @type {(text: string, step: Omit<EditStep, 'before' | 'after'>) => string | undefined}
 */
const stepped = (text, { length, at, remove, insert }) =>
  text.length === length && at <= length && text.startsWith(remove, at)
    ? text.slice(0, at) + insert + text.slice(at + remove.length)
    : undefined

/**
 * Adds the text that an edit's author saw, given the text after the edit.
 * @type {(edit: TextEdit, result: string) => TextEdit}
 */
export const withBase = (edit, result) => {
  /** @type {string | undefined} */
  let base = edit.base
  if (base !== undefined) return edit
  base = result
  for (const { length, at, remove, insert } of [...edit.steps].reverse()) {
    // A remote edit between two steps makes this fail.
    base = stepped(base, {
      length: length - remove.length + insert.length,
      at,
      remove: insert,
      insert: remove,
    })
    if (base === undefined) return edit
  }
  return { ...edit, base }
}

/**
 * A step in the text as it is now, as part of its newest revision.
 * @type {(shared: TextHistory, at: number, remove: string, insert: string) => Step}
 */
const currentStep = ({ revision, text: { length } }, at, remove, insert) => {
  return { revision: revision - 1, seen: [], length, at, remove, insert }
}

/**
 * Places steps by comparing the text that their author saw with the current one. Returns the
 * result, its steps, and the given steps from the first that was made for another text.
 * @type {(
 *   shared: TextHistory,
 *   base: string,
 *   given: EditStep[],
 * ) => [TextHistory, Step[], EditStep[]]}
 */
const placeByBase = (shared, base, given) => {
  /** @type {Step[]} */
  const steps = []
  let runs = align(base, shared.text)
  for (const [index, step] of given.entries()) {
    const next = stepped(base, step)
    if (next === undefined) return [shared, steps, given.slice(index)]
    const [nextRuns, replacements] = carryOver(runs, {
      at: step.at,
      end: step.at + step.remove.length,
      insert: step.insert,
    })
    spend(((1 + replacements.length) * (base.length + shared.text.length)) / COPIED)
    ;[base, runs] = [next, nextRuns]
    for (const { at, end, insert } of replacements) {
      const placed = currentStep(shared, at, shared.text.slice(at, end), insert)
      shared = applyStep(shared, placed)
      steps.push(placed)
    }
  }
  return [shared, steps, []]
}

export const textConflict = () => fail('TEXT_CONFLICT', 'Somebody else has changed this text.')

/**
 * Fits an edit, whose shape has been checked, to the current text.
 * @type {(text: SharedText, edit: TextEdit) => TextChange}
 */
export const placeEdit = (text, edit) => {
  let shared = revise(text, edit.id)
  const [first] = edit.steps
  let isApproximate =
    typeof edit.base === 'string' &&
    first?.view !== undefined &&
    !splice(shared, { ...first, ...first.view })
  const [placedText, placed, rest] = isApproximate
    ? placeByBase(shared, edit.base ?? '', edit.steps)
    : [shared, [], edit.steps]
  shared = placedText
  const steps = rest.map((given) => {
    // What a user has typed is always kept. Other edits must find the text that they replace.
    const { view: typed, length, at, remove, insert } = given
    let step = typed && { revision: typed.revision, seen: typed.seen, length, at, remove, insert }
    const result = step && splice(shared, step)?.[0]
    if (!step || !result) {
      const [at, isFound] = match(shared.text, given)
      if (typed) isApproximate = true
      else if (remove && !isFound) throw textConflict()
      step = currentStep(shared, at, isFound ? remove : '', insert)
    }
    shared = result ?? applyStep(shared, step)
    return step
  })
  return { id: edit.id, steps: [...placed, ...steps], isApproximate }
}

/**
 * One edit with the effect of both, or `null` if they should stay apart.
 * @type {(earlier: TextEdit, later: TextEdit) => TextEdit | null}
 */
export const combineEdits = (earlier, { steps: [b] }) => {
  const { id, steps } = earlier
  const a = steps[steps.length - 1]
  // The earlier edit may have been rejected locally, and two pastes may exceed the size limit
  // together.
  if (
    !b.view?.seen.includes(id) ||
    steps.length >= MAX_STEPS ||
    b.insert.length + b.remove.length > MAX_COMBINED
  )
    return null
  // Where `b` starts and ends, from the start of what `a` has inserted.
  const [start, end] = [b.at - a.at, b.at + b.remove.length - a.at]
  const { length } = a.insert
  const isSameBaseline =
    a.view?.revision === b.view.revision &&
    b.view.seen.every((other) => other === id || a.view?.seen.includes(other)) &&
    a.length + length - a.remove.length === b.length
  if (!isSameBaseline || start > length || end < 0) return { ...earlier, steps: [...steps, b] }
  return {
    ...earlier,
    steps: [
      ...steps.slice(0, -1),
      {
        ...(start < 0 ? b : a),
        view: a.view,
        length: a.length,
        remove: b.remove.slice(0, Math.max(0, -start)) + a.remove + b.remove.slice(length - start),
        insert: a.insert.slice(0, Math.max(0, start)) + b.insert + a.insert.slice(end),
        after: (end > length ? b : a).after,
      },
    ],
  }
}
