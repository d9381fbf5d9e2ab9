// Hands performs to the core, and implements the JavaScript side of `latest` and `combine` (src/client/latest.rs).
import { fail } from '../common/errors.js'
import { badArgument } from '../common/options.js'
import { emitProvisional, notice, resetField } from './events.js'

/** @import { Callback, Context } from './context.js' */
/** @typedef {{ timeout?: number, optimistic?: boolean, latest?: string | number, combine?: Callback }} Options */

/** How long after a perform another page may still send it, in ms. */
const MAX_UNSENT_AGE = 60_000

/**
 * Submits a validated perform. Throws if `combine` does, or if the arguments are not JSON.
 * @type {(context: Context, ticket: number, name: string, args: unknown[], options: Options) => void}
 */
export const submit = (context, ticket, name, args, { timeout, optimistic, latest, combine }) => {
  const { machine, tickets } = context
  const series = latest === undefined ? undefined : tickets.series(name, latest)
  const earlier = combine && context.core.replaceable?.(series?.key)
  if (earlier) {
    try {
      args = combine(JSON.parse(earlier), args)
    } catch (cause) {
      throw Object.assign(fail('INVALID_ARGUMENT', `\`combine\` threw ${cause}`), { cause })
    }
    if (!Array.isArray(args)) throw badArgument('perform', '`combine` to return a list', args)
  }
  // JSON cannot carry `undefined` in a list.
  const list = args.map((arg) => arg ?? null)
  machine.hooks.call?.(context.node, name, list)
  const json = machine.toJson(list, `\`${name}\`: arguments`)
  const replaced = context.core.perform(ticket, name, json, timeout, optimistic, series?.key)
  tickets.performs.delete(replaced)
  tickets.performs.set(ticket, { name, args: list })
  if (series) tickets.join(ticket, series, replaced)
  context.outbox?.delete(replaced)
  context.outbox?.add(ticket, { name, json, latest, time: Date.now(), expires: Date.now() + Math.min(timeout ?? Infinity, MAX_UNSENT_AGE) })
  warnNearLimit(context, name, series)
  if (optimistic ?? context.options.optimistic) resetField(context)
  emitProvisional(context)
}

/**
 * Warns once each time a size limit comes near. Without `latest` it only logs, because older apps may treat `error` as fatal.
 * @type {(context: Context, name: string, series?: { isNearLimit?: boolean }) => void}
 */
const warnNearLimit = (context, name, series) => {
  const owner = series ?? context
  const wasNear = owner.isNearLimit
  owner.isNearLimit = context.core.isNearLimit?.()
  if (wasNear || !owner.isNearLimit) return
  const message = `\`${name}\` is near the size limit for one perform or for all pending ones`
  if (series) notice(context, 'error', 'NEAR_LIMIT', message)
  else console.warn(`conflux: ${message} (NEAR_LIMIT)`)
}
