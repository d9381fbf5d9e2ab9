// Keeps calls out of a WebAssembly instance that has crashed.
import { fail } from '../common/errors.js'

/** @import { Callback, Context } from './context.js' */

/**
 * The error of a node whose core has crashed; `cause` is what was thrown.
 * @param {any} cause
 */
export const crashed = (cause) => {
  const message = `the core has crashed (${cause?.message ?? cause}), which stopped Conflux in this page or process: reload the page, or restart the process. Stored data is kept, and others continue`
  return Object.assign(fail('CRASHED', message), { cause })
}

/**
 * Wraps a call into the core. An exception (a trap or stack overflow) may have corrupted its
 * memory, so all nodes of the instance stop and `instead` runs from then on. If the stack is too
 * full to stop them, the next guarded call does it.
 * @type {(context: Context, enter: Callback, instead?: Callback) => Callback}
 */
export const guard =
  (context, enter, instead) =>
  (...args) => {
    const instance = context.instance
    if (!instance.cause) {
      try {
        // Storage may still have an answer for a node that has closed.
        return context.isFreed ? undefined : enter(...args)
      } catch (/** @type {any} */ error) {
        instance.cause = error ?? 'unknown'
      }
    }
    for (const end of instance.ends.values()) end()
    return instead?.(...args)
  }

/**
 * Guards each method of an object of the core.
 * @type {(context: Context, owner: any, instead?: (name: string, args: any[]) => unknown) => any}
 */
export const guardAll = (context, owner, instead) =>
  Object.fromEntries(
    Object.getOwnPropertyNames(Object.getPrototypeOf(owner)).map((name) => [
      name,
      guard(context, owner[name].bind(owner), (...args) => instead?.(name, args)),
    ]),
  )
