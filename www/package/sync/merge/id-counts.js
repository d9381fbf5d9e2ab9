// Counts how often each id occurs in the lists of the synced data, because only a unique id shows
// that an item has moved. The counts are updated from the difference between one state and the
// next.
import { differenceOf } from '../../common/difference.js'
import { enter, enterItem, idOf, isLocal, isWhole, toShared } from '../data/scope.js'
import { MAX_DEPTH, isContainer, isPlain, isSameKind, own } from '../data/values.js'

/** @import { Part } from '../data/parts.js' */
/** @import { Id, Scope } from '../data/scope.js' */
/** @import { Slices } from '../data/values.js' */
/** @typedef {Map<Id, number>} Counts */
/** @typedef {(id: Id) => { before: number, after: number }} IdCounter */

/**
 * The last value that was counted for each path in `sync`.
 * @type {WeakMap<Scope, { value: unknown, counts: Counts }>}
 */
const counted = new WeakMap()

/**
 * The id of an object in a list. A string in a list of ids is only a reference, and does not count.
 * @type {(item: unknown, list: Scope) => Id | undefined}
 */
export const objectId = (item, list) => (isPlain(item) ? idOf(item, list) : undefined)

/** @type {(counts: Counts, id: Id | undefined, by: number) => void} */
const add = (counts, id, by) => {
  if (id === undefined) return
  const count = (counts.get(id) ?? 0) + by
  if (count === 0) counts.delete(id)
  else counts.set(id, count)
}

/**
 * Takes the ids inside `before` out of the counts, and adds those inside `after`.
 * @type {(counts: Counts, before: unknown, after: unknown, scope: Scope) => void}
 */
const recount = (counts, before, after, scope) => {
  if (before === after || !(isContainer(before) || isContainer(after)) || isWhole({}, scope)) return
  // `toShared` throws for data that is too deep, which also stops the recursion into a cycle.
  if (scope.depth > MAX_DEPTH) toShared(after, scope)
  if (!isSameKind(before, after)) {
    /** @param {unknown} value */
    const empty = (value) => (Array.isArray(value) ? [] : {})
    if (isContainer(before)) recount(counts, before, empty(before), scope)
    if (isContainer(after)) recount(counts, empty(after), after, scope)
    return
  }
  const { removed, added } = differenceOf(before, after)
  if (!Array.isArray(after)) {
    for (const key of new Set([...removed.keys(), ...added.keys()]))
      if (!isLocal(scope, key))
        recount(counts, own(before, key), own(after, key), enter(scope, key))
    return
  }
  // An edited item is compared with its old version, so that the lists inside it stay cheap.
  const old = new Map([...removed].map(([index, item]) => [objectId(item, scope), index]))
  const left = new Map(removed)
  for (const item of added.values()) {
    const id = objectId(item, scope)
    recount(counts, left.get(old.get(id)), item, enterItem(scope, item, '*'))
    left.delete(old.get(id))
    add(counts, id, 1)
  }
  for (const item of left.values()) recount(counts, item, undefined, enterItem(scope, item, '*'))
  for (const item of removed.values()) add(counts, objectId(item, scope), -1)
}

/**
 * Updates the counts of a path to match `value`. Returns the counts, and by how much each has
 * changed.
 * @type {(scope: Scope, value: unknown) => { counts: Counts, changes: Counts }}
 */
const advance = (scope, value) => {
  const { value: last, counts } = counted.get(scope) ?? { counts: new Map() }
  const changes = new Map()
  recount(changes, last, value, scope)
  for (const [id, by] of changes) add(counts, id, by)
  counted.set(scope, { value, counts })
  return { counts, changes }
}

/**
 * Returns a function that says how many objects have an id, before and after a change.
 * @type {(parts: Part[], before: Slices, after: Slices) => IdCounter}
 */
export const idCounter = (parts, before, after) => {
  /** @type {Counts[] | undefined} */
  let changes
  /** @type {(all: Counts[], id: Id) => number} */
  const sum = (all, id) => all.reduce((sum, counts) => sum + (counts.get(id) ?? 0), 0)
  return (id) => {
    changes ??= parts.map(({ name, scope }) => {
      advance(scope, before[name])
      return advance(scope, after[name]).changes
    })
    // Advance again, because comparing the change's dispatches one by one may have moved the counts
    // to another state.
    const counts = parts.map(({ name, scope }) => advance(scope, after[name]).counts)
    return { before: sum(counts, id) - sum(changes, id), after: sum(counts, id) }
  }
}
