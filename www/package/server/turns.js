// Makes a user wait whose performs keep wasting the server's thread: they time out, or exceed their
// budget of work. Other performs never count, however long they take.
import { fail } from '../common/errors.js'

/** @import { Performer } from '../types/index.js' */

/** Each ms that a user has wasted is forgiven after so many. */
const PAYBACK = 10
/** A user may owe this multiple of the timeout, so that a single timeout costs no turn. */
const CREDIT = 1.5
/** Stands for a shorter timeout, or none, in ms. */
const MIN_TIMEOUT = 1_000

/** @param {Performer} performer */
const userOf = ({ id, claims }) => claims?.sub ?? id

export class Turns {
  #credit
  /**
   * When each user's debt is paid, on the clock of `performance.now()`.
   * @type {Map<unknown, number>}
   */
  #paidAt = new Map()

  /** @param {number} timeout In ms. */
  constructor(timeout) {
    this.#credit = PAYBACK * CREDIT * Math.max(timeout, MIN_TIMEOUT)
  }

  /** @param {() => Performer} getPerformer Throws `BUSY` if that user has lost their turn. */
  check(getPerformer) {
    if (this.#paidAt.size === 0) return
    const paidAt = this.#paidAt.get(userOf(getPerformer()))
    const wait = paidAt === undefined ? 0 : paidAt - this.#credit - performance.now()
    if (wait > 0)
      throw fail(
        'BUSY',
        `this user's earlier calls took the server too long: try again in ${Math.ceil(wait / 1000)} s`,
      )
  }

  /**
   * @param {Performer} performer
   * @param {number} wasted In ms.
   */
  charge(performer, wasted) {
    const [user, now] = [userOf(performer), performance.now()]
    // Otherwise one room could stop the backend's calls in all rooms.
    if (user === 'conflux-service') return
    for (const [other, paidAt] of this.#paidAt) if (paidAt < now) this.#paidAt.delete(other)
    this.#paidAt.set(user, (this.#paidAt.get(user) ?? now) + PAYBACK * wasted)
  }
}
