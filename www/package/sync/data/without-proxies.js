// Turns what a Vue or Svelte app passes to a document into plain data.
import { MAX_DEPTH, isContainer, isSameKind, map } from './values.js'

/** @import { differenceOf } from '../../common/difference.js' */

/**
 * Under this key, our proxies have a function that returns their plain data. It is a function
 * because Vue would make an object there reactive.
 */
export const DATA = /* @__PURE__ */ Symbol.for('conflux.data')

/**
 * The objects that are known to contain no proxy.
 * @type {WeakSet<object>}
 */
const checked = /* @__PURE__ */ new WeakSet()

/**
 * A deep copy without proxies.
 * @type {(value: any, above?: unknown[]) => any}
 */
export const toData = (value, above = []) => {
  if (value?.[DATA]) return value[DATA]()
  if (above.includes(value) || above.length > MAX_DEPTH) return value
  /** @param {unknown} part */
  const copy = (part) => toData(part, [...above, value])
  if (value instanceof Map) return new Map([...value].map(copy))
  if (value instanceof Set) return new Set([...value].map(copy))
  return isContainer(value) ? map(value, copy) : (value?.__v_raw ?? value)
}

/**
 * Replaces our proxies, and Vue's reactive objects, with their current data. `current` is the value
 * that is being replaced. With `compare`, the parts that `value` shares with `current` are skipped.
 * @type {(value: any, current?: any, compare?: typeof differenceOf, depth?: number) => any}
 */
export const withoutProxies = (value, current, compare, depth = 0) => {
  if (value?.[DATA] || value?.__v_isReactive) return toData(value)
  // The engine reports a cycle, and data that is too deep.
  if (!isContainer(value) || checked.has(value) || depth > MAX_DEPTH) return value
  checked.add(value)
  const old = isSameKind(value, current) ? current : undefined
  let result = value
  for (const [key, part] of (old && compare?.(old, value).added) ?? Object.entries(value)) {
    const data = withoutProxies(part, old?.[key], compare, depth + 1)
    if (Object.is(data, part)) continue
    if (result === value) result = Array.isArray(value) ? [...value] : { ...value }
    result[key] = data
  }
  if (result !== value) checked.delete(value)
  return result
}
