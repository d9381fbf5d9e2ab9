// A copy of a room's log in the browser, with which a page shows the last state before it is
// connected. It is labelled with its owner, and shown only to that user and until the next logout.
import { ENDED, readLogin } from '../common/login.js'
import { listen } from '../common/listen.js'
import { requestLock } from '../common/web-lock.js'
import { databaseNames } from './database.js'
import { clearCached, clearFiles } from './file-database.js'
import { IndexedDbRecords } from './indexeddb.js'

/** @import { PlainOptions } from '../common/options.js' */
/** @import { CoreNode } from '../types/asks.js' */
/** @import { Journals } from './journals/journals.js' */

export const COPY_PREFIX = 'conflux:room:'

/**
 * How long a guest that is connected waits for the copy of its room, in ms. The relay has
 * everything, too.
 */
const LONGEST_READ = 1_000

/**
 * Empties a copy and its downloads. Deleting its database would stop the open nodes.
 * @param {string} name
 */
export const clearCopy = (name) => {
  const records = new IndexedDbRecords(name, 'strict')
  return Promise.all([records.clear().finally(() => records.close()), clearCached(name)])
}

/** Empties the copies of all rooms, and deletes all downloads. */
export const clearCopies = async () => {
  await Promise.all((await databaseNames(COPY_PREFIX)).map((rest) => clearCopy(COPY_PREFIX + rest)))
  await clearCached()
}

/**
 * Of all pages of the room one writes: the one that has the lock. A page takes it from the others
 * when it opens or is shown, because they may be frozen, and most browsers do not tell them.
 */
export class RoomCopy {
  #storage
  #core
  /**
   * Gives the lock back, once this page has it.
   * @type {(() => void) | undefined}
   */
  #release
  /** Cancels the request that waits for the lock. */
  #request = new AbortController()
  /** @type {'reading' | 'read' | 'stopped'} */
  #state = 'reading'
  #mayWrite = false
  #node
  #unlisten = () => {}
  #written = Promise.resolve()
  #journals
  /**
   * The label under which this page has begun the stored copy.
   * @type {string | undefined}
   */
  #label

  /**
   * @param {PlainOptions} options
   * @param {CoreNode} core
   * @param {{ isConnected(): boolean | undefined, catchUp(): Promise<boolean> }} node
   * @param {Journals} [journals]
   */
  constructor({ channel: { url, room }, durability }, core, node, journals) {
    const name = `${COPY_PREFIX}${url}:${room}`
    this.name = name
    this.#node = node
    this.#journals = journals
    this.#core = core
    this.#storage = new IndexedDbRecords(name, durability ?? 'relaxed', () => {
      // Another page deletes the copy, because its user has logged out.
      this.#storage.close()
      this.close()
      core.broken('DESTROYED', 'the copy of this room was deleted in another tab: reload the page')
    })
    this.#begin()
  }

  async #begin() {
    // Without the queued performs, a field would show older text, and the next keystroke would
    // overwrite theirs.
    if (this.#journals?.database) await this.#journals.opened
    /** @type {ReturnType<typeof setInterval> | undefined} */
    let look
    /** @type {Promise<void>} */
    const late = new Promise((resolve) => {
      look = setInterval(
        () => (this.#state === 'stopped' || this.#node.isConnected()) && resolve(),
        LONGEST_READ,
      )
    })
    // What cannot be read is of no use, and the relay has it.
    const file = await Promise.race([this.read().catch(() => undefined), late])
    clearInterval(look)
    this.#core.restored(/** @type {Uint8Array | undefined} */ (file))
    if (this.#state === 'stopped') return
    this.#state = 'read'
    this.#unlisten = listen([
      [document, 'visibilitychange', () => this.#acquire()],
      [document, 'freeze', () => this.#unlock()],
      [document, 'resume', () => this.#acquire()],
    ])
    this.#lock('ifAvailable')
  }

  /** The stored copy, if it is this user's. */
  read() {
    return this.#storage.read((label) => this.#mayShow(label))
  }

  /** Waits for the lock. A visible page steals it, once its state is known to be the newest. */
  async #acquire() {
    if (this.#state !== 'read' || this.#release) return
    const signal = this.#lock('wait')
    if (document.hidden || !(await this.#node.catchUp())) return
    if (!signal.aborted && !this.#release) this.#lock('steal')
  }

  /**
   * Requests the lock, in place of an earlier request.
   * @param {'ifAvailable' | 'wait' | 'steal'} how
   */
  #lock(how) {
    this.#request.abort()
    const { signal } = (this.#request = new AbortController())
    /** @param {Lock | null} lock */
    const hold = async (lock) => {
      if (signal.aborted) return
      if (!lock) return void this.#acquire()
      const released = new Promise((resolve) => (this.#release = () => resolve(undefined)))
      // The last holder may have written a newer state than this page has.
      const mayWrite = how !== 'wait' || (await Promise.race([this.#node.catchUp(), released]))
      if (mayWrite && this.#release) {
        this.#mayWrite = true
        // Any later call says that this page may write, and must begin the copy anew.
        this.#core.restored()
      }
      await released
    }
    requestLock(this.name, how === 'wait' ? { signal } : { [how]: true }, hold).catch((error) => {
      if (signal.aborted || error?.name !== 'AbortError') return
      // Another page has stolen it.
      this.#unlock()
      if (this.#state === 'read') this.#lock('wait')
    })
    return signal
  }

  #unlock() {
    this.#request.abort()
    this.#release?.()
    this.#release = undefined
    this.#mayWrite = false
  }

  /** @param {string | undefined} label */
  #mayShow(label) {
    const user = this.#journals?.user
    // An earlier release's copy has no label.
    if (!label || !user) return readLogin().id === ''
    const stamp = JSON.parse(label)
    return stamp.login === user.stamp.login && !user.isAway && user.owns(stamp)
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
      !this.#mayWrite ||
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
    clearCached(this.name).catch(() => {})
    const clear = async () => (isDeleted || (await this.read())) && this.#storage.clear()
    this.#written = this.#written.catch(() => {}).then(clear)
    this.#written.catch(() => {})
  }

  /** Writes nothing more. */
  stop() {
    this.#state = 'stopped'
    this.#unlisten()
    this.#unlock()
    return this.#written.catch(() => {})
  }

  async close() {
    this.#state = 'stopped'
    this.#request.abort()
    // The last write holds up to a second of actions, which the next page may need offline.
    await new Promise((resolve) => {
      this.#written.then(resolve, resolve)
      setTimeout(resolve, LONGEST_READ)
    })
    this.stop()
    // A write that failed is not tried again: it would bring back what is deleted.
    this.#storage.close()
  }

  /**
   * Deletes the copy, its downloads and this user's unsent files. Other pages of the room end,
   * because the next user of this browser must not see it.
   */
  async remove() {
    await this.#storage.remove()
    await clearFiles(['unsent', this.name], ({ stamp }) => this.#journals?.owns(stamp))
    await clearCached(this.name)
  }
}
