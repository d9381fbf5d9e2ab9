// Performs that outlive their page. Each page of a room has a log of what waits, under a secret by which the relay knows it.
// When the page is gone, another one takes the log, and goes on as the same guest. What is in the log is the core's.
import { drawSecret } from '../common/channel.js'
import { requestLock } from '../common/weblock.js'
import { Backup, removeBackups, restore } from './backup.js'
import { Database } from './database.js'

/** The log of one page, which belongs to whoever has its lock. */
export class Queue {
  #database
  #release
  #backup

  /**
   * @param {Database} database
   * @param {string} name The database's name.
   * @param {string} secret
   * @param {Uint8Array[]} stored The log's records in the database.
   * @param {() => void} release
   */
  constructor(database, name, secret, stored, release) {
    this.#database = database
    this.secret = secret
    this.bytes = restore(name, secret, stored)
    this.#backup = new Backup(name, secret, stored)
    this.#release = release
  }

  /**
   * Appends a record. With `begins` it replaces all others.
   * @param {number} number
   * @param {boolean} begins
   * @param {Uint8Array} bytes
   */
  write(number, begins, bytes) {
    return this.#backup.cover(begins, bytes, this.#database.write({ clear: begins && this.secret, key: [this.secret, number], value: bytes }))
  }

  /** Lets go of the log: another page may take it. */
  release() {
    this.#release()
  }

  /** Deletes the log: nothing waits any more. */
  async remove() {
    this.#backup.remove()
    await this.#database.write({ clear: this.secret })
    this.release()
  }
}

/** The logs of all pages of a room in this browser, of one user. */
export class Queues {
  #name
  #database

  /** @param {{ channel: { url: string, room: string }, offline: boolean | string }} options */
  constructor({ channel: { url, room }, offline }) {
    this.#name = `conflux:queue:${url}:${room}:${offline}`
    // A record must be on the disk before what it says is sent, or a power failure would make a perform run twice.
    this.#database = new Database(this.#name, 'strict')
    try {
      // A colon makes the name ambiguous, and unsent.js must know whose queues these are.
      if (offline !== true && `${room}${offline}`.includes(':')) localStorage.setItem(this.#name, JSON.stringify([room, offline]))
    } catch {
      // The queues are still sent when the room is opened.
    }
  }

  /**
   * Asks for the lock of a log. Returns how to give it back, or `undefined` if its page lives.
   * @param {string} secret
   * @returns {Promise<(() => void) | undefined>}
   */
  #lock(secret) {
    // A scan that outlives its node must not lock a queue that the next node needs.
    if (this.#database.isOver) return Promise.resolve(undefined)
    return new Promise((resolve, reject) => {
      const hold = (/** @type {Lock | null} */ lock) => {
        if (!lock || this.#database.isOver) return resolve(undefined)
        return new Promise((/** @type {(value?: undefined) => void} */ release) => resolve(release))
      }
      requestLock(`${this.#name}:${secret}`, { ifAvailable: true }, hold).catch(reject)
    })
  }

  /** The secrets of all stored queues, and the index of this tab's previous one, or -1. */
  async list() {
    const [keys] = await this.#database.read(['keys'])
    const secrets = [...new Set(keys.map(([secret]) => secret))]
    removeBackups(this.#name, secrets)
    return { secrets, previous: secrets.indexOf(globalThis.sessionStorage?.[this.#name]) }
  }

  /** Locks and reads a queue. Returns `undefined` if a live page has it. */
  async take(/** @type {string} */ secret) {
    const release = await this.#lock(secret)
    if (!release) return undefined
    const [records] = await this.#database.read(['values'], secret)
    return new Queue(this.#database, this.#name, secret, records, release)
  }

  /** Makes `taken`, or else a new queue, this tab's own. */
  async open(/** @type {Queue | undefined} */ taken) {
    const secret = taken?.secret ?? drawSecret()
    // A worker has no such storage.
    if (globalThis.sessionStorage) sessionStorage[this.#name] = secret
    if (taken) return taken
    const [release, empty] = [await this.#lock(secret), new Uint8Array()]
    // A backup can only continue a log that exists. If storage fails, the first real write reports it.
    await this.#database.write({ key: [secret, 0], value: empty }).catch(() => {})
    return new Queue(this.#database, this.#name, secret, [empty], release ?? (() => {}))
  }

  close() {
    this.#database.end()
  }

  /** Deletes all of them. */
  async remove() {
    removeBackups(this.#name)
    await this.#database.write({ clear: true })
  }
}
