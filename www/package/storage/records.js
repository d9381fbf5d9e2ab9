// A node's records on a storage: in which order they are written, and what is told to the core. The
// storage itself is an object with the functions of `CustomStorage` (index.d.ts): a folder
// (files.cjs), or one of the user's own.
import { joined } from '../common/channel.js'
import { fail } from '../common/errors.js'

/** @import { CustomStorage } from '../types/index.js' */
/**
 * @typedef {CustomStorage & { place?: string, stopWaiting?: () => void }} Storage `place`: where it
 *   is, for messages
 */

export class Records {
  #storage
  #core
  /** @type {{ seq: number, begins: boolean, bytes: Uint8Array }[]} */
  #queue = []
  #working = Promise.resolve()
  /** A step has failed: nothing is written any more. */
  #broken = false
  /** `close` was called: nothing is reported to the core any more. */
  #closed = false

  /**
   * @param {Storage} storage
   * @param {import('../types/asks.js').Core} core
   * @param {() => void} [onRestored] called once the core has the stored records
   */
  constructor(storage, core, onRestored) {
    this.#storage = storage
    this.#core = core
    this.#work(async () => {
      const all = (await storage.read()) ?? undefined
      if (all && !core.isWhole(all)) {
        const place = storage.place ?? 'the data that your storage returned'
        throw fail(
          'STORAGE_CORRUPT',
          `${place} is damaged: delete it, and the data is fetched again`,
        )
      }
      if (this.#closed) return
      core.restored(all)
      onRestored?.()
    })
  }

  /**
   * Runs steps one after the other. When one fails, that is reported to the core, and later ones
   * are skipped.
   * @param {() => Promise<void>} body
   */
  #work(body) {
    this.#working = this.#working.then(async () => {
      if (this.#broken) return
      try {
        await body()
      } catch (/** @type {any} */ error) {
        this.#broken = true
        if (this.#closed) return
        const own = String(error?.code).startsWith('STORAGE_')
        const what = [error?.code, error?.message ?? error].filter(Boolean).join(': ')
        const { place } = this.#storage
        const advice = ['ENOSPC', 'EDQUOT'].includes(error?.code)
          ? 'free up space there'
          : 'fix the error'
        const message = own
          ? error.message
          : `${place ? `storage in ${place}` : 'your storage'} cannot be written (${what}): ${advice} and restart`
        this.#core.broken(own ? error.code : 'STORAGE_FAILED', message)
      }
    })
  }

  /**
   * Writes a record, together with all others that arrived while the previous write ran. A record
   * with `begins` set replaces all that was written before. `core.recorded(seq)` is called once the
   * record is durable.
   * @param {number} seq
   * @param {boolean} begins
   * @param {Uint8Array} bytes
   */
  write(seq, begins, bytes) {
    this.#queue.push({ seq, begins, bytes })
    if (this.#queue.length === 1) this.#work(() => this.#drain())
  }

  async #drain() {
    while (this.#queue.length > 0) {
      const next = this.#queue.findIndex(
        ({ begins }, nth) => begins || this.#queue[nth + 1]?.begins,
      )
      const records = this.#queue.slice(0, next < 0 ? this.#queue.length : next + 1)
      const bytes = joined(records.map((record) => record.bytes))
      if (records[0].begins) await this.#storage.replace(bytes)
      else await this.#storage.append(bytes)
      this.#queue.splice(0, records.length)
      if (!this.#closed) this.#core.recorded(records[records.length - 1].seq)
    }
  }

  /** Waits until everything that is queued is written, then releases the storage. */
  async close() {
    this.#closed = true
    this.#storage.stopWaiting?.()
    await this.#working
    await this.#storage.close?.()
  }
}
