// Takes over the journals that this user's other pages have left, and hands them to the core, which
// resends their performs.
//
// A journal is taken under its Web Lock, which is never stolen. The timer here only decides when to
// look again.
//
// A page must show a closed page's performs, and send newer ones after them, also if another tab
// has got the lock first. So it *follows* such a journal: it hands it to the core like any other,
// but does not send it, write it or report its rejections.
import { fail } from '../common/errors.js'
import { tryLock } from '../common/weblock.js'
import { within } from './database.js'
import { lockName } from './journal.js'
import { recoverOutbox, removeBackup, removeOutbox, withBackup } from './legacy.js'
import { migratePerform } from './migration.js'
import { Queues } from './queue.js'
import { keysWith, readTails, removeTail, toBytes, toText, writeTail } from './tails.js'

/** @import { Call, Host, Journals } from './journals.js' */
/** @import { Header, Log } from './queue.js' */
/** @import { Tail } from './tails.js' */
/**
 * @typedef {{ secret: string, header: Header, tail?: Tail, database?: string }} Found A stored
 *   journal. `database` has its log.
 */
/**
 * @typedef {Found & {
 *   unlock?: () => Promise<unknown>,
 *   tickets: number[],
 *   hasMerged: boolean,
 *   log?: Log,
 *   writing?: Promise<unknown>,
 * }} Taken
 *   Without `unlock` it is followed.
 */

/** The first and the longest pause before the next look, in ms. */
const PAUSES = [250, 30_000]
/**
 * A reloaded page may start before its predecessor's locks are free, so it looks this long even
 * while it is offline, in ms.
 */
const STARTUP = 2_000
/** A tab that has not sent a journal in this time is stuck, and is no longer followed, in ms. */
const PATIENCE = 8_000
/** When a journal without `offline` has expired, in ms (src/client/session.rs). */
const EXPIRY = 60_000
/** When another user's expired journal is deleted without its report, in ms. */
const MAX_AGE = 30 * 86_400_000
/** Errors after which a journal stays in storage for the next page. */
const WAITS_ON = ['CLOSED', 'CRASHED', 'OUTDATED']

/**
 * The order in which every page sends journals.
 * @type {(a: Found, b: Found) => number}
 */
const byAge = (a, b) =>
  (a.header.created ?? 0) - (b.header.created ?? 0) || (a.secret < b.secret ? -1 : 1)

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
  /**
   * By the core's number for them.
   * @type {Map<number, Taken>}
   */
  #taken = new Map()
  /**
   * The secrets of the journals that are not for this node.
   * @type {Set<string>}
   */
  #skipped = new Set()
  /**
   * The secrets of the journals that another tab was sending at the last scan.
   * @type {Set<string>}
   */
  #elsewhere = new Set()
  /**
   * The secrets of the journals whose tab is stuck.
   * @type {Set<string>}
   */
  #stuck = new Set()
  /**
   * Identifies the time between `start` and `stop`.
   * @type {object | undefined}
   */
  #run
  /**
   * A scan waits for this, or it would skip an older journal whose lock this page has not released
   * yet.
   * @type {Promise<unknown>}
   */
  #busy = Promise.resolve()
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #timer

  /**
   * @param {Host} host
   * @param {Journals} journals
   */
  constructor(host, journals) {
    const { database } = journals
    const {
      offline,
      channel: { room },
    } = host.options
    this.#host = host
    this.#journals = journals
    this.queues = database ? new Queues(database) : undefined
    try {
      // A colon makes the name ambiguous, and unsent.js must know whose queues these are.
      if (database && offline !== true && `${room}${offline}`.includes(':'))
        localStorage.setItem(database, JSON.stringify([room, offline]))
    } catch {
      // The queues are still sent when the room is opened.
    }
  }

  /**
   * The secret, the owner and the epoch of a journal that this node has taken.
   * @param {number} id
   */
  get(id) {
    const taken = this.#taken.get(id)
    return (
      taken && { secret: taken.secret, user: taken.header.user, epoch: taken.header.epoch ?? 0 }
    )
  }

  /** Takes the journals that are free now, and goes on looking for others. */
  start() {
    this.#run ??= {}
    this.#skipped.clear()
    return this.#scanNext(PAUSES[0], STARTUP)
  }

  /** Another page may have left a journal. */
  look() {
    this.#run ??= {}
    this.#scanNext(PAUSES[0], 0).catch((error) => this.#fail(error))
  }

  /** @param {any} error */
  #fail(error) {
    if (this.#run)
      this.#host.report(
        'STORAGE_FAILED',
        `saved performs cannot be read or updated (${error?.message ?? error}): they stay in storage`,
      )
  }

  /**
   * @param {number} pause Until the scan after this one, if a journal is locked.
   * @param {number} eager Scans whose pause is shorter also run without a connection. Others would
   *   only take a journal from a tab that is reloading and could show it.
   */
  #scanNext(pause, eager) {
    const run = this.#run
    if (!run) return Promise.resolve()
    const scan = this.#busy.then(async () => {
      let isPending = true
      try {
        if (run === this.#run && (pause < eager || this.#host.node.status().connected))
          isPending = await this.#scan(() => run === this.#run)
      } finally {
        if (run === this.#run) this.#schedule(isPending ? pause : PAUSES[1], eager, isPending)
      }
    })
    this.#busy = scan.catch(() => {})
    return scan
  }

  /**
   * @param {number} pause
   * @param {number} eager
   * @param {boolean} isPending
   */
  #schedule(pause, eager, isPending) {
    clearTimeout(this.#timer)
    // No event tells of a page with `offline` that crashes, or that has stored everything when it
    // closes.
    if (!isPending && !this.queues) return
    this.#timer = setTimeout(
      () =>
        this.#scanNext(Math.min(2 * pause, PAUSES[1]), eager).catch((error) => this.#fail(error)),
      pause,
    )
  }

  /**
   * The journals of this node's cluster or room and `offline` value, oldest first.
   * @returns {Promise<Found[]>}
   */
  async #list() {
    // First, because a page that takes a journal marks the header and then deletes the tail.
    const tails = readTails(this.#journals.prefix)
    const headers = (await this.queues?.headers()) ?? new Map()
    return [...new Set([...headers.keys(), ...tails.keys()])]
      .flatMap((secret) => this.#describe(secret, headers.get(secret), tails.get(secret)) ?? [])
      .sort(byAge)
  }

  /**
   * Joins the two parts of a journal.
   * @param {string} secret
   * @param {Header} [header]
   * @param {Tail} [tail]
   * @returns {Found | undefined}
   */
  #describe(secret, header, tail) {
    const { database } = this.#journals
    if (!tail || (tail.database && tail.database !== database))
      return header && { secret, header, database }
    const { user, login, ended, created, epoch } = tail
    return {
      secret,
      tail,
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

  /** @param {Found} found */
  #isMine({ header, database }) {
    // A named database has only one user's journals.
    return (
      (database && this.#host.options.offline !== true) ||
      this.#journals.user.owns(header, database !== undefined)
    )
  }

  /**
   * Returns whether a journal has to be tried again.
   * @param {() => boolean} isCurrent
   */
  async #scan(isCurrent) {
    const { user } = this.#journals.user.stamp
    /** @type {Set<string>} */
    const elsewhere = new Set()
    let isPending = false
    for (const { secret, header, database, tail } of await this.#list()) {
      if (!isCurrent()) return false
      const [id, taken] = this.#find(secret)
      // Its tail has become visible only now, and may replace a perform of the log.
      if (id && tail && taken?.log && !taken.hasMerged) await this.#release(id)
      else if (taken?.unlock || this.#journals.isOwn(secret) || this.#skipped.has(secret)) continue
      const unlock = await tryLockInTime(lockName(database, secret))
      isPending ||= !unlock
      // Any other locked journal is that of an open page.
      if (!unlock && (tail || header.isLeft)) elsewhere.add(secret)
      const mayFollow =
        elsewhere.has(secret) &&
        !taken &&
        !this.#stuck.has(secret) &&
        !this.#journals.givenUp.has(secret)
      if (!unlock && !mayFollow) continue
      let isTaken = false
      try {
        // It may have changed before the lock was granted.
        const log = database ? await this.queues?.read(secret) : undefined
        const found = this.#describe(
          secret,
          log?.header,
          unlock ? readTails(this.#journals.prefix).get(secret) : tail,
        )
        // After a logout, only a connection shows that the user is still there.
        const isThere = !this.#journals.user.hasLoggedOut || this.#host.node.status().connected
        isPending ||= !isThere
        // The older journals were skipped as another user's, and this one must not overtake them.
        if (user !== this.#journals.user.stamp.user) return true
        if (found && isThere && isCurrent()) isTaken = await this.#take(found, log?.bytes, unlock)
      } finally {
        if (!isTaken) await unlock?.()
      }
    }
    this.#elsewhere = elsewhere
    for (const [id, taken] of this.#taken)
      if (!taken.unlock && !elsewhere.has(taken.secret)) this.#unfollow(id, taken)
    return (await recoverOutbox(this.#host, this.#journals, isCurrent)) || isPending
  }

  /**
   * @param {string} secret
   * @returns {[number?, Taken?]}
   */
  #find(secret) {
    return [...this.#taken].find(([, taken]) => taken.secret === secret) ?? []
  }

  /**
   * @param {number} id
   * @param {Taken} followed
   */
  #follow(id, followed) {
    const { core, node } = this.#host
    core().follow(id)
    const giveUp = () => {
      if (this.#taken.get(id) !== followed) return
      this.#stuck.add(followed.secret)
      this.#release(id)
    }
    // Before that, the other tab may only be waiting for the network too.
    node.ready.then(
      () => setTimeout(giveUp, PATIENCE),
      () => {},
    )
  }

  /**
   * The read makes sure that this node's state has what the other tab has committed.
   * @param {number} id
   * @param {Taken} followed
   */
  #unfollow(id, followed) {
    this.#host.node.read(
      () =>
        this.#taken.get(id) === followed &&
        !this.#elsewhere.has(followed.secret) &&
        this.#release(id),
    )
  }

  /**
   * Hands a journal to the core, if it is this node's to send or follow. Returns whether it has
   * done so.
   * @param {Found} found
   * @param {Uint8Array | undefined} stored Its log.
   * @param {Taken['unlock']} unlock
   */
  async #take(found, stored, unlock) {
    const { core, options, tickets } = this.#host
    const { secret, header, tail, database } = found
    const log = stored && database ? withBackup(database, secret, stored) : new Uint8Array()
    const parts = core().left(log, toBytes(tail?.text))
    const calls = Array.from({ length: parts.length / 3 }, (_, i) => ({
      name: parts[3 * i],
      args: JSON.parse(parts[3 * i + 1]),
      version: parts[3 * i + 2],
    }))
    const age = Math.abs(Date.now() - (tail?.time ?? 0))
    if (!unlock && (calls.length === 0 || !this.#isMine(found))) return false
    if (calls.length === 0) await this.#remove(found)
    else if (!this.#isMine(found)) this.#withhold(found, calls, age)
    // This node would store a newer version's performs as its own, and they would be migrated
    // again.
    else if (calls.some(({ version }) => version > (options.version ?? 1)))
      this.#skipped.add(secret)
    else {
      const [id = this.#journals.nextId(), followed] = this.#find(secret)
      if (followed) this.#dropTickets(followed)
      const stamped = () => {
        const { user, login } = this.#journals.user.stamp
        return { login, ...header, user: header.user ?? user, isLeft: true }
      }
      const taken = {
        ...found,
        unlock,
        hasMerged: Boolean(tail),
        tickets: calls.map((call) => this.#addTicket(call, unlock !== undefined)),
        log: unlock && database ? this.queues?.open(secret, stamped) : undefined,
      }
      this.#taken.set(id, taken)
      // Whoever has deleted the log may have sent more of it than the tail says.
      core().recover(
        id,
        log,
        toBytes(tail?.text),
        age,
        Boolean(tail?.hasLog && !stored),
        taken.tickets[0],
      )
      if (!unlock) this.#follow(id, taken)
      for (const [id] of [...this.#taken].sort(([, a], [, b]) => byAge(a, b))) core().postpone(id)
      if (options.migratePerform)
        calls.forEach(
          (call, i) => tickets.waits(taken.tickets[i]) && this.#migrate(taken.tickets[i], call),
        )
      return true
    }
    return false
  }

  /**
   * Handles a journal of another user.
   * @param {Found} found
   * @param {Call[]} calls
   * @param {number} age
   */
  #withhold({ secret, header, tail, database }, calls, age) {
    this.#skipped.add(secret)
    if (!database && this.#journals.user.ownerOf(header) === null && age > EXPIRY) {
      removeTail(tail)
      // The arguments may be private.
      for (const call of calls)
        this.#host.refuse({
          ...call,
          args: [],
          error: fail(
            'NOT_SENT',
            `the page closed before it could send \`${call.name}\`, and its user is unknown`,
          ),
        })
    } else if (!database && age > MAX_AGE) removeTail(tail)
    else if (database)
      console.warn(
        `conflux: another user of this browser has ${calls.length} unsent performs in this room. They are kept for that user's next login`,
      )
  }

  /**
   * The promise of a stored perform is gone, so a rejection becomes a `refused` event.
   * @param {Call} call
   * @param {boolean} reports
   */
  #addTicket(call, reports) {
    const { tickets, refuse } = this.#host
    const [ticket] = tickets.add((error) => {
      if (WAITS_ON.includes(error?.code ?? '')) this.stop()
      else if (error && reports) refuse({ ...call, error })
    })
    tickets.performs.set(ticket, { ...call, isStored: true })
    return ticket
  }

  /** @param {Taken} taken */
  #dropTickets(taken) {
    const { tickets } = this.#host
    // After the core's own outcomes of this turn.
    queueMicrotask(() =>
      taken.tickets.forEach((ticket) => tickets.waits(ticket) && tickets.settle(ticket, null)),
    )
    for (const ticket of taken.tickets) tickets.performs.delete(ticket)
  }

  /**
   * Must run before the core's next write, which stores every perform as one of this version.
   * @param {number} ticket
   * @param {Call} call
   */
  #migrate(ticket, call) {
    const { core, options, tickets } = this.#host
    let error = null
    try {
      const migrated = migratePerform(options, call)
      if (migrated) return core().amend(ticket, migrated[0], JSON.stringify(migrated[1]))
    } catch (/** @type {any} */ thrown) {
      error = thrown
    }
    core().amend(ticket, '', '')
    tickets.settle(ticket, error)
  }

  /**
   * Writes a record of the core. One without bytes ends the journal.
   * @param {number} id
   * @param {number} number
   * @param {boolean} begins
   * @param {Uint8Array} bytes
   */
  async write(id, number, begins, bytes) {
    // The app learns this turn's outcomes before storage does.
    await undefined
    const taken = this.#taken.get(id)
    if (!taken?.unlock) return
    try {
      const remove = () => this.#remove(taken)
      await (taken.writing =
        bytes.length > 0
          ? this.#store(taken, number, begins, bytes)
          : Promise.resolve(taken.writing).then(remove))
      if (bytes.length > 0) return this.#host.core().kept?.(id, number)
    } catch (error) {
      this.#fail(error)
    }
    this.#release(id)
    // A failed write is tried again, and a journal may have had a second tail.
    if (this.#run && (bytes.length > 0 || keysWith(this.#journals.prefix).length > 0))
      this.#schedule(bytes.length > 0 ? PAUSES[1] : PAUSES[0], 0, true)
  }

  /**
   * @param {Taken} taken
   * @param {number} number
   * @param {boolean} begins
   * @param {Uint8Array} bytes
   */
  async #store(taken, number, begins, bytes) {
    const { log, tail, secret, database } = taken
    if (log) {
      await log.write(number, begins, bytes)
      taken.tail = void removeTail(tail)
      if (begins && database) removeBackup(database, secret)
    } else if (tail) {
      try {
        taken.tail = writeTail(this.#journals.prefix, { ...tail, text: toText(bytes) }, tail)
      } catch {
        // localStorage is full. The previous version is as safe to resend until it expires.
      }
    }
  }

  /** @param {Found} found */
  async #remove({ secret, tail, database }) {
    if (database) {
      await this.queues?.remove(secret)
      removeBackup(database, secret)
    }
    removeTail(tail)
  }

  /** @param {number} id */
  async #release(id) {
    const taken = this.#taken.get(id)
    if (!taken) return
    this.#taken.delete(id)
    this.#host.core().discard?.(id)
    this.#dropTickets(taken)
    // An unfinished write could overwrite the next holder's.
    await taken.writing?.catch(() => {})
    await taken.unlock?.()
  }

  /**
   * Rejects and deletes journals of a room that was deleted.
   * @param {Error} error
   * @param {(id: number, epoch: number) => boolean} isMeant
   */
  async reject(error, isMeant) {
    const { core, tickets } = this.#host
    for (const [id, taken] of [...this.#taken].filter(([id, { header }]) =>
      isMeant(id, header.epoch ?? 0),
    )) {
      core().discard?.(id)
      for (const ticket of taken.tickets) if (tickets.waits(ticket)) tickets.settle(ticket, error)
      await this.write(id, 0, true, new Uint8Array())
    }
  }

  /** Resolves when the unfinished writes have ended. */
  written() {
    return Promise.allSettled([...this.#taken.values()].map(({ writing }) => writing))
  }

  /** Gives all journals back, and stops looking for more. Returns whether it had any. */
  stop() {
    const ids = [...this.#taken.keys()]
    this.#run = undefined
    this.#skipped.clear()
    clearTimeout(this.#timer)
    this.#busy = Promise.allSettled([this.#busy, ...ids.map((id) => this.#release(id))])
    return ids.length > 0
  }

  close() {
    this.stop()
    this.queues?.close()
  }

  /** Deletes this user's journals, also those of open pages. */
  async destroy() {
    const { outbox, user } = this.#journals
    try {
      removeOutbox(outbox, user)
      for (const found of await this.#list())
        if (this.#isMine(found) || user.hasServed(found.header)) await this.#remove(found)
    } finally {
      this.close()
    }
  }
}
