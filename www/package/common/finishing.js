// Nodes that the app has left and that finish their pending performs in the background.

/** @import { PlainOptions } from './options.js' */
/** @import { AnyNode, Context } from '../api/context.js' */

/**
 * @typedef {object} Job
 * @property {AnyNode} node
 * @property {() => void} end Closes the node without waiting any longer.
 * @property {Promise<void>} closed
 * @property {(options: PlainOptions) => Promise<void> | false} blocks Called for each new node,
 *   which waits for the returned promise.
 */

/**
 * The page's jobs, how often it has logged out, and what to call with the next login's id. Global,
 * because each entry bundles its own copy of this file.
 * @returns {Set<Job> & { logouts?: number, onLogout?: Set<(login: string) => void> }}
 */
export const jobs = () => {
  const shared = /** @type {Record<symbol, Set<Job>>} */ (globalThis)
  return (shared[Symbol.for('conflux.jobs')] ??= new Set())
}

/**
 * A node's internal state (api/context.js); `undefined` for a mock or a wrapper.
 * @param {unknown} node
 */
export const contextOf = (node) =>
  /** @type {Record<symbol, Context | undefined> | undefined} */ (node)?.[
    Symbol.for('conflux.context')
  ]

/**
 * How long a connected background node may keep a journal that a new node is waiting for, in ms.
 */
const HANDOVER = 1000

/**
 * Identifies a room, an elastic cluster or one member of a fixed cluster.
 * @param {PlainOptions} options
 */
const address = (options) =>
  JSON.stringify([options.cluster, options.channel, options.clusterSize && options.id])

/**
 * Closes a node once `done` resolves, or after `timeout` ms. A new node of the same room or cluster
 * waits for that, which keeps the performs in order.
 * @param {AnyNode} node
 * @param {Promise<unknown>} done
 * @param {number} timeout
 * @param {() => void} [onLoss] Called just before closing, unless the pending performs are stored.
 * @returns {Promise<void>}
 */
export const finish = (node, done, timeout, onLoss) => {
  const { options, journals, files, page } = /** @type {Context} */ (contextOf(node))
  /** @type {(value?: unknown) => void} */
  let end = () => {}
  const closed = new Promise((resolve) => (end = resolve)).then(async () => {
    clearTimeout(timer)
    if (!(journals?.database && (await journals.stored()))) onLoss?.()
    await node.close()
    jobs().delete(job)
  })
  const timer = setTimeout(end, timeout)
  /**
   * With `offline`, the node ends early if a new node belongs to another user, or can take over its
   * journal.
   * @param {PlainOptions} next
   */
  const yieldTo = (next) => {
    const handOver = async () => (await journals?.stored()) && end()
    if (next.offline && next.offline !== options.offline) end()
    else if (
      next.channel?.url === options.channel.url &&
      next.channel.room === options.channel.room
    ) {
      setTimeout(handOver, node.status().connected ? HANDOVER : 0)
    }
  }
  /** @type {Job} */
  const job = {
    node,
    end,
    closed,
    blocks(next) {
      if (journals?.database) yieldTo(next)
      if (address(next) !== address(options)) return false
      // The new node reads the room's copy now, before this one closes.
      if (files) page?.writeCopy?.()
      return closed
    },
  }
  jobs().add(job)
  done.then(end)
  return closed
}

/**
 * What `serveRooms` asks each `runEffects` before it leaves a room.
 * @typedef {object} Runner
 * @property {() => Promise<unknown>[]} attempts The calls that are running now.
 * @property {() => boolean} isBehind Whether an effect is due and not done.
 * @property {() => number | undefined} next When the first of the others is due.
 */
