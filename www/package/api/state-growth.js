// Finds by how much the JSON of a state has changed. It visits only the parts that were replaced.
import { differenceOf, keysOf } from '../common/difference.js'
import { stringify } from '../common/stringify.js'

/** Long strings are compared in blocks of so many characters. */
const BLOCK = 1024

/**
 * Two strings without the blocks that both have at their start and end.
 * @type {(a: string, b: string) => [string, string]}
 */
const withoutEqualEnds = (a, b) => {
  const isLong = () => a.length > BLOCK && b.length > BLOCK
  while (isLong() && a.slice(0, BLOCK) === b.slice(0, BLOCK))
    [a, b] = [a.slice(BLOCK), b.slice(BLOCK)]
  while (isLong() && a.slice(-BLOCK) === b.slice(-BLOCK))
    [a, b] = [a.slice(0, -BLOCK), b.slice(0, -BLOCK)]
  return [a, b]
}

/** @param {unknown} value */
const kindOf = (value) => (Array.isArray(value) ? 'list' : value === null ? 'null' : typeof value)

/** @param {object} value */
const isEmpty = (value) => (Array.isArray(value) ? value : keysOf(value)).length === 0

/**
 * Calls `count` with each piece of JSON that only one of two states has. Pieces end between tokens.
 * @param {unknown} before
 * @param {unknown} after
 * @param {(json: string, sign: number) => void} count `sign` is 1 for `after`, and -1 for `before`.
 */
export const compareJson = (before, after, count) => {
  /** @type {(value: unknown, sign: number, key?: string | number) => void} */
  const countPart = (value, sign, key) => {
    if (value === undefined) return
    if (key !== undefined) count(typeof key === 'string' ? `${JSON.stringify(key)}:,` : ',', sign)
    if (typeof value !== 'object') count(JSON.stringify(value), sign)
    else for (const piece of stringify(value)) count(piece, sign)
  }
  /**
   * A list instead of recursion, because a state can be deeper than the stack.
   * @type {[any, any][]}
   */
  const pairs = [[before, after]]
  for (let pair; (pair = pairs.pop());) {
    const kind = kindOf(pair[0]) === kindOf(pair[1]) && kindOf(pair[0])
    const [old, next] = kind === 'string' ? withoutEqualEnds(...pair) : pair
    if (kind !== 'list' && kind !== 'object') {
      countPart(old, -1)
      countPart(next, 1)
      continue
    }
    const { removed, added } = differenceOf(old, next)
    // The first part needs no comma.
    if (removed.size !== added.size && isEmpty(old) !== isEmpty(next))
      count(',', isEmpty(old) ? -1 : 1)
    for (const [key, part] of removed) if (!added.has(key)) countPart(part, -1, key)
    for (const [key, part] of added)
      if (removed.has(key)) pairs.push([removed.get(key), part])
      else countPart(part, 1, key)
  }
}
