// Reads a room's files: from the cache if the relay still has them, or else from the relay.
import { fail } from '../common/errors.js'
import { ENDED } from '../common/login.js'
import { idOf } from './content.js'
import { createQueue, orAbort } from './waiting.js'

/** @import { FileStore } from '../storage/filestore.js' */
/** @import { User } from '../storage/journals/user.js' */
/** @import { RelayFiles } from './relayfiles.js' */

/** How long a cached file waits for the relay to say that it was removed, in ms. */
const LONGEST_CHECK = 3_000
/**
 * How long a file must stay removed, in ms. If a user adds it again, their perform can arrive just
 * before the upload begins.
 */
const GRACE = 1_500

/** More downloads at once would only delay each other, and the room's actions. */
const inTurn = createQueue(3)

export class Downloads {
  #relay
  #store
  #place
  #user
  #maxBytes
  /**
   * The last `get` of each file, which the next one waits for.
   * @type {Map<string, Promise<unknown>>}
   */
  #last = new Map()

  /**
   * @param {{ relay: RelayFiles, store: FileStore, place: string, user?: User }} room
   * @param {number} maxBytes The limit for the downloads of all rooms in the store.
   */
  constructor({ relay, store, place, user }, maxBytes) {
    this.#relay = relay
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
  async #readCached(id) {
    const [found] = await this.#store.list(this.#keyOf(id))
    const [user, stamp] = [this.#user, found?.about.stamp]
    if (!found || (user && !(stamp?.login === user.stamp.login && user.owns(stamp, true))))
      return undefined
    const bytes = await this.#store.read(found.key)
    this.#store.write({ ...found, about: { ...found.about, used: Date.now() } }).catch(() => {})
    return bytes
  }

  /**
   * Caches a file in place of those that were not used for the longest time. Never rejects.
   * @type {(id: string, bytes: Uint8Array) => Promise<void>}
   */
  async keep(id, bytes) {
    let free = this.#maxBytes - bytes.length
    if (free < 0) return
    try {
      const all = await this.#store.list(['cached'])
      const evicted = all
        .sort((a, b) => (b.about.used ?? 0) - (a.about.used ?? 0))
        .filter(({ about }) => (free -= about.size) < 0)
      const about = { type: '', size: bytes.length, used: Date.now(), stamp: this.#user?.stamp }
      if (about.stamp?.login === ENDED) return
      const changes = evicted.map(({ key }) => ({ key }))
      await this.#store.write(...changes, { key: this.#keyOf(id), about, bytes })
    } catch {
      // The relay has the file.
    }
  }

  /** @param {string} id */
  forget(id) {
    return this.#store.write({ key: this.#keyOf(id) }).catch(() => {})
  }

  /**
   * Rejects if the relay refuses a cached file, which is then deleted.
   * @type {(id: string, signal: AbortSignal) => Promise<void>}
   */
  async #check(id, signal) {
    await this.#relay.reachable(signal)
    const call = { signal, headers: { range: 'bytes=0-0' }, patience: LONGEST_CHECK }
    await this.#relay.request(id, call).catch(async (error) => {
      if (error?.isTemporary) return
      if (!signal.aborted) await this.forget(id)
      throw error
    })
  }

  /**
   * Continues after the `parts` that an earlier attempt has received.
   * @type {(id: string, parts: Uint8Array[], signal: AbortSignal) => Promise<Uint8Array>}
   */
  async #download(id, parts, signal) {
    const offset = parts.reduce((sum, part) => sum + part.length, 0)
    const headers = offset > 0 ? { range: `bytes=${offset}-` } : undefined
    const bytes = await inTurn(signal, () => this.#relay.request(id, { signal, headers, parts }))
    if ((await idOf(bytes)) !== id)
      throw fail('RELAY', `the download of the file ${id} does not match its hash: check the proxy`)
    signal.throwIfAborted()
    await this.keep(id, bytes)
    return bytes
  }

  /**
   * @param {string} id
   * @param {() => Promise<Uint8Array | undefined>} readUnsent
   * @param {{ signal: AbortSignal, stopped: AbortSignal }} signals `stopped` is the node's.
   */
  async #wait(id, readUnsent, { signal, stopped }) {
    /** @type {Uint8Array[]} */
    const parts = []
    const retry = this.#relay.backoff('downloaded', signal)
    for (let removedAt = Infinity; ;) {
      try {
        const unsent = await readUnsent()
        if (unsent) return unsent
        const cached = await this.#readCached(id).catch(() => undefined)
        if (cached && this.#relay.isReachable) await this.#check(id, signal)
        else if (cached) this.#check(id, stopped).catch(() => {})
        if (cached) return cached
        if (this.#relay.isReachable) return await this.#download(id, parts, signal)
        await retry()
      } catch (/** @type {any} */ error) {
        removedAt = error?.code === 'NOT_FOUND' ? Math.min(removedAt, performance.now()) : Infinity
        const mayCome = removedAt < Infinity && performance.now() < removedAt + GRACE
        if (!error?.isTemporary && !mayCome) throw error
        await retry(error)
      }
    }
  }

  /**
   * Waits until the file is there. Calls for one file take turns, so it is downloaded once.
   * @param {string} id
   * @param {() => Promise<Uint8Array | undefined>} readUnsent
   * @param {{ signal: AbortSignal, stopped: AbortSignal }} signals
   */
  get(id, readUnsent, signals) {
    const earlier = this.#last.get(id) ?? Promise.resolve()
    const result = earlier.then(() => this.#wait(id, readUnsent, signals))
    /** @type {Promise<unknown>} */
    const last = result
      .catch(() => {})
      .then(() => this.#last.get(id) === last && this.#last.delete(id))
    this.#last.set(id, last)
    return orAbort(result, signals.signal)
  }
}
