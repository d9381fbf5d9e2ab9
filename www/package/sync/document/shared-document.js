// One document in one page: its state, and its connection while anybody uses it.
//
// | Phase     | The state is                        | The queue     |
// | --------- | ----------------------------------- | ------------- |
// | `idle`    | the interim state, with the edits   | is paused     |
// | `loading` | the same, until the engine has come | is paused     |
// | `open`    | what base.js chooses, with the work | is sent       |
// | `closed`  | the defaults, or the last state     | takes nothing |
//
// A closed document's node finishes its pending changes in the background. If a component opens the
// document again meanwhile, it takes that node back: a new one would not show those changes.
import { asUnsent, call, fail, report, reportUnhandled } from '../../common/errors.js'
import { jobs } from '../../common/finishing.js'
import { freeze } from '../../common/freeze.js'
import { loginStamp } from '../../common/login.js'
import { defaultsOf, withDefaults } from '../data/defaults.js'
import { getIn, isSameList, pick } from '../data/values.js'
import { withoutProxies } from '../data/without-proxies.js'
import { WorkQueue } from '../replica/work-queue.js'
import { DocumentListeners } from './document-listeners.js'
import { dropTasks, droppedKeys, droppedOf, leaveGuard, stepsIn } from './waiting-work.js'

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
/** @import { Interim } from '../replica/base.js' */
/** @import { Task } from '../replica/work-queue.js' */
/** @typedef {(document: SharedDocument, headStart?: HeadStart) => DocumentConnection} Connect */
/** @typedef {(document: SharedDocument) => Promise<Connect | undefined>} LoadEngine */

/**
 * @typedef {{ base: Slices, end: HeldGesture }} Held A `hold` gesture, with the state at its start.
 */
/**
 * @typedef {{ before: Slices, interim: Interim, held?: Held }} Context What the user saw when they
 *   queued work.
 */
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

/** @type {Interim} */
const DEFAULTS = { source: 'defaults' }

/** In a page, this also changes with another tab's logout, even before its event has arrived. */
const currentLogin = () => (globalThis.document ? loginStamp() : jobs().logouts)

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
  /** @type {(() => unknown) | undefined} */ #releaseEarly
  /** @type {Promise<void> | undefined} See readiness.js. */ ready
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
  queue = new WorkQueue(() => this.buildStaged())
  /** @type {unknown} The login during which the queue's waiting work began. */
  #login
  /** True while late-start.js takes the state through its earlier versions. */
  #isCatchingUp = false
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
  /** What `state` is based on until the node has something better. */
  interim = DEFAULTS
  /**
   * Edits during this gesture join the queue only when it ends.
   * @type {Held | undefined}
   */
  held
  /** @type {string[][]} The paths that were set to `undefined`, until their edit is queued. */
  resets = []
  status = FIRST_STATUS
  /** @type {Map<string, Attachment>} */ attachments = new Map()
  listeners = new DocumentListeners()
  /**
   * The values at the last notification. `notify` skips the listeners if none has changed.
   * @type {unknown[]}
   */
  #notified = []
  #askBeforeLeaving = leaveGuard(() => this.state !== this.held?.base || this.#hasWork)

  /**
   * @param {SharedOptions<any>} options
   * @param {LoadEngine} loadEngine
   */
  constructor(options, loadEngine) {
    this.options = options
    this.#loadEngine = loadEngine
  }

  get state() {
    if (this.#staged) this.buildStaged()
    return this.#state
  }

  set state(state) {
    const [old, compare] = [this.#state, this.connection?.compare]
    this.#state = freeze(withoutProxies(state, old, compare), old, compare)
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
    if (!this.#isInUse) this.interim = DEFAULTS
    this.options = options
    if (this.connection?.fitsOptions() === false) this.ready = undefined
    this.addDefaults(defaultsOf(options.initial ?? {}))
  }

  /** @param {Defaults} defaults */
  addDefaults(defaults) {
    this.buildStaged()
    const { state, initial } = this
    const all = [...this.defaults, ...freeze(withoutProxies(defaults))]
    this.defaults = [...new Map(all.map((it) => [JSON.stringify(it.path), it])).values()]
    this.initial = freeze(withDefaults({}, this.defaults))
    const view = this.firstView
    if (view?.stored) view.stored = freeze(withDefaults(view.stored, this.defaults))
    const keepsState = this.connection || this.held || this.interim !== DEFAULTS
    /** @param {string} key */
    const isKept = (key) => keepsState || (this.#hasWork && state[key] !== initial[key])
    this.state = withDefaults(pick(state, Object.keys(state).filter(isKept)), this.defaults)
    this.#isRedefined = true
    queueMicrotask(() => this.#applyDefinition())
  }

  #applyDefinition() {
    if (!this.#isRedefined) return
    this.#isRedefined = false
    if (this.connection) this.#clearError()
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
    this.#releaseEarly?.()
    this.#chooseHandle()
    this.#reopen()
    if (this.#phase === 'idle' || this.#phase === 'closed') this.#loading = this.#load()
    /** @type {Promise<void> | undefined} */
    let released
    return () => (released ??= this.#release(user))
  }

  /**
   * Like `retain`, but the next user takes over. Does nothing if the document has one.
   * @param {Handle} handle
   */
  retainUntilUsed(handle) {
    if (this.#users.size === 0) return (this.#releaseEarly = this.retain(handle))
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
    if (this.held) this.connection.hold()
    this.#phase = 'open'
    this.#attempt(() => this.connection?.updateDefaults())
    return true
  }

  async #load() {
    this.#phase = 'loading'
    this.#clearError()
    const connect = await this.#loadEngine(this).catch((error) => this.#fail(error))
    const { headStart } = this
    this.headStart = undefined
    this.#phase = 'idle'
    this.#connect = connect ?? this.#connect
    if (connect && (this.#users.size > 0 || this.#hasWork))
      this.#attempt(() => this.#open(headStart))
    if (!this.connection) headStart?.socket?.close()
  }

  /** @param {HeadStart} [headStart] */
  #open(headStart) {
    this.collect()
    this.queue.flush()
    this.#phase = 'idle'
    if (this.options.room && this.#hasWork && this.#login !== currentLogin())
      this.#dropQueue(fail('NOT_SENT', 'the user logged out before Conflux had loaded'))
    this.connection = this.#connect?.(this, headStart)
    this.#phase = 'open'
    this.#isCatchingUp = true
    try {
      this.connection?.start()
    } finally {
      this.#isCatchingUp = false
    }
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
    if (this.#hasWork) this.#dropQueue(this.#error ?? closed())
    const { connection, state, status } = this
    if (connection || user.handle.isClosed)
      this.#released = connection && { connection, handle: user.handle }
    const closing = this.#disconnect()
    // React's Activity releases the document while a component is hidden. Keep the state for when
    // the component is shown again.
    if (connection?.isSameLogin() && status.hasState && !user.handle.isClosed) {
      this.state = state
      this.interim = { source: 'kept' }
    }
    this.notify()
    await closing
    if (this.#released?.connection === connection) this.#released = undefined
  }

  /** Drops the state that a released document has kept. */
  forget() {
    if (this.#isInUse || this.interim === DEFAULTS) return
    this.#disconnect()
    this.notify()
  }

  get #isInUse() {
    return this.connection || this.#hasWork || this.held || this.firstView?.stored
  }

  /** The steps that wait for the engine. */
  get #waiting() {
    return this.connection ? [] : stepsIn(this.queue)
  }

  get #hasWork() {
    return this.#waiting.length > 0
  }

  /** Whether a first view would be of use. */
  get isWaitingForState() {
    const { hasState, error } = this.status
    return this.#users.size > 0 && this.interim === DEFAULTS && !hasState && !error
  }

  /** @param {Error} error Why the edits of the view are dropped, if no node has them yet. */
  dropFirstView(error) {
    this.#dropHeld()
    if (this.connection) this.connection.showOwnState()
    else this.#dropQueue(error)
    this.notify()
  }

  #disconnect() {
    const closing = this.connection?.close()
    this.ready = undefined
    this.connection = this.queue.send = undefined
    this.interim = DEFAULTS
    this.state = this.initial
    return closing
  }

  /**
   * Hands back all that waits for the engine.
   * @param {any} error
   */
  #dropQueue(error) {
    const dropped = droppedOf(this.#waiting, this.state)
    dropTasks(this.queue, error)
    this.queue.entries = []
    this.queue.flush()
    this.#disconnect()
    if (dropped.length > 0) this.reject(error, { dropped })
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

  #clearError() {
    if (this.#error) this.ready = undefined
    this.#error = null
  }

  /** @param {any} error */
  #fail(error) {
    this.#error = error
    report(error)
    dropTasks(this.queue, error)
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
    if (this.interim !== DEFAULTS) this.connection?.showOwnState()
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

  /**
   * Call this for work that has to wait for the engine.
   * @type {(before?: Slices) => Context}
   */
  #noteWaiting(before = this.held?.base ?? this.state) {
    if (this.queue.isEmpty) this.#login = currentLogin()
    return { before, interim: this.interim, held: this.held }
  }

  /**
   * Queues a call of the connection, after all edits so far.
   * @type {(run: (connection: DocumentConnection) => void, drop?: Task['drop']) => void}
   */
  #addTask(run, drop) {
    this.collect()
    this.queue.flush()
    if (!this.connection && (this.#error || this.#phase === 'closed'))
      return drop?.(asUnsent(this.#error ?? closed()))
    const context = !this.connection && this.#noteWaiting()
    this.queue.addTask({ ...context, run: () => this.connection && run(this.connection), drop })
    this.notify()
  }

  /** @type {(method: string, args?: unknown[], options?: unknown) => Promise<unknown>} */
  perform(method, args, options) {
    this.#prepare()
    /** @type {Call} */
    const request = { method, args, options, resolve() {}, reject() {} }
    const performing = new Promise((resolve, reject) => Object.assign(request, { resolve, reject }))
    // With `onRejected`, the app need not catch the promise, as with a node's `rejected` listener.
    const { connection } = this
    if (this.#handle?.options.onRejected)
      performing.catch((error) => {
        if (request.isStored || request.isReplaced) return
        this.reject(error, { method, args: args ?? [] }, connection)
      })
    if (this.firstView) this.firstView.isEdited = true
    this.#addTask((connection) => connection.perform(request), request.reject)
    return performing
  }

  /** @param {'undo' | 'redo'} direction */
  async reverse(direction) {
    this.collect()
    if (this.held || !(this.connection || this.#hasWork)) return
    await new Promise((resolve) => this.#addTask((it) => resolve(it.reverse(direction)), resolve))
  }

  /** Starts a gesture, and returns a function that ends it. */
  gesture() {
    let end = () => {}
    this.#addTask(({ replica }) => (end = replica.sender.gesture()))
    return () => this.#addTask(() => end())
  }

  /**
   * A save is a part of its handler's change.
   * @param {Form} form
   */
  save(form) {
    this.collect()
    const run = () => this.connection?.forms.save(form)
    if (this.connection) run()
    else if (this.#phase === 'closed') this.reject(closed(), { dropped: [form.dropped] })
    else
      this.queue.addEdit(
        /** @type {any} */ ({ ...this.#noteWaiting(), held: undefined, form, run }),
      )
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
  set(getChanges) {
    this.#prepare()
    if (this.apply(getChanges(this.state))) this.notify(true)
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
    if (takeChanges && this.apply(takeChanges(), true)) this.#notified[0] = this.#state
  }

  /**
   * Returns whether the state has changed.
   * @type {(changes: Slices, isStaged?: boolean) => boolean}
   */
  apply(changes, isStaged = false) {
    const before = this.state
    if (Object.keys(changes).every((key) => Object.is(changes[key], before[key]))) return false
    if (this.#phase === 'closed') {
      this.reject(closed(), { dropped: droppedKeys(changes) })
      return false
    }
    if (this.firstView) this.firstView.isEdited = true
    const next = { ...before, ...changes }
    const complete = withDefaults(next, this.defaults)
    for (const { path } of complete === next ? [] : this.defaults)
      if (getIn(next, path) === undefined) this.resets.push(path)
    this.state = complete
    if (!this.held) this.#addEdit(before, isStaged)
    return true
  }

  /** @type {(before: Slices, isStaged?: boolean) => void} */
  #addEdit(before, isStaged) {
    const edit = { after: this.state, label: 'set', isStaged, resets: this.resets.splice(0) }
    if (this.connection) this.connection.addEdit(before, edit)
    else this.queue.addEdit({ ...this.#noteWaiting(before), ...edit })
  }

  /** Starts a gesture that neither sends nor receives changes, or joins the one that is running. */
  hold() {
    this.#prepare()
    this.collect()
    /** @param {boolean} isCommit */
    const ending = (isCommit) => () => void (this.held?.end === end && this.#endHeld(isCommit))
    /** @type {HeldGesture} */
    const end = Object.assign(ending(true), { cancel: ending(false) })
    this.queue.flush()
    const held = (this.held ??= { base: this.state, end })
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
    const base = withDefaults(this.held?.base ?? state, this.defaults)
    const keys = Object.keys(state).filter((key) => state[key] !== base[key])
    const changes = keys.length > 0 && pick(state, keys)
    this.held = undefined
    if (!isCommit) this.state = base
    else if (changes) this.#addEdit(base)
    this.resets = []
    this.#addTask((connection) => connection.resume())
    this.notify()
    return changes
  }

  /**
   * Cancels a held gesture, and reports its edits as dropped. Only the app may commit one, because
   * during a drag a list may contain a temporary item.
   */
  #dropHeld(error = closed()) {
    const changes = this.held && this.#endHeld(false)
    if (changes) this.reject(error, { dropped: droppedKeys(changes) })
  }

  /**
   * Brings the state up to date with the staged writes, and with the edits of attached stores, even
   * if the stores have not notified their subscribers yet.
   */
  collect() {
    this.buildStaged()
    for (const attachment of this.attachments.values()) call(() => attachment.share())
  }

  endInterim() {
    this.interim = DEFAULTS
  }

  get firstView() {
    return 'index' in this.interim ? /** @type {ShownView} */ (this.interim) : undefined
  }

  /**
   * Shows values of a first view, without sending them. Returns `false` if they would replace edits
   * of a held gesture. It may run during a render, so the listeners are notified in a microtask.
   * @type {(view: ShownView, values: Slices) => boolean}
   */
  showFirst(view, values) {
    const held = this.held
    if (held && Object.keys(values).some((key) => held.base[key] !== this.state[key])) return false
    if (held) held.base = { ...held.base, ...values }
    // A handler's edits are sent as one difference, which must not include these values.
    this.queue.flush()
    this.interim = view
    this.state = withDefaults({ ...this.state, ...values }, this.defaults)
    queueMicrotask(() => this.notify())
    return true
  }

  /** @param {() => Slices} take Returns the node's data. */
  show(take) {
    this.collect()
    // The node orders the keys by their first edit, but the app expects the order of `initial`.
    this.state = withDefaults({ ...this.initial, ...take() }, this.defaults)
    this.notify()
  }

  notify(isEdit = false) {
    if (this.#isCatchingUp) return
    this.buildStaged()
    const pending = this.connection ? 0 : this.#waiting.length
    const status = {
      ...FIRST_STATUS,
      pending,
      ...this.connection?.status(),
      ...(this.#error && { error: this.#error }),
      ...(this.held && { canUndo: false, canRedo: false }),
    }
    status.hasState ||= this.interim.source === 'kept' || this.interim.source === 'fetched'
    if (this.held) status.pending++
    const waits = pending || this.held || this.connection?.forms.waiting.length
    this.#askBeforeLeaving(Boolean(waits))
    for (const key in status)
      if (Reflect.get(status, key) !== Reflect.get(this.status, key)) this.status = status
    const now = [
      this.state,
      this.status,
      this.connection,
      this.#phase,
      this.defaults,
      this.connection?.progress,
      this.connection?.host.announced,
    ]
    if (isSameList(now, this.#notified)) return this.listeners.catchUp()
    this.#notified = now
    this.listeners.callAll(isEdit)
  }
}
