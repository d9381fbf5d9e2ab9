// A node's database: its record (incarnation and epoch), term and vote, snapshot and log.
//
// The `epoch` grows each time that a tab takes the node over: writes of an earlier owner fail.
import { Database, done, within } from './database.js'

/** @import { Core, StoredNode } from '../types/asks.js' */
/** @typedef {{ hard?: Uint8Array, snapshot?: Uint8Array, entries?: Uint8Array }} Batch */

/**
 * Changes the first byte of a node's term and vote, which is the number of the format. Earlier
 * releases kept the log in another way, and must not run this node: they refuse a number that they
 * do not know.
 * @param {Uint8Array} hard
 */
const mark = (hard) => {
  if (hard[0] === 0xc3) hard[0]++
  return hard
}

/**
 * What a page reads to take a node over or to erase it.
 * @param {IDBObjectStore[]} stores
 */
const readAll = ([meta, log]) => [
  meta.get('record'),
  log.getAllKeys(),
  log.getAll(),
  meta.get('hard'),
  meta.get('snapshot'),
]

/** @param {number[]} keys */
const nextKey = (keys) => (keys.at(-1) ?? 0) + 1

/**
 * Whether this database exists and has a node's stores. Never creates it.
 * @param {string} name
 */
export const isNode = async (name) => {
  const request = indexedDB.open(name)
  request.onupgradeneeded = () => request.transaction?.abort()
  const db = await within(done(request)).catch(() => undefined)
  const stores = [...(db?.objectStoreNames ?? [])]
  db?.close()
  return ['log', 'meta'].every((store) => stores.includes(store)) && stores.length === 2
}

/**
 * One batch that has the same effect as these, written in order. A busy page in WebKit gets the
 * results of a transaction's requests slowly, one at a time. With a request for each batch, a slow
 * write would therefore cause an even slower one.
 * @param {Batch[]} batches
 * @param {Core} core
 * @returns {Batch}
 */
export const mergeBatches = (batches, core) => {
  let hard, snapshot
  /** @type {Uint8Array[]} */
  let values = []
  for (const batch of batches) {
    hard = batch.hard ?? hard
    if (batch.snapshot) [snapshot, values] = [batch.snapshot, []]
    if (batch.entries) values.push(batch.entries)
  }
  const entries = values.length > 1 ? core.mergeEntries(values) : values[0]
  return { hard, snapshot, entries }
}

export class NodeStore {
  /**
   * The batches that wait for the transaction that runs.
   * @type {(Batch & { generation: number, epoch: number, seq: number })[]}
   */
  queue = []
  busy = false
  /** The key in the log for the next write. */
  #next = 1
  /**
   * The keys in the log by which the next owners have fenced off the earlier ones (see `write`).
   * @type {number[]}
   */
  #fences = []
  /**
   * The epoch that this page has given the node.
   * @type {number | undefined}
   */
  #epoch
  /**
   * Whether the record was seen on the current connection. While that is open, the database cannot
   * be deleted.
   */
  #seen = false
  /** The last `load` found no record. */
  #isMissing = false

  /**
   * @param {string} name
   * @param {IDBTransactionDurability} durability
   * @param {() => void} blocked
   */
  constructor(name, durability, blocked) {
    this.database = new Database(name, durability, ['meta', 'log'], blocked)
    this.database.onConnect = () => {
      this.#seen = false
    }
  }

  /**
   * Writes a new node.
   * @param {[string, Uint8Array | undefined, Uint8Array | undefined]} value
   */
  async create([incarnation, hard, entries]) {
    await this.database.run('readwrite', ([meta, log]) => {
      meta.put({ incarnation, epoch: 1 }, 'record')
      if (hard) meta.put(mark(hard), 'hard')
      if (entries) log.put(entries, 1)
    })
    this.#next = 2
    this.#epoch = 1
  }

  /**
   * Takes the node over, and reads it.
   * @returns {Promise<StoredNode | undefined>}
   */
  load() {
    return this.database.run('readwrite', readAll, {
      update: ([record, keys, values, hard, snapshot], [meta, log]) => {
        this.#isMissing = record === undefined
        if (this.#isMissing) return undefined
        const loaded = { ...record, epoch: record.epoch + 1 }
        this.#epoch = loaded.epoch
        meta.put(loaded, 'record')
        if (hard) meta.put(mark(hard), 'hard')
        this.#fenceOff(log, keys, values)
        return { ...loaded, hard, snapshot, log: values }
      },
    })
  }

  /**
   * Reads the node, and leaves it to its owner.
   * @returns {Promise<StoredNode | undefined>}
   */
  async read() {
    const [record, , log, hard, snapshot] = await this.database.run('readonly', readAll)
    return record && { ...record, hard, snapshot, log }
  }

  /**
   * Clears the database and fences off all its owners, so that a tab that still writes to it
   * notices. With `ifOwn`, only if no other page has taken the node over since this one has: this
   * one may have stood still. Returns whether it has.
   */
  async erase(ifOwn = false) {
    // Such a database is already being deleted. Opening it again would wait for that deletion, which
    // the connection of a frozen or closed tab can delay.
    if (this.#isMissing) return true
    return this.database.run('readwrite', readAll, {
      update: ([record, keys, values], [meta, log]) => {
        if (!record) return true
        if (ifOwn && record.epoch !== this.#epoch) return false
        meta.clear()
        this.#fenceOff(log, keys, values)
        this.#clear(log)
        return true
      },
    })
  }

  /**
   * The node's record; `undefined` if there is none.
   * @returns {Promise<{ incarnation: string, epoch: number } | undefined>}
   */
  async record() {
    const [record, keys] = await this.database.run('readonly', ([meta, log]) => [
      meta.get('record'),
      log.getAllKeys(),
    ])
    // A write whose connection was lost may have been complete.
    this.#next = nextKey(keys)
    return record
  }

  /**
   * Writes a batch in one transaction, all of whose requests are made at once. The transaction then
   * completes even if the page is frozen in the middle of it, and does not block the tab that takes
   * the node over.
   *
   * For the same reason the epoch is not read and compared. Each write adds the next key to the
   * log, and the tab that takes a node over has added that key before (`#fenceOff`). Then `add`
   * fails with a ConstraintError, and the whole transaction with it. One request is enough for a
   * usual write, because each takes a quarter of a millisecond.
   *
   * A write that storage does not answer is not repeated: it may still land. To load the node anew
   * fences it off.
   * @param {number} epoch
   * @param {Batch} batch
   * @returns {Promise<'written' | 'taken' | 'missing'>}
   */
  write(epoch, batch) {
    return this.database
      .retry((isRetry) => this.#writeOnce(epoch, batch, isRetry))
      .catch((error) => {
        if (error?.name === 'ConstraintError') return 'taken'
        throw error
      })
  }

  /**
   * @param {number} epoch
   * @param {Batch} batch
   * @param {boolean} isRetry On a new connection the database may be another one, so the record is
   *   checked again.
   */
  async #writeOnce(epoch, { hard, snapshot, entries }, isRetry) {
    if (isRetry || !this.#seen) {
      const record = await this.record()
      if (record?.epoch !== epoch) return record ? 'taken' : 'missing'
      this.#seen = true
    }
    let next = this.#next
    /** @param {IDBObjectStore[]} stores */
    const write = ([meta, log]) => {
      // The connection has changed since the record was seen, so this may be another database.
      if (!this.#seen) throw new DOMException('', 'AbortError')
      if (snapshot || !entries) {
        log.add(0, next)
        log.delete(next)
      }
      if (hard) meta.put(mark(hard), 'hard')
      if (snapshot) {
        // Without bytes there is none any more.
        if (snapshot.length > 0) meta.put(snapshot, 'snapshot')
        else meta.delete('snapshot')
        this.#clear(log)
      }
      // The last key stays also behind a snapshot without entries, so that the next owner finds
      // the next one.
      if (entries || snapshot) log.add(entries ?? 0, next++)
    }
    const failsLast = Boolean(entries) && !hard && !snapshot
    await this.database.run('readwrite', write, { tries: 1, failsLast })
    this.#next = next
    return 'written'
  }

  /**
   * Deletes the log, except for the keys that fence off earlier owners.
   * @param {IDBObjectStore} log
   */
  #clear(log) {
    log.clear()
    for (const key of this.#fences) log.put(key, key)
  }

  /**
   * Permanently adds the key that the log's previous owner would add next.
   * @param {IDBObjectStore} log
   * @param {number[]} keys
   * @param {any[]} values Bytes, and keys that fence off earlier owners.
   */
  #fenceOff(log, keys, values) {
    const key = nextKey(keys)
    this.#fences = values.filter((value) => value > 0)
    log.put(key, key)
    this.#fences.push(key)
    this.#next = key + 1
  }
}
