// Completes or drops the performs that a closed page stored before it could send (outbox.js). Loaded on demand.
import { fail } from '../common/errors.js'

/** @import { Outbox, OutboxRecord } from './outbox.js' */
/**
 * @typedef {{
 *   node: any,
 *   outbox: Outbox,
 *   refuse: (refusal: { name: string, args: unknown[], version: number, error: Error }) => void,
 *   hasPerformed: (name: string, latest?: string | number) => boolean,
 * }} Host
 */

/** Locks and localStorage reach other pages independently. This lets the slower one catch up, in ms. */
const PROPAGATION = 200
/** How long a page that is connecting or offline waits before it checks again, in ms. */
const POLL = 250
/** How long marks are kept for suspended pages, in ms. */
const MARK_AGE = 30 * 86_400_000

/** @type {WeakSet<Outbox>} */
const watching = new WeakSet()

const sleep = (/** @type {number} */ ms) => new Promise((resolve) => setTimeout(resolve, ms))

/** @type {(key: string) => OutboxRecord | null} */
const read = (key) => JSON.parse(localStorage.getItem(key) ?? 'null')

/** @type {(host: Host, key: string, record: OutboxRecord) => Promise<unknown>} */
const complete = ({ node, outbox, refuse, hasPerformed }, key, { user, version, performs }) =>
  Promise.all(performs.map(async (perform) => {
    const { name, json, time, expires, latest } = perform
    // The arguments of an unknown user may be private.
    const args = user === null ? [] : JSON.parse(json)
    const reject = (/** @type {Error} */ error) => refuse({ name, args, version, error })
    const drop = (/** @type {string} */ why) => reject(fail('NOT_SENT', `the page closed before it could send \`${name}\`, and ${why}`))
    const timeout = expires - Date.now()
    if (user === null) drop('its user is unknown')
    else if (timeout <= 0) drop('it has expired')
    else if (hasPerformed(name, latest) || localStorage[outbox.mark(key, perform)] >= time) drop('another page has its own value for its `latest` key')
    else await node.perform(name, args, { timeout }).catch(reject)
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
 * Runs `task` if the lock is free. Waiting for it would keep this page out of the back/forward cache.
 * @type {(name: string, task: () => Promise<void>) => Promise<unknown>}
 */
const tryLock = (name, task) => navigator.locks.request(name, { ifAvailable: true }, (lock) => lock && task())

/** Completes the records whose pages are gone, one at a time. */
const takeAll = async (/** @type {Host} */ host) => {
  const { node, outbox } = host
  for (const { key } of candidates(outbox)) {
    let isConnected = true
    await tryLock(key, async () => {
      await sleep(PROPAGATION)
      const { pending = [] } = await navigator.locks.query()
      const record = candidates(outbox).find((record) => record.key === key)
      isConnected = canSend(node)
      // Only the record's own page ever waits for the lock.
      if (!record || !isConnected || pending.some(({ name }) => name === key)) return
      localStorage.removeItem(key)
      // Its page may only be suspended. The mark is smaller than the record, so it fits.
      localStorage[outbox.mark(key)] = Date.now()
      await complete(host, key, record)
    })
    if (!isConnected) return
  }
}

/** Watches the cluster's records until none is left for this node, or it has stopped. */
export const recover = async (/** @type {Host} */ host) => {
  const { node, outbox } = host
  if (watching.has(outbox)) return
  watching.add(outbox)
  try {
    for (const key of Object.keys(localStorage)) {
      if (key.startsWith('conflux:mark:') && localStorage[key] < Date.now() - MARK_AGE) localStorage.removeItem(key)
    }
    // The user may be unknown until the node can send.
    while (['forming', 'member'].includes(node.status().phase) && (canSend(node) ? candidates(outbox) : outbox.keys()).length > 0) {
      // One page at a time keeps the order. Failures are retried: Chromium rejects a request that is answered during `window.open()`.
      if (canSend(node)) await tryLock(outbox.prefix, () => takeAll(host)).catch(() => {})
      await sleep(POLL)
    }
  } finally {
    watching.delete(outbox)
  }
}
