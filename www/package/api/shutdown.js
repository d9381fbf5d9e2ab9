// Stops a node. Closing, a crash and a refusal to run on a server all end in `stop`.
import { fail, report } from '../common/errors.js'
import { emitPending, notice } from './events.js'
import { crashed } from './guard.js'
import { stoppedCore } from './stopped-core.js'

/** @import { Status } from '../types/index.js' */
/** @import { Context } from './context.js' */

/**
 * Disconnects a channel, if this is one, and makes the object's functions do nothing from now on.
 * @param {any} object
 */
export const mute = (object) => {
  try {
    object.disconnect?.()
  } catch {
    // It was never connected.
  }
  for (const name in object) if (typeof object[name] === 'function') object[name] = () => {}
}

/**
 * Releases a node's resources and replaces its core with a stopped one.
 * @type {(context: Context, error: Error, status: () => Status) => void}
 */
export const stop = (context, error, status) => {
  context.page?.end()
  context.pacer.cancel()
  context.tabs?.close()
  context.journals?.close()
  const released = context.storage?.close().catch(report)
  const close = () => {
    // Resolve only when the folder is released: the caller may then open the same folder again.
    context.closed?.(released)
  }
  context.core = stoppedCore(context, { error, status, close })
}

/**
 * Stops a node whose core has crashed: releases its resources so that others take over, and emits
 * the error.
 * @type {(
 *   context: Context,
 *   hooks: object,
 *   channel: object | undefined,
 *   reason?: Error & { code: string },
 * ) => void}
 */
export const crash = (context, hooks, channel, reason) => {
  if (context.error) return
  // The stack may be too full for all that follows; later it is not.
  queueMicrotask(() => crash(context, hooks, channel, reason))
  const error = reason ?? crashed(context.instance.cause)
  // If user code entered the core, then what called that code is still running, and must not do any
  // more harm.
  mute(hooks)
  mute(channel)
  /** @returns {Status} */
  const status = () => {
    const phase = context.closing ? 'closed' : 'refused'
    return {
      ...context.status,
      phase,
      role: 'follower',
      leaderId: null,
      connected: false,
      pending: 0,
    }
  }
  stop(context, error, status)
  queueMicrotask(() => {
    notice(context, 'error', error.code, error.message)
    context.tickets.failAll(error)
    emitPending(context)
    if (context.closing) context.core.close()
  })
  context.error = error
}

/**
 * Finishes closing: keeps the last state readable, frees the core's memory and releases storage.
 * @type {(context: Context) => void}
 */
export const retire = (context) => {
  const { core } = context
  context.node.getState()
  context.node.getProvisionalState()
  const status = context.node.status()
  context.instance.ends.delete(context.node)
  for (const [cluster, other] of context.handles)
    if (other === context) context.handles.delete(cluster)
  stop(context, fail('CLOSED', 'this instance is closed'), () => status)
  // Not at once: the core is calling this function and is still in use.
  queueMicrotask(() => {
    core.free()
    context.connection?.free()
    context.isFreed = true
  })
  context.core.close()
}
