// One room of a service: seeds it, runs its node, and retries after a failure for as long as
// somebody waits.
import { setTimeout as sleep } from 'node:timers/promises'
import { backoff } from '../common/backoff.js'
import { RETRIES, runHook } from './run-hook.js'
import { NO_JUDGE, Visit } from './visit.js'

/** @import { Outcome } from './visit.js' */
/**
 * @typedef {object} RoomOwner
 * @property {() => Promise<void>} beforeSeed Rejects while the room's deletion has not been
 *   handled.
 * @property {(code: string, message: string) => void} tellGuests
 * @property {(error: Error) => void} [skip] Set by `saveRooms`, which leaves a room as it is after
 *   an error, unless users are waiting.
 */

/**
 * The relay repeats announcements at least every 8 s. After this long without one, in ms, nobody is
 * waiting.
 */
const ABANDONED = 20_000

export class ServedRoom {
  #settings
  #name
  #owner
  #needsSeed
  #stop = new AbortController()
  /** @type {Visit | undefined} */ #visit
  /**
   * Why the last attempt has failed, until the next one begins.
   * @type {any}
   */
  #failure
  #isReleasing = false
  /** When the relay has last asked for a judge. */
  announcedAt = -Infinity
  /** The relay has asked while the room was closing, so it must be opened again. */
  isWanted = false

  /**
   * @param {import('./settings.js').Settings} settings
   * @param {string} name
   * @param {boolean} isNew
   * @param {RoomOwner} owner
   */
  constructor(settings, name, isNew, owner) {
    this.#settings = settings
    this.#name = name
    this.#needsSeed = isNew
    this.#owner = owner
    /**
     * Resolves when the room is closed: with what its judge has done, or with whether the service
     * has failed.
     */
    this.closed = this.#run()
  }

  /** Users are waiting for a judge. */
  announce() {
    this.announcedAt = performance.now()
    this.isWanted = this.#stop.signal.aborted
    this.#tellGuests()
  }

  /**
   * Leaves an idle room, whether or not its hooks succeed. The relay opens it again for what is
   * left. Resolves with `false` if a long effect keeps it open: the relay repeats its request for as
   * long as the room is empty.
   */
  async release() {
    if (this.#isReleasing) return false
    const { announcedAt } = this
    this.#isReleasing = true
    const isFinished = await Promise.race([this.#visit?.finish(true), this.closed.catch(() => {})])
    this.#isReleasing = false
    if (isFinished === false) return false
    // Unless the relay has asked for a judge meanwhile.
    if (announcedAt === this.announcedAt) this.#stop.abort()
    return true
  }

  /** Begins to save the state without waiting for a pause. Returns whether it can. */
  save() {
    return this.#visit?.save() ?? false
  }

  async close() {
    await this.#visit?.finish(false)
    this.#stop.abort()
    await this.closed
  }

  get #skip() {
    return this.announcedAt === -Infinity ? this.#owner.skip : undefined
  }

  /** The error itself may name what users must not see. */
  #tellGuests() {
    if (!this.#failure) return
    const { code } = this.#failure
    this.#owner.tellGuests(
      code === 'MIGRATION_FAILED' ? code : 'NO_JUDGE',
      `${NO_JUDGE} (${code}), and performs wait until it can: see the server's log`,
    )
  }

  /** @returns {Promise<Outcome | { hasFailed: boolean } | undefined>} */
  async #run() {
    const { signal } = this.#stop
    for (let failures = 1; !signal.aborted; failures++) {
      try {
        this.#failure = undefined
        return await this.#serve()
      } catch (/** @type {any} */ error) {
        if (error.code === 'CRASHED') throw error
        if (error.code === 'ROOM_DELETED') return undefined
        if (this.#skip) return void this.#skip(error)
        this.#settings.report((this.#failure = error), this.#name)
        const isAbandoned = () => performance.now() - this.announcedAt > ABANDONED
        if (isAbandoned()) break
        this.#tellGuests()
        await sleep(backoff(RETRIES, failures), undefined, { signal }).catch(() => {})
        if (isAbandoned()) break
      }
    }
    return { hasFailed: true }
  }

  /**
   * Runs a node until the room is released or the node stops.
   * @returns {Promise<Outcome | undefined>}
   */
  async #serve() {
    const settings = this.#settings
    const { signal } = this.#stop
    if (this.#needsSeed && settings.seed) await this.#owner.beforeSeed()
    const context = { room: this.#name, ...settings.sealerOf(this.#name) }
    let seeded = this.#needsSeed ? { state: await runHook(settings, 'seed', context) } : undefined
    if (signal.aborted) return undefined
    this.#needsSeed = false
    // The log can also turn out to be empty later, such as after a reset. Founding it without a
    // fresh seed would make `mirror` overwrite the app's data.
    const found = () => {
      this.#needsSeed = !seeded && Boolean(settings.seed)
      if (this.#needsSeed) throw new Error('the room needs its seed')
      return seeded?.state
    }
    const visit = (this.#visit = new Visit(settings, this.#name, found, () => !this.#skip))
    const { node } = visit
    node.subscribe(() => (seeded &&= node.status().hasState ? undefined : seeded))
    try {
      await Promise.race([visit.ended, new Promise((resolve) => (signal.onabort = resolve))])
      if (signal.aborted) return visit.outcome()
    } catch (error) {
      if (!this.#needsSeed) throw error
    } finally {
      this.#visit = undefined
      await node.close()
    }
    return this.#serve()
  }
}
