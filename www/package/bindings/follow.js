// Finds what the objects of one state have become in the next.
import { differenceOf } from './stores/data/difference.js'
import { isContainer, isSameKind } from './stores/data/values.js'

/** @typedef {(item: any) => unknown} IdOf */

/**
 * The objects in a value that have an id, by that id. An id that repeats has none.
 * @type {(value: any, idOf: IdOf, found?: Map<unknown, any>) => Map<unknown, any>}
 */
export const recordsIn = (value, idOf, found = new Map()) => {
  if (!isContainer(value)) return found
  const id = idOf(value)
  if (id !== undefined) found.set(id, found.has(id) ? undefined : value)
  for (const part of Object.values(value)) recordsIn(part, idOf, found)
  return found
}

/** @type {(before: any, after: any, idOf: IdOf) => [old: any, next: any][]} */
const pairsOf = (before, after, idOf) => {
  const { removed, added } = differenceOf(before, after)
  if (!Array.isArray(before)) return [...removed].map(([key, old]) => [old, after[key]])
  const kept = new Set(added.values())
  const byId = new Map([...kept].map((item) => [idOf(item), item]))
  // Without ids, only a single edit in place is certain.
  const [index] = removed.keys()
  byId.set(undefined, removed.size === 1 && added.size === 1 ? added.get(index) : undefined)
  return [...removed.values()].flatMap((old) => (kept.has(old) ? [] : [[old, byId.get(idOf(old))]]))
}

/**
 * Calls back for each object or list that has changed. Without `next` it is gone, and `id` is set if
 * nothing else under its top-level key had the same.
 * @type {(before: any, after: any, idOf: IdOf, visit: (old: object, next?: object, id?: unknown) => void) => void}
 */
export const follow = (before, after, idOf, visit) => {
  /** @type {Map<unknown, Map<unknown, any>>} */
  const indexes = new Map()
  /** @type {(id: unknown, value: unknown) => any} */
  const find = (id, value) => {
    if (!indexes.has(value)) indexes.set(value, recordsIn(value, idOf))
    return indexes.get(value)?.get(id)
  }
  /** @type {(old: any, next: any, key: string) => void} */
  const step = (old, next, key) => {
    if (old === next || !isContainer(old)) return
    const id = idOf(old)
    const isUnique = id !== idOf(next) && Boolean(find(id, before[key]))
    if (id !== idOf(next))
      next = isUnique && (find(id, after[key]) ?? (find(id, before) && find(id, after)))
    if (isSameKind(old, next)) {
      visit(old, next)
      for (const pair of pairsOf(old, next, idOf)) step(...pair, key)
    } else {
      visit(old, undefined, isUnique ? id : undefined)
      // What it contained may still be somewhere.
      for (const part of Object.values(old)) step(part, undefined, key)
    }
  }
  for (const key of Object.keys(before)) step(before[key], after[key], key)
}
