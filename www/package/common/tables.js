// What code outside the engine knows of tables (sync/data/table.js). A table stands for a large object or
// `Map` in a document. Only a document's engine makes them, so a page that has not loaded it has none.
import { globalMap } from './global-map.js'

/** @import { TABLE_FUNCTIONS } from '../sync/data/plain-values.js' */
/** @import { Rows } from '../sync/data/rows.js' */

/** @type {WeakMap<object, Rows>} */
export const tables = /* @__PURE__ */ globalMap('tables')
/**
 * The plain objects and maps that have the same contents as a table.
 * @type {WeakMap<object, Rows>}
 */
export const twins = /* @__PURE__ */ globalMap('twins')
/**
 * The document's own value for each result of `forApp` that differs from it.
 * @type {WeakMap<object, object>}
 */
export const originals = /* @__PURE__ */ globalMap('originals')

/** @type {(value: any) => boolean} */
export const isTable = (value) => tables.has(value)

/** @type {(value: any) => Rows | undefined} */
export const rowsOf = (value) => tables.get(value) ?? twins.get(value)

/**
 * Takes what the app was given, and returns it with its tables, so that reading a part builds nothing.
 * @type {<Value>(value: Value) => Value}
 */
export const originalOf = (value) => /** @type {any} */ (originals.get(Object(value))) ?? value

/**
 * A document's model adds its functions here. That keeps them out of the code that loads before the first paint,
 * and out of a store's.
 * @type {Partial<typeof TABLE_FUNCTIONS>}
 */
export const tableFunctions = /* @__PURE__ */ (() =>
  (Object(globalThis)[Symbol.for('conflux.tableFunctions')] ??= {}))()

/**
 * A frozen value of a document as plain data.
 * @type {<Value>(value: Value) => Value}
 */
export const forApp = (value) => tableFunctions.forApp?.(value) ?? value

/**
 * A copy of an object or `Map`. Keys are deleted first, so one that is also written goes last.
 * @type {(value: any, deleted: any[], written: [any, unknown][]) => any}
 */
export const copyWithParts = (value, deleted, written) => {
  const isMap = value instanceof Map
  const copy = isMap ? new Map(value) : { ...value }
  for (const key of deleted) isMap ? copy.delete(key) : delete copy[key]
  for (const [key, part] of written) isMap ? copy.set(key, part) : (copy[key] = part)
  return copy
}

/**
 * The same for a value of a document. A large result is a table, which `set` does not search for proxies.
 * @type {typeof copyWithParts}
 */
export const withParts = (value, deleted, written) => {
  const gone = deleted.map((key) => /** @type {[any]} */ ([key]))
  // A table cannot have `undefined`.
  const isDefined = written.every(([, part]) => part !== undefined)
  const table = isDefined && tableFunctions.withRows?.(value, [...gone, ...written])
  return table || copyWithParts(value, deleted, written)
}
