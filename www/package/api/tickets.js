// Performs and reads that wait for their outcome. The core knows each by its ticket, a number.
import { INTERRUPTIONS, asUnsent, call, withApplied } from '../common/errors.js'
import { afterThis } from '../common/schedule.js'

/** @import { ConfluxError } from '../types/index.js' */

/**
 * The performs of one method and `latest` key. `key` is their number in the core (a ticket, to be
 * unique), and `error` the last one's rejection.
 * @typedef {{
 *   key: number,
 *   error?: Error & { code?: string } | null,
 *   isNearLimit?: boolean,
 *   handedBack?: string,
 * }} Series
 */
/**
 * @typedef {object} Pending
 * @property {string} name
 * @property {unknown[]} args As they are sent, so after `combine`.
 * @property {Series} [series]
 * @property {boolean} [isStored]
 * @property {boolean} [isReplaced]
 */

export class Tickets {
  /** @type {Map<number, (error: Error | null, value?: unknown) => void>} */
  #waiting = new Map()
  /**
   * The promises of what waits or was settled in this turn.
   * @type {Map<number, Promise<unknown>>}
   */
  #promises = new Map()
  /**
   * What was settled in this turn.
   * @type {number[]}
   */
  #settled = []
  /** @type {Map<string, Series>} */
  #series = new Map()
  /**
   * For each pending `latest` perform: its series and the tickets that it has replaced.
   * @type {Map<number, [Series, number[]]>}
   */
  #joined = new Map()
  /** The ticket that `add` returns next. */
  next = 1
  /** @type {((value?: unknown) => void)[]} */
  #onIdle = []
  /**
   * The method and arguments of each pending perform.
   * @type {Map<number, Pending>}
   */
  performs = new Map()
  /** With a log: the pending performs with a lower ticket are in storage. */
  storedBefore = 0
  /** The core's `sentBefore` when the room was found deleted, which later steps cannot change. */
  sentBefore = Infinity
  /**
   * The errors of performs that stay in storage, and will be sent.
   * @type {WeakSet<Error>}
   */
  stored = new WeakSet()

  /**
   * Makes a ticket and its promise; with a callback, `undefined` instead.
   * @param {(error: ConfluxError | null, value?: unknown) => void} [callback]
   * @returns {[number, Promise<any> | undefined]}
   */
  add(callback) {
    const ticket = this.next++
    if (typeof callback === 'function') {
      const tell = /** @type {(...args: unknown[]) => void} */ (callback)
      this.#waiting.set(ticket, (error, value) => {
        if (error) call(tell, error)
        else if (value === undefined) call(tell, null)
        else call(tell, null, value)
      })
      return [ticket, undefined]
    }
    const promise = new Promise((resolve, reject) => {
      this.#waiting.set(ticket, (error, value) => (error ? reject(error) : resolve(value)))
    })
    this.#promises.set(ticket, promise)
    return [ticket, promise]
  }

  /**
   * @param {string} name
   * @param {string | number} latest
   */
  series(name, latest) {
    const id = JSON.stringify([name, latest])
    const series = this.#series.get(id) ?? { key: this.next - 1 }
    this.#series.set(id, series)
    return series
  }

  /**
   * @param {string} name
   * @param {string | number} [latest]
   */
  hasSeries(name, latest) {
    return this.#series.has(JSON.stringify([name, latest]))
  }

  /**
   * Adds a ticket to a series. The ticket `replaced`, if any, will settle with it.
   * @param {number} ticket
   * @param {Series} series
   * @param {number} replaced
   */
  join(ticket, series, replaced) {
    const earlier = this.#joined.get(replaced)?.[1] ?? []
    if (this.#joined.delete(replaced)) earlier.push(replaced)
    this.#joined.set(ticket, [series, earlier])
  }

  /**
   * Whether something waits with this ticket.
   * @param {number | undefined} ticket
   */
  waits(ticket) {
    return ticket !== undefined && this.#waiting.has(ticket)
  }

  /**
   * The promise of a ticket; `undefined` if it has a callback.
   * @param {number} ticket
   */
  promise(ticket) {
    return this.#promises.get(ticket)
  }

  /**
   * @param {number} ticket
   * @param {Error & { code?: string } | null} error
   * @param {unknown} [value]
   */
  settle(ticket, error, value) {
    withApplied(error)
    if (error?.code === 'ROOM_DELETED' && ticket >= this.sentBefore) error = asUnsent(error)
    const isStored = ticket < this.storedBefore && this.performs.has(ticket)
    if (error && isStored && INTERRUPTIONS.includes(error.code ?? '')) {
      // A copy, because performs that are not stored may get the same error.
      error = withApplied(Object.assign(new Error(error.message), error), true)
      this.stored.add(error)
    }
    const joined = this.#joined.get(ticket)
    if (joined) {
      const [series, earlier] = joined
      this.#joined.delete(ticket)
      // Equal rejections in a row share one Error, so that the app can show it once.
      const isSame = error?.message === series.error?.message && error?.code === series.error?.code
      if (error && series.error && isSame && !this.stored.has(error)) error = series.error
      series.error = error && this.stored.has(error) ? null : error
      for (const replaced of earlier) this.settle(replaced, error, value)
    }
    const settle = this.#waiting.get(ticket)
    this.#waiting.delete(ticket)
    // What was committed is told in the same turn, perhaps after this.
    if (this.#settled.push(ticket) === 1) afterThis(() => this.#forget())
    this.performs.delete(ticket)
    settle?.(error, value)
    if (this.performs.size === 0) for (const resolve of this.#onIdle.splice(0)) resolve()
  }

  /** Waits until no perform is pending. */
  idle() {
    return this.performs.size > 0 && new Promise((resolve) => this.#onIdle.push(resolve))
  }

  #forget() {
    for (const ticket of this.#settled.splice(0)) this.#promises.delete(ticket)
  }

  /**
   * Nothing else will come: all that wait fail.
   * @param {Error} error
   */
  failAll(error) {
    for (const ticket of [...this.#waiting.keys()]) this.settle(ticket, error)
  }
}
