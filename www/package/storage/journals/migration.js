// Converts the performs that an older version of the app has stored.
import { decodeArgs, encodeArgs, keepUndefined, withNulls } from '../../common/args.js'
import { fail } from '../../common/errors.js'
import { within } from '../database.js'

/** @import { JournalHost } from '../../api/host.js' */

/** @import { Call as StoredCall } from './stored-journals.js' */

/** @typedef {[name: string, args: unknown[]]} Call */
/** @typedef {{ change?: unknown, error?: any }} Conversion A converted change, or why there is none. */
/**
 * What a document or a store with `migrate` does with the changes of a stored state's version.
 * @typedef {(
 *   saved: { version: number, json: string, actions: any[] },
 *   changes: any[],
 * ) => Promise<Conversion[]>} MigrateChanges
 */

/**
 * Converts the changes of a document or store among these performs. Never rejects.
 * @param {JournalHost} host
 * @param {StoredCall[]} calls Oldest first, because a change may build on those of other pages.
 */
export const migrateChanges = async ({ options, machine: { hooks }, readSaved }, calls) => {
  /** @type {Map<StoredCall, Conversion>} */
  const conversions = new Map()
  const old = calls.filter(
    ({ name, args, version }) =>
      version < (options.version ?? 1) && name === 'dispatch' && hooks.isChange?.(args[0]),
  )
  if (!hooks.migrateChanges) return conversions
  for (const version of new Set(old.map((call) => call.version))) {
    const batch = old.filter((call) => call.version === version)
    try {
      const saved = await within(readSaved(version))
      if (saved?.version !== version) throw new Error('this browser has no state of that version')
      const changes = batch.map(({ args }) => args[0])
      const results = await hooks.migrateChanges(saved, changes)
      batch.forEach((call, i) => conversions.set(call, results[i]))
    } catch (error) {
      for (const call of batch) conversions.set(call, { error })
    }
  }
  return conversions
}

/**
 * The conversion of a change applies unless the app's `migratePerform` has changed the call itself.
 * @type {(call: Call, stored: StoredCall, conversion?: Conversion) => Call}
 */
export const withConversion = (call, { name, args, version }, conversion) => {
  if (!conversion || JSON.stringify(call) !== JSON.stringify([name, args])) return call
  const { change, error } = conversion
  if (change) return [name, [change]]
  console.warn(
    `conflux: an unsent change of version ${version} cannot be converted with \`migrate\` (${error?.message ?? error}). It is sent as it is, so check the data for values in the old shape`,
  )
  return call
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
    throw Object.assign(
      fail(
        'MIGRATION_FAILED',
        `\`migratePerform\` failed on \`${name}\` of version ${from}: ${cause?.message ?? cause}`,
      ),
      { cause },
    )
  }
}
