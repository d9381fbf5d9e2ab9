// Stores the performs that a page makes before it can send anything. recovery.js completes them in the next page.
// They go to localStorage, because a page that closes at once has no time to open IndexedDB.
import { drawSecret } from '../common/channel.js'
import { jobs } from '../common/finishing.js'

/** @typedef {{ name: string, json: string, time: number, expires: number, latest?: string | number }} OutboxPerform */
/** @typedef {{ user: string | null, version: number, performs: OutboxPerform[] }} OutboxRecord */

export class Outbox {
  /** By ticket. Unset once nothing may be stored any more. @type {Map<number, OutboxPerform> | undefined} */
  #performs = new Map()
  #key
  /** Releases the lock that tells other pages that this one is alive. @type {((value?: unknown) => void) | undefined} */
  #release
  #isDirty = false
  #isStored = false
  #logouts = jobs().logouts
  /** The first known user. @type {string | null} */
  #owner = null
  /** The last result of `keys()`, which is called whenever a record appears or disappears. @type {string[]} */
  #others = []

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
    return (this.#others = Object.keys(localStorage).filter((key) => key.startsWith(this.prefix) && key !== this.#key))
  }

  /**
   * The storage key of a timestamp: when another page took a record or, with `perform`, this user last used its `latest` key.
   * @param {string} key @param {OutboxPerform} [perform]
   */
  mark(key, perform) {
    return `conflux:mark:${JSON.stringify([key, perform && [this.user, perform.name, perform.latest]])}`
  }

  clear() {
    for (const key of this.keys()) localStorage.removeItem(key)
  }

  /** @param {number} ticket @param {OutboxPerform} perform */
  add(ticket, perform) {
    if (this.#performs && (this.#owner ??= this.user) === this.user) {
      this.#performs.set(ticket, perform)
      this.#schedule()
    }
    this.#supersede(perform)
  }

  /** Keeps other pages from recovering an older value. */
  #supersede = (/** @type {OutboxPerform} */ perform) => {
    try {
      if (perform.latest !== undefined) for (const key of this.#others) localStorage[this.mark(key, perform)] = perform.time
    } catch {
      // Over quota. Only this page knows of its newer value.
    }
  }

  /** @param {number} ticket */
  delete(ticket) {
    if (this.#performs?.delete(ticket)) this.#schedule()
  }

  /** Must be called before the first perform is sent, or the next page could repeat it. Truthy if one already took the record. */
  end() {
    // The user may have been unknown until now.
    this.#performs?.forEach(this.#supersede)
    this.#performs = undefined
    this.#write()
    return localStorage[this.mark(this.#key)]
  }

  /** Writes after the core's turn, so that a page that can send stores nothing. */
  #schedule() {
    if (!this.#isDirty) queueMicrotask(this.#write)
    this.#isDirty = true
  }

  #write = () => {
    this.#isDirty = false
    // A record that was taken or deleted must not come back.
    if (this.#logouts !== jobs().logouts || (this.#isStored && !localStorage[this.#key])) this.#performs = undefined
    this.#isStored = false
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
        const lock = () => navigator.locks.request(this.#key, () => released)
        // Chromium rejects a request that is answered during `window.open()`.
        lock().catch(lock).catch(() => {})
        // The token may have arrived by then.
        addEventListener('pagehide', this.#write)
      }
      localStorage.setItem(this.#key, JSON.stringify({ user: this.#owner ??= this.user, version: this.options.version ?? 1, performs }))
      this.#isStored = true
    } catch (error) {
      // Over quota. The previous record may list performs that have been rejected since.
      localStorage.removeItem(this.#key)
      console.warn(`conflux: cannot store unsent performs: ${error}`)
    }
  }
}
