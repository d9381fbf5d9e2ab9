// Completes or drops the performs that a closed page stored before it could send (outbox.js). Loaded on demand.
import { fail } from '../common/errors.js'
import { MAX_AGE, claim, unclaim } from './indexeddb.js'
import { GRACE } from './lease.js'
import { migratePerform } from './migration.js'

/** @import { Outbox, OutboxRecord } from './outbox.js' */
/**
 * @typedef {{
 *   node: any,
 *   outbox: Outbox,
 *   refuse: (refusal: { name: string, args: unknown[], version: number, error: Error }) => void,
 *   hasPerformed: (name: string, latest?: string | number) => boolean,
 * }} Host
 */

/** How many polls a page waits for another one that is recovering, and may be frozen. A claim gets twice as many. */
const PATIENCE = 12

/** @type {WeakSet<Outbox>} */
const watching = new WeakSet()

const sleep = (/** @type {number} */ ms) => new Promise((resolve) => setTimeout(resolve, ms))

/** @type {(key: string) => OutboxRecord | null} */
const read = (key) => JSON.parse(localStorage.getItem(key) ?? 'null')

/** @type {(host: Host, key: string, record: OutboxRecord, isFirst: boolean) => Promise<unknown>} */
const complete = ({ node, outbox, refuse, hasPerformed }, key, { user, version, performs, isSent }, isFirst) =>
  Promise.all(performs.map(async (perform) => {
    const { name, json, time, expires, latest } = perform
    // The arguments of an unknown user may be private.
    const args = user === null ? [] : JSON.parse(json)
    const reject = (/** @type {Error} */ error) => refuse({ name, args, version, error })
    const drop = (/** @type {string} */ why) => reject(fail('NOT_SENT', `the page closed before it could send \`${name}\`, and ${why}`))
    const timeout = expires - Date.now()
    if (isSent) reject(fail('OUTCOME_UNKNOWN', `the page closed while it was sending \`${name}\`: it may have taken effect`))
    else if (!isFirst) reject(fail('OUTCOME_UNKNOWN', `cannot tell whether another page has sent \`${name}\`: it may have taken effect`))
    else if (user === null) drop('its user is unknown')
    else if (timeout <= 0) drop('it has expired')
    else if (hasPerformed(name, latest) || localStorage[outbox.mark(key, perform)] >= time) drop('another page has its own value for its `latest` key')
    else {
      try {
        const call = migratePerform(outbox.options, { name, args, version })
        if (!call) return
        outbox.wasStored = true
        await node.perform(...call, { timeout })
      } catch (/** @type {any} */ error) {
        reject(error)
      }
    }
  }))

/** The keys and records that this node may take, oldest first. Those of a newer app version are left for that version. */
const candidates = (/** @type {Outbox} */ outbox) => outbox.keys()
  .flatMap((key) => {
    const record = read(key)
    return record && record.version <= (outbox.options.version ?? 1) && [null, outbox.user].includes(record.user) ? { key, ...record } : []
  })
  .sort((a, b) => a.performs[0].time - b.performs[0].time)

const canSend = (/** @type {any} */ node) => node.status().phase === 'member' && node.status().leaderId !== null

/**
 * Completes a record, unless another page has claimed it. If that page does not remove it in time, its performs are reported.
 * @type {(host: Host, key: string, isOverdue: boolean) => Promise<void>}
 */
const take = async (host, key, isOverdue) => {
  const { node, outbox } = host
  const isFirst = await claim(outbox.prefix, key).catch(() => false)
  // The node may have closed or lost its connection meanwhile, and the record is the only copy.
  if (!canSend(node)) return isFirst ? unclaim(outbox.prefix, key) : undefined
  const record = candidates(outbox).find((record) => record.key === key)
  if (!record || !(isFirst || isOverdue)) return
  localStorage.removeItem(key)
  // Its page may only be suspended. The mark is smaller than the record, so it fits.
  if (isFirst) localStorage[outbox.mark(key)] = Date.now()
  await complete(host, key, record, isFirst)
}

/**
 * Takes the records whose locks were free at the previous poll too. `before` and the result count those polls, by key.
 * @type {(host: Host, before: Map<string, number>) => Promise<Map<string, number>>}
 */
const poll = async (host, before) => {
  const { node, outbox } = host
  const keys = candidates(outbox).map(({ key }) => key)
  const { held = [] } = await navigator.locks.query()
  const orphans = keys.filter((key) => !held.some(({ name }) => name === key))
  const takeAll = async () => {
    for (const key of orphans) if (before.has(key) && canSend(node)) await take(host, key, (before.get(key) ?? 0) >= 2 * PATIENCE)
  }
  // This lock only keeps the order. Waiting for it would keep this page out of the back/forward cache.
  const options = (before.get(orphans[0]) ?? 0) >= PATIENCE ? { steal: true } : { ifAvailable: true }
  if (before.has(orphans[0])) await navigator.locks.request(outbox.prefix, options, (lock) => lock && takeAll())
  return new Map(orphans.map((key) => [key, (before.get(key) ?? 0) + 1]))
}

/** Watches the cluster's records until none is left for this node, or it has stopped. */
export const recover = async (/** @type {Host} */ host) => {
  const { node, outbox } = host
  if (watching.has(outbox)) return
  watching.add(outbox)
  try {
    for (const key of Object.keys(localStorage)) {
      if (key.startsWith('conflux:mark:') && localStorage[key] < Date.now() - MAX_AGE) localStorage.removeItem(key)
    }
    let polls = new Map()
    // The user may be unknown until the node can send.
    while (['forming', 'member'].includes(node.status().phase) && (canSend(node) ? candidates(outbox) : outbox.keys()).length > 0) {
      // A failure restarts the count: the lock was stolen, or Chromium rejected a request during `window.open()`.
      if (canSend(node)) polls = await poll(host, polls).catch(() => new Map())
      await sleep(GRACE)
    }
  } finally {
    watching.delete(outbox)
  }
}
