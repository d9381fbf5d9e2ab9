// Finds the records of a list or object by id. The index is updated from the difference between two
// versions.
import { differenceOf, keysOf } from '../common/difference.js'
import { isPlain, isSameKind, isSameList } from '../sync/data/values.js'
import { itemId } from '../sync/data/item-identity.js'

export class RecordIndex {
  #scope
  /** @type {any} */ #value
  /** @type {Map<unknown, unknown>} */
  #records = new Map()
  /** Whether each part of the value is a record with an id of its own. */
  #isRegular = false
  /** @type {unknown[]} */ #ids = []
  #hasOldIds = false
  /**
   * The ids of the records that have changed, as strings. They are collected only while a caller
   * has put a set here.
   * @type {Set<string> | undefined}
   */
  changed

  /** @param {import('../sync/data/scope.js').Scope} scope */
  constructor(scope) {
    this.#scope = scope
  }

  /** Returns the same array until an id is added, removed or moved. */
  get ids() {
    if (this.#hasOldIds) {
      const entries = this.#entries(this.#value)
      const ids = [...new Set(entries.map(([id]) => id))]
      if (!isSameList(ids, this.#ids)) this.#ids = ids
      this.#hasOldIds = false
    }
    return this.#ids
  }

  /** @param {unknown} id */
  get(id) {
    return this.#records.get(isPlain(this.#value) ? `${id}` : id)
  }

  /** @param {any} value The key's current value. */
  update(value) {
    const old = this.#value
    this.#value = value
    if (old !== value && !(this.#isRegular && isSameKind(old, value) && this.#patch(old, value)))
      this.#rebuild(value)
    return this
  }

  /**
   * A copy of the value in which a record is replaced, or with `undefined` removed.
   * @type {(id: unknown, record: unknown) => unknown}
   */
  with(id, record) {
    const value = this.#value
    if (value instanceof Map) {
      const copy = new Map(value)
      if (record === undefined) copy.delete(id)
      else copy.set(id, record)
      return copy
    }
    if (Array.isArray(value)) {
      const copy = [...value]
      copy.splice(value.indexOf(this.get(id)), 1, ...(record === undefined ? [] : [record]))
      return copy
    }
    const copy = { ...value, [`${id}`]: record }
    if (record === undefined) delete copy[`${id}`]
    return copy
  }

  /** @type {(record: any, key: unknown) => unknown} */
  #idOf(record, key) {
    return Array.isArray(this.#value) ? itemId(record, this.#scope) : key
  }

  /** @type {(value: any) => [id: unknown, record: unknown][]} */
  #entries(value) {
    const parts =
      Array.isArray(value) || value instanceof Map
        ? value.entries()
        : Object.entries(isPlain(value) ? value : {})
    /** @type {[unknown, unknown][]} */
    const entries = Array.from(parts, ([key, record]) => [this.#idOf(record, key), record])
    return entries.filter(([id, record]) => id !== undefined && record !== undefined)
  }

  /** @param {any} value */
  #rebuild(value) {
    const old = this.#records
    this.#records = new Map(this.#entries(value))
    this.#isRegular = !Array.isArray(value) || this.#records.size === value.length
    this.#hasOldIds = true
    for (const id of this.changed ? [...old.keys(), ...this.#records.keys()] : [])
      if (old.get(id) !== this.#records.get(id)) this.changed?.add(`${id}`)
  }

  /**
   * Returns false if an id is missing or repeats.
   * @type {(old: object, value: object) => boolean}
   */
  #patch(old, value) {
    const { removed, added } = differenceOf(old, value)
    for (const [key, record] of removed) {
      const id = this.#idOf(record, key)
      this.#records.delete(id)
      this.changed?.add(`${id}`)
      this.#hasOldIds ||= !added.has(key) || this.#idOf(added.get(key), key) !== id
    }
    this.#hasOldIds ||= removed.size !== added.size
    if (isPlain(value)) this.#hasOldIds ||= !isSameList(keysOf(old), keysOf(value))
    for (const [key, record] of added) {
      const id = this.#idOf(record, key)
      if (id === undefined || record === undefined || this.#records.has(id)) return false
      this.#records.set(id, record)
      this.changed?.add(`${id}`)
    }
    return true
  }
}
