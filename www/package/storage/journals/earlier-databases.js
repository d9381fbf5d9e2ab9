// Until 0.5.0, each room had a database of logs for each value of `offline`, with the name
// `conflux:queue:URL:ROOM:VALUE`.
import { databaseNames } from '../database.js'
import { QUEUE_PREFIX } from './tails.js'

/**
 * Those databases of one room, or of all rooms of a relay.
 * @param {string} url
 * @param {string} [room]
 * @param {unknown} [name] This page's `offline` option.
 */
export const earlierDatabases = async (url, room, name) => {
  const prefix = `${QUEUE_PREFIX}${url}:`
  /** @param {string} rest */
  const roomOf = (rest) => {
    // A room or a value with a colon is ambiguous, so most releases have noted both.
    const noted = localStorage.getItem(prefix + rest)
    if (noted) return /** @type {string} */ (JSON.parse(noted)[0])
    return rest === `${room}:${name}` ? room : rest.slice(0, rest.lastIndexOf(':'))
  }
  return (await databaseNames(prefix))
    .map((rest) => ({ database: prefix + rest, room: roomOf(rest) }))
    .filter((it) => room === undefined || it.room === room)
}

/**
 * The user's name in the name of such a database, if it has one.
 * @type {(database: string, url: string, room?: string) => string | undefined}
 */
export const nameIn = (database, url, room) => {
  const prefix = `${QUEUE_PREFIX}${url}:${room}:`
  const value = database.startsWith(prefix) ? database.slice(prefix.length) : 'true'
  return value === 'true' ? undefined : value
}
