// One value of the synced data, with the keys of its list items, while a change is applied to it.
//
// A cell gets cells for its children when they are asked for, and makes a new immutable value only
// when that is read. So a change copies each list that it touches once, however many edits it has.
import { enter, enterItem, idName, isId, kindOf } from '../data/scope.js'
import { isPlain, own } from '../data/values.js'
import { deriveKeys, idKey } from './identity.js'
import { ItemList } from './item-list.js'

/** @import { Id, Scope } from '../data/scope.js' */
/** @import { Path } from './identity.js' */
/**
 * @typedef {Record<string, any> | null | undefined} Ids The keys that do not follow from the data,
 *   in a tree beside it. An object's has those of its properties. A list's has `keys`, and in
 *   `items` those of each item. Whatever would be empty is absent.
 */

/**
 * The lists of keys that have no repetition.
 * @type {WeakSet<Id[]>}
 */
const distinct = new WeakSet()
/** @param {Id[]} keys */
const areDistinct = (keys) =>
  distinct.has(keys) || (new Set(keys).size === keys.length && Boolean(distinct.add(keys)))

/**
 * The keys of edited lists in which each is the id of its item, with what that depends on. Reading
 * all ids again would be half the cost of the next edit.
 * @type {WeakMap<unknown[], Pick<Scope, 'key' | 'rule'> & { keys: Id[] }>}
 */
const idLists = new WeakMap()
/** @type {(list: unknown[], scope: Scope) => Id[] | undefined} */
const cachedIds = (list, { key, rule }) => {
  const cached = idLists.get(list)
  return cached?.key === key && cached.rule === rule ? cached.keys : undefined
}

export class Cell {
  /** @type {Cell | undefined} */ parent
  /** @type {Cell | undefined} */ previous
  /** @type {Cell | undefined} */ next
  /** @type {any} */ #value
  /** @type {Ids} */ #ids
  /** A child has changed since `#value` and `#ids` were made. */
  #isStale = false
  /** @type {Map<string, Cell> | undefined} */ #fields
  /** @type {ItemList<Cell> | undefined} */ #items
  /** The list had a `null` when it was opened, so its items may be the occupants of slots. */
  #hasFreeSlot = false
  /** @type {Scope | undefined} */ #rootScope

  /**
   * @param {Cell | Scope} parent A scope for a path of `sync`.
   * @param {Id} key
   * @param {unknown} value
   * @param {Ids} [ids]
   */
  constructor(parent, key, value, ids) {
    if (parent instanceof Cell) this.parent = parent
    else this.#rootScope = parent
    this.key = key
    this.#value = value
    this.#ids = ids
  }

  get isList() {
    return Array.isArray(this.#value)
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

  /** @returns {Scope} */
  get scope() {
    const { parent } = this
    if (!parent) return /** @type {Scope} */ (this.#rootScope)
    const outer = parent.scope
    const isItem = parent.isList && kindOf(outer) !== 'positional'
    return isItem ? enterItem(outer, this.#value, '*') : enter(outer, this.key)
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
    const { scope } = this
    const id = this.isObject && kindOf(scope) !== 'map' && this.field(idName(scope)).value
    return isId(id) ? id : undefined
  }

  /** @returns {Path} */
  get path() {
    const { parent, key } = this
    if (!parent) return [`${key}`]
    if (parent.isList) return [...parent.path, [key]]
    const id = parent.parent && parent.parent.#hasFreeSlot ? parent.#id : parent.recordId
    return [...parent.path, ...(id === undefined ? [] : [{ id }]), `${key}`]
  }

  /**
   * Whether this is still a part of the data.
   * @returns {boolean}
   */
  get isAttached() {
    const { parent, key } = this
    if (!parent) return true
    const child = parent.#items ? parent.item(key) : parent.#fields?.get(`${key}`)
    return child === this && parent.isAttached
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
   * The item that is this string or number, in a list whose rule makes those ids. Its key differs
   * if it has moved here, or is older than the rule.
   * @param {Id | undefined} scalar
   * @returns {Cell | undefined}
   */
  member(scalar) {
    const kind = kindOf(this.scope)
    const isByValue = scalar !== undefined && (kind === 'keyed' || kind === 'set')
    return isByValue ? this.#openList().find(scalar) : undefined
  }

  /** @returns {Cell[]} */
  get children() {
    if (this.isList) return [...this.items]
    return this.isObject ? Object.keys(this.value).map((key) => this.field(key)) : []
  }

  /** The children that have stored keys somewhere inside. */
  get childrenWithIds() {
    if (!this.ids) return []
    if (this.isList) return this.items.filter((item) => item.ids)
    return Object.keys(this.ids).map((key) => this.field(key))
  }

  /**
   * @param {unknown} value
   * @param {Ids} [ids]
   */
  set(value, ids) {
    this.#value = value
    this.#ids = ids
    this.#isStale = false
    this.#fields = this.#items = undefined
    if (this.parent) this.parent.#touch()
  }

  /**
   * @param {Cell} item
   * @param {Cell | undefined} previous
   */
  insert(item, previous) {
    item.parent = this
    this.#openList().insert(item, previous)
    this.#touch()
  }

  /** @param {Cell} item */
  remove(item) {
    this.#openList().remove(item)
    this.#touch()
  }

  /** @param {Cell[]} items The same ones. */
  reorder(items) {
    this.#items = new ItemList(items)
    this.#touch()
  }

  /** @returns {ItemList<Cell>} */
  #openList() {
    if (this.#items) return this.#items
    /** @type {unknown[]} */
    const list = this.#value
    const { keys: stored, items: ids } = this.#ids ?? {}
    // Keys come from pages, and an operator may have edited an exported state by hand.
    const isValid = this.isKeyed && stored?.length === list.length && areDistinct(stored)
    const keys = isValid ? stored : (cachedIds(list, this.scope) ?? deriveKeys(list, this.scope))
    this.#hasFreeSlot = list.includes(null)
    return (this.#items = new ItemList(
      list.map((item, i) => new Cell(this, keys[i], item, ids?.[i])),
    ))
  }

  #touch() {
    this.#isStale = true
    if (this.parent) this.parent.#touch()
  }

  #refresh() {
    if (!this.#isStale) return
    this.#isStale = false
    if (this.#items) this.#refreshList(this.#items.array)
    else if (this.#fields) this.#refreshObject(this.#fields)
  }

  /** @param {readonly Cell[]} items */
  #refreshList(items) {
    const { scope, isKeyed } = this
    const [list, cached] = [this.#value, cachedIds(this.#value, scope)]
    /** @type {(item: Cell, i: number) => boolean} */
    const hasIdAsKey = ({ key, value }, i) =>
      key === (cached && value === list[i] ? cached[i] : idKey(value, scope))
    const hasKeys = isKeyed && !items.every(hasIdAsKey)
    const hasInner = items.some(({ ids }) => ids)
    const old = this.#ids?.keys ?? cached
    const isSame = old?.length === items.length && items.every(({ key }, i) => key === old[i])
    const keys = isSame ? old : items.map(({ key }) => key)
    this.#value = items.map(({ value }) => value)
    if (isKeyed && !hasKeys) idLists.set(this.#value, { key: scope.key, rule: scope.rule, keys })
    this.#ids =
      hasKeys || hasInner
        ? {
            ...(hasKeys && { keys }),
            ...(hasInner && { items: items.map(({ ids }) => ids ?? null) }),
          }
        : undefined
  }

  /** @param {Map<string, Cell>} fields */
  #refreshObject(fields) {
    const [value, ids] = [{ ...this.#value }, { ...this.#ids }]
    for (const [key, field] of fields) {
      if (field.isMissing) delete value[key]
      else value[key] = field.value
      if (field.ids) ids[key] = field.ids
      else delete ids[key]
    }
    this.#value = value
    this.#ids = Object.keys(ids).length > 0 ? ids : undefined
  }
}
