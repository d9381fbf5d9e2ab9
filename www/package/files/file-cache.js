// A room's downloaded files. The caches of all rooms in a store share one limit.
import { ENDED } from '../common/login.js'
import { batched } from './waiting.js'

/** @import { FileChange, FileStore } from '../storage/file-database.js' */
/** @import { User } from '../storage/journals/user.js' */

/**
 * Listing a store is slow, so a page lists it again only when it is full, or after writing this share
 * of the limit, because other tabs write too. An eviction frees the same share.
 */
const SLACK = 0.1

/**
 * The size of each store's downloads when it was last listed, and how much this page has added.
 * @type {WeakMap<FileStore, { listed: number, added: number }>}
 */
const sizes = new WeakMap()

/** @param {FileChange[]} files */
const sizeOf = (files) => files.reduce((sum, { about }) => sum + (about?.size ?? 0), 0)

export class FileCache {
  #store
  #place
  #user
  #maxBytes

  /**
   * @param {{ store: FileStore, place: string, user?: User }} room
   * @param {number} maxBytes
   */
  constructor({ store, place, user }, maxBytes) {
    this.#store = store
    this.#place = place
    this.#user = user
    this.#maxBytes = maxBytes
  }

  /** @param {string} id */
  #keyOf(id) {
    return ['cached', this.#place, id]
  }

  /**
   * Like a room's copy, a download is shown only to its user, and until the next logout.
   * @param {string} id
   */
  async read(id) {
    try {
      const [found] = await this.#store.list(this.#keyOf(id))
      const [user, stamp] = [this.#user, found?.about.stamp]
      if (
        !found ||
        (user && (stamp?.login !== user.stamp.login || user.isAway || !user.owns(stamp)))
      )
        return undefined
      const bytes = await this.#store.read(found.key)
      this.#write({ key: found.key, about: { ...found.about, used: Date.now() } })
      return bytes
    } catch {
      return undefined
    }
  }

  /**
   * Caches a file in place of those that were not used for the longest time. Never rejects.
   * @type {(id: string, bytes: Uint8Array) => Promise<void>}
   */
  async keep(id, bytes) {
    if (bytes.length > this.#maxBytes) return
    const about = { type: '', size: bytes.length, used: Date.now(), stamp: this.#user?.stamp }
    await this.#write({ key: this.#keyOf(id), about, bytes })
  }

  /** @param {string} id */
  forget(id) {
    return this.#write({ key: this.#keyOf(id) })
  }

  /** @type {(change: FileChange) => Promise<void>} */
  #write = batched(async (changes) => {
    try {
      const added = changes.filter(({ bytes }) => bytes)
      const evicted = added.length > 0 ? await this.#makeRoom(added) : []
      // A logout has deleted the downloads meanwhile.
      const login = this.#user?.stamp.login
      const current = changes.filter(
        ({ about }) => !about || (login !== ENDED && about.stamp?.login === login),
      )
      await this.#store.write(...current, ...evicted.map(({ key }) => ({ key })))
    } catch {
      // The relay has the files. But a full disk must not keep one that was withdrawn.
      await this.#store.write(...changes.filter(({ about }) => !about)).catch(() => {})
    }
  })

  /**
   * Returns the files to evict, so that the others fit.
   * @param {FileChange[]} added
   */
  async #makeRoom(added) {
    const limit = this.#maxBytes
    const size = sizes.get(this.#store) ?? { listed: Infinity, added: 0 }
    size.added += sizeOf(added)
    if (size.listed + size.added <= limit && size.added <= SLACK * limit) return []

    const keys = new Set(added.map(({ key }) => String(key)))
    const others = (await this.#store.list(['cached'])).filter(({ key }) => !keys.has(String(key)))
    const all = [...added, ...others].sort((a, b) => (b.about?.used ?? 0) - (a.about?.used ?? 0))
    const target = sizeOf(all) > limit ? (1 - SLACK) * limit : limit
    let total = 0
    const evicted = all.filter((file, at) => (total += sizeOf([file])) > target && at > 0)
    sizes.set(this.#store, { listed: total - sizeOf(evicted), added: 0 })
    return evicted
  }
}
