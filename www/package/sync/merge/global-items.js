// Finds the item that has a global key (identity.js), wherever it is in a draft. A key can occur
// twice, for example after an undo. Then the item that an edit has added last is found, or else the
// last one in the data.
import { spend } from '../../common/work.js'
import { currentGeneration } from './cell.js'
import { isGlobal, isMoved } from './identity.js'
import { MAX_SEARCHES } from './search.js'

/** @import { Id } from '../data/scope.js' */
/** @import { Cell } from './cell.js' */

/**
 * Returns a test of whether a tree of stored keys contains `key`. It remembers the subtrees that
 * do, so that a descent to the key does not search them again at each level.
 * @param {Id} key
 */
const searchFor = (key) => {
  const hits = new Set()
  /** @type {(ids: any) => boolean} */
  const contains = (ids) => {
    spend(10 + (ids.length ?? 0))
    if (Array.isArray(ids))
      return typeof ids[0] === 'object' ? ids.some(mentions) : ids.includes(key)
    // `for...in` avoids a copy of the values. There can be many, because each item with an edited
    // text has an entry.
    for (const name in ids) if (mentions(ids[name])) return true
    return false
  }
  /** @type {(ids: unknown) => boolean} */
  const mentions = (ids) => {
    // The history of a text has no keys.
    if (typeof ids !== 'object' || !ids || typeof Object(ids).revision === 'number') return false
    if (!hits.has(ids) && contains(ids)) hits.add(ids)
    return hits.has(ids)
  }
  return { key, mentions }
}

/**
 * Adds the items in `cell` that have a global key to `found`. With `only`, it may skip the items
 * with other keys.
 * @type {(cell: Cell, found: Map<Id, Cell>, only?: ReturnType<typeof searchFor>) => Map<Id, Cell>}
 */
const collect = (cell, found, only) => {
  if (cell.parent?.isList && isGlobal(cell.key)) found.set(cell.key, cell)
  if (!cell.ids || (only && !only.mentions(cell.ids))) return found
  if (cell.isList)
    for (const item of only ? [cell.item(only.key)] : cell.items)
      if (item && isGlobal(item.key)) found.set(item.key, item)
  for (const child of cell.childrenWithIds) collect(child, found, only)
  return found
}

/**
 * All items in a cell that have come from another list.
 * @param {Cell} cell
 */
export const movedItemsIn = (cell) =>
  [...collect(cell, new Map()).values()].filter(({ key }) => isMoved(key))

export class GlobalItems {
  /** Maps a copy of each root, which later edits do not change, to the draft's own root. */
  #roots
  #searches = 0
  /**
   * An index of the items in the copied roots. It is built after many searches.
   * @type {Map<Id, Cell> | undefined}
   */
  #all
  /**
   * The items that edits have inserted, moved or written since the roots were copied.
   * @type {Map<Id, Cell>}
   */
  #added = new Map()
  /**
   * Caches `#inDraft`.
   * @type {Map<Cell, { generation: number, cell: Cell | undefined }>}
   */
  #originals = new Map()

  /** @param {Cell[]} roots */
  constructor(roots) {
    this.#roots = new Map(roots.filter(({ ids }) => ids).map((root) => [root.copy(), root]))
  }

  get isEmpty() {
    return this.#roots.size + this.#added.size === 0
  }

  /** @param {Cell} cell A value that was just inserted, moved or written. */
  add(cell) {
    collect(cell, this.#added)
  }

  /** @param {Id} key */
  find(key) {
    const cell = this.#added.get(key) ?? this.#inDraft(this.#search(key))
    return cell?.isAttached ? cell : undefined
  }

  /** @param {Id} key */
  #search(key) {
    if (this.#all) return this.#all.get(key)
    const [found, isFrequent] = [new Map(), ++this.#searches > MAX_SEARCHES]
    for (const root of this.#roots.keys())
      collect(root, found, isFrequent ? undefined : searchFor(key))
    if (isFrequent) this.#all = found
    return found.get(key)
  }

  /** @type {(copy: Cell | undefined) => Cell | undefined} */
  #inDraft(copy) {
    if (!copy?.parent) return copy && this.#roots.get(copy)
    const known = this.#originals.get(copy)
    if (known?.generation === currentGeneration()) return known.cell
    spend(20)
    const parent = this.#inDraft(copy.parent)
    let cell
    if (copy.parent.isList) cell = parent?.isList ? parent.item(copy.key) : undefined
    else cell = parent?.isObject ? parent.field(`${copy.key}`) : undefined
    this.#originals.set(copy, { generation: currentGeneration(), cell })
    return cell
  }
}
