// The entry `conflux-wasm/background`: work that belongs to documents that are no longer open.
import { fail } from '../common/errors.js'
import { contextOf, jobs } from '../common/finishing.js'
import { describe } from '../common/options.js'
import { acquire } from '../common/release.js'
import { isInUse, queueDatabases, readQueues } from '../storage/unsent.js'

/** @import * as api from '../types/background.js' */

const stopAll = async () => {
  jobs().logouts = (jobs().logouts ?? 0) + 1
  for (const job of jobs()) job.end()
  await Promise.all([...jobs()].map((job) => job.closed))
}

/** Tabs share their cookies, so a logout concerns all of them. @type {BroadcastChannel | undefined} */
let tabs
try {
  if (globalThis.document) {
    tabs = Object.assign(new BroadcastChannel('conflux:logout'), { onmessage: stopAll })
    // Tests with a simulated DOM must be able to exit.
    Object(tabs).unref?.()
  }
} catch {
  // With cookies blocked, tabs share no login.
}

/** @type {typeof api.logout} */
export const logout = () => {
  tabs?.postMessage(null)
  try {
    // In an app that names no users, the next one would complete what closed pages have left (storage/outbox.js).
    if (tabs) for (const key of Object.keys(localStorage)) if (key.startsWith('conflux:outbox:')) localStorage.removeItem(key)
  } catch {
    // Without localStorage, nothing was stored.
  }
  return stopAll()
}

/** @type {typeof api.closeInBackground} */
export const closeInBackground = async (node, options) => {
  const [, release] = acquire(() => node, options)
  await release()
}

/** @type {typeof api.pendingInBackground} */
export const pendingInBackground = () => [...jobs()].reduce((sum, { node }) => sum + contextOf(node).tickets.performs.size, 0)

/** @type {(name: string, expected: string, value: unknown) => Error} */
const badArgument = (name, expected, value) => fail('INVALID_ARGUMENT', `\`${name}\` must be ${expected}, and is ${describe(value)}`)

/** @param {Function} conflux @param {Partial<api.Owner>} [owner] */
const findUnsent = async (conflux, { url, user } = {}) => {
  if (typeof conflux !== 'function') throw badArgument('conflux', 'the default export of conflux-wasm', conflux)
  if (typeof url !== 'string') throw badArgument('url', "the relay's URL", url)
  // `offline: true` stores its queues under the name "true".
  if (typeof user !== 'string' || ['', 'true'].includes(user)) throw badArgument('user', 'the user name passed as `offline`', user)
  if (!globalThis.indexedDB?.databases) throw fail('UNSUPPORTED', 'listing unsent work needs a browser with indexedDB.databases()')
  // Only the core can decode a queue.
  const decoder = conflux({ id: 'decoder', clusterSize: 1, channel: { name: 'memory', channel: `${Math.random()}` }, methods: {}, reduce: () => null })
  // `left` returns three values per perform.
  const count = (/** @type {Uint8Array} */ bytes) => contextOf(decoder).core.left(bytes).length / 3
  try {
    const found = []
    for (const { name, room } of await queueDatabases(url, user)) {
      const pending = (await readQueues(name)).reduce((sum, bytes) => sum + count(bytes), 0)
      if (pending > 0) found.push({ name, room, pending })
    }
    return found
  } catch (error) {
    throw fail('STORAGE_FAILED', `the offline queues cannot be read (${error})`)
  } finally {
    await decoder.close()
  }
}

/** @type {typeof api.listUnsent} */
export const listUnsent = async (conflux, owner) => (await findUnsent(conflux, owner)).map(({ room, pending }) => ({ room, pending }))

/** @type {typeof api.sendUnsent} */
export const sendUnsent = async (conflux, settings) => {
  const { logouts } = jobs()
  if (typeof settings?.open !== 'function') throw badArgument('open', "a function that creates a room's node", settings?.open)
  for (const { name, room } of await findUnsent(conflux, settings)) {
    // A live node of the room sends its other queues too.
    if (await isInUse(name)) continue
    if (logouts !== jobs().logouts) break
    const [node, release] = acquire(() => settings.open(room), settings)
    const { offline, channel } = contextOf(node)?.options ?? {}
    if (offline !== settings.user || channel.url !== settings.url || channel.room !== room) {
      await node?.close?.()
      throw fail('INVALID_ARGUMENT', `\`open\` must return a node of the room ${describe(room)} at \`url\`, with \`offline: ${describe(settings.user)}\``)
    }
    await release()
  }
  return listUnsent(conflux, settings)
}
