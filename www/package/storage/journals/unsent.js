// Looks at the stored work of all rooms of a relay: journals and unsent files.
import { ENDED } from '../../common/login.js'
import { tryLock } from '../../common/web-lock.js'
import { databaseNames } from '../database.js'
import { findFiles, writeFiles } from '../file-database.js'
import { lockName } from './journal.js'
import { authorOf } from './ownership.js'
import { StoredJournals } from './stored-journals.js'
import { QUEUE_PREFIX, queueName } from './tails.js'

/** @import { Core } from '../../types/asks.js' */
/** @import { Logins, Stamp } from './ownership.js' */
/** @import { Found } from './stored-journals.js' */
/** @typedef {{ room: string, stamp: Partial<Stamp> }} Owned */

/** @type {<T>(url: string, use: (storage: StoredJournals) => Promise<T>) => Promise<T>} */
const withJournals = (url, use) => {
  const storage = new StoredJournals({ url, database: queueName(url) })
  return use(storage).finally(() => storage.close())
}

/** @param {string} url */
const unsentFiles = async (url) =>
  (await findFiles(['unsent'])).filter(({ about }) => about.url === url)

/**
 * Deletes a journal that is finished, and that no page has. Nobody may open its room again.
 * @type {(core: Pick<Core, 'left'>, storage: StoredJournals, found: Found) => Promise<void>}
 */
const removeIfEmpty = async (core, storage, found) => {
  const unlock = await tryLock(lockName(found.database, found.secret))
  try {
    if (unlock && (await storage.count(core, found, true)) === 0) await storage.remove(found)
  } finally {
    await unlock?.()
  }
}

/**
 * Lists the stored performs and files that `accepts` selects, without their contents.
 * @param {Pick<Core, 'left'>} core
 * @param {string} url
 * @param {(work: Owned) => boolean} accepts
 * @returns {Promise<(Owned & { count: number })[]>}
 */
export const listWork = (core, url, accepts) =>
  withJournals(url, async (storage) => {
    const work = []
    for (const found of await storage.list()) {
      const owned = { room: found.header.room ?? '', stamp: found.header }
      // One without a log has expired by the time anybody could act on it.
      if (!found.database || !accepts(owned)) continue
      const count = await storage.count(core, found)
      if (count > 0) work.push({ ...owned, count })
      else await removeIfEmpty(core, storage, found)
    }
    const files = (await unsentFiles(url)).map(({ about: { room = '', stamp = {} } }) => ({
      room,
      stamp,
      count: 1,
    }))
    return [...work, ...files.filter(accepts)]
  })

/**
 * Changes the owner of stored performs and files.
 * @param {string} url
 * @param {(stamp: Partial<Stamp>) => Partial<Stamp> | false} change Returns the fields that change.
 */
export const restampWork = (url, change) =>
  withJournals(url, async (storage) => {
    for (const found of await storage.list()) {
      const stamp = change(found.header)
      if (stamp) await storage.restamp(found, stamp)
    }
    for (const { key, about } of await unsentFiles(url)) {
      const stamp = about.stamp && change(about.stamp)
      if (stamp)
        await writeFiles({ key, about: { ...about, stamp: Object({ ...about.stamp, ...stamp }) } })
    }
  })

/**
 * Gives the work that has no owner yet to the user of a login that is over, or to nobody. That is
 * stored with the work, because apps often clear localStorage at logout.
 * @type {(url: string, logins: Logins) => Promise<void>}
 */
export const endLogin = (url, logins) =>
  restampWork(url, (stamp) => {
    // Another tab may be in the next login already.
    const isOfLogin = (stamp.login ?? logins.id) === logins.id
    if (!isOfLogin || (stamp.user ?? stamp.name ?? null) !== null) return false
    return { user: authorOf(url, { ...stamp, login: logins.id }, logins), name: null, login: ENDED }
  })

/** The relays for which this browser may have logs. */
export const storedRelays = async () =>
  (await databaseNames(`${QUEUE_PREFIX}[`)).map((rest) => `${JSON.parse(`[${rest}`)[0]}`)
