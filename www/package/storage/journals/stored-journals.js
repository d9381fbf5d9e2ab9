// Reads and deletes the stored journals of a room or cluster. Each has a log (queue.js), a tail
// (tails.js) or both.
import { decodeArgs } from '../../common/args.js'
import { toBytes } from '../../common/byte-text.js'
import { removeBackup, withBackup } from './legacy.js'
import { asWritten } from './migration.js'
import { Queues } from './queue.js'
import { readTails, removeTail } from './tails.js'

/** @import { Head, Header } from './queue.js' */
/** @import { Tail } from './tails.js' */
/** @import { Core } from '../../types/asks.js' */
/**
 * A stored perform. `secret` is its journal's, and `seq` its number there.
 * @typedef {{ name: string, args: unknown[], version: number, secret: string, seq: number }} Call
 */
/**
 * @typedef {object} Found
 * @property {string} secret
 * @property {Header} header
 * @property {number} last The number of its log's last record, or 0.
 * @property {Tail} [tail]
 * @property {string} [database] Has its log, with `offline`.
 */
/** @typedef {Found & { bytes: [log: Uint8Array, tail: Uint8Array] }} Stored */

/**
 * The order in which every page sends journals.
 * @type {(a: Found, b: Found) => number}
 */
export const byAge = (a, b) =>
  (a.header.created ?? 0) - (b.header.created ?? 0) || (a.secret < b.secret ? -1 : 1)

/**
 * A journal's pending performs. Only the core can decode them.
 * @type {(core: Pick<Core, 'left'>, stored: Stored) => Call[]}
 */
export const callsOf = (core, { secret, bytes }) => {
  const parts = core.left(...bytes)
  return Array.from({ length: parts.length / 4 }, (_, i) => {
    const [name, json, version, seq] = parts.slice(4 * i, 4 * i + 4)
    return asWritten({ name, args: decodeArgs(json), version, secret, seq })
  })
}

export class StoredJournals {
  #prefix
  #database

  /**
   * @param {string} prefix The prefix of the tails' keys.
   * @param {string | undefined} database
   * @param {() => void} [onLost] See `Queues`.
   */
  constructor(prefix, database, onLost) {
    this.#prefix = prefix
    this.#database = database
    this.queues = database ? new Queues(database, onLost) : undefined
  }

  /**
   * Oldest first.
   * @returns {Promise<Found[]>}
   */
  async list() {
    // Before, because a page that takes a journal writes the log and then deletes the tail. And
    // after, or a log could be listed without an older journal that has only a tail.
    const before = readTails(this.#prefix)
    const heads = (await this.queues?.heads()) ?? new Map()
    const tails = new Map([...before, ...readTails(this.#prefix)])
    return [...new Set([...heads.keys(), ...tails.keys()])]
      .flatMap((secret) => this.#join(secret, heads.get(secret), tails.get(secret)) ?? [])
      .sort(byAge)
  }

  /**
   * @param {string} secret
   * @param {Head} [head]
   * @param {Tail} [tail]
   * @returns {Found | undefined}
   */
  #join(secret, head, tail) {
    const [database, header, last] = [this.#database, head?.header, head?.last ?? 0]
    if (!tail || (tail.database && tail.database !== database))
      return header && { secret, header, last, database }
    const { user, login, ended, created, epoch } = tail
    return {
      secret,
      tail,
      last,
      header: {
        login,
        ended,
        created,
        ...header,
        user: user ?? header?.user ?? null,
        epoch: epoch || header?.epoch,
      },
      database: header ? database : tail.database,
    }
  }

  /**
   * Reads what a journal has now; `undefined` if it is gone.
   * @param {Found} found
   * @param {boolean} hasLock Without it, the holder may move the tail into the log meanwhile.
   * @returns {Promise<Stored | undefined>}
   */
  async read({ secret, database }, hasLock) {
    const readTail = () => readTails(this.#prefix).get(secret)
    const before = hasLock ? undefined : readTail()
    const log = database ? await this.queues?.read(secret) : undefined
    const found = this.#join(secret, log, readTail() ?? before)
    const bytes = log && database ? withBackup(database, secret, log.bytes) : new Uint8Array()
    return found && { ...found, bytes: [bytes, toBytes(found.tail?.text)] }
  }

  /**
   * The pending performs of the journals that `accepts` selects, without locking them.
   * @param {Pick<Core, 'left'>} core
   * @param {(found: Found) => boolean} accepts
   */
  async count(core, accepts) {
    const found = (await this.list()).filter(accepts)
    const all = await Promise.all(found.map((journal) => this.read(journal, false)))
    return all.reduce((sum, stored) => sum + (stored ? callsOf(core, stored).length : 0), 0)
  }

  /** @param {Found} found */
  async remove({ secret, tail, database }) {
    if (database) {
      await this.queues?.remove(secret)
      removeBackup(database, secret)
    }
    removeTail(tail)
  }

  close() {
    this.queues?.close()
  }
}
