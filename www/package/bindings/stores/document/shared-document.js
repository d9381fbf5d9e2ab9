// One document in one page: its state, and its connection while anybody uses it.
//
// | Phase     | The state is                         | An edit           |
// | --------- | ------------------------------------ | ----------------- |
// | `idle`    | the defaults, with the edits so far  | waits in memory   |
// | `loading` | the same, until the engine has come  | waits in memory   |
// | `open`    | the node's, with the defaults        | is sent           |
// | `closed`  | the defaults                         | is rejected       |
//
// A closed document's node finishes its pending changes in the background. If a component opens the
// document again meanwhile, it takes that node back: a new one would not show those changes.
import { call, fail, report } from '../../../common/errors.js'
import { jobs } from '../../../common/finishing.js'
import { defaultsOf, withDefaults } from '../data/defaults.js'

/** @import { AnyNode } from '../../../api/context.js' */
/** @import { RejectedChange, SharedOptions, SharedStatus } from '../../../types/shared.js' */
/** @import { EditedView } from '../../handle.js' */
/** @import { Defaults } from '../data/defaults.js' */
/** @import { Slices } from '../data/values.js' */
/** @import { Attachment } from './attachment.js' */
/** @import { DocumentLink } from './document-link.js' */
/** @typedef {(document: SharedDocument) => DocumentLink} Connect */
/** @typedef {(options: SharedOptions<any>) => Promise<Connect | undefined>} LoadEngine */
/** @typedef {{ base: Slices, values: Slices }} Edits New values, and the state that they replace. */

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
  error: null,
}

/**
 * The options that a node cannot change.
 * @param {SharedOptions<any>} options
 */
const formatOf = ({ merge, local, version, validate }) =>
  JSON.stringify([merge, local, version, Boolean(validate)])

/**
 * The app writes paths without the name of the synced path.
 * @param {string} message
 */
export const withAppPaths = (message) => message.replace(/(['`])doc\./g, '$1')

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
  /**
   * The edits that wait for the engine. An edit of a first view starts a group with another base.
   * @type {{ groups: Edits[], count: number, logouts?: number } | undefined}
   */
  #early
  /** The link has not seen the latest options or defaults. */
  #isRedefined = false
  /** @type {Defaults} */ defaults = []
  /** @type {Slices} */ state = {}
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
    const { base, values } = this.#early?.groups.at(-1) ?? {}
    this.state = withDefaults(this.link ? this.state : { ...base, ...values }, this.defaults)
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
    if (this.#early && this.options.room && this.#early.logouts !== jobs().logouts) {
      this.#dropEarly(fail('NOT_SENT', 'the user logged out before Conflux had loaded'))
    }
    this.link = this.#connect?.(this)
    this.#phase = 'open'
    this.#format = formatOf(this.options)
    const groups = this.#early?.groups ?? []
    this.#early = undefined
    for (const { base, values } of groups) {
      const before = withDefaults(base, this.defaults)
      this.link?.edit(before, withDefaults({ ...before, ...values }, this.defaults))
      this.link?.flush()
    }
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
    this.state = withDefaults({}, this.defaults)
    return closing
  }

  /** @param {any} error */
  #dropEarly(error) {
    const dropped = this.#early?.groups.flatMap(({ values }) => defaultsOf(values))
    this.#early = undefined
    this.state = withDefaults({}, this.defaults)
    this.reject(error, { dropped })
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

  /**
   * @param {(state: Slices) => Slices} getChanges Returns top-level keys.
   * @param {EditedView} [view] A first view that the user has edited. Only the difference is sent.
   */
  edit(getChanges, view) {
    // A component's children can edit before it opens the document, which it may also never do.
    if (this.#phase === 'idle' && this.#handle && this.#reopen())
      setTimeout(this.retain(this.#handle))
    this.#applyDefinition()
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
    if (this.link) {
      this.link.edit(before, this.state)
    } else {
      const { groups } = (this.#early ??= { groups: [], count: 0, logouts: jobs().logouts })
      if (shown || groups.length === 0) groups.push({ base: shown ?? {}, values: {} })
      const group = groups[groups.length - 1]
      group.values = { ...group.values, ...changes }
      this.#early.count++
    }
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
    this.state = withDefaults({ ...withDefaults({}, this.defaults), ...take() }, this.defaults)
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
    ]
    if (now.every((value, i) => value === this.#notified[i])) return
    this.#notified = now
    for (const listener of [...this.listeners]) if (this.listeners.has(listener)) call(listener)
  }
}
