// The entry `conflux-wasm/background`: work that belongs to documents that are no longer open.
import { socketUrl } from '../common/address.js'
import { drawSecret } from '../common/channel.js'
import { fail } from '../common/errors.js'
import { jobs } from '../common/finishing.js'
import { contextOf, hostOf } from '../common/host-of.js'
import { beginLogin, readLogin } from '../common/login.js'
import { describe } from '../common/options.js'
import { MAX_TIMEOUT, acquire } from '../common/release.js'
import { queueName } from '../storage/journals/tails.js'
import { clearCopies, countUnsent, endJournals, endUploads } from '../storage/journals/unsent.js'

/** @import { Context } from '../api/context.js' */
/** @import * as api from '../types/background.js' */

/** The socket of `channel: { room }`. */
const SERVER_SOCKET = '/conflux/ws'

/** Tells this page's nodes of a new login, and closes its background nodes. */
const stopAll = async (login = '') => {
  jobs().logouts = (jobs().logouts ?? 0) + 1
  for (const job of jobs()) job.end()
  for (const handleLogin of [...(jobs().onLogout ?? [])]) handleLogin(login)
  await Promise.all([...jobs()].map((job) => job.closed))
}

/**
 * Begins a new login, and hides what is stored from its user. Returns its id, and when the hiding
 * is done.
 */
const endLogin = () => {
  const ended = readLogin()
  // Ids grow even if the clock is set back.
  const id = `${Math.max(Date.now(), parseInt(ended.id) + 1 || 0)}-${drawSecret()}`
  try {
    beginLogin(id)
  } catch (error) {
    console.warn(
      `conflux: localStorage cannot store the logout (${error}): only tabs that have loaded \`conflux-wasm/background\` learn of it`,
    )
  }
  const hidden = Promise.all([endJournals(ended), endUploads(ended), clearCopies()]).catch(
    (error) => {
      throw fail(
        'STORAGE_FAILED',
        `the user's data in IndexedDB cannot be hidden from the next user (${error}): call logout() again`,
      )
    },
  )
  return { id, hidden }
}

/** With cookies blocked, and outside of pages, nothing is stored. */
const hasStorage = () => {
  try {
    return Boolean(globalThis.localStorage) && typeof indexedDB !== 'undefined'
  } catch {
    return false
  }
}

/**
 * Tabs share their cookies, so a logout concerns all of them.
 * @type {BroadcastChannel | undefined}
 */
let tabs
try {
  if (globalThis.document) {
    tabs = new BroadcastChannel('conflux:logout')
    tabs.onmessage = ({ data }) => stopAll(data)
    // Tests with a simulated DOM must be able to exit.
    Object(tabs).unref?.()
  }
} catch {
  // With cookies blocked, tabs share no login.
}

/** @type {typeof api.logout} */
export const logout = async () => {
  const { id, hidden } = hasStorage() ? endLogin() : { id: '', hidden: undefined }
  tabs?.postMessage(id)
  await Promise.all([stopAll(id), hidden])
}

/** @type {typeof api.closeInBackground} */
export const closeInBackground = async (node, options) => {
  const [, release] = acquire(() => node, options)
  await release()
}

/** @type {typeof api.pendingInBackground} */
export const pendingInBackground = () => {
  const contexts = [...jobs()].flatMap(({ isResend, node }) => (!isResend && contextOf(node)) || [])
  const performs = contexts.reduce((sum, { tickets }) => sum + tickets.performs.size, 0)
  const uploading = new Set([
    ...contexts.flatMap((it) => it.host.uploads ?? []),
    ...(jobs().uploading ?? []),
  ])
  return [...uploading].reduce((sum, { size }) => sum + size, performs)
}

/** @type {(name: string, expected: string, value: unknown) => Error} */
const badArgument = (name, expected, value) =>
  fail('INVALID_ARGUMENT', `\`${name}\` must be ${expected}, and is ${describe(value)}`)

/**
 * Returns the `offline` value of the nodes that have stored this owner's performs.
 * @param {Partial<api.Owner>} owner
 */
const offlineOf = ({ user, offline }) => {
  if (offline !== undefined && typeof offline !== 'boolean')
    throw badArgument('offline', 'true or false', offline)
  if (offline && user !== undefined && typeof user !== 'string')
    throw badArgument('user', "the token's `sub`", user)
  if (offline) return offline
  // `offline: true` stores its queues under the name "true".
  if (typeof user !== 'string' || ['', 'true'].includes(user))
    throw badArgument('user', 'the user name passed as `offline`', user)
  return user
}

/** @type {typeof api.listUnsent} */
export const listUnsent = async (conflux, owner) => {
  const { url = SERVER_SOCKET, user } = owner ?? {}
  if (typeof conflux !== 'function')
    throw badArgument('conflux', 'the default export of conflux-wasm', conflux)
  if (typeof url !== 'string') throw badArgument('url', "the relay's URL", url)
  const offline = offlineOf(owner)
  if (!globalThis.indexedDB?.databases)
    throw fail('UNSUPPORTED', 'listing unsent work needs a browser with indexedDB.databases()')
  // Only the core can decode a queue.
  const decoder = conflux({
    id: 'decoder',
    clusterSize: 1,
    channel: { name: 'memory', channel: `${Math.random()}` },
    methods: {},
    reduce: () => null,
  })
  try {
    const { core } = /** @type {Context} */ (contextOf(decoder))
    return await countUnsent(core, { url: socketUrl(url), user, offline })
  } catch (error) {
    throw fail('STORAGE_FAILED', `the offline queues cannot be read (${error})`)
  } finally {
    await decoder.close()
  }
}

/**
 * Waits for a node's uploads, which go on after the time limit.
 * @param {unknown} node
 * @param {{ timeout?: number }} options
 */
const uploaded = (node, { timeout = 30_000 }) =>
  new Promise((resolve) => {
    const timer = setTimeout(resolve, Math.min(timeout, MAX_TIMEOUT))
    const idle = hostOf(node)?.uploads?.idle()
    Promise.resolve(idle).then(() => resolve(clearTimeout(timer)))
  })

/** @type {typeof api.sendUnsent} */
export const sendUnsent = async (conflux, settings) => {
  const { logouts } = jobs()
  if (typeof settings?.open !== 'function')
    throw badArgument('open', "a function that creates a room's node", settings?.open)
  const [unsent, offline] = [await listUnsent(conflux, settings), offlineOf(settings)]
  const relay = socketUrl(settings.url ?? SERVER_SOCKET)
  for (const { room } of unsent) {
    const resends = [...jobs()].filter(({ isResend, node }) => isResend && node.room === room)
    await Promise.all(resends.map((job) => (job.end(), job.closed)))
    if (logouts !== jobs().logouts) break
    // An open node sends its room's other journals too.
    const database = queueName(relay, room, offline)
    if ([...(jobs().journals ?? [])].some((journals) => journals.database === database)) continue
    const [node, release] = acquire(() => settings.open(room), settings)
    const { options, journals } = contextOf(node) ?? {}
    const { url, room: opened } = options?.channel ?? {}
    if (options?.offline !== offline || url !== relay || opened !== room) {
      await node?.close?.()
      throw fail(
        'INVALID_ARGUMENT',
        `\`open\` must return a node of the room ${describe(room)} at \`url\`, with \`offline: ${describe(offline)}\``,
      )
    }
    if (offline === true) journals?.user.pin(settings.user)
    await Promise.all([release(), uploaded(node, settings)])
  }
  return listUnsent(conflux, settings)
}
