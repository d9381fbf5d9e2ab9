// Converts the performs that an older version of the app has stored.
import { decodeArgs, encodeArgs, keepUndefined, withNulls } from '../../common/args.js'
import { fail, withApplied } from '../../common/errors.js'
import { within } from '../database.js'

/** @import { JournalHost } from '../../api/host.js' */
/** @import { KeptState, KeptStates, Step } from './kept-states.js' */
/** @import { Call as StoredCall } from './stored-journals.js' */

/** @typedef {[name: string, args: unknown[]]} Call */
/** @typedef {{ change?: unknown, error?: any }} Conversion A converted change, or why there is none. */
/**
 * What a document or a store with `migrate` does with the changes of a stored state's version.
 * Rejects with `CANNOT_LOAD` if its code cannot be downloaded.
 * @typedef {(
 *   saved: { version: number, json: string, actions: any[] },
 *   changes: any[],
 * ) => Promise<Conversion[]>} MigrateChanges
 */

/**
 * A call as its author has made it. An earlier page may have stored it again as `unconverted`.
 * @type {(call: StoredCall) => StoredCall}
 */
export const asWritten = (call) => {
  const { unconverted, ...change } = Object(call.name === 'dispatch' && call.args[0])
  return unconverted ? { ...call, args: [change], version: unconverted.version } : call
}

/** @type {(host: JournalHost, call: StoredCall) => boolean} */
export const isOldChange = ({ options, machine }, { name, args, version }) =>
  version < (options.version ?? 1) &&
  name === 'dispatch' &&
  Boolean(machine.hooks.isChange?.(args[0]))

/**
 * Puts stored changes among the performs that their page showed. An edit may build on any of those,
 * such as a card that a method or another tab has added.
 * @type {(shown: Step[], calls: StoredCall[]) => (Step & { call?: StoredCall })[]}
 */
const inOrder = (shown, calls) => {
  const steps = [...shown]
  for (const call of calls) {
    const { secret, seq, args } = call
    const found = steps.findIndex((step) => step.secret === secret && step.seq >= seq)
    const step = { secret, seq, action: args[0], call }
    if (found < 0) steps.push(step)
    else steps.splice(found, Number(steps[found].seq === seq), step)
  }
  return steps
}

/** @type {(host: JournalHost, state: KeptState, calls: StoredCall[]) => Promise<[StoredCall, Conversion][]>} */
const convertOn = async ({ machine: { hooks } }, state, calls) => {
  const steps = inOrder(state.steps, calls).filter(({ action }) => hooks.isChange?.(action))
  const changes = steps.map(({ action }) => action)
  try {
    const results = await /** @type {MigrateChanges} */ (hooks.migrateChanges)(state, changes)
    return steps.flatMap(({ call }, i) => (call ? [[call, results[i]]] : []))
  } catch (/** @type {any} */ error) {
    if (error?.code === 'CANNOT_LOAD') throw error
    return calls.map((call) => [call, { error }])
  }
}

/**
 * Converts the changes of a document or store among these performs. Rejects only with
 * `CANNOT_LOAD`.
 * @param {JournalHost} host
 * @param {KeptStates} keptStates
 * @param {StoredCall[]} calls Oldest first, because a change may build on those of other pages.
 */
export const migrateChanges = async (host, keptStates, calls) => {
  const old = host.machine.hooks.migrateChanges ? calls.filter((it) => isOldChange(host, it)) : []
  const error = new Error('this browser has no state of that version')
  /** @type {Map<StoredCall, Conversion>} */
  const conversions = new Map(old.map((call) => [call, { error }]))
  for (const version of new Set(old.map((call) => call.version))) {
    const batch = old.filter((call) => call.version === version)
    const secrets = [...new Set(batch.map(({ secret }) => secret))]
    for (const state of await within(keptStates.find(secrets, version)).catch(() => [])) {
      const served = batch.filter(({ secret }) => state.secrets.includes(secret))
      for (const entry of await convertOn(host, state, served)) conversions.set(...entry)
    }
  }
  return conversions
}

/**
 * The call to make in place of a stored one, or `null` to drop it. Throws `MIGRATION_FAILED`.
 *
 * A change that is not converted is sent too, with a mark by which the judge rejects it
 * (sync/node/judge.js). Only the judge knows whether an earlier page has saved it already, and
 * whether the server has a `migrate` that this page lacks.
 * @type {(host: JournalHost, stored: StoredCall, conversion?: Conversion) => Call | null}
 */
export const migrateCall = (host, stored, { change, error } = {}) => {
  const { name, args, version } = stored
  const call = migratePerform(host, stored)
  if (!isOldChange(host, stored) || JSON.stringify(call) !== JSON.stringify([name, args]))
    return call
  const unconverted = { version, ...(error && { reason: `${error.message ?? error}` }) }
  return [name, [change ?? { ...Object(args[0]), unconverted }]]
}

/**
 * Returns the call to make instead, or `null` to drop the perform. Throws `MIGRATION_FAILED`.
 * @param {JournalHost} host
 * @param {{ name: string, args: unknown[], version: number }} stored
 * @returns {Call | null}
 */
export const migratePerform = ({ options, migratePerform }, { name, args, version: from }) => {
  if (!migratePerform || from >= (options.version ?? 1)) return [name, args]
  try {
    const call = migratePerform(name, structuredClone(withNulls(args)), from)
    if (call === null) return null
    if (typeof call?.[0] !== 'string' || !Array.isArray(call[1]))
      throw new Error(`it must return [name, args] or null, and returned ${call}`)
    return [call[0], decodeArgs(encodeArgs(keepUndefined(call[1], args)))]
  } catch (/** @type {any} */ cause) {
    const message = `\`migratePerform\` failed on \`${name}\` of version ${from}: ${cause?.message ?? cause}`
    // Its own page may have sent it.
    throw withApplied(Object.assign(fail('MIGRATION_FAILED', message), { cause }), true)
  }
}
