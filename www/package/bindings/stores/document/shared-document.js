// One document in one page: its state, and its connection while anybody uses it.
//
// | Phase     | The state is                         | An edit or perform |
// | --------- | ------------------------------------ | ------------------ |
// | `idle`    | the defaults, with the edits so far  | waits in memory    |
// | `loading` | the same, until the engine has come  | waits in memory    |
// | `open`    | the node's, with the defaults        | is sent            |
// | `closed`  | the defaults                         | is rejected        |
//
// A closed document's node finishes its pending changes in the background. If a component opens the
// document again meanwhile, it takes that node back: a new one would not show those changes.
import { call, fail, report, withApplied } from '../../../common/errors.js'
import { withAppPaths } from '../data/change.js'
import { defaultsOf, withDefaults } from '../data/defaults.js'
import { clone } from '../data/values.js'
import { EarlyWork } from './early-work.js'

/** @import { AnyNode } from '../../../api/context.js' */
/** @import { Presence } from '../../../types/index.js' */
/** @import { RejectedChange, SharedOptions, SharedStatus } from '../../../types/shared.js' */
/** @import { EditedView } from '../../../common/source.js' */
/** @import { Defaults } from '../data/defaults.js' */
/** @import { Slices } from '../data/values.js' */
/** @import { Attachment } from './attachment.js' */
/** @import { Call, DocumentLink } from './document-link.js' */
/** @typedef {(document: SharedDocument) => DocumentLink} Connect */
/** @typedef {(options: SharedOptions<any>) => Promise<Connect | undefined>} LoadEngine */

/**
 * @typedef {object} Handle One call of `createShared`.
 * @property {SharedOptions<any>} options
 * @property {number} number Later calls have higher ones.
 * @property {boolean} isClosed The app has called its `close()`.
 */

/** @type {SharedStatus} */
export const FIRST_STATUS = {
  hasState: false,
  connected: false,
  pending: 0,
  canUndo: false,
  canRedo: false,
  user: null,
  access: null,
  outdated: false,
  error: null,
}

/**
 * The options that a node cannot change.
 * @param {SharedOptions<any>} options
 */
const formatOf = ({ merge, local, version, validate, methods }) =>
  JSON.stringify([merge, local, version, Boolean(validate), Object.keys(methods ?? {})])

/** @type {readonly never[]} */
const NOBODY = []

const closed = () => fail('CLOSED', 'the document is closed')

export class SharedDocument {
  /** @type {'idle' | 'loading' | 'open' | 'closed'} */
  #phase = 'idle'
  /** @type {Set<{ handle: Handle }>} */
  #users = new Set()
  /**
   * Whose `onRejected` is called: the latest handle that is open, or else the last one that was.
   * @type {Handle | undefined}
   */
  #handle
  #loadEngine
  /** @type {Promise<void> | undefined} */ #loading
  /** @type {Connect | undefined} */ #connect
  /** @type {DocumentLink | undefined} */ link
  /** The format that the current or last link was opened with. */
  #format = ''
  /**
   * The link that this handle was the last to release.
   * @type {{ link: DocumentLink, handle: Handle } | undefined}
   */
  #released
  /** @type {SharedStatus['error']} */ #error = null
  /** @type {EarlyWork | undefined} */ #early
  /**
   * The presence that waits for the engine.
   * @type {any}
   */
  #earlyPresence
  /** The link has not seen the latest options or defaults. */
  #isRedefined = false
  /** @type {Defaults} */ defaults = []
  /** @type {Slices} */ state = {}
  /**
   * The defaults as a state.
   * @type {Slices}
   */
  initial = {}
  /** The state has begun as a first view. It is then better than a node's that has none yet. */
  hasEditedView = false
  status = FIRST_STATUS
  /** @type {Map<string, Attachment>} */ attachments = new Map()
  /** @type {Set<() => void>} */ listeners = new Set()
  /**
   * What the listeners have last heard of.
   * @type {unknown[]}
   */
  #notified = []

  /**
   * @param {SharedOptions<any>} options
   * @param {LoadEngine} loadEngine
   */
  constructor(options, loadEngine) {
    this.options = options
    this.#loadEngine = loadEngine
  }

  /**
   * Takes the options of the latest `createShared`. That may run during a render, so listeners hear
   * of it later.
   * @param {Handle} handle
   */
  define(handle) {
    const { options } = handle
    if (this.#phase === 'closed') this.#phase = 'idle'
    if (this.#users.size === 0) this.#handle = handle
    this.options = options
    this.addDefaults(defaultsOf(options.initial ?? {}))
  }

  /** @param {Defaults} defaults */
  addDefaults(defaults) {
    const byPath = new Map(
      [...this.defaults, ...defaults].map((it) => [JSON.stringify(it.path), it]),
    )
    this.defaults = [...byPath.values()]
    this.initial = withDefaults({}, this.defaults)
    this.state = withDefaults(this.link ? this.state : (this.#early?.state ?? {}), this.defaults)
    this.#isRedefined = true
    queueMicrotask(() => this.#applyDefinition())
  }

  #applyDefinition() {
    if (!this.#isRedefined) return
    this.#isRedefined = false
    if (this.link) this.#error = null
    this.#attempt(() => {
      if (this.#phase !== 'open') return
      if (this.#format === formatOf(this.options)) return this.link?.updateDefaults()
      this.#unlink()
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
   * Takes the released link back, if its node still has pending changes of the same user. Returns
   * whether it has.
   */
  #reopen() {
    const released = this.#released
    this.#released = undefined
    if (!released || released.handle.isClosed) return false
    if (this.#format !== formatOf(this.options) || !released.link.reopen()) return false
    this.link = released.link
    this.#phase = 'open'
    this.#attempt(() => this.link?.updateDefaults())
    return true
  }

  async #load() {
    this.#phase = 'loading'
    this.#error = null
    const connect = await this.#loadEngine(this.options).catch((error) => this.#fail(error))
    this.#phase = 'idle'
    if (!connect) return
    this.#connect = connect
    if (this.#users.size > 0 || this.#early) this.#attempt(() => this.#open())
  }

  #open() {
    this.#phase = 'idle'
    if (this.options.room && this.#early?.hasLoggedOut) {
      this.#dropEarly(fail('NOT_SENT', 'the user logged out before Conflux had loaded'))
    }
    this.link = this.#connect?.(this)
    this.#phase = 'open'
    this.#format = formatOf(this.options)
    const early = this.#early
    this.#early = undefined
    if (this.link) early?.send(this.link, this.defaults)
    if (this.#earlyPresence) call(this.presence.set, this.#earlyPresence)
    this.#earlyPresence = undefined
  }

  /** @param {{ handle: Handle }} user */
  async #release(user) {
    this.#users.delete(user)
    this.#chooseHandle()
    // Also lets unmount handlers edit, and lets a component mount again with the same node.
    await this.#loading
    if (this.#users.size > 0) return
    this.#phase = 'closed'
    if (this.#early) this.#dropEarly(this.#error ?? closed())
    const { link } = this
    if (link || user.handle.isClosed) this.#released = link && { link, handle: user.handle }
    const closing = this.#unlink()
    this.notify()
    await closing
    if (this.#released?.link === link) this.#released = undefined
  }

  #unlink() {
    const closing = this.link?.close()
    this.link = undefined
    this.hasEditedView = false
    this.state = this.initial
    return closing
  }

  /** @param {any} error */
  #dropEarly(error) {
    const early = this.#early
    this.#early = undefined
    this.state = this.initial
    early?.rejectPerforms(error)
    if (early?.count) this.reject(error, { dropped: early.values })
  }

  /**
   * Runs what throws for invalid options, where no caller could catch that.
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

  /** @type {(error: any, change: RejectedChange) => void} */
  reject(error, change) {
    const { onRejected } = this.#handle?.options ?? {}
    if (onRejected) call(onRejected, error, change)
    else console.warn(`conflux: a change was rolled back: ${error.message}. Handle \`onRejected\``)
  }

  /** @returns {Promise<AnyNode>} */
  loaded() {
    this.#applyDefinition()
    return new Promise((resolve, reject) => {
      const check = () => {
        if (this.link) resolve(this.link.node)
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
    await (this.link ?? this.#released?.link)?.settled()
  }

  /** Call this before an edit or a perform. */
  #prepare() {
    // A component's children can edit before it opens the document, which it may also never do.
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
    // As with a node's `rejected` listener, the promise then needs no `catch`.
    if (this.#handle?.options.onRejected)
      performing.catch(
        (error) => request.isStored || this.reject(error, { method, args: args ?? [] }),
      )
    if (this.link) this.link.perform(request)
    else if (this.#error || this.#phase === 'closed')
      request.reject(withApplied(this.#error ?? closed()))
    else (this.#early ??= new EarlyWork()).perform(request)
    this.link?.refresh()
    this.notify()
    return performing
  }

  /** @type {Presence} */
  presence = {
    set: (value) =>
      this.link ? this.link.node.presence.set(value) : void (this.#earlyPresence = value),
    update: (changes) =>
      this.link
        ? this.link.node.presence.update(changes)
        : this.presence.set({ ...this.#earlyPresence, ...changes }),
    all: () => this.link?.node.presence.all() ?? NOBODY,
  }

  /**
   * @param {(state: Slices) => Slices} getChanges Returns top-level keys.
   * @param {EditedView} [view] A first view that the user has edited. Only the difference is sent.
   */
  edit(getChanges, view) {
    this.#prepare()
    const shown = /** @type {Slices | undefined} */ (view?.state)
    const changes = getChanges(shown ?? this.state)
    const before = shown ?? this.state
    if (Object.keys(changes).every((key) => Object.is(changes[key], before[key]))) return
    if (this.#phase === 'closed') return this.reject(closed(), { dropped: defaultsOf(changes) })
    // Edits are sent together as one difference, which would include all that the view shows.
    if (view) this.link?.flush()
    view?.end()
    this.hasEditedView ||= Boolean(view)
    this.state = withDefaults({ ...before, ...changes }, this.defaults)
    if (this.link) this.link.edit(before, this.state)
    else (this.#early ??= new EarlyWork()).edit(changes, shown)
    this.notify()
  }

  /** Takes the edits that attached stores have not announced yet. */
  collect() {
    for (const attachment of this.attachments.values()) attachment.share()
  }

  /** @param {() => Slices} take Returns the node's data. */
  show(take) {
    this.collect()
    // The node has its keys in the order of their first edits, and the app expects that of `initial`.
    this.state = withDefaults({ ...this.initial, ...take() }, this.defaults)
    this.notify()
  }

  notify() {
    const status = {
      ...FIRST_STATUS,
      pending: this.#early?.count ?? 0,
      ...this.link?.status(),
      ...(this.#error && { error: this.#error }),
    }
    const isNew = Object.entries(status).some(([key, it]) => it !== Reflect.get(this.status, key))
    if (isNew) this.status = status
    const now = [
      this.state,
      this.status,
      this.link,
      this.#phase,
      this.defaults,
      this.link?.progress,
      this.link?.host?.announced,
    ]
    if (now.every((value, i) => value === this.#notified[i])) return
    this.#notified = now
    for (const listener of [...this.listeners]) if (this.listeners.has(listener)) call(listener)
  }
}
