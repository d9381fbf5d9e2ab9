// One room of a service: seeds it, runs its node, and retries after a failure.
import { setTimeout as sleep } from 'node:timers/promises'
import { fail } from '../common/errors.js'
import { Mirror } from './mirror.js'
import { backoff, runHook } from './runhook.js'

/** The relay repeats announcements at least every 8 s. After this long without one, in ms, nobody is waiting. */
const ABANDONED = 20_000
/** Errors from which a node recovers by itself. After any other, it is replaced. */
const TRANSIENT = ['RELAY', 'UNAUTHORIZED', 'FORBIDDEN', 'EXPIRED', 'ROOM_ROLLED_BACK']

/** In a new room, a judge is ready before it has committed the first state. @param {any} node */
const whenLoaded = async (node) => {
  await node.ready
  if (node.status().hasState) return
  await new Promise((resolve) => node.on('status', (/** @type {any} */ { hasState }) => hasState && resolve(undefined)))
}

export class ServedRoom {
  #settings
  #name
  #needsSeed
  #stop = new AbortController()
  /** @type {Mirror | undefined} */ #mirror
  announcedAt = performance.now()

  /** @param {import('./settings.js').Settings} settings @param {string} name @param {boolean} isNew */
  constructor(settings, name, isNew) {
    this.#settings = settings
    this.#name = name
    this.#needsSeed = isNew
    /** Resolves when the room is closed, with the index up to which it is mirrored, if it is. */
    this.closed = this.#run()
  }

  /** Leaves an idle room, unless its state cannot be mirrored yet. */
  async release() {
    const { announcedAt } = this
    await this.#mirror?.finish()
    // The relay has asked for a judge meanwhile.
    if (announcedAt !== this.announcedAt) return
    // A node that has just joined may be about to judge, and would then mirror.
    const isStarting = this.#mirror?.isStarting && performance.now() - this.announcedAt < ABANDONED
    if (!isStarting && !this.#mirror?.isDue) this.#stop.abort()
  }

  async close() {
    await this.#mirror?.finish()
    this.#stop.abort()
    await this.closed
  }

  async #run() {
    const { signal } = this.#stop
    for (let failures = 1; !signal.aborted; failures++) {
      try {
        return await this.#serve()
      } catch (/** @type {any} */ error) {
        if (error.code === 'CRASHED') throw error
        this.#settings.report(error, this.#name)
        await sleep(backoff(failures), undefined, { signal }).catch(() => {})
        if (performance.now() - this.announcedAt > ABANDONED) break
      }
    }
    return undefined
  }

  /** Runs a node until the room is released or the node stops. @returns {Promise<number | undefined>} */
  async #serve() {
    const settings = this.#settings
    const room = this.#name
    const { signal } = this.#stop
    let seeded = this.#needsSeed ? { state: await runHook(settings, 'seed', { room }) } : undefined
    if (signal.aborted) return undefined
    this.#needsSeed = false
    // The log can also turn out to be empty later, such as after a deletion. Founding it without a fresh seed would
    // make `mirror` overwrite the app's data.
    const node = settings.join(room, () => {
      this.#needsSeed = !seeded && Boolean(settings.seed)
      if (this.#needsSeed) throw new Error('the room needs its seed')
      return seeded?.state
    })
    node.subscribe(() => (seeded &&= node.status().hasState ? undefined : seeded))
    const mirror = this.#mirror = settings.mirror && new Mirror(settings, room, node)
    try {
      await this.#watch(node)
      return mirror?.isCurrent ? node.status().lastApplied : undefined
    } catch (error) {
      if (!this.#needsSeed) throw error
    } finally {
      this.#mirror = undefined
      await node.close()
    }
    return this.#serve()
  }

  /** Resolves when the room is released, and rejects when its node cannot judge any more. @param {any} node */
  #watch(node) {
    const report = (/** @type {Error} */ error) => this.#settings.report(error, this.#name)
    return new Promise((resolve, reject) => {
      this.#stop.signal.onabort = resolve
      node.on('outdated', (/** @type {number} */ version) => reject(fail('OUTDATED', `the room has app version ${version}: update this service`)))
      node.on('error', (/** @type {any} */ error) => (TRANSIENT.includes(error.code) ? report(error) : reject(error)))
      node.on('divergence', (/** @type {any} */ { code, message }) => report(fail(code, message)))
      whenLoaded(node).then(() => runHook(this.#settings, 'onOpen', { room: this.#name, node }), () => {}).catch(report)
    })
  }
}
