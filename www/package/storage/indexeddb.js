// Records in a database of the browser: a storage with the functions of `CustomStorage`
// (index.d.ts).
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

  /**
   * @param {(label: string | undefined) => boolean} [accepts] Decides by the label of the last
   *   `replace`.
   */
  async read(accepts) {
    const [keys, records] = await this.#database.read(['keys', 'values'])
    const label = keys.find((key) => typeof key === 'string')
    return records.length && accepts?.(label) !== false ? joined(records) : undefined
  }

  /** @param {Uint8Array} bytes */
  append(bytes) {
    return this.#database.writeRecord({ key: ++this.#last, value: bytes })
  }

  /**
   * @param {Uint8Array} bytes
   * @param {string} [label] It is stored as a key without bytes, which earlier releases ignore.
   */
  replace(bytes, label) {
    const labels = label ? [{ key: label, value: new Uint8Array() }] : []
    return this.#database.writeRecord({ clear: true }, ...labels, {
      key: ++this.#last,
      value: bytes,
    })
  }

  clear() {
    return this.#database.writeRecord({ clear: true })
  }

  close() {
    this.#database.end()
  }

  /** Deletes the database. */
  async remove() {
    await done(this.#database.remove())
  }
}

/**
 * Claims a record of release 65ffa68's outbox (legacy.js). Resolves with `true` for only the first
 * page that does.
 * @type {(prefix: string, key: string) => Promise<boolean>}
 */
export const claim = async (prefix, key) => {
  const database = new Database(prefix.replace(':', '-'), 'relaxed')
  const [count] = await database
    .run('readwrite', ([store]) => [store.count(key), store.put(true, key)])
    .finally(() => database.close())
  return count === 0
}
