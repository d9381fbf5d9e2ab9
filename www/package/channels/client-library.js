// Helpers for the channels that use a server's own client library: Redis and socket.io.
import { unreachable } from '../common/channel.js'
import { fail } from '../common/errors.js'

/** @import { Platform, Report } from '../common/channel.js' */

/**
 * Loads an optional npm package that a channel needs; throws `MISSING_PEER` if it is not installed.
 * @param {Platform} platform
 * @param {string} channel
 * @param {string} name
 * @param {string} hint
 */
export const requirePeer = (platform, channel, name, hint = '') => {
  try {
    // Where nothing can be loaded, it is missing, too.
    return /** @type {NonNullable<Platform['require']>} */ (platform.require)(name)
  } catch {
    throw fail(
      'MISSING_PEER',
      `the channel \`${channel}\` needs the npm package ${name}: npm install ${name}${hint}`,
    )
  }
}

/**
 * Reports once per outage that a server cannot be reached. `ends` marks the end of an outage.
 * @param {Report} report
 * @param {string} code
 * @param {string} where
 */
export const outage = (report, code, where) => {
  let reported = false
  return {
    /**
     * @param {any} error
     * @param {(where: string, why: unknown) => string} words
     */
    begins(error, words = unreachable) {
      if (reported) return
      reported = true
      report(code, words(where, error?.code ?? error?.message ?? error))
    },
    ends() {
      reported = false
    },
  }
}
