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
