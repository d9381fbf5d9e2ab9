// Stored work that a node finds and must not send, because it may be another user's.
import { fail, nameOfCall } from '../../common/errors.js'
import { removeTail } from './tails.js'

/** @import { JournalHost } from '../../api/host.js' */
/** @import { User } from './user.js' */
/** @import { Call, Found } from './stored-journals.js' */

/** When a journal without a log has expired, in ms (src/client/session.rs). */
const EXPIRY = 60_000
/** When another user's expired journal is deleted without its report, in ms. */
const MAX_AGE = 30 * 86_400_000

/**
 * Keeps another user's journal for that user, unless it has expired and nobody will claim it.
 * @type {(host: JournalHost, user: User, found: Found, calls: Call[]) => void}
 */
export const keepForOwner = ({ refuse }, user, { header, tail, database }, calls) => {
  if (database) return
  const age = Math.abs(Date.now() - (tail?.time ?? 0))
  if (user.authorOf(header) === null && age > EXPIRY) {
    removeTail(tail)
    const code = tail?.mayReturn ? 'OUTCOME_UNKNOWN' : 'NOT_SENT'
    for (const { name, version } of calls) {
      const why = `the page closed before it could send ${nameOfCall(name)}, and its user is unknown`
      // The arguments may be private.
      refuse({ name, version, args: [], error: fail(code, why) })
    }
  } else if (age > MAX_AGE) removeTail(tail)
}
