// Turns what an app passes to a document into plain data, which can be frozen.
import { freeze, isDeeplyFrozen } from '../../common/freeze.js'
import { forApp, isTable } from '../../common/tables.js'
import { MAX_DEPTH, isContainer, isSameKind, map } from './values.js'

/** @import { largeDifference } from '../../common/difference.js' */

/**
 * Under this key, our proxies have a function that returns their plain data. It is a function
 * because Vue would make an object there reactive.
 */
export const DATA = /* @__PURE__ */ Symbol.for('conflux.data')

/**
 * Whether a list or object belongs to a framework's own state, which freezing would break. Solid and
 * MobX mark theirs with a symbol. The proxies of Svelte and Immer throw for any new prototype.
 * @param {any} value
 */
const isReactive = (value) => {
  try {
    Object.setPrototypeOf(value, Object.getPrototypeOf(value))
  } catch {
    return true
  }
  return Object.getOwnPropertySymbols(value).length > 0
}

/**
 * A deep copy without proxies or tables.
 * @type {(value: any, above?: unknown[]) => any}
 */
export const toData = (value, above = []) => {
  if (value?.[DATA]) return forApp(freeze(value[DATA]()))
  if (above.includes(value) || above.length > MAX_DEPTH) return value
  /** @param {unknown} part */
  const copy = (part) => toData(part, [...above, value])
  if (value instanceof Date) return new Date(value)
  if (value instanceof Map) return new Map([...value].map(copy))
  if (value instanceof Set) return new Set([...value].map(copy))
  return isContainer(value) ? map(value, copy) : (value?.__v_raw ?? value)
}

/**
 * Replaces our proxies, and the reactive objects of frameworks, with their current data. `current` is
 * the value that is being replaced. With `compare`, the parts that `value` shares with it are skipped.
 * @type {(value: any, current?: any, compare?: typeof largeDifference, above?: unknown[]) => any}
 */
export const withoutProxies = (value, current, compare, above = []) => {
  if (typeof value !== 'object' || !value || isDeeplyFrozen(value) || isTable(value)) return value
  if (value[DATA]) return value[DATA]()
  if (value.__v_raw) return toData(value)
  const isCollection = value instanceof Map || value instanceof Set
  if (isCollection && !above.includes(value)) {
    const path = [...above, value]
    /** @param {unknown} part */
    const clean = (part) => withoutProxies(part, undefined, undefined, path)
    let isClean = true
    value.forEach(
      (part, key) => (isClean &&= Object.is(clean(part), part) && Object.is(clean(key), key)),
    )
    if (isClean) return value
    const parts = [...value].map(clean)
    return value instanceof Map ? new Map(parts) : new Set(parts)
  }
  // The engine reports a cycle, and data that is too deep.
  if (!isContainer(value) || above.includes(value) || above.length > MAX_DEPTH) return value
  if (isReactive(value)) return toData(value)
  const [old, path] = [isSameKind(value, current) ? current : undefined, [...above, value]]
  let result = value
  const changed = old && compare?.(old, value)?.added.keys()
  for (const key of changed ?? (Array.isArray(value) ? value.keys() : Object.keys(value))) {
    const part = value[key]
    if (typeof part !== 'object') continue
    const data = withoutProxies(part, old?.[key], compare, path)
    if (Object.is(data, part)) continue
    if (result === value) result = Array.isArray(value) ? [...value] : { ...value }
    result[key] = data
  }
  return result
}
