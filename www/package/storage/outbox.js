// Stores the performs that a page makes before it can send anything. recovery.js completes them in the next page.
// They go to localStorage, because a page that closes at once has no time to open IndexedDB.
import { drawSecret } from '../common/channel.js'

/** @typedef {{ name: string, json: string, expires: number, latest?: string | number }} OutboxPerform */
/** @typedef {{ user: string | null, version: number, performs: OutboxPerform[] }} OutboxRecord */

export class Outbox {
  /** By ticket. Unset once the node has begun to send. @type {Map<number, OutboxPerform> | undefined} */
  #performs = new Map()
  #key
  /** Releases the lock that tells other pages that this one is alive. @type {((value?: unknown) => void) | undefined} */
  #release
  #isDirty = false

  /**
   * @param {any} options The node's options.
   * @param {() => string | undefined} token Returns the channel's current token.
   */
  constructor(options, token) {
    const { cluster, channel } = options
    this.options = options
    this.token = token
    this.prefix = `conflux:outbox:${JSON.stringify([cluster, channel.channel, channel.url, channel.room])}`
    this.#key = this.prefix + drawSecret()
  }

  /** The `offline` name or the token's `sub`. Empty in an app without users; `null` if unknown. @returns {string | null} */
  get user() {
    const { offline, channel } = this.options
    if (typeof offline === 'string') return offline
    try {
      return channel.token ? JSON.parse(atob(String(this.token()).split('.')[1].replace(/-/g, '+').replace(/_/g, '/'))).sub ?? null : ''
    } catch {
      return null
    }
  }

  /** The storage keys of this cluster's other pages. */
  keys() {
    return Object.keys(localStorage).filter((key) => key.startsWith(this.prefix) && key !== this.#key)
  }

  clear() {
    for (const key of this.keys()) localStorage.removeItem(key)
  }

  /** @param {number} ticket @param {OutboxPerform} perform */
  add(ticket, perform) {
    if (this.#performs?.set(ticket, perform)) this.#schedule()
  }

  /** @param {number} ticket */
  delete(ticket) {
    if (this.#performs?.delete(ticket)) this.#schedule()
  }

  /** Must be called before the first perform is sent, or the next page could repeat it. */
  end() {
    this.#performs = undefined
    this.#write()
  }

  /** Writes after the core's turn, so that a page that can send stores nothing. */
  #schedule() {
    if (!this.#isDirty) queueMicrotask(this.#write)
    this.#isDirty = true
  }

  #write = () => {
    this.#isDirty = false
    const performs = [...this.#performs?.values() ?? []]
    try {
      if (performs.length === 0) {
        if (this.#release) localStorage.removeItem(this.#key)
        removeEventListener('pagehide', this.#write)
        this.#release = void this.#release?.()
        return
      }
      if (!this.#release) {
        const released = new Promise((resolve) => (this.#release = resolve))
        navigator.locks.request(this.#key, () => released).catch(() => {})
        // The token may have arrived by then.
        addEventListener('pagehide', this.#write)
      }
      localStorage.setItem(this.#key, JSON.stringify({ user: this.user, version: this.options.version ?? 1, performs }))
    } catch (error) {
      // Over quota. The previous record may list performs that have been rejected since.
      localStorage.removeItem(this.#key)
      console.warn(`conflux: cannot store unsent performs: ${error}`)
    }
  }
}
