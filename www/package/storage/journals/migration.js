// Converts the performs that an older version of the app has stored.
import { decodeArgs, encodeArgs, keepUndefined, withNulls } from '../../common/args.js'
import { fail } from '../../common/errors.js'

/** @import { JournalHost } from '../../api/host.js' */

/** @typedef {[name: string, args: unknown[]]} Call */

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
