// What a browser remembers of a document or store in each room or cluster, in IndexedDB.
import { jobs } from '../../common/finishing.js'
import { hostOf } from '../../common/host-of.js'
import { presumeUser, readLogin } from '../../common/login.js'

/** @import { AnyNode, Conflux } from '../../api/context.js' */
/** @import { BrowserStorage, NodeHost } from '../../api/host.js' */
/** @import { Stamp } from '../../storage/journals/ownership.js' */
/** @import { Slices } from '../data/values.js' */
/** @import { Model } from '../node/node-options.js' */
/**
 * @typedef {{ owner: Partial<Stamp>, values: Slices, initial?: string[], sent?: Slices, won?: string[] }} Copy
 *   See saved-copies.js. `initial` names the values that were a store's initial state.
 */
/**
 * @typedef {object} Stored
 * @property {string[]} parts The names of the store's shared parts.
 * @property {{ url: string, room: string }} [room] Set if the browser keeps a cached copy
 *   of the room.
 * @property {{ owner: Partial<Stamp>, name: string, source: string }[]} loads The paths that a user
 *   has loaded on this device. Since that load, the app's own storage has only mirrored the shared
 *   data.
 * @property {Copy[]} copies
 * @property {boolean} [tracksInitial] Absent if the record was created by an earlier release, which
 *   did not list the initial state in `loads`.
 */

const DATABASE = 'conflux:stores'

/** @param {Model} model */
const namesOf = ({ parts }) => parts.map(({ name }) => name)

/** @param {NodeHost} host */
const roomOf = ({ options: { channel, storage } }) =>
  storage === 'indexeddb' && channel.url && channel.room
    ? { url: channel.url, room: channel.room }
    : undefined

/** @param {NodeHost} host */
const keyOf = ({ options: { channel, cluster } }) =>
  JSON.stringify([channel?.url, channel?.room, cluster])

/** @param {BrowserStorage | undefined} platform */
const open = (platform) =>
  platform?.missing() || platform?.isDenied?.() ? undefined : platform?.database?.(DATABASE)

export class DeviceRecord {
  #host
  #database
  /** @type {Promise<unknown>} */
  #lastUpdate = Promise.resolve()
  /** @type {Stored} */
  stored
  /**
   * Set until the record has been read. Never rejects: if storage fails, so will the next write.
   * @type {Promise<void> | undefined}
   */
  reading

  /**
   * @param {AnyNode} node
   * @param {Model} model
   */
  constructor(node, model) {
    const host = (this.#host = /** @type {NodeHost} */ (hostOf(node)))
    const fields = { parts: namesOf(model), room: roomOf(host) }
    this.stored = { ...fields, loads: [], copies: [], tracksInitial: true }
    const isNeeded = fields.room || model.parts.some(({ isSynced }) => isSynced)
    this.#database = isNeeded ? open(host.platform) : undefined
    this.reading = this.update((stored) => ({ ...stored, ...fields }))
      ?.catch(() => {})
      .then(() => void (this.reading = undefined))
  }

  /** @returns {Partial<Stamp>} */
  get owner() {
    return this.#host.journals?.user.stamp ?? {}
  }

  /** @param {{ owner: Partial<Stamp> }} entry */
  isMine = ({ owner }) => this.#host.journals?.user.owns(owner) ?? owner.login === undefined

  /**
   * Changes the record in memory at once, and in IndexedDB atomically, because other tabs change it
   * too.
   * @param {(stored: Stored) => Stored} change
   * @returns {Promise<void> | undefined} Nothing if there is no storage.
   */
  update(change) {
    const [database, known] = [this.#database, this.stored]
    this.stored = change(known)
    if (!database) return undefined
    const key = keyOf(this.#host)
    // An update reads before it writes, so it must wait for the previous one.
    const updating = this.#lastUpdate.then(() =>
      database.update([key], (all) => (all[key] = change(all[key] ?? known))),
    )
    this.#lastUpdate = updating.catch(() => {})
    return updating.then((stored) => {
      if (this.reading) this.stored = stored
    })
  }

  close() {
    this.#lastUpdate.then(() => this.#database?.close())
  }
}

/**
 * Cleans up storage when a store logs out. The store's nodes finish as the old user, and the cached
 * copies of its rooms are removed, including the rooms of earlier visits. Never rejects.
 * @type {(conflux: Conflux, nodes: AnyNode[], model: Model) => Promise<void>}
 */
export const leaveRooms = async (conflux, nodes, model) => {
  const hosts = nodes.flatMap((node) => hostOf(node) ?? [])
  /** @type {BrowserStorage} */
  const platform = hosts[0]?.platform ?? Reflect.get(conflux, Symbol.for('conflux.platform'))
  const database = open(platform)
  if (!database) return
  const login = readLogin()
  /** @param {Stored['room']} room */
  const leave = async (room) => {
    if (!room) return
    presumeUser(room.url)
    for (const job of jobs()) if (job.isResend && job.node.room === room.room) job.end()
    await platform.leaveRoom?.(room, login)
  }
  /** @param {NodeHost} host */
  const leaveOpen = async (host) => roomOf(host) && host.logOut(() => leave(roomOf(host)))
  const leaveEarlier = async () => {
    const [keys, records] = await database.read(['keys', 'values'])
    for (const [i, key] of keys.entries()) {
      // Another version of the app may have shared other parts as well.
      if (!namesOf(model).some((name) => records[i].parts.includes(name))) continue
      if (!hosts.some((host) => keyOf(host) === key)) await leave(records[i].room)
      // The logout resets the app's storage, so what it loads next is not from this room.
      await database.update([key], (all) => void (all[key] &&= { ...all[key], loads: [] }))
    }
  }
  try {
    await Promise.all([...hosts.map(leaveOpen), leaveEarlier()])
  } catch (error) {
    console.warn(`conflux: the logout cannot clear the cached rooms (${error}) (STORAGE_FAILED)`)
  } finally {
    database.close()
  }
}
