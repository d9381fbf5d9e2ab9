// Limits how often a long queue of optimistic performs is replayed.
//
// Showing a remote action runs all pending performs again. If a page reconnects with hundreds of
// them while another user drags, that takes longer than the gap between two actions, and the page
// never gets to send its queue. So remote actions are shown in batches until the queue is short.
// This delays only events: `getProvisionalState()` is always current.

/** @import { Status } from '../types/index.js' */

/** Up to so many performs are replayed for every remote action. */
const SHORT_QUEUE = 32
/** The time between two batches, in ms for each pending perform. */
const DELAY = 2

export class ReplayPacer {
  /** At least as many as the pending performs that have run optimistically. */
  predictions = 0
  #hadState = false
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #timer
  /** @type {Set<() => void>} */
  #tasks = new Set()

  /**
   * Called after each turn of the core.
   * @param {() => Pick<Status, 'pending' | 'connected' | 'hasState'>} status
   */
  update(status) {
    if (this.predictions <= SHORT_QUEUE) return
    const { pending, connected, hasState } = status()
    this.predictions = Math.min(this.predictions, pending)
    const isCatchingUp = connected && this.#hadState && this.predictions > SHORT_QUEUE
    this.#hadState = hasState
    if (isCatchingUp) this.#timer ??= setTimeout(() => this.#release(), DELAY * this.predictions)
    else this.#release()
  }

  /** @param {() => void} task Reads the provisional state. It runs now, or with the next batch. */
  run(task) {
    if (this.#timer) this.#tasks.add(task)
    else task()
  }

  cancel() {
    clearTimeout(this.#timer)
    this.#timer = undefined
  }

  #release() {
    this.cancel()
    for (const task of this.#tasks) queueMicrotask(task)
    this.#tasks.clear()
  }
}
