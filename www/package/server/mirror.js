// Passes a room's committed state to the `mirror` hook: debounced, one call at a time, and again after a failure.
import { setTimeout as sleep } from 'node:timers/promises'
import { backoff, runHook } from './runhook.js'

/** How long a service waits for the relay before it leaves a room, in ms. */
const CATCH_UP = 5_000

export class Mirror {
  #settings
  #room
  #node
  /** When the oldest change happened that no call has received. Whether the last judge has mirrored its own is unknown. */
  #changedAt = /** @type {number | undefined} */ (performance.now())
  /** @type {Promise<void> | undefined} */ #call
  /** @type {ReturnType<typeof setTimeout> | undefined} */ #timer
  #failures = 0
  /** What the last call has received. @type {unknown} */ #state

  /** @param {import('./settings.js').Settings} settings @param {string} room @param {any} node */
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

  /** Whether the hook has stored the node's current state. Subscribers may learn of a change only in the next task. */
  get isCurrent() {
    return this.#changedAt === undefined && !this.#call && this.#state === this.#node.getState()
  }

  get isStarting() {
    const { phase, leaderId } = this.#node.status()
    return phase === 'forming' || leaderId === null
  }

  /** Whether this node is the one to call the hook, and has something new for it. */
  get isDue() {
    const { role, phase, hasState } = this.#node.status()
    return this.#changedAt !== undefined && role === 'judge' && phase === 'member' && hasState
  }

  /** Calls the hook now if that is due. Never rejects. */
  async flush() {
    while (this.#call) await this.#call
    clearTimeout(this.#timer)
    if (this.isDue) await (this.#call = this.#store())
  }

  /** Flushes before the room is left. A user may already have the acknowledgement of an action that is not applied here yet. */
  async finish() {
    await Promise.race([this.#node.read().catch(() => {}), sleep(CATCH_UP, undefined, { ref: false })])
    await this.flush()
  }

  async #store() {
    this.#changedAt = undefined
    try {
      const [state, index, version] = [this.#state = this.#node.getState(), this.#node.status().lastApplied, this.#settings.hello.version]
      await runHook(this.#settings, 'mirror', { room: this.#room, state, index, version })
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
    const delay = this.#failures > 0 ? backoff(this.#failures) : Math.min(debounce, this.#changedAt + maxDebounce - performance.now())
    // Not reset once it is due, or constant changes could postpone it for ever.
    if (delay <= 0) setImmediate(() => this.#call || this.flush())
    else this.#timer = setTimeout(() => this.flush(), delay).unref()
  }
}
