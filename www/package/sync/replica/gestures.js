// Folds the changes of a gesture, such as a drag or typing in one text, while they wait to be sent.
//
// The node decides whether two changes can be folded into one: it calls `combine` only for its
// newest pending perform, and only if that perform cannot have been sent yet
// (src/client/latest.rs).

/** @import { Action } from '../data/values.js' */
/**
 * @typedef {object} PendingChange
 * @property {Action} change
 * @property {(committed?: Action) => void} [settle] Removed once it has been called.
 * @property {PendingChange} [foldedInto] The earlier change that this one was folded into. That
 *   change is settled for both.
 */
/**
 * @typedef {object} Folding How a change of a gesture is performed.
 * @property {string} latest
 * @property {(earlier: any[]) => [Action] | null} combine
 * @property {() => boolean} isFolded
 */

export class Gesture {
  /** @type {PendingChange | undefined} */
  #newest
  /**
   * The change that is being performed. It is kept here, because the node keeps each `combine`
   * until the gesture is committed, and that must not retain the data of every move.
   * @type {{ pending: PendingChange, fold: (earlier: Action) => PendingChange | undefined } | undefined}
   */
  #current

  /** @param {string} latest The option `latest` for the gesture's performs. */
  constructor(latest) {
    this.latest = latest
  }

  /**
   * @param {PendingChange} pending
   * @param {(earlier: Action) => PendingChange | undefined} fold Combines the earlier change and
   *   this one into a single change.
   * @param {(folding: Folding) => Promise<unknown>} perform
   */
  send(pending, fold, perform) {
    const first = this.#newest?.foldedInto ?? this.#newest
    this.#newest = pending
    this.#current = { pending, fold }
    const sending = perform({
      latest: this.latest,
      combine: ([earlier]) => (first ? this.#combine(first, pending, earlier) : null),
      isFolded: () => pending.foldedInto !== undefined,
    })
    this.#current = undefined
    return sending
  }

  /** @type {(first: PendingChange, pending: PendingChange, earlier: Action) => [Action] | null} */
  #combine(first, pending, earlier) {
    const folded = this.#current?.pending === pending && this.#current.fold(earlier)
    if (!folded) return null
    Object.assign(first.change, folded.change, { label: earlier.label })
    first.settle = folded.settle
    pending.change.edits = []
    pending.settle = undefined
    pending.foldedInto = first
    return [first.change]
  }
}

/** This many changes of the same data, each within this many ms of the last, look like a drag. */
const [DRAG_CHANGES, DRAG_PAUSE] = [30, 100]

/**
 * For development. Returns a function to call with each change outside a gesture.
 * @type {(warn: (message: string, topic: string) => void) => (change: Action) => void}
 */
export const watchForDrags = (warn) => {
  let run = { paths: new Set(), count: 0, time: 0 }
  return ({ label, edits = [] }) => {
    const paths = /** @type {any[]} */ (edits)
      .filter(({ op, value }) => op !== 'splice' && op !== 'text' && typeof value !== 'string')
      .map(({ path }) => JSON.stringify(path.slice(0, 2)))
    const time = performance.now()
    const continues = time - run.time < DRAG_PAUSE && paths.some((path) => run.paths.has(path))
    run = { paths: new Set(paths), count: continues ? run.count + 1 : 1, time }
    if (run.count === DRAG_CHANGES)
      warn(
        `${label} has changed the same data ${DRAG_CHANGES} times in quick succession, and each change is stored. If this is a drag, call the store's \`gesture()\` when it starts`,
        'gesture',
      )
  }
}
