// Moves a node to the background when its component or document is gone, and reports what it cannot
// finish there.
import { fail, nameOfCall, reportUnhandled, withApplied } from './errors.js'
import { finish, jobs } from './finishing.js'
import { contextOf } from './host-of.js'

/** @import { AnyNode, Context } from '../api/context.js' */

/** @typedef {{ timeout?: number }} ReleaseOptions */

/** The longest delay that `setTimeout` supports. */
export const MAX_TIMEOUT = 2 ** 31 - 1

/**
 * Emits `rejected` for each pending perform that is not in storage.
 * @param {Context} context
 */
const reportPending = (context) => {
  const { options, tickets, listeners, host } = context
  context.hasHandedBack = true
  const sentBefore = context.core.sentBefore()
  for (const [ticket, { name, args, isStored }] of [...tickets.performs]) {
    if (isStored) continue
    const why = `${nameOfCall(name)} was still pending when sending in the background ended`
    const error = withApplied(
      ticket < sentBefore
        ? fail('OUTCOME_UNKNOWN', `${why}, and may be lost`)
        : fail('NOT_SENT', `${why}, and was never sent`),
    )
    if (listeners.rejected.size === 0)
      reportUnhandled(error, 'a perform was given up', 'Listen for `rejected`')
    host.emitRejected({ name, args, version: options.version ?? 1, error })
  }
}

/**
 * Waits for pending performs, including those from unmount handlers and those that follow an
 * awaited perform.
 * @param {AnyNode} node
 */
const drain = async (node) => {
  const { tickets } = /** @type {Context} */ (contextOf(node))
  await undefined
  do {
    const isBusy = tickets.performs.size > 0
    if (isBusy) node.presence.set(null)
    await node.settled()
    if (isBusy) await new Promise((resolve) => setTimeout(resolve))
  } while (tickets.performs.size > 0)
}

/**
 * Creates a node, and a function that closes it in the background. After a logout, that function
 * closes it at once.
 * @template {{ close(): unknown }} N
 * @param {() => N} make
 * @param {ReleaseOptions} [options]
 * @returns {[N, () => unknown]}
 */
export const acquire = (make, { timeout = 30_000 } = {}) => {
  if (typeof timeout !== 'number' || !(timeout >= 0))
    throw fail('INVALID_ARGUMENT', `\`timeout\` must be 0 or more ms, and is ${timeout}`)
  const { logouts } = jobs()
  const node = make()
  const context = contextOf(node)
  const release = () => {
    if (!context) return node.close()
    // The old document must not update the page any more.
    context.subscribers.clear()
    for (const event of /** @type {const} */ (['provisional', 'commit', 'presence', 'broadcast']))
      context.listeners[event].clear()
    const real = /** @type {N & AnyNode} */ (node)
    const done = logouts === jobs().logouts ? drain(real) : Promise.resolve()
    return finish(real, done, Math.min(timeout, MAX_TIMEOUT), () => reportPending(context))
  }
  return [node, release]
}
