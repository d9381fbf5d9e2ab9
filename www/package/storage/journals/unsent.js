// Looks at the stored journals and room copies of all rooms, for `conflux-wasm/background`.
import { ENDED } from '../../common/login.js'
import { COPY_PREFIX, clearCopy } from '../copy.js'
import { databaseNames } from '../database.js'
import { Queues } from './queue.js'
import { StoredJournals } from './stored-journals.js'
import { QUEUE_PREFIX, TAIL_PREFIX, readTails } from './tails.js'
import { User } from './user.js'

/**
 * The rooms of a relay that have journals with this `offline` value, and their databases.
 * @param {string} url
 * @param {string | true} offline
 */
const queueDatabases = async (url, offline) => {
  const [prefix, suffix] = [`${QUEUE_PREFIX}${url}:`, `:${offline}`]
  const stored = (await databaseNames(prefix)).map((rest) => prefix + rest)
  // A page may have closed before it had opened its database.
  const tails = [...readTails(TAIL_PREFIX).values()].flatMap(({ database }) => database ?? [])
  /** @param {{ name: string, room: string }} database */
  const hasThisValue = ({ name, room }) => {
    // With a colon in either part, the name could also be another user's (`noteOwner`).
    const noted = localStorage.getItem(name)
    if (noted) return noted === JSON.stringify([room, offline])
    return offline === true || !`${room}${offline}`.includes(':')
  }
  return [...new Set([...stored, ...tails])]
    .sort()
    .filter((name) => name.startsWith(prefix) && name.endsWith(suffix))
    .map((name) => ({ name, room: name.slice(prefix.length, -suffix.length) }))
    .filter((database) => database.room && hasThisValue(database))
}

/**
 * Counts a user's stored performs in each room of a relay.
 * @param {Pick<import('../../types/asks.js').Core, 'left'>} core
 * @param {{ url: string, user?: string, offline: string | true }} owner
 */
export const countUnsent = async (core, { url, user, offline }) => {
  // With `offline: true`, one database has the journals of all users.
  const sender = new User({ channel: { url, token: () => {} } }, () => {})
  sender.pin(user)
  const unsent = []
  for (const { name, room } of await queueDatabases(url, offline)) {
    /** @param {import('./stored-journals.js').Found} found */
    const accepts = ({ database, header }) =>
      database === name && (offline !== true || header.user === '' || sender.owns(header))
    const storage = new StoredJournals(TAIL_PREFIX, name)
    const pending = await storage.count(core, accepts).finally(() => storage.close())
    if (pending > 0) unsent.push({ room, pending })
  }
  return unsent
}

/**
 * Marks the journals of `offline: true` as belonging to a login that is over, and gives those
 * without an owner to its user. That is stored with each journal, because apps often clear
 * localStorage at logout.
 * @param {import('../../common/login.js').Login} login
 */
export const endJournals = async ({ id, users }) => {
  const names = (await databaseNames(QUEUE_PREFIX)).filter((rest) => rest.endsWith(':true'))
  await Promise.all(
    names.map((rest) => {
      const queues = new Queues(QUEUE_PREFIX + rest)
      const [, user = null] =
        Object.entries(users).find(([url]) => rest.startsWith(`${url}:`)) ?? []
      return queues.endLogin(id, user, ENDED).finally(() => queues.close())
    }),
  )
}

/** Empties the copies of all rooms. */
export const clearCopies = async () => {
  await Promise.all((await databaseNames(COPY_PREFIX)).map((rest) => clearCopy(COPY_PREFIX + rest)))
}
