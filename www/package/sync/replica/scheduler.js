// Decides when a store is compared with its node. The timing can delay a change, but never keeps it
// from being shown.
//
// Reading the node's provisional state reduces the pending actions again. So while the app keeps
// dispatching, as in a drag, its own actions cause no comparison until the newest one commits, or
// until commits stall.
import { hostOf, progressOf } from '../../common/host-of.js'
import { withoutCopy } from '../../common/listeners.js'
import { afterThis } from '../../common/schedule.js'

/** @import { AnyNode } from '../../api/context.js' */

/**
 * How long to wait for a remote action to commit before showing it anyway, in ms. Only the commit
 * tells the store who performed the action.
 */
const COMMIT_DELAY = 50

export class Scheduler {
  #node
  #compare
  /**
   * The promises of the store's own actions that are not committed yet.
   * @type {Set<Promise<unknown>>}
   */
  pending = new Set()
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #timer
  /**
   * Removes the `provisional` listener. While that listener exists, the node computes its
   * provisional state after each action.
   * @type {(() => void) | undefined}
   */
  #unwatch
  /**
   * True if the latest commit is the store's own action, and newer ones are still pending. Such a
   * commit causes no comparison.
   */
  #isSuperseded = false
  #isQueued = false
  /** @type {Promise<unknown> | undefined} */
  #newest

  /**
   * @param {AnyNode} node
   * @param {() => void} compare
   * @param {() => void} compareCommitted Called once for all commits of a turn.
   */
  constructor(node, compare, compareCommitted) {
    this.#node = node
    this.#compare = compare
    node.subscribe(() => {
      if (!this.#isSuperseded && !this.#isQueued) {
        this.#isQueued = true
        afterThis(() => {
          this.#isQueued = false
          hostOf(node)?.pace(compareCommitted)
        })
      }
      this.#isSuperseded = false
    })
    this.reset()
  }

  /**
   * Returns whether a commit is one of the store's own actions.
   * @param {Promise<unknown> | undefined} perform
   */
  commit(perform) {
    const isOwn = perform !== undefined && this.pending.delete(perform)
    this.#isSuperseded = isOwn && this.pending.size > 0
    return isOwn
  }

  /** The store is about to send an action. */
  pause() {
    this.#unwatch?.()
    this.#unwatch = undefined
    this.#postpone()
  }

  /**
   * @param {Promise<unknown>} perform An action that the store already shows.
   * @param {boolean} [isFolded] Whether the action was folded into the previous one, and replaces
   *   it.
   */
  track(perform, isFolded) {
    if (isFolded && this.#newest) this.pending.delete(this.#newest)
    this.#newest = perform
    const settle = () => {
      this.pending.delete(perform)
      if (this.#timer) this.#postpone()
    }
    this.pending.add(perform)
    perform.then(settle, settle)
  }

  /** Called at the start of a comparison. Stops the timer until the node's state changes again. */
  reset() {
    this.cancel()
    this.#unwatch ??= this.#node.on(
      'provisional',
      withoutCopy(() => {
        // The node has more pending performs than the store has sent, for example after an undo.
        // The user expects to see the result of such a perform at once.
        const isLocal = progressOf(this.#node).pending > this.pending.size
        if (!this.#timer && !this.#isQueued) this.#postpone(isLocal ? 0 : undefined)
      }),
    )
  }

  cancel() {
    if (this.#timer) clearTimeout(this.#timer)
    this.#timer = undefined
  }

  /**
   * A long queue is slow to commit and costly to reduce again, so each action adds a millisecond.
   */
  #postpone(delay = COMMIT_DELAY + this.pending.size) {
    this.cancel()
    this.#timer = setTimeout(this.#compare, delay)
  }
}
