// Keeps a node's pending performs beyond its page. The rule: a perform is stored with its identity,
// and the next page of the same user resends it under that identity. The log removes duplicates, so
// no timer or lock decides whether it has run.
//
// This file follows the page's life cycle and its user. journal.js has the node's own journal,
// recovery.js finds those of other pages, journal-state.js decides what happens to each, and
// src/client/recovery.rs sends them.
import { fail } from '../../common/errors.js'
import { jobs } from '../../common/finishing.js'
import { CONFLICT, within } from '../database.js'
import { Journal } from './journal.js'
import { watchLifeCycle } from './life-cycle.js'
import { keysWith, queueName, readTails, tailPrefix } from './tails.js'
import { User } from './user.js'

/** @import { AppOptions } from '../../common/options.js' */
/** @import { AnyNode } from '../../api/context.js' */
/** @import { Tickets } from '../../api/tickets.js' */
/** @import { Core, Report } from '../../types/asks.js' */
/** @import { Header } from './queue.js' */
/** @import { Call } from './stored-journals.js' */
/** @typedef {import('./offline.js').Recovery} Recovery Loaded on demand. */
/**
 * What the journals need of their node.
 * @typedef {object} Host
 * @property {() => Core} core
 * @property {AnyNode} node
 * @property {AppOptions} options The options as the app has passed them.
 * @property {Tickets} tickets
 * @property {{ connected?: boolean, changeSecret?: () => void }} channel
 * @property {boolean} isRoom
 * @property {Report} report
 * @property {(refusal: Call & { error: Error }) => void} refuse Emits `refused`.
 * @property {() => Promise<typeof import('./offline.js')>} load Loads the code that most pages
 *   never need.
 */

const nextTask = () => new Promise((resolve) => setTimeout(resolve))

export class Journals {
  #host
  /**
   * The node's own journal.
   * @type {Journal}
   */
  #own
  /** @type {Promise<Recovery> | undefined} */
  #loading
  /** @type {Recovery | undefined} */
  #recovery
  /** The journal whose secret the connection has. */
  #guest = 0
  #lastId = 0
  /**
   * `starting` until the node's predecessors have closed. `suspended` while the page is frozen or
   * cached, and `leaving` after any other `pagehide`.
   * @type {'starting' | 'open' | 'suspended' | 'leaving' | 'closed'}
   */
  #phase = 'starting'
  /**
   * Identifies the latest `#open()`. Leaving, closing or changing the user cancels it.
   * @type {object | undefined}
   */
  #attempt
  /** The user for whom it has looked, as JSON. */
  #openedAs = ''
  /** Cleared while storage lacks performs because it has failed. Only this page can send those. */
  #isSaved = true
  #isReading = false
  /** Nothing is sent, because storage may have older performs. */
  #isHeld = true
  /** Nothing is sent, because the next page would conclude from the failed log that it never was. */
  #isDeletingLog = false
  /** The page was away, and has not looked at what other pages have stored meanwhile. */
  #hasReturned = false
  #wasConnected = false
  /** The relay has let this node into the room, so its state is more than the cached copy. */
  #hasEntered = false
  /** Cleared when the node has withheld the work of a user who has logged out. */
  #hasUser = true
  #unlisten
  /** @type {(value?: undefined) => void} */
  #onStop = () => {}
  /** @type {(value?: undefined) => void} */
  #onOpen = () => {}
  #stopped = new Promise((resolve) => (this.#onStop = resolve))
  /**
   * The latest `#open()`, or the wait for the next one.
   * @type {Promise<unknown>}
   */
  #opening
  /** Resolves when the node has the journals that it found when it started or came back. */
  get opened() {
    return this.afterOpening()
  }
  /**
   * Waits until the node has its journals, and then for `wait`. Repeats both if a token or an event
   * has replaced the attempt meanwhile.
   * @param {() => unknown} [wait]
   */
  async afterOpening(wait) {
    for (let seen; seen !== this.#opening;) {
      await (seen = this.#opening)
      await wait?.()
    }
  }
  /**
   * Set while there are journals to read. Resolves when they are read, or the node closes.
   * @type {Promise<unknown> | undefined}
   */
  get reading() {
    return this.#isReading && this.#attempt ? Promise.race([this.opened, this.#stopped]) : undefined
  }

  /**
   * @param {Host} host
   * @param {Promise<unknown>} [predecessors] Resolves when this page's earlier nodes of the cluster
   *   have closed.
   */
  constructor(host, predecessors) {
    const {
      options,
      options: { offline, channel },
    } = host
    this.#host = host
    this.user = new User(options, (code, message) =>
      queueMicrotask(() => host.report(code, message)),
    )
    this.prefix = tailPrefix(options)
    /** The prefix of what release 65ffa68 has stored (legacy.js). */
    this.outbox = this.prefix.replace(':journal:', ':outbox:')
    const database =
      offline || offline === '' ? queueName(channel.url, channel.room, offline) : undefined
    this.database = database
    this.#own = new Journal(0, this.prefix, database, this.user)
    host.core().useJournals(database !== undefined)
    this.#hold(true)
    if (host.isRoom) host.core().connectAs(0)
    this.#unlisten = this.#listen()
    const start = () => (this.#phase === 'starting' ? this.#open() : undefined)
    this.#opening = Promise.resolve(predecessors ? predecessors.then(start) : start())
  }

  #listen() {
    const all = (jobs().journals ??= new Set()).add(this)
    const unwatch = watchLifeCycle({
      draft: () => this.#draft(),
      leave: (mayReturn) => this.#leave(mayReturn),
      resume: () => this.#return(),
      show: () => this.#handleShow(),
      login: (id) => this.#handleLogin(id),
      stored: (key) => (key.startsWith(this.prefix) || key.startsWith(this.outbox)) && this.#look(),
    })
    return () => {
      all.delete(this)
      unwatch()
    }
  }

  #handleLogin(id = '') {
    this.user.refresh(id)
    this.#hasUser = true
    for (const job of jobs()) if (job.isResend && !this.user.isLoggedIn) job.end()
    if (!this.#host.channel.connected) this.handleOutage()
  }

  /** The secret for the next connection to a room. */
  get secret() {
    return (this.#recovery?.get(this.#guest) ?? this.#own).secret
  }

  /** The epoch of the journal that the next connection sends. */
  get epoch() {
    return (this.#recovery?.get(this.#guest) ?? this.#own).epoch
  }

  /** Changes when the node's work so far is left to other pages, or to another user. */
  get ownId() {
    return this.#own.id
  }

  nextId() {
    return ++this.#lastId
  }

  /**
   * Whether a journal is this node's own.
   * @param {string} secret
   */
  isOwn(secret) {
    return secret === this.#own.secret
  }

  /**
   * Whether an unsent file is this node's user's.
   * @param {import('./ownership.js').Stamp} [stamp]
   */
  owns(stamp) {
    return stamp !== undefined && this.user.owns(stamp, this.database !== undefined)
  }

  /**
   * Whether a journal has begun after this node's own. One from the future has not: the clock was set
   * back.
   * @param {Header} header
   */
  isYounger({ created = 0 }) {
    return created > this.#own.created && created <= Date.now()
  }

  get #isAway() {
    return this.#phase === 'suspended' || this.#phase === 'leaving'
  }

  #hasLeftovers() {
    return (
      this.database !== undefined ||
      keysWith(this.prefix).length > 0 ||
      keysWith(this.outbox).length > 0
    )
  }

  #load() {
    return (this.#loading ??= this.#host.load().then(
      ({ Recovery }) => (this.#recovery = new Recovery(this.#host, this)),
      (error) => {
        this.#loading = undefined
        throw fail('CANNOT_LOAD', `a part of the package cannot be loaded: ${error.message}`)
      },
    ))
  }

  /**
   * Takes this node's journal, and loads all that this user has stored. Nothing is sent until then,
   * so that older performs go first.
   */
  async #open() {
    const { core } = this.#host
    const attempt = (this.#attempt = {})
    const isCurrent = () => this.#attempt === attempt
    this.#onOpen()
    this.#hasReturned ||= this.#isAway
    this.#phase = 'open'
    this.#openedAs = JSON.stringify(this.user.stamp)
    this.#hold(true)
    try {
      this.#isReading = this.#hasLeftovers()
      if (this.#hasReturned && this.#isReading) await within(this.#queueBehindOthers(isCurrent))
      if (!isCurrent()) return
      this.#hasReturned = false
      if (this.#own.isTaken) this.#replaceOwn()
      if (this.#own.needsLock) await within(this.#acquire(isCurrent))
      if (!isCurrent()) return
      this.#own.handle('verify')
      this.#own.dropTail()
      core().reclaim()
      if (this.#hasLeftovers()) {
        const recovery = await within(this.#load())
        if (isCurrent()) await recovery.start()
      }
    } catch (/** @type {any} */ error) {
      if (!isCurrent()) return
      if (this.#own.database) await this.#failWrite(this.#own, error)
      else
        this.#host.report(
          error?.code === 'CANNOT_LOAD' ? error.code : 'STORAGE_FAILED',
          `saved performs cannot be read (${error?.message ?? error})`,
        )
    }
    if (!isCurrent()) return
    this.#isReading = false
    this.#hold(false)
  }

  /** @param {boolean} isHeld */
  #hold(isHeld) {
    this.#isHeld = isHeld
    this.#host.core().hold?.(isHeld || this.#isDeletingLog)
  }

  /**
   * Journals are sent in the order of their age. So a page that returns to the work of other pages
   * begins a new journal, and loads its old one with theirs.
   * @param {() => boolean} isCurrent
   */
  async #queueBehindOthers(isCurrent) {
    const own = this.#own
    own.handle('suspend')
    const hasOthers =
      this.database || [...readTails(this.prefix).keys()].some((secret) => secret !== own.secret)
    // If this fails, so does the scan that follows, which reports it.
    const recovery = hasOthers && (await this.#load().catch(() => undefined))
    const hasWork = recovery && (await recovery.hasWork().catch(() => false))
    if (hasWork && this.#isSaved && isCurrent() && own === this.#own) await this.#replaceOwn()
  }

  /** @param {() => boolean} isCurrent */
  async #acquire(isCurrent) {
    const queues = this.#own.database ? (await this.#load()).queues : undefined
    while (isCurrent() && this.#own.needsLock) {
      const own = this.#own
      const isMine = await own.acquire(queues, () => this.#phase === 'open' && own === this.#own)
      if (isCurrent() && own === this.#own && !isMine) this.#replaceOwn()
    }
  }

  /**
   * Treats the own journal like any other from now on. Performs that it lacks get a new session, and
   * a new secret. Resolves when its lock is free.
   */
  #replaceOwn() {
    const old = this.#own
    const released = old.release()
    this.#hasReturned = false
    this.#own = new Journal(this.nextId(), this.prefix, old.database, this.user)
    // It must follow the old one, also within one tick of the clock.
    this.#own.created = Math.max(this.#own.created, old.created + 1)
    this.#host.tickets.storedBefore = 0
    this.#host.core().startNextJournal(this.#own.id, old.kept)
    this.#switchGuest()
    return released
  }

  /**
   * @param {boolean} mayReturn The page is frozen or cached, and must not keep its journals from
   *   other pages meanwhile.
   */
  #leave(mayReturn) {
    this.#phase = mayReturn ? 'suspended' : 'leaving'
    this.#attempt = undefined
    if (mayReturn) this.#releaseOlder()
    this.#save()
    // An idle page with `offline` stays the same guest.
    if (mayReturn && (this.#host.tickets.performs.size > 0 || !this.#own.database))
      this.#own.suspend()
  }

  /** Leaves the older journals to other pages. This node's performs must not overtake them. */
  #releaseOlder() {
    if (!this.#recovery?.stop()) return
    this.#hold(true)
    // Their performs are not settled just because the page no longer has them.
    this.#opening = Promise.race([
      new Promise((resolve) => (this.#onOpen = resolve)),
      this.#stopped,
    ])
  }

  #return() {
    if (this.#isAway) this.#opening = this.#open()
  }

  /** A page that is shown again may have been suspended, so it resumes. */
  #handleShow() {
    if (!this.#own.database || this.#phase !== 'open') return
    // The journal may be given up, and must then have its performs however that write ends.
    if (this.#own.isWriting) this.#save()
    this.#hasReturned = true
    this.#reopen()
  }

  #draft() {
    const { core, tickets } = this.#host
    if (this.#phase !== 'open') return
    this.#own.keepDraft(tickets.performs.size > 0 ? core().seal() : undefined)
    // The user may stay.
    if (!this.#isHeld) core().reclaim?.()
  }

  /** Stores what the own journal lacks. */
  #save() {
    // There is no time to find out whether its newest performs must follow another page's.
    if (this.#own.isTaken || (this.#hasReturned && this.#isSaved)) this.#replaceOwn()
    this.#noteEpoch()
    try {
      // A perform in a callback may save meanwhile.
      const bytes = this.#host.core().seal?.()
      // The core has crashed, so the last tail is the best that there is.
      if (this.#phase === 'closed') return
      this.#own.saveTail(bytes, this.#phase === 'suspended')
      this.#isSaved = true
      if (this.#own.database) this.#host.tickets.storedBefore = this.#host.tickets.next
    } catch (error) {
      const wasSaved = this.#isSaved
      this.#isSaved = false
      if (wasSaved)
        this.#host.report(
          'STORAGE_FAILED',
          `pending performs cannot be saved in localStorage (${error}): those that are not sent yet are lost`,
        )
    }
  }

  /** Called after each perform, and after each turn of the core. */
  update() {
    if (this.#phase === 'closed') return
    this.#noteEpoch()
    if (this.#isAway) this.#save()
    else if (this.#lastId > 0 && this.#host.core().mustRestart?.()) this.#reopen()
    if (this.#lastId > 0) this.#switchGuest()
    const isConnected = this.#host.channel.connected !== false
    if (isConnected && !this.#wasConnected) this.#look()
    this.#wasConnected = isConnected
    this.#hasUser ||= isConnected
  }

  #reopen() {
    if (this.#phase === 'open') this.#opening = this.#open()
  }

  /** Any epoch will do, because a journal ends when its room is deleted. */
  #noteEpoch() {
    if (!this.#host.isRoom || (this.#hasEntered && this.#own.epoch > 0)) return
    const [own, { term, phase }] = [this.#own, this.#host.core().status()]
    this.#hasEntered ||= phase === 'member' && term > 0
    if (own.epoch > 0 || term === 0) return
    own.epoch = term
    if (own.database && this.#host.tickets.performs.size > 0)
      own.write((log) => log.restamp()).catch(() => {})
  }

  /**
   * The relay refuses the connection, because its work was meant for a room that has been deleted.
   * Resolves with whether the node can go on: it can if that was only an earlier page's work, or if
   * it knows the deleted room only from the cached copy.
   * @param {Error} error
   * @param {boolean} isReplaced The room has been created again, so journals with a later epoch may
   *   be for the new one.
   * @param {() => void} dropCopy
   */
  async handleDeletion(error, isReplaced, dropCopy) {
    const [guest, { core }] = [this.#guest, this.#host]
    // The relay also refuses a connection for the state that it starts from.
    const mayBeCopy = !this.#hasEntered && this.#own.epoch > 0 && this.epoch > this.#own.epoch
    if (isReplaced && guest !== this.#own.id && !mayBeCopy) {
      await this.#recovery?.reject(error, (id) => id === guest)
      this.#switchGuest()
      return true
    }
    await this.opened
    await this.#recovery?.reject(error, (_, epoch) => !isReplaced || epoch <= this.#own.epoch)
    const own = this.#own
    if (!isReplaced || this.#hasEntered) this.#stop()
    // Storage first, because the app may close the node as soon as a perform is rejected.
    own.handle('suspend')
    await own.written()
    if (own.database) await this.#recovery?.queues?.remove(own.secret).catch(() => {})
    own.saveTail()
    dropCopy()
    if (this.#phase === 'closed') return false
    this.#clearShown()
    // Sealed performs do not move to the next session.
    core().seal()
    this.#rejectPending(error, false)
    this.#reopen()
    return true
  }

  /** Connects as the guest whose performs are next. */
  #switchGuest() {
    const { core, channel, isRoom } = this.#host
    const id = core().nextJournal?.() ?? this.#guest
    if (!isRoom || id === this.#guest) return
    this.#guest = id
    this.user.warnIfOther(this.#recovery?.get(id)?.user)
    channel.changeSecret?.()
    core().connectAs(id)
  }

  /** Looks for journals that other pages have left since this node has started. */
  #look() {
    if (this.#phase === 'open' && this.#hasLeftovers())
      this.#load().then(
        (recovery) => this.#phase === 'open' && recovery.look(),
        () => {},
      )
  }

  /**
   * Writes a record of the core.
   * @param {number} id
   * @param {number} number
   * @param {boolean} begins
   * @param {Uint8Array} bytes
   */
  async write(id, number, begins, bytes) {
    const own = this.#own
    if (id !== own.id) return this.#recovery?.write(id, number, begins, bytes)
    const { core, tickets } = this.#host
    const ticket = tickets.next
    try {
      await own.write((log) => log.write(begins, bytes).then(() => (own.kept = number)))
      if (own === this.#own) tickets.storedBefore = Math.max(tickets.storedBefore, ticket)
      core().kept?.(id, number)
    } catch (error) {
      if (error !== CONFLICT) return this.#failWrite(own, error)
      if (own !== this.#own || this.#phase === 'closed') return
      this.#replaceOwn()
      this.#reopen()
    }
  }

  /** The browser has closed the database, perhaps because the site's data was cleared. */
  checkLog() {
    const own = this.#own
    if (this.#host.tickets.performs.size > 0)
      own.write((log) => log.checkPresence()).catch((error) => this.#failWrite(own, error))
  }

  /**
   * @param {Journal} own
   * @param {any} error
   */
  async #failWrite(own, error) {
    if (error === CONFLICT || !own.database || own !== this.#own || this.#phase === 'closed') return
    own.dropLog()
    this.#isSaved = false
    if (this.#recovery) this.#recovery.hasFailed = true
    this.#host.tickets.storedBefore = 0
    this.#isDeletingLog = true
    this.#hold(this.#isHeld)
    this.#host.core().stopKeeping?.()
    // First, because the page may die once the log is deleted.
    const message = `pending performs cannot be saved in IndexedDB (${error?.message ?? error}): this node continues without \`offline\``
    this.#host.report(error?.code === 'CANNOT_LOAD' ? error.code : 'STORAGE_FAILED', message)
    await this.#recovery?.queues?.remove(own.secret).catch(() => {})
    this.#isDeletingLog = false
    this.#hold(this.#isHeld)
  }

  /**
   * Called with each token before a connection uses it. Throws if the node must not use it.
   * @param {string | undefined} token
   */
  useToken(token) {
    if (!token) {
      this.user.missToken()
      return this.handleOutage()
    }
    const change = this.user.compare(token)
    if (change === 'other') this.#keepForOwner()
    if (change === 'first') this.#clearShown()
    this.user.useToken(token)
    this.#hasUser = true
    if (change === 'same' && JSON.stringify(this.user.stamp) === this.#openedAs) return
    this.#reopen()
    if (this.#own.database) this.#own.write((log) => log.restamp()).catch(() => {})
  }

  /** The node has no connection. After a logout, it cannot finish that user's work any more. */
  handleOutage() {
    if (this.#phase === 'closed' || !this.#hasUser || !this.user.hasLoggedOut) return
    this.#hasUser = false
    this.#keepForOwner()
    this.user.forget()
    // A connection that is being opened has the last user's token.
    this.#host.channel.changeSecret?.()
    this.#reopen()
  }

  /**
   * Leaves the pending performs in storage for their owner's next login, and shows nothing of that
   * user any more.
   */
  #keepForOwner() {
    this.#clearShown()
    this.#save()
    const fate = this.#isSaved ? "it is saved for its user's next login" : 'it could not be saved'
    const why = `the user changed while this perform was pending, and ${fate}`
    this.#rejectPending(fail('OUTCOME_UNKNOWN', why), this.#isSaved)
  }

  /**
   * Takes all journals from the core, rejects the pending performs, and begins a new journal.
   * @param {Error} error
   * @param {boolean} isStored They will be sent all the same.
   */
  #rejectPending(error, isStored) {
    const { core, tickets } = this.#host
    const pending = [...tickets.performs.keys()]
    this.#replaceOwn()
    for (let id = 0; id < this.#own.id; id++) core().discard?.(id)
    if (isStored) tickets.stored.add(error)
    for (const ticket of pending) tickets.settle(ticket, error)
  }

  #clearShown() {
    this.#attempt = undefined
    this.#recovery?.stop()
    if (this.#host.isRoom) this.#host.core().forget?.()
  }

  /** Resolves with whether the pending performs will outlive `close()`. */
  async stored() {
    await this.opened
    // The core's turn starts the writes, and its next one learns that they have ended.
    await nextTask()
    await Promise.all([this.#own.written(), this.#recovery?.written()])
    await nextTask()
    return this.#own.database !== undefined
  }

  /**
   * The node begins to close. Without `offline` that rejects its performs, so they are not stored.
   */
  closing() {
    if (this.#phase === 'closed') return
    if (this.#own.database) this.#save()
    else if (!this.#isAway) this.#own.saveTail()
    this.#releaseOlder()
    this.#stop()
  }

  #stop() {
    this.#phase = 'closed'
    this.#attempt = undefined
    this.#onStop()
    this.#unlisten()
    this.#recovery?.stop()
  }

  /** The node has closed or crashed. What is stored is for another page. */
  close() {
    this.#stop()
    this.#own.storeDraft()
    this.#own.release()
    this.#loading?.then(
      (recovery) => recovery.close(),
      () => {},
    )
  }

  /** Deletes all of this user's journals of the cluster or room. The node stores nothing more. */
  async destroy() {
    this.#host.tickets.storedBefore = 0
    this.#own.saveTail()
    this.close()
    if (this.#hasLeftovers())
      await new (await this.#host.load()).Recovery(this.#host, this).destroy()
  }
}
