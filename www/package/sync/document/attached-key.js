// Decides which values of an attached store are edits. The rule: a new value is an edit only if the
// store was showing the document's value before. Any other value was made from an old one, and
// sending it would revert all that the store has missed.
import { isSame } from '../data/same.js'

/** The number of missed values that are still recognized if the store shows them later. */
const MAX_MISSED = 100

export class AttachedKey {
  /** The document's value, as last seen. */
  given
  /** The store's value, as last seen. */
  #shown
  /** The last value on which both agreed. */
  #agreed
  /**
   * The values that the store was given and has not shown, oldest first.
   * @type {unknown[]}
   */
  #missed = []
  /** The number of dropped edits since both agreed. */
  #drops = 0

  /** @param {unknown} value */
  constructor(value) {
    this.given = this.#shown = this.#agreed = value
  }

  /** Returns whether the store has the document's value, and remembers that value if so. */
  #checkAgreement() {
    if (!isSame(this.#shown, this.given)) return false
    this.#agreed = this.#shown
    this.#drops = 0
    return true
  }

  /**
   * Takes the store's current value. Returns nothing if it has no work of the user.
   * @param {unknown} value
   * @returns {'edit' | 'dropped' | undefined}
   */
  take(value) {
    const before = this.#shown
    if (Object.is(value, before)) return
    const hadAgreed = this.#checkAgreement()
    this.#shown = value
    if ((!hadAgreed || this.#missed.length > 0) && isSame(value, before)) return
    const index = this.#missed.findIndex((it) => isSame(it, value))
    const isLate = this.#missed.splice(0, index + 1).length > 0
    if (hadAgreed && !isLate) {
      this.given = value
      return 'edit'
    }
    const isCatchingUp = !hadAgreed && (isLate || isSame(value, this.given))
    if (isCatchingUp) return
    this.#drops++
    return 'dropped'
  }

  /** @param {unknown} value The store shows this, but it is no edit. */
  ignore(value) {
    this.#shown = value
  }

  /**
   * Whether to give the store the document's value again after a dropped edit: after the 1st, 2nd,
   * 4th and so on. A store that answers each attempt with another change would otherwise loop.
   */
  get shouldRetry() {
    return Number.isInteger(Math.log2(this.#drops))
  }

  /**
   * Records the outcome of a `setState`. Returns whether the store has just fallen behind.
   * @param {unknown} value What the store was given.
   * @param {unknown} before Its value before the call.
   * @param {unknown} after Its value after the call.
   * @param {boolean} hasThrown
   * @param {boolean} wasShown The store had the value at some point during the call.
   */
  give(value, before, after, hasThrown, wasShown) {
    const hadAgreed = this.#checkAgreement()
    const missed = this.#missed
    this.given = value
    const isShown = isSame(after, value)
    const isOld = () => [before, this.#agreed, ...missed].some((it) => isSame(it, after))
    // The store's subscribers have made any value that is new, or that replaced the given one.
    const hasFailed = !isShown && (hasThrown || (!wasShown && isOld()))
    // If the document returns to the store's value, the values in between may still arrive.
    if (hasFailed || (missed.length > 0 && isSame(before, after))) {
      if (!hasThrown) this.#missed = [...missed, value].slice(-MAX_MISSED)
      // An edit from before the call is left for `take`.
      if (isSame(before, this.#shown)) this.#shown = after
    } else {
      this.#missed = []
      // `take` then sends the subscribers' change, or the store's copy.
      this.#shown = isShown && Object.is(after, before) ? after : value
    }
    return hasFailed && hadAgreed
  }
}
