// One value of the synced data, with the keys of its list items, while a change is applied to it.
//
// A cell creates the cells of its children on demand, and builds a new immutable value only when
// the value is read. So a change copies each list that it touches once, however many edits it has,
// and visits only the items that it names.
import { patchObject, patchTable } from '../data/copies.js'
import { keysOf } from '../../common/difference.js'
import { spend } from '../../common/work.js'
import { enter, enterItem, idName, isId, kindOf } from '../data/scope.js'
import { META, isPlain, own, pick } from '../data/values.js'
import { fingerprint } from './identity.js'
import { ItemList } from './item-list.js'
import { editedList, openList, withPlacements } from './keyed-list.js'
import { Members } from './members.js'

/** @import { Id, Scope } from '../data/scope.js' */
/** @import { Path } from './identity.js' */
/** @import { KeyedList } from './keyed-list.js' */
/**
 * @typedef {Record<string, any> | null | undefined} Ids The item keys that cannot be derived from
 *   the data, stored in a tree that mirrors it. The entry for an object has an entry for each
 *   property. The entry for a list has `keys`, and in `items` an entry for each item. The entry for
 *   a text is its history (text-history.js). Empty entries are omitted.
 */

/**
 * Rises whenever any cell changes. Until then, what was learned of a cell's ancestors still holds.
 * One path can lead to many moved items, which must not each visit all of their ancestors.
 */
let generation = 0

export const currentGeneration = () => generation

export class Cell {
  /** @type {Cell | undefined} */ parent
  /** @type {any} */ #value
  /** @type {Ids} */ #ids
  isList
  /** A child has changed since `#value` and `#ids` were made. */
  #isStale = false
  /** @type {Map<string, Cell> | undefined} */ #fields
  /** @type {ItemList<Cell> | undefined} */ #items
  /**
   * The version of the list that `#items` was opened on.
   * @type {KeyedList | undefined}
   */
  #list
  /** @type {Members<Cell> | undefined} */ #members
  /** The list had a `null` when it was opened, so it may be a list of slots, such as seats. */
  #hasFreeSlot = false
  /**
   * A root's scope is given. The others are cached, because each derives from that of its parent.
   * @type {Scope | undefined}
   */
  #scope
  /**
   * The children whose cached scope derives from `#scope`.
   * @type {Cell[] | undefined}
   */
  #dependents
  /** @type {string | undefined} */ #fingerprint
  /** @type {boolean | undefined} */ #isBelowDocument
  /** @type {{ generation: number, isAttached: boolean } | undefined} */ #attachment

  /**
   * @param {Cell | Scope} parent The parent cell, or a scope if this is the root of a path in
   *   `sync`.
   * @param {Id} key
   * @param {unknown} value
   * @param {Ids} [ids]
   */
  constructor(parent, key, value, ids) {
    spend(100)
    if (parent instanceof Cell) this.parent = parent
    else this.#scope = parent
    this.key = key
    this.#value = value
    this.#ids = ids
    this.isList = Array.isArray(value)
  }

  /** A new root cell with this cell's current value. */
  copy() {
    return new Cell(this.scope, this.key, this.value, this.ids)
  }

  /**
   * Whether this is a list whose keys are its indexes. It grows and shrinks only at its end.
   * @returns {boolean}
   */
  get isPositional() {
    return this.isList && kindOf(this.scope) === 'positional'
  }

  /** Whether this is a list whose items can move. */
  get isKeyed() {
    return this.isList && !this.isPositional
  }

  get isObject() {
    return isPlain(this.#value)
  }

  get isMissing() {
    return this.#value === undefined
  }

  /** The value, if it is a string or a number. */
  get scalar() {
    return isId(this.#value) ? this.#value : undefined
  }

  get value() {
    this.#refresh()
    return this.#value
  }

  /** @returns {Ids} */
  get ids() {
    this.#refresh()
    return this.#ids ?? undefined
  }

  get fingerprint() {
    const { value } = this
    return (this.#fingerprint ??= fingerprint(value))
  }

  /** @returns {Scope} */
  get scope() {
    if (this.#scope) return this.#scope
    const parent = /** @type {Cell} */ (this.parent)
    const outer = parent.scope
    const isItem = parent.isList && kindOf(outer) !== 'positional'
    parent.#dependents ??= []
    parent.#dependents.push(this)
    return (this.#scope = isItem ? enterItem(outer, this.#value, '*') : enter(outer, this.key))
  }

  /** Called when this cell's value or place has changed. An item's scope depends on its id. */
  #clearScopes() {
    spend(10)
    if (this.parent) this.#scope = undefined
    for (const child of this.#dependents?.splice(0) ?? [])
      if (child.parent === this) child.#clearScopes()
  }

  /**
   * The id of an object that is not in a keyed list, such as a `customer`.
   * @returns {Id | undefined}
   */
  get recordId() {
    return this.parent?.isKeyed ? undefined : this.#id
  }

  /** @returns {Id | undefined} */
  get #id() {
    if (!this.isObject) return undefined
    const { scope } = this
    const name = idName(scope)
    const field = this.#fields?.get(name)
    const id = field ? field.value : own(this.#value, name)
    return isId(id) && kindOf(scope) !== 'map' ? id : undefined
  }

  /** @returns {Path} */
  get path() {
    spend(10)
    const { parent, key } = this
    if (!parent) return [`${key}`]
    const isSlot = parent.parent && parent.parent.#hasFreeSlot
    const id = parent.isList ? undefined : isSlot ? parent.#id : parent.recordId
    // Each call returns a new array, so a deep path is built without copies.
    const { path } = parent
    if (id !== undefined) path.push({ id })
    path.push(parent.isList ? [key] : `${key}`)
    return path
  }

  /**
   * Whether this is still a part of the data.
   * @returns {boolean}
   */
  get isAttached() {
    const { parent, key } = this
    if (!parent) return true
    if (this.#attachment?.generation !== generation) {
      spend(10)
      const child = parent.#items ? parent.item(key) : parent.#fields?.get(`${key}`)
      this.#attachment = { generation, isAttached: child === this && parent.isAttached }
    }
    return this.#attachment.isAttached
  }

  /**
   * Whether this is `cell`, or inside it.
   * @param {Cell} cell
   * @returns {boolean}
   */
  isWithin(cell) {
    return this === cell || Boolean(this.parent?.isWithin(cell))
  }

  /**
   * A property of an object, which need not exist.
   * @param {string} key
   */
  field(key) {
    spend(10)
    const fields = (this.#fields ??= new Map())
    if (!fields.has(key))
      fields.set(key, new Cell(this, key, own(this.#value, key), own(this.#ids, key)))
    return /** @type {Cell} */ (fields.get(key))
  }

  /** @returns {readonly Cell[]} */
  get items() {
    return this.#openList().array
  }

  /** @returns {Cell | undefined} */
  get previous() {
    return this.parent && this.parent.#items?.previous(this)
  }

  /** @returns {Cell | undefined} */
  get next() {
    return this.parent && this.parent.#items?.next(this)
  }

  /** Applies the edits so far, and returns this list's values and keys. */
  read() {
    this.#refresh()
    this.#openList()
    return /** @type {KeyedList} */ (this.#list)
  }

  /**
   * @param {number} index An index into the result of `read`. The list must not have been edited
   *   since that call.
   */
  at(index) {
    return /** @type {Cell} */ (this.#openList().at(index))
  }

  /** @type {(items: Cell[], radius: number) => Cell[]} */
  around(items, radius) {
    return this.#openList().around(items, radius)
  }

  /** @returns {Cell | undefined} */
  get firstItem() {
    return this.#openList().first
  }

  /** @returns {Cell | undefined} */
  get lastItem() {
    return this.#openList().last
  }

  /** @type {(a: Cell, b: Cell) => boolean} */
  isInOrder(a, b) {
    return this.#openList().isBefore(a, b)
  }

  /**
   * @param {Id} key
   * @returns {Cell | undefined}
   */
  item(key) {
    return this.#openList().get(key)
  }

  /**
   * Finds an item by its value, in a list whose rule makes strings and numbers their own ids.
   * `item` would miss it if its key differs, because it has moved here or is older than the rule.
   * @param {Id | undefined} scalar
   * @returns {Cell | undefined}
   */
  member(scalar) {
    const kind = kindOf(this.scope)
    const isByValue = scalar !== undefined && (kind === 'keyed' || kind === 'set')
    if (!isByValue) return undefined
    this.#members ??= new Members(this.#scalars(), (key) => this.item(key))
    return this.#members.find(scalar)
  }

  /**
   * The list's scalars and keys. This avoids a refresh, which could change the order of an item's
   * properties.
   */
  #scalars() {
    if (!this.#isStale) return this.read()
    const { items } = this
    return { values: items.map(({ scalar }) => scalar), keys: items.map(({ key }) => key) }
  }

  /** @returns {Cell[]} */
  get children() {
    if (this.isList) return [...this.items]
    return this.isObject ? Object.keys(this.value).map((key) => this.field(key)) : []
  }

  /**
   * The children that have stored keys somewhere inside.
   * @returns {Cell[]}
   */
  get childrenWithIds() {
    if (!this.ids || typeof this.#value === 'string') return []
    if (!this.isList) return Object.keys(this.ids).map((key) => this.field(key))
    const { length } = this.read().values
    spend(5 * length)
    /** @type {Ids[]} */
    const inner = Array.from(this.ids.items ?? [])
    return inner.flatMap((ids, i) => (ids && i < length ? this.at(i) : []))
  }

  /**
   * @param {unknown} value
   * @param {Ids} [ids]
   */
  set(value, ids) {
    this.#value = value
    this.#ids = ids
    this.isList = Array.isArray(value)
    this.#isStale = false
    this.#fields = this.#items = this.#members = this.#fingerprint = undefined
    this.#clearScopes()
    generation++
    if (this.parent) this.parent.#touch()
  }

  /**
   * @param {Cell} item
   * @param {Cell | undefined} previous
   */
  insert(item, previous) {
    item.parent = this
    item.#clearScopes()
    this.#openList().insert(item, previous)
    this.#members?.insert(item)
    this.#touch()
  }

  /** @param {Cell} item */
  remove(item) {
    this.#openList().remove(item)
    this.#members?.remove(item)
    this.#touch()
  }

  /**
   * @param {Cell[]} items Some of the items in their new order, including the predecessor of each
   *   item that moves.
   * @param {Set<Cell | undefined>} moving
   */
  reorder(items, moving) {
    const list = this.#openList()
    for (const item of items) if (moving.has(item)) list.remove(item)
    for (const [i, item] of items.entries()) if (moving.has(item)) list.insert(item, items[i - 1])
    this.#members = undefined
    this.#touch()
  }

  /** @param {string[]} keys All keys of this object. */
  reorderKeys(keys) {
    this.#value = pick(this.value, keys)
    if (this.parent) this.parent.#touch()
  }

  /** @returns {ItemList<Cell>} */
  #openList() {
    if (this.#items) return this.#items
    const list = (this.#list = openList(this.#value, this.#ids, this.scope))
    spend(list.withoutId)
    this.#hasFreeSlot = list.withoutId > 0 && list.values.includes(null)
    return (this.#items = new ItemList(list.keys, (i) => {
      const { keys, values } = /** @type {KeyedList} */ (this.#list)
      return new Cell(this, keys[i], values[i], this.#ids?.items?.[i])
    }))
  }

  #touch() {
    generation++
    // The ancestors of a stale cell are stale, too.
    if (this.#isStale) return
    this.#isStale = true
    this.#fingerprint = undefined
    if (this.parent) this.parent.#touch()
  }

  #refresh() {
    if (!this.#isStale) return
    this.#isStale = false
    if (this.#items) this.#refreshList(this.#items, /** @type {KeyedList} */ (this.#list))
    else if (this.#fields) this.#refreshObject(this.#fields)
    this.#clearScopes()
    generation++
  }

  /** @type {(items: ItemList<Cell>, old: KeyedList) => void} */
  #refreshList(items, old) {
    const { placements, hasRepeats } = items
    spend(100 + 100 * placements.length + old.values.length)
    this.#list = editedList(old, placements, this.scope, hasRepeats)
    const { values, keys, stored } = this.#list
    let inner = this.#ids?.items
    if (inner || placements.some(({ item, to }) => to !== undefined && item.ids)) {
      if (inner?.length !== old.values.length) inner = old.values.map((_, i) => inner?.[i] ?? null)
      inner = withPlacements(inner, placements, ({ ids }) => ids ?? null)
    }
    const ids = { ...(stored && { keys: stored }), ...(inner?.some(Boolean) && { items: inner }) }
    this.#value = values
    this.#ids = ids.keys || ids.items ? ids : undefined
    items.rebase(keys, placements)
  }

  /**
   * Only a document has tables, because a store's reducers need plain data.
   * @returns {boolean}
   */
  get #isInDocument() {
    const { parent } = this
    if (!parent) return false
    return (this.#isBelowDocument ??= parent.parent
      ? parent.#isInDocument
      : parent.scope.rule === META)
  }

  /** @param {Map<string, Cell>} fields */
  #refreshObject(fields) {
    const all = [...fields]
    spend(100 + 50 * all.length)
    const patch = this.#isInDocument ? patchTable : patchObject
    this.#value = patch(
      this.#value,
      all.map(([key, { value }]) => [key, value]),
    )
    const changed = all.filter(([key, { ids }]) => ids !== own(this.#ids, key))
    if (!this.#ids && changed.length === 0) return
    const ids = patch(
      this.#ids ?? {},
      changed.map(([key, { ids }]) => [key, ids || undefined]),
    )
    this.#ids = keysOf(ids).length > 0 ? ids : undefined
  }
}
