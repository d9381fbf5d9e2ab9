// Finds the records of a list or object by id. The index is updated from the difference between two
// versions.
import { differenceOf } from '../common/difference.js'
import { forApp, rowsOf, withParts } from '../common/tables.js'
import { decodeKey } from '../sync/data/map-keys.js'
import { isPlain, isSameKind, isSameList } from '../sync/data/values.js'
import { itemId } from '../sync/data/item-identity.js'

/** @import { Difference } from '../common/difference.js' */

/** @type {(before: unknown, after: unknown) => Difference | undefined} */
const differenceBetween = (before, after) => {
  if (isSameKind(before, after)) return differenceOf(before, after)
  const areMaps = before instanceof Map && after instanceof Map
  return areMaps ? rowsOf(before)?.differenceTo(rowsOf(after)) : undefined
}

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
      const ids = rowsOf(this.#value)?.keys.map((key) => this.#idOf(undefined, key)) ?? [
        ...new Set(this.#entries(this.#value).map(([id]) => id)),
      ]
      if (!isSameList(ids, this.#ids)) this.#ids = ids
      this.#hasOldIds = false
    }
    return this.#ids
  }

  /** @param {unknown} id */
  get(id) {
    return forApp(this.#records.get(isPlain(this.#value) ? `${id}` : id))
  }

  /** @param {any} value The key's current value. */
  update(value) {
    const old = this.#value
    this.#value = value
    if (old === value) return this
    const difference = this.#isRegular && differenceBetween(old, value)
    if (!difference || !this.#patch(difference)) this.#rebuild(value)
    return this
  }

  /**
   * A copy of the value in which a record is replaced, or with `undefined` removed.
   * @type {(id: unknown, record: unknown) => unknown}
   */
  with(id, record) {
    const value = this.#value
    const isRemoval = record === undefined
    if (!Array.isArray(value))
      return withParts(value, isRemoval ? [id] : [], isRemoval ? [] : [[id, record]])
    const copy = [...value]
    copy.splice(value.indexOf(this.#records.get(id)), 1, ...(isRemoval ? [] : [record]))
    return copy
  }

  /** @type {(record: any, key: unknown) => unknown} */
  #idOf(record, key) {
    if (Array.isArray(this.#value)) return itemId(record, this.#scope)
    return this.#value instanceof Map && rowsOf(this.#value) ? decodeKey(`${key}`) : key
  }

  /** @type {(value: any) => [id: unknown, record: unknown][]} */
  #entries(value) {
    const rows = rowsOf(value)
    const values = rows?.values()
    const parts =
      rows?.keys.map((key, index) => [key, values?.[index]]) ??
      (Array.isArray(value) || value instanceof Map
        ? value.entries()
        : Object.entries(isPlain(value) ? value : {}))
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
   * @param {Difference} difference
   */
  #patch({ removed, added, keepsOrder }) {
    for (const [key, record] of removed) {
      const id = this.#idOf(record, key)
      this.#records.delete(id)
      this.changed?.add(`${id}`)
      this.#hasOldIds ||= !added.has(key) || this.#idOf(added.get(key), key) !== id
    }
    this.#hasOldIds ||= removed.size !== added.size
    this.#hasOldIds ||= !keepsOrder && !Array.isArray(this.#value)
    for (const [key, record] of added) {
      const id = this.#idOf(record, key)
      if (id === undefined || record === undefined || this.#records.has(id)) return false
      this.#records.set(id, record)
      this.changed?.add(`${id}`)
    }
    return true
  }
}
