// Decides which page sends a record of the outbox: its owner, or one page that recovers it (recovery.js).
// localStorage cannot decide that, because each page reads its own, possibly stale, copy. The claims that do are in indexeddb.js.
import { drawSecret } from '../common/channel.js'
import { requestLock } from '../common/weblock.js'

/** Other pages take a record only if its lock is still free this long after they first saw it, in ms. */
export const GRACE = 250

/** The key of a new record, and the lock that tells other pages that its owner is alive. */
export class Lease {
  /** The lock was granted within `GRACE` and has been held since, so no other page can have taken the record. */
  isExclusive = false
  /** @type {(value?: unknown) => void} */
  release = () => {}
  #deadline = performance.now() + GRACE

  /** @param {string} prefix @param {boolean} isLeaving The page takes no lock, because it could not release it in the back/forward cache. */
  constructor(prefix, isLeaving) {
    // Keys sort by time, so that old claims are one range.
    this.key = prefix + Date.now() + drawSecret()
    if (isLeaving) return
    const released = new Promise((resolve) => (this.release = resolve))
    requestLock(this.key, {}, () => {
      this.isExclusive = performance.now() < this.#deadline
      return released
    }).finally(() => (this.isExclusive = false)).catch(() => {})
  }
}
