// Connects an app's own store to one cluster or room. The store reduces its own actions as always,
// and this file sends them.
//
// The invariants:
// - Between comparisons (scheduler.js), the store differs from the node's provisional state only by
//   what it has sent.
// - A part that nobody has written shows the page's own value. That value is sent before the page's
//   first edit of the part, and the node ignores it if another page was first. So loading never
//   overwrites.
// - Whatever is taken back from the store is reported: as a rejection, or with a warning.
import { call, fail } from '../../common/errors.js'
import { contextOf, finish, jobs } from '../../common/finishing.js'
import { diff, replacement } from './patch.js'
import { reconcile } from './reconcile.js'
import { Scheduler } from './scheduler.js'
import { isEqual } from './scope.js'
import { IMPORT, META, decodeAction, nodeOptions } from './slices.js'
import { CHANGE, readParts } from './sync.js'
import { isContainer, pick } from './values.js'

/** @import { StoreNode } from '../../types/stores.js' */
/** @import { AnyNode, Conflux } from '../../api/context.js' */
/** @import { Guard } from './patch.js' */
/** @import { Undo } from '../../types/undo.js' */
/** @import { Action, Model, Slices, StoreOptions } from './slices.js' */
/** @import { Part } from './sync.js' */
/**
 * @typedef {object} Host
 * @property {() => Slices} read The store's shared parts, by name. Those of a slice that is not
 *   injected yet are absent.
 * @property {() => Slices} defaults The store's whole state before any action.
 * @property {(commits: unknown[]) => void} changed The store should take over `current()`.
 * @property {(action: Action, error: any) => void} rejected The same, because this action was
 *   rejected.
 * @property {(message: string) => void} warn
 */

/** How long a disconnected node may take to finish its pending actions, in ms. */
const CLOSE_DELAY = 10_000
/**
 * So many values of a slice are compared on each update, even if the reducer should not have
 * changed them.
 */
const RECHECKS = 10_000

/**
 * The node's own objects, which `reconcile` copies. The public method would make a frozen copy
 * first.
 * @param {AnyNode} node
 */
const provisionalOf = (node) => {
  const context = contextOf(node)
  return context ? (context.provisional = context.core.provisional()) : node.getProvisionalState()
}

/** @type {(a: Slices, b: Slices) => boolean} */
const isIdentical = (a, b) => Object.keys(a).every((name) => Object.is(a[name], b[name]))

export class Connection {
  #host
  /** @type {StoreNode<any> | undefined} */
  node
  /**
   * The node's undo history, with the option `undo`.
   * @type {Undo<any> | undefined}
   */
  undo
  /** @type {Partial<StoreOptions>} */
  #options = {}
  /** @type {Scheduler | undefined} */
  #scheduler
  /**
   * Set by `close()`.
   * @type {Promise<void> | undefined}
   */
  closed
  /** The node has the cluster's state. */
  hasState = false
  /** The store may show preloaded slices, which stay until the cluster's state arrives. */
  #isPreloaded
  /**
   * Sends what was dispatched while there was no node, or while an import was loading.
   * @type {(() => void)[]}
   */
  #queue = []
  #imports = 0
  /** @type {number | undefined} */
  #logouts
  /**
   * For each part: see reconcile.js.
   * @type {Map<string, WeakMap<object, unknown>>}
   */
  #twins = new Map()
  /**
   * What the parts show while nobody has written them.
   * @type {Map<string, unknown>}
   */
  #own = new Map()
  /**
   * Those of them that are sent as soon as the cluster turns out to have none.
   * @type {Set<string>}
   */
  #loaded = new Set()
  /**
   * The parts that had a value at the last comparison, or whose first value this page has sent
   * since.
   * @type {Set<string>}
   */
  #written = new Set()
  /**
   * The remote actions since the last comparison.
   * @type {unknown[]}
   */
  #commits = []
  /**
   * The store's newest committed action since then; `null` if anything else has happened.
   * @type {Action | null | undefined}
   */
  #onlyOwn = null

  /**
   * @param {Model} model
   * @param {Host} host
   * @param {boolean} isPreloaded
   */
  constructor(model, host, isPreloaded) {
    this.model = model
    this.#host = host
    this.#isPreloaded = isPreloaded
  }

  /**
   * @param {Conflux} conflux
   * @param {StoreOptions} options
   */
  open(conflux, { undo, ...options }) {
    /** @type {StoreNode<any>} */
    const node = (this.node = conflux(nodeOptions(this.model, options)))
    this.#options = options
    this.#logouts = jobs().logouts
    this.undo = undo?.(node)
    const receive = () => {
      this.hasState = true
      this.#isPreloaded = false
      this.update()
    }
    // At once, so that the store has the state when the app's `await node.ready` continues.
    node.ready.then(receive, () => {})
    const scheduler = (this.#scheduler = new Scheduler(node, () => this.update(), receive))
    node.on('commit', ({ isOwn, action, performer, perform }) => {
      this.#onlyOwn = scheduler.commit(perform) && this.#onlyOwn !== null ? action : null
      if (action && !isOwn) this.#commits.push({ action: decodeAction(action), performer })
    })
    node.on('refused', ({ args, error }) => this.#reject(decodeAction(args[0]), error))
    this.#drain()
  }

  /**
   * What the store should show instead of these parts.
   * @returns {Slices}
   */
  current(shown = this.#host.read()) {
    if (this.#isPreloaded) return shown
    const parts = this.model.parts.filter(({ name }) => name in shown)
    const wanted = this.closed ? this.#defaults(parts) : this.#received(parts, shown)
    return Object.fromEntries(
      parts.map(({ name, scope, isSynced }) => {
        const model = isSynced ? shown[name] : this.model.initial[name]
        const freezes = isContainer(model) && Object.isFrozen(model)
        const twins = this.#twins.get(name) ?? new WeakMap()
        this.#twins.set(name, twins)
        const pass = {
          twins,
          rechecks: isSynced ? 0 : RECHECKS,
          isOrdered: this.#commits.length > 0,
          freezes,
        }
        return [name, reconcile(shown[name], wanted[name], scope, pass)]
      }),
    )
  }

  /** @param {Part[]} parts */
  #defaults(parts) {
    const synced = parts.filter(({ isSynced }) => isSynced)
    return {
      ...(synced.length > 0 && readParts(synced, this.#host.defaults())),
      ...this.model.initial,
    }
  }

  /**
   * @param {Part[]} parts
   * @param {Slices} shown
   */
  #received(parts, shown) {
    if (!this.node) return shown
    const state = provisionalOf(this.node)
    const values = readParts(parts, state)
    for (const { name, isSynced } of parts) {
      if (!state[META]?.unused.includes(name)) this.#written.add(name)
      else {
        this.#written.delete(name)
        if (isSynced && !this.#own.has(name)) this.#own.set(name, shown[name])
        if (this.#own.has(name)) values[name] = this.#own.get(name)
      }
    }
    return values
  }

  /** Compares the store with the node, and updates it if they differ. */
  update() {
    this.#scheduler?.reset()
    // The node lacks the queued actions, so they would disappear for a moment.
    if (this.closed || this.#queue.length > 0) return
    const shown = this.#host.read()
    this.#isPreloaded &&= !isEqual(pick(shown, this.model.keys), this.model.initial)
    const isChanged = !isIdentical(shown, this.current(shown))
    if (isChanged) this.#explainDifference()
    if (this.hasState) {
      this.#onlyOwn = undefined
      this.#sendFirstValues([...this.#loaded])
      this.#loaded.clear()
    }
    if (isChanged || this.#commits.length > 0) call(this.#host.changed, this.#commits)
    this.#commits = []
  }

  /**
   * Warns if nothing but the store's own action can have caused a difference. Class instances
   * always differ.
   */
  #explainDifference() {
    const action = this.#onlyOwn
    if (
      !action ||
      this.#options.deserialize ||
      provisionalOf(/** @type {AnyNode} */ (this.node)) !== contextOf(this.node)?.state
    )
      return
    this.#host.warn(
      `${action.label ?? action.type} had a different result in the store than in the shared state, so the store was corrected. A shared ` +
        'reducer must be pure and store only JSON, and no root reducer may change its slice. Name a logout in `logout`, or use `sync`',
    )
  }

  /**
   * The store has changed in a way that is not shared. With `isTakenBack`, it is corrected at once.
   */
  diverge(isTakenBack = true) {
    this.#onlyOwn = null
    if (isTakenBack) this.update()
  }

  /**
   * The app has loaded these parts from its own server or storage. They are shown only while nobody
   * has written them.
   * @param {Slices} values
   * @param {string[]} fills Those that are sent without waiting for an edit.
   */
  load(values, fills = Object.keys(values)) {
    for (const [name, value] of Object.entries(values)) this.#own.set(name, value)
    if (this.closed) this.#sendFirstValues(fills)
    else for (const name of fills) this.#loaded.add(name)
    // Until then there is nothing to correct, and a server that only renders keeps what it has
    // loaded.
    this.diverge(this.hasState)
  }

  /**
   * Sends the page's own values of those parts that may have none in the cluster.
   * @param {string[]} names
   */
  #sendFirstValues(names) {
    const parts = this.model.parts.filter(
      ({ name }) =>
        names.includes(name) && this.#own.has(name) && (this.closed || !this.#written.has(name)),
    )
    for (const { name, isSynced } of parts) {
      this.#written.add(name)
      if (!isSynced) this.send({ type: IMPORT, payload: { [name]: this.#own.get(name) } })
    }
    // In one change, or `ids` could come from one page and `entities` from another.
    const synced = parts.filter(({ isSynced }) => isSynced)
    this.#sendChange({ label: '@@conflux/load', isLoad: true }, () =>
      Object.fromEntries(
        synced.map(({ name, scope }) => [name, replacement(this.#own.get(name), scope)]),
      ),
    )
  }

  /**
   * The unwritten paths that show preloaded data. They may refer to each other, so they are sent
   * together.
   * @param {Slices} shown
   */
  #preloadedPaths(shown) {
    const parts = this.model.parts.filter(
      ({ name, isSynced }) => isSynced && name in shown && !this.#written.has(name),
    )
    const defaults = this.#defaults(parts)
    return parts
      .filter(({ name, scope }) => !isEqual(shown[name], defaults[name], scope))
      .map(({ name }) => name)
  }

  /**
   * Sends what the store has just done. Returns whether that is anything.
   * @param {Slices} before The store's parts.
   * @param {Slices} after
   * @param {string} label
   * @param {Action} [action] What has changed the slices that are shared by actions.
   */
  edit(before, after, label, action) {
    const changed = this.model.parts.filter(
      ({ name }) => name in before && name in after && !Object.is(before[name], after[name]),
    )
    if (action) {
      if (!this.closed)
        this.#sendFirstValues(changed.filter(({ isSynced }) => !isSynced).map(({ name }) => name))
      this.send(action)
    }
    // An object or array that was computed from the page's own value must not overwrite data that
    // the page has never seen.
    /** @type {Guard | undefined} */
    const guard = this.hasState ? undefined : (...values) => values.some(isContainer)
    const isSent = this.#sendChange({ label, ...(guard && { isEarly: true }) }, () => {
      const patches = changed.flatMap(({ name, scope, isSynced }) => {
        const patch = isSynced && diff(before[name], after[name], scope, guard)
        return patch ? [/** @type {const} */ ([name, patch])] : []
      })
      const first = this.closed
        ? []
        : patches.map(([name]) => name).filter((name) => !this.#written.has(name))
      if (first.length > 0) first.push(...this.#preloadedPaths(before))
      for (const name of first) this.#own.set(name, before[name])
      this.#sendFirstValues(first)
      return Object.fromEntries(patches)
    })
    return isSent || Boolean(action && changed.length > 0)
  }

  /**
   * Returns whether there was a change.
   * @param {{ label: string, isLoad?: boolean }} fields
   * @param {() => Slices} compute May throw.
   */
  #sendChange(fields, compute) {
    const change = { type: CHANGE, ...fields, changes: {} }
    try {
      change.changes = compute()
    } catch (error) {
      setTimeout(() => this.#reject(change, error))
      return true
    }
    const isChanged = Object.keys(change.changes).length > 0
    if (isChanged) this.send(change)
    return isChanged
  }

  /**
   * Sends an action that the store already shows.
   * @param {Action} action
   */
  send(action) {
    const isStored =
      this.#options.offline &&
      !this.closed &&
      /forming|member/.test(this.node?.status().phase ?? '')
    this.#perform(action, true).catch((error) => {
      // What is stored stays visible and is sent by the next page.
      if (isStored && ['CLOSED', 'CRASHED', 'OUTDATED'].includes(error.code))
        this.#scheduler?.cancel()
      // A node on a server only renders.
      else if (this.hasState || error.code !== 'UNSUPPORTED') this.#reject(action, error)
    })
  }

  /**
   * @param {Action} action
   * @param {any} error
   */
  #reject(action, error) {
    this.#isPreloaded = false
    this.#onlyOwn = null
    if (error.code !== 'REJECTED')
      console.warn(`conflux: ${String(action.label ?? action.type)} failed:`, error)
    call(this.#host.rejected, action, error)
  }

  /**
   * @param {Action} action
   * @param {boolean} isShown Otherwise it is an import, which goes first.
   * @returns {Promise<any>}
   */
  #perform(action, isShown) {
    const encoded = action.type === CHANGE ? action : this.model.encode(action)
    const wasOpen = !this.closed
    return new Promise((resolve, reject) => {
      this.#queue[isShown ? 'push' : 'unshift'](() => {
        if (wasOpen && this.node) resolve(this.#start(encoded, isShown))
        // From a timer, or a subscriber that dispatches again after each rollback would freeze the
        // page.
        else setTimeout(reject, 0, fail('CLOSED', 'the store is disconnected'))
      })
      this.#drain()
    })
  }

  #drain() {
    if (this.closed || (this.node && this.#imports === 0))
      for (const run of this.#queue.splice(0)) run()
  }

  /**
   * @param {Action} encoded
   * @param {boolean} optimistic
   */
  #start(encoded, optimistic) {
    // A node on a server never gets a state, and a comparison would undo the action.
    if (this.hasState) this.#scheduler?.pause()
    const performer =
      (encoded.type === CHANGE && !encoded.isLoad && this.undo) ||
      /** @type {AnyNode} */ (this.node)
    const promise = performer.perform('dispatch', [encoded], { optimistic })
    if (optimistic) this.#scheduler?.track(promise)
    return promise
  }

  /**
   * Actions wait meanwhile, because a slice that has changed cannot be imported.
   * @param {Slices | Promise<Slices> | undefined} loading
   */
  async import(loading) {
    this.#imports++
    try {
      const state = await loading
      const given = this.model.keys.filter((key) => state?.[key] !== undefined)
      return given.length > 0
        ? this.#perform({ type: IMPORT, payload: pick(state, given) }, false).then(({ payload }) =>
            Object.keys(payload),
          )
        : []
    } finally {
      this.#imports--
      this.#drain()
    }
  }

  close() {
    const { node } = this
    this.#isPreloaded = false
    this.#scheduler?.cancel()
    this.closed ??= node
      ? finish(node, node.settled(), this.#logouts === jobs().logouts ? CLOSE_DELAY : 0)
      : Promise.resolve()
    this.#drain()
    return this.closed
  }
}
