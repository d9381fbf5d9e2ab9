// The part of a journal that is in localStorage: what a leaving page has not stored otherwise. Only
// localStorage is synchronous.
//
// Each page reads its own, possibly stale, view of localStorage. So a tail is never changed: a new
// version gets a new key, and a page deletes only the version that it has read. A browser may end a
// page between those two steps, so a version names the one that it replaces.
import { drawSecret } from '../../common/channel.js'
import { local } from '../../common/local.js'

/**
 * @typedef {object} Fields
 * @property {string} secret Names the journal. In a room it is also the secret of the guest that
 *   sends it.
 * @property {number} created When its session began, which orders the journals.
 * @property {number} revision Counts its creator's versions. Another page's rewrite of a version
 *   keeps the number.
 * @property {number} [epoch] See `Journal`.
 * @property {string} [database] The database that has the rest of the journal, if any.
 * @property {boolean} [hasLog] The page had written a record to that database.
 * @property {boolean} [mayReturn] The page was frozen or cached. If it comes back before it sees that
 *   the tail was taken, it sends the performs too.
 */
/**
 * @typedef {Fields & import('./ownership.js').Stamp & {
 *   key: string,
 *   time: number,
 *   text: string,
 *   replaces?: string,
 * }} Tail
 */

export const TAIL_PREFIX = 'conflux:journal:'

/**
 * What the keys of one cluster's or room's tails begin with.
 * @param {{ cluster?: string, channel: Record<string, unknown> }} options
 */
export const tailPrefix = ({ cluster, channel }) =>
  TAIL_PREFIX + JSON.stringify([cluster, channel.channel, channel.url, channel.room])

export const QUEUE_PREFIX = 'conflux:queue:'

/**
 * The database with the logs of all rooms of a relay.
 * @param {unknown} url
 */
export const queueName = (url) => QUEUE_PREFIX + JSON.stringify([url])

/**
 * The relay and the room of a tail.
 * @type {(tail: Tail) => { url: string | null, room: string | null }}
 */
export const placeOf = ({ key }) => {
  const [, , url, room] = JSON.parse(key.slice(TAIL_PREFIX.length, key.lastIndexOf(']') + 1))
  return { url, room }
}

/** @param {string} prefix */
export const keysWith = (prefix) => Object.keys(local()).filter((key) => key.startsWith(prefix))

/**
 * The values under a prefix, each with its key. What is not JSON is left out.
 * @param {string} prefix
 * @returns {any[]}
 */
export const readAll = (prefix) =>
  keysWith(prefix).flatMap((key) => {
    try {
      return { ...JSON.parse(local().getItem(key) ?? ''), key }
    } catch {
      return []
    }
  })

/**
 * The newest tail of each journal, by secret. A stale page may have rewritten an old version later.
 * @param {string} prefix
 * @returns {Map<string, Tail>}
 */
export const readTails = (prefix) => {
  const tails = readAll(prefix).filter(({ text }) => typeof text === 'string')
  const replaced = new Set(tails.map((tail) => tail.replaces))
  return new Map(
    tails
      .filter(({ key }) => !replaced.has(key))
      .sort((a, b) => a.revision - b.revision || a.time - b.time)
      .map((tail) => [tail.secret, tail]),
  )
}

/**
 * Stores a new version of a tail. Throws if it does not fit, and the `previous` version then stays.
 * @param {string} prefix
 * @param {Omit<Tail, 'key' | 'time'>} fields
 * @param {Tail} [previous]
 * @returns {Tail}
 */
export const writeTail = (prefix, fields, previous, time = Date.now()) => {
  const key = prefix + drawSecret()
  const tail = { ...fields, key, time, replaces: previous?.key }
  local().setItem(key, JSON.stringify({ ...tail, key: undefined }))
  removeTail(previous)
  return tail
}

/** @param {{ key: string, replaces?: string }} [tail] */
export const removeTail = (tail) => {
  if (tail?.replaces) local().removeItem(tail.replaces)
  if (tail) local().removeItem(tail.key)
}
