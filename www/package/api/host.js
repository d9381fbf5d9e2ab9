// What the package's extensions may use of a node, besides its public API. Files, history, stores
// and the other bindings get it from `hostOf`, and never see the node's `Context`.
import { call } from '../common/errors.js'
import { maxBytesOf } from '../common/limits.js'
import { emit, emitPending, emitStatus, emitStoredRejection, handBack } from './events.js'
import { readSaved } from './saved.js'

/** @import { Channel } from '../common/channel.js' */
/** @import { AppOptions, ChannelOptions, PlainOptions } from '../common/options.js' */
/** @import { Tabs } from '../browser/tabs.js' */
/** @import { Uploads } from '../files/uploads.js' */
/** @import { Journals } from '../storage/journals/journals.js' */
/** @import { Core } from '../types/asks.js' */
/** @import { Files } from '../types/files.js' */
/** @import { Context, EventName, Runtime } from './context.js' */
/** @import { Refusal } from './events.js' */
/** @import { Machine } from './machine.js' */
/** @typedef {Pick<Runtime, 'missing' | 'isDenied' | 'database' | 'leaveRoom'>} BrowserStorage */
/** @typedef {NodeHost & { tabs: {}, options: { cluster: string } }} TabHost In a cluster of tabs. */

export class NodeHost {
  #context
  /**
   * Set by `openFiles`, so that a node has only one, however often that entry is loaded.
   * @type {Files | undefined}
   */
  files
  /**
   * Set with `files`. They count in `status().pending`.
   * @type {Uploads | undefined}
   */
  uploads
  /**
   * Called whenever `pendingCount` may have changed. The `pending` event misses some of those changes.
   * @type {(() => void) | undefined}
   */
  onPendingCount

  /** @param {Context} context */
  constructor(context) {
    this.#context = context
    this.node = context.node
    /** @type {PlainOptions} The validated options, without functions. */
    this.options = context.options
    /** @type {ChannelOptions} The option `channel` as the app has passed it, with its token. */
    this.channelOptions = context.channelOptions
    /** @type {Machine} The app's reducer, migrations and serializer. */
    this.machine = context.machine
    /** @type {BrowserStorage} */
    this.platform = context.platform
    /** Emits `error`. */
    this.report = context.report
    /** The shared time. `node.now` is a number while a method runs. */
    this.now = context.now
  }

  /** Set in a room. */
  get stateLimit() {
    return this.#context.stateLimit
  }

  /** The last status that was read or emitted. Unlike `node.status()`, this has no side effect. */
  get status() {
    return this.#context.status
  }

  // Each edit needs these fields of `node.status()`, without the cost of the others.
  get pending() {
    return this.#context.pending()
  }

  get access() {
    return this.#context.access
  }

  /**
   * The number of performs that `settled()` waits for. The core's `pending` also counts reads, and
   * cancelled or timed-out performs until the judge has skipped them.
   */
  get performCount() {
    return this.#context.tickets.performs.size
  }

  /** The method and arguments of each, oldest first. */
  get performs() {
    return this.#context.tickets.performs.values()
  }

  /** Those performs, and the uploads. */
  get pendingCount() {
    return this.#context.tickets.performs.size + (this.uploads?.size ?? 0)
  }

  /** Whether a perform that an earlier page has stored is pending. */
  get hasStoredWork() {
    return [...this.#context.tickets.performs.values()].some(({ isStored }) => isStored)
  }

  /** Why the node is stopping, which the status does not say. */
  get ending() {
    const { closing, destroying, wasDeleted } = this.#context
    return { isClosing: Boolean(closing), isDestroying: destroying, wasDeleted }
  }

  /** What a server has rendered for this node, if anything. */
  get rendered() {
    return this.#context.rendered
  }

  /** The relay's limit for a message in bytes, once the node has connected. */
  get maxMessage() {
    return this.#context.maxMessage ?? Infinity
  }

  /** The limit for one perform in bytes. */
  get maxBytes() {
    return maxBytesOf(this)
  }

  /**
   * Set in a cluster of tabs.
   * @type {Pick<Tabs, 'incarnation' | 'isCurrent'> | undefined}
   */
  get tabs() {
    return this.#context.tabs
  }

  /**
   * Who owns stored work. Set where the browser stores pending performs.
   * @type {Pick<Journals, 'user' | 'owns' | 'ownId' | 'database'> | undefined}
   */
  get journals() {
    const { journals } = this.#context
    return journals?.set.isStored ? journals : undefined
  }

  /** Whom a page's node works for, also if it stores nothing. */
  get user() {
    return this.#context.journals?.user
  }

  /** What has let the node into its room: `undefined` until then, and `null` after a refusal. */
  get admission() {
    return this.#context.admission
  }

  /** The reason for that refusal, if it is known. */
  get denial() {
    return this.#context.denial
  }

  /**
   * Returns a function that removes the listener.
   * @param {() => void} listener
   */
  onAdmission(listener) {
    const listeners = this.#context.onAdmission.add(listener)
    return () => void listeners.delete(listener)
  }

  /**
   * Calls the listener just before the node stops showing its user's data, because that user has
   * left. Returns a function that removes it.
   * @param {(keepsWork?: boolean, isRefused?: boolean) => void} listener `keepsWork`: the page had
   *   only presumed that user, and what was done in it is the new one's. `isRefused`: the new one has
   *   no access.
   */
  onEmpty(listener) {
    const listeners = this.#context.onEmpty.add(listener)
    return () => void listeners.delete(listener)
  }

  /** What the node keeps for its user after a rejection. */
  get handedBack() {
    return this.#context.handedBack
  }

  /** Stored work that the node does not send. */
  get unsent() {
    return this.#context.unsent
  }

  set unsent(counts) {
    this.#context.unsent = counts
    emitStatus(this.#context)
  }

  /** The page's code is older than the shared data, although its `version` is not. */
  emitOutdated() {
    emit(this.#context, 'outdated', this.options.version ?? 1)
  }

  /** The user has changed, or what was handed back. */
  refreshStatus() {
    this.#context.handedBack.refresh()
    emitStatus(this.#context)
  }

  /**
   * Calls the listener with the action of each perform that an earlier page has stored. Such a
   * perform has no promise, and no `commit` event either if it arrives in a snapshot.
   * @param {(action: any) => void} listener
   */
  onStoredAction(listener) {
    this.#context.onStoredAction.add(listener)
  }

  /**
   * Calls the listener when such a perform is rejected. Returns a function that removes it.
   * @param {(refusal: Refusal) => void} listener
   */
  onStoredRejection(listener) {
    const listeners = this.#context.onStoredRejection.add(listener)
    return () => void listeners.delete(listener)
  }

  /** The reducer's own state, where `getState()` would make a frozen copy. */
  committed() {
    return this.#context.readCommitted()
  }

  /** That state as it was last read or announced. It lags while the node catches up. */
  get announced() {
    return this.#context.state
  }

  /** The committed state with pending performs. A node that stops keeps showing it. */
  provisional() {
    return this.#context.readProvisional()
  }

  /** @param {() => void} task Reads the provisional state. It runs now, or with the next batch. */
  pace(task) {
    this.#context.pacer.run(task)
  }

  /** A `read()` that does not count as pending. */
  catchUp() {
    return this.#context.catchUp()
  }

  /** @param {string} name Returns whether a perform of any other method is pending. */
  hasPendingBesides(name) {
    for (const perform of this.#context.tickets.performs.values())
      if (perform.name !== name) return true
    return false
  }

  /** @param {Error} error Returns whether its perform stays stored, and will still be sent. */
  isStored(error) {
    return this.#context.tickets.stored.has(error)
  }

  /** @param {Refusal} refusal */
  emitRejected(refusal) {
    handBack(this.#context, refusal)
    emit(this.#context, 'rejected', refusal)
  }

  /** @param {EventName} event */
  listenerCount(event) {
    return this.#context.listeners[event].size
  }

  /** Call this when the number of `uploads` has changed. */
  emitPending() {
    emitPending(this.#context)
  }

  /** @param {string} room A room in memory, whose files these are. */
  async memoryFiles(room) {
    await this.#context.background
    return this.#context.channel?.files?.(room)
  }

  /** Whether a room in memory lets this node judge. */
  async mayJudgeInMemory() {
    await this.#context.background
    return this.#context.channel?.mayJudge?.()
  }

  /**
   * Logs the user out of this node only, which stops caching its room.
   * @param {() => Promise<void>} forgetRoom Forgets the room's user before it first waits.
   */
  logOut(forgetRoom) {
    const { journals, storage, channel } = this.#context
    journals?.user.refresh()
    journals?.user.handle({ type: 'leave' })
    storage?.stop?.()
    const forgetting = forgetRoom()
    if (!channel?.connected) journals?.logins.finishLogout()
    return forgetting
  }
}

/** The journals are the one extension that also drives the core, and settles performs. */
export class JournalHost extends NodeHost {
  /**
   * @param {Context} context
   * @param {AppOptions['migratePerform']} migratePerform
   */
  constructor(context, migratePerform) {
    super(context)
    this.migratePerform = migratePerform
    this.isRoom = context.options.kind === 'room'
    this.tickets = context.tickets
    this.channel = /** @type {Channel} */ (context.channel)
    /** @type {() => Core} */
    this.core = () => context.core
    /** @type {(refusal: Refusal) => void} Reports the rejection of a stored perform. */
    this.refuse = (refusal) => emitStoredRejection(context, refusal)
    /** @type {(action: unknown) => void} Reports the action of a stored perform. */
    this.accept = (action) => context.onStoredAction.forEach((listener) => listener(action))
    /** @type {(keepsWork?: boolean, isRefused?: boolean) => void} See `onEmpty`. */
    this.empty = (keepsWork, isRefused) => {
      for (const listener of [...context.onEmpty]) call(listener, keepsWork, isRefused)
      if (!keepsWork) context.handedBack.inMemory = []
      context.unsent = { unsentElsewhere: 0, unsentByOthers: 0 }
    }
    /** The name of the room's cached copy, if the node has one. */
    this.copyName = () => context.storage?.name
    /** @param {number} version */
    this.readSaved = (version) => readSaved(context, version)
  }
}
