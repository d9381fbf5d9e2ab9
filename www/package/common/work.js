// Counts the work of the merge engine, so that a room's judge can refuse a change that would hold its
// thread. The count does not depend on the machine or its load. Reducers run without a budget, so a
// stored change always replays.
//
// Code calls `spend` before each step whose cost depends on the document. A unit is about 10 ns, or one
// character that is hashed. `cargo xtask bench costly` checks the weights.
import { fail } from './errors.js'

/** What any change may spend, such as a thousand replacements in a text. */
const BASE = 24e6
/** What it may spend besides, for each of its own characters and for each byte of the document. */
const [PER_CHANGE, PER_DOCUMENT] = [16, 2]
/** The characters of a text that are copied in one unit. */
export const COPIED = 16

/** Global, because a server can run the reducer of another entry, which bundles its own copy. */
const meter = /* @__PURE__ */ (() => {
  const shared = /** @type {Record<symbol, { left: number, spare?: number }>} */ (globalThis)
  return (shared[Symbol.for('conflux.work')] ??= { left: Infinity })
})()

const tooMuchWork = () =>
  fail(
    'TOO_LARGE',
    'this change takes too much work: split it, or give the items of nested lists an `id`',
  )

/** @param {number} units Throws `TOO_LARGE` if they exceed the budget. */
export const spend = (units) => {
  if ((meter.left -= units) < 0) throw tooMuchWork()
}

/**
 * Adds the budget for characters that a change has left out by a short form, up to that of the longest change.
 * @param {number} characters
 */
export const allowFor = (characters) => {
  meter.left += PER_CHANGE * Math.min(characters, meter.spare ?? 0)
  meter.spare = 0
}

/** Whether the running step has used up its budget. */
export const isOverBudget = () => meter.left < 0

/**
 * Runs a step with the budget for a change and a document of these sizes. No change is longer than `most`.
 * @type {<T>(sizes: { change: number, document: number, most?: number }, step: () => T) => T}
 */
export const withBudget = ({ change, document, most = 0 }, step) => {
  const outer = meter.left
  meter.spare = Math.max(0, most - change)
  meter.left = BASE + PER_CHANGE * change + PER_DOCUMENT * document
  try {
    return step()
  } finally {
    meter.left = outer
  }
}
