// Keeps the shared slices of an app's own store equal to the provisional state of a node.
//
// The store reduces its own actions as always, and then sends them. It is only updated when the node's state turns out to
// differ: after a remote action, a rejection or a reload.
import { call, fail } from '../errors.js'
import { IMPORT, nodeOptions } from './slices.js'
import { decode, encode, pick, reuse } from './values.js'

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
 * @param {boolean} isFirst Whether the store may show preloaded slices, which stay until the cluster's state arrives.
 */
const createConnection = (model, host, isFirst) => {
  const keys = Object.keys(model.initial)
  const twins = new WeakMap()
  /** The actions that were dispatched before there was a node. @type {Action[]} */
  const queued = []
  /** @type {Set<Promise<unknown>>} */
  const pending = new Set()
  /** @type {unknown[]} */
  let commits = []
  /** @type {any} */
  let node
  /** @type {any} */
  let timer
  /** @type {Promise<void> | undefined} */
  let closed
  let isOffline = false
  let isScheduled = false
  let isWaiting = isFirst

  const shown = () => pick(host.read(), keys)
  /** What the store should show. */
  const current = (slices = shown()) => reuse(slices, pick(node && !closed ? node.getProvisionalState() : model.initial, keys), twins, commits.length > 0)
  const update = () => {
    clearTimeout(timer)
    timer = isScheduled = false
    if (closed) return
    const slices = shown()
    isWaiting &&= reuse(slices, model.initial) !== slices
    if (!isWaiting && (commits.length > 0 || current(slices) !== slices)) call(host.changed, commits)
    commits = []
  }
  /** The node has the cluster's state. All commits of one turn make one update. */
  const schedule = () => {
    if (!isScheduled) queueMicrotask(update)
    isScheduled = true
    isWaiting = false
  }
  /** @type {Host['rejected']} */
  const reject = (action, error) => {
    isWaiting = false
    if (error.code !== 'REJECTED') console.warn(`conflux: ${action.type} failed:`, error)
    call(host.rejected, action, error)
  }
  /** @param {Action} action */
  const perform = ({ meta, ...rest }) => {
    if (!node || closed) return Promise.reject(fail('CLOSED', 'the store is not connected'))
    const encoded = encode(rest)
    const kept = meta === undefined ? meta : encode(meta, true)
    return node.perform('dispatch', [kept === undefined ? encoded : { ...encoded, meta: kept }], { optimistic: rest.type !== IMPORT })
  }
  /** @param {Action} action */
  const send = (action) => {
    if (!node && !closed) return void queued.push(action)
    const isStored = isOffline && !closed && /forming|member/.test(node.status().phase)
    const sent = perform(action).catch((/** @type {any} */ error) => {
      // A server only renders, and what is stored is sent by the next page.
      const isExpected = isStored ? /^(CLOSED|CRASHED|OUTDATED)$/.test(error.code) : isWaiting && error.code === 'UNSUPPORTED'
      if (!isExpected) reject(action, error)
    }).then(() => pending.delete(sent))
    pending.add(sent)
  }

  return {
    model,
    keys,
    send,
    update,
    current: () => (isWaiting ? shown() : current()),
    isUsed: () => node ?? closed,
    /** @param {Function} conflux @param {Record<string, any>} options */
    open(conflux, options) {
      node = conflux(nodeOptions(model, options))
      isOffline = options.offline
      // At once, so that the store has the state when the app's `await node.ready` continues.
      node.ready.then(() => {
        isWaiting = false
        update()
      }, () => {})
      node.subscribe(schedule)
      node.on('provisional', () => (timer ||= setTimeout(update, COMMIT_DELAY)))
      node.on('commit', (/** @type {any} */ { isOwn, action, performer }) => isOwn || (action && commits.push({ action: decode(action), performer })))
      node.on('refused', (/** @type {any} */ { args, error }) => reject(decode(args[0]), error))
      queued.splice(0).forEach(send)
      return node
    },
    /** @param {Slices | undefined} state */
    async import(state) {
      const given = keys.filter((key) => state?.[key] !== undefined)
      return given.length > 0 ? Object.keys((await perform({ type: IMPORT, payload: pick(state, given) })).payload) : []
    },
    close() {
      isWaiting = false
      clearTimeout(timer)
      return (closed ??= new Promise((resolve) => {
        const limit = setTimeout(resolve, CLOSE_DELAY)
        Promise.all(pending).then(() => resolve(clearTimeout(limit)))
      }).then(() => node?.close()))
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
      connect(changes) {
        const [model, rest] = split((options = { ...options, ...changes }))
        if (link.connection.isUsed()) {
          this.disconnect()
          link.connection = createConnection(model, host, false)
        }
        return (this.node = link.connection.open(conflux, rest))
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
