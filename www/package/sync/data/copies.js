// Makes a shallow copy of a list or object, with some of its parts changed.
import { LARGE, keysOf, remember, rememberKeys } from '../../common/difference.js'
import { tableFunctions } from '../../common/tables.js'
import { spend } from '../../common/work.js'

/** @import { Difference } from '../../common/difference.js' */

/** Up to this many native splices are quicker than one loop over the list. */
const MAX_SPLICES = 100

/**
 * A list with a difference applied. The values in `removed` are ignored: only its indexes are used.
 * @param {any[]} list
 * @param {Difference<number>} difference
 * @param {boolean} [isSpare] Nobody needs `list` any more, so it may become the result.
 * @returns {any[]}
 */
export const patchList = (list, { removed, added }, isSpare) => {
  const isInPlace = removed.size === added.size && [...added.keys()].every((i) => removed.has(i))
  spend(list.length * (isInPlace ? 0.5 : Math.min(10, 0.5 * (removed.size + added.size))))
  if (!isInPlace && removed.size + added.size > MAX_SPLICES) {
    const kept = list.filter((_, i) => !removed.has(i)).values()
    const length = list.length - removed.size + added.size
    return Array.from({ length }, (_, j) => (added.has(j) ? added.get(j) : kept.next().value))
  }
  const result = isSpare ? list : [...list]
  if (isInPlace) {
    for (const [index, item] of added) result[index] = item
  } else {
    for (const index of [...removed.keys()].reverse()) result.splice(index, 1)
    for (const [index, item] of added) result.splice(index, 0, item)
  }
  return result
}

/**
 * V8 stores a large object as a hash table, and spreading such an object takes twice as long as
 * this loop.
 * @type {(object: Record<string, any>, keys: string[]) => Record<string, any>}
 */
const copyProperties = (object, keys) => {
  const copy = Object.create(null)
  for (let i = 0; i < keys.length; i++) copy[keys[i]] = object[keys[i]]
  return Object.setPrototypeOf(copy, Object.prototype)
}

/**
 * Returns a copy of an object with `changes` applied, and remembers the difference (difference.js).
 * `undefined` deletes a key.
 * @param {Record<string, any>} object
 * @param {Iterable<[string, unknown]>} changes
 * @param {string[]} [keys] The order of the keys in a large copy. Any key that `object` lacks must
 *   be in `changes`.
 */
export const patchObject = (object, changes, keys = keysOf(object)) => {
  spend(20 * keys.length)
  const copy = keys.length < LARGE ? { ...object } : copyProperties(object, keys)
  const [removed, added] = [new Map(), new Map()]
  let hasSameKeys = true
  for (const [key, part] of changes) {
    hasSameKeys &&= Object.hasOwn(copy, key) === (part !== undefined)
    const old = Object.hasOwn(object, key) ? object[key] : undefined
    if (part === undefined) delete copy[key]
    else copy[key] = part
    if (old !== part && old !== undefined) removed.set(key, old)
    if (old !== part && part !== undefined) added.set(key, part)
  }
  if (hasSameKeys) rememberKeys(copy, keys)
  remember(object, copy, { removed, added, keepsOrder: hasSameKeys && keys === keysOf(object) })
  return copy
}

/**
 * Like `patchObject`, for a value of a document. A large result is a table.
 * @type {(object: Record<string, any>, changes: [string, unknown][], keys?: string[]) => any}
 */
export const patchTable = (object, changes, keys) =>
  tableFunctions.withRows?.(object, changes, keys) ?? patchObject(object, changes, keys)
