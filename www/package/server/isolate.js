// Stands in for a service's node while a method runs, which must not enter the core (watchdog.js).
import { contextOf } from '../common/host-of.js'

/** @import { Context, Judge } from '../api/context.js' */
/** @import { Status } from '../types/index.js' */

/** The node's functions that do not enter the core while a method runs. */
const SAFE = ['on', 'subscribe', 'seal', 'unseal']

/**
 * A method's `this`. Calls that need the core run once the method has returned.
 * @param {Judge} node
 */
export const isolate = (node) => {
  const { performer, performId, now } = node
  const context = /** @type {Context} */ (contextOf(node))
  const { host, machine } = context
  const [state, provisional] = [host.committed(), host.provisional()]
  // Few methods read the status, so it is parsed on demand.
  const json = context.core.statusJson()
  /** @type {Status | undefined} */
  let status
  const values = {
    performer,
    performId,
    now,
    optimistic: false,
    getState() {
      context.checkCommittedRead()
      return machine.forApp(state)
    },
    getProvisionalState: () => machine.forApp(provisional),
    [Symbol.for('conflux.provisional')]: provisional,
    status: () => (status ??= context.completeStatus(JSON.parse(json))),
    [Symbol.for('conflux.node')]: node,
    [Symbol.for('conflux.context')]: undefined,
  }
  /** @param {string | symbol} name */
  const ofNode = (name) => {
    const member = Reflect.get(node, name)
    if (typeof member !== 'function') return member
    if (SAFE.includes(String(name))) return member.bind(node)
    /** @param {unknown[]} args */
    return (...args) => Promise.resolve().then(() => member.apply(node, args))
  }
  return new Proxy(/** @type {Judge} */ (/** @type {unknown} */ (values)), {
    get: (_, name) => (name in values ? Reflect.get(values, name) : ofNode(name)),
  })
}
