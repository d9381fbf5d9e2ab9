// Turns the difference between two states of a store into edits.
import { placesOf } from '../data/order.js'
import {
  enter,
  enterItem,
  enterShared,
  idName,
  isEqual,
  isLocal,
  isWhole,
  toShared,
} from '../data/scope.js'
import { isContainer, isSameKind, own } from '../data/values.js'
import { Cell } from './cell.js'
import { canonical, idKey, nameOf } from './identity.js'
import { matchItems } from './matching.js'
import { Moves } from './moves.js'

/** @import { Part } from '../data/parts.js' */
/** @import { Id, Scope } from '../data/scope.js' */
/** @import { Slices } from '../data/values.js' */
/** @import { Draft } from './draft.js' */
/** @import { Arrival } from './moves.js' */
/** @import { Edit, Place } from './operations.js' */
/**
 * @typedef {object} Context
 * @property {Draft} draft
 * @property {() => string} newKey
 * @property {Slices[]} [between] The store's values after each dispatch but the last.
 * @property {(old: Cell, item: unknown) => boolean} [mayBeSame]
 */
/** @typedef {[value: unknown, index: number, cell: Cell]} Inner */

/** So many of a handler's dispatches are compared on their own, to tell edits from replacements. */
const MAX_BETWEEN = 20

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
    const { mayBeSame } = this.#context
    const sources = matchItems(
      before,
      after,
      scope,
      (i, j) => mayBeSame?.(cells[i], toShared(after[j], enterItem(scope, after[j], j))) ?? true,
    )
    const kept = sources.filter((i) => i >= 0)
    if (kept.some((i, k) => k > 0 && i < kept[k - 1])) {
      const order = Array.from(kept, (i) => cells[i].key)
      const old = cells.map(({ key }) => key)
      this.#edits.push({ op: 'order', path: list.path, places: placesOf(old, order) })
    }
    const inner = kept.length < after.length ? this.#insertItems(after, sources, list, scope) : []
    sources.forEach((i, j) => {
      if (i >= 0 && before[i] !== after[j]) inner.push([before[i], j, cells[i]])
    })
    for (const [old, j, cell] of inner) {
      // A list has no gaps.
      const item = after[j] === undefined ? toShared(undefined, enter(scope, j)) : after[j]
      this.compare(old, item, cell, enterItem(scope, item, j))
    }
    if (kept.length === cells.length) return
    const isKept = new Set(kept)
    cells.forEach((cell, i) => isKept.has(i) || this.#replace(undefined, cell, scope))
  }

  /**
   * Adds the new items of a list, or moves them there. Returns what remains to be compared once all
   * are in place: a value, the index of what it must become, and its cell.
   * @type {(items: unknown[], sources: Int32Array, list: Cell, scope: Scope) => Inner[]}
   */
  #insertItems(items, sources, list, scope) {
    const { items: cells, path } = list
    const keyFor = this.#keysFor(items, list, scope)
    /** @type {Inner[]} */
    const inner = []
    /** @type {Id | undefined} */
    let previous
    let next = 0
    for (const [j, item] of items.entries()) {
      if (sources[j] >= 0) {
        previous = cells[sources[j]].key
        continue
      }
      for (next = Math.max(next, j); next < items.length && sources[next] < 0;) next++
      /** @type {Place} */
      const place = {
        ...(previous !== undefined && { after: previous }),
        ...(next < items.length && { before: cells[sources[next]].key }),
      }
      const source = this.#moves?.take(item, scope)
      if (source) {
        const value = typeof item === 'string' && { value: item }
        this.#edits.push({ op: 'move', path: source.path, to: path, ...value, ...place })
        previous = nameOf(source.path)
        inner.push([source.value, j, source])
      } else {
        const itemScope = enterItem(scope, item, j)
        const shared = toShared(item, itemScope)
        const value = this.#moves?.without(shared, itemScope) ?? shared
        previous = keyFor(item)
        this.#edits.push({ op: 'add', path, items: [[previous, value]], ...place })
        this.arrivals.push({ value, scope: itemScope, list: scope })
        if (value !== shared) inner.push([value, j, new Cell(list, previous, value)])
      }
    }
    return inner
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
}

/** @type {(parts: Part[], before: Slices, after: Slices, context: Context, moves?: Moves) => Comparison} */
const walk = (parts, before, after, context, moves) => {
  const comparison = new Comparison(context, moves)
  for (const { name, scope } of parts)
    comparison.compare(before[name], after[name], context.draft.root(name), scope)
  return comparison
}

/**
 * A row that takes the place of another is not an edit of it if, between two dispatches, the old one
 * was gone or the new one was there as well.
 * @type {(parts: Part[], before: Slices, context: Context) => Context['mayBeSame']}
 */
const replacementsIn = (parts, before, { between = [], ...context }) => {
  /** @type {{ removals: Map<Cell, unknown>, added: Set<string> }[] | undefined} */
  let states
  return (old, item) => {
    states ??= between.slice(0, MAX_BETWEEN).map((state) => {
      const { removals, arrivals } = walk(parts, before, state, context)
      const items = arrivals.filter(({ list }) => list)
      return { removals, added: new Set(items.map(({ value }) => canonical(value))) }
    })
    return !states.some(
      ({ removals, added }) => removals.has(old) || (added.size > 0 && added.has(canonical(item))),
    )
  }
}

/**
 * The edits that turn the draft, which shows `before`, into `after`. Throws `NOT_JSON`.
 * @type {(parts: Part[], before: Slices, after: Slices, context: Context) => Edit[]}
 */
export const compareParts = (parts, before, after, context) => {
  if (context.between?.length)
    context = { ...context, mayBeSame: replacementsIn(parts, before, context) }
  const { edits, removals, arrivals } = walk(parts, before, after, context)
  if (removals.size === 0 || arrivals.length === 0) return edits
  const states = [before, after].map((values) =>
    parts.map(({ name, scope }) => ({ value: values[name], scope })),
  )
  const moves = new Moves(context.draft, [...removals.keys()], arrivals, states)
  return moves.isEmpty ? edits : walk(parts, before, after, context, moves).edits
}
