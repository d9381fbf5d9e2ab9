// Keeps a node's pending performs beyond its page. The rule: a perform is stored with its identity,
// and the next page of the same user resends it under that identity. The log removes duplicates, so
// no timer or lock decides whether it has run.
//
// This file follows the page's life cycle: it opens the journals when the page starts or returns,
// and saves them when it leaves. docs/internals/journals.md lists the other files.
import { jobs } from '../../common/finishing.js'
import { local } from '../../common/local.js'
import { USERS_KEY } from '../../common/login.js'
import { within } from '../database.js'
import { Deletion } from './deletion.js'
import { HANDED_BACK_PREFIX } from './rejections.js'
import { JournalSet } from './journal-set.js'
import { JournalWriter } from './journal-writer.js'
import { watchLifeCycle } from './life-cycle.js'
import { Logins } from './logins.js'
import { readTails } from './tails.js'

/** @import { JournalHost } from '../../api/host.js' */

const nextTask = () => new Promise((resolve) => setTimeout(resolve))

export class Journals {
  #host
  /**
   * `starting` until the node's predecessors have closed. `suspended` while the page is frozen or
   * cached, and `leaving` after any other `pagehide`. Only this file changes it.
   * @type {'starting' | 'open' | 'suspended' | 'leaving' | 'closed'}
   */
  phase = 'starting'
  /**
   * Identifies the latest `#open()`. Leaving, closing or changing the user cancels it.
   * @type {{ isReading: boolean } | undefined}
   */
  #attempt
  /** The user for whom that has looked, as JSON. */
  openedAs = ''
  /**
   * The latest `#open()`, or the wait for the next one.
   * @type {Promise<unknown>}
   */
  #opening
  #wasConnected = false
  #unlisten
  /** @type {(value?: undefined) => void} */
  #onOpen = () => {}
  /** @type {(value?: undefined) => void} */
  #onStop = () => {}
  #stopped = new Promise((resolve) => (this.#onStop = resolve))

  /**
   * @param {JournalHost} host
   * @param {import('./journal-set.js').Medium} medium
   * @param {Promise<unknown>} [predecessors] Resolves when this page's earlier nodes of the cluster
   *   have closed.
   */
  constructor(host, medium, predecessors) {
    this.#host = host
    /** @type {JournalSet} */
    this.set = new JournalSet(host, medium, () => this.writer.checkLog())
    this.user = this.set.user
    this.database = this.set.database
    this.writer = new JournalWriter(host, this)
    this.logins = new Logins(host, this)
    this.deletion = new Deletion(host, this)
    this.#unlisten = this.#listen()
    const start = () => (this.phase === 'starting' ? this.#open() : undefined)
    this.#opening = Promise.resolve(predecessors ? predecessors.then(start) : start())
  }

  #listen() {
    const all = (jobs().journals ??= new Set()).add(this)
    const unwatch = watchLifeCycle({
      draft: () => this.writer.draftTail(),
      leave: (mayReturn) => this.#leave(mayReturn),
      resume: () => this.#return(),
      show: () => this.#handleShow(),
      login: (id) => this.logins.handleLogin(id),
      stored: (key) => this.#handleStored(key),
    })
    return () => {
      all.delete(this)
      unwatch()
    }
  }

  /** @param {string} key Another page has changed this key of localStorage. */
  #handleStored(key) {
    if (key === USERS_KEY) this.#host.channel.checkUser?.(this.user.isForgotten)
    else if (key.startsWith(HANDED_BACK_PREFIX)) this.refreshStatus()
    else if (key.startsWith(this.set.prefix) && local().getItem(key)) this.#look()
  }

  /** Another node has changed what the browser has stored. */
  refreshStatus() {
    this.#host.refreshStatus()
  }

  get isClosed() {
    return this.phase === 'closed'
  }

  get #isAway() {
    return this.phase === 'suspended' || this.phase === 'leaving'
  }

  /** Changes when the node's work so far is left to other pages, or to another user. */
  get ownId() {
    return this.set.own.id
  }

  /**
   * Whether an unsent file is this node's user's.
   * @param {import('./ownership.js').Stamp} [stamp]
   */
  owns(stamp) {
    return stamp !== undefined && this.user.owns(stamp)
  }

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
    return this.#attempt?.isReading ? Promise.race([this.opened, this.#stopped]) : undefined
  }

  /**
   * Takes this node's journal, and loads all that this user has stored. Nothing is sent until then,
   * so that older performs go first.
   */
  async #open() {
    const { set } = this
    const attempt = { isReading: false }
    this.#attempt = attempt
    const isCurrent = () => this.#attempt === attempt
    this.#onOpen()
    set.own.mayBeBehind ||= this.#isAway
    this.phase = 'open'
    this.openedAs = JSON.stringify(this.user.stamp)
    set.hold('opening', true)
    try {
      attempt.isReading = set.hasLeftovers()
      if (set.own.mayBeBehind && attempt.isReading) await within(this.#queueBehindOthers(isCurrent))
      if (!isCurrent()) return
      set.own.mayBeBehind = false
      if (set.own.isTaken) set.replaceOwn()
      if (set.own.needsLock) await within(this.#acquire(isCurrent))
      if (!isCurrent()) return
      set.own.handle('verify')
      set.own.dropTail()
      this.#host.core().reclaim()
      if (set.hasLeftovers()) {
        const recovery = await within(set.loadRecovery())
        if (isCurrent()) await recovery.start()
      }
    } catch (/** @type {any} */ error) {
      if (!isCurrent()) return
      if (set.own.database) await this.writer.handleFailure(set.own, error)
      else
        this.#host.report(
          error?.code === 'CANNOT_LOAD' ? error.code : 'STORAGE_FAILED',
          `saved performs cannot be read (${error?.message ?? error})`,
        )
    }
    if (!isCurrent()) return
    attempt.isReading = false
    set.hold('opening', false)
  }

  reopen() {
    if (this.phase === 'open') this.#opening = this.#open()
  }

  /**
   * Journals are sent in the order of their age. So a page that returns to the work of other pages
   * begins a new journal, and loads its old one with theirs.
   * @param {() => boolean} isCurrent
   */
  async #queueBehindOthers(isCurrent) {
    const { set } = this
    const { own } = set
    own.handle('suspend')
    const hasOthers =
      this.database || [...readTails(set.prefix).keys()].some((secret) => secret !== own.secret)
    // If this fails, so does the scan that follows, which reports it.
    const recovery = hasOthers && (await set.loadRecovery().catch(() => undefined))
    const hasWork = recovery && (await recovery.hasWork().catch(() => false))
    if (hasWork && this.writer.isSaved && isCurrent() && own === set.own) await set.replaceOwn()
  }

  /** @param {() => boolean} isCurrent */
  async #acquire(isCurrent) {
    const { set } = this
    const queues = set.own.database ? (await set.loadRecovery()).queues : undefined
    while (isCurrent() && set.own.needsLock) {
      const { own } = set
      const isMine = await own.acquire(queues, () => this.phase === 'open' && own === set.own)
      if (isCurrent() && own === set.own && !isMine) set.replaceOwn()
    }
  }

  /**
   * @param {boolean} mayReturn The page is frozen or cached, and must not keep its journals from
   *   other pages meanwhile.
   */
  #leave(mayReturn) {
    this.phase = mayReturn ? 'suspended' : 'leaving'
    this.#attempt = undefined
    if (mayReturn) this.#releaseOlder()
    this.writer.saveTail()
    const { own } = this.set
    // An idle page with a log stays the same guest.
    if (mayReturn && (this.#host.tickets.performs.size > 0 || !own.database)) own.suspend()
  }

  /** Leaves the older journals to other pages. This node's performs must not overtake them. */
  #releaseOlder() {
    if (!this.set.recovery?.stop()) return
    this.set.hold('opening', true)
    // Their performs are not settled just because the page no longer has them.
    this.#opening = Promise.race([
      new Promise((resolve) => (this.#onOpen = resolve)),
      this.#stopped,
    ])
  }

  #return() {
    this.logins.finishLogout()
    if (!this.#isAway) return
    // Like a new page, it cannot tell whether the user who has logged out has logged in again.
    this.user.handle({ type: 'expect' })
    this.#opening = this.#open()
  }

  /** A page that is shown again may have been suspended, so it resumes. */
  #handleShow() {
    const { set } = this
    this.logins.finishLogout()
    if (!set.own.database || this.phase !== 'open') return
    // The journal may be replaced, and must then have its performs however that write ends.
    if (set.own.isWriting) this.writer.saveTail()
    set.own.mayBeBehind = true
    this.reopen()
  }

  /** Called after each perform, and after each turn of the core. */
  update() {
    const { set } = this
    if (this.isClosed) return
    this.deletion.noteEpoch()
    if (this.#isAway) this.writer.saveTail()
    else if (set.lastId > 0 && this.#host.core().mustRestart()) this.reopen()
    if (set.lastId > 0) set.switchGuest()
    if (this.phase === 'open') set.recovery?.keptStates.update()
    const isConnected = this.#host.channel.connected !== false
    if (isConnected && !this.#wasConnected) this.#look()
    this.#wasConnected = isConnected
  }

  /** Looks for journals that other pages have left since this node has started. */
  #look() {
    if (this.phase === 'open' && this.set.hasLeftovers())
      this.set.loadRecovery().then(
        (recovery) => this.phase === 'open' && recovery.look(),
        () => {},
      )
  }

  /** Stops showing the room and other pages' performs, until the journals are opened again. */
  clearShown() {
    this.#attempt = undefined
    this.set.recovery?.stop()
    if (this.#host.isRoom) this.#host.core().forget()
  }

  /** Resolves with whether the pending performs will outlive `close()`. */
  async stored() {
    await this.opened
    // The core's turn starts the writes, and its next one learns that they have ended.
    await nextTask()
    await Promise.all([this.set.own.written(), this.set.recovery?.written()])
    await nextTask()
    return this.set.own.database !== undefined
  }

  /**
   * The node begins to close. Without a log that rejects its performs, so they are not stored.
   */
  closing() {
    if (this.isClosed) return
    if (this.set.own.database) this.writer.saveTail()
    else if (!this.#isAway) this.set.own.saveTail()
    this.#releaseOlder()
    this.stop()
  }

  /** Stops following the page. The own journal keeps its lock until `close()`. */
  stop() {
    this.phase = 'closed'
    this.#attempt = undefined
    this.#onStop()
    this.#unlisten()
    this.set.recovery?.stop()
  }

  /** The node has closed or crashed. What is stored is for another page. */
  close() {
    this.stop()
    this.set.close()
    // What is left is now the work of a room that this page does not have open.
    for (const { set } of jobs().journals ?? []) set.recovery?.tally.update()
  }

  /** Deletes this user's journals. The node stores nothing more. */
  async destroy() {
    this.#host.tickets.storedBefore = 0
    this.#host.handedBack.clear()
    this.set.own.saveTail()
    this.close()
    await this.set.deleteStored()
  }
}
