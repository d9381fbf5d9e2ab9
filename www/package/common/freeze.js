// Freezes data in place, so that a mutation throws instead of being lost.
import { globalMap } from './global-map.js'
import { isTable, rowsOf, tables } from './tables.js'

/** @import { largeDifference } from './difference.js' */

/**
 * The objects whose parts are frozen too. `Object.isFrozen` does not tell that, and is slow for a
 * large object. The entry is true for a table, and for each value around one.
 * @type {WeakMap<object, boolean>}
 */
const frozen = /* @__PURE__ */ globalMap('frozen')

/** @param {any} value */
export const isDeeplyFrozen = (value) => frozen.has(value)

/** @param {any} value It must be deeply frozen. */
export const holdsTable = (value) => frozen.get(value) === true

/**
 * Like `Object.isFrozen`, which a proxy such as a table cannot satisfy.
 * @param {any} value
 */
export const isFrozen = (value) => isTable(value) || Object.isFrozen(value)

/** @type {<Value>(value: Value) => Value} */
export const freezeShallowly = (value) => (isTable(value) ? value : Object.freeze(value))

/** @this {object} */
function refuse() {
  throw new TypeError(`This ${this.constructor.name} is read-only: set a changed copy instead`)
}

/**
 * `Object.freeze` does not protect the contents of a date, map or set.
 * @type {(type: Function) => string[]}
 */
const mutatorsOf = ({ prototype }) =>
  Object.getOwnPropertyNames(prototype).filter((it) => /^(set|add|delete|clear|getOrIns)/.test(it))
const [DATE_MUTATORS, MAP_MUTATORS, SET_MUTATORS] = /* @__PURE__ */ [Date, Map, Set].map(mutatorsOf)

/**
 * Freezes a value whose parts are deeply frozen, or are about to be.
 * @type {<Value extends object>(value: Value) => Value}
 */
export const markFrozen = (value) => {
  const ofCollection = value instanceof Map ? MAP_MUTATORS : value instanceof Set && SET_MUTATORS
  for (const name of value instanceof Date ? DATE_MUTATORS : ofCollection || [])
    Reflect.defineProperty(value, name, { value: refuse })
  frozen.set(Object.freeze(value), false)
  return value
}

/** @param {any} part */
const needsVisit = (part) => typeof part === 'object' && frozen.get(part) !== false

/**
 * Freezes lists, plain objects, dates, maps and sets, and returns the value. With `compare`, it skips
 * the parts that the value shares with `previous`.
 * @type {<Value>(value: Value, previous?: any, compare?: typeof largeDifference) => Value}
 */
export const freeze = (value, previous, compare) => {
  /** @type {{ next: any, old?: any, outer?: any }[]} `old` is the value that `next` replaces. */
  const stack = [{ next: value, old: previous }]
  for (let outer; (outer = stack.pop());) {
    const { next, old } = outer
    if (typeof next !== 'object' || !next) continue
    const [known, rows] = [frozen.get(next), tables.get(next)]
    if (known || rows) for (let it = outer; it; it = it.outer) frozen.set(it.next, true)
    if (known !== undefined) continue
    if (rows) {
      stack.push({ next: rows.chunks, old: rowsOf(old)?.chunks })
      continue
    }
    const prototype = Object.getPrototypeOf(next)
    const isCollection = next instanceof Map || next instanceof Set
    const isIterable = isCollection || Array.isArray(next)
    if (!(isIterable || next instanceof Date) && prototype && Object.getPrototypeOf(prototype))
      continue
    // A table in a skipped part would go unnoticed.
    const canSkip = frozen.get(tables.get(old)?.chunks ?? old) === false && !isCollection
    const difference = canSkip && Object.getPrototypeOf(old) === prototype && compare?.(old, next)
    if (difference) {
      for (const [key, part] of difference.added) stack.push({ next: part, old: old[key], outer })
    } else if (isCollection) {
      for (const part of next.values()) if (needsVisit(part)) stack.push({ next: part, outer })
    } else {
      for (const key of isIterable ? next.keys() : Object.keys(next))
        if (needsVisit(next[key])) stack.push({ next: next[key], old: old?.[key], outer })
    }
    markFrozen(next)
  }
  return value
}
