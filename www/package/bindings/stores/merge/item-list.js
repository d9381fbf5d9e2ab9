// The items of a list while it is edited. They are linked, so that a change which removes or
// inserts many of them takes linear time.

/** @import { Id } from '../data/scope.js' */

const MAX_SEARCHES = 8

/** @template {{ key: Id, scalar?: Id, previous?: Item, next?: Item }} Item */
export class ItemList {
  /** @type {Item | undefined} */ #first
  /** @type {Item | undefined} */ last
  /** @type {Item[] | undefined} */ #array
  /** @type {Map<Item, number> | undefined} */ #indexes
  /** @type {Map<Id, Item> | undefined} */ #byKey
  /** @type {Map<Id | undefined, Item> | undefined} */ #byScalar
  #searches = 0

  /** @param {Item[]} items */
  constructor(items) {
    for (let i = 0; i <= items.length; i++)
      this.#link(i > 0 ? items[i - 1] : undefined, items.at(i))
    this.#array = items
  }

  /** @returns {readonly Item[]} */
  get array() {
    if (!this.#array) {
      this.#array = []
      for (let item = this.#first; item; item = item.next) this.#array.push(item)
    }
    return this.#array
  }

  /** @param {Id} key */
  get(key) {
    // Most changes look for one item, and an index takes longer to build than a few searches.
    if (!this.#byKey && ++this.#searches <= MAX_SEARCHES)
      return this.array.find((item) => item.key === key)
    return (this.#byKey ??= new Map(this.array.map((item) => [item.key, item]))).get(key)
  }

  /** @param {Id} scalar */
  find(scalar) {
    return (this.#byScalar ??= new Map(this.array.map((item) => [item.scalar, item]))).get(scalar)
  }

  /** @type {(a: Item, b: Item) => boolean} */
  isBefore(a, b) {
    if (a.next === b) return true
    this.#indexes ??= new Map(this.array.map((item, i) => [item, i]))
    return Number(this.#indexes.get(a)) < Number(this.#indexes.get(b))
  }

  /**
   * @param {Item} item
   * @param {Item | undefined} previous Without one, the item goes first.
   */
  insert(item, previous) {
    this.#link(item, previous ? previous.next : this.#first)
    this.#link(previous, item)
    this.#byKey?.set(item.key, item)
    this.#byScalar?.set(item.scalar, item)
  }

  /** @param {Item} item */
  remove(item) {
    this.#link(item.previous, item.next)
    this.#byKey?.delete(item.key)
    this.#byScalar?.delete(item.scalar)
  }

  /** @type {(previous: Item | undefined, next: Item | undefined) => void} */
  #link(previous, next) {
    if (previous) previous.next = next
    else this.#first = next
    if (next) next.previous = previous
    else this.last = previous
    this.#array = this.#indexes = undefined
  }
}
