// Turns the difference between two states of a store into edits.
import { longestIncreasing } from '../sequence.js'
import { enterItem, enterShared, idName, isEqual, isLocal, isWhole, toShared } from '../scope.js'
import { isContainer, isSameKind, own } from '../values.js'
import { Cell } from './cell.js'
import { idKey, nameOf } from './identity.js'
import { matchItems } from './matching.js'
import { Moves } from './moves.js'

/** @import { Id, Scope } from '../scope.js' */
/** @import { Slices } from '../slices.js' */
/** @import { Part } from '../sync.js' */
/** @import { Draft } from './draft.js' */
/** @import { Arrival } from './moves.js' */
/** @import { Add, Edit, Place } from './operations.js' */
/** @typedef {{ draft: Draft, newKey: () => string }} Context */

/** One walk over both states. It does not change the draft. */
class Comparison {
  #context
  #moves
  /** @type {Edit[]} */
  #edits = []
  /**
   * What is deleted, or replaced by a scalar. That happens last, because items may move out first.
   * @type {Map<Cell, Edit>}
   */
  removals = new Map()
  /** @type {Arrival[]} */
  arrivals = []
  /**
   * The last edit that adds items, which takes those that follow them.
   * @type {{ list: Cell, edit: Add } | undefined}
   */
  #run

  /**
   * @param {Context} context
   * @param {Moves} [moves]
   */
  constructor(context, moves) {
    this.#context = context
    this.#moves = moves
  }

  get edits() {
    const removals = [...this.removals].filter(([cell]) => !this.#moves?.taken.has(cell))
    return [...this.#edits, ...removals.map(([, edit]) => edit)]
  }

  /**
   * @param {any} before The store's value, whose shared parts are those of `cell`.
   * @param {any} after
   * @param {Cell} cell
   * @param {Scope} scope
   */
  compare(before, after, cell, scope) {
    if (before === after) return
    if (isSameKind(before, after) && !isWhole(before, scope) && !isWhole(after, scope)) {
      if (Array.isArray(after)) return this.#compareLists(before, after, cell, scope)
      if ([undefined, after[idName(scope)]].includes(cell.recordId))
        return this.#compareObjects(before, after, cell, scope)
    }
    if (!isEqual(before, after, scope)) this.#replace(after, cell, scope)
  }

  /** @type {(before: any, after: any, cell: Cell, scope: Scope) => void} */
  #compareObjects(before, after, cell, scope) {
    const changed = Object.keys(after).filter((key) => after[key] !== before[key])
    const removed = Object.keys(before).filter((key) => !Object.hasOwn(after, key))
    for (const key of [...changed, ...removed]) {
      if (!isLocal(scope, key))
        this.compare(own(before, key), own(after, key), cell.field(key), enterShared(scope, key))
    }
  }

  /** @type {(after: unknown, cell: Cell, scope: Scope) => void} */
  #replace(after, cell, scope) {
    const wasContainer = cell.isList || cell.isObject
    const shared = after === undefined ? undefined : toShared(after, scope)
    const value = this.#moves?.without(shared, scope) ?? shared
    /** @type {Edit} */
    const edit = {
      op: 'set',
      path: cell.path,
      ...(value !== undefined && { value }),
      ...(isContainer(value) && !wasContainer && { isNew: true }),
    }
    if (value === undefined || (wasContainer && !isContainer(value))) this.removals.set(cell, edit)
    else this.#edits.push(edit)
    if (!isContainer(value)) return
    this.arrivals.push({ value, scope })
    if (value !== shared)
      this.compare(value, shared, new Cell(cell.parent ?? scope, cell.key, value), scope)
  }

  /** @type {(before: unknown[], after: unknown[], list: Cell, scope: Scope) => void} */
  #compareLists(before, after, list, scope) {
    const cells = list.items
    const sources = matchItems(before, after, scope)
    const hasStayed = longestIncreasing(sources)
    /** @type {((item: unknown) => Id) | undefined} */
    let keyFor
    /**
     * What remains to be compared once all items are in place.
     * @type {[unknown, number, Cell][]}
     */
    const inner = []
    /** @type {Id | undefined} */
    let previous
    let next = 0
    for (let j = 0; j < after.length; j++) {
      const [item, i] = [after[j], sources[j]]
      // An array has no missing values.
      if (item === undefined) toShared(item, enterItem(scope, item, j))
      if (i >= 0 && before[i] !== item) inner.push([before[i], j, cells[i]])
      if (hasStayed[j]) {
        previous = cells[i].key
        continue
      }
      for (next = Math.max(next, j); next < after.length && !hasStayed[next];) next++
      /** @type {Place} */
      const place = {
        ...(previous !== undefined && { after: previous }),
        ...(next < after.length && { before: cells[sources[next]].key }),
      }
      const source = i >= 0 ? cells[i] : this.#moves?.take(item, scope)
      if (source) {
        const { path } = source
        this.#edits.push({ op: 'move', path, ...(i < 0 && { to: list.path }), ...place })
        previous = i < 0 ? nameOf(path) : source.key
        if (i < 0) inner.push([source.value, j, source])
      } else {
        previous = (keyFor ??= this.#keysFor(after, list, scope))(item)
        const itemScope = enterItem(scope, item, j)
        const shared = toShared(item, itemScope)
        const value = this.#moves?.without(shared, itemScope) ?? shared
        this.#add(list, place, previous, value)
        this.arrivals.push({ value, scope: itemScope, list: scope })
        if (value !== shared) inner.push([value, j, new Cell(list, previous, value)])
      }
    }
    for (const [old, j, cell] of inner)
      this.compare(old, after[j], cell, enterItem(scope, after[j], j))

    const isKept = new Uint8Array(cells.length)
    for (const i of sources) if (i >= 0) isKept[i] = 1
    cells.forEach((cell, i) => isKept[i] || this.#replace(undefined, cell, scope))
  }

  /**
   * Returns what gives the new items of a list their keys: the id, unless that names another item.
   * @type {(items: unknown[], list: Cell, scope: Scope) => (item: unknown) => Id}
   */
  #keysFor(items, list, scope) {
    const { draft, newKey } = this.#context
    /** @type {Map<Id | undefined, boolean>} */
    const isUnique = new Map()
    for (const id of items.map((item) => idKey(item, scope))) isUnique.set(id, !isUnique.has(id))
    const { path } = list
    return (item) => {
      const id = idKey(item, scope)
      const isFree =
        id !== undefined && isUnique.get(id) && !list.item(id) && !draft.findMoved([...path, [id]])
      return isFree ? id : newKey()
    }
  }

  /** @type {(list: Cell, place: Place, key: Id, value: unknown) => void} */
  #add(list, place, key, value) {
    const run = this.#run
    const isNext = run?.edit === this.#edits.at(-1) && run?.list === list
    if (isNext && run.edit.items.at(-1)?.[0] === place.after) {
      run.edit.items.push([key, value])
      return
    }
    /** @type {Add} */
    const edit = { op: 'add', path: list.path, items: [[key, value]], ...place }
    this.#edits.push(edit)
    this.#run = { list, edit }
  }
}

/**
 * The edits that turn the draft, which shows `before`, into `after`. Throws `NOT_JSON`.
 * @type {(parts: Part[], before: Slices, after: Slices, context: Context) => Edit[]}
 */
export const compareParts = (parts, before, after, context) => {
  const { draft } = context
  /** @param {Moves} [moves] */
  const walk = (moves) => {
    const comparison = new Comparison(context, moves)
    for (const { name, scope } of parts)
      comparison.compare(before[name], after[name], draft.root(name), scope)
    return comparison
  }
  const { edits, removals, arrivals } = walk()
  if (removals.size === 0 || arrivals.length === 0) return edits
  const states = [before, after].map((values) =>
    parts.map(({ name, scope }) => ({ value: values[name], scope })),
  )
  const moves = new Moves(draft, [...removals.keys()], arrivals, states)
  return moves.isEmpty ? edits : walk(moves).edits
}
