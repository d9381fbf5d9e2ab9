// A node's `core` is in one of three states: absent, running (the guarded WebAssembly object), or
// stopped. Channels, storage and timers call it in all three, so the other two ignore commands.
import { asUnsent } from '../common/errors.js'

/** @import { CoreNode } from '../types/asks.js' */
/** @import { Status } from '../types/index.js' */
/** @import { Context } from './context.js' */
/**
 * The core's methods that have a result. A stopped core must define each of them.
 * @typedef {{
 *   [Name in keyof CoreNode as ReturnType<CoreNode[Name]> extends void ? never : Name]: CoreNode[Name]
 * }} Queries
 */

const ignore = () => undefined

/** @param {Partial<CoreNode>} methods */
const ignoringOthers = (methods) =>
  /** @type {CoreNode} */ (
    new Proxy(methods, { get: (_, name) => Reflect.get(methods, name) ?? ignore })
  )

/** The core until its constructor has returned, which already connects the channel. */
export const ABSENT_CORE = ignoringOthers({})

/**
 * The core of a node that has closed, has crashed or cannot run here. The last state stays
 * readable, and requests fail with `error`.
 * @param {Context} context
 * @param {{ error: Error, status: () => Status, close: () => void }} ending
 */
export const stoppedCore = (context, { error, status, close }) => {
  /** @param {number} ticket */
  const refuse = (ticket) => queueMicrotask(() => context.tickets.settle(ticket, error))
  // A made-up answer could make the caller delete what is stored.
  const cannotDecode = () => {
    throw error
  }
  /** @type {Queries} */
  const queries = {
    state: () => context.state,
    provisional: () => context.provisional,
    status,
    statusJson: () => JSON.stringify(status()),
    pending: () => status().pending,
    connected: () => status().connected,
    perform(ticket) {
      queueMicrotask(() => context.tickets.settle(ticket, asUnsent(error)))
      return 0
    },
    performer: ignore,
    replaceable: ignore,
    seal: ignore,
    nextJournal: ignore,
    acceptedBytes: () => 0,
    firstBytes: ignore,
    storedBefore: () => 0,
    sentBefore: () => Infinity,
    lastSaved: () => [],
    predictions: () => [],
    broadcast: () => false,
    pin: () => false,
    isNearLimit: () => false,
    mustRestart: () => false,
    isWhole: cannotDecode,
    mergeEntries: cannotDecode,
    left: cannotDecode,
    hasPassed: cannotDecode,
  }
  return ignoringOthers({ ...queries, read: refuse, destroy: refuse, close })
}
