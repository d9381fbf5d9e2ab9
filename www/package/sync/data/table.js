// A table stands for a large object or `Map` in a document, so that an edit need not copy it. It is a
// read-only proxy over rows.js, and the engine reads it like the value that it stands for. Only code
// that would visit every key asks for the rows. The app never gets a table: see plain-values.js.
import { keysOf } from '../../common/difference.js'
import { rowsOf, tables, twins } from '../../common/tables.js'
import { decodeKey, encodeKey } from './map-keys.js'
import { Rows } from './rows.js'
import { isId } from './scope.js'

/** A smaller value is quicker to copy. */
export const MIN_ROWS = 256

const refuse = () => false
const READ_ONLY = {
  set: refuse,
  defineProperty: refuse,
  deleteProperty: refuse,
  preventExtensions: refuse,
}

/** @type {ProxyHandler<{ rows: Rows }>} */
const AS_OBJECT = {
  ...READ_ONLY,
  get({ rows }, key) {
    const value = rows.get(/** @type {string} */ (key))
    return value === undefined ? Reflect.get(Object.prototype, key) : value
  },
  has: ({ rows }, key) =>
    rows.get(/** @type {string} */ (key)) !== undefined || key in Object.prototype,
  ownKeys: ({ rows }) => rows.keys,
  getOwnPropertyDescriptor({ rows }, key) {
    const value = rows.get(/** @type {string} */ (key))
    return value === undefined ? undefined : { value, enumerable: true, configurable: true }
  },
}

/** @type {(keys: string[], values: unknown[]) => Map<unknown, unknown>} */
export const buildMap = (keys, values) => {
  const map = new Map()
  for (let i = 0; i < keys.length; i++) map.set(decodeKey(keys[i]), values[i])
  return map
}

/** @type {ProxyHandler<{ rows: Rows, built?: any }>} */
const AS_MAP = {
  ...READ_ONLY,
  getPrototypeOf: () => Map.prototype,
  ownKeys: () => [],
  get(target, name) {
    const { rows } = target
    /** @param {unknown} key */
    const get = (key) => (isId(key) ? rows.get(encodeKey(key)) : undefined)
    if (name === 'get') return get
    if (name === 'has') return (/** @type {unknown} */ key) => get(key) !== undefined
    if (name === 'size') return rows.keys.length
    const member = Reflect.get(Map.prototype, name)
    if (typeof member !== 'function' || name === 'constructor') return member
    return member.bind((target.built ??= buildMap(rows.keys, rows.values())))
  },
}

/** @type {(rows: Rows, isMap?: boolean) => any} */
export const tableOf = (rows, isMap) => {
  const table = new Proxy({ rows }, isMap ? AS_MAP : AS_OBJECT)
  tables.set(table, rows)
  return table
}

/**
 * The rows of a table, or of an object or `Map` that nobody mutates. A small value has none, and neither has a
 * value that JSON cannot carry.
 * @type {(value: any) => Rows | undefined}
 */
export const toRows = (value) => {
  const [known, isMap] = [rowsOf(value), value instanceof Map]
  if (known || (isMap ? value.size : keysOf(value).length) < MIN_ROWS) return known
  /** @type {any[]} */
  const keys = isMap ? [...value.keys()] : keysOf(value)
  const values = isMap ? [...value.values()] : keys.map((key) => value[key])
  if (values.includes(undefined) || (isMap && !keys.every(isId))) return undefined
  const rows = Rows.from(isMap ? keys.map(encodeKey) : keys, values)
  twins.set(value, rows)
  return rows
}

/**
 * A table with these changes, or nothing if the value cannot be one.
 * @param {any} value
 * @param {[any, unknown?][]} changes A key without a value is deleted.
 * @param {string[]} [order] All keys of the result.
 */
export const withRows = (value, changes, order) => {
  const [rows, isMap] = [changes.every(([key]) => isId(key)) && toRows(value), value instanceof Map]
  if (!rows) return undefined
  const keyOf = isMap ? encodeKey : String
  const next = rows.with(
    changes.map(([key, part]) => [keyOf(key), part]),
    order,
  )
  return tableOf(next, isMap)
}
