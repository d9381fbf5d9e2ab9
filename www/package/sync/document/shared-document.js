// One document in one page: its state, and its connection while anybody uses it.
//
// | Phase     | The state is                         | An edit or perform |
// | --------- | ------------------------------------ | ------------------ |
// | `idle`    | the defaults, with the edits so far  | waits in memory    |
// | `loading` | the same, until the engine has come  | waits in memory    |
// | `open`    | the node's, with the defaults        | is sent            |
// | `closed`  | the defaults, or the last state      | is rejected        |
//
// A closed document's node finishes its pending changes in the background. If a component opens the
// document again meanwhile, it takes that node back: a new one would not show those changes.
import { asUnsent, call, fail, report, reportUnhandled } from '../../common/errors.js'
import { withAppPaths } from '../data/change.js'
import { defaultsOf, withDefaults } from '../data/defaults.js'
import { clone, pick } from '../data/values.js'
import { DocumentListeners } from './document-listeners.js'
import { EarlyWork } from './early-work.js'

/** @import { AnyNode } from '../../api/context.js' */
/** @import { Presence } from '../../types/index.js' */
/** @import { HeldGesture, RejectedChange, SharedOptions, SharedStatus } from '../../types/shared.js' */
/** @import { ShownView } from './shown-view.js' */
/** @import { HeadStart } from '../../common/channel.js' */
/** @import { Defaults } from '../data/defaults.js' */
/** @import { Slices } from '../data/values.js' */
/** @import { Attachment } from './attachment.js' */
/** @import { Call, DocumentConnection } from './document-connection.js' */
/** @import { Form } from './form-saves.js' */
/** @import { Write } from './mutation-writer.js' */
/** @typedef {(document: SharedDocument, headStart?: HeadStart) => DocumentConnection} Connect */
/** @typedef {(document: SharedDocument) => Promise<Connect | undefined>} LoadEngine */

/**
 * @typedef {object} Handle One call of `createShared`.
 * @property {SharedOptions<any>} options
 * @property {number} number Increases with each call.
 * @property {boolean} isClosed The app has called its `close()`.
 */

/** @type {SharedStatus} */
export const FIRST_STATUS = {
  hasState: false,
  connected: false,
  pending: 0,
  unsentElsewhere: 0,
  unsentByOthers: 0,
  handedBack: [],
  canUndo: false,
  canRedo: false,
  user: null,
  access: null,
  outdated: false,
  error: null,
}

/** @type {readonly never[]} */
const NOBODY = []

const closed = () => asUnsent(fail('CLOSED', 'the document is closed'))

export class SharedDocument {
  /** @type {'idle' | 'loading' | 'open' | 'closed'} */
  #phase = 'idle'
  /** @type {Set<{ handle: Handle }>} */
  #users = new Set()
  /**
   * The handle whose `onRejected` is called: the newest open handle, or else the last one that was
   * open.
   * @type {Handle | undefined}
   */
  #handle
  #loadEngine
  /** @type {Promise<void> | undefined} */ #loading
  /** @type {Connect | undefined} */ #connect
  /** @type {DocumentConnection | undefined} */ connection
  /**
   * Set only while the engine is loading.
   * @type {HeadStart | undefined}
   */
  headStart
  /**
   * A connection that is closing, and the handle that released it last. `#reopen` may take it
   * back.
   * @type {{ connection: DocumentConnection, handle: Handle } | undefined}
   */
  #released
  /** @type {SharedStatus['error']} */ #error = null
  /** @type {EarlyWork | undefined} */ #early
  /**
   * The presence that the app has set before the engine has loaded.
   * @type {any}
   */
  #earlyPresence
  /**
   * True if the options or defaults have changed, and `#applyDefinition` has not passed them to the
   * connection yet.
   */
  #isRedefined = false
  /** @type {Defaults} */ defaults = []
  /** @type {Slices} */ #state = {}
  /**
   * Returns the changes that `#state` does not have yet: see mutation-writer.js.
   * @type {(() => Slices) | undefined}
   */
  #staged
  /**
   * The state that consists of only the defaults.
   * @type {Slices}
   */
  initial = {}
  /**
   * Set while `state` is a placeholder, which the page shows until the node has a better state. The
   * placeholder is either a first view with the user's edits, or the last state
   * from before a component released the document.
   * @type {ShownView | 'last state' | undefined}
   */
  placeholder
  /**
   * The running `hold` gesture, with the state at its start. Edits during the gesture reach the
   * connection only when it ends.
   * @type {{ base: Slices, end: HeldGesture } | undefined}
   */
  #held
  status = FIRST_STATUS
  /** @type {Map<string, Attachment>} */ attachments = new Map()
  listeners = new DocumentListeners()
  /**
   * The values at the last notification. `notify` skips the listeners if none has changed.
   * @type {unknown[]}
   */
  #notified = []
  #asksBeforeLeaving = false

  /**
   * @param {SharedOptions<any>} options
   * @param {LoadEngine} loadEngine
   */
  constructor(options, loadEngine) {
    this.options = options
    this.#loadEngine = loadEngine
  }

  get state() {
    this.buildStaged()
    return this.#state
  }

  set state(state) {
    this.#state = state
  }

  /**
   * Adopts the options of the latest `createShared` call. That call may run during a render, so the
   * listeners are notified in a microtask.
   * @param {Handle} handle
   */
  define(handle) {
    const { options } = handle
    if (this.#phase === 'closed') this.#phase = 'idle'
    if (this.#users.size === 0) this.#handle = handle
    // A new handle may belong to another user.
    if (!this.#isInUse) this.placeholder = undefined
    this.options = options
    this.addDefaults(defaultsOf(options.initial ?? {}))
  }

  /** @param {Defaults} defaults */
  addDefaults(defaults) {
    this.buildStaged()
    const byPath = new Map(
      [...this.defaults, ...defaults].map((it) => [JSON.stringify(it.path), it]),
    )
    this.defaults = [...byPath.values()]
    this.initial = withDefaults({}, this.defaults)
    const view = this.firstView
    if (view?.stored) view.stored = withDefaults(view.stored, this.defaults)
    const keepsState = this.connection || this.#held || this.placeholder
    this.state = withDefaults(keepsState ? this.state : (this.#early?.state ?? {}), this.defaults)
    this.#isRedefined = true
    queueMicrotask(() => this.#applyDefinition())
  }

  #applyDefinition() {
    if (!this.#isRedefined) return
    this.#isRedefined = false
    if (this.connection) this.#error = null
    this.#attempt(() => {
      if (this.#phase !== 'open') return
      if (this.connection?.fitsOptions()) return this.connection.updateDefaults()
      this.#dropHeld()
      this.#disconnect()
      this.#open()
    })
  }

  /**
   * Opens the document, and returns a function that releases it.
   * @param {Handle} handle
   */
  retain(handle) {
    const user = { handle }
    this.#users.add(user)
    this.#chooseHandle()
    this.#reopen()
    if (this.#phase === 'idle' || this.#phase === 'closed') this.#loading = this.#load()
    /** @type {Promise<void> | undefined} */
    let released
    return () => (released ??= this.#release(user))
  }

  #chooseHandle() {
    const open = [...this.#users].map(({ handle }) => handle)
    this.#handle = open.sort((a, b) => b.number - a.number)[0] ?? this.#handle
  }

  /**
   * Takes the released connection back, if its node still has pending changes of the same user.
   * Returns whether the document is open again.
   */
  #reopen() {
    const released = this.#released
    this.#released = undefined
    if (!released || released.handle.isClosed) return false
    if (!released.connection.fitsOptions() || !released.connection.reopen()) return false
    this.connection = released.connection
    if (this.#held) this.connection.hold()
    this.#phase = 'open'
    this.#attempt(() => this.connection?.updateDefaults())
    return true
  }

  async #load() {
    this.#phase = 'loading'
    this.#error = null
    const connect = await this.#loadEngine(this).catch((error) => this.#fail(error))
    const { headStart } = this
    this.headStart = undefined
    this.#phase = 'idle'
    this.#connect = connect ?? this.#connect
    if (connect && (this.#users.size > 0 || this.#early)) this.#attempt(() => this.#open(headStart))
    if (!this.connection) headStart?.socket?.close()
  }

  /** @param {HeadStart} [headStart] */
  #open(headStart) {
    this.buildStaged()
    this.#phase = 'idle'
    if (this.options.room && this.#early?.hasLoggedOut) {
      this.#dropEarly(fail('NOT_SENT', 'the user logged out before Conflux had loaded'))
    }
    this.connection = this.#connect?.(this, headStart)
    this.#phase = 'open'
    const early = this.#early
    this.#early = undefined
    if (this.#held) this.connection?.hold()
    if (this.connection) early?.send(this.connection, this.defaults)
    this.connection?.startFromView()
    if (this.#earlyPresence) call(this.presence.set, this.#earlyPresence)
    this.#earlyPresence = undefined
  }

  /** @param {{ handle: Handle }} user */
  async #release(user) {
    this.#users.delete(user)
    this.#chooseHandle()
    // Even after loading, this `await` gives unmount handlers time to edit, and lets a component
    // that mounts again at once keep the same node.
    await this.#loading
    if (this.#users.size > 0) return
    this.buildStaged()
    this.#phase = 'closed'
    this.#dropHeld()
    if (this.#early) this.#dropEarly(this.#error ?? closed())
    const { connection, state, status } = this
    if (connection || user.handle.isClosed)
      this.#released = connection && { connection, handle: user.handle }
    const closing = this.#disconnect()
    // React's Activity releases the document while a component is hidden. Keep the state for when
    // the component is shown again.
    if (connection?.isSameLogin() && status.hasState && !user.handle.isClosed) {
      this.state = state
      this.placeholder = 'last state'
    }
    this.notify()
    await closing
    if (this.#released?.connection === connection) this.#released = undefined
  }

  /** Drops the state that a released document has kept. */
  forget() {
    if (this.#isInUse || !this.placeholder) return
    this.#disconnect()
    this.notify()
  }

  get #isInUse() {
    return this.connection || this.#early || this.#held || this.firstView?.stored
  }

  /** Whether a first view would be of use. */
  get isWaitingForState() {
    return this.#users.size > 0 && !this.placeholder && !this.status.hasState && !this.status.error
  }

  /** @param {Error} error Why the edits of the view are dropped, if no node has them yet. */
  dropFirstView(error) {
    this.#dropHeld()
    if (this.connection) this.connection.showOwnState()
    else this.#dropEarly(error)
    this.notify()
  }

  #disconnect() {
    const closing = this.connection?.close()
    this.connection = undefined
    this.placeholder = undefined
    this.state = this.initial
    return closing
  }

  /** @param {any} error */
  #dropEarly(error) {
    const early = this.#early
    this.#early = this.placeholder = undefined
    this.state = this.initial
    early?.rejectPerforms(error)
    if (early?.count) this.reject(error, { dropped: early.values })
  }

  /**
   * Runs a step that throws if the options are invalid. No caller could catch the error, so it is
   * reported and becomes `status.error`.
   * @param {() => void} step
   */
  #attempt(step) {
    try {
      step()
    } catch (error) {
      this.#fail(error)
    }
    this.notify()
  }

  /** @param {any} error */
  #fail(error) {
    error.message = withAppPaths(error.message)
    this.#error = error
    report(error)
    this.#early?.rejectPerforms(error)
    this.notify()
  }

  /** @type {(error: any, change: RejectedChange, from?: DocumentConnection) => void} */
  reject(error, change, from = this.connection) {
    const { onRejected } = this.#handle?.options ?? {}
    from?.keep(error, change)
    if (onRejected) call(onRejected, error, change)
    else if (change.estimated) console.warn(`conflux: ${error.message}. Handle \`onRejected\``)
    else {
      const what = `a change was ${error.code === 'NOT_SHOWN' ? 'not shown' : 'rolled back'}`
      reportUnhandled(error, what, 'Handle `onRejected`')
    }
  }

  /** The user has left, so nothing of theirs stays on the page, or reaches the next user's node. */
  forgetUser() {
    const error = fail('NOT_SENT', 'the user has changed')
    this.#dropHeld(error)
    this.connection?.forms.drop(error)
    if (this.placeholder) this.connection?.showOwnState()
  }

  /** @returns {Promise<AnyNode>} */
  loaded() {
    this.#applyDefinition()
    return new Promise((resolve, reject) => {
      const check = () => {
        if (this.connection) resolve(this.connection.node)
        else if (this.#error) reject(this.#error)
        else if (this.#phase === 'closed') reject(closed())
        else return
        this.listeners.delete(check)
      }
      this.listeners.add(check)
      check()
    })
  }

  async settled() {
    this.collect()
    await (this.connection ?? this.#released?.connection)?.settled()
  }

  /** Call this before an edit or a perform. */
  #prepare() {
    // A component's children can edit before the component opens the document, and a discarded
    // component never opens it. So take a released connection back now, and release it in a
    // timer.
    if (this.#phase === 'idle' && this.#handle && this.#reopen())
      setTimeout(this.retain(this.#handle))
    this.#applyDefinition()
  }

  /** @type {(method: string, args?: unknown[], options?: unknown) => Promise<unknown>} */
  perform(method, args, options) {
    this.#prepare()
    this.collect()
    /** @type {Call} */
    const request = { method, args: clone(args), options, resolve() {}, reject() {} }
    const performing = new Promise((resolve, reject) => Object.assign(request, { resolve, reject }))
    // With `onRejected`, the app need not catch the promise, as with a node's `rejected` listener.
    const { connection } = this
    if (this.#handle?.options.onRejected)
      performing.catch((error) => {
        if (request.isStored || request.isReplaced) return
        this.reject(error, { method, args: args ?? [] }, connection)
      })
    if (this.firstView) this.firstView.isEdited = true
    if (this.connection) this.connection.perform(request)
    else if (this.#error || this.#phase === 'closed')
      request.reject(asUnsent(this.#error ?? closed()))
    else (this.#early ??= new EarlyWork()).perform(request)
    this.connection?.refresh()
    this.notify()
    return performing
  }

  /** @param {Form} form */
  save(form) {
    this.collect()
    if (this.connection) this.connection.forms.save(form)
    else if (this.#phase === 'closed') this.reject(closed(), { dropped: [form.dropped] })
    else (this.#early ??= new EarlyWork()).save(form)
    this.notify()
  }

  /** @type {Presence} */
  presence = {
    set: (value) =>
      this.connection
        ? this.connection.node.presence.set(value)
        : void (this.#earlyPresence = value),
    update: (changes) =>
      this.connection
        ? this.connection.node.presence.update(changes)
        : this.presence.set({ ...this.#earlyPresence, ...changes }),
    all: () => this.connection?.node.presence.all() ?? NOBODY,
  }

  /**
   * @param {(state: Slices) => Slices} getChanges Returns the top-level keys that change, with
   *   their new values.
   */
  edit(getChanges) {
    this.#prepare()
    if (this.#apply(getChanges(this.state))) this.notify(true)
  }

  /** @param {Write} write */
  canStage(write) {
    return Boolean(this.#held || this.#early || this.connection?.canStage(write))
  }

  /** @param {() => Slices} takeChanges Returns all staged writes of one tree. */
  stage(takeChanges) {
    if (this.#staged !== takeChanges) this.buildStaged()
    this.#staged = takeChanges
    this.listeners.callForStagedWrite()
  }

  /** Makes an edit of the staged writes. The app's listeners have been called for them. */
  buildStaged(takeChanges = this.#staged) {
    this.#staged = undefined
    if (takeChanges && this.#apply(takeChanges(), true)) this.#notified[0] = this.#state
  }

  /**
   * Returns whether the state has changed.
   * @type {(changes: Slices, isStaged?: boolean) => boolean}
   */
  #apply(changes, isStaged = false) {
    const before = this.state
    this.connection?.checks?.afterHandler()
    if (Object.keys(changes).every((key) => Object.is(changes[key], before[key]))) return false
    if (this.#phase === 'closed') {
      this.reject(closed(), { dropped: defaultsOf(changes) })
      return false
    }
    if (this.firstView) this.firstView.isEdited = true
    this.state = withDefaults({ ...before, ...changes }, this.defaults)
    if (!this.#held) this.#send(before, changes, isStaged)
    return true
  }

  /** @type {(before: Slices, changes: Slices, isStaged?: boolean) => void} */
  #send(before, changes, isStaged) {
    if (this.connection) this.connection.edit(before, this.state, isStaged)
    else (this.#early ??= new EarlyWork()).edit(changes, this.placeholder && before, isStaged)
  }

  /** Starts a gesture that neither sends nor receives changes, or joins the one that is running. */
  hold() {
    this.#prepare()
    this.collect()
    /** @param {boolean} isCommit */
    const ending = (isCommit) => () => void (this.#held?.end === end && this.#endHeld(isCommit))
    /** @type {HeldGesture} */
    const end = Object.assign(ending(true), { cancel: ending(false) })
    const held = (this.#held ??= { base: this.state, end })
    this.connection?.hold()
    this.notify()
    return held.end
  }

  /**
   * Commits or cancels the held gesture. Returns the keys that it has changed, if any.
   * @param {boolean} isCommit
   */
  #endHeld(isCommit) {
    this.collect()
    const { state } = this
    const base = withDefaults(this.#held?.base ?? state, this.defaults)
    const keys = Object.keys(state).filter((key) => state[key] !== base[key])
    const changes = keys.length > 0 && pick(state, keys)
    this.#held = undefined
    if (!isCommit) this.state = base
    else if (changes) this.#send(base, changes)
    this.connection?.resume()
    this.notify()
    return changes
  }

  /**
   * Cancels a held gesture, and reports its edits as dropped. Only the app may commit one, because
   * during a drag a list may contain a temporary item.
   */
  #dropHeld(error = closed()) {
    const changes = this.#held && this.#endHeld(false)
    if (changes) this.reject(error, { dropped: defaultsOf(changes) })
  }

  /**
   * Brings the state up to date with the staged writes, and with the edits of attached stores, even
   * if the stores have not notified their subscribers yet.
   */
  collect() {
    this.buildStaged()
    for (const attachment of this.attachments.values()) call(() => attachment.share())
  }

  get firstView() {
    return this.placeholder === 'last state' ? undefined : this.placeholder
  }

  /**
   * Shows values of a first view, without sending them. Returns `false` if they would replace edits
   * of a held gesture. It may run during a render, so the listeners are notified in a microtask.
   * @type {(view: ShownView, values: Slices) => boolean}
   */
  showFirst(view, values) {
    const held = this.#held
    if (held && Object.keys(values).some((key) => held.base[key] !== this.state[key])) return false
    if (held) held.base = { ...held.base, ...values }
    // A handler's edits are sent as one difference, which must not include these values.
    this.connection?.flush()
    this.placeholder = view
    this.state = withDefaults({ ...this.state, ...values }, this.defaults)
    queueMicrotask(() => this.notify())
    return true
  }

  /** @param {() => Slices} take Returns the node's data. */
  show(take) {
    this.collect()
    // The node orders the keys by their first edit, but the app expects the order of `initial`.
    this.state = withDefaults({ ...this.initial, ...take() }, this.defaults)
    this.connection?.checks?.findMutations()
    this.notify()
  }

  /** @param {boolean} asks Some work is only in this page's memory. */
  #askBeforeLeaving(asks) {
    this.#asksBeforeLeaving = asks
    globalThis[asks ? 'addEventListener' : 'removeEventListener']?.('beforeunload', this.#ask)
  }

  /** @param {Event} event */
  #ask = (event) => {
    if (this.state !== this.#held?.base || this.#early) event.preventDefault()
  }

  notify(isEdit = false) {
    this.buildStaged()
    const status = {
      ...FIRST_STATUS,
      pending: this.#early?.count ?? 0,
      ...this.connection?.status(),
      ...(this.#error && { error: this.#error }),
      ...(this.#held && { canUndo: false, canRedo: false }),
    }
    status.hasState ||= this.placeholder === 'last state' || Boolean(this.firstView?.stored)
    if (this.#held) status.pending++
    const waits = this.#early?.count || this.#held || this.connection?.forms.waiting.length
    if (Boolean(waits) !== this.#asksBeforeLeaving) this.#askBeforeLeaving(Boolean(waits))
    const isNew = Object.entries(status).some(([key, it]) => it !== Reflect.get(this.status, key))
    if (isNew) this.status = status
    const now = [
      this.state,
      this.status,
      this.connection,
      this.#phase,
      this.defaults,
      this.connection?.progress,
      this.connection?.host?.announced,
    ]
    if (now.every((value, i) => value === this.#notified[i])) return this.listeners.catchUp()
    this.#notified = now
    this.listeners.callAll(isEdit)
  }
}
