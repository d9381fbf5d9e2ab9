// The layout of a document: connects it to a replica, and shows the base that base.js chooses. A page
// loads this file, and all that it imports, on demand.
import { afterEachInput } from '../../addons/text/field-input.js'
import { HEAD_START } from '../../common/channel.js'
import { isDevelopment } from '../../common/development.js'
import { largeDifference } from '../../common/difference.js'
import { fail, withApplied } from '../../common/errors.js'
import { freeze } from '../../common/freeze.js'
import { loginStamp } from '../../common/login.js'
import { afterOthers } from '../../common/schedule.js'
import { forApp, originalOf } from '../../common/tables.js'
import { warnOnce } from '../../common/warn-once.js'
import { CHANGE, UNDO } from '../data/change.js'
import { withDefaults } from '../data/defaults.js'
import { FIXED_OPTIONS, passedOptions } from '../data/document-options.js'
import { clone, getIn, isContainer, isPlain, pick } from '../data/values.js'
import { movedItemsIn } from '../merge/global-items.js'
import { checkDocument } from '../node/document-checks.js'
import { userOf } from '../node/document-methods.js'
import { documentModel, storedDefaults } from '../node/document-model.js'
import { repairRoot } from '../node/judge.js'
import { invertSync } from '../node/invert-changes.js'
import { prefersNode } from '../replica/base.js'
import { Replica } from '../replica/replica.js'
import { idPathOf } from '../replica/text-access.js'
import { DevelopmentChecks } from './development-checks.js'
import { FormSaves } from './form-saves.js'
import { catchUp } from './late-start.js'
import { lateValue } from './late-values.js'
import { SavedData } from './saved-data.js'

/** @import { AnyNode, Conflux } from '../../api/context.js' */
/** @import { NodeHost } from '../../api/host.js' */
/** @import { HeadStart } from '../../common/channel.js' */
/** @import { RejectedChange, SharedOptions, SharedStatus } from '../../types/shared.js' */
/** @import * as undoEntry from '../../addons/undo/undo.js' */
/** @import { Dropped, Freshness, Update } from '../data/change.js' */
/** @import { Action, Slices } from '../data/values.js' */
/** @import { AuthoredValues } from '../merge/authored-values.js' */
/** @import { StoreOptions } from '../node/node-options.js' */
/** @import { Interim } from '../replica/base.js' */
/** @import { Comparison, Layout } from '../replica/replica.js' */
/** @import { Version } from './late-values.js' */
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
const MAX_REJECTIONS = 5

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
  #warn = warnOnce()
  /** @type {DevelopmentChecks | undefined} */ checks
  /** @type {ReturnType<typeof setTimeout> | undefined} */ #holdTimer
  /** @type {Freshness | undefined} That of the state at the start of a held gesture. */
  #heldFreshness
  /** @type {Slices | undefined} The stored state of a fetched view, once edits are based on it. */
  #fetched
  /** A node that has taken over from a first view never returns to one. */
  #hasEndedView = false
  /** @type {Slices | undefined} The node's data at the last comparison. */
  #stored
  /** @type {number | undefined} When the user did the work that late-start.js is repeating. */
  time
  /** True during `refresh`, which shows the result of the page's own call, such as an undo. */
  #isRefreshing = false
  /** @type {Version['cause']} Set while the page is updated. */
  showing
  /** The number of pending performs of methods, whose results may differ from their predictions. */
  #performs = 0
  /** @type {{ call: Call, latest: unknown, error: unknown } | undefined} */
  #lastFailure
  /**
   * The last change that has failed with each error, because `undo()` rejects without its change.
   * @type {WeakMap<object, any>}
   */
  #failed = new WeakMap()
  /** @type {(() => void) | undefined} */ #stopCollecting
  /** @type {SharedStatus['error']} */ #error = null
  /** @type {SharedStatus['error']} It ends when somebody else migrates the room. */
  #migrationError = null
  /** @type {Error[]} The latest ones, newest first, for the devtools. */
  rejections = []
  #isOutdated = false
  /** The node has dropped a user's data, so it may lack a state although it has had one. */
  #wasEmptied = false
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
   * Lets `set` skip unchanged data. It gets the function here to keep it out of the code that loads
   * before the first paint, when there is little data to skip.
   */
  compare = largeDifference
  /** For the setters of hooks, which get it here for the same reason. */
  lateValue = lateValue.bind(undefined, this)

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
    this.#document = document
    this.#credentials = credentialsOf(document.options)
    this.#format = formatOf(document.options)
    this.scope = model.parts[0].scope
    if (isDevelopment() && process.env.NODE_ENV !== 'production')
      this.checks = new DevelopmentChecks(document, this.scope, this.#warn)
    this.replica = new Replica(model, this.#layout(), document.queue)
    this.#readDefaults()
    /** @type {StoreOptions['undo']} */
    const undo = (node) =>
      createUndo(node, {
        ...document.options.undo,
        invert: invertSync,
        onFailure: (error, [, args]) => this.#failed.set(Object(error), args?.[0]),
        timeOfWork: () => this.time,
      })
    const { view, ...options } = nodeOptionsOf(document.options, headStart)
    /** @type {StoreOptions['view']} */
    const viewOfRoom = view && ((_, ...rest) => view(forApp(this.committed()), ...rest))
    /** @type {AnyNode} */
    this.node = this.replica.open(conflux, { ...options, ...rules, view: viewOfRoom, undo })
    this.host = /** @type {NodeHost} */ (this.replica.host)
    this.saved = new SavedData(document, this.replica)
    this.forms = new FormSaves(document, this)
    this.#followStatus()
    this.#collectInputs()
  }

  /** @returns {Layout} */
  #layout() {
    const document = this.#document
    return {
      read: () => ({ doc: document.state }),
      defaults: () => ({ doc: {} }),
      appPath: (path) => path.slice(1),
      compare: ({ doc }) => this.#compareWith(doc),
      context: () => ({
        freshness: this.freshness,
        ...(this.#fetched && { committed: this.#fetched }),
        ...(this.host.hasPendingBesides('dispatch') && { prediction: this.replica.provisional() }),
      }),
      isPaused: () => Boolean(document.held || this.#fetched),
      changed: (commits) =>
        this.#show(!this.#isRefreshing && (commits.length > 0 || this.#performs === 0)),
      rejected: (change, error) => this.#reject(change, error),
      // The arguments are withheld if they may belong to another user.
      storedAction: (name, args) =>
        name === 'dispatch' ? (args[0] ?? {}) : { method: name, args },
      ready: (receive) => receive(),
      received: (update) => {
        update()
        this.#reviewBase()
        document.notify()
      },
      warn: this.#warn,
    }
  }

  /** @param {string | null} why Why the page cannot show a room of an older version. */
  #noteMigration(why) {
    if (why === null) this.#migrationError = null
    if (why === null || this.#migrationError) return
    const message = `cannot migrate: ${why}`
    this.#migrationError = /** @type {SharedStatus['error']} */ (fail('MIGRATION_FAILED', message))
    this.#warn(message)
  }

  #followStatus() {
    const [document, { node, host, replica }] = [this.#document, this]
    const notify = () => document.notify()
    /** @param {SharedStatus['error']} error */
    const stop = (error) => {
      if (!this.#error) this.checks?.showError(error)
      this.#error ??= error
      this.forms.drop(error)
      notify()
    }
    node.ready.catch(stop)
    node.on('status', ({ phase, reason, hasState, migrationError }) => {
      this.#noteMigration(migrationError)
      this.progress = `${phase} ${reason}`
      // The last user's data must not wait for the next comparison.
      if (this.#wasEmptied && !hasState) this.refresh()
      // `read()` rejects with the error that explains the refusal. Listening for `error` instead
      // would silence the node's own warnings.
      if (phase === 'refused' && !this.#error) node.read().catch(stop)
      this.#reviewBase()
      notify()
    })
    node.on('outdated', () => {
      this.#isOutdated = true
      notify()
    })
    host.onPendingCount = this.#updatePending
    host.onAdmission(notify)
    host.onEmpty((keepsWork) => {
      this.#wasEmptied = true
      this.rejections = []
      if (!keepsWork && !replica.closed) document.forgetUser()
    })
    replica.undo?.subscribe(notify)
  }

  /** An attached store may notify only after a field's event, which is too late to merge its text. */
  #collectInputs() {
    this.#stopCollecting = afterEachInput(() => this.#document.collect())
  }

  /** Takes over the document's queue. */
  start() {
    catchUp(this.#document, this)
    this.#offerAttached()
  }

  /** How current the data is that the page shows. */
  get freshness() {
    return this.#heldFreshness ?? this.replica.freshness
  }

  /** @type {(before: Slices, edit: Omit<Update, 'before'>) => void} */
  addEdit(before, { after, ...edit }) {
    const document = this.#document
    const isFirst = !document.queue.open
    // An attached store may notify after the handler's change is sent, which would split its step.
    if (isFirst && document.attachments.size > 0) queueMicrotask(() => document.collect())
    const forms = this.forms.unsent.length > 0 ? this.forms.unsent.splice(0) : undefined
    this.replica.addEdit({ ...edit, before: { doc: before }, after: { doc: after }, forms })
    // The edits may turn out to need no change.
    if (isFirst) queueMicrotask(this.#updatePending)
    this.checks?.checkEdit(before, after)
  }

  /**
   * Reports edits that the page has not sent, because they no longer fit the value at `prefix`.
   * @type {(prefix: string[], parts: Dropped[]) => void}
   */
  reportDropped(prefix, parts) {
    const dropped = parts.map(({ path, value }) => ({ path: ['doc', ...prefix, ...path], value }))
    this.replica.reports.dropped({ type: CHANGE, label: 'set' }, dropped)
  }

  /**
   * The paths of the items with this id that have come from another list.
   * @param {string | number} id
   */
  pathsOfMoved(id) {
    const items = movedItemsIn(this.replica.sender.writer.draft.root('doc'))
    return items.map((item) => idPathOf(item).slice(1)).filter((it) => `${it.at(-1)}` === `${id}`)
  }

  /** @param {Call} call */
  perform(call) {
    const { method, args, options } = call
    const how = options === null || typeof options !== 'object' ? { timeout: options } : options
    const performing = this.#predictingOnView(() =>
      this.node.perform(method, args, { optimistic: true, ...how }),
    )
    const settle = () => afterOthers(() => this.#performs--)
    this.#performs++
    performing.then(settle, settle)
    performing.then(call.resolve, (error) => {
      this.#missInFirstView()
      this.refresh()
      call.isStored = this.host.isStored(error)
      const [last, latest] = [this.#lastFailure, how.latest]
      const isSameSeries = latest !== undefined && last?.latest === latest
      if (isSameSeries && last?.call.method === method && last.error === error)
        last.call.isReplaced = true
      this.#lastFailure = { call, latest, error }
      if (!call.isStored) this.#noteRejection(error)
      call.reject(error)
    })
    this.refresh()
  }

  /**
   * Starts a perform, and shows its predicted result on a first view. The node's own prediction is
   * based on the cached copy, or on the defaults.
   * @type {<Result>(perform: () => Result) => Result}
   */
  #predictingOnView(perform) {
    const [document, { model }] = [this.#document, this.replica]
    const view = document.firstView
    if (!view) return perform()
    // Earlier performs are predicted now, so that the last method to run is the new one.
    this.host.provisional()
    /** @type {any} */
    let changes
    model.onPredict = (runOn) => {
      try {
        changes = runOn(document.state)
      } catch {
        // Only the judge's verdict counts.
        changes = undefined
      }
    }
    const result = perform()
    this.host.provisional()
    model.onPredict = undefined
    if (!isPlain(changes) || document.firstView !== view) return result
    if (!document.showFirst(view, changes)) view.isIncomplete = true
    return result
  }

  refresh() {
    this.#isRefreshing = true
    this.replica.resync()
    this.#reviewBase()
    this.#isRefreshing = false
  }

  /** Bases all further edits on the first view, as on a cached copy, if the page has fetched one. */
  startFromView() {
    const [state, { sender }] = [this.#document.firstView?.base?.state, this.replica]
    if (!state || this.#fetched) return
    this.#document.queue.flush()
    this.#fetched = state
    sender.first.choose('doc', state, undefined)
    sender.writer.show(state, {})
  }

  /**
   * Whether the node's state is a better base than this one.
   * @param {Interim} interim
   */
  replaces(interim) {
    if (this.#hasEndedView && 'index' in interim) return true
    if (this.freshness === 'early') return false
    const { pendingCount: pending, hasStoredWork } = this.host
    return prefersNode(interim, { ...this.node.status(), pending, hasStoredWork })
  }

  /** Shows the node's state if that is due. It may equal the view, so no comparison would. */
  #reviewBase() {
    const view = this.#document.firstView
    if (view && (this.replaces(view) || this.#canReset(view))) this.#show(!this.#isRefreshing)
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

  /**
   * The node never gets a fetched view, so the result for one lacks the pending work.
   * @type {(shown: Slices) => Comparison}
   */
  #compareWith(shown) {
    const { replica } = this
    const { model } = replica
    const stored = this.#fetched ?? repairRoot(model, replica.provisional())[0]
    if (replica.sender.writer.isLevel(stored, 'doc', shown)) return [{ doc: shown }, stored]
    const state = withDefaults(stored, model.defaults)
    // The page then shows the node's own objects, and needs no copies.
    this.#stored = freeze(state.doc, this.#stored, largeDifference)
    return [{ doc: replica.reconcile(model.parts[0], shown, state) }, stored]
  }

  /** @param {boolean} isRemote Whether a load or another user has caused the update. */
  #show(isRemote) {
    const [document, { replica }] = [this.#document, this]
    const { interim, firstView: view } = document
    if (replica.closed || document.held) return
    /** @type {string[]} */
    let kept = []
    if (interim.source === 'defaults' || this.replaces(interim)) this.#endInterim()
    else if (view && this.#fetched && this.#canReset(view)) view.isIncomplete = false
    // Until a rendered view ends, the node provides only the keys that the server has not rendered.
    else if (view && !this.#fetched && this.host.status.hasState) kept = [...view.keys]
    else return
    const take = () => freeze(replica.take().doc, document.state, largeDifference)
    const show = () => document.show(() => ({ ...take(), ...pick(document.state, kept) }))
    const isOwn = this.#isRefreshing && replica.commits.length === 0
    if (document.status.hasState) this.showing = isOwn ? 'own' : 'remote'
    if (isRemote && this.checks) this.checks.watchReactions(show)
    else show()
    this.showing = undefined
  }

  /** Shows the node's state instead of an interim one, however old it is. */
  showOwnState() {
    if (!this.replica.closed) this.#endInterim()
    this.#show(false)
  }

  #endInterim() {
    this.#hasEndedView ||= Boolean(this.#document.firstView)
    this.#fetched = undefined
    this.#document.endInterim()
  }

  /** The committed state in the app's form: with defaults, and without bookkeeping. */
  committed() {
    const [stored, { initial }] = [this.node.getState(), this.#document]
    if (this.#committed?.stored === stored && this.#committed?.initial === initial)
      return this.#committed.state
    const plain = { ...initial, ...Object(originalOf(this.host.machine.hooks.plain?.(stored))) }
    const state = freeze(plain, this.#committed?.state, largeDifference)
    this.#committed = { stored, initial, state }
    return state
  }

  async settled() {
    if (this.forms.waiting.length > 0) await this.node.ready.catch(() => {})
    do {
      await this.node.settled()
      await this.replica.sender.reporting
      // A conflict is reported after its commit, and may make the page send a value again.
      await new Promise((resolve) => afterOthers(() => resolve(undefined)))
    } while (this.host.performCount)
    // An undo that is dropped with its rejected change causes no event that updates the page.
    this.replica.update()
  }

  /** The running handler's edits count only on their own, because they may be folded. */
  get #pending() {
    return (
      (this.host.pendingCount || Number(!this.#document.queue.isEmpty)) + this.forms.waiting.length
    )
  }

  #updatePending = () => {
    if (this.#fetched) this.#reviewBase()
    if (this.#pending !== this.#shownPending) this.#document.notify()
  }

  /** Whether the node was created with the fixed options that the document has now. */
  fitsOptions() {
    return this.#format === formatOf(this.#document.options)
  }

  updateDefaults() {
    checkDocument(this.#document.options)
    this.#document.queue.flush()
    this.#readDefaults()
    this.refresh()
    this.#offerAttached()
  }

  /** After a failure, the data stays aside for the next visit. */
  #offerAttached() {
    this.saved.offerAttached().catch(() => {})
  }

  #readDefaults() {
    const { model, converter } = this.replica
    model.defaults = storedDefaults(model, this.#document.defaults, converter)
  }

  /** @param {'undo' | 'redo'} direction */
  async reverse(direction) {
    const { undo } = this.replica
    if (undo?.status()[direction === 'undo' ? 'canUndo' : 'canRedo']) this.#missInFirstView()
    const reversing = undo?.[direction]()
    this.refresh()
    await reversing?.catch((error) => {
      if (this.host.isStored(error)) return
      // An undo has the node's own values, which may have tables.
      const edits = clone(this.#failed.get(error)?.edits)
      this.#reject({ type: direction, label: UNDO, edits }, error)
    })
  }

  hold() {
    const message = `a gesture has held the document for ${LONG_HOLD / 1000} s. Nothing is saved or updated until you call its \`end()\` or \`end.cancel()\``
    this.#holdTimer ??= setTimeout(this.#warn, LONG_HOLD, message)
    this.#heldFreshness = this.freshness
  }

  resume() {
    clearTimeout(this.#holdTimer)
    this.#holdTimer = this.#heldFreshness = undefined
    // The gesture was canceled, or else `addEdit` would have taken its saves.
    for (const { onSettled } of this.forms.unsent.splice(0)) onSettled(false)
    this.refresh()
  }

  /** @returns {Partial<SharedStatus>} */
  status() {
    const { host, node } = this
    const [{ access }, { connected, hasState }] = [host, host.status]
    const handedBack = host.handedBack.entries
    const granted = access === 'judge' || !node.room ? 'write' : access
    return {
      hasState: this.freshness !== 'early' && (hasState || !this.#wasEmptied),
      ...host.unsent,
      ...(handedBack.length > 0 && { handedBack }),
      connected,
      pending: (this.#shownPending = this.#pending),
      ...this.replica.undo?.status(),
      ...(host.admission === null
        ? { user: null, access: 'denied', denial: host.denial ?? null }
        : { user: userOf(host), access: granted }),
      outdated: this.#isOutdated,
      error: this.#error ?? this.#migrationError,
    }
  }

  async close() {
    this.forms.close()
    this.checks?.hideError()
    this.#stopCollecting?.()
    // The node may stay for a while, to finish its pending changes.
    if (this.node.presence.all().some(({ isOwn }) => isOwn)) this.node.presence.set(null)
    await this.replica.close()
    this.saved.close()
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
    if (credentials.some((it, i) => it !== this.#credentials[i]) || !this.replica.reopen())
      return false
    this.#document.queue.send = this.replica.sender.send
    this.#collectInputs()
    return true
  }

  /**
   * Whether a path leads into a key whose default has items.
   * @param {string[]} path
   */
  #isInDefault([, key, item]) {
    const value = getIn(withDefaults({}, this.replica.model.defaults), ['doc', key])
    return item !== undefined && isContainer(value) && Object.keys(value).length > 0
  }

  /** @param {Error} error */
  #noteRejection(error) {
    this.rejections = [...new Set([error, ...this.rejections])].slice(0, MAX_REJECTIONS)
  }

  /**
   * Keeps what a rejection hands back, if anything.
   * @type {(error: any, change: RejectedChange) => void}
   */
  keep(error, { dropped, unconfirmed, method, args }) {
    this.#noteRejection(error)
    const edits = unconfirmed ? { unconfirmed } : dropped?.length && { dropped }
    const work = method ? { method, args } : edits
    if (work) this.host.handedBack.add(withApplied(error), work)
  }

  /**
   * The fields of `onRejected`'s second argument that hand the user's work back.
   * @type {(change: Action, error: any) => Partial<Record<Handback, Dropped[]>>}
   */
  #handBack({ label, edits = [], dropped, estimated }, error) {
    const authored = /** @type {AuthoredValues} */ (this.replica.sender.writer.authored)
    /** @param {Dropped} entry */
    const withRealIds = (entry) => ({ ...authored.complete(entry), value: entry.value })
    if (dropped || estimated) return { dropped, estimated: estimated?.map(withRealIds) }
    const entries = label === UNDO ? authored.ofUndo(edits) : authored.ofFailure(edits)
    if (entries.length === 0) return {}
    return withApplied(error).applied === 'no' ? { dropped: entries } : { unconfirmed: entries }
  }

  /** @type {(change: Action, error: any) => void} */
  #reject(change, error) {
    const { dropped, unconfirmed, estimated } = this.#handBack(change, error)
    if (error.code === 'SYNC_CONFLICT' && dropped?.some(({ path }) => this.#isInDefault(path)))
      error.message += `. ${DIFFERENT_DEFAULTS}`
    this.#missInFirstView()
    // A node that has not caught up has nothing better than a fetched view.
    if (this.#fetched) this.#reviewBase()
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
