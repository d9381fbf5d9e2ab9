// Connects a document to the engine. A page loads this file, and all that it imports, on demand.
import { afterEachInput } from '../../addons/text/field-input.js'
import { isDevelopment } from '../../common/development.js'
import { withApplied } from '../../common/errors.js'
import { HEAD_START } from '../../common/channel.js'
import { hostOf, progressOf } from '../../common/host-of.js'
import { loginStamp } from '../../common/login.js'
import { afterOthers } from '../../common/schedule.js'
import { warnOnce } from '../../common/warn-once.js'
import { Connection } from '../connection/connection.js'
import { UNDO, withAppPaths } from '../data/change.js'
import { Converter } from '../data/converter.js'
import { withDefaults } from '../data/defaults.js'
import { differenceOf } from '../../common/difference.js'
import { FIXED_OPTIONS, passedOptions } from '../data/document-options.js'
import { getIn, isContainer, pick } from '../data/values.js'
import { checkDocument } from '../node/document-checks.js'
import { userOf } from '../node/document-methods.js'
import { documentModel, storedDefaults } from '../node/document-model.js'
import { invertSync } from '../node/node-options.js'
import { DevelopmentChecks } from './development-checks.js'
import { DocumentLoad } from './document-load.js'
import { FormSaves } from './form-saves.js'
import { ViewHandover } from './view-handover.js'
import { sizeOfWrite } from './write-size.js'

/** @import { AnyNode, Conflux } from '../../api/context.js' */
/** @import { HeadStart } from '../../common/channel.js' */
/** @import { RejectedChange, SharedOptions, SharedStatus } from '../../types/shared.js' */
/** @import * as undoEntry from '../../addons/undo/undo.js' */
/** @import { Dropped } from '../data/change.js' */
/** @import { Action, Slices } from '../data/values.js' */
/** @import { UnsavedWork } from '../merge/unsaved-work.js' */
/** @import { StoreOptions } from '../node/node-options.js' */
/** @import { Write } from './mutation-writer.js' */
/** @import { ShownView } from './shown-view.js' */
/** @import { SharedDocument } from './shared-document.js' */
/** @typedef {'dropped' | 'unconfirmed' | 'estimated'} Handback */
/**
 * @typedef {object} Call One call of the document's `perform`.
 * @property {string} method
 * @property {any} args
 * @property {any} options
 * @property {(change: unknown) => void} resolve
 * @property {(error: unknown) => void} reject
 * @property {boolean} [isStored] The call has failed in this page, but it stays in storage, and a
 *   later page will send it.
 * @property {boolean} [isReplaced] A later call with the same `latest` has failed together with it.
 */

const DIFFERENT_DEFAULTS =
  'This also happens if `initial` differs between pages, for example by generated ids or dates'

/** @type {(options: SharedOptions<any>, headStart?: HeadStart) => any} */
const nodeOptionsOf = (given, headStart) => {
  const { name, room, channel } = given
  const options = { ...given }
  for (const option of Object.keys(options))
    if (!passedOptions().includes(option)) Reflect.deleteProperty(options, option)
  if (room !== undefined)
    return { ...options, channel: { ...channel, room, [HEAD_START]: headStart } }
  return { ...options, cluster: name, channel: channel ?? { name: 'broadcast' } }
}

/** After this many ms, the app has probably forgotten to end a held gesture. */
const LONG_HOLD = 30_000
/** Caps the limit for staged writes, in bytes. Without it, sizing a cyclic value might never end. */
const MAX_STAGED = 2 ** 24

/**
 * The values that identify the user, but are not part of the document's key in create-shared.js:
 * the functions `token` and `headers`, and the current login.
 * @param {SharedOptions<any>} options
 */
const credentialsOf = ({ channel }) => {
  const { token, headers } = Object(channel)
  const functions = [token, headers].map((it) => typeof it === 'function' && it)
  return [...functions, globalThis.document && loginStamp()]
}

/**
 * Serializes the options that are fixed for a node's lifetime. If they change, the document needs a
 * new node. Only the presence of a function counts, because a node always calls the latest one.
 * @param {SharedOptions<any>} options
 */
const formatOf = (options) => {
  const all = { ...options, methods: Object.keys(options.methods ?? {}) }
  const fixed = FIXED_OPTIONS.map((name) => all[name])
  return JSON.stringify(fixed, (_, it) => typeof it === 'function' || it)
}

/** @type {(entry: Dropped) => { path: string[], value: any }} */
const withAppPath = ({ path, value }) => ({ path: path.slice(1), value })

export class DocumentConnection {
  #document
  #credentials
  #format
  #connection
  #warnOnce = warnOnce()
  /** @type {(message: string, topic?: string) => void} */
  #warn = (message, topic) => this.#warnOnce(withAppPaths(message), topic)
  /** @type {DevelopmentChecks | undefined} */ checks
  /** @type {ReturnType<typeof setTimeout> | undefined} */ #holdTimer
  /** True during `refresh`, which shows the result of the page's own call, such as an undo. */
  #isRefreshing = false
  /** The number of pending performs of methods, whose results may differ from their predictions. */
  #performs = 0
  /** @type {{ call: Call, latest: unknown, error: unknown } | undefined} */
  #lastFailure
  /**
   * The last change that has failed with each error, because `undo()` rejects without its change.
   * @type {WeakMap<object, any>}
   */
  #failed = new WeakMap()
  #converter
  /** @type {(() => void) | undefined} */ #stopCollecting
  /** @type {SharedStatus['error']} */ #error = null
  #isOutdated = false
  /** The node has dropped a user's data, so it may lack a state although it has had one. */
  #wasEmptied = false
  /** The estimated size of the staged writes since the last other edit. */
  #stagedSize = 0
  /** `pending` in the last result of `status`. */
  #shownPending = 0
  /**
   * The last result of `committed`, and the inputs that it was computed from.
   * @type {{ stored: unknown, initial: Slices, state: Slices } | undefined}
   */
  #committed
  /**
   * The node's phase and reason. A change notifies the document's listeners, so that
   * `withFirstView` can switch to the live state once the node has caught up or is offline.
   */
  progress = ''
  /**
   * Lets `set` skip unchanged data when it looks for proxies. `set` gets the function here to keep
   * it out of the code that loads before the first paint, when there is little data to skip.
   */
  compare = differenceOf

  /**
   * @param {SharedDocument} document
   * @param {{
   *   conflux: Conflux,
   *   createUndo: typeof undoEntry.createUndo,
   *   headStart?: HeadStart,
   * }} engine
   */
  constructor(document, { conflux, createUndo, headStart }) {
    checkDocument(document.options)
    const [model, rules] = documentModel(
      () => document.options,
      () => document.defaults,
    )
    const notify = () => document.notify()
    this.#document = document
    this.#credentials = credentialsOf(document.options)
    this.#format = formatOf(document.options)
    this.#converter = new Converter(model.parts)
    if (isDevelopment())
      this.checks = new DevelopmentChecks(document, model.parts[0].scope, this.#warn)
    this.#connection = new Connection(
      model,
      {
        read: () => ({ doc: document.state }),
        defaults: () => ({ doc: {} }),
        beforeFlush: () => document.buildStaged(),
        changed: (commits) =>
          this.#show(!this.#isRefreshing && (commits.length > 0 || this.#performs === 0)),
        received: () => {
          this.#endFirstView()
          notify()
        },
        rejected: (change, error) => this.#reject(change, error),
        warn: this.#warn,
      },
      false,
    )
    this.handover = new ViewHandover(document, this.#connection)
    this.#readDefinition()
    /** @type {StoreOptions['undo']} */
    const undo = (node) =>
      createUndo(node, {
        ...document.options.undo,
        invert: invertSync,
        onFailure: (error, [, args]) => this.#failed.set(Object(error), args?.[0]),
      })
    const { view, ...options } = nodeOptionsOf(document.options, headStart)
    /** @type {StoreOptions['view']} */
    const viewOfRoom = view && ((_, ...rest) => view(this.committed(), ...rest))
    this.#connection.open(conflux, { ...options, ...rules, view: viewOfRoom, undo })
    this.node = /** @type {AnyNode} */ (this.#connection.node)
    this.host = hostOf(this.node)
    this.saved = new DocumentLoad(document, this.#connection, this.node)
    this.forms = new FormSaves(document, this.#connection)
    /** @param {SharedStatus['error']} error */
    const stop = (error) => {
      this.#error ??= error
      this.forms.drop(error)
      notify()
    }
    this.node.ready.catch(stop)
    this.node.on('status', ({ phase, reason }) => {
      this.progress = `${phase} ${reason}`
      // `read()` rejects with the error that explains the refusal. Listening for `error` instead
      // would silence the node's own warnings.
      if (phase === 'refused' && !this.#error) this.node.read().catch(stop)
      this.#endFirstView()
      notify()
    })
    if (this.host) this.host.onUnsaved = this.#updatePending
    else this.node.on('pending', notify)
    this.node.on('outdated', () => {
      this.#isOutdated = true
      notify()
    })
    this.host?.onAdmission(notify)
    this.host?.onEmpty((keepsWork) => {
      this.#wasEmptied = true
      if (!keepsWork && !this.#connection.closed) document.forgetUser()
    })
    this.#connection.undo?.subscribe(notify)
    this.#collectInputs()
  }

  /** An attached store may notify only after a field's event, which is too late to merge its text. */
  #collectInputs() {
    this.#stopCollecting = afterEachInput(() => this.#document.collect())
  }

  /** Sends the edits so far, without waiting for the end of the handler. */
  flush() {
    this.#connection.flush()
  }

  /**
   * Staged writes become one dispatch, and a change that is too large can be split only between
   * dispatches. The estimate is rough, and a character has up to six bytes.
   * @param {Write} write
   */
  canStage(write) {
    if (!this.#connection.isLongHandler) return false
    const limit = Math.min(this.host?.maxBytes ?? Infinity, MAX_STAGED) / 8
    this.#stagedSize += sizeOfWrite(write, limit)
    return this.#stagedSize < limit
  }

  /** @type {(before: Slices, after: Slices, isStaged?: boolean) => void} */
  edit(before, after, isStaged) {
    if (!isStaged) this.#stagedSize = 0
    // An attached store may notify after the handler's change is sent, which would split its step.
    if (!this.#connection.hasUnsent) queueMicrotask(() => this.#document.collect())
    const forms = this.forms.unsent.splice(0)
    this.#connection.edit({ doc: before }, { doc: after }, 'set', undefined, { forms, isStaged })
    // The edits may turn out to need no change.
    queueMicrotask(this.#updatePending)
    this.checks?.edit(before, after)
  }

  /**
   * Starts a perform. The caller must then call `refresh` to show its predicted result.
   * @param {Call} call
   */
  perform(call) {
    const { method, args, options } = call
    const how = options === null || typeof options !== 'object' ? { timeout: options } : options
    const performing = this.handover.predicting(() =>
      this.node.perform(method, args, { optimistic: true, ...how }),
    )
    const settle = () => afterOthers(() => this.#performs--)
    this.#performs++
    performing.then(settle, settle)
    performing.then(call.resolve, (error) => {
      this.#missInFirstView()
      this.refresh()
      call.isStored = this.host?.isStored(error)
      const [last, latest] = [this.#lastFailure, how.latest]
      const isSameSeries = latest !== undefined && last?.latest === latest
      if (isSameSeries && last?.call.method === method && last.error === error)
        last.call.isReplaced = true
      this.#lastFailure = { call, latest, error }
      call.reject(error)
    })
  }

  refresh() {
    this.#isRefreshing = true
    this.#connection.resync()
    this.#endFirstView()
    this.#isRefreshing = false
  }

  /** Bases all further edits on the first view, if the page has fetched one. */
  startFromView() {
    const base = this.#document.firstView?.base
    if (!base || this.#connection.standIn) return
    this.flush()
    this.#connection.startFrom(base.state)
  }

  /** Shows the node's state if that is due. It may equal the view, so no comparison would. */
  #endFirstView() {
    const view = this.#document.firstView
    if (view && (this.handover.isDue(view) || this.#canReset(view))) this.#show(!this.#isRefreshing)
  }

  /**
   * Whether a fetched view shows work that was taken back, and no other.
   * @param {ShownView} view
   */
  #canReset({ isIncomplete, index, base }) {
    return isIncomplete && index === base?.index && !this.#pending
  }

  /** A first view cannot take work back, as an undo or a failed perform does. */
  #missInFirstView() {
    if (this.#document.firstView) this.#document.firstView.isIncomplete = true
  }

  /** The committed state in the app's form: with defaults, and without bookkeeping. */
  committed() {
    const [stored, { initial }] = [this.node.getState(), this.#document]
    if (this.#committed?.stored === stored && this.#committed?.initial === initial)
      return this.#committed.state
    const state = { ...initial, ...Object(this.host?.machine.hooks.plain?.(stored)) }
    this.#committed = { stored, initial, state }
    return state
  }

  async settled() {
    if (this.forms.waiting.length > 0) await this.node.ready.catch(() => {})
    do {
      await this.node.settled()
      await this.#connection.reporting
      // A conflict is reported after its commit, and may make the page send a value again.
      await new Promise((resolve) => afterOthers(() => resolve(undefined)))
    } while (this.host?.unsettled)
    // An undo that is dropped with its rejected change causes no event that updates the page.
    this.#connection.update()
  }

  get #unsaved() {
    return this.host?.unsaved ?? this.node.status().pending
  }

  /** What the running handler adds to `pending`. Its edits may be folded into a pending change. */
  get #pendingInHandler() {
    return Number(this.#connection.hasUnsent && this.#unsaved === 0)
  }

  get #pending() {
    return this.#unsaved + this.#pendingInHandler + this.forms.waiting.length
  }

  #updatePending = () => {
    if (this.#connection.standIn) this.#endFirstView()
    if (this.#pending !== this.#shownPending) this.#document.notify()
  }

  /** Whether the node was created with the fixed options that the document has now. */
  fitsOptions() {
    return this.#format === formatOf(this.#document.options)
  }

  updateDefaults() {
    checkDocument(this.#document.options)
    this.#connection.flush()
    this.#readDefinition()
    this.refresh()
  }

  #readDefinition() {
    const { defaults } = this.#document
    const { model } = this.#connection
    model.defaults = storedDefaults(model, defaults, this.#converter)
    this.checks?.findMutations()
  }

  /** @param {'undo' | 'redo'} direction */
  async reverse(direction) {
    if (this.#connection.isHeld) return
    this.flush()
    if (this.status()[direction === 'undo' ? 'canUndo' : 'canRedo']) this.#missInFirstView()
    const reversing = this.#connection.undo?.[direction]()
    this.refresh()
    await reversing?.catch((error) => {
      if (this.host?.isStored(error)) return
      const edits = this.#failed.get(error)?.edits
      this.#reject({ type: direction, label: UNDO, edits }, error)
    })
  }

  gesture() {
    return this.#connection.gesture()
  }

  hold() {
    const message = `a gesture has held the document for ${LONG_HOLD / 1000} s. Nothing is saved or updated until you call its \`end()\` or \`end.cancel()\``
    this.#holdTimer ??= setTimeout(this.#warn, LONG_HOLD, message)
    this.#connection.hold()
  }

  resume() {
    clearTimeout(this.#holdTimer)
    this.#holdTimer = undefined
    // The gesture was canceled, or else `edit` would have taken its saves.
    for (const { onSettled } of this.forms.unsent.splice(0)) onSettled(false)
    this.#connection.resume()
    this.refresh()
  }

  /** @returns {Partial<SharedStatus>} */
  status() {
    const { connected, access } = progressOf(this.node)
    const isDenied = this.host?.admission === null
    const isEmpty = this.#wasEmptied && !this.host?.status.hasState
    const handedBack = this.host?.handedBack.entries
    const granted = access === 'judge' || !this.node.room ? 'write' : access
    return {
      hasState: this.#connection.freshness !== 'early' && !isEmpty,
      ...this.host?.unsent,
      ...(handedBack?.length && { handedBack }),
      connected,
      pending: (this.#shownPending = this.#pending),
      ...this.#connection.undo?.status(),
      ...(isDenied
        ? { user: null, access: 'denied', denial: this.host?.denial ?? null }
        : { user: userOf(this.node), access: granted }),
      outdated: this.#isOutdated,
      error: this.#error,
    }
  }

  close() {
    this.forms.close()
    this.#stopCollecting?.()
    // The node may stay for a while, to finish its pending changes.
    if (this.node.presence.all().some(({ isOwn }) => isOwn)) this.node.presence.set(null)
    return this.#connection.close().then(() => this.saved.close())
  }

  isSameLogin() {
    return credentialsOf(this.#document.options).at(-1) === this.#credentials.at(-1)
  }

  /**
   * Cancels `close()` if the user is the same and the node is still finishing its pending changes.
   * Returns whether the connection is open again.
   */
  reopen() {
    const credentials = credentialsOf(this.#document.options)
    const isOpen =
      credentials.every((it, i) => it === this.#credentials[i]) && this.#connection.reopen()
    if (isOpen) this.#collectInputs()
    return isOpen
  }

  /** @param {boolean} isRemote Whether a load or another user has caused the update. */
  #show(isRemote) {
    const [document, connection] = [this.#document, this.#connection]
    if (connection.closed || connection.isHeld) return
    const view = document.firstView
    if (view && connection.standIn && !this.handover.isDue(view)) {
      if (!this.#canReset(view)) return
      view.isIncomplete = false
      return document.show(() => connection.take().doc)
    }
    if (document.placeholder && !this.node?.status().hasState) return
    // Until a first view ends, the node provides only the keys that the server has not rendered.
    const stays = view && !this.handover.isDue(view)
    if (!stays) this.#endPlaceholder()
    const kept = stays ? [...view.keys] : []
    const show = () =>
      document.show(() => ({ ...connection.take().doc, ...pick(document.state, kept) }))
    if (isRemote && this.checks) this.checks.watchReactions(show)
    else show()
  }

  /** Shows the node's state instead of a placeholder, however old it is. */
  showOwnState() {
    if (!this.#connection.closed) this.#endPlaceholder()
    this.#show(false)
  }

  #endPlaceholder() {
    if (this.#document.firstView) this.handover.isDone = true
    this.#document.placeholder = this.#connection.standIn = undefined
  }

  /**
   * Whether a path leads into a key whose default has items.
   * @param {string[]} path
   */
  #isInDefault([, key, item]) {
    const value = getIn(withDefaults({}, this.#connection.model.defaults), ['doc', key])
    return item !== undefined && isContainer(value) && Object.keys(value).length > 0
  }

  /**
   * Keeps what a rejection hands back, if anything.
   * @type {(error: any, change: RejectedChange) => void}
   */
  keep(error, { dropped, unconfirmed, method, args }) {
    const edits = unconfirmed ? { unconfirmed } : dropped?.length && { dropped }
    const work = method ? { method, args } : edits
    if (work) this.host?.handedBack.add(withApplied(error), work)
  }

  /**
   * The fields of `onRejected`'s second argument that hand the user's work back.
   * @type {(change: Action, error: any) => Partial<Record<Handback, Dropped[]>>}
   */
  #handBack({ label, edits = [], dropped, estimated }, error) {
    const unsaved = /** @type {UnsavedWork} */ (this.#connection.unsaved)
    /** @param {Dropped} entry */
    const withRealIds = (entry) => ({ ...unsaved.complete(entry), value: entry.value })
    if (dropped || estimated) return { dropped, estimated: estimated?.map(withRealIds) }
    const entries = label === UNDO ? unsaved.ofUndo(edits) : unsaved.ofFailure(edits)
    if (entries.length === 0) return {}
    return withApplied(error).applied === 'no' ? { dropped: entries } : { unconfirmed: entries }
  }

  /** @type {(change: Action, error: any) => void} */
  #reject(change, error) {
    const { dropped, unconfirmed, estimated } = this.#handBack(change, error)
    if (error.code !== 'REJECTED') error.message = withAppPaths(error.message)
    if (error.code === 'SYNC_CONFLICT' && dropped?.some(({ path }) => this.#isInDefault(path)))
      error.message += `. ${DIFFERENT_DEFAULTS}`
    this.#missInFirstView()
    // A node that has not caught up has nothing better than a fetched view.
    if (this.#connection.standIn) this.#endFirstView()
    else this.showOwnState()
    this.#document.reject(
      error,
      {
        ...change,
        dropped: dropped?.map(withAppPath),
        ...(unconfirmed && { unconfirmed: unconfirmed.map(withAppPath) }),
        ...(estimated && { estimated: estimated.map(withAppPath) }),
      },
      this,
    )
  }
}
