// Reads and deletes the stored journals of a room or cluster, or of all rooms of a relay. Each has a
// log (queue.js), a tail (tails.js) or both.
import { decodeArgs } from '../../common/args.js'
import { toBytes } from '../../common/byte-text.js'
import { earlierDatabases, nameIn } from './earlier-databases.js'
import { removeBackup, withBackup } from './legacy.js'
import { asWritten } from './migration.js'
import { Queues } from './queue.js'
import { TAIL_PREFIX, placeOf, readTails, removeTail, writeTail } from './tails.js'

/** @import { Head, Header } from './queue.js' */
/** @import { Stamp } from './ownership.js' */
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
 * @property {string} [database] Has its log, if it has one.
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

/**
 * @typedef {object} Place
 * @property {string} url
 * @property {string} [room]
 * @property {string} [prefix] What the tails' keys begin with. Without it, all rooms count.
 * @property {string} [database] Absent if the page cannot read logs.
 */

export class StoredJournals {
  #place
  #name
  /** @type {Map<string, Queues>} */
  #earlier = new Map()
  #isClosed = false

  /**
   * @param {Place} place
   * @param {unknown} [name] The `offline` option.
   * @param {() => void} [onLost] See `Queues`.
   */
  constructor(place, name, onLost) {
    this.#place = place
    this.#name = name
    this.queues = place.database ? new Queues(place.database, onLost) : undefined
  }

  /** @param {string} database */
  queuesOf(database) {
    if (this.queues && database === this.#place.database) return this.queues
    const queues = this.#earlier.get(database) ?? new Queues(database)
    this.#earlier.set(database, queues)
    if (this.#isClosed) queues.close()
    return queues
  }

  #readTails() {
    const { url, prefix } = this.#place
    const tails = [...readTails(prefix ?? TAIL_PREFIX)]
    return new Map(tails.filter(([, tail]) => prefix || placeOf(tail).url === url))
  }

  /** @returns {Promise<[secret: string, Head & { database: string }][]>} */
  async #readHeads() {
    const { url, room, database: current } = this.#place
    if (!current) return []
    /** @param {{ database: string, room?: string }} earlier */
    const read = async ({ database, room }) => {
      const queues = this.queuesOf(database)
      const heads = [...(await queues.heads())]
      // A connection would delay the deletion of the database while this page is frozen.
      if (database !== current) queues.rest()
      if (database !== current && heads.length === 0) queues.drop()
      return heads.map(([secret, { header, last }]) => [
        secret,
        { header: { room, ...header }, last, database },
      ])
    }
    const readEarlier = async () =>
      (await Promise.all((await earlierDatabases(url, room, this.#name)).map(read))).flat()
    /** @type {any[]} */
    const all = (await Promise.all([read({ database: current }), readEarlier()])).flat()
    return all.filter(([, { header }]) => room === undefined || header.room === room)
  }

  /**
   * Oldest first.
   * @returns {Promise<Found[]>}
   */
  async list() {
    // Before, because a page that takes a journal writes the log and then deletes the tail. And
    // after, or a log could be listed without an older journal that has only a tail.
    const before = this.#readTails()
    const heads = new Map(await this.#readHeads())
    const tails = new Map([...before, ...this.#readTails()])
    return [...new Set([...heads.keys(), ...tails.keys()])]
      .flatMap((secret) => this.#join(secret, heads.get(secret), tails.get(secret)) ?? [])
      .sort(byAge)
  }

  /**
   * @param {string} secret
   * @param {Head & { database?: string }} [head]
   * @param {Tail} [tail]
   * @returns {Found | undefined}
   */
  #join(secret, head, tail) {
    const database = head?.database ?? tail?.database
    if ((!head && !tail) || (database && !this.queues)) return undefined
    /** @type {Header} */
    const header = { ...head?.header }
    if (tail) {
      const { user, name, login, ended, turn, created, epoch } = tail
      const known = { login, ended, turn, created, room: placeOf(tail).room ?? undefined }
      // The tail has the newer owner, unless its page knew none.
      const owner = (user ?? null) === null && head ? {} : { user, name }
      Object.assign(header, known, head?.header, owner, { epoch: epoch || header.epoch })
    }
    // The first releases named the owner only in the database's name.
    const user = database && nameIn(database, this.#place.url, header.room)
    if (header.login === undefined && user) Object.assign(header, { user, login: '' })
    return { secret, header, tail, last: head?.last ?? 0, database }
  }

  /**
   * Reads what a journal has now; `undefined` if it is gone.
   * @param {Found} found
   * @param {boolean} hasLock Without it, the holder may move the tail into the log meanwhile.
   * @returns {Promise<Stored | undefined>}
   */
  async read({ secret, database, header: { room } }, hasLock) {
    const readTail = () => this.#readTails().get(secret)
    const before = hasLock ? undefined : readTail()
    const log = database ? await this.queuesOf(database).read(secret) : undefined
    const head = log && { ...log, header: { room, ...log.header }, database }
    const found = this.#join(secret, head, readTail() ?? before)
    const bytes = log && database ? withBackup(database, secret, log.bytes) : new Uint8Array()
    return found && { ...found, bytes: [bytes, toBytes(found.tail?.text)] }
  }

  /**
   * The number of a journal's pending performs.
   * @type {(core: Pick<Core, 'left'>, found: Found, hasLock?: boolean) => Promise<number>}
   */
  async count(core, found, hasLock = false) {
    const stored = await this.read(found, hasLock)
    return stored ? core.left(...stored.bytes).length / 4 : 0
  }

  /**
   * Gives a journal another owner.
   * @type {(found: Found, stamp: Partial<Stamp>) => Promise<void>}
   */
  async restamp({ secret, header, tail, database, last }, stamp) {
    if (tail) {
      const prefix = tail.key.slice(0, tail.key.lastIndexOf(']') + 1)
      writeTail(prefix, { ...tail, ...stamp }, tail, tail.time)
    }
    if (database && last > 0) await this.queuesOf(database).restamp(secret, { ...header, ...stamp })
  }

  /** @param {Found} found */
  async remove({ secret, tail, database }) {
    if (database) {
      await this.queuesOf(database).remove(secret)
      removeBackup(database, secret)
    }
    removeTail(tail)
  }

  close() {
    this.#isClosed = true
    for (const queues of [this.queues, ...this.#earlier.values()]) queues?.close()
  }
}
