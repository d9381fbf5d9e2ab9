// Finds the journals of this user's other pages, and carries out what journal-state.js decides for
// each. A journal is taken under its Web Lock, which is never stolen. One whose holder has stalled
// is sent without it.
//
// The order is the journals' age. A page that opens or resumes comes after all journals that are
// stored then, and a journal that it takes later comes after all older ones.
import { backoff } from '../../common/backoff.js'
import { tryLock } from '../../common/web-lock.js'
import { CONFLICT, within } from '../database.js'
import { lockName } from './journal.js'
import { transition } from './journal-state.js'
import { KeptStates } from './kept-states.js'
import { recoverOutbox, removeOutbox } from './legacy.js'
import { LoadedJournal } from './loaded.js'
import { migrateChanges } from './migration.js'
import { keepForOwner } from './others.js'
import { StoredJournals, byAge, callsOf } from './stored-journals.js'
import { Tally } from './tally.js'
import { keysWith, readAll, readTails, removeTail } from './tails.js'

/** @import { JournalEvent, Observation, State } from './journal-state.js' */
/** @import { JournalHost } from '../../api/host.js' */
/** @import { JournalSet } from './journal-set.js' */
/** @import { Conversion } from './migration.js' */
/** @import { Call, Found, Stored } from './stored-journals.js' */
/** @typedef {() => Promise<unknown>} Unlock */
/**
 * @typedef {object} Entry
 * @property {State} state
 * @property {LoadedJournal} [loaded]
 * @property {Unlock} [unlock] Set while it is `taken`, or a scan has its lock.
 */
/**
 * @typedef {object} Finding
 * @property {string} secret
 * @property {Observation} observation
 * @property {Stored} [stored]
 * @property {Call[]} calls
 * @property {Map<Call, Conversion>} [conversions]
 * @property {() => boolean} isValid This page has not changed the journal since it was read.
 */

/** The pauses between scans. */
const PAUSES = { first: 250, longest: 30_000 }
/** The longest one while this page waits for a journal, in ms. */
const WAITING_PAUSE = 1_000
/**
 * A reloaded page may start before its predecessor's last write is visible, so it scans this long
 * even while it is offline, in ms.
 */
const STARTUP = 2_000
/** A holder has stalled if none of its performs settles in this time, in ms. */
const PATIENCE = 8_000

/**
 * `tryLock` with a time limit. A lock that is granted after that is released, or no page could take
 * its journal.
 * @param {string} name
 */
const tryLockInTime = (name) => {
  const locking = tryLock(name)
  return within(locking).catch((error) => {
    locking.then(
      (unlock) => unlock?.(),
      () => {},
    )
    throw error
  })
}

export class Recovery {
  #host
  #journals
  #storage
  /**
   * By secret. A journal without an entry is `elsewhere`.
   * @type {Map<string, Entry>}
   */
  #entries = new Map()
  /**
   * Identifies the time between `start` and `stop`.
   * @type {object | undefined}
   */
  #run
  /**
   * A scan waits for this, or it would find locks that this page has not released yet.
   * @type {Promise<unknown>}
   */
  #busy = Promise.resolve()
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #timer
  /** Since when the followed journals could have been sent, and none of their performs has settled. */
  #waitingSince = 0
  /** Doubles whenever a holder turns out to be at work, so that two pages do not take turns for ever. */
  #patience = PATIENCE
  /** The app has been told that storage fails. */
  hasFailed = false
  /** The app has been told that the code for converting old changes cannot be loaded. */
  #lacksConverter = false

  /**
   * @param {JournalHost} host
   * @param {JournalSet} journals
   */
  constructor(host, journals) {
    this.#host = host
    this.#journals = journals
    this.#storage = new StoredJournals(journals, host.options.offline, journals.onDatabaseClosed)
    this.queues = this.#storage.queues
    this.keptStates = new KeptStates(host, journals)
    this.tally = new Tally(host, journals)
  }

  /** The journals that the core has, oldest first. */
  #loaded() {
    return [...this.#entries.values()]
      .flatMap(({ loaded }) => loaded ?? [])
      .sort((a, b) => byAge(a.stored, b.stored))
  }

  /** The secrets of the journals that this page sends. */
  get secrets() {
    return [...this.#entries].flatMap(([secret, { state }]) =>
      state === 'taken' || state === 'assisted' ? secret : [],
    )
  }

  /**
   * The secret and the epoch of a journal that the core has.
   * @param {number} id
   */
  get(id) {
    const stored = this.#loaded().find((loaded) => loaded.id === id)?.stored
    return stored && { secret: stored.secret, epoch: stored.header.epoch ?? 0 }
  }

  /** Whether other pages of this user have stored performs. */
  async hasWork() {
    for (const found of await this.#storage.list()) {
      const isOthers = !this.#journals.isOwn(found.secret) && this.#isMine(found)
      if (isOthers && (await this.#storage.count(this.#host.core(), found)) > 0) return true
    }
    return false
  }

  /** Loads all stored work of this user, and goes on looking for more. */
  start() {
    this.#run ??= {}
    for (const [secret, { state }] of this.#entries)
      if (state === 'skipped') this.#handle(secret, { type: 'release' })
    return this.#scanNext(0, STARTUP, true)
  }

  /** Another page may have left a journal. */
  look() {
    this.#run ??= {}
    this.#scanNext(0, 0).catch((error) => this.#fail(error))
  }

  /** @param {any} error */
  #fail(error) {
    if (!this.#run || this.hasFailed) return
    this.hasFailed = true
    this.#host.report(
      'STORAGE_FAILED',
      `saved performs cannot be read or updated (${error?.message ?? error}): they stay in storage`,
    )
  }

  /**
   * @param {number} round Decides the pause after this scan, if a journal is locked.
   * @param {number} eager Scans whose pause is shorter also run without a connection.
   */
  #scanNext(round, eager, isOpening = false) {
    const run = this.#run
    if (!run) return Promise.resolve()
    const scan = this.#busy.then(async () => {
      let isPending = true
      try {
        const { connected, leaderId } = this.#host.node.status()
        if (!connected || !leaderId || !this.#isWaiting()) this.#waitingSince = performance.now()
        if (run === this.#run && (backoff(PAUSES, round) < eager || connected))
          isPending = await this.#scan(() => run === this.#run, isOpening)
      } finally {
        if (run === this.#run) this.#schedule(isPending ? round : Infinity, eager, isPending)
      }
    })
    this.#busy = scan.catch(() => {})
    return scan
  }

  #isWaiting() {
    return [...this.#entries.values()].some(({ state }) => state === 'followed')
  }

  /**
   * @param {number} round
   * @param {number} eager
   * @param {boolean} isPending
   */
  #schedule(round, eager, isPending) {
    clearTimeout(this.#timer)
    // No event tells of a page with a log that crashes, or that has stored everything when it closes.
    if (!isPending && !this.queues) return
    const pause = backoff(PAUSES, round)
    this.#timer = setTimeout(
      () => this.#scanNext(round + 1, eager).catch((error) => this.#fail(error)),
      this.#isWaiting() ? Math.min(pause, WAITING_PAUSE) : pause,
    )
  }

  /** @param {Found} found */
  #isMine({ header }) {
    return this.#journals.user.owns(header)
  }

  /**
   * Reads all journals, and then changes the core in one step. Returns whether to scan again soon.
   * @param {() => boolean} isCurrent
   * @param {boolean} isOpening
   */
  async #scan(isCurrent, isOpening) {
    const { user } = this.#journals
    const owner = user.stamp.user
    this.tally.update()
    const listed = await this.#storage.list()
    const missing = this.#loaded()
      .map(({ stored }) => stored)
      .filter(({ secret }) => !listed.some((found) => found.secret === secret))
    /** @type {Finding[]} */
    const findings = []
    let isPending
    try {
      // Youngest first, so that each journal is read after those that may depend on it.
      for (const found of [...listed, ...missing].sort(byAge).reverse()) {
        if (!isCurrent()) return false
        const comesFirst =
          (isOpening && !this.#journals.isYounger(found.header)) ||
          findings.some(
            ({ observation }) => !observation.isLocked && observation.content === 'work',
          )
        findings.push(...(await this.#inspect(found, comesFirst)))
      }
      const conversions = await this.#convert(findings)
      // After a logout, only a connection shows that the user is still there.
      const isThere = !user.hasLoggedOut || this.#host.channel.connected
      if (!isCurrent() || !isThere || owner !== user.stamp.user) return true
      const { version = 1 } = this.#host.options
      /** @param {Finding} finding */
      const mustWait = ({ calls }) => !conversions && calls.some((it) => it.version < version)
      const valid = findings.filter((it) => it.isValid() && !mustWait(it)).reverse()
      isPending =
        valid.length < findings.length || valid.some(({ observation }) => observation.isLocked)
      // A listener may close the node.
      for (const finding of valid)
        if (isCurrent())
          this.#handle(finding.secret, finding.observation, { ...finding, conversions })
      for (const { id, stored } of this.#loaded())
        this.#host.core().postpone(id, this.#journals.isYounger(stored.header))
    } finally {
      for (const secret of this.#entries.keys()) this.#tidy(secret)
    }
    this.keptStates.prune(async () => (await this.#storage.list()).map(({ secret }) => secret))
    return (await recoverOutbox(this.#host, this.#journals, isCurrent)) || isPending
  }

  /**
   * Converts the older versions' changes in the journals that are about to be loaded. Resolves with
   * nothing if the code for that cannot be downloaded.
   * @param {Finding[]} findings Youngest first.
   */
  async #convert(findings) {
    /** @param {Finding} finding */
    const isLoaded = ({ secret, observation }) =>
      transition(this.#entry(secret).state, observation)[1] === 'load'
    const oldestFirst = findings.filter(isLoaded).reverse()
    const calls = oldestFirst.flatMap(({ calls }) => calls)
    try {
      return await migrateChanges(this.#host, this.keptStates, calls)
    } catch (/** @type {any} */ error) {
      if (!this.#lacksConverter)
        this.#host.report(error.code, `${error.message}: an older version's edits stay in storage`)
      this.#lacksConverter = true
    }
  }

  /**
   * Takes a journal's lock if it is free, and reads the journal if this page may need it.
   * @param {Found} found
   * @param {boolean} comesFirst
   * @returns {Promise<Finding[]>}
   */
  async #inspect(found, comesFirst) {
    const { secret, database, tail } = found
    const entry = this.#entry(secret)
    const { state, loaded } = entry
    const written = loaded?.written
    const isValid = () =>
      entry === this.#entries.get(secret) && entry.state === state && loaded?.written === written
    // A tail that has become visible only now may add performs, or replace one of the log.
    const hasNewTail = tail && tail.revision > (loaded?.stored.tail?.revision ?? 0)
    if (this.#journals.isOwn(secret) || state === 'skipped') return []
    if (state === 'taken' && !hasNewTail) return []
    const unlock = entry.unlock ?? (await tryLockInTime(lockName(database, secret)))
    if (state !== 'taken') this.#entry(secret).unlock = unlock
    const isLocked = !unlock
    await written
    const isNeeded = !isLocked || comesFirst || state === 'followed'
    const stored = isNeeded ? await this.#storage.read(found, !isLocked) : undefined
    // The node may have closed.
    if (!this.#run) return []
    const core = this.#host.core()
    const calls = stored ? callsOf(core, stored) : []
    /** @type {Observation} */
    const observation = {
      type: 'scan',
      content: this.#contentOf(stored, calls),
      isLocked,
      comesFirst,
      hasPassed: Boolean(loaded && stored && core.hasPassed(loaded.id, ...stored.bytes)),
      hasStalled: performance.now() - this.#waitingSince >= this.#patience,
    }
    return [{ secret, observation, stored, calls, isValid }]
  }

  /** @type {(stored: Stored | undefined, calls: Call[]) => Observation['content']} */
  #contentOf(stored, calls) {
    if (!stored) return 'missing'
    if (calls.length === 0) return 'empty'
    if (!this.#isMine(stored)) return 'foreign'
    // This node would store a newer version's performs as its own, and they would be migrated again.
    const { version: own = 1 } = this.#host.options
    return calls.some(({ version }) => version > own) ? 'newer' : 'work'
  }

  /** @param {string} secret */
  #entry(secret) {
    const entry = this.#entries.get(secret) ?? { state: 'elsewhere' }
    this.#entries.set(secret, entry)
    return entry
  }

  /**
   * Changes a journal's state, and carries out the effect.
   * @param {string} secret
   * @param {JournalEvent} event
   * @param {Finding} [finding]
   */
  #handle(secret, event, { stored, calls = [], conversions } = /** @type {Finding} */ ({})) {
    const [entry, core] = [this.#entry(secret), this.#host.core()]
    const [state, effect] = transition(entry.state, event)
    const { loaded } = entry
    entry.state = state
    if (effect && effect !== 'follow') {
      entry.loaded = undefined
      if (effect !== 'watch' && effect !== 'delete') loaded?.unload()
      else if (loaded) core.watchJournal(loaded.id)
    }
    if (stored && effect === 'load') this.#load(entry, stored, calls).amend(calls, conversions)
    if (stored && effect === 'keepForOwner')
      keepForOwner(this.#host, this.#journals.user, stored, calls)
    if (entry.loaded && effect && state === 'followed') core.follow(entry.loaded.id)
    const isDeleted = stored && effect === 'delete'
    const removed = isDeleted && this.#storage.remove(stored).catch((error) => this.#fail(error))
    this.#tidy(secret, Promise.all([loaded?.written, removed]))
  }

  /**
   * @param {Entry} entry
   * @param {Stored} stored
   * @param {Call[]} calls
   */
  #load(entry, stored, calls) {
    const page = { host: this.#host, journals: this.#journals, storage: this.#storage }
    const run = this.#run
    /** @type {LoadedJournal} */
    const loaded = new LoadedJournal(page, stored, calls, {
      state: () => (entry.loaded === loaded ? entry.state : 'elsewhere'),
      onSettled: (isInterrupted) => {
        this.#waitingSince = performance.now()
        if (isInterrupted) queueMicrotask(() => run === this.#run && this.stop())
      },
    })
    return (entry.loaded = loaded)
  }

  /**
   * Only a `taken` journal keeps its lock.
   * @param {string} secret
   * @param {Promise<unknown>} [writes] An unfinished write could overwrite the next holder's.
   */
  #tidy(secret, writes) {
    const entry = this.#entry(secret)
    const { state, unlock } = entry
    if (state === 'elsewhere') this.#entries.delete(secret)
    if (state === 'taken' || !unlock) return
    entry.unlock = undefined
    this.#busy = Promise.allSettled([this.#busy, Promise.resolve(writes).then(unlock)])
  }

  /**
   * Writes a record of the core. The number 0 ends the journal.
   * @param {number} id
   * @param {number} number
   * @param {boolean} begins
   * @param {Uint8Array} bytes
   */
  async write(id, number, begins, bytes) {
    // The app learns this turn's outcomes before storage does.
    await undefined
    const [secret, entry] = [...this.#entries].find(([, { loaded }]) => loaded?.id === id) ?? []
    if (!secret || !entry?.loaded) return
    const { loaded, state } = entry
    /** @type {JournalEvent['type'] | undefined} */
    let type = number === 0 ? 'finish' : undefined
    try {
      if (state !== 'followed') {
        await loaded.write(state === 'taken', number, begins, bytes)
        if (!type) this.#host.core().kept(id, number)
      }
    } catch (error) {
      if (error !== CONFLICT) this.#fail(error)
      type ??= error === CONFLICT ? 'conflict' : 'release'
    }
    if (!type || entry.loaded !== loaded) return
    if (type === 'conflict' && entry.state !== 'followed') this.#patience *= 2
    this.#handle(secret, { type })
    // A failed write is tried again, and a journal may have had a second tail.
    if (this.#run && (type !== 'finish' || keysWith(this.#journals.prefix).length > 0))
      this.#schedule(type === 'release' ? Infinity : 0, 0, true)
  }

  /**
   * Rejects journals of a room that was deleted, and deletes those that it has taken.
   * @param {Error} error
   * @param {(id: number, epoch: number) => boolean} isMeant
   */
  async reject(error, isMeant) {
    const { prefix } = this.#journals
    for (const loaded of this.#loaded()) {
      const { secret, header } = loaded.stored
      if (!isMeant(loaded.id, header.epoch ?? 0)) continue
      const isTaken = this.#entry(secret).state === 'taken'
      loaded.reject(error, isTaken ? readTails(prefix).get(secret) : undefined)
      // Whoever takes it will report its performs.
      if (!isTaken) {
        this.#handle(secret, { type: 'release' })
        continue
      }
      // An older version of its tail may have no epoch, and would be sent to the new room.
      for (const tail of readAll(prefix)) if (tail.secret === secret) removeTail(tail)
      await this.write(loaded.id, 0, true, new Uint8Array())
    }
  }

  /** Resolves when the unfinished writes have ended. */
  written() {
    return Promise.all(this.#loaded().map(({ written }) => written))
  }

  /** Gives all journals back, and stops looking for more. Returns whether the core had any. */
  stop() {
    const hadAny = this.#loaded().length > 0
    this.#run = undefined
    this.#patience = PATIENCE
    clearTimeout(this.#timer)
    for (const secret of [...this.#entries.keys()]) this.#handle(secret, { type: 'release' })
    return hadAny
  }

  close() {
    this.stop()
    this.keptStates.cancel()
    this.tally.close()
    this.#storage.close()
  }

  /** Deletes this user's journals, also those of open pages. */
  async destroy() {
    const { outbox, user } = this.#journals
    try {
      removeOutbox(outbox, user)
      for (const found of await this.#storage.list())
        if (this.#isMine(found) || user.hasServed(found.header)) await this.#storage.remove(found)
    } finally {
      this.close()
    }
  }
}
