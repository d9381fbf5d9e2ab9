// A position in synced data: its path, and the patterns of `local` and `merge` that apply below it.
import { fail } from '../../common/errors.js'
import { spend } from '../../common/work.js'
import { ANY, DEEP, parsePath } from './paths.js'
import { MAX_DEPTH, META, isPlain, isSameKind, own } from './values.js'

/** @import { MergeRule } from '../../types/stores.js' */
/** @import { Step } from './paths.js' */
/**
 * @typedef {{ path: Step[], value?: any, isDeep?: boolean }} Pattern A path relative to a scope, or
 *   with `isDeep` to any value below it. Its value is a default of `local`, or a rule of `merge`.
 */
/**
 * @typedef {object} Scope
 * @property {string | number} key
 * @property {number} depth
 * @property {Scope} [parent]
 * @property {Pattern[]} local
 * @property {Pattern[]} rules
 * @property {MergeRule} [rule]
 */
/** @typedef {Extract<MergeRule, object>['kind']} Kind */
/** @typedef {Record<string, MergeRule>} Rules */
/** @typedef {string | number} Id */

/** No synced path may have these keys. */
export const RESERVED = ['__proto__', '@@conflux']
/**
 * Arrays of ids under these keys merge like arrays of items. The names come from
 * `createEntityAdapter`, and from Redux's guide to normalized state.
 */
const ID_LISTS = ['ids', 'allIds']

/** @type {(pattern: Pattern, key: string | number) => boolean} */
const matches = ({ path }, key) => path[0] === ANY || path[0] === `${key}`

/** @type {(path: Step[], value: unknown) => Pattern} */
export const patternOf = (path, value) =>
  path[0] === DEEP ? { path: path.slice(1), value, isDeep: true } : { path, value }

/** @type {(patterns: Pattern[], key: string | number) => Pattern[]} */
const below = (patterns, key) => {
  const inner = []
  for (const pattern of patterns) {
    const { path, value, isDeep } = pattern
    if (path.length > 1 && matches(pattern, key)) inner.push(patternOf(path.slice(1), value))
    if (isDeep) inner.push(pattern)
  }
  return inner
}

/** @type {(scope: Scope, key: string | number) => Scope} */
export const enter = (scope, key) => {
  spend(10)
  const { local, rules } = scope
  return {
    key,
    depth: scope.depth + 1,
    parent: scope,
    local: local.length > 0 ? below(local, key) : local,
    rules: rules.length > 0 ? below(rules, key) : rules,
    rule: rules.find((rule) => rule.path.length === 1 && matches(rule, key))?.value,
  }
}

/**
 * The scope at a path from the root of the state.
 * @type {(path: string[], local?: Pattern[], rules?: Pattern[]) => Scope}
 */
export const scopeAt = (path, local = [], rules = []) =>
  path.reduce(enter, { key: '', depth: 0, local, rules })

/** @type {(values: Record<string, unknown>, deep?: string) => Pattern[]} */
export const patternsOf = (values, deep) =>
  Object.entries(values).map(([name, value]) => patternOf(parsePath(name, deep), value))

/** @type {(scope: Scope) => string[]} */
export const pathOf = ({ parent, key }) => (parent ? [...pathOf(parent), `${key}`] : [])

/**
 * The path as the app knows it. Only the root of a document has the rule `META`.
 * @type {(scope: Scope) => string[]}
 */
export const appPathOf = ({ parent, key, rule }) =>
  parent && rule !== META ? [...appPathOf(parent), `${key}`] : []

/** @type {(scope: Scope, key: string) => boolean} */
export const isLocal = ({ local }, key) =>
  local.length > 0 && local.some(({ path }) => path.length === 1 && path[0] === key)

/**
 * The keys of an object that are neither local nor `undefined`.
 * @type {(object: Record<string, any>, scope: Scope) => string[]}
 */
export const sharedKeys = (object, scope) => {
  const keys = Object.keys(object)
  spend(keys.length * (keys.length < 64 ? 2 : 40))
  return keys.filter((key) => object[key] !== undefined && !isLocal(scope, key))
}

/**
 * @param {unknown} value
 * @returns {value is Id}
 */
export const isId = (value) => typeof value === 'string' || Number.isFinite(value)

/**
 * The name of the id property for the object at `scope`, or for the items of the array there.
 * @param {Scope} scope
 */
export const idName = ({ rule }) => (typeof rule === 'string' ? rule : 'id')

/** @param {Scope} scope */
export const kindOf = ({ rule }) => (typeof rule === 'object' ? rule.kind : undefined)

/**
 * Whether the strings and numbers in the array at `scope` are their own ids.
 * @param {Scope} scope
 */
const isKeyedByValue = (scope) => {
  const kind = kindOf(scope)
  return kind ? kind === 'keyed' || kind === 'set' : ID_LISTS.includes(`${scope.key}`)
}

/**
 * The id of an item of the array at `scope`, if it has one.
 * @type {(item: any, scope: Scope) => Id | undefined}
 */
export const idOf = (item, scope) => {
  if (kindOf(scope) === 'positional') return undefined
  const id = isPlain(item) ? item[idName(scope)] : isKeyedByValue(scope) && item
  return isId(id) ? id : undefined
}

/**
 * Whether the option `merge` treats this as one value: a scalar, a list of numbers such as
 * `[x, y]`, or a value with the rule `false` or the kind `whole`.
 * @type {(value: unknown, scope: Scope) => boolean}
 */
export const isWhole = (value, scope) => {
  if (scope.rule === false || kindOf(scope) === 'whole') return true
  if (!Array.isArray(value)) return !isPlain(value)
  if (isKeyedByValue(scope) || kindOf(scope) === 'positional') return false
  spend(value.length / 2)
  return value.some((item) => typeof item === 'number')
}

/**
 * The scope of an array's item.
 * @type {(scope: Scope, item: unknown, index: number | string) => Scope}
 */
export const enterItem = (scope, item, index) => enter(scope, idOf(item, scope) ?? index)

/**
 * Whether a list of this length may have holes. The limit catches an id that is used as an index.
 * @type {(scope: Scope, length: number) => boolean}
 */
export const allowsHoles = (scope, length) => kindOf(scope) === 'positional' && length <= 100_000

/**
 * An array's item. A hole in a positional list counts as `null`, as it does in JSON.
 * @type {(list: unknown[], index: number, scope: Scope) => unknown}
 */
export const itemAt = (list, index, scope) =>
  list[index] === undefined && allowsHoles(scope, list.length) ? null : list[index]

/**
 * Deep equality, apart from local properties and the order of keys.
 * @type {(a: any, b: any, scope?: Scope) => boolean}
 */
export const isEqual = (a, b, scope = scopeAt([])) => {
  if (a === b) return true
  if (!isSameKind(a, b) || scope.depth > MAX_DEPTH) return false
  if (Array.isArray(a)) {
    spend(a.length === b.length ? 2 * a.length : 0)
    /** @type {(item: unknown, i: number) => boolean} */
    const differs = (item, i) =>
      item !== b[i] && !isEqual(itemAt(a, i, scope), itemAt(b, i, scope), enterItem(scope, item, i))
    // Unlike `every`, `findIndex` visits holes.
    return a.length === b.length && a.findIndex(differs) < 0
  }
  const keys = sharedKeys(a, scope)
  return (
    keys.length === sharedKeys(b, scope).length &&
    keys.every((key) => isEqual(a[key], own(b, key), enter(scope, key)))
  )
}

/** @type {(a: unknown, b: unknown, list: Scope) => boolean} */
export const isEqualItem = (a, b, list) => a === b || isEqual(a, b, enterItem(list, a, '*'))

const STORE_JSON =
  'store JSON there, give a Date, Map or Set its kind in `merge`, or name the property in `local`'

/** @type {(scope: Scope, what: string, remedy?: string) => Error} */
export const cannotSync = (scope, what, remedy = STORE_JSON) =>
  fail(
    'NOT_JSON',
    `\`${appPathOf(scope).slice(0, 12).join('.')}\` is ${what}, which cannot be synced: ${remedy}`,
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
 * A copy without local properties. Throws `NOT_JSON` for what cannot be sent. With the same `copies`,
 * the copies of two values share what the values share.
 * @type {(value: any, scope: Scope, copies?: Map<unknown, unknown>) => any}
 */
export const toShared = (value, scope, copies) => {
  if (value === null || typeof value === 'boolean' || isId(value)) return value
  if (!copies || scope.local.length > 0) return copyShared(value, scope, copies)
  if (!copies.has(value)) copies.set(value, copyShared(value, scope, copies))
  return copies.get(value)
}

/** @type {typeof toShared} */
const copyShared = (value, scope, copies) => {
  if (scope.depth > MAX_DEPTH)
    throw cannotSync(
      scope,
      `a cycle, or nested more than ${MAX_DEPTH} levels deep`,
      'store its parts side by side, and refer to them by id',
    )
  if (Array.isArray(value)) spend(2 * value.length)
  if (Array.isArray(value))
    return Array.from(value, (item, i) =>
      isId(item) ? item : toShared(itemAt(value, i, scope), enterItem(scope, item, i), copies),
    )
  if (isPlain(value))
    return Object.fromEntries(
      sharedKeys(value, scope).map((key) => [
        key,
        toShared(value[key], enterShared(scope, key), copies),
      ]),
    )
  throw cannotSync(
    scope,
    value === undefined || typeof value === 'number' ? `${value}` : `a ${value.constructor?.name}`,
  )
}

/**
 * Like `toShared`, but a value that is not JSON goes through `JSON.stringify`, as it would in the
 * app's own storage.
 * @type {(value: unknown, scope: Scope) => unknown}
 */
export const toStorable = (value, scope) => {
  try {
    return toShared(value, scope)
  } catch {
    return JSON.parse(JSON.stringify(value ?? null))
  }
}

/** @type {(item: unknown, list: Scope) => any} */
export const toSharedItem = (item, list) => toShared(item, enterItem(list, item, '*'))

/**
 * Whether a value has a property that is local at `scope`. Throws `NOT_JSON` like `toShared`.
 * @type {(value: unknown, scope: Scope) => boolean}
 */
export const hasLocal = (value, scope) =>
  value !== undefined && !isEqual(toShared(value, scope), value)
