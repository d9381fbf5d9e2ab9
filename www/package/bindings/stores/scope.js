// A position in synced data: its path, and which properties below it stay in the page.
import { fail } from '../../common/errors.js'
import { isPlain, isSameKind, own } from './values.js'

/**
 * @typedef {{ path: string[], value?: unknown }} Local A `local` pattern, relative to a scope, and
 *   its default value.
 */
/** @typedef {{ key: string | number, local: Local[], depth: number, parent?: Scope }} Scope */
/** @typedef {string | number} Id */

/** No synced path may have these keys. */
export const RESERVED = ['__proto__', '@@conflux']
/**
 * Arrays of ids under these keys merge like arrays of items: those of `createEntityAdapter`, and of
 * Redux's guide to normalized state.
 */
const ID_LISTS = ['ids', 'allIds']
/** Deeper data is taken for a cycle. */
const MAX_DEPTH = 500

/** @type {(scope: Scope, key: string | number) => Scope} */
export const enter = (scope, key) => {
  let { local } = scope
  if (local.length > 0) {
    local = local
      .filter(({ path }) => path.length > 1 && (path[0] === '*' || path[0] === `${key}`))
      .map(({ path, value }) => ({ path: path.slice(1), value }))
  }
  return { key, local, depth: scope.depth + 1, parent: scope }
}

/**
 * The scope at a path from the root of the state.
 * @type {(path: string[], local?: Local[]) => Scope}
 */
export const scopeAt = (path, local = []) => path.reduce(enter, { key: '', local, depth: 0 })

/** @type {(scope: Scope) => string[]} */
export const pathOf = ({ parent, key }) => (parent ? [...pathOf(parent), `${key}`] : [])

/** @type {(scope: Scope, key: string) => boolean} */
export const isLocal = ({ local }, key) =>
  local.length > 0 && local.some(({ path }) => path.length === 1 && path[0] === key)

/**
 * The keys of an object that count: neither local nor `undefined`.
 * @type {(object: Record<string, any>, scope: Scope) => string[]}
 */
export const sharedKeys = (object, scope) =>
  Object.keys(object).filter((key) => object[key] !== undefined && !isLocal(scope, key))

/**
 * @param {unknown} value
 * @returns {value is Id}
 */
export const isId = (value) => typeof value === 'string' || Number.isFinite(value)

/**
 * The id of an item of the array at `scope`, if it has one.
 * @type {(item: any, scope: Scope) => Id | undefined}
 */
export const idOf = (item, scope) => {
  const id = isPlain(item) ? item.id : ID_LISTS.includes(`${scope.key}`) && item
  return isId(id) ? id : undefined
}

/**
 * The scope of an array's item.
 * @type {(scope: Scope, item: unknown, index: number) => Scope}
 */
export const enterItem = (scope, item, index) => enter(scope, idOf(item, scope) ?? index)

/**
 * Deep equality, apart from local properties and the order of keys.
 * @type {(a: any, b: any, scope?: Scope) => boolean}
 */
export const isEqual = (a, b, scope = scopeAt([])) => {
  if (a === b) return true
  if (!isSameKind(a, b) || scope.depth > MAX_DEPTH) return false
  if (Array.isArray(a))
    return (
      a.length === b.length && a.every((item, i) => isEqual(item, b[i], enterItem(scope, item, i)))
    )
  const keys = sharedKeys(a, scope)
  return (
    keys.length === sharedKeys(b, scope).length &&
    keys.every((key) => isEqual(a[key], own(b, key), enter(scope, key)))
  )
}

/** @type {(scope: Scope, what: string) => Error} */
const cannotSync = (scope, what) =>
  fail(
    'NOT_JSON',
    `\`${pathOf(scope).slice(0, 12).join('.')}\` is ${what}, which cannot be synced: store JSON there, or name the property in \`local\``,
  )

/**
 * Like `enter`, for a property that is about to be sent.
 * @type {(scope: Scope, key: string) => Scope}
 */
export const enterShared = (scope, key) => {
  if (RESERVED.includes(key)) throw cannotSync(enter(scope, key), 'a reserved key')
  return enter(scope, key)
}

/**
 * A copy without local properties. Throws `NOT_JSON` for what cannot be sent.
 * @type {(value: any, scope: Scope) => any}
 */
export const toShared = (value, scope) => {
  if (value === null || typeof value === 'boolean' || isId(value)) return value
  if (scope.depth > MAX_DEPTH) throw cannotSync(scope, 'a cycle')
  if (Array.isArray(value))
    return Array.from(value, (item, i) => toShared(item, enterItem(scope, item, i)))
  if (isPlain(value))
    return Object.fromEntries(
      sharedKeys(value, scope).map((key) => [key, toShared(value[key], enterShared(scope, key))]),
    )
  throw cannotSync(
    scope,
    value === undefined || typeof value === 'number' ? `${value}` : `a ${value.constructor?.name}`,
  )
}
