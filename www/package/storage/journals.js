// Keeps a node's pending performs beyond its page. The rule: a perform is stored with its identity,
// and the next page of the same user resends it under that identity. The log removes duplicates, so
// no timer or lock decides whether it has run.
//
// This file follows the page's life cycle and its user. journal.js has the node's own journal,
// recovery.js takes over those of other pages, and src/client/recovery.rs sends them.
import { fail } from '../common/errors.js'
import { jobs } from '../common/finishing.js'
import { LOGIN_KEY } from '../common/login.js'
import { within } from './database.js'
import { Journal } from './journal.js'
import { keysWith, tailPrefix } from './tails.js'
import { User } from './user.js'

/** @import { AppOptions } from '../common/options.js' */
/** @import { AnyNode } from '../api/context.js' */
/** @import { Tickets } from '../api/tickets.js' */
/** @import { Core, Report } from '../types/asks.js' */
/** @typedef {import('./offline.js').Recovery} Recovery Loaded on demand. */
/** @typedef {{ name: string, args: unknown[], version: number }} Call */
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
   * The secrets of this node's earlier journals. The core still has their performs.
   * @type {Set<string>}
   */
  givenUp = new Set()
  /**
   * `starting` until the node's predecessors have closed. `away` from `pagehide` or `freeze` until
   * the page is back.
   */
  #phase = 'starting'
  /**
   * Identifies the latest `#open()`. Leaving, closing or changing the user cancels it.
   * @type {object | undefined}
   */
  #attempt
  /** The user for whom it has looked, as JSON. */
  #openedAs = ''
  /** The last `#save()` has worked. */
  #isSaved = true
  #isReading = false
  #wasConnected = false
  /** Cleared when the node has withheld the work of a user who has logged out. */
  #hasUser = true
  #unlisten
  /** @type {(value?: undefined) => void} */
  #onStop = () => {}
  #stopped = new Promise((resolve) => (this.#onStop = resolve))
  /**
   * Resolves when the node has the journals that it found when it started or came back.
   * @type {Promise<void>}
   */
  opened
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
      offline || offline === ''
        ? `conflux:queue:${channel.url}:${channel.room}:${offline}`
        : undefined
    this.database = database
    this.#own = new Journal(0, this.prefix, database, this.user)
    host.core().useJournals(database !== undefined)
    host.core().hold(true)
    if (host.isRoom) host.core().connectAs(0)
    this.#unlisten = this.#listen()
    const start = () => (this.#phase === 'starting' ? this.#open() : undefined)
    this.opened = Promise.resolve(predecessors ? predecessors.then(start) : start())
  }

  #listen() {
    /** @type {[EventTarget | undefined, string, (event: any) => void][]} */
    const listeners = [
      [globalThis, 'pagehide', ({ persisted }) => this.#leave(persisted)],
      [globalThis, 'pageshow', () => this.#return()],
      [globalThis.document, 'freeze', () => this.#leave(true)],
      [globalThis.document, 'resume', () => this.#return()],
      [
        globalThis,
        'storage',
        ({ key, newValue }) => {
          // The app may have cleared localStorage since.
          if (key === LOGIN_KEY) handleLogin(JSON.parse(newValue ?? '{}').id)
          else if (newValue && (key.startsWith(this.prefix) || key.startsWith(this.outbox)))
            this.#look()
        },
      ],
    ]
    const handleLogin = (id = '') => {
      this.user.refresh(id)
      this.#hasUser = true
      if (!this.#host.channel.connected) this.handleOutage()
    }
    const logouts = (jobs().onLogout ??= new Set())
    logouts.add(handleLogin)
    for (const [target, type, listener] of listeners) target?.addEventListener(type, listener)
    return () => {
      logouts.delete(handleLogin)
      for (const [target, type, listener] of listeners) target?.removeEventListener(type, listener)
    }
  }

  /** The secret for the next connection to a room. */
  get secret() {
    return (this.#recovery?.get(this.#guest) ?? this.#own).secret
  }

  /** The epoch of the journal that the next connection sends. */
  get epoch() {
    return (this.#recovery?.get(this.#guest) ?? this.#own).epoch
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
   * Takes this node's journal and those of closed pages. Nothing is sent until then, so that older
   * performs go first.
   */
  async #open() {
    const { core } = this.#host
    const attempt = (this.#attempt = {})
    const isCurrent = () => this.#attempt === attempt
    this.#phase = 'open'
    this.#openedAs = JSON.stringify(this.user.stamp)
    try {
      this.#isReading = this.#hasLeftovers()
      if (this.#own.isTaken) this.#giveUp()
      if (this.#own.needsLock) {
        core().hold(true)
        await within(this.#acquire(isCurrent))
      }
      if (!isCurrent()) return
      this.#own.dropTail()
      core().reclaim()
      if (this.#hasLeftovers()) {
        core().hold(true)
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
    core().hold(false)
  }

  /** @param {() => boolean} isCurrent */
  async #acquire(isCurrent) {
    const queues = this.#own.database ? (await this.#load()).queues : undefined
    while (isCurrent() && this.#own.needsLock) {
      const own = this.#own
      const isMine = await own.acquire(queues, () => this.#phase === 'open' && own === this.#own)
      if (isCurrent() && own === this.#own && !isMine) this.#giveUp()
    }
  }

  /** Leaves the stored performs to another page. Later ones get a new session, and a new secret. */
  #giveUp() {
    const { database, secret } = this.#own
    this.givenUp.add(secret)
    this.#own.release(true)
    this.#own = new Journal(this.nextId(), this.prefix, database, this.user)
    this.#host.core().giveUp(this.#own.id)
    this.#switchGuest()
  }

  /**
   * @param {boolean} mayReturn The page is frozen or cached, and must not keep its journals from
   *   other pages meanwhile.
   */
  #leave(mayReturn) {
    this.#phase = 'away'
    this.#attempt = undefined
    if (mayReturn) this.#giveBack()
    this.#save()
    // An idle page with `offline` stays the same guest.
    if (mayReturn && (this.#host.tickets.performs.size > 0 || !this.#own.database))
      this.#own.release()
  }

  /** Leaves the older journals to other pages. This node's performs must not overtake them. */
  #giveBack() {
    if (this.#recovery?.stop()) this.#host.core().hold?.(true)
  }

  #return() {
    if (this.#phase === 'away') this.opened = this.#open()
  }

  /** Stores what the own journal lacks. */
  #save() {
    if (this.#own.isTaken) this.#giveUp()
    try {
      // A perform in a callback may save meanwhile.
      const bytes = this.#host.core().seal?.()
      this.#own.saveTail(bytes)
      this.#isSaved = true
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
    if (this.#host.isRoom && this.#own.epoch === 0) this.#noteEpoch()
    if (this.#phase === 'away') this.#save()
    if (this.#lastId > 0) this.#switchGuest()
    const isConnected = this.#host.channel.connected !== false
    if (isConnected && !this.#wasConnected) this.#look()
    this.#wasConnected = isConnected
    this.#hasUser ||= isConnected
  }

  /** Any epoch will do, because a node stops when its room is deleted. */
  #noteEpoch() {
    const own = this.#own
    own.epoch = this.#host.core().status().term
    if (own.epoch > 0 && own.database && this.#host.tickets.performs.size > 0)
      own.write((log) => log.restamp()).catch(() => {})
  }

  /**
   * The relay refuses the connection, because its work was meant for a room that has been deleted.
   * Resolves with whether the node can go on: it can if that was only an earlier page's work.
   * @param {Error} error
   * @param {boolean} isReplaced The room has been created again, so journals with a later epoch may
   *   be for the new one.
   */
  async handleDeletion(error, isReplaced) {
    const [guest, own] = [this.#guest, this.#own]
    if (isReplaced && guest !== own.id) {
      await this.#recovery?.reject(error, (id) => id === guest)
      this.#switchGuest()
      return true
    }
    await this.opened
    await this.#recovery?.reject(error, (_, epoch) => !isReplaced || epoch <= own.epoch)
    this.#stop()
    own.saveTail()
    await own.written()
    if (own.database) await this.#recovery?.queues?.remove(own.secret).catch(() => {})
    own.dropLog()
    return false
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
    try {
      await own.write((log) => log.write(number, begins, bytes))
      this.#host.core().kept?.(id, number)
    } catch (error) {
      await this.#failWrite(own, error)
    }
  }

  /**
   * @param {Journal} own
   * @param {any} error
   */
  async #failWrite(own, error) {
    if (!own.database || own !== this.#own || this.#phase === 'closed') return
    own.dropLog()
    // First, because the page may die once the log is deleted.
    const message = `pending performs cannot be saved in IndexedDB (${error?.message ?? error}): this node continues without \`offline\``
    this.#host.report(error?.code === 'CANNOT_LOAD' ? error.code : 'STORAGE_FAILED', message)
    // Or the next page would take what is sent from now on for something that was never sent.
    await this.#recovery?.queues?.remove(own.secret).catch(() => {})
    if (own === this.#own) this.#host.core().stopKeeping?.()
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
    if (change === 'other') this.#withhold()
    if (change === 'first') this.#hide()
    this.user.useToken(token)
    this.#hasUser = true
    if (change === 'same' && JSON.stringify(this.user.stamp) === this.#openedAs) return
    if (this.#phase === 'open') this.opened = this.#open()
    if (this.#own.database) this.#own.write((log) => log.restamp()).catch(() => {})
  }

  /** The node has no connection. After a logout, it cannot finish that user's work any more. */
  handleOutage() {
    if (this.#phase === 'closed' || !this.#hasUser || !this.user.hasLoggedOut) return
    this.#hasUser = false
    this.#withhold()
    this.user.forget()
    // A connection that is being opened has the last user's token.
    this.#host.channel.changeSecret?.()
    if (this.#phase === 'open') this.opened = this.#open()
  }

  /**
   * Leaves the pending performs in storage for their owner's next login, and shows nothing of that
   * user any more.
   */
  #withhold() {
    const { core, tickets } = this.#host
    this.#hide()
    this.#save()
    const pending = [...tickets.performs.keys()]
    this.#giveUp()
    for (let id = 0; id < this.#own.id; id++) core().discard?.(id)
    const fate = this.#isSaved ? "it is saved for its user's next login" : 'it could not be saved'
    for (const ticket of pending)
      tickets.settle(
        ticket,
        fail('OUTCOME_UNKNOWN', `the user changed while this perform was pending, and ${fate}`),
      )
  }

  #hide() {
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
    else if (this.#phase !== 'away') this.#own.saveTail()
    this.#giveBack()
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
    this.#own.release(true)
    this.#loading?.then(
      (recovery) => recovery.close(),
      () => {},
    )
  }

  /** Deletes all of this user's journals of the cluster or room. The node stores nothing more. */
  async destroy() {
    this.#own.saveTail()
    this.close()
    if (this.#hasLeftovers())
      await new (await this.#host.load()).Recovery(this.#host, this).destroy()
  }
}
