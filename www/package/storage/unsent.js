// Finds a user's stored offline queues (queue.js) without locking or changing them.
import { restore } from './backup.js'
import { Database, databaseNames } from './database.js'

/**
 * The rooms of a relay for which this user has a queue database.
 * @param {string} url
 * @param {string} user
 */
export const queueDatabases = async (url, user) => {
  const [prefix, suffix] = [`conflux:queue:${url}:`, `:${user}`]
  return (await databaseNames(prefix)).sort()
    .filter((rest) => rest.endsWith(suffix))
    .map((rest) => ({ name: prefix + rest, room: rest.slice(0, -suffix.length) }))
    // With a colon in either part, the name could also be another user's.
    .filter(({ name, room }) => room && (!`${room}${user}`.includes(':') || localStorage.getItem(name) === JSON.stringify([room, user])))
}

/** Returns the bytes of each queue in a database. */
export const readQueues = async (/** @type {string} */ name) => {
  const database = new Database(name)
  const [keys, records] = await database.read(['keys', 'values']).finally(() => database.end())
  /** @type {Record<string, Uint8Array[]>} */
  const queues = {}
  for (const [i, [secret]] of keys.entries()) (queues[secret] ??= []).push(records[i])
  return Object.entries(queues).map(([secret, parts]) => restore(name, secret, parts))
}

/** Whether a live node holds one of the database's queues. */
export const isInUse = async (/** @type {string} */ name) => {
  const { held = [] } = await navigator.locks.query()
  return held.some((lock) => lock.name?.replace(/:[^:]*$/, '') === name)
}
