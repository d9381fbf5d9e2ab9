// The part of a journal that is in IndexedDB: a log of the core's records, under
// the keys `[secret, number]`.
//
// Its header is in the key `[secret, 0, json]`, with no bytes as the value. Listing the keys
// therefore yields all headers.
//
// The numbers fence writers. Each record must get the number after the last one that its writer
// knows, so a page that has stalled cannot write once another page has.
import { drawSecret, joined } from '../../common/channel.js'
import { Database, OVER } from '../database.js'

/**
 * @typedef {Partial<import('./ownership.js').Stamp> & {
 *   room?: string,
 *   created?: number,
 *   epoch?: number,
 *   holder?: string,
 * }} Header Empty in an earlier release's log.
 */
/** @typedef {{ header: Header, last: number }} Head A log's header, and its last number. */
/** @typedef {[secret: string, number: number, header?: string]} Key */

const CLEARED = new Error("the site's data was cleared")

/**
 * @param {string} secret
 * @param {Header} header
 */
const headerChange = (secret, header) => ({
  clear: [secret, 0],
  key: [secret, 0, JSON.stringify(header)],
  value: new Uint8Array(),
})

/**
 * @param {Key[]} keys
 * @returns {Map<string, Head>}
 */
const headsOf = (keys) => {
  const heads = new Map()
  for (const [secret, last, json] of keys)
    heads.set(secret, { header: json ? JSON.parse(json) : (heads.get(secret)?.header ?? {}), last })
  return heads
}

/** The logs in one database. */
export class Queues {
  #database

  /**
   * @param {string} name
   * @param {() => void} [onLost] Called when the database may have been deleted.
   */
  constructor(name, onLost) {
    // A record must be on the disk before what it says is sent, or a power failure would make a
    // perform run twice.
    this.#database = new Database(name, 'strict')
    if (onLost) this.#database.onLost = onLost
  }

  /** By secret. */
  async heads() {
    const [keys] = await this.#database.read(['keys'])
    return headsOf(keys)
  }

  /**
   * A log's head and its joined records; `undefined` if there is no such log.
   * @param {string} secret
   */
  async read(secret) {
    const [keys, records] = await this.#database.read(['keys', 'values'], secret)
    const head = headsOf(keys).get(secret)
    return head && { ...head, bytes: joined(records) }
  }

  /**
   * Replaces a log's header, without its lock. Its holder can go on writing.
   * @param {string} secret
   * @param {Header} header
   */
  restamp(secret, header) {
    return this.#database.write(headerChange(secret, header))
  }

  /**
   * Returns a writer that continues a log after the record `last`.
   * @param {string} secret
   * @param {() => Header} header
   */
  open(secret, header, last = 0) {
    return new Log(this.#database, secret, header, last)
  }

  /** @param {string} secret */
  remove(secret) {
    return this.#database.write({ clear: secret })
  }

  /** Closes the connection until the next request. */
  rest() {
    this.#database.close()
  }

  /** Deletes the database. */
  drop() {
    this.#database.remove()
  }

  close() {
    this.#database.end()
  }
}

/** Writes one log. Each method rejects with `CONFLICT` if another page has written it. */
export class Log {
  #database
  #secret
  #header
  #last
  #holder = drawSecret()
  /** The header that this page has written last, as JSON. */
  #stamped = ''
  #isOpen = true
  #writing = Promise.resolve()
  /**
   * The newest record, until its write begins.
   * @type {{ begins: boolean, bytes: Uint8Array, written?: Promise<void> } | undefined}
   */
  #queued

  /**
   * @param {Database} database
   * @param {string} secret
   * @param {() => Header} header
   * @param {number} last
   */
  constructor(database, secret, header, last) {
    this.#database = database
    this.#secret = secret
    this.#header = header
    this.#last = last
  }

  /** The change that updates the header, if it needs one. */
  #stamp() {
    const header = { ...this.#header(), holder: this.#holder }
    const [before, json] = [this.#stamped, JSON.stringify(header)]
    this.#stamped = json
    return json === before ? [] : [headerChange(this.#secret, header)]
  }

  /**
   * One write follows the other, and none follows a failure: a gap in the log would change the
   * performs' numbers.
   * @param {() => Promise<void>} write
   */
  #enqueue(write) {
    return (this.#writing = this.#writing.then(() =>
      this.#isOpen ? write() : Promise.reject(OVER),
    ))
  }

  /**
   * For the page with the lock: appends a record, or with `begins` replaces all others.
   * @param {boolean} begins
   * @param {Uint8Array} bytes
   */
  write(begins, bytes) {
    // Each move of a drag rewrites the journal, which may be faster than the disk.
    if (begins && this.#queued?.written) {
      Object.assign(this.#queued, { begins, bytes })
      return this.#queued.written
    }
    const queued = (this.#queued = { begins, bytes })
    return (this.#queued.written = this.#enqueue(async () => {
      if (this.#queued === queued) this.#queued = undefined
      const [secret, last] = [this.#secret, this.#last]
      const clears =
        queued.begins && last > 0 ? [{ clear: [secret, 1], until: [secret, last] }] : []
      const record = { key: [secret, last + 1], value: queued.bytes, previous: [secret, last] }
      const continues = await this.#database.add(record, ...clears, ...this.#stamp())
      if (!continues && last > 0) throw CLEARED
      this.#last += 1
    }))
  }

  /**
   * For a page without the lock. It deletes nothing, because the holder's next number must stay
   * taken. A record that begins the journal anew hides those before it all the same.
   * @param {Uint8Array} bytes
   */
  append(bytes) {
    return this.#enqueue(async () => {
      const [secret, last] = [this.#secret, this.#last]
      const record = { key: [secret, last + 1], value: bytes }
      /** @param {Key[]} keys */
      const isLatest = (keys) => (keys.at(-1)?.[1] ?? 0) === last
      const changes = last > 0 ? [record] : [record, ...this.#stamp()]
      await this.#database.writeIf(secret, isLatest, ...changes)
      this.#last += 1
    })
  }

  /** Stores a change of the owner or the epoch. */
  restamp() {
    return this.#enqueue(() => this.#database.write(...this.#stamp()))
  }

  /** Drops the writes that have not begun. */
  close() {
    this.#isOpen = false
  }

  async #head() {
    const [keys] = await this.#database.read(['keys'], this.#secret)
    return headsOf(keys).get(this.#secret)
  }

  /** Rejects if the log was deleted. */
  checkPresence() {
    return this.#enqueue(async () => {
      if (this.#last > 0 && !(await this.#head())?.last) throw CLEARED
    })
  }

  /** Whether no other page has written or deleted the log since this one has. */
  async isUntouched() {
    const head = await this.#head()
    return head ? head.header.holder === this.#holder && head.last === this.#last : this.#last === 0
  }
}
