// Makes the shallow copy that an edit needs of a list or object.
import { LARGE, keysOf, remember, rememberKeys } from './difference.js'

/** @import { Difference } from './difference.js' */

/**
 * A list with a difference applied. Of `removed`, only the indexes count.
 * @param {any[]} list
 * @param {Difference<number>} difference
 * @param {boolean} [isSpare] Nobody needs `list` any more, so it may become the result.
 * @returns {any[]}
 */
export const patchList = (list, { removed, added }, isSpare) => {
  if (removed.size === added.size && [...added.keys()].every((index) => removed.has(index))) {
    const result = isSpare ? list : [...list]
    for (const [index, item] of added) result[index] = item
    return result
  }
  const result = new Array(list.length - removed.size + added.size)
  const [gaps, places] = [removed, added].map((parts) => [...parts.keys(), -1])
  for (let i = 0, j = 0, gap = 0, place = 0; j < result.length; j++) {
    if (j === places[place]) {
      result[j] = added.get(places[place++])
    } else {
      for (; i === gaps[gap]; gap++) i++
      result[j] = list[i++]
    }
  }
  return result
}

/**
 * V8 stores a large object as a hash table, and spreading that takes twice as long as this.
 * @type {(object: Record<string, any>, keys: string[]) => Record<string, any>}
 */
const copyProperties = (object, keys) => {
  const copy = Object.create(null)
  for (let i = 0; i < keys.length; i++) copy[keys[i]] = object[keys[i]]
  return Object.setPrototypeOf(copy, Object.prototype)
}

/**
 * A copy of an object with these values, whose difference is remembered. `undefined` deletes a key.
 * @param {Record<string, any>} object
 * @param {Iterable<[string, unknown]>} changes
 * @param {string[]} [keys] The order of a large copy's keys. `changes` has those that are new.
 */
export const patchObject = (object, changes, keys = keysOf(object)) => {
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
  remember(object, copy, { removed, added })
  return copy
}
