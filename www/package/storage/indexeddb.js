// Records in a database of the browser: a storage with the functions of `CustomStorage` (index.d.ts).
import { joined } from '../common/channel.js'
import { Database, done } from './database.js'

/** @import { CustomStorage } from '../types/index.js' */

/** @implements {CustomStorage} */
export class IndexedDbRecords {
  /** @type {'custom'} */
  name = 'custom'
  #database
  /** The key of the last record that was written here. The first one replaces all others. */
  #last = 0

  /**
   * @param {string} name
   * @param {IDBTransactionDurability} durability
   * @param {() => void} [onDeleted] Called when another page deletes the database.
   */
  constructor(name, durability, onDeleted) {
    this.#database = new Database(name, durability)
    this.#database.onLost = (deletes) => {
      if (deletes && !this.#database.isOver) onDeleted?.()
    }
  }

  async read() {
    const [records] = await this.#database.read(['values'])
    return records.length ? joined(records) : undefined
  }

  /** @param {Uint8Array} bytes */
  append(bytes) {
    return this.#database.write({ key: ++this.#last, value: bytes })
  }

  /** @param {Uint8Array} bytes */
  replace(bytes) {
    return this.#database.write({ clear: true, key: ++this.#last, value: bytes })
  }

  close() {
    this.#database.end()
  }

  /** Deletes the database. */
  async remove() {
    await done(this.#database.remove())
  }
}

/** How long the outbox's claims (lease.js) and marks are kept for suspended pages, in ms. */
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

/**
 * Withdraws the caller's claim. If that fails, another page reports the record as overdue.
 * @type {(prefix: string, key: string) => Promise<void>}
 */
export const unclaim = async (prefix, key) => {
  const database = claims(prefix)
  // No retry: it could delete the next page's claim.
  await database.run('readwrite', ([store]) => store.delete(key), { tries: 1 }).catch(() => {})
  database.close()
}
