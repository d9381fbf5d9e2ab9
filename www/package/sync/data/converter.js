// Converts between a store's `Date`, `Map` and `Set` values and the JSON that is shared, at the
// paths that have such a rule. The JSON is stored, so it is a format:
//
// | kind   | JSON                                                                                 |
// | ------ | ------------------------------------------------------------------------------------ |
// | `date` | an ISO string                                                                        |
// | `set`  | a list                                                                               |
// | `map`  | an object. The number 5 is the key `#5`, and the string `#5` gets another `#` first. |
//
// A value that does not fit its rule stays as it is. If such a value is not JSON, sending it fails
// with an error that names its path.
import { patchList, patchObject, patchTable } from './copies.js'
import { LARGE, differenceOf, keysOf } from '../../common/difference.js'
import { freezeShallowly, isFrozen } from '../../common/freeze.js'
import { isTable, tableFunctions, tables } from '../../common/tables.js'
import { decodeKey, encodeKey } from './map-keys.js'
import { readParts, writeParts } from './parts.js'
import { enter, isId, kindOf } from './scope.js'
import { isContainer, isPlain, isSameKind, map } from './values.js'

/** @import { Part } from './parts.js' */
/** @import { Id, Kind, Scope } from './scope.js' */
/** @import { Slices } from './values.js' */

/** @param {any} rule */
export const isConversion = (rule) => ['date', 'map', 'set'].includes(rule?.kind)

/** @type {(value: unknown, kind?: Kind) => any} */
export const unwrap = (value, kind) => {
  if (kind === 'date' && value instanceof Date) return value.toJSON() ?? value
  if (kind === 'set' && value instanceof Set) return [...value]
  if (kind !== 'map' || !(value instanceof Map)) return value
  const rows = tables.get(value)
  if (rows) return tableFunctions.tableOf?.(rows)
  if (![...value.keys()].every(isId)) return value
  return Object.fromEntries([...value].map(([key, part]) => [encodeKey(key), part]))
}

/** @type {(json: unknown, kind?: Kind) => unknown} */
export const wrap = (json, kind) => {
  if (kind === 'date' && typeof json === 'string' && /^[+-]?\d{4,6}-\d\d-\d\d/.test(json))
    return Number.isNaN(Date.parse(json)) ? json : new Date(json)
  if (kind === 'set' && Array.isArray(json)) return new Set(json)
  if (kind !== 'map' || !isPlain(json)) return json
  const rows = tables.get(json)
  if (rows) return tableFunctions.tableOf?.(rows, true)
  return new Map(Object.entries(json).map(([key, part]) => [decodeKey(key), part]))
}

/**
 * Like `map`, but converts only the parts of a large value that have changed since an earlier
 * version. Returns nothing if the value is small, or is not the same kind of container.
 * @type {(value: any, last: [any, any], convert: (part: unknown, key: Id) => unknown) => unknown}
 */
const remap = (value, [old, oldResult], convert) => {
  if (!isSameKind(value, old) || !isSameKind(value, oldResult)) return undefined
  if ((Array.isArray(old) ? oldResult : keysOf(old)).length < LARGE) return undefined
  const { removed, added } = differenceOf(old, value)
  const parts = new Map([...added].map(([key, part]) => [key, convert(part, key)]))
  if (Array.isArray(value)) return patchList(oldResult, { removed, added: parts })
  const gone = [...removed.keys()].filter((key) => !parts.has(key))
  const deletions = new Map(gone.map((key) => [key, undefined]))
  const patch = isTable(value) ? patchTable : patchObject
  return patch(oldResult, [...deletions, ...parts], keysOf(value))
}

/** Converts the values at one path. Whatever has not changed keeps its identity, on both sides. */
class PathConverter {
  #scope
  #hasInner
  /** @type {Map<string, PathConverter>} */
  #children = new Map()
  /** @type {WeakMap<object, any>} */
  #jsonOf = new WeakMap()
  /** @type {WeakMap<object, unknown>} */
  #valueOf = new WeakMap()
  /**
   * Maps the JSON of a store's long list to a private copy, which the app cannot sort in place.
   * @type {WeakMap<object, unknown[]>}
   */
  #itemsOf = new WeakMap()

  /** @param {Scope} scope */
  constructor(scope) {
    this.#scope = scope
    this.#hasInner = scope.rules.some(({ value }) => isConversion(value))
    this.isNeeded = this.#hasInner || isConversion(scope.rule)
  }

  /** @type {(value: any, previous?: any) => any} */
  toJson(value, previous) {
    if (!this.isNeeded) return value
    if (this.#jsonOf.has(value)) return this.#jsonOf.get(value)
    const oldJson = this.#jsonOf.get(previous)
    const kind = kindOf(this.#scope)
    const old = this.#hasInner && isTable(value) ? unwrap(previous, kind) : previous
    const json = this.#mapParts(
      unwrap(value, kind),
      (child, part, key) => child.toJson(part, old?.[key]),
      oldJson && [this.#itemsOf.get(oldJson) ?? old, oldJson],
    )
    this.#remember(value, json)
    return json
  }

  /** @type {(json: any, previous?: unknown) => unknown} */
  fromJson(json, previous) {
    if (!this.isNeeded) return json
    const oldJson = this.toJson(previous)
    if (previous !== undefined && oldJson === json) return previous
    if (this.#valueOf.has(json)) return this.#valueOf.get(json)
    const kind = kindOf(this.#scope)
    const old = this.#hasInner ? Object(unwrap(previous, kind)) : undefined
    const value = wrap(
      this.#mapParts(json, (child, part, key) => child.fromJson(part, old[key]), [
        oldJson,
        this.#itemsOf.get(oldJson) ?? (isTable(json) ? old : previous),
      ]),
      kind,
    )
    this.#remember(value, json)
    return value
  }

  /** @type {(value: any, json: any) => void} */
  #remember(value, json) {
    if (Object(value) === value) this.#jsonOf.set(value, json)
    if (isContainer(json)) this.#valueOf.set(json, value)
    if (this.#hasInner && Array.isArray(value) && value.length >= LARGE && !Object.isFrozen(value))
      this.#itemsOf.set(json, [...value])
  }

  /**
   * @param {any} value
   * @param {(child: PathConverter, part: unknown, key: Id) => unknown} convert
   * @param {[any, any]} [last] An earlier value and its result.
   */
  #mapParts(value, convert, last) {
    if (!this.#hasInner || !isContainer(value)) return value
    /** @type {(part: unknown, key: Id) => unknown} */
    const convertPart = (part, key) => convert(this.#child(`${key}`), part, key)
    const result = (last && remap(value, last, convertPart)) ?? map(value, convertPart)
    return isFrozen(value) ? freezeShallowly(result) : result
  }

  /** @param {string} key */
  #child(key) {
    const name = this.#scope.rules.some(({ path }) => path[0] === key) ? key : '*'
    const child = this.#children.get(name) ?? new PathConverter(enter(this.#scope, name))
    this.#children.set(name, child)
    return child
  }
}

export class Converter {
  #parts

  /** @param {Part[]} parts */
  constructor(parts) {
    this.#parts = parts
      .map((part) => ({ ...part, converter: new PathConverter(part.scope) }))
      .filter(({ converter }) => converter.isNeeded)
  }

  /**
   * @param {Slices} values Parts of a store, by name.
   * @param {Slices} [previous] The previous version of `values`. Unchanged parts are not converted
   *   again.
   */
  toJson(values, previous) {
    const result = { ...values }
    for (const { name, converter } of this.#parts)
      if (name in values) result[name] = converter.toJson(values[name], previous?.[name])
    return result
  }

  /**
   * @param {Slices} values
   * @param {Slices} [shown] The store's parts, whose unchanged dates are reused.
   */
  fromJson(values, shown) {
    const result = { ...values }
    for (const { name, converter } of this.#parts)
      if (name in values) result[name] = converter.fromJson(values[name], shown?.[name])
    return result
  }

  /** @type {(state: Slices) => Slices} */
  stateToJson(state) {
    return writeParts(this.#parts, state, this.toJson(readParts(this.#parts, state)))
  }

  /** @type {(state: Slices) => Slices} */
  stateFromJson(state) {
    return writeParts(this.#parts, state, this.fromJson(readParts(this.#parts, state)))
  }
}
