// Decides which page sends a record of the outbox: its owner, or one page that recovers it (recovery.js).
// localStorage cannot decide that, because each page reads its own, possibly stale, copy.
import { drawSecret } from '../common/channel.js'
import { Database } from './database.js'

/** Other pages take a record only if its lock is still free this long after they first saw it, in ms. */
export const GRACE = 250
/** How long claims and marks are kept for suspended pages, in ms. */
export const MAX_AGE = 30 * 86_400_000

/** The database of one cluster's claims. Its name must not look like that of an elastic cluster. */
export const claims = (/** @type {string} */ prefix) => new Database(prefix.replace(':', '-'), 'relaxed')

/**
 * Resolves with `true` for only the first caller with this key, across all pages.
 * @type {(prefix: string, key: string) => Promise<boolean>}
 */
export const claim = async (prefix, key) => {
  const database = claims(prefix)
  try {
    const expired = IDBKeyRange.upperBound(prefix + (Date.now() - MAX_AGE))
    const [, count] = await database.run('readwrite', ([store]) => [store.delete(expired), store.count(key), store.put(true, key)])
    return count === 0
  } finally {
    database.close()
  }
}

/** The key of a new record, and the lock that tells other pages that its owner is alive. */
export class Lease {
  /** The lock was granted within `GRACE` and has been held since, so no other page can have taken the record. */
  isExclusive = false
  /** @type {(value?: unknown) => void} */
  release = () => {}
  #deadline = performance.now() + GRACE

  /** @param {string} prefix */
  constructor(prefix) {
    // Keys sort by time, so that old claims are one range.
    this.key = prefix + Date.now() + drawSecret()
    const released = new Promise((resolve) => (this.release = resolve))
    const lock = () => navigator.locks.request(this.key, () => {
      this.isExclusive = performance.now() < this.#deadline
      return released
    }).finally(() => (this.isExclusive = false))
    // Chromium rejects a request that is answered during `window.open()`.
    lock().catch(lock).catch(() => {})
  }
}
