// Hands performs to the core, and implements the JavaScript side of their options
// (src/client/latest.rs and dependent.rs).
import { decodeArgs, keepUndefined, withNulls } from '../common/args.js'
import { call, fail, nameOfCall } from '../common/errors.js'
import { wantsCopy } from '../common/listeners.js'
import { badArgument } from '../common/options.js'
import { emitProvisional, notice, resetField } from './events.js'

/** @import { Callback, Context } from './context.js' */
/** @import { Pending } from './tickets.js' */
/** @import { PerformOptions } from '../types/index.js' */

/** The core's key for a perform that waits for `amend`. */
const DEPENDENT = 2 ** 32 - 1

/**
 * Submits a validated perform. Throws if `combine` does, or if the arguments are not JSON.
 * @type {(
 *   context: Context,
 *   ticket: number,
 *   name: string,
 *   args: unknown[],
 *   options: PerformOptions & { isEffect?: boolean },
 * ) => Pending}
 */
export const submit = (
  context,
  ticket,
  name,
  args,
  { timeout, optimistic, latest, combine, sendAs, onPredict, isEffect },
) => {
  const { machine, tickets } = context
  context.channel?.performed?.()
  context.journals?.logins.checkPerform()
  const series = latest === undefined ? undefined : tickets.series(name, latest)
  const earlier = combine && context.core.replaceable(series?.key)
  if (series && earlier) {
    const combined = combineArgs(combine, decodeArgs(earlier), args)
    if (combined) args = combined
    else series.key = ticket
  }
  const json = machine.encodeCall(name, args, { isEffect })
  // Earlier performs run now, so that only this one runs in `predict`.
  if (onPredict && tickets.performs.size > 0) context.core.provisional()
  const replaced = context.core.perform(
    ticket,
    name,
    json,
    timeout,
    optimistic,
    sendAs ? DEPENDENT : series?.key,
  )
  if (sendAs) sendLater(context, ticket, sendAs)
  if (onPredict && machine.hasMethod(name)) predict(context, onPredict, tickets.promise(replaced))
  const [previous, pending] = [
    tickets.performs.get(replaced),
    { name, args: withNulls(args), series },
  ]
  if (previous) previous.isReplaced = true
  tickets.performs.delete(replaced)
  tickets.performs.set(ticket, pending)
  if (series) tickets.join(ticket, series, replaced)
  context.journals?.update()
  warnNearLimit(context, name, series)
  if (optimistic ?? context.options.optimistic) resetField(context)
  emitProvisional(context)
  return pending
}

/**
 * Calls the app's `combine`. Returns `null` if both performs are to be sent.
 * @type {(combine: Callback, earlier: unknown[], later: unknown[]) => unknown[] | null}
 */
const combineArgs = (combine, earlier, later) => {
  let combined
  try {
    combined = combine(withNulls(earlier), later)
  } catch (cause) {
    throw Object.assign(fail('INVALID_ARGUMENT', `\`combine\` threw ${cause}`), { cause })
  }
  if (combined === null) return null
  if (!Array.isArray(combined))
    throw badArgument('perform', '`combine` to return a list or null', combined)
  // A `null` that the later call has passed is a real one.
  const given = earlier.map((arg, i) => (later[i] === null ? null : arg))
  return keepUndefined(combined, given)
}

/**
 * Runs the newest perform locally, if it is optimistic, and reports its result.
 * @type {(context: Context, onPredict: Callback, replaces?: Promise<unknown>) => void}
 */
const predict = (context, onPredict, replaces) => {
  const { node, host, actions } = context
  const isForApp = wantsCopy(onPredict)
  const read = () => (isForApp ? node.getProvisionalState() : host.provisional())
  /** @type {NonNullable<Context['localRun']>} */
  const run = (context.localRun = { read })
  const state = read()
  context.localRun = undefined
  if ('before' in run)
    call(onPredict, {
      before: run.before,
      action:
        state === run.before
          ? undefined
          : actions.parse(/** @type {string} */ (run.action), isForApp),
      replaces,
    })
}

/**
 * Releases or drops a perform once `sendAs` has settled.
 * @type {(context: Context, ticket: number, sendAs: PerformOptions['sendAs']) => Promise<void>}
 */
const sendLater = async (context, ticket, sendAs) => {
  let [name, json, error] = ['', '', null]
  try {
    const final = await sendAs
    if (final)
      [name, json] = [
        `${final[0]}`,
        context.machine.encodeCall(`${final[0]}`, [...(final[1] ?? [])], { root: '`sendAs`' }),
      ]
  } catch (/** @type {any} */ thrown) {
    error = thrown
  }
  if (!context.tickets.waits(ticket)) return
  context.core.amend(ticket, name, json)
  if (!json) context.tickets.settle(ticket, error)
}

/**
 * Warns once each time a size limit comes near. Without `latest` it only logs, because older apps
 * may treat `error` as fatal.
 * @type {(context: Context, name: string, series?: { isNearLimit?: boolean }) => void}
 */
const warnNearLimit = (context, name, series) => {
  const owner = series ?? context
  const wasNear = owner.isNearLimit
  owner.isNearLimit = context.core.isNearLimit()
  if (wasNear || !owner.isNearLimit) return
  const message = `${nameOfCall(name)} is near the size limit for one perform or for all pending ones`
  if (series) notice(context, 'error', 'NEAR_LIMIT', message)
  else console.warn(`conflux: ${message} (NEAR_LIMIT)`)
}
