// The journals that a node's core has, and which of them it sends: its own (journal.js), and those
// of other pages (recovery.js).
import { fail } from '../../common/errors.js'
import { Journal } from './journal.js'
import { keysWith, queueName, tailPrefix } from './tails.js'
import { User } from './user.js'

/** @import { JournalHost } from '../../api/host.js' */
/** @import { Header } from './queue.js' */
/** @import { Recovery } from './recovery.js' */
/**
 * Why nothing is sent.
 * - `opening`: storage may have older performs.
 * - `deleting`: the next page would conclude from a failed log that they never were sent.
 * @typedef {'opening' | 'deleting'} Hold
 */
/**
 * Where the own journal is stored: in IndexedDB, in localStorage for a minute, or nowhere.
 * @typedef {'log' | 'tail' | 'memory'} Medium
 */

export class JournalSet {
  #host
  /** @type {Promise<Recovery> | undefined} */
  #loading
  /**
   * Set once its code has been loaded, which tabs rarely need.
   * @type {Recovery | undefined}
   */
  recovery
  /** The journal whose secret the connection has. */
  guest = 0
  /** It stays 0 for as long as the node has had only its first journal. */
  lastId = 0
  /** @type {Set<Hold>} */
  holds = new Set()

  /**
   * @param {JournalHost} host
   * @param {Medium} medium
   * @param {() => void} onDatabaseClosed Called when the browser closes the database.
   */
  constructor(host, medium, onDatabaseClosed) {
    const { offline, channel } = host.options
    this.#host = host
    this.onDatabaseClosed = onDatabaseClosed
    this.isStored = medium !== 'memory'
    /** @type {import('../../common/channel.js').Report} */
    const report = (code, message) => queueMicrotask(() => host.report(code, message))
    this.user = new User({ offline, channel: host.channelOptions }, this.isStored && report)
    this.prefix = tailPrefix(host.options)
    /** The prefix of what release 65ffa68 has stored (legacy.js). */
    this.outbox = this.prefix.replace(':journal:', ':outbox:')
    this.url = /** @type {string} */ (channel.url)
    this.room = channel.room
    this.database = medium === 'log' ? queueName(channel.url) : undefined
    /** @type {Journal} */
    this.own = new Journal(0, this.database, this)
    host.core().useJournals(this.database !== undefined)
    this.hold('opening', true)
    if (host.isRoom) host.core().connectAs(0)
  }

  /**
   * The journal that the next connection to a room sends.
   * @type {{ secret: string, epoch: number }}
   */
  get next() {
    return this.get(this.guest)
  }

  /** @param {number} id The core's number for a journal. */
  get(id) {
    return this.recovery?.get(id) ?? this.own
  }

  /**
   * Whether a journal is this node's own.
   * @param {string} secret
   */
  isOwn(secret) {
    return secret === this.own.secret
  }

  /**
   * Whether a journal has begun after this node's own. One from the future has not: the clock was set
   * back.
   * @param {Header} header
   */
  isYounger({ created = 0 }) {
    return created > this.own.created && created <= Date.now()
  }

  hasLeftovers() {
    const hasKeys = () => keysWith(this.prefix).length + keysWith(this.outbox).length > 0
    return this.database !== undefined || (this.isStored && hasKeys())
  }

  loadRecovery() {
    return (this.#loading ??= import('./offline.js').then(
      ({ Recovery }) => (this.recovery = new Recovery(this.#host, this)),
      (error) => {
        this.#loading = undefined
        throw fail('CANNOT_LOAD', `a part of the package cannot be loaded: ${error.message}`)
      },
    ))
  }

  /** @type {(reason: Hold, isHeld: boolean) => void} */
  hold(reason, isHeld) {
    if (isHeld) this.holds.add(reason)
    else this.holds.delete(reason)
    this.#host.core().hold(this.holds.size > 0)
  }

  /**
   * Treats the own journal like any other from now on. Performs that it lacks get a new session, and
   * a new secret. Resolves when its lock is free.
   */
  replaceOwn() {
    const old = this.own
    const released = old.release()
    this.own = new Journal(++this.lastId, old.database, this)
    // It must follow the old one, also within one tick of the clock.
    this.own.created = Math.max(this.own.created, old.created + 1)
    this.#host.tickets.storedBefore = 0
    this.#host.core().startNextJournal(this.own.id, old.kept)
    this.switchGuest()
    return released
  }

  /** Connects as the guest whose performs are next. */
  switchGuest() {
    const { core, channel, isRoom } = this.#host
    const id = core().nextJournal() ?? this.guest
    if (!isRoom || id === this.guest) return
    this.guest = id
    channel.changeSecret?.()
    core().connectAs(id)
  }

  /**
   * Takes all journals from the core, rejects the pending performs, and begins a new journal.
   * @param {(ticket: number) => Error} errorOf
   */
  rejectPending(errorOf) {
    const { core, tickets } = this.#host
    const pending = [...tickets.performs.keys()]
    // Sealed performs do not move to the next session.
    core().seal()
    this.replaceOwn()
    for (let id = 0; id < this.own.id; id++) core().discard(id)
    for (const ticket of pending) tickets.settle(ticket, errorOf(ticket))
  }

  /** Leaves all that is stored to other pages. */
  close() {
    this.own.storeDraft()
    this.own.release()
    this.#loading?.then(
      (recovery) => recovery.close(),
      () => {},
    )
  }

  /** Deletes all of this user's journals of the cluster or room. */
  async deleteStored() {
    if (!this.hasLeftovers()) return
    const { Recovery } = await import('./offline.js')
    await new Recovery(this.#host, this).destroy()
  }
}
