// Looks at the stored journals, files and copies of all rooms, for `conflux-wasm/background`.
import { ENDED } from '../../common/login.js'
import { COPY_PREFIX, clearCopy } from '../copy.js'
import { databaseNames } from '../database.js'
import { clearCached, endFilesLogin, findFiles } from '../file-database.js'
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
 * Counts a user's stored performs and unsent files in each room of a relay.
 * @param {Pick<import('../../types/asks.js').Core, 'left'>} core
 * @param {{ url: string, user?: string, offline: string | true }} owner
 */
export const countUnsent = async (core, { url, user, offline }) => {
  // With `offline: true`, one database has the journals of all users.
  const sender = new User({ channel: { url, token: () => {} } }, () => {})
  sender.pin(user)
  /** @param {Partial<import('./ownership.js').Stamp>} stamp */
  const isSenders = (stamp) => (offline === true && stamp.user === '') || sender.owns(stamp)
  /** @type {Map<string, number>} */
  const counts = new Map()
  for (const { name, room } of await queueDatabases(url, offline)) {
    /** @param {import('./stored-journals.js').Found} found */
    const accepts = ({ database, header }) =>
      database === name && (offline !== true || isSenders(header))
    const storage = new StoredJournals(TAIL_PREFIX, name)
    const pending = await storage.count(core, accepts).finally(() => storage.close())
    if (pending > 0) counts.set(room, pending)
  }
  for (const { about } of await findFiles(['unsent'])) {
    const { room = '', stamp = {} } = about
    if (about.url === url && isSenders(stamp)) counts.set(room, (counts.get(room) ?? 0) + 1)
  }
  return [...counts].map(([room, pending]) => ({ room, pending }))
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

/**
 * The same for unsent files.
 * @param {import('../../common/login.js').Login} login
 */
export const endUploads = (login) => endFilesLogin(['unsent'], login, ENDED)

/** Empties the copies of all rooms, and deletes all downloads. */
export const clearCopies = async () => {
  await Promise.all((await databaseNames(COPY_PREFIX)).map((rest) => clearCopy(COPY_PREFIX + rest)))
  await clearCached()
}
