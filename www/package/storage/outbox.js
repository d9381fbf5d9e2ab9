// Stores the performs that a page makes before it can send anything. recovery.js completes them in the next page.
// A closing page also stores the sent performs that may not have left it, and the next page reports those.
// They go to localStorage, because a page that closes at once has no time to open IndexedDB.
import { jobs } from '../common/finishing.js'
import { claim, claims } from './indexeddb.js'
import { Lease } from './lease.js'

/** @typedef {{ name: string, json: string, time: number, expires: number, latest?: string | number }} OutboxPerform */
/** @typedef {{ user: string | null, version: number, performs: OutboxPerform[], isSent?: boolean }} OutboxRecord */

/** A frame of more bytes delays the ones behind it, and a closing page discards what its socket has not sent. */
const LARGE_FRAME = 16_000
/** The assumed upload speed, in bytes per ms. `bufferedAmount` omits what the browser's network process still holds. */
const UPLOAD_SPEED = 100
/** The longest assumed upload, in ms. */
const LONGEST_UPLOAD = 30_000
/** How long a page counts as leaving after `beforeunload`, in ms. No event reports a cancelled navigation. */
const LEAVING = 1_000

export class Outbox {
  /** The pending performs, by ticket. @type {Map<number, OutboxPerform>} */
  #performs = new Map()
  /** Some of them have been stored, by this page or an earlier one, so they must not vanish without a report. */
  wasStored = false
  /** The node has begun to send, so no other page may send its performs. */
  #isSent = false
  #isHidden = false
  #leavesUntil = 0
  /** Until when the socket may be busy with large frames. */
  #busyUntil = 0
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
    // An offline queue stores its own performs.
    if (!(this.#isSent && this.options.offline) && (this.#owner ??= this.user) === this.user) {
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
    if (this.#performs.delete(ticket)) this.#schedule()
  }

  /** Records that a frame of this many bytes was given to a WebSocket. @param {number} length */
  noteFrame(length) {
    if (length <= LARGE_FRAME) return
    this.#busyUntil = Date.now() + Math.min(Math.max(this.#busyUntil - Date.now(), 0) + length / UPLOAD_SPEED, LONGEST_UPLOAD)
    // A postponed turn sends its frames after this page's `pagehide` listener has run.
    if (this.#isHidden) this.#write()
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
      this.#performs.forEach(this.#supersede)
      if (this.options.offline) this.#performs.clear()
      this.#isSent = true
      this.#remove()
      this.#schedule()
    }
    if (this.#isSent) return
    if (!lease) return finish()
    if (this.claiming) return true
    // The page may be gone before its message is, so the next page sends the record instead.
    if (performance.now() < this.#leavesUntil) return Boolean(setTimeout(resume, LEAVING))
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
  }

  /** Handles `beforeunload`, `pagehide` and `pageshow`. @param {Event & { persisted?: boolean }} event */
  handleEvent({ type, persisted }) {
    // An elastic node must not wait, because it releases its locks on `pagehide`.
    if (type !== 'pageshow' && this.options.channel.name === 'websocket') this.#leavesUntil = performance.now() + LEAVING
    // The core has not had its turn for this click yet.
    if (type === 'beforeunload') return
    this.#isHidden = type === 'pagehide'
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
    if (this.#logouts !== jobs().logouts || (!this.#isSent && this.#lease && this.#isStored && !localStorage[this.#lease.key])) this.#isDeleted = true
    if (!this.#performs.size) this.wasStored = false
    const isAtRisk = !this.#isSent || (this.#isHidden && (this.wasStored || Date.now() < this.#busyUntil))
    if (!this.#performs.size || !isAtRisk) {
      this.#lease?.release()
      return this.#remove()
    }
    // The lease stays, because `end` must find out which of the two happened.
    if (this.#isDeleted) return this.#lease && localStorage.removeItem(this.#lease.key)
    const { key } = this.#lease ??= new Lease(this.prefix, this.#isSent)
    try {
      const performs = [...this.#performs.values()]
      localStorage.setItem(key, JSON.stringify({ user: this.#owner ??= this.user, version: this.options.version ?? 1, performs, isSent: this.#isSent }))
      this.#isStored = this.wasStored = true
    } catch (error) {
      // Over quota. The previous record may list performs that have been rejected since.
      localStorage.removeItem(key)
      this.#isStored = false
      console.warn(`conflux: cannot store unsent performs: ${error}`)
    }
  }
}
