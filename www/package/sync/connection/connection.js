// Connects an app's own store to one cluster or room. The store reduces its own actions as always.
// shared-slices.js and synced-paths.js send them, and this file keeps the store and the node equal.
//
// The invariants:
// - Between comparisons (scheduler.js), the store differs from the node's provisional state only by
//   what it has sent, or will send at the end of the running handler.
// - Every edit that is rolled back in the store is reported, as a rejection or with a warning.
import { currentInput } from '../../addons/text/field-input.js'
import { INTERRUPTIONS, call, fail, withApplied } from '../../common/errors.js'
import { finish, jobs, resume } from '../../common/finishing.js'
import { hostOf, progressOf } from '../../common/host-of.js'
import { invalid } from '../../common/options.js'
import { CHANGE, LOAD } from '../data/change.js'
import { Converter } from '../data/converter.js'
import { withDefaults } from '../data/defaults.js'
import { readParts } from '../data/parts.js'
import { isEqual } from '../data/scope.js'
import { isEmpty, map, pick } from '../data/values.js'
import { movedItemsIn } from '../merge/global-items.js'
import { provisionalOf, repairRoot } from '../node/judge.js'
import { decodeAction, nodeOptions } from '../node/node-options.js'
import { changeMigrator } from './load-migration.js'
import { Outbox } from './outbox.js'
import { Scheduler } from './scheduler.js'
import { SharedSlices } from './shared-slices.js'
import { SyncedPaths } from './synced-paths.js'
import { TextAccess, idPathOf } from './text-access.js'
import { UnsharedData } from './unshared.js'

/** @import { AnyNode, Conflux } from '../../api/context.js' */
/** @import { StoreNode } from '../../types/stores.js' */
/** @import { Undo } from '../../types/undo.js' */
/** @import { Dispatch, Dropped, Fits, Freshness } from '../data/change.js' */
/** @import { Action, Slices } from '../data/values.js' */
/** @import { Model, StoreOptions } from '../node/node-options.js' */
/** @import { Folding } from './gestures.js' */
/** @import { ChangeMigrator } from './old-changes.js' */
/** @import { Source } from './unshared.js' */
/**
 * @typedef {object} Host
 * @property {() => Slices} read The store's shared parts, by name. The parts of a Redux slice that
 *   is not injected yet are absent.
 * @property {() => Slices} defaults The store's whole state before any action.
 * @property {(commits: unknown[]) => void} changed Tells the store to call `take()` and show the
 *   result.
 * @property {(action: Action, error: any) => void} rejected Like `changed`, after this action was
 *   rejected.
 * @property {() => void} [beforeFlush] The host's last chance to add to the handler's change.
 * @property {() => void} [received] `freshness` may have changed.
 * @property {(message: string, topic?: string) => void} warn
 */
/**
 * @typedef {object} Session The node, and the objects that are created with it.
 * @property {StoreNode<any>} node
 * @property {Undo<any> | undefined} undo
 * @property {Scheduler} scheduler
 * @property {Partial<StoreOptions>} options
 * @property {number | undefined} logouts
 */

/** How long a disconnected node may take to finish its pending actions, in ms. */
const CLOSE_DELAY = 10_000
/** The label of a change that adds a device's data to the shared data. */
const ADD = '@@conflux/add'

/** @type {(a: Slices, b: Slices) => boolean} */
const isIdentical = (a, b) => Object.keys(a).every((name) => Object.is(a[name], b[name]))

export class Connection {
  #host
  /** The store may contain dates, maps and sets. The classes that this one calls get only JSON. */
  #converter
  #outbox
  #slices
  #paths
  #unshared
  /**
   * The undo history for the app, with the option `undo`.
   * @type {Undo<any> | undefined}
   */
  undo
  /** @type {Session | undefined} */
  #session
  /**
   * Set by `close()`.
   * @type {Promise<void> | undefined}
   */
  closed
  /** @type {Freshness} */
  #freshness = 'early'
  /**
   * True while the store may show preloaded slices. They stay until the cluster's state arrives.
   */
  #isPreloaded
  /**
   * The remote actions since the last comparison.
   * @type {unknown[]}
   */
  #commits = []
  /**
   * The store's newest action that has committed since the last comparison. It is `null` if
   * anything else has happened too, such as a remote commit or a rejection.
   * @type {Action | null | undefined}
   */
  #onlyOwn = null
  /**
   * The comparison that `update` has just made, so that `take` need not repeat it.
   * @type {{ shown: Slices, provisional: unknown, result: [Slices, Slices?] } | undefined}
   */
  #offered
  /**
   * Set between `hold` and `resume`, to the freshness of what the store shows meanwhile.
   * @type {Freshness | undefined}
   */
  #held
  /**
   * A committed state that is newer than the node's: see `startFrom`. The host unsets it.
   * @type {Slices | undefined}
   */
  standIn

  /**
   * @param {Model} model
   * @param {Host} host
   * @param {boolean} isPreloaded
   */
  constructor(model, host, isPreloaded) {
    const converter = (this.#converter = new Converter(model.parts))
    const defaults = () => converter.stateToJson(host.defaults())
    const { warn } = host
    this.model = model
    this.#host = host
    this.#isPreloaded = isPreloaded
    this.#outbox = new Outbox(model, {
      start: (encoded, isShown, folding) => this.#start(encoded, isShown, folding),
      isStoring: () => this.#hasLog && /forming|member/.test(this.node?.status().phase ?? ''),
      failed: (action, error, isStored) => this.#handleFailure(action, error, isStored),
    })
    this.#slices = new SharedSlices(model, this.#outbox)
    this.#paths = new SyncedPaths(model, this.#outbox, {
      defaults,
      warn,
      beforeFlush: host.beforeFlush,
      reject: (change, error) => this.#reject(change, error),
      status: () => this.#status(),
      group: () => this.#session?.undo?.group(),
      accepted: (values) => this.#unshared.accept(values),
    })
    this.#unshared = new UnsharedData(model, {
      defaults,
      toState: (json) => converter.stateFromJson(json),
      update: () => this.update(),
      edit: (change) => this.editShared(change),
    })
  }

  get node() {
    return this.#session?.node
  }

  /** How current the data in the store is. */
  get freshness() {
    return this.#unshared.isHolding ? 'early' : (this.#held ?? this.#freshness)
  }

  /** Whether the node's pending performs outlive its page. */
  get #hasLog() {
    return hostOf(this.node)?.journals?.database !== undefined
  }

  get #hasState() {
    return this.#freshness !== 'early'
  }

  /**
   * @param {Conflux} conflux
   * @param {StoreOptions} options
   */
  open(conflux, { undo, onUnshared, ...options }) {
    /** @param {Freshness} freshness */
    const receive = (freshness) => {
      this.flush()
      if (this.#freshness !== 'live') this.#freshness = freshness
      this.#isPreloaded = false
      this.update()
      this.#host.received?.()
    }
    const { writer } = this.#paths
    const flush = () => this.flush()
    const forFields = {
      flush,
      hasUnsent: () => this.#paths.hasUnsent,
      committed: () => this.#committed,
      undo: () => this.#session?.undo,
    }
    const page = {
      defaults: this.#host.defaults,
      predict: writer.predict,
      flush,
      texts: this.model.merge && new TextAccess(this.model, writer, forFields),
      /** @type {ChangeMigrator} */
      changeMigrator: (model, migrate, reduce) =>
        changeMigrator(model, migrate, reduce, this.unsaved),
      // Updates the store before the app's `await node.ready` continues.
      ready: () => this.#unshared.settle(() => receive('live')),
    }
    /** @type {StoreNode<any>} */
    const node = conflux(nodeOptions(this.model, options, page))
    const nodeHost = hostOf(node)
    if (!nodeHost)
      throw invalid('`conflux` must return a real node: in a test, give it a `memory` channel')
    const history = undo?.(node)
    // The `ready` hook runs only once somebody has read this property.
    node.ready.catch(() => {})
    const scheduler = new Scheduler(
      node,
      () => this.update(),
      () => receive('cached'),
    )
    node.on('commit', ({ isOwn, action, performer, perform }) => {
      this.#onlyOwn = scheduler.commit(perform) && this.#onlyOwn !== null ? action : null
      if (action && !isOwn) this.#commits.push({ action: decodeAction(action), performer })
      else if (action?.type === CHANGE) this.#paths.committed(action, perform)
    })
    nodeHost.onEmpty(flush)
    nodeHost.onStoredAction((action) => {
      if (action?.type === CHANGE) this.#paths.committedStored(action)
    })
    nodeHost.onStoredRejection(({ name, args, error }) => {
      const isMethod = this.model.root && name !== 'dispatch'
      // The arguments are withheld if they may belong to another user.
      const [action = { type: name }] = /** @type {any[]} */ (args)
      this.#reject(isMethod ? { method: name, args } : decodeAction(action), error)
    })
    this.#session = { node, undo: history, scheduler, options, logouts: jobs().logouts }
    this.undo = history && this.#flushing(history)
    // A document loads single keys: see document-load.js.
    if (!this.model.root) this.#unshared.open(node, onUnshared)
    this.#outbox.open()
  }

  /**
   * Wraps an undo history so that each call first sends the changes of the running handler.
   * @param {Undo<any>} undo
   * @returns {Undo<any>}
   */
  #flushing(undo) {
    /** @type {<F extends (...args: any[]) => any>(run: F) => (...args: any[]) => ReturnType<F>} */
    const afterFlush =
      (run) =>
      (...args) => {
        this.flush()
        return run.apply(undo, args)
      }
    return {
      ...undo,
      perform: afterFlush(undo.perform),
      undo: afterFlush(undo.undo),
      redo: afterFlush(undo.redo),
      group: afterFlush(() => afterFlush(undo.group())),
    }
  }

  /**
   * Bases a document's edits on this state, as on a cached copy, and pauses its updates. The node
   * never gets it, so `take` returns it without the pending work. Call `flush` first.
   * @param {Slices} state
   */
  startFrom(state) {
    this.standIn = state
    this.#paths.first.choose('doc', state, undefined)
    this.#paths.writer.show(withDefaults(state, this.model.defaults), {})
  }

  gesture() {
    return this.#paths.gesture()
  }

  /** Stops updating the store, so that its next edit is based on what it shows now. */
  hold() {
    this.flush()
    this.#held = this.freshness
  }

  /** Ends `hold`. The caller must then call `resync()` to update the store. */
  resume() {
    this.flush()
    this.#held = undefined
  }

  get isHeld() {
    return this.#held !== undefined
  }

  /** Whether the running handler has changes that `flush` has not sent yet. */
  get hasUnsent() {
    return this.#paths.hasUnsent
  }

  get isLongHandler() {
    return this.#paths.isLongHandler
  }

  get reporting() {
    return this.#paths.reporting
  }

  get unsaved() {
    return this.#paths.unsaved
  }

  /** Sends what the running handler has changed so far. */
  flush() {
    this.#paths.flush()
  }

  /**
   * Returns the values that the store should show instead of `shown`. If they come from the node,
   * it also returns the node's state.
   * @type {(shown: Slices) => [Slices, Slices?]}
   */
  #compare(shown) {
    const node = this.closed ? undefined : this.node
    if (this.#isPreloaded || !(node || this.closed)) return [shown]
    const stored = node && (this.standIn ?? repairRoot(this.model, provisionalOf(node))[0])
    const state = stored && withDefaults(stored, this.model.defaults)
    if (state && !this.#unshared.allows(state, shown, this.#hasState)) return [shown]
    const values = this.model.parts
      .filter(({ name }) => name in shown)
      .map((part) => {
        const way = part.isSynced ? this.#paths : this.#slices
        return [part.name, way.current(part, shown[part.name], state, this.#commits.length > 0)]
      })
    return [Object.fromEntries(values), state]
  }

  /**
   * What the store should show instead of these parts.
   * @param {Slices} shown
   */
  current(shown) {
    const [values] = this.#compare(this.#converter.toJson(shown))
    return this.#converter.fromJson(values, shown)
  }

  /**
   * Returns the values of all shared parts. The store must show them at once, because the writer
   * bases its next change on them.
   */
  take() {
    this.flush()
    const shown = this.#host.read()
    const json = this.#converter.toJson(shown)
    const [values, state] = this.#offeredFor(json) ?? this.#compare(json)
    if (state) this.#paths.writer.show(state, values)
    return this.#converter.fromJson(values, shown)
  }

  /**
   * The result of `update`, unless the store or the node has changed since.
   * @param {Slices} shown
   */
  #offeredFor(shown) {
    const offered = this.#offered
    this.#offered = undefined
    if (!offered || this.closed || offered.provisional !== this.#provisional()) return undefined
    return isIdentical(shown, offered.shown) ? offered.result : undefined
  }

  #provisional() {
    return this.node && provisionalOf(this.node)
  }

  /** Compares the store with the node, and updates it if they differ. */
  update() {
    this.flush()
    this.#session?.scheduler.reset()
    // The node does not have the outbox's queued actions yet, so an update would briefly remove
    // them from the store.
    if (this.closed || this.#held || this.standIn || !this.#outbox.isEmpty) return
    const shown = this.#converter.toJson(this.#host.read())
    this.#isPreloaded &&= !isEqual(pick(shown, this.model.keys), this.model.initial)
    const [values, state] = this.#compare(shown)
    if (this.#hasState && !state) return
    const provisional = state && this.#provisional()
    const isChanged = !isIdentical(shown, values)
    if (isChanged) this.#explainDifference(shown, values)
    else if (state) this.#paths.writer.show(state, shown)
    if (this.#hasState) {
      this.#onlyOwn = undefined
      for (const { first } of [this.#slices, this.#paths]) first.sendLoaded(false)
    }
    this.#offered = state && { shown, provisional, result: [values, state] }
    if (isChanged || this.#commits.length > 0) call(this.#host.changed, this.#commits)
    this.#offered = undefined
    this.#commits = []
  }

  /**
   * Warns if only the store's own action can have made the store differ from the node. It compares
   * by content, because equal rows may only have swapped places. It is skipped with `deserialize`,
   * because class instances always differ.
   * @type {(shown: Slices, values: Slices) => void}
   */
  #explainDifference(shown, values) {
    // A document has no reducer to blame, and reports mutations itself.
    const action = !this.model.root && this.#onlyOwn
    if (!action || !this.#session || this.#session.options.deserialize) return
    const { node } = this.#session
    if (provisionalOf(node) !== hostOf(node)?.announced) return
    if (this.model.parts.every(({ name, scope }) => isEqual(shown[name], values[name], scope)))
      return
    this.#host.warn(
      `${action.label ?? action.type} had a different result in the store than in the shared state, so the store was corrected. A shared ` +
        'reducer must be pure and store only JSON, and no root reducer may change its slice. Name a logout in `logout`, or use `sync`',
    )
  }

  /**
   * Makes the store match the node again, at once or with the next update. Call it if they may
   * differ for a reason other than a shared action, so that no warning blames the reducer.
   */
  resync(isImmediate = true) {
    this.#onlyOwn = null
    if (isImmediate) this.update()
  }

  /**
   * The app has loaded these parts from its own server or storage. They are shown only while nobody
   * has written them.
   * @param {Slices} loaded
   * @param {Source} source
   * @param {string[]} fills The parts that are sent without waiting for an edit.
   */
  load(loaded, source, fills = Object.keys(loaded)) {
    const values = this.#converter.toJson(loaded)
    this.flush()
    for (const { name, isSynced } of this.model.parts.filter(({ name }) => name in values)) {
      const { first } = isSynced ? this.#paths : this.#slices
      first.load(name, values[name], fills.includes(name))
      if (isSynced) this.#unshared.note({ name, source, value: values[name] })
    }
    if (this.closed) for (const { first } of [this.#slices, this.#paths]) first.sendLoaded(true)
    // Until the node has a state, there is nothing to correct the store with. So a server that only
    // renders keeps what it has loaded.
    this.resync(this.#hasState)
  }

  /**
   * Notes that the app has read a source for the whole store, such as its preloaded or persisted
   * state. `values` are the source's data. Omit them if they go through `load`.
   * @param {Source} source
   * @param {Slices} [values]
   */
  hasRead(source, values) {
    const shown = this.#host.read()
    const parts = this.model.parts.filter(({ name, isSynced }) => isSynced && name in shown)
    const defaults = values && parts.length > 0 ? readParts(parts, this.#host.defaults()) : {}
    const [json, initial] = [values ?? {}, defaults].map((it) => this.#converter.toJson(it))
    for (const { name, scope } of parts) {
      const isDefault = isEqual(json[name], initial[name], scope)
      this.#unshared.note({ name, source, value: isDefault ? undefined : json[name] })
    }
  }

  /**
   * Notes the store's initial values, which may be data from the user's storage.
   * @param {Slices} values
   */
  startsWith(values) {
    const json = this.#converter.toJson(values)
    for (const { name } of this.model.parts.filter(
      ({ name, isSynced }) => isSynced && name in json,
    ))
      this.#unshared.note({
        name,
        source: 'initial',
        value: isEmpty(json[name]) ? undefined : json[name],
      })
  }

  ignoreInitial(parts = this.model.parts) {
    this.#unshared.ignoreInitial(parts)
  }

  /**
   * Sends what the store has just done.
   * @param {Slices} before The store's parts.
   * @param {Slices} after
   * @param {string} label
   * @param {Action} [action] The action, if it has changed a slice that is shared by actions.
   * @param {Pick<Dispatch, 'forms' | 'isStaged'>} [options]
   */
  edit(before, after, label, action, { forms, isStaged } = {}) {
    const fields = this.#fields
    // A form has merged its texts already.
    const input = fields && !forms?.length ? currentInput() : undefined
    if (action) this.#paths.afterChanges(() => this.#slices.edit(before, after, action))
    this.#paths.edit({
      before: this.#converter.toJson(before),
      after: this.#converter.toJson(after, before),
      label,
      forms,
      isStaged,
      input,
    })
    // This runs right after the change is sent, so the store's next edit starts from the merged text.
    if (input) queueMicrotask(() => fields?.isStoreBehind && this.resync())
  }

  /**
   * Reports edits that the page has not sent, because they no longer fit its data.
   * @type {(label: string, dropped: Dropped[]) => void}
   */
  report(label, dropped) {
    this.#paths.report({ type: CHANGE, label }, dropped)
  }

  /**
   * Changes synced data directly in the node, and then updates the store with the result. Resolves
   * with `false` if `fits` has refused the change.
   * @param {(shared: Slices) => [Slices, Dropped[]]} change
   * @param {{ label?: string, fits?: Fits }} [options]
   */
  async editShared(change, { label = ADD, fits } = {}) {
    this.flush()
    if (this.closed || !this.node) throw fail('CLOSED', 'the store is disconnected')
    const state = withDefaults(provisionalOf(this.node), this.model.defaults)
    const parts = this.model.parts.filter(({ isSynced }) => isSynced)
    const before = map(readParts(parts, state), (value, name) =>
      this.#paths.first.choose(name, state, value),
    )
    this.#paths.writer.show(state, before)
    const [values, dropped] = change(before)
    const after = { ...before, ...values }
    const sending = this.#paths.write({ before, after, label, isImport: true }, fits)
    this.resync()
    if (!sending) return false
    await sending
    this.report(label, dropped)
    return true
  }

  /**
   * The paths in a document of the items with this id that have come from another list.
   * @param {string | number} id
   */
  pathsOfMoved(id) {
    const { draft } = this.#paths.writer
    const paths = movedItemsIn(draft.root('doc')).map((item) => idPathOf(item).slice(1))
    return paths.filter((path) => `${path.at(-1)}` === `${id}`)
  }

  get #fields() {
    return this.#paths.writer.fields
  }

  get #committed() {
    return this.standIn ?? /** @type {Slices | undefined} */ (hostOf(this.node)?.announced)
  }

  #status() {
    const { node } = this
    const hasPendingMethod = this.model.root && hostOf(node)?.hasPendingBesides('dispatch')
    return {
      freshness: this.freshness,
      committed: this.#committed,
      isConnected: this.#freshness === 'live' && Boolean(node && progressOf(node).connected),
      mayBeLate: this.#hasLog,
      prediction: hasPendingMethod ? this.#provisional() : undefined,
      maxBytes: hostOf(node)?.maxBytes ?? Infinity,
    }
  }

  /** @type {(encoded: Action, optimistic: boolean, folding?: Folding) => Promise<any>} */
  #start(encoded, optimistic, folding) {
    const { node, undo, scheduler } = /** @type {Session} */ (this.#session)
    // A node on a server never gets a state, and a comparison would undo the action.
    if (this.#hasState) scheduler.pause()
    const isUndoable = encoded.type === CHANGE && encoded.label !== LOAD
    const performer = (isUndoable && undo) || /** @type {AnyNode} */ (node)
    const promise = performer.perform('dispatch', [encoded], {
      optimistic,
      ...(folding && { latest: folding.latest, combine: folding.combine }),
    })
    if (optimistic) scheduler.track(promise, folding?.isFolded())
    return promise
  }

  /** @type {(action: Action, error: any, isStored: boolean) => void} */
  #handleFailure(action, error, isStored) {
    // After a change of user, pending actions stay stored until their user logs in again.
    if (error.code === 'OUTCOME_UNKNOWN' && hostOf(this.node)?.isStored(error)) this.resync()
    else if (isStored && INTERRUPTIONS.includes(error.code)) this.#session?.scheduler.cancel()
    // A document sends such data again in parts, or reports the key: see document-load.js.
    else if (error.code === 'TOO_LARGE' && this.model.root && [ADD, LOAD].includes(action.label))
      this.resync()
    // A node on a server only renders, so its `UNSUPPORTED` errors are not rejections.
    else if (this.#hasState || error.code !== 'UNSUPPORTED') this.#reject(action, error)
  }

  /**
   * @param {Action} action
   * @param {any} error
   */
  #reject(action, error) {
    this.#isPreloaded = false
    this.#onlyOwn = null
    if (action.type === CHANGE && !action.estimated)
      this.#fields?.noteRollback(action.dropped ?? action.edits ?? [])
    // A document hands its work back in its own terms.
    if (!this.model.root && !action.estimated) {
      const { dropped } = action
      const work = dropped ? { dropped } : { method: 'dispatch', args: [action] }
      hostOf(this.node)?.handedBack.add(withApplied(error), work)
    }
    call(this.#host.rejected, action, error)
  }

  /** @param {Slices | Promise<Slices> | undefined} loading */
  import(loading) {
    return this.#slices.import(loading)
  }

  /** @param {Promise<void>} [cleanup] Other work that `closed` must wait for. */
  close(cleanup) {
    this.flush()
    this.#isPreloaded = false
    this.#outbox.close()
    this.#session?.scheduler.cancel()
    const finishing = this.closed ?? (this.#session && this.#finish(this.#session))
    return (this.closed = Promise.all([finishing, cleanup]).then(() => this.#unshared.close()))
  }

  /**
   * Cancels `close()` while the node has pending actions and is not closing yet. Returns whether
   * the connection is open again. The caller must then `resync()`.
   */
  reopen() {
    if (!this.node?.status().pending || !resume(this.node)) return false
    this.closed = undefined
    this.#outbox.open()
    return true
  }

  /** @param {Session} session */
  #finish({ node, logouts }) {
    return finish(node, node.settled(), logouts === jobs().logouts ? CLOSE_DELAY : 0)
  }
}
