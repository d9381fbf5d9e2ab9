// Finds and replaces a value in an app's state, by a path such as `['cards', id, 'text']`.
import { isDeeplyFrozen } from '../../common/freeze.js'
import { badArgument } from '../../common/options.js'
import { withParts } from '../../common/tables.js'
import { ANY, DEEP, hasMisplacedDeep, parsePath } from './paths.js'
import { allowsHoles, enter, idOf, isId } from './scope.js'
import { groupBy, isContainer, own } from './values.js'

/** @import { Step } from './paths.js' */
/** @import { Id, Scope } from './scope.js' */
/**
 * @typedef {{ value: unknown, keys: Id[], ids: Id[] }} Found In `keys`, the path names each list
 *   item by its index. In `ids`, it names each by its id.
 */

/**
 * Parses the path that a function has received, which must have at least `least` steps.
 * @type {(caller: string, path: any, least: number) => Step[]}
 */
export const checkedPath = (caller, path, least) => {
  const given = typeof path === 'string' ? [path] : path
  const isPath = Array.isArray(given) && given.every((step) => isId(step?.key ?? step))
  const steps = isPath && parsePath(path)
  if (!steps || steps.length < least || hasMisplacedDeep(steps))
    throw badArgument(caller, "a key, or a path such as ['cards', id, 'text']", path)
  return steps
}

/** @type {(value: any, key: Id) => unknown} */
const childOf = (value, key) => {
  if (Array.isArray(value)) return value[Number(key)]
  return value instanceof Map ? value.get(key) : own(value, `${key}`)
}

/** @param {unknown} value */
const hasItems = (value) => isContainer(value) || value instanceof Map

/** An index of a list costs about as much as this many searches. */
const SEARCHES = 4
/** @type {WeakMap<object, { scope: Scope, searches: number, byId?: Map<string, number[]> }>} */
const searched = /* @__PURE__ */ new WeakMap()

/**
 * The indexes of a list at which an item may have this id. When items shift, every bound field and
 * every form looks for its own, so a frozen list that is searched often gets an index.
 * @type {(list: unknown[], scope: Scope, id: Step) => Iterable<number>}
 */
const indexesOf = (list, scope, id) => {
  const known = searched.get(list) ?? { scope, searches: 0 }
  if (isDeeplyFrozen(list)) searched.set(list, known)
  const hasSameIds = known.scope.rule === scope.rule && known.scope.key === scope.key
  if (!hasSameIds || known.searches++ < SEARCHES) return list.keys()
  known.byId ??= groupBy([...list.keys()], (i) => `${idOf(list[i], scope) ?? i}`)
  return known.byId.get(`${id}`) ?? []
}

/**
 * The last property of the path may be missing, and so may a cell or a row of a grid.
 * @param {unknown} state
 * @param {Step[]} path
 * @param {Scope} rootScope
 * @param {Found} [previous] The result of the last search. Its items are tried first, so that a
 *   field does not search its list after every change.
 * @param {(value: unknown) => boolean} [accepts]
 */
export const findValue = (state, path, rootScope, previous, accepts = () => true) => {
  /** @type {(value: any, scope: Scope, index: number) => Found | undefined} */
  const search = (value, scope, index) => {
    const step = path[index]
    const isCell = /^(0|[1-9]\d*)$/.test(`${step}`) && allowsHoles(scope, Number(step) + 1)
    if (isCell) value ??= []
    const [isList, isMap] = [Array.isArray(value), value instanceof Map]
    if (index === path.length) return accepts(value) ? { value, keys: [], ids: [] } : undefined
    if (!hasItems(value)) return undefined
    // The step after a wildcard must tell the right value from all others. So it cannot be a
    // missing key, and after `**` not an index either.
    const isAfterDeep = path[index - 1] === DEEP
    const mustExist = isAfterDeep || path[index - 1] === ANY
    /** @param {Id} key */
    const idAt = (key) => (isList ? idOf(childOf(value, key), scope) : undefined) ?? key
    /** @param {Id} key */
    const visit = (key) => {
      const [child, id] = [childOf(value, key), idAt(key)]
      if (child === undefined && (mustExist || (isList && !isCell))) return undefined
      if (isAfterDeep && isList && idOf(child, scope) === undefined) return undefined
      const found = search(child, enter(scope, id), step === DEEP ? index : index + 1)
      return found && { ...found, keys: [key, ...found.keys], ids: [id, ...found.ids] }
    }
    const isWildcard = step === ANY || step === DEEP
    if (isList && isCell) return visit(Number(step))
    if (!isList && !isWildcard)
      return visit(isMap && (value.has(step) || !value.has(`${step}`)) ? step : `${step}`)

    /** @param {Id} id */
    const matches = (id) => isWildcard || `${id}` === `${step}`
    const depth = scope.depth - rootScope.depth
    const [lastKey, lastId] = [previous?.keys[depth], previous?.ids[depth]]
    const isInPlace = lastKey !== undefined && idAt(lastKey) === lastId && matches(lastId)
    const isAbove = step !== DEEP || Number(previous?.keys.length) - depth >= path.length - index
    let found = isInPlace && isAbove ? visit(lastKey) : undefined
    if (step === DEEP) found ??= search(value, scope, index + 1)
    if (found) return found
    // A list can have both the ids 1 and '1', or the id '*'. The exact one goes first.
    const others = []
    const keys = isList && !isWildcard ? indexesOf(value, scope, step) : undefined
    for (const key of keys ?? (isList || isMap ? value.keys() : Object.keys(value))) {
      const id = idAt(key)
      if (id === (step ?? '*')) found = visit(key)
      else if (matches(id)) others.push(key)
      if (found) return found
    }
    for (const key of others) found ??= visit(key)
    return found
  }
  return search(state, rootScope, 0)
}

/**
 * Like `findValue`, but skips lists and objects, because typing must not replace a whole item.
 * @type {(state: unknown, path: Step[], scope: Scope, previous?: Found) => Found | undefined}
 */
export const findText = (state, path, scope, previous) =>
  findValue(state, path, scope, previous, (value) => !hasItems(value))

/** @type {(value: any, keys: Id[], next: unknown, copy?: typeof withParts) => any} */
export const withValue = (value, keys, next, copy = withParts) => {
  if (keys.length === 0) return next
  const [key, ...rest] = keys
  const child = withValue(childOf(value, key), rest, next, copy)
  return typeof key === 'number' && !(value instanceof Map)
    ? Object.assign([...(value ?? [])], { [key]: child })
    : copy(value ?? {}, [], [[key, child]])
}
