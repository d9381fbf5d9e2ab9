// Finds values in an array that does not change. Most changes look for a few items, and an index
// takes longer to build than that many searches.
import { spend } from '../../common/work.js'

/** After this many searches, an index pays off. */
export const MAX_SEARCHES = 24

export class Search {
  #array
  #count = 0
  /** @type {Map<unknown, number> | undefined} */
  #indexes

  /** @param {readonly unknown[]} array */
  constructor(array) {
    this.#array = array
  }

  /** @param {unknown} value */
  indexOf(value) {
    if (++this.#count <= MAX_SEARCHES) {
      spend(this.#array.length / 2)
      return this.#array.indexOf(value)
    }
    if (!this.#indexes) {
      spend(15 * this.#array.length)
      this.#indexes = new Map()
      for (let i = this.#array.length - 1; i >= 0; i--) this.#indexes.set(this.#array[i], i)
    }
    return this.#indexes.get(value) ?? -1
  }
}
