// Passes a room's committed state to the `mirror` hook: debounced, one call at a time, and again
// after a failure.
import { backoff } from '../common/backoff.js'
import { RETRIES, runHook } from './run-hook.js'

/** @import { AnyNode } from '../api/context.js' */

export class Mirror {
  #settings
  #room
  #node
  /**
   * When the oldest change happened that no call has received. Whether the last judge has mirrored
   * its own is unknown.
   */
  #changedAt = /** @type {number | undefined} */ (performance.now())
  /** @type {Promise<void> | undefined} */ #call
  /** @type {ReturnType<typeof setTimeout> | undefined} */ #timer
  #failures = 0
  /** What the room's earlier logs add to an index. */
  #offset = 0
  /**
   * The index that was mirrored before this node joined, until it has been compared.
   * @type {number | undefined}
   */
  #mirrored
  #isStopped = false
  /**
   * What the last call has received.
   * @type {unknown}
   */
  #state

  /**
   * @param {import('./settings.js').Settings} settings
   * @param {string} room
   * @param {AnyNode} node
   */
  constructor(settings, room, node) {
    this.#settings = settings
    this.#room = room
    this.#node = node
    node.subscribe(() => {
      this.#changedAt ??= performance.now()
      if (this.#failures === 0) this.#schedule()
    })
    node.on('status', () => this.#schedule())
  }

  /**
   * The relay has greeted the node. Only the greeting of a service's node describes the room.
   * @param {{ offset: number, mirrored?: number }} [room]
   */
  resume({ offset = 0, mirrored } = { offset: 0 }) {
    if (offset !== this.#offset) this.#changedAt ??= performance.now()
    if (offset !== this.#offset || this.#state === undefined) this.#mirrored = mirrored ?? undefined
    this.#offset = offset
    this.#schedule()
  }

  /** The node's state cannot be trusted any more. */
  stop() {
    this.#isStopped = true
  }

  /**
   * Whether the hook has stored the node's current state. Subscribers may learn of a change only in
   * the next task.
   */
  get isCurrent() {
    return this.#changedAt === undefined && !this.#call && this.#state === this.#node.getState()
  }

  /** Whether this node is the one to call the hook, and has something new for it. */
  get isDue() {
    const { role, phase, hasState } = this.#node.status()
    return (
      this.#changedAt !== undefined &&
      !this.#isStopped &&
      role === 'judge' &&
      phase === 'member' &&
      hasState
    )
  }

  /** Calls the hook now if that is due. Never rejects. */
  async flush() {
    while (this.#call) await this.#call
    clearTimeout(this.#timer)
    if (this.isDue) await (this.#call = this.#store())
  }

  async #store() {
    this.#changedAt = undefined
    try {
      const [state, applied] = [
        (this.#state = this.#node.getState()),
        this.#node.status().lastApplied,
      ]
      // One more entry has made this node the judge.
      const isMirrored = applied - 1 === this.#mirrored
      const context = {
        room: this.#room,
        state: this.#settings.toMirrored?.(state) ?? state,
        index: this.#offset + applied,
        version: this.#settings.hello.version,
      }
      await (isMirrored || runHook(this.#settings, 'mirror', context))
      this.#failures = 0
    } catch (/** @type {any} */ error) {
      this.#failures += 1
      this.#changedAt ??= performance.now()
      this.#settings.report(error, this.#room)
    }
    this.#call = undefined
    this.#schedule()
  }

  #schedule() {
    clearTimeout(this.#timer)
    if (this.#changedAt === undefined || this.#call) return
    const { debounce, maxDebounce } = this.#settings
    const delay =
      this.#failures > 0
        ? backoff(RETRIES, this.#failures)
        : Math.min(debounce, this.#changedAt + maxDebounce - performance.now())
    // Not reset once it is due, or constant changes could postpone it for ever.
    if (delay <= 0) setImmediate(() => this.#call || this.flush())
    else this.#timer = setTimeout(() => this.flush(), delay).unref()
  }
}
