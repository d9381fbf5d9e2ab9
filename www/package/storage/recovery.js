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

/** The keys that each node is already waiting for. @type {WeakMap<Outbox, Set<string>>} */
const watched = new WeakMap()

const sleep = (/** @type {number} */ ms) => new Promise((resolve) => setTimeout(resolve, ms))

/** @type {(key: string) => OutboxRecord | null} */
const read = (key) => JSON.parse(localStorage.getItem(key) ?? 'null')

/** @type {(host: Host, record: OutboxRecord) => void} */
const complete = ({ node, refuse, hasPerformed }, { user, version, performs }) => {
  for (const { name, json, expires, latest } of performs) {
    // The arguments of an unknown user may be private.
    const args = user === null ? [] : JSON.parse(json)
    const reject = (/** @type {Error} */ error) => refuse({ name, args, version, error })
    const drop = (/** @type {string} */ why) => reject(fail('NOT_SENT', `the page closed before it could send \`${name}\`, and ${why}`))
    const timeout = expires - Date.now()
    if (user === null) drop('its user is unknown')
    else if (timeout <= 0) drop('it has expired')
    else if (hasPerformed(name, latest)) drop('this page has its own value for its `latest` key')
    else node.perform(name, args, { timeout }).catch(reject)
  }
}

/**
 * Takes a record if its page is gone and this node can send. Returns whether to try again.
 * @type {(host: Host, key: string) => Promise<boolean>}
 */
const attempt = async (host, key) => {
  const { node, outbox } = host
  const record = read(key)
  if (!record || !['forming', 'member'].includes(node.status().phase)) return false
  const canSend = () => node.status().phase === 'member' && node.status().leaderId !== null
  if (!canSend()) return true
  if (record.user !== null && record.user !== outbox.user) return false
  // Waiting for the lock would keep this page out of the back/forward cache. Failures are retried, because Chromium
  // rejects a request that is answered during `window.open()`.
  return navigator.locks.request(key, { ifAvailable: true }, async (lock) => {
    if (!lock) return true
    await sleep(PROPAGATION)
    const { pending = [] } = await navigator.locks.query()
    // Only the record's own page ever waits for the lock.
    if (!canSend() || pending.some(({ name }) => name === key)) return true
    const current = read(key)
    if (current?.user !== record.user) return true
    localStorage.removeItem(key)
    complete(host, current)
    return false
  }).catch(() => true)
}

/** Watches each of the cluster's records until it is gone, or this node has stopped. */
export const recover = (/** @type {Host} */ host) => {
  const keys = watched.get(host.outbox) ?? new Set()
  watched.set(host.outbox, keys)
  return Promise.all(host.outbox.keys().filter((key) => !keys.has(key)).map(async (key) => {
    keys.add(key)
    while (await attempt(host, key)) await sleep(POLL)
    keys.delete(key)
  }))
}
