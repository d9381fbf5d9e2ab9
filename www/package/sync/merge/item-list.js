// The order of a list's items while it is edited. An item gets an entry when it is asked for, so
// that a small change costs little in a long list. Entries are linked, so that a change which
// removes or inserts many items takes linear time.
import { spend } from '../../common/work.js'
import { isMoved } from './identity.js'
import { Search } from './search.js'

/** @import { Id } from '../data/scope.js' */
/**
 * @template Item
 * @typedef {object} Entry If `previous` or `next` is absent, that neighbor is the entry at the
 *   adjacent index.
 * @property {Item} [item] The entries before the first item and after the last one have none.
 * @property {number} [index] Absent if the item has been inserted.
 * @property {Entry<Item>} [previous]
 * @property {Entry<Item>} [next]
 * @property {boolean} [isRemoved]
 */
/**
 * @template Item
 * @typedef {{ item: Item, from?: number, to?: number }} Placement An item's index before and after
 *   the edits.
 */

/** @template {{ key: Id }} Item */
export class ItemList {
  #create
  #search
  /** The number of items before the edits. */
  #oldLength
  /**
   * By index, including those that are removed.
   * @type {Map<number, Entry<Item>>}
   */
  #opened = new Map()
  /** @type {Map<Id, Entry<Item>>} */
  #byKey = new Map()
  /** @type {Map<Item, Entry<Item>>} */
  #byItem = new Map()
  /**
   * Whether a move has inserted a key that the list already had. Other insertions check for their
   * key first.
   */
  hasRepeats = false
  /**
   * For inserted items, a number between the indexes of their neighbors.
   * @type {Map<Entry<Item>, number> | undefined}
   */
  #ranks

  /**
   * @param {readonly Id[]} keys
   * @param {(index: number) => Item} create
   */
  constructor(keys, create) {
    this.#create = create
    this.#search = new Search(keys)
    this.length = this.#oldLength = keys.length
  }

  /** @returns {Item[]} */
  get array() {
    spend(20 * this.length)
    const items = []
    for (let entry = this.#after(this.#open(-1)); entry.item; entry = this.#after(entry))
      items.push(entry.item)
    return items
  }

  get first() {
    return this.#after(this.#open(-1)).item
  }

  get last() {
    return this.#before(this.#open(this.#oldLength)).item
  }

  /** @param {number} index The index before the edits. */
  at(index) {
    return this.#open(index).item
  }

  /** @param {Id} key */
  get(key) {
    const entry = this.#byKey.get(key) ?? this.#open(this.#search.indexOf(key))
    return entry.isRemoved ? undefined : entry.item
  }

  /** @param {Item} item */
  previous(item) {
    return this.#before(this.#entryOf(item)).item
  }

  /** @param {Item} item */
  next(item) {
    return this.#after(this.#entryOf(item)).item
  }

  /** @type {(a: Item, b: Item) => boolean} */
  isBefore(a, b) {
    return this.#rankOf(this.#entryOf(a)) < this.#rankOf(this.#entryOf(b))
  }

  /**
   * These items and both ends of the list, each with `radius` neighbors on both sides, in list
   * order.
   * @type {(items: Item[], radius: number) => Item[]}
   */
  around(items, radius) {
    if ((items.length + 1) * radius * 2 >= this.length) return this.array
    const [start, end] = [this.#open(-1), this.#open(this.#oldLength)]
    const found = new Set()
    for (const center of [start, end, ...items.map((item) => this.#entryOf(item))]) {
      for (let step = 0, left = center, right = center; step <= radius; step++) {
        found.add(left).add(right)
        spend(50)
        if (left !== start) left = this.#before(left)
        if (right !== end) right = this.#after(right)
      }
    }
    const entries = [...found].sort((a, b) => this.#rankOf(a) - this.#rankOf(b))
    return entries.flatMap(({ item }) => item ?? [])
  }

  /**
   * @param {Item} item
   * @param {Item | undefined} previous Without one, the item goes first.
   */
  insert(item, previous) {
    const [entry, left] = [{ item }, previous ? this.#entryOf(previous) : this.#open(-1)]
    this.#link(entry, this.#after(left))
    this.#link(left, entry)
    this.hasRepeats ||= isMoved(item.key) && this.get(item.key) !== undefined
    this.#byKey.set(item.key, entry)
    this.#byItem.set(item, entry)
    this.length++
  }

  /** @param {Item} item */
  remove(item) {
    const entry = this.#entryOf(item)
    this.#link(this.#before(entry), this.#after(entry))
    entry.isRemoved = true
    this.#byKey.delete(item.key)
    this.length--
  }

  /**
   * The items that have an entry, in their order. The others are unchanged.
   * @returns {Placement<Item>[]}
   */
  get placements() {
    /** @type {Placement<Item>[]} */
    const placements = []
    let shift = 0
    for (const [from, { item, isRemoved, next }] of [...this.#opened].sort(([a], [b]) => a - b)) {
      if (item) placements.push({ item, from, to: isRemoved ? undefined : from + shift })
      if (isRemoved) shift--
      else
        for (let entry = next; entry?.item && entry.index === undefined; entry = entry.next)
          placements.push({ item: entry.item, to: from + ++shift })
    }
    return placements
  }

  /**
   * Makes the result of the edits so far the base for further edits.
   * @type {(keys: readonly Id[], placements: Placement<Item>[]) => void}
   */
  rebase(keys, placements) {
    this.#search = new Search(keys)
    this.length = this.#oldLength = keys.length
    this.#opened = new Map()
    this.#byKey = new Map()
    this.#byItem = new Map()
    for (const { item, to } of placements) if (to !== undefined) this.#add(to, item)
  }

  /** @type {(index: number, item?: Item) => Entry<Item>} */
  #add(index, item) {
    const entry = { item, index }
    this.#opened.set(index, entry)
    if (item) this.#byKey.set(item.key, entry)
    if (item) this.#byItem.set(item, entry)
    return entry
  }

  /** @param {number} index */
  #open(index) {
    const isItem = index >= 0 && index < this.#oldLength
    return this.#opened.get(index) ?? this.#add(index, isItem ? this.#create(index) : undefined)
  }

  /** @param {Item} item */
  #entryOf(item) {
    return /** @type {Entry<Item>} */ (this.#byItem.get(item))
  }

  /** @param {Entry<Item>} entry */
  #before({ previous, index }) {
    return previous ?? this.#open(Number(index) - 1)
  }

  /** @param {Entry<Item>} entry */
  #after({ next, index }) {
    return next ?? this.#open(Number(index) + 1)
  }

  /** @type {(previous: Entry<Item>, next: Entry<Item>) => void} */
  #link(previous, next) {
    previous.next = next
    next.previous = previous
    this.#ranks = undefined
  }

  /** @param {Entry<Item>} entry */
  #rankOf(entry) {
    const ranks = (this.#ranks ??= new Map())
    if (entry.index === undefined && !ranks.has(entry)) {
      let first = entry
      while (first.index === undefined) first = this.#before(first)
      let [next, count] = [this.#after(first), 0]
      for (; next.index === undefined; next = this.#after(next))
        ranks.set(next, first.index + ++count / (this.length + 1))
      spend(10 * count)
    }
    return entry.index ?? Number(ranks.get(entry))
  }
}
