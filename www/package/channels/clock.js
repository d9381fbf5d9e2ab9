// Estimates the relay's clock from the time in its answers.

/**
 * A busy connection never asks whether the relay is there, so it asks for the time this often, in
 * ms.
 */
const MAX_AGE = 60_000

export class RelayClock {
  /**
   * The relay's time minus `performance.now()`.
   * @type {number}
   */
  #offset = NaN
  /** The relay's time minus `Date.now()`. */
  #skew = 0
  #roundTrip = 0
  #askedAt = 0
  #isWaiting = false

  get isStale() {
    return performance.now() > this.#askedAt + MAX_AGE
  }

  /**
   * A question has left. With several in flight, the next answer belongs to the first.
   * @param {boolean} [isFirst] on a new connection
   */
  asked(isFirst) {
    if (isFirst || !this.#isWaiting || this.isStale) this.#askedAt = performance.now()
    this.#isWaiting = true
  }

  /** @param {number} time The relay's time at some moment since the question. */
  answered(time) {
    const [least, most] = [time - performance.now(), time - this.#askedAt]
    // The fastest answer gives the best estimate, until a later one contradicts it.
    const fits = this.#offset >= least && this.#offset <= most
    if (!fits || most - least < this.#roundTrip)
      [this.#offset, this.#roundTrip] = [(least + most) / 2, most - least]
    this.#skew = performance.now() + this.#offset - Date.now()
    this.#isWaiting = false
  }

  /**
   * `performance.now()` ignores changes to the system time, but may stop during sleep, which only a
   * connection can correct.
   * @param {boolean} isConnected
   */
  now(isConnected) {
    return Math.round((isConnected && performance.now() + this.#offset) || Date.now() + this.#skew)
  }
}
