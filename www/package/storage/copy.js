// A copy of a room's log in the browser, with which a page shows the last state before it is
// connected. It is labelled with its owner, and shown only to that user and until the next logout.
import { ENDED, readLogin } from '../common/login.js'
import { requestLock } from '../common/weblock.js'
import { IndexedDbRecords } from './indexeddb.js'

/** @import { PlainOptions } from '../common/options.js' */
/** @import { Core } from '../types/asks.js' */
/** @import { Journals } from './journals.js' */

export const COPY_PREFIX = 'conflux:room:'

/**
 * How long a guest that is connected waits for the copy of its room, in ms. The relay has
 * everything, too.
 */
const LONGEST_READ = 1_000

/**
 * Empties a copy. Deleting its database would stop the open nodes.
 * @param {string} name
 */
export const clearCopy = (name) => {
  const records = new IndexedDbRecords(name, 'strict')
  return records.clear().finally(() => records.close())
}

/** Of all pages of the room one writes: the one that has the lock. */
export class RoomCopy {
  #storage
  #core
  /**
   * Gives the lock back, once this page has it.
   * @type {(() => void) | undefined}
   */
  #release
  #end = new AbortController()
  #written = Promise.resolve()
  #journals
  /**
   * The label under which this page has begun the stored copy.
   * @type {string | undefined}
   */
  #label

  /**
   * @param {PlainOptions} options
   * @param {Core} core
   * @param {() => boolean | undefined} isConnected
   * @param {Journals} [journals]
   */
  constructor({ channel: { url, room }, durability }, core, isConnected, journals) {
    const name = `${COPY_PREFIX}${url}:${room}`
    this.#journals = journals
    this.#core = core
    this.#storage = new IndexedDbRecords(name, durability ?? 'relaxed', () => {
      // Another page deletes the copy, because its user has logged out.
      this.#storage.close()
      this.close()
      core.broken('DESTROYED', 'the copy of this room was deleted in another tab: reload the page')
    })
    this.#begin(name, isConnected)
  }

  /**
   * @param {string} name
   * @param {() => boolean | undefined} isConnected
   */
  async #begin(name, isConnected) {
    // Without the queued performs, a field would show older text, and the next keystroke would
    // overwrite theirs.
    if (this.#journals?.database) await this.#journals.opened
    const { signal } = this.#end
    /** @type {ReturnType<typeof setInterval> | undefined} */
    let look
    /** @type {Promise<void>} */
    const late = new Promise((resolve) => {
      look = setInterval(() => (signal.aborted || isConnected()) && resolve(), LONGEST_READ)
    })
    // What cannot be read is of no use, and the relay has it.
    const file = await Promise.race([
      this.#storage.read((label) => this.#mayShow(label)).catch(() => undefined),
      late,
    ])
    clearInterval(look)
    this.#core.restored(/** @type {Uint8Array | undefined} */ (file))
    /** @returns {Promise<void>} */
    const hold = () =>
      new Promise((resolve) => {
        this.#release = resolve
        // The second call says that this page may write.
        this.#core.restored()
      })
    requestLock(name, { signal }, hold).catch(() => {})
  }

  /** @param {string | undefined} label */
  #mayShow(label) {
    const user = this.#journals?.user
    // An earlier release's copy has no label.
    if (!label || !user) return readLogin().id === ''
    const stamp = JSON.parse(label)
    return stamp.login === user.stamp.login && user.owns(stamp, true)
  }

  /**
   * Writes a record. With `begins` it replaces all others.
   * @param {number} _seq
   * @param {boolean} begins
   * @param {Uint8Array} bytes
   */
  write(_seq, begins, bytes) {
    const stamp = this.#journals?.user.stamp
    if (begins) this.#label = stamp && JSON.stringify(stamp)
    const label = this.#label
    // After a logout nothing is added to the copy until the next user's replaces it.
    if (
      !this.#release ||
      stamp?.login === ENDED ||
      (label && JSON.parse(label).login !== stamp?.login)
    )
      return
    // After a write that failed there would be a gap, so the next one that counts begins anew.
    this.#written = begins
      ? this.#written.catch(() => {}).then(() => this.#storage.replace(bytes, label))
      : this.#written.then(() => this.#storage.append(bytes))
    this.#written.catch(() => {})
  }

  /**
   * The relay has refused this user, who must not see the room any more.
   * @param {boolean} [isDeleted] Nobody must.
   */
  refuse(isDeleted) {
    this.#core.forget()
    const clear = async () =>
      (isDeleted || (await this.#storage.read((label) => this.#mayShow(label)))) &&
      this.#storage.clear()
    this.#written = this.#written.catch(() => {}).then(clear)
    this.#written.catch(() => {})
  }

  /** Writes nothing more, because the user has logged out. */
  stop() {
    this.#end.abort()
    this.#release?.()
    this.#release = undefined
    return this.#written.catch(() => {})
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

  /**
   * Deletes the copy. Other pages of the room end, because the next user of this browser must not
   * see it.
   */
  async remove() {
    await this.#storage.remove()
  }
}
