// Freezes data in place, so that a mutation throws instead of being lost.
import { globalMap } from './global-map.js'

/** @import { differenceOf } from './difference.js' */

/**
 * The objects whose parts are frozen too. `Object.isFrozen` does not tell that, and is slow for a
 * large object.
 * @type {WeakMap<object, true>}
 */
const frozen = /* @__PURE__ */ globalMap('frozen')

/** @param {any} value */
export const isDeeplyFrozen = (value) => frozen.has(value)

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
 * Freezes lists, plain objects, dates, maps and sets, and returns the value. With `compare`, it skips
 * the parts that the value shares with `previous`.
 * @type {<Value>(value: Value, previous?: any, compare?: typeof differenceOf) => Value}
 */
export const freeze = (value, previous, compare) => {
  /** @type {any[]} Each value is followed by the one that it replaces. */
  const stack = [value, previous]
  while (stack.length > 0) {
    const [old, next] = [stack.pop(), stack.pop()]
    if (typeof next !== 'object' || !next || frozen.has(next)) continue
    const prototype = Object.getPrototypeOf(next)
    if (next instanceof Date || next instanceof Map || next instanceof Set) {
      const ofCollection = next instanceof Map ? MAP_MUTATORS : SET_MUTATORS
      for (const name of next instanceof Date ? DATE_MUTATORS : ofCollection)
        Reflect.defineProperty(next, name, { value: refuse })
      if ('values' in next) for (const part of next.values()) stack.push(part, undefined)
    } else if (!Array.isArray(next) && prototype && Object.getPrototypeOf(prototype)) continue
    else if (compare && frozen.has(old) && Object.getPrototypeOf(old) === prototype) {
      for (const [key, part] of compare(old, next).added) stack.push(part, old[key])
    } else {
      for (const part of Array.isArray(next) ? next : Object.values(next))
        if (typeof part === 'object' && !frozen.has(part)) stack.push(part, undefined)
    }
    frozen.set(Object.freeze(next), true)
  }
  return value
}
