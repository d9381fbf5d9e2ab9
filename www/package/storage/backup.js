// Saves the records of an offline queue (queue.js) that IndexedDB has not finished writing when the page goes away.
// The browser aborts those transactions, while localStorage is synchronous.
//
// Each record has a hash of the log up to it. A backup only continues a stored log with one of these hashes, so it is
// ignored once another page has rewritten that log.
import { joined } from '../common/channel.js'

/** @typedef {{ hash: number, begins?: boolean, bytes?: Uint8Array }} Pending */

/** FNV-1a. @param {Uint8Array} bytes */
const hashOf = (bytes, hash = 0x811c9dc5) => {
  for (const byte of bytes) hash = Math.imul(hash ^ byte, 0x01000193)
  return hash
}

const prefixOf = (/** @type {string} */ name) => `conflux:backup:${JSON.stringify(name)}`

/** Without localStorage, or over its quota, there is no backup. @type {<T>(work: () => T) => T | undefined} */
const attempt = (work) => {
  try {
    return work()
  } catch {
    return undefined
  }
}

/**
 * The log of these stored records, continued by its backup.
 * @type {(name: string, secret: string, stored: Uint8Array[]) => Uint8Array}
 */
export const restore = (name, secret, stored) => {
  /** @type {{ hash: number, begins?: boolean, text: string }[]} */
  const records = attempt(() => JSON.parse(localStorage[prefixOf(name) + secret])) ?? []
  const log = joined(stored)
  // Without records, the log was deleted because its performs have been sent.
  if (records.length === 0 || stored.length === 0) return log
  const hash = hashOf(log)
  const last = records.findIndex((record) => record.hash === hash)
  if (last < 0) return log
  const parts = [log]
  for (const { begins, text } of records.slice(last + 1)) {
    if (begins) parts.length = 0
    parts.push(Uint8Array.from(text, (character) => character.charCodeAt(0)))
  }
  return joined(parts)
}

/** The backups with unfinished writes, including those of closed nodes. @type {Set<Backup>} */
const unfinished = new Set()
let isLeaving = false

const handlePageEvent = (/** @type {Event} */ { type }) => {
  isLeaving = type === 'pagehide'
  for (const backup of unfinished) backup.save()
}

/** Deletes the backups of a database's queues, except those of `secrets`. @param {string} name @param {string[]} secrets */
export const removeBackups = (name, secrets = []) => {
  const prefix = prefixOf(name)
  const isUnused = (/** @type {string} */ key) => key.startsWith(prefix) && !secrets.includes(key.slice(prefix.length))
  for (const backup of unfinished) if (isUnused(backup.key)) backup.remove()
  attempt(() => Object.keys(localStorage).filter(isUnused).forEach((key) => localStorage.removeItem(key)))
}

export class Backup {
  /** The last record that IndexedDB has, and then the unfinished ones. @type {Pending[]} */
  #records
  /** What this page has found or saved in localStorage. Anything else belongs to the queue's next owner. @type {string | undefined} */
  #saved

  /** @param {string} name @param {string} secret @param {Uint8Array[]} stored The records that IndexedDB has. */
  constructor(name, secret, stored) {
    this.key = prefixOf(name) + secret
    this.#records = [{ hash: hashOf(joined(stored)) }]
    this.#saved = attempt(() => localStorage[this.key])
    for (const type of ['pagehide', 'pageshow']) globalThis.addEventListener?.(type, handlePageEvent)
  }

  /**
   * Covers a record until `writing` has succeeded.
   * @param {boolean} begins Whether it replaces all earlier records.
   * @param {Uint8Array} bytes
   * @param {Promise<unknown>} writing
   */
  async cover(begins, bytes, writing) {
    const hash = hashOf(bytes, begins ? undefined : this.#records.at(-1)?.hash)
    if (begins) for (const record of this.#records) delete record.bytes
    this.#records.push({ hash, begins, bytes })
    unfinished.add(this)
    this.save()
    await writing
    this.#records.shift()
    delete this.#records[0].bytes
    if (this.#records.length === 1) this.remove()
  }

  /** Writes the unfinished records to localStorage, if the page is leaving. */
  save() {
    if (!isLeaving) return
    const toText = (/** @type {Iterable<number>} */ bytes) => Array.from(bytes, (byte) => String.fromCharCode(byte)).join('')
    const json = JSON.stringify(this.#records.map(({ bytes, ...record }) => ({ ...record, text: toText(bytes ?? []) })))
    attempt(() => {
      localStorage.setItem(this.key, json)
      this.#saved = json
    })
  }

  remove() {
    unfinished.delete(this)
    if (this.#saved) attempt(() => localStorage[this.key] === this.#saved && localStorage.removeItem(this.key))
    this.#saved = undefined
  }
}
