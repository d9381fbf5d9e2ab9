// Finds and replaces a text in an app's state, by a path such as `['cards', id, 'text']`.
import { enter, idOf } from '../data/scope.js'
import { isPlain, own } from '../data/values.js'

/** @import { Id, Scope } from '../data/scope.js' */
/**
 * @typedef {{ value: unknown, keys: Id[], ids: Id[] }} Found In `keys`, the path names each list
 *   item by its index. In `ids`, it names each by its id.
 */

/** @type {(value: any, key: Id) => unknown} */
const childOf = (value, key) => {
  if (Array.isArray(value)) return value[Number(key)]
  return value instanceof Map ? value.get(key) : own(value, `${key}`)
}

/**
 * The last property of the path may be missing. `likely` has the keys to try first, so that a field
 * does not search its list after every change.
 * @type {(value: any, path: readonly Id[], scope: Scope, likely?: Id[]) => Found | undefined}
 */
export const findText = (value, path, scope, likely = []) => {
  if (path.length === 0) return { value, keys: [], ids: [] }
  const isList = Array.isArray(value)
  if (!isList && !isPlain(value) && !(value instanceof Map)) return undefined
  const [step, ...rest] = path
  /** @param {Id} key */
  const visit = (key) => {
    const child = childOf(value, key)
    const id = (isList ? idOf(child, scope) : undefined) ?? key
    if ((isList && child === undefined) || (step !== '*' && `${id}` !== `${step}`)) return undefined
    const found = findText(child, rest, enter(scope, id), likely.slice(1))
    return found && { ...found, keys: [key, ...found.keys], ids: [id, ...found.ids] }
  }
  if (!isList && step !== '*') return visit(`${step}`)
  let found = likely.length > 0 ? visit(likely[0]) : undefined
  if (found) return found
  for (const key of isList || value instanceof Map ? value.keys() : Object.keys(value))
    if ((found = visit(key))) break
  return found
}

/** @type {(value: any, keys: Id[], text: string) => any} */
export const withText = (value, keys, text) => {
  if (keys.length === 0) return text
  const [key, ...rest] = keys
  const child = withText(childOf(value, key), rest, text)
  if (value instanceof Map) return new Map(value).set(key, child)
  return Array.isArray(value)
    ? Object.assign([...value], { [key]: child })
    : { ...value, [key]: child }
}
