// Estimates what a mutation adds to a change, without building the versions that would tell.
import { isPlain } from '../data/values.js'

/** @import { Scope } from '../data/scope.js' */
/** @import { Write } from './mutation-writer.js' */

/** A generous estimate for a number, or for the syntax around an edit. */
const BYTES = 32

/** @param {unknown} value Its parts are not counted. */
const sizeOf = (value) => (typeof value === 'string' ? value.length + 3 : BYTES)

/** @type {(scope: Scope) => number} */
const sizeOfPath = ({ key, parent }) => (parent ? sizeOf(key) + sizeOfPath(parent) : BYTES)

/** @type {(value: any) => Iterable<unknown>} */
const partsOf = (value) => {
  if (Array.isArray(value) || value instanceof Map || value instanceof Set) return value
  return isPlain(value) ? [...Object.keys(value), ...Object.values(value)] : []
}

/**
 * The number of characters. It stops counting above `limit`, which also ends a cycle.
 * @type {(write: Write, limit: number) => number}
 */
export const sizeOfWrite = ({ branch, keys, after }, limit) => {
  const path = sizeOfPath(branch.place.scope)
  let size = keys.reduce((sum, key) => sum + path + sizeOf(key), 0)
  if (size > limit) return size
  const queue = keys.map(after)
  for (const value of queue) {
    size += sizeOf(value)
    if (size > limit) break
    if (typeof value === 'object') for (const part of partsOf(value)) queue.push(part)
  }
  return size
}
