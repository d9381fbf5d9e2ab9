// Cuts a list of records down to the items that a change has touched and their neighbors, like the
// hunks of a text diff. Comparing the excerpts gives the same edits as comparing the lists.
import { LARGE, checkedDifference, keysOf } from '../../common/difference.js'
import { isWhole } from '../data/scope.js'
import { isSameKind, isSameList } from '../data/values.js'
import { idKey } from './identity.js'

/** @import { Difference } from '../../common/difference.js' */
/** @import { Id, Scope } from '../data/scope.js' */
/** @import { Cell } from './cell.js' */
/**
 * @typedef {object} Excerpt
 * @property {unknown[]} before
 * @property {unknown[]} after
 * @property {readonly number[]} [indexes] The index of each item of `before` in the whole list, unless
 *   this is the whole list.
 * @property {Int32Array} sources For each item of `after`, its index in `before`, or -1 if it is
 *   new.
 */
/**
 * @typedef {{ index: number, gap: number }} Site The position of a touched item. `gap` is the
 *   number of untouched items before it.
 */

/**
 * The touched items of one version by id, unless an id is missing or repeats.
 * @type {(items: Map<number, unknown>, scope: Scope) => Map<Id, Site> | undefined}
 */
const sitesOf = (items, scope) => {
  const sites = new Map()
  for (const [index, item] of items) {
    const id = idKey(item, scope)
    if (id === undefined || sites.has(id)) return undefined
    sites.set(id, { index, gap: index - sites.size })
  }
  return sites
}

/** @type {(removed: Map<Id, Site>, added: Map<Id, Site>) => boolean} */
const isReordered = (removed, added) => {
  const pairs = [...added].flatMap(([id, to]) => {
    const from = removed.get(id)
    return from ? { from, to } : []
  })
  return pairs.some(
    ({ from, to }, k) => from.gap !== to.gap || from.index < pairs[k - 1]?.from.index,
  )
}

/**
 * The positions of the untouched items within `radius` of these gaps, counting only untouched
 * items.
 * @type {(gaps: number[], radius: number, count: number) => number[]}
 */
const neighborsOf = (gaps, radius, count) => {
  const neighbors = []
  let next = 0
  for (const gap of gaps.sort((a, b) => a - b)) {
    next = Math.max(next, gap - radius)
    while (next < Math.min(gap + radius, count)) neighbors.push(next++)
  }
  return neighbors
}

/**
 * Converts the positions from `neighborsOf` to indexes in one version of the list.
 * @type {(neighbors: number[], sites: Site[]) => number[]}
 */
const indexesOf = (neighbors, sites) => {
  let passed = 0
  return neighbors.map((neighbor) => {
    while (sites[passed]?.gap <= neighbor) passed++
    return neighbor + passed
  })
}

/**
 * The indexes of the touched items, if each has stayed in its place. Then they need no neighbors.
 * @type {(difference: Difference<number>, scope: Scope) => number[] | undefined}
 */
const indexesInPlace = ({ removed, added }, scope) => {
  if (removed.size !== added.size) return undefined
  const indexes = [...added.keys()]
  const ids = indexes.map((i) => idKey(added.get(i), scope))
  const isInPlace = ids.every(
    (id, k) => id !== undefined && id === idKey(removed.get(indexes[k]), scope),
  )
  return isInPlace && new Set(ids).size === ids.length ? indexes : undefined
}

/**
 * Whether two small values have the same JSON. Large and deep ones count as different, because their
 * comparison has shortcuts of its own.
 * @type {(a: any, b: any, depth?: number) => boolean}
 */
const isCopy = (a, b, depth = 0) => {
  if (a === b) return true
  if (depth > 16 || !isSameKind(a, b)) return false
  if (Array.isArray(a))
    return (
      a.length === b.length &&
      a.length < LARGE &&
      b.findIndex(
        (/** @type {unknown} */ it, /** @type {number} */ i) => !isCopy(a[i], it, depth + 1),
      ) < 0
    )
  const keys = keysOf(a)
  return (
    keys.length < LARGE &&
    isSameList(keys, Object.keys(b)) &&
    keys.every((key) => isCopy(a[key], b[key], depth + 1))
  )
}

/**
 * Returns nothing unless both values are lists whose items all have ids.
 * @type {(before: unknown, after: unknown, list: Cell, scope: Scope) => Excerpt | undefined}
 */
export const excerptOf = (before, after, list, scope) => {
  if (!Array.isArray(before) || !Array.isArray(after) || !list.isKeyed || isWhole([], scope)) return
  const difference = checkedDifference(before, after)
  const indexes = indexesInPlace(difference, scope)
  if (indexes) {
    if (indexes.length > 0 && list.read().withoutId > 0) return undefined
    // An app may copy all items to change one.
    const edited = indexes.filter(
      (i) => !isCopy(difference.removed.get(i), difference.added.get(i)),
    )
    return {
      before: edited.map((i) => difference.removed.get(i)),
      after: edited.map((i) => difference.added.get(i)),
      indexes: edited,
      sources: Int32Array.from(edited.keys()),
    }
  }
  const [removed, added] = [difference.removed, difference.added].map((it) => sitesOf(it, scope))
  if (!removed || !added) return
  const [oldSites, newSites] = [[...removed.values()], [...added.values()]]
  const gaps = [...oldSites, ...newSites].map(({ gap }) => gap)
  if (gaps.length > 0 && list.read().withoutId > 0) return

  // After a reorder, keep more untouched neighbors than there are touched items. Then `placesOf`
  // finds the same moves in the excerpt as in the whole list.
  const radius = isReordered(removed, added) ? gaps.length + 1 : 1
  const neighbors = neighborsOf(gaps, radius, before.length - removed.size)
  const [oldNeighbors, newNeighbors] = [oldSites, newSites].map((it) => indexesOf(neighbors, it))
  /** @type {Map<number, number | undefined>} */
  const sourceOf = new Map(newNeighbors.map((j, k) => [j, oldNeighbors[k]]))
  for (const [id, { index }] of added) sourceOf.set(index, removed.get(id)?.index)
  const from = [...oldNeighbors, ...difference.removed.keys()].sort((a, b) => a - b)
  const to = [...sourceOf.keys()].sort((a, b) => a - b)
  /** @type {Map<number | undefined, number>} */
  const positions = new Map(from.map((i, position) => [i, position]))
  return {
    before: from.map((i) => before[i]),
    after: to.map((j) => after[j]),
    indexes: from,
    sources: Int32Array.from(to, (j) => positions.get(sourceOf.get(j)) ?? -1),
  }
}
