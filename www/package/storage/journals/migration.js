// Converts the performs that an older version of the app has stored.
import { decodeArgs, encodeArgs, keepUndefined, withNulls } from '../../common/args.js'
import { fail, nameOfCall, withApplied } from '../../common/errors.js'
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
  if (!unconverted) return call
  return { ...call, args: [unconverted.change ?? change], version: unconverted.version }
}

/** @type {(host: JournalHost, call: StoredCall) => boolean} */
const isOldChange = ({ options, machine }, { name, args, version }) =>
  version < (options.version ?? 1) &&
  name === 'dispatch' &&
  Boolean(machine.hooks.isChange?.(args[0]))

/**
 * Puts stored calls among the performs that a page showed. An edit may build on any of those, such
 * as a card that another tab has added. A method stands for its prediction, whichever page has kept
 * that.
 * @type {(shown: Step[], calls: StoredCall[], predicted: Step[]) => (Step & { call?: StoredCall })[]}
 */
const inOrder = (shown, calls, predicted) => {
  const actions = new Map(predicted.map((it) => [`${it.secret} ${it.seq}`, it.action]))
  /** @param {Step} step */
  const isSettled = (step) => !calls.some((it) => it.secret === step.secret && it.seq <= step.seq)
  return [
    ...shown.filter(isSettled),
    ...calls.map((call) => {
      const { secret, seq, name, args } = call
      if (name === 'dispatch') return { secret, seq, action: args[0], call }
      return { secret, seq, action: actions.get(`${secret} ${seq}`) }
    }),
  ]
}

/**
 * Converts the changes of one version, on the state that most of them fit.
 * @type {(host: JournalHost, states: KeptState[], calls: StoredCall[]) => Promise<Map<StoredCall, Conversion>>}
 */
const convertOnBest = async (host, states, calls) => {
  const { isChange, migrateChanges } = host.machine.hooks
  const changes = calls.filter((call) => isOldChange(host, call))
  /** @type {(error: unknown) => Map<StoredCall, Conversion>} */
  const allFailed = (error) => new Map(changes.map((call) => [call, { error }]))
  /** @param {KeptState} state */
  const convertOn = async (state) => {
    // The last prediction of a perform counts.
    const predicted = [...states, state].flatMap(({ steps }) => steps)
    const steps = inOrder(state.steps, calls, predicted).filter(({ action }) => isChange?.(action))
    const actions = steps.map(({ action }) => action)
    const results = await /** @type {MigrateChanges} */ (migrateChanges)(state, actions)
    return new Map(steps.flatMap(({ call }, i) => (call ? [[call, results[i]]] : [])))
  }
  let [best, fewest] = [allFailed(new Error('this browser has no state of that version')), Infinity]
  for (const state of states) {
    const conversions = await convertOn(state).catch((error) => {
      if (error?.code === 'CANNOT_LOAD') throw error
      return allFailed(error)
    })
    const failures = [...conversions.values()].filter(({ change }) => !change).length
    if (failures < fewest) [best, fewest] = [conversions, failures]
    if (failures === 0) break
  }
  return best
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
  /** @type {Map<StoredCall, Conversion>} */
  const conversions = new Map()
  for (const version of new Set(old.map((call) => call.version))) {
    const batch = calls.filter((call) => call.version === version)
    const secrets = [...new Set(batch.map(({ secret }) => secret))]
    const states = await within(keptStates.find(secrets, version)).catch(() => [])
    for (const entry of await convertOnBest(host, states, batch)) conversions.set(...entry)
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
  if (change) return [name, [change]]
  const original = Object(args[0])
  if (!error) return [name, [{ ...original, unconverted: { version } }]]
  // The judge of an earlier release ignores the mark, but rejects a change that has no content.
  const { type, label, id } = original
  const unconverted = { version, reason: `${error.message ?? error}`, change: original }
  return [name, [{ type, label, ...(id && { id }), unconverted }]]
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
    const message = `\`migratePerform\` failed on ${nameOfCall(name)} of version ${from}: ${cause?.message ?? cause}`
    // Its own page may have sent it.
    throw withApplied(Object.assign(fail('MIGRATION_FAILED', message), { cause }), true)
  }
}
