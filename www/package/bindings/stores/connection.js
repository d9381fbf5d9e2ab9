// Keeps the shared slices of an app's own store equal to the provisional state of a node.
//
// The store reduces its own actions as always, and then sends them. It is only updated when the node's state turns out to
// differ: after a remote action, a rejection or a reload.
//
// Reading the provisional state reduces the pending actions again. So while the app keeps dispatching, as in a drag, its own
// actions cause no comparison until the newest one commits, or until commits stall.
import { call, fail } from '../../common/errors.js'
import { finish, jobs } from '../../common/finishing.js'
import { IMPORT, nodeOptions } from './slices.js'
import { clone, decode, isContainer, map, pick, reuse } from './values.js'

/** @import { Action, Model, Slices } from './slices.js' */

/** How long a remote action that is not committed yet waits for its commit, which names its author, in ms. */
const COMMIT_DELAY = 50
/** How long a disconnected node may take to finish its pending actions, in ms. */
const CLOSE_DELAY = 10_000

/**
 * @typedef {object} Host
 * @property {() => Slices} read The store's state.
 * @property {(commits: unknown[]) => void} changed The store should take over `current()`.
 * @property {(action: Action, error: any) => void} rejected The same, because this action was rejected.
 */

/**
 * The connection of a store to one cluster or room.
 * @param {Model} model
 * @param {Host} host
 * @param {boolean} isWaiting Whether the store may show preloaded slices, which stay until the cluster's state arrives.
 */
const createConnection = (model, host, isWaiting) => {
  const twins = new WeakMap()
  const clones = new WeakMap()
  /** The promises of the dispatched actions that are not committed yet. */
  const pending = new Set()
  /** Sends what was dispatched while there was no node, or while an import was loading. @type {(() => void)[]} */
  const queued = []
  /** @type {unknown[]} */
  let commits = []
  /** @type {any} */
  let node
  /** @type {any} */
  let timer
  /** Removes the `provisional` listener. @type {(() => void) | void} */
  let unwatch
  /** Whether subscribers are called for a dispatched action while others are still pending. @type {unknown} */
  let isSuperseded
  /** @type {Promise<void> | undefined} */
  let closed
  /** @type {number | undefined} */
  let logouts
  let imports = 0
  let hasState = false
  let isScheduled = false
  /** @type {unknown} */
  let isOffline

  const shown = () => pick(host.read(), model.keys)
  /** The node's slices. The store's reducers may mutate, so a slice stays frozen only if it began so, as in Redux Toolkit. */
  const received = () => {
    const state = node.getProvisionalState()
    return map(model.initial, (initial, key) => {
      const beganFrozen = isContainer(initial) && Object.isFrozen(initial)
      return Object.isFrozen(state) && !beganFrozen ? clone(state[key], clones) : state[key]
    })
  }
  /** What the store should show. */
  const current = (slices = shown()) => (isWaiting ? slices : reuse(slices, node && !closed ? received() : model.initial, twins, commits.length))
  /** Restarts the timer. A long queue is slow to commit and costly to reduce again, so each action adds a millisecond. */
  const postpone = () => {
    clearTimeout(timer)
    timer = setTimeout(update, COMMIT_DELAY + pending.size)
  }
  const watch = () => (unwatch ??= node?.on('provisional', () => timer || postpone()))
  const update = () => {
    timer = clearTimeout(timer)
    watch()
    // The node lacks the queued actions, so they would disappear for a moment.
    if (closed || queued.length) return
    const slices = shown()
    isWaiting &&= reuse(slices, model.initial) !== slices
    if (commits.length || current(slices) !== slices) call(host.changed, commits)
    commits = []
  }
  /** The node has the cluster's state. */
  const sync = () => {
    hasState = true
    isWaiting = isScheduled = false
    update()
  }
  /** All commits of one turn make one update. */
  const schedule = () => {
    if (!isScheduled) queueMicrotask(sync)
    isScheduled = true
  }
  /** @type {Host['rejected']} */
  const reject = (action, error) => {
    isWaiting = false
    if (error.code !== 'REJECTED') console.warn(`conflux: ${action.type} failed:`, error)
    call(host.rejected, action, error)
  }
  /** @param {unknown[]} args @param {boolean} optimistic Whether the store already shows the action. */
  const start = (args, optimistic) => {
    // A node on a server never gets a state, and an update would undo the action.
    if (hasState) {
      unwatch = unwatch?.()
      postpone()
    }
    const promise = node.perform('dispatch', args, { optimistic })
    const settle = () => {
      pending.delete(promise)
      if (timer) postpone()
    }
    if (optimistic) pending.add(promise)
    promise.then(settle, settle)
    return promise
  }
  /** @type {(action: Action) => Promise<any>} */
  const perform = (action) => {
    const args = [model.encode(action)]
    const optimistic = action.type !== IMPORT
    const isOpen = !closed
    return new Promise((resolve, reject) => {
      queued[optimistic ? 'push' : 'unshift'](() => {
        if (isOpen && node) resolve(start(args, optimistic))
        // From a timer, or a subscriber that dispatches again after each rollback would freeze the page.
        else setTimeout(reject, 0, fail('CLOSED', 'the store is disconnected'))
      })
      drain()
    })
  }
  const drain = () => {
    if (closed || (node && !imports)) for (const run of queued.splice(0)) run()
  }
  /** @param {Action} action */
  const send = (action) => {
    const isStored = isOffline && !closed && /forming|member/.test(node.status().phase)
    perform(action).catch((error) => {
      // What is stored stays visible and is sent by the next page. A server only renders.
      if (isStored && /^(CLOSED|CRASHED|OUTDATED)$/.test(error.code)) timer = clearTimeout(timer)
      else if (hasState || error.code !== 'UNSUPPORTED') reject(action, error)
    })
  }

  return {
    model,
    send,
    update,
    current,
    hasState: () => hasState,
    isClosed: () => closed,
    node: () => node,
    /** @param {Function} conflux @param {Record<string, any>} options */
    open(conflux, options) {
      node = conflux(nodeOptions(model, options))
      isOffline = options.offline
      logouts = jobs().logouts
      // At once, so that the store has the state when the app's `await node.ready` continues.
      node.ready.then(sync, () => {})
      node.subscribe(() => {
        if (!isSuperseded) schedule()
        isSuperseded = false
      })
      watch()
      node.on('commit', (/** @type {any} */ { isOwn, action, performer, perform }) => {
        isSuperseded = pending.delete(perform) && pending.size
        if (action && !isOwn) commits.push({ action: decode(action), performer })
      })
      node.on('refused', (/** @type {any} */ { args, error }) => reject(decode(args[0]), error))
      drain()
    },
    /** Actions wait meanwhile, because a slice that has changed cannot be imported. @param {Slices | Promise<Slices> | undefined} loading */
    async import(loading) {
      imports++
      try {
        const state = await loading
        const given = model.keys.filter((key) => state?.[key] !== undefined)
        return given.length ? perform({ type: IMPORT, payload: pick(state, given) }).then(({ payload }) => Object.keys(payload)) : []
      } finally {
        imports--
        drain()
      }
    },
    close() {
      isWaiting = false
      timer = clearTimeout(timer)
      closed ??= node ? finish(node, node.settled(), logouts === jobs().logouts ? CLOSE_DELAY : 0) : Promise.resolve()
      drain()
      return closed
    },
  }
}

/**
 * Links a store to a cluster or room, and to others later.
 * @param {Function} conflux
 * @param {Record<string, any>} options
 * @param {(options: Record<string, any>) => [Model, Record<string, any>]} split Returns the model and the node's options.
 * @param {Host} host
 */
export const createLink = (conflux, { autoConnect = true, ...options }, split, host) => {
  if (typeof conflux !== 'function') throw fail('INVALID_OPTIONS', 'Invalid options: `conflux` is required')
  const link = {
    connection: createConnection(split(options)[0], host, true),
    /** What the app gets on its store. Enhancers copy these properties, so `node` cannot be a getter. */
    controls: {
      node: undefined,
      /** @param {Record<string, any>} [changes] */
      connect(changes = {}) {
        const old = link.connection
        // A room has no `cluster`.
        const merged = { ...options, ...(changes.channel?.room && { cluster: undefined }), ...changes }
        const [model, rest] = split(merged)
        const isHotReload = `${model.keys}` === `${old.model.keys}` && Object.keys(changes).every((name) => name === 'shared')
        const next = old.isClosed() || (old.node() && !isHotReload) ? createConnection(model, host, false) : old
        Object.assign(next.model, model)
        // Wrong options throw here, and the old connection stays.
        if (!next.node()) next.open(conflux, rest)
        options = merged
        this.node = next.node()
        if (next !== old) {
          link.controls.disconnect()
          link.connection = next
        }
        return this.node
      },
      disconnect() {
        const closed = link.connection.close()
        host.changed([])
        return closed
      },
      importState: (/** @type {Slices | undefined} */ state) => link.connection.import(state),
    },
  }
  if (autoConnect) link.controls.connect()
  return link
}
