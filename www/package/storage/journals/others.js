// Stored work that a node finds and must not send, because it may be another user's.
import { fail } from '../../common/errors.js'
import { databaseNames } from '../database.js'
import { StoredJournals } from './stored-journals.js'
import { queueName, removeTail } from './tails.js'
import { User } from './user.js'

/** @import { JournalHost } from '../../api/host.js' */
/** @import { Call, Found } from './stored-journals.js' */

/** When a journal without `offline` has expired, in ms (src/client/session.rs). */
const EXPIRY = 60_000
/** When another user's expired journal is deleted without its report, in ms. */
const MAX_AGE = 30 * 86_400_000

/**
 * Keeps another user's journal for that user, unless it has expired and nobody will claim it.
 * @type {(host: JournalHost, user: User, found: Found, calls: Call[]) => void}
 */
export const keepForOwner = ({ refuse }, user, { header, tail, database }, calls) => {
  const age = Math.abs(Date.now() - (tail?.time ?? 0))
  if (database) {
    console.warn(
      `conflux: another user of this browser has ${calls.length} unsent performs in this room. They are kept for that user's next login`,
    )
  } else if (user.authorOf(header) === null && age > EXPIRY) {
    removeTail(tail)
    const code = tail?.mayReturn ? 'OUTCOME_UNKNOWN' : 'NOT_SENT'
    for (const { name, version } of calls) {
      const why = `the page closed before it could send \`${name}\`, and its user is unknown`
      // The arguments may be private.
      refuse({ name, version, args: [], error: fail(code, why) })
    }
  } else if (age > MAX_AGE) removeTail(tail)
}

/**
 * A colon makes a database's name ambiguous, and unsent.js must know whose journals it has.
 * @type {(database: string, options: JournalHost['options']) => void}
 */
export const noteOwner = (database, { offline, channel: { room } }) => {
  try {
    if (offline !== true && `${room}${offline}`.includes(':'))
      localStorage.setItem(database, JSON.stringify([room, offline]))
  } catch {
    // The journals are still sent when the room is opened.
  }
}

/**
 * Warns if a node with an `offline` name finds work of `offline: true`, such as a guest's before
 * the login.
 * @type {(host: JournalHost, prefix: string) => Promise<void>}
 */
export const reportGuestWork = async ({ options, channelOptions: channel, core }, prefix) => {
  const database = queueName(channel.url, channel.room, true)
  if (options.offline === true || !(await databaseNames(database)).includes('')) return
  const [storage, guest] = [new StoredJournals(prefix, database), new User({ channel }, () => {})]
  const count = await storage
    .count(core(), (found) => found.database === database && guest.owns(found.header, true))
    .finally(() => storage.close())
  if (count > 0)
    console.warn(
      `conflux: this room has ${count} unsent performs that were saved with \`offline: true\`. To send them, call sendUnsent() with \`offline: true\``,
    )
}
