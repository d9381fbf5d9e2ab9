// Nodes that the app has left and that finish their pending performs in the background.
import { CONNECTING } from './connecting.js'
import { contextOf, hostOf } from './host-of.js'

/** @import { PlainOptions } from './options.js' */
/** @import { AnyNode, Context } from '../api/context.js' */
/** @import { Journals } from '../storage/journals/journals.js' */
/** @import { Uploads } from '../files/uploads.js' */

/**
 * @typedef {object} Job
 * @property {AnyNode} node
 * @property {boolean} [isResend] It sends what a closed node has left in storage.
 * @property {() => void} end Closes the node without waiting any longer.
 * @property {() => boolean} [cancel] See `resume`.
 * @property {Promise<void>} closed
 * @property {(options: PlainOptions) => Promise<void> | false} blocks Called for each new node,
 *   which waits for the returned promise.
 */

/**
 * The page's jobs, how often it has logged out, what to call with the next login's id, the
 * journals of its open nodes, the uploads that its stopped nodes still finish, and what a document
 * calls before it returns its state (sync/node/stale-reads.js).
 * Global, because each entry bundles its own copy of this file.
 * @returns {Set<Job> & {
 *   logouts?: number,
 *   newestLogin?: string,
 *   onLogout?: Set<(login: string) => void>,
 *   journals?: Set<Journals>,
 *   uploading?: Set<Uploads>,
 *   onRead?: () => void,
 * }}
 */
export const jobs = () => {
  const shared = /** @type {Record<symbol, Set<Job>>} */ (globalThis)
  return (shared[Symbol.for('conflux.jobs')] ??= new Set())
}

/**
 * How long a background node may keep a journal that a new node is waiting for, unless it is
 * offline, in ms.
 */
const HANDOVER = 1000

/** The pause before a new node tries again what a closed one could not send, in ms. */
const RESEND_AFTER = 5_000

/**
 * Identifies a room, an elastic cluster or one member of a fixed cluster.
 * @param {PlainOptions} options
 */
const address = (options) =>
  JSON.stringify([options.cluster, options.channel, options.clusterSize && options.id])

/**
 * Whether a new node names another user than an earlier one.
 * @type {(options: PlainOptions, next: PlainOptions) => boolean}
 */
const isOtherUser = (options, next) =>
  typeof next.offline === 'string' &&
  typeof options.offline === 'string' &&
  next.offline !== options.offline

/** @type {(options: PlainOptions, next: PlainOptions) => boolean} */
const isSameRoom = ({ channel }, next) =>
  next.channel?.url === channel.url && next.channel.room === channel.room

/**
 * Closes a node once `done` resolves, or after `timeout` ms. A new node of the same room or cluster
 * waits for that, which keeps the performs in order. What is stored at the time limit is sent later.
 * @param {AnyNode} node
 * @param {Promise<unknown>} done
 * @param {number} timeout
 * @param {() => void} [onLoss] Called just before closing, unless the pending performs are stored.
 * @returns {Promise<void>}
 */
export const finish = (node, done, timeout, onLoss) => {
  const context = /** @type {Context} */ (contextOf(node))
  const { options, journals, storage, page, tickets } = context
  /** A logout or a new node has made this one's stored performs somebody else's concern. */
  let isRelieved = false
  /**
   * `due` once it closes, or a new node waits for that.
   * @type {'finishing' | 'due' | 'cancelled'}
   */
  let phase = 'finishing'
  /** @type {(value?: unknown) => void} */
  let startClosing = () => {}
  const close = () => {
    if (phase === 'cancelled') return
    phase = 'due'
    startClosing()
  }
  const closed = new Promise((resolve) => (startClosing = resolve)).then(async () => {
    clearTimeout(timer)
    const isStored = journals?.database && (await journals.stored())
    if (!isStored) onLoss?.()
    const hasWork = isStored && tickets.performs.size > 0
    await node.close()
    jobs().delete(job)
    if (hasWork && !isRelieved) resend(context)
  })
  const timer = timeout < Infinity ? setTimeout(close, timeout) : undefined
  /** @type {Job} */
  const job = {
    node,
    closed,
    end() {
      isRelieved = true
      close()
    },
    cancel() {
      if (phase !== 'finishing' || context.closing) return false
      phase = 'cancelled'
      clearTimeout(timer)
      return jobs().delete(job)
    },
    blocks(next) {
      if (journals?.database && isOtherUser(options, next)) job.end()
      else if (journals?.database && isSameRoom(options, next)) {
        phase = 'due'
        isRelieved ||= next.storage !== 'memory'
        const handOver = async () => (await journals.stored()) && close()
        const { connected, reason } = node.status()
        setTimeout(handOver, connected || reason === CONNECTING ? HANDOVER : 0)
      }
      if (address(next) !== address(options)) return false
      phase = 'due'
      // The new node reads the room's copy now, before this one closes.
      if (storage) page?.writeCopy?.()
      return closed
    },
  }
  jobs().add(job)
  done.then(close)
  return closed
}

/**
 * Keeps a finishing node open, unless it is too late for that. Returns whether it stays. The promise
 * of `finish` then never resolves.
 * @param {AnyNode} node
 */
export const resume = (node) => [...jobs()].some((job) => job.node === node && job.cancel?.())

/**
 * Reopens the room of a closed node, and sends its stored performs whenever a connection succeeds.
 * @param {Context} context
 */
const resend = ({ node, options, journals, listeners, onStoredRejection, reopen }) => {
  const end = () => {
    clearTimeout(timer)
    removeEventListener('online', start)
    jobs().delete(waiting)
  }
  const start = () => {
    end()
    if (!journals?.user.isLoggedIn) return
    const next = reopen()
    const { subject } = journals.user
    if (subject) contextOf(next)?.journals?.user.handle({ type: 'presume', subject })
    // The outage is nothing new to the app.
    next.on('error', () => {})
    for (const { callback } of listeners.rejected) next.on('rejected', callback)
    for (const listener of onStoredRejection) hostOf(next)?.onStoredRejection(listener)
    finish(next, next.settled(), Infinity)
    for (const job of jobs()) job.isResend ||= job.node === next
  }
  const timer = setTimeout(start, RESEND_AFTER)
  addEventListener('online', start)
  /** @type {Job} */
  const waiting = {
    node,
    isResend: true,
    end,
    closed: Promise.resolve(),
    blocks(next) {
      if (isOtherUser(options, next) || (next.storage !== 'memory' && isSameRoom(options, next)))
        end()
      return false
    },
  }
  jobs().add(waiting)
}

/**
 * What `serveRooms` asks each `runEffects` before it leaves a room.
 * @typedef {object} Runner
 * @property {() => Step[]} steps What keeps the room open now.
 * @property {() => boolean} isBehind Whether an effect is due and not done.
 * @property {() => number | undefined} next When the first of the others is due.
 */
/**
 * A part of an effect's work, such as one call of `run`.
 * @typedef {object} Step
 * @property {Promise<unknown>} ended
 * @property {(error: Error) => void} interrupt Makes the step fail, and aborts its signal.
 */
