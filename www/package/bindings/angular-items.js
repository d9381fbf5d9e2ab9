// Signal Forms identify an object in a list by a symbol that they write into it, which a frozen object
// refuses. So `sharedSignal` shows a view of the data, whose items are read-only but take symbols.
// An item's next version inherits them, as it would from a spread.
import { isDeeplyFrozen } from '../common/freeze.js'
import { matchParts } from '../sync/data/item-identity.js'
import {
  MAX_DEPTH,
  isContainer,
  isPlain,
  isSameKind,
  isSameList,
  map,
} from '../sync/data/values.js'

/** @import { Scope } from '../sync/data/scope.js' */

/** A document copies an object that has a symbol, instead of freezing it. */
const MARK = Symbol()
/** @type {WeakMap<object, any>} */ const viewOf = new WeakMap()
/** @type {WeakMap<object, any>} */ const dataOf = new WeakMap()

/** @type {(data: any, view: any, isItem: boolean) => void} */
const pair = (data, view, isItem) => {
  viewOf.set(data, view)
  dataOf.set(view, data)
  if (!isItem) return void Object.freeze(view)
  for (const key of Object.keys(view))
    Object.defineProperty(view, key, { writable: false, configurable: false })
  Reflect.defineProperty(view, MARK, { value: true })
}

/** @type {(a: any, b: any) => boolean} */
const hasSameParts = (a, b) =>
  Array.isArray(a) ? isSameList(a, b) : Object.keys(a).every((key) => Object.is(a[key], b[key]))

/** @type {(data: any, previous: any, scope: Scope, isItem?: boolean) => any} */
export const toView = (data, previous, scope, isItem = false) => {
  if (!isContainer(data) || scope.depth > MAX_DEPTH) return data
  const known = viewOf.get(data)
  if (known && (!isItem || MARK in known)) return known
  const before = dataOf.get(previous)
  const matchOf = matchParts(before, data, scope)
  const [isAlike, isList] = [isSameKind(before, data), Array.isArray(data)]
  const copy = map(data, (part, key) => {
    // A list that the app has set may have a frozen item, which needs a view.
    const hasView = isAlike && part === before[key] && !(isList && previous[key] === part)
    if (hasView) return previous[key]
    if (!isContainer(part)) return part
    const { source, scope } = matchOf(key)
    return toView(part, previous?.[source], scope, isList && isPlain(part))
  })
  if (isItem)
    for (const symbol of Object.getOwnPropertySymbols({ ...previous }))
      copy[symbol] = previous[symbol]
  pair(data, isItem || !hasSameParts(copy, data) ? copy : data, isItem)
  return viewOf.get(data)
}

/**
 * The data for a value that the app sets. Its new objects become views, and so keep their identity.
 * @type {(value: any, above?: unknown[]) => any}
 */
export const fromView = (value, above = []) => {
  if (!isContainer(value) || isDeeplyFrozen(value) || above.includes(value)) return value
  const known = dataOf.get(value)
  // An item also takes a new property, which is then saved.
  if (known && (Object.isFrozen(value) || Object.keys(known).length === Object.keys(value).length))
    return known
  const isItem = Array.isArray(above.at(-1)) && isPlain(value)
  const path = [...above, value]
  const copy = map(value, (part) => fromView(part, path))
  pair(isItem || !hasSameParts(copy, value) ? copy : value, value, isItem)
  return dataOf.get(value)
}
