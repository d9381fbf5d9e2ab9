// Converts between a document's own values, which may have tables, and the plain data of the app.
//
// A table's object or `Map` is built when the app first reads it: an object that has a table in it becomes a
// copy with a getter. A value that the app makes of such an object becomes a table again, and keeps its
// identity for the app.
import { differenceOf, keysOf, largeDifference, rememberKeys } from '../../common/difference.js'
import { freeze, holdsTable, markFrozen } from '../../common/freeze.js'
import { globalMap } from '../../common/global-map.js'
import { originals, tables, twins } from '../../common/tables.js'
import { encodeKey } from './map-keys.js'
import { Rows } from './rows.js'
import { isId } from './scope.js'
import { MIN_ROWS, buildMap, tableOf, toRows, withRows } from './table.js'
import { isSameKind, isSameList, map } from './values.js'

/** @type {WeakMap<object, any>} */
const shown = /* @__PURE__ */ globalMap('shown')

/** @type {(original: object, plain: object) => void} */
const pair = (original, plain) => {
  shown.set(original, plain)
  originals.set(plain, original)
  // A binding may compare two versions of what the app sees.
  const rows = tables.get(original)
  if (rows && !holdsTable(rows.chunks)) twins.set(plain, rows)
  if (rows && !(plain instanceof Map)) rememberKeys(plain, rows.keys)
}

/**
 * Without a prototype, V8 makes the object a hash table at once, which takes half the time.
 * @type {(keys: string[], values: unknown[]) => object}
 */
const buildObject = (keys, values) => {
  const object = Object.create(null)
  for (let i = 0; i < keys.length; i++) object[keys[i]] = values[i]
  return Object.setPrototypeOf(object, Object.prototype)
}

/** @param {any} value */
const toPlain = (value) => {
  const rows = tables.get(value)
  if (rows) {
    const values = holdsTable(rows.chunks) ? rows.values().map(forApp) : rows.values()
    return (value instanceof Map ? buildMap : buildObject)(rows.keys, values)
  }
  if (value instanceof Map) return new Map([...value].map(([key, part]) => [key, forApp(part)]))
  if (value instanceof Set) return new Set([...value].map(forApp))
  if (Array.isArray(value)) return value.map(forApp)
  const copy = { ...value }
  for (const [key, part] of Object.entries(value))
    if (holdsTable(part)) Object.defineProperty(copy, key, { get: () => forApp(part) })
  return copy
}

/**
 * A deeply frozen value without its tables. The result is frozen too, and always the same object.
 * @type {(value: any) => any}
 */
export const forApp = (value) => {
  if (!holdsTable(value)) return value
  if (!shown.has(value)) pair(value, markFrozen(toPlain(value)))
  return shown.get(value)
}

/**
 * The keys of the app's object or `Map` as rows have them, and the entries that differ from `current`.
 * @type {(value: any, current: any, rows: Rows) => [string[], [string, unknown][]] | undefined}
 */
const compare = (value, current, rows) => {
  if (!(value instanceof Map)) {
    const { removed, added } = differenceOf(current, value)
    const gone = [...removed.keys()].filter((key) => !added.has(key))
    return [keysOf(value), [...gone.map((key) => /** @type {any} */ ([key])), ...added]]
  }
  /** @type {[string[], [string, unknown][]]} */
  const [keys, changes] = [[], []]
  const values = rows.values()
  for (const [given, part] of value) {
    if (!isId(given)) return undefined
    const key = encodeKey(given)
    const i = keys.push(key) - 1
    if (!Object.is(part, key === rows.keys[i] ? values[i] : rows.get(key)))
      changes.push([key, part])
  }
  const kept = !isSameList(keys, rows.keys) && new Set(keys)
  if (kept) for (const key of rows.keys) if (!kept.has(key)) changes.push([key, undefined])
  return [keys, changes]
}

/**
 * A value that replaces `current`, with a new version of each table that it was made of.
 * `convert` gets its parts.
 * @type {(value: any, current: any, convert?: (part: unknown, current: unknown) => unknown) => any}
 */
export const withTables = (value, current, convert = withTables) => {
  if (originals.has(value)) return originals.get(value)
  if (value === current || holdsTable(value)) return value
  const isMap = value instanceof Map && current instanceof Map
  const isAlike = isMap || isSameKind(value, current)
  const rows = isAlike && (isMap ? toRows(current) : tables.get(current))
  if (!rows)
    return !isMap && isAlike && holdsTable(current)
      ? map(value, (part, key) => convert(part, current[key]))
      : value
  const [keys, changes = []] = compare(value, current, rows) ?? []
  if (!keys || keys.length < MIN_ROWS) return value
  const next = rows.with(changes.map(([key, part]) => [key, convert(part, rows.get(key))]))
  // Rows cannot have `undefined`.
  if (next.keys.length !== keys.length) return value
  return tableOf(
    isSameList(next.keys, keys) ? next : new Rows(next.slots, next.chunks, keys),
    isMap,
  )
}

/**
 * The same for a deeply frozen value, which `forApp` then returns for the result.
 * @type {(value: any, current: any) => any}
 */
const fromApp = (value, current) => {
  const result = withTables(value, current, fromApp)
  if (result === value || !holdsTable(freeze(result, current, largeDifference))) return value
  pair(result, value)
  return result
}

/** For `tableFunctions` in common/tables.js. */
export const TABLE_FUNCTIONS = { forApp, fromApp, tableOf, withRows }
