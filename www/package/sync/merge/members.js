// Finds the items of a list by their value, where strings and numbers are their own ids. It sees
// the values as they were at the first lookup of a change, and later insertions and removals.
import { spend } from '../../common/work.js'
import { Search } from './search.js'

/** @import { Id } from '../data/scope.js' */

/** @template {{ key: Id, scalar?: Id }} Item */
export class Members {
  #keys
  /** Searches the values in reverse, because the last of several equal values must be found. */
  #search
  #itemOf
  /** @type {Map<Id | undefined, Item | undefined>} */
  #editedByValue = new Map()
  /** @type {Map<Id, Item>} */
  #removedByKey = new Map()

  /**
   * @param {{ values: unknown[], keys: Id[] }} list
   * @param {(key: Id) => Item | undefined} itemOf
   */
  constructor({ values, keys }, itemOf) {
    spend(2 * values.length)
    this.#keys = keys
    this.#search = new Search([...values].reverse())
    this.#itemOf = itemOf
  }

  /** @param {Id} value */
  find(value) {
    if (this.#editedByValue.has(value)) return this.#editedByValue.get(value)
    const index = this.#search.indexOf(value)
    if (index < 0) return undefined
    const key = this.#keys[this.#keys.length - 1 - index]
    return this.#removedByKey.get(key) ?? this.#itemOf(key)
  }

  /** @param {Item} item */
  insert(item) {
    this.#editedByValue.set(item.scalar, item)
  }

  /** @param {Item} item */
  remove(item) {
    this.#editedByValue.set(item.scalar, undefined)
    if (!this.#removedByKey.has(item.key)) this.#removedByKey.set(item.key, item)
  }
}
