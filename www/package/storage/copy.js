// A copy of a room's log in the browser, with which a page shows the last state before it is connected.
import { requestLock } from '../common/weblock.js'
import { IndexedDbRecords } from './indexeddb.js'

/** @import { Core } from '../types/asks.js' */
/** @typedef {Promise<{ secret: Promise<string> }>} Offline The node's offline queue, which is open once it has a secret. */

/** How long a guest that is connected waits for the copy of its room, in ms. The relay has everything, too. */
const LONGEST_READ = 1_000

/** Of all pages of the room one writes: the one that has the lock. */
export class RoomCopy {
  #storage
  #core
  /** Gives the lock back, once this page has it. @type {(() => void) | undefined} */
  #release
  #end = new AbortController()
  #written = Promise.resolve()

  /**
   * @param {{ channel: { url: string, room: string }, durability?: 'strict' | 'relaxed' }} options
   * @param {Core} core
   * @param {() => boolean} isConnected
   * @param {Offline} [offline]
   */
  constructor({ channel: { url, room }, durability }, core, isConnected, offline) {
    const name = `conflux:room:${url}:${room}`
    this.#core = core
    this.#storage = new IndexedDbRecords(name, durability ?? 'relaxed', () => {
      // Another page deletes the copy, because its user has logged out.
      this.#storage.close()
      this.close()
      core.broken('DESTROYED', 'the copy of this room was deleted in another tab: reload the page')
    })
    this.#begin(name, isConnected, offline)
  }

  /** @param {string} name @param {() => boolean} isConnected @param {Offline} [offline] */
  async #begin(name, isConnected, offline) {
    // Without the queued performs, a field would show older text, and the next keystroke would overwrite theirs.
    await offline?.then(({ secret }) => secret).catch(() => {})
    const { signal } = this.#end
    /** @type {ReturnType<typeof setInterval> | undefined} */
    let look
    const late = new Promise((/** @type {(value?: undefined) => void} */ resolve) => {
      look = setInterval(() => (signal.aborted || isConnected()) && resolve(), LONGEST_READ)
    })
    // What cannot be read is of no use, and the relay has it.
    const file = await Promise.race([this.#storage.read().catch(() => undefined), late])
    clearInterval(look)
    this.#core.restored(file)
    const hold = () =>
      new Promise((/** @type {(value?: undefined) => void} */ resolve) => {
        this.#release = resolve
        // The second call says that this page may write.
        this.#core.restored()
      })
    requestLock(name, { signal }, hold).catch(() => {})
  }

  /**
   * Writes a record. With `begins` it replaces all others.
   * @param {number} _seq
   * @param {boolean} begins
   * @param {Uint8Array} bytes
   */
  write(_seq, begins, bytes) {
    if (!this.#release) return
    // After a write that failed there would be a gap, so the next one that counts begins anew.
    this.#written = begins
      ? this.#written.catch(() => {}).then(() => this.#storage.replace(bytes))
      : this.#written.then(() => this.#storage.append(bytes))
    this.#written.catch(() => {})
  }

  async close() {
    this.#end.abort()
    // The last write holds up to a second of actions, which the next page may need offline.
    await new Promise((resolve) => {
      this.#written.then(resolve, resolve)
      setTimeout(resolve, LONGEST_READ)
    })
    this.#release?.()
    // A write that failed is not tried again: it would bring back what is deleted.
    this.#storage.close()
  }

  /** Deletes the copy. Other pages of the room end, because the next user of this browser must not see it. */
  async remove() {
    await this.#storage.remove()
  }
}
