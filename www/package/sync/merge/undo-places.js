// Returns an item to its place in a list, although others have changed the list since. The reducer
// knows only an item's two direct neighbors, and appends the item if both are gone. So an undo also
// names the neighbors further away, in `near`. The judge picks the gap that fits those that are
// still there, and commits that as an ordinary place.
import { spend } from '../../common/work.js'
import { isId } from '../data/scope.js'
import { Draft } from './draft.js'
import { Editor, finderFor, placeOf } from './operations.js'

/** @import { Id } from '../data/scope.js' */
/** @import { Slices } from '../data/values.js' */
/** @import { Cell } from './cell.js' */
/** @import { Edit, PackedEdit, Place } from './operations.js' */
/** @typedef {Place & { near?: [earlier: Id[], later: Id[]] }} HintedPlace The nearest come first. */
/** @typedef {'previous' | 'next'} Direction */

/** The most neighbors on each side of one place, and of all places of an undo together. */
const [MAX_NEAR, MAX_TOTAL] = [32, 1000]

/** @type {(edit: PackedEdit) => HintedPlace[]} */
const placesIn = (edit) => {
  if (edit.op === 'order') return edit.places
  return edit.op === 'add' || edit.op === 'move' ? [edit] : []
}

/**
 * Replaces each place of an edit.
 * @type {<E extends PackedEdit>(
 *   edit: E,
 *   draft: Draft,
 *   replace: (place: any, list: Cell | undefined) => any,
 * ) => E}
 */
const mapPlaces = (edit, draft, replace) => {
  if (placesIn(edit).length === 0) return edit
  const found = draft.find(edit.op === 'move' ? edit.to : edit.path)
  const list = found?.isKeyed ? found : undefined
  if (edit.op !== 'order') return replace(edit, list)
  return { ...edit, places: edit.places.map((place) => replace(place, list)) }
}

/** @type {(item: Cell | undefined, direction: Direction, count: number) => Id[]} */
const keysBeyond = (item, direction, count) => {
  const keys = []
  for (let it = item?.[direction]; it && keys.length < count; it = it[direction]) keys.push(it.key)
  return keys
}

/**
 * Adds `near` to the places of an undo.
 * @param {PackedEdit[]} edits
 * @param {Slices} restored The state that the undo restores.
 */
export const withNeighbors = (edits, restored) => {
  const count = Math.min(MAX_NEAR, Math.floor(MAX_TOTAL / edits.flatMap(placesIn).length))
  if (count === 0) return edits
  const draft = new Draft(restored)
  /** @type {(place: Place, list?: Cell) => HintedPlace} */
  const hint = (place, list) => {
    if (!list) return place
    const [after, before] = [place.after, place.before].map(finderFor(list))
    return {
      ...place,
      near: [keysBeyond(after, 'previous', count), keysBeyond(before, 'next', count)],
    }
  }
  return edits.map((edit) => mapPlaces(edit, draft, hint))
}

/** @param {HintedPlace} place */
const withoutNear = ({ near: _, ...place }) => place

/** @type {(edits: PackedEdit[]) => unknown[]} */
export const withoutNeighbors = (edits) =>
  edits.map((edit) =>
    edit.op === 'order'
      ? { ...edit, places: edit.places.map(withoutNear) }
      : withoutNear(Object(edit)),
  )

/**
 * Where to divide a list of neighbors, so that the fewest are on the wrong side.
 * @type {(neighbors: Cell[], earlier: Set<Cell>) => number}
 */
const bestCut = (neighbors, earlier) => {
  let [best, bestScore, score] = [0, 0, 0]
  for (const [i, item] of neighbors.entries()) {
    score += earlier.has(item) ? 1 : -1
    if (score >= bestScore) [best, bestScore] = [i + 1, score]
  }
  return best
}

/**
 * The place that fits an item's old neighbors best.
 * @type {(list: Cell, place: Required<HintedPlace>, moving: Set<unknown>) => Place}
 */
const bestPlace = (list, { after, before, near }, moving) => {
  const find = finderFor(list)
  /** @type {(item: Cell | undefined, direction: Direction) => Cell | undefined} */
  const skipMoving = (item, direction) => {
    for (; item && moving.has(item); item = item[direction]) spend(10)
    return item
  }
  /** @param {Cell} [item] */
  const successor = (item) => skipMoving(item ? item.next : list.firstItem, 'next')
  /** @param {Cell} [previous] */
  const placeAfter = (previous) => placeOf({ previous, next: successor(previous) })
  /** @type {(direct: Id | undefined, further: unknown) => Cell[]} */
  const survivors = (direct, further) =>
    [direct, ...(Array.isArray(further) ? further.slice(0, MAX_NEAR) : [])]
      .flatMap((key) => (isId(key) && find(key)) || [])
      .filter((item) => !moving.has(item))

  // An undo's earlier edits may have left the further neighbors in any order, so an intact gap wins.
  const isIntact = [after, before].every((key) => key === undefined || find(key))
  if (isIntact && successor(find(after)) === find(before)) return placeAfter(find(after))
  const [earlier, later] = [survivors(after, near[0]), survivors(before, near[1])]
  const neighbors = [...new Set([...earlier, ...later])].sort((a, b) =>
    list.isInOrder(a, b) ? -1 : 1,
  )
  const cut = bestCut(neighbors, new Set(earlier))
  return placeAfter(cut > 0 ? neighbors[cut - 1] : skipMoving(neighbors[0]?.previous, 'previous'))
}

/**
 * Replaces each place that has `near` by the best one in `state`.
 * @type {(edits: Edit[], state: Slices) => Edit[]}
 */
export const fitPlaces = (edits, state) => {
  if (!edits.flatMap(placesIn).some(({ near }) => near)) return edits
  const draft = new Draft(state)
  const editor = new Editor(draft)
  return edits.map((edit) => {
    /** @type {Set<unknown> | undefined} */
    let moving
    /** @param {Cell} list */
    const movingIn = (list) => {
      if (edit.op === 'move') return [draft.find(edit.path)]
      return edit.op === 'order' ? edit.places.flatMap(({ ids }) => ids).map(finderFor(list)) : []
    }
    const fitted = mapPlaces(edit, draft, ({ near, ...place }, list) => {
      if (!near || !list) return place
      const { after, before, ...rest } = place
      moving ??= new Set(movingIn(list))
      return { ...rest, ...bestPlace(list, { after, before, near }, moving) }
    })
    editor.apply(fitted)
    return fitted
  })
}
