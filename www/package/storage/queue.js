// The part of a journal that is in IndexedDB, with `offline`: a log of the core's records, under
// the keys `[secret, number]`.
//
// Its header is in the key `[secret, 0, json]`, with no bytes as the value. Listing the keys
// therefore yields all headers, and earlier releases, which only join the values, can still send
// the journal.
import { drawSecret, joined } from '../common/channel.js'
import { Database, OVER } from './database.js'

/**
 * @typedef {Partial<import('./user.js').Stamp> & {
 *   created?: number,
 *   epoch?: number,
 *   holder?: string,
 *   isLeft?: boolean,
 * }} Header
 *   Empty in an earlier release's log. `isLeft`: another page has taken it from its creator.
 */

export const QUEUE_PREFIX = 'conflux:queue:'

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
 * @param {[string, number, string?][]} keys
 * @returns {Map<string, Header>}
 */
const headersOf = (keys) => {
  const headers = new Map()
  for (const [secret, , json] of keys)
    if (json || !headers.has(secret)) headers.set(secret, JSON.parse(json ?? '{}'))
  return headers
}

/** The logs of one room and `offline` value. */
export class Queues {
  #database

  /** @param {string} name */
  constructor(name) {
    // A record must be on the disk before what it says is sent, or a power failure would make a
    // perform run twice.
    this.#database = new Database(name, 'strict')
  }

  /** The header of each log, by secret. */
  async headers() {
    const [keys] = await this.#database.read(['keys'])
    return headersOf(keys)
  }

  /**
   * A log's header and its joined records; `undefined` if there is no such log.
   * @param {string} secret
   */
  async read(secret) {
    const [keys, records] = await this.#database.read(['keys', 'values'], secret)
    return keys.length > 0
      ? { header: headersOf(keys).get(secret), bytes: joined(records) }
      : undefined
  }

  /**
   * @param {string} secret
   * @param {Header} header
   */
  writeHeader(secret, header) {
    return this.#database.write(headerChange(secret, header))
  }

  /**
   * Gives the logs of a login that is over the login `ended`, and its user if they have none.
   * @param {string} id
   * @param {string | null} user
   * @param {string} ended
   */
  async endLogin(id, user, ended) {
    for (const [secret, header] of await this.headers()) {
      // Another tab may be in the next login already.
      if ((header.login ?? id) === id)
        await this.writeHeader(secret, { ...header, user: header.user ?? user, login: ended })
    }
  }

  /**
   * Returns a writer for a log whose lock this page holds.
   * @param {string} secret
   * @param {() => Header} header
   */
  open(secret, header) {
    const holder = drawSecret()
    const stamp = () => headerChange(secret, { ...header(), holder })
    let [last, isOpen] = [Promise.resolve(), true]
    /**
     * One write follows the other, and none follows a failure: a gap in the log would change the
     * performs' numbers.
     * @type {Database['write']}
     */
    const write = (...changes) =>
      (last = last.then(() => (isOpen ? this.#database.write(...changes) : Promise.reject(OVER))))
    return {
      /**
       * Appends a record, or with `begins` replaces all others.
       * @type {(number: number, begins: boolean, bytes: Uint8Array) => Promise<void>}
       */
      write: (number, begins, bytes) =>
        write(
          { clear: begins && secret, key: [secret, number], value: bytes },
          ...(begins ? [stamp()] : []),
        ),
      /** Stores a change of the owner. */
      restamp: () => write(stamp()),
      /** Drops the writes that have not begun. */
      close: () => void (isOpen = false),
      /** Whether no other page has written or deleted the log since this one has. */
      isUntouched: async () => (await this.headers()).get(secret)?.holder === holder,
    }
  }

  /** @param {string} secret */
  remove(secret) {
    return this.#database.write({ clear: secret })
  }

  close() {
    this.#database.end()
  }
}

/** @typedef {ReturnType<Queues['open']>} Log */
