// Reads what release 65ffa68 has left in localStorage: its outbox, and the backups of its offline
// queues.
import { toBytes } from '../../common/byte-text.js'
import { joined } from '../../common/channel.js'
import { fail, nameOfCall } from '../../common/errors.js'
import { tryLock } from '../../common/web-lock.js'
import { claim } from '../indexeddb.js'
import { migratePerform } from './migration.js'
import { readAll, removeTail } from './tails.js'

/** @import { JournalHost } from '../../api/host.js' */
/** @import { JournalSet } from './journal-set.js' */
/**
 * @typedef {object} OutboxRecord
 * @property {string} key
 * @property {string | null} user
 * @property {number} version
 * @property {boolean} [isSent]
 * @property {{
 *   name: string,
 *   json: string,
 *   time: number,
 *   expires: number,
 *   latest?: string | number,
 * }[]} performs
 */

/**
 * @param {string} database
 * @param {string} secret
 */
const backupKey = (database, secret) => `conflux:backup:${JSON.stringify(database)}${secret}`

/**
 * @param {string} database
 * @param {string} secret
 */
export const removeBackup = (database, secret) =>
  localStorage.removeItem(backupKey(database, secret))

/**
 * Continues a log with the records that its page could not write any more. Each names the FNV-1a
 * hash of the log up to it.
 * @type {(database: string, secret: string, log: Uint8Array) => Uint8Array}
 */
export const withBackup = (database, secret, log) => {
  /** @type {{ hash: number, begins?: boolean, text: string }[]} */
  const records = JSON.parse(localStorage.getItem(backupKey(database, secret)) ?? '[]')
  const hash =
    records.length > 0 && log.reduce((hash, byte) => Math.imul(hash ^ byte, 0x01000193), 0x811c9dc5)
  const last = records.findIndex((record) => record.hash === hash)
  const later = last < 0 ? [] : records.slice(last + 1)
  return later.reduce(
    (log, { begins, text }) => (begins ? toBytes(text) : joined([log, toBytes(text)])),
    log,
  )
}

/**
 * Deletes a user's records.
 * @param {string} prefix
 * @param {import('./user.js').User} user
 */
export const removeOutbox = (prefix, user) =>
  readAll(prefix)
    .filter((record) => record.user === user.stamp.user)
    .forEach(removeTail)

/**
 * @param {JournalHost} host
 * @param {OutboxRecord} record
 * @param {boolean} isClaimed Whether no other page can have sent it.
 */
const complete = (host, { user, version, performs, isSent }, isClaimed) =>
  performs.forEach(async ({ name, json, expires, latest }) => {
    // The arguments of an unknown user may be private.
    const args = user === null ? [] : JSON.parse(json)
    const timeout = expires - Date.now()
    try {
      if (isSent || !isClaimed)
        throw fail(
          'OUTCOME_UNKNOWN',
          `the page closed while it was sending ${nameOfCall(name)}: it may have taken effect`,
        )
      const why =
        user === null
          ? 'its user is unknown'
          : timeout <= 0
            ? 'it has expired'
            : host.tickets.hasSeries(name, latest) && 'this page has a newer value'
      if (why)
        throw fail(
          'NOT_SENT',
          `the page closed before it could send ${nameOfCall(name)}, and ${why}`,
        )
      const call = migratePerform(host, { name, args, version })
      if (call) await host.node.perform(...call, { timeout })
    } catch (/** @type {any} */ error) {
      host.refuse({ name, args, version, error })
    }
  })

/**
 * Performs the outbox's records again, because they have no identity. Only the page that claims a
 * record sends it. Resolves with whether a record has to be tried later.
 * @type {(host: JournalHost, journals: JournalSet, isCurrent: () => boolean) => Promise<boolean>}
 */
export const recoverOutbox = async (host, { outbox, user }, isCurrent) => {
  /** @param {OutboxRecord} record */
  const isMine = (record) =>
    record.version <= (host.options.version ?? 1) && [null, user.stamp.user].includes(record.user)
  const canSend = () => isCurrent() && host.node.status().phase === 'member'
  /** @type {OutboxRecord[]} */
  const records = readAll(outbox)
    .filter((record) => record.performs?.length > 0)
    .sort((a, b) => a.performs[0].time - b.performs[0].time)
  let isPending = records.length > 0 && !canSend()
  for (const record of records.filter(isMine)) {
    const unlock = canSend() && (await tryLock(record.key))
    const isClaimed = Boolean(unlock) && (await claim(outbox, record.key).catch(() => false))
    // A page that has claimed a record deletes it at once, unless it dies.
    const isDue =
      unlock &&
      canSend() &&
      (isClaimed || record.performs.every(({ expires }) => expires <= Date.now()))
    const current = isDue && readAll(record.key)[0]
    if (current) {
      removeTail(current)
      complete(host, current, isClaimed)
    }
    isPending ||= !isDue
    if (unlock) unlock()
  }
  return isPending
}
