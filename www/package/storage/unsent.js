// Looks at the stored journals and room copies of all rooms, for `conflux-wasm/background`.
import { ENDED } from '../common/login.js'
import { COPY_PREFIX, clearCopy } from './copy.js'
import { databaseNames } from './database.js'
import { withBackup } from './legacy.js'
import { QUEUE_PREFIX, Queues } from './queue.js'
import { TAIL_PREFIX, readTails, toBytes } from './tails.js'

/**
 * The rooms of a relay in which this user has `offline` journals, and their databases.
 * @param {string} url
 * @param {string} user
 */
export const queueDatabases = async (url, user) => {
  const [prefix, suffix] = [`${QUEUE_PREFIX}${url}:`, `:${user}`]
  const stored = (await databaseNames(prefix)).map((rest) => prefix + rest)
  // A page may have closed before it had opened its database.
  const names = new Set([
    ...stored,
    ...[...readTails(TAIL_PREFIX).values()].flatMap(({ database }) => database ?? []),
  ])
  return (
    [...names]
      .sort()
      .filter((name) => name.startsWith(prefix) && name.endsWith(suffix))
      .map((name) => ({ name, room: name.slice(prefix.length, -suffix.length) }))
      // With a colon in either part, the name could also be another user's.
      .filter(
        ({ name, room }) =>
          room &&
          (!`${room}${user}`.includes(':') ||
            localStorage.getItem(name) === JSON.stringify([room, user])),
      )
  )
}

/** @type {<T>(name: string, work: (queues: Queues) => Promise<T>) => Promise<T>} */
const withQueues = (name, work) => {
  const queues = new Queues(name)
  return work(queues).finally(() => queues.close())
}

/**
 * The log and the tail of each journal of a database, without locking them.
 * @param {string} name
 */
export const readJournals = (name) =>
  withQueues(name, async (queues) => {
    const tails = new Map(
      [...readTails(TAIL_PREFIX)].filter(([, { database }]) => database === name),
    )
    return Promise.all(
      [...new Set([...(await queues.headers()).keys(), ...tails.keys()])].map(async (secret) => {
        const log = await queues.read(secret)
        return [
          log ? withBackup(name, secret, log.bytes) : new Uint8Array(),
          toBytes(tails.get(secret)?.text),
        ]
      }),
    )
  })

/**
 * Whether a live node holds one of the database's journals.
 * @param {string} name
 */
export const isInUse = async (name) => {
  const { held = [] } = await navigator.locks.query()
  return held.some((lock) => lock.name?.replace(/:[^:]*$/, '') === name)
}

/**
 * Marks the journals of `offline: true` as belonging to a login that is over, and gives those
 * without an owner to its user. That is stored with each journal, because apps often clear
 * localStorage at logout.
 * @param {import('../common/login.js').Login} login
 */
export const endJournals = async ({ id, users }) => {
  const names = (await databaseNames(QUEUE_PREFIX)).filter((rest) => rest.endsWith(':true'))
  await Promise.all(
    names.map((rest) =>
      withQueues(QUEUE_PREFIX + rest, (queues) => {
        const [, user = null] =
          Object.entries(users).find(([url]) => rest.startsWith(`${url}:`)) ?? []
        return queues.endLogin(id, user, ENDED)
      }),
    ),
  )
}

/** Empties the copies of all rooms. */
export const clearCopies = async () => {
  await Promise.all((await databaseNames(COPY_PREFIX)).map((rest) => clearCopy(COPY_PREFIX + rest)))
}
