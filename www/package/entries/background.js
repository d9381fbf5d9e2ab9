// The entry `conflux-wasm/background`: work that belongs to documents that are no longer open.
import { relayUrl } from '../common/address.js'
import { drawSecret } from '../common/channel.js'
import { fail } from '../common/errors.js'
import { jobs } from '../common/finishing.js'
import { contextOf, hostOf } from '../common/host-of.js'
import { beginLogin, readLogin, readNames } from '../common/login.js'
import { describe } from '../common/options.js'
import { MAX_TIMEOUT, acquire } from '../common/release.js'
import { isShared } from '../common/source.js'
import { clearCopies } from '../storage/copy.js'
import { restampEntries } from '../storage/journals/rejections.js'
import { endLogin, listWork, restampWork, storedRelays } from '../storage/journals/unsent.js'
import { User } from '../storage/journals/user.js'

/** @import { Context } from '../api/context.js' */
/** @import { Stamp } from '../storage/journals/ownership.js' */
/** @import * as api from '../types/background.js' */

/** The socket of `channel: { room }`. */
const SERVER_SOCKET = '/conflux/ws'

/** @param {string} url A relay's, which may also begin with `http`. */
const socketUrl = (url) => relayUrl(url).replace(/^http/, 'ws')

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
const beginNextLogin = () => {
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
  const endWork = async () => {
    for (const url of new Set([...Object.keys(ended.users), ...(await storedRelays())]))
      await endLogin(url, { ...ended, names: readNames(url) })
  }
  if (typeof indexedDB === 'undefined') return { id }
  const hidden = Promise.all([endWork(), clearCopies()]).catch((error) => {
    throw fail(
      'STORAGE_FAILED',
      `the user's data in IndexedDB cannot be hidden from the next user (${error}): call logout() again`,
    )
  })
  return { id, hidden }
}

/** With cookies blocked, and outside of pages, nothing is stored. */
const hasStorage = () => {
  try {
    return Boolean(globalThis.document && localStorage)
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
  const { id, hidden } = hasStorage()
    ? beginNextLogin()
    : { id: globalThis.document ? `${Date.now()}` : '' }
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
 * Counts a user's stored performs and unsent files in each room of a relay.
 * @type {(core: Context['core'], url: string, name?: string) => Promise<api.Unsent[]>}
 */
const countUnsent = async (core, url, name) => {
  // An app without tokens has never named a user.
  const hasTokens = name !== undefined || url in readLogin().users
  const user = new User({ offline: name, channel: { url, token: hasTokens } })
  /** @type {Map<string, number>} */
  const counts = new Map()
  for (const { room, count } of await listWork(core, url, ({ stamp }) => user.owns(stamp)))
    counts.set(room, (counts.get(room) ?? 0) + count)
  return [...counts.keys()].sort().map((room) => ({ room, pending: counts.get(room) ?? 0 }))
}

/** @type {typeof api.listUnsent} */
export const listUnsent = async (conflux, owner) => {
  const { url = SERVER_SOCKET, user } = owner ?? {}
  if (typeof conflux !== 'function')
    throw badArgument('conflux', 'the default export of conflux-wasm', conflux)
  if (typeof url !== 'string') throw badArgument('url', "the relay's URL", url)
  if (user !== undefined && typeof user !== 'string') throw badArgument('user', "a user's id", user)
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
    return await countUnsent(core, socketUrl(url), user)
  } catch (error) {
    throw fail('STORAGE_FAILED', `the unsent work cannot be read (${error})`)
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
    throw badArgument('open', 'a function that opens a room', settings?.open)
  const unsent = await listUnsent(conflux, settings)
  const relay = socketUrl(settings.url ?? SERVER_SOCKET)
  for (const { room } of unsent) {
    const resends = [...jobs()].filter(({ isResend, node }) => isResend && node.room === room)
    await Promise.all(resends.map((job) => (job.end(), job.closed)))
    if (logouts !== jobs().logouts) break
    // An open node sends its room's other journals too.
    const open = [...(jobs().journals ?? [])]
    if (open.some(({ set }) => set.database && set.url === relay && set.room === room)) continue
    const [node, release] = acquire(() => settings.open(room), settings)
    const { journals } = contextOf(node) ?? {}
    if (!journals?.database || journals.set.url !== relay || journals.set.room !== room) {
      await node?.close?.()
      throw fail(
        'INVALID_ARGUMENT',
        `\`open\` must open the room ${describe(room)} at \`url\`, with the default \`storage\``,
      )
    }
    const { user: name } = settings
    if (name) journals.user.handle({ type: 'presume', subject: readNames(relay).get(name) ?? name })
    await Promise.all([release(), uploaded(node, settings)])
  }
  return listUnsent(conflux, settings)
}

/** @type {typeof api.adoptUnsent} */
export const adoptUnsent = async (source, from) => {
  if (typeof from !== 'string' && typeof from !== 'function')
    throw badArgument('from', "a user's id, or a function that tests an id", from)
  const context = contextOf(isShared(source) ? await source.loaded() : source)
  if (context?.options.kind !== 'room')
    throw badArgument('source', 'the result of createShared() or conflux() for a room', source)
  // Only the server can say who has logged in, and the connection may still be the guest's.
  context.node.reconnect()
  await undefined
  await context.catchUp()
  if (!context.journals?.database) return
  const { user, set } = context.journals
  const { stamp: mine } = user
  /** @param {Partial<Stamp>} stamp */
  const change = (stamp) => {
    const author = user.authorOf(stamp) ?? ''
    const isChosen = typeof from === 'string' ? author === from : from(author)
    return Boolean(isChosen) && !user.owns(stamp) && mine
  }
  try {
    await restampWork(set.url, change)
    restampEntries(set.url, change)
  } catch (cause) {
    const message = `the unsent work cannot be adopted (${cause}): call adoptUnsent() again`
    throw Object.assign(fail('STORAGE_FAILED', message), { cause })
  }
  for (const journals of jobs().journals ?? []) {
    journals.reopen()
    journals.refreshStatus()
  }
  await context.journals.opened
}
