// Reads a room's files: from the cache if the relay still has them, or else from the relay.
import { fail } from '../common/errors.js'
import { idOf } from './content.js'
import { FileStates } from './file-states.js'
import { createQueue, orAbort } from './waiting.js'

/** @import { FileReference } from '../types/files.js' */
/** @import { FileCache } from './file-cache.js' */
/** @import { FileState } from './file-states.js' */
/** @import { RelayFiles } from './relay-files.js' */
/**
 * @typedef {object} Wait
 * @property {AbortSignal} signal
 * @property {() => Promise<Uint8Array | undefined>} [readUnsent] It is asked before each attempt.
 * @property {(state: FileState) => void} [onState] Gets what the relay says of a file that is late.
 */

/** How long a cached file waits for the relay to say that it was removed, in ms. */
const LONGEST_CHECK = 3_000
/**
 * How long a file must stay removed, in ms. If a user adds it again, their perform can arrive just
 * before the upload begins.
 */
const GRACE = 1_500

/**
 * The least and the most that a download counts for, in bytes. More than three large ones at once
 * would only delay each other, and the room's actions. Small ones mostly wait for the round trip.
 */
const [SMALL, LARGE] = [4 << 10, 128 << 10]
const inTurn = createQueue(3 * LARGE)

/** @param {FileReference} file */
const weightOf = ({ size }) => (size < LARGE ? Math.max(Math.ceil(size), SMALL) : LARGE)

export class Downloads {
  #relay
  #cache
  #states
  #stopped
  /**
   * The last attempt to get each file, which the next one waits for.
   * @type {Map<string, Promise<unknown>>}
   */
  #last = new Map()

  /**
   * @param {object} room
   * @param {RelayFiles} room.relay
   * @param {FileCache} room.cache
   * @param {AbortSignal} room.stopped The node has stopped.
   */
  constructor({ relay, cache, stopped }) {
    this.#relay = relay
    this.#cache = cache
    this.#states = new FileStates(relay)
    this.#stopped = stopped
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
      if (!signal.aborted) await this.#cache.forget(id)
      throw error
    })
  }

  /**
   * Whether a cached file may stay on the screen. If not, it is deleted. This waits for the server.
   * @type {(id: string, signal: AbortSignal) => Promise<boolean>}
   */
  async confirm(id, signal) {
    await this.#relay.answered(signal)
    const state = await this.#states.get(id).catch((error) => error?.isDenied && 'denied')
    if (state === 'removed' || state === 'denied') {
      await this.#cache.forget(id)
      return false
    }
    if (state) return true
    return this.#check(id, signal).then(
      () => true,
      () => false,
    )
  }

  /** @type {(id: string, signal: AbortSignal) => Promise<Uint8Array | undefined>} */
  async #readCached(id, signal) {
    const cached = await this.#cache.read(id)
    if (cached && this.#relay.isReachable) await this.#check(id, signal)
    else if (cached) this.#check(id, this.#stopped).catch(() => {})
    return cached
  }

  /**
   * Continues after the `parts` that an earlier attempt has received.
   * @type {(file: FileReference, parts: Uint8Array[], signal: AbortSignal) => Promise<Uint8Array>}
   */
  async #download(file, parts, signal) {
    const { id } = file
    const offset = parts.reduce((sum, part) => sum + part.length, 0)
    const headers = offset > 0 ? { range: `bytes=${offset}-` } : undefined
    const request = () => this.#relay.request(id, { signal, headers, parts })
    const bytes = await inTurn(signal, request, weightOf(file))
    if ((await idOf(bytes)) !== id)
      throw fail('RELAY', `the download of the file ${id} does not match its hash: check the proxy`)
    signal.throwIfAborted()
    await this.#cache.keep(id, bytes)
    return bytes
  }

  /**
   * Attempts for one file take turns, so it is downloaded once.
   * @type {<T>(id: string, attempt: () => Promise<T>) => Promise<T>}
   */
  #afterOthers(id, attempt) {
    const result = (this.#last.get(id) ?? Promise.resolve()).then(attempt)
    /** @type {Promise<unknown>} */
    const last = result
      .catch(() => {})
      .then(() => this.#last.get(id) === last && this.#last.delete(id))
    this.#last.set(id, last)
    return result
  }

  /**
   * Waits until the file is there.
   * @type {(file: FileReference, wait: Wait) => Promise<Uint8Array>}
   */
  async get(file, { signal, readUnsent, onState }) {
    /** @type {Uint8Array[]} */
    const parts = []
    const retry = this.#relay.retrier('downloaded', signal)
    // Once the relay has said that it lacks the file, the room's poll asks instead.
    let isLate = false
    /** @type {FileState} */
    let known = 'unknown'
    const attempt = async () =>
      (await readUnsent?.()) ??
      (await this.#readCached(file.id, signal)) ??
      (this.#relay.isReachable && !isLate ? this.#download(file, parts, signal) : undefined)

    for (let removedAt = Infinity; ;) {
      const { wakes } = this.#relay
      try {
        const bytes = await orAbort(this.#afterOthers(file.id, attempt), signal)
        if (bytes) return bytes
      } catch (/** @type {any} */ error) {
        removedAt = error?.code === 'NOT_FOUND' ? Math.min(removedAt, performance.now()) : Infinity
        const mayCome = removedAt < Infinity && performance.now() < removedAt + GRACE
        if (!error?.isTemporary && !mayCome) throw error
        isLate = error.reason === 'FILE_NOT_FOUND'
        if (!isLate) {
          await retry(error)
          continue
        }
      }
      // This page may have added the file during the attempt.
      if (this.#relay.wakes !== wakes) continue
      /** @type {FileState | false | undefined} */
      const state =
        this.#relay.isReachable && isLate && (await this.#states.change(file.id, known, signal))
      isLate = Boolean(state) && state !== 'ready' && state !== 'removed'
      if (state) known = state
      else await retry()
      onState?.(known)
    }
  }
}
