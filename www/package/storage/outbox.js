// Stores the performs that a page makes before it can send anything. recovery.js completes them in the next page.
// They go to localStorage, because a page that closes at once has no time to open IndexedDB.
import { jobs } from '../common/finishing.js'
import { claim, claims } from './indexeddb.js'
import { Lease } from './lease.js'

/** @typedef {{ name: string, json: string, time: number, expires: number, latest?: string | number }} OutboxPerform */
/** @typedef {{ user: string | null, version: number, performs: OutboxPerform[] }} OutboxRecord */

export class Outbox {
  /** By ticket. Unset once the node can send. @type {Map<number, OutboxPerform> | undefined} */
  #performs = new Map()
  /** Set while other pages may know a record of this one. @type {Lease | undefined} */
  #lease
  /** Set if the first send had to wait for a claim. @type {Promise<void> | undefined} */
  claiming
  #isDirty = false
  #isStored = false
  #isDeleted = false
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
    return (this.#others = Object.keys(localStorage).filter((key) => key.startsWith(this.prefix) && key !== this.#lease?.key))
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
    if (!globalThis.indexedDB) return
    claims(this.prefix).remove()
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

  /**
   * Must be called before the first perform is sent, or another page could repeat it. Returns `true` if the node must wait
   * for `resume`, which says whether another page has taken the record.
   * @param {(isTaken: boolean) => void} resume
   */
  end(resume) {
    const lease = this.#lease
    const finish = () => {
      // The user may have been unknown until now.
      this.#performs?.forEach(this.#supersede)
      this.#performs = undefined
      this.#remove()
    }
    if (!lease) return finish()
    if (this.claiming) return true
    // Also with an exclusive lease, because other pages may still see the record when the lock is released.
    const claimed = claim(this.prefix, lease.key).catch(() => true).finally(lease.release)
    if (lease.isExclusive) return finish()
    this.claiming = claimed.then((isFirst) => {
      finish()
      // The mark remains if IndexedDB has failed or was deleted.
      resume(!isFirst || this.mark(lease.key) in localStorage)
    })
    return true
  }

  #remove() {
    if (this.#lease) localStorage.removeItem(this.#lease.key)
    this.#lease = undefined
    removeEventListener('pagehide', this.#hide)
  }

  #hide = (/** @type {PageTransitionEvent} */ { persisted }) => {
    // A page in the back/forward cache may lose its lock without notice.
    if (persisted && this.#lease) this.#lease.isExclusive = false
    // The token may have arrived since the last write.
    this.#write()
  }

  /** Writes after the core's turn, so that a page that can send stores nothing. */
  #schedule() {
    if (!this.#isDirty) queueMicrotask(this.#write)
    this.#isDirty = true
  }

  #write = () => {
    this.#isDirty = false
    // A record that was taken or deleted must not come back.
    if (this.#logouts !== jobs().logouts || (this.#lease && this.#isStored && !localStorage[this.#lease.key])) this.#isDeleted = true
    if (!this.#performs?.size) {
      this.#lease?.release()
      return this.#remove()
    }
    // The lease stays, because `end` must find out which of the two happened.
    if (this.#isDeleted) return this.#lease && localStorage.removeItem(this.#lease.key)
    const { key } = this.#lease ??= new Lease(this.prefix)
    addEventListener('pagehide', this.#hide)
    try {
      const performs = [...this.#performs.values()]
      localStorage.setItem(key, JSON.stringify({ user: this.#owner ??= this.user, version: this.options.version ?? 1, performs }))
      this.#isStored = true
    } catch (error) {
      // Over quota. The previous record may list performs that have been rejected since.
      localStorage.removeItem(key)
      this.#isStored = false
      console.warn(`conflux: cannot store unsent performs: ${error}`)
    }
  }
}
