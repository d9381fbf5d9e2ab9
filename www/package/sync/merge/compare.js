// Turns the difference between two states of a store into edits.
import { checkedDifference } from '../../common/difference.js'
import { placesOf } from '../data/order.js'
import {
  enter,
  enterItem,
  enterShared,
  idName,
  idOf,
  isEqual,
  isId,
  isLocal,
  isWhole,
  itemAt,
  toShared,
} from '../data/scope.js'
import { groupBy, isContainer, isSameKind, own } from '../data/values.js'
import { Cell } from './cell.js'
import { Draft } from './draft.js'
import { excerptOf } from './excerpt.js'
import { idCounter } from './id-counts.js'
import { deriveKeys, fingerprint, idKey, isGlobal, nameOf } from './identity.js'
import { keyMoves } from './key-order.js'
import { matchItems } from './matching.js'
import { Moves } from './moves.js'
import { Editor } from './operations.js'
import { classifyChange } from './slots.js'

/** @import { Part } from '../data/parts.js' */
/** @import { Id, Scope } from '../data/scope.js' */
/** @import { Slices } from '../data/values.js' */
/** @import { Excerpt } from './excerpt.js' */
/** @import { IdCounter } from './id-counts.js' */
/** @import { Path } from './identity.js' */
/** @import { Trace } from './matching.js' */
/** @import { Arrival } from './moves.js' */
/** @import { Add, Edit, Place, SetEdit } from './operations.js' */
/**
 * @typedef {object} Context
 * @property {Draft} draft
 * @property {() => string} newKey
 * @property {boolean} [isImport] New items get keys from their contents, so that two pages that
 *   import the same item at once add it only once.
 * @property {Slices[]} [between] The store's values after each dispatch but the last.
 * @property {() => Draft} [stepwise] Returns the draft after the change's dispatches have been
 *   applied one by one. Its keys tell an edited item from a new one that has taken its place.
 * @property {(list: Path, previous?: Id) => Id | undefined} [keyAfter] The key of a new item, if
 *   it has one already.
 */
/** @typedef {[value: unknown, index: number, cell: Cell]} Inner */

/**
 * Up to this many of a handler's dispatches are compared one by one, to tell edits from
 * replacements.
 */
export const MAX_BETWEEN = 20

/** @type {(list: Cell, stepwise: Draft, length: number) => ReturnType<Trace>} */
const traceItems = (list, stepwise, length) => {
  const result = stepwise.find(list.path)
  if (!result?.isList || result.items.length !== length) return []
  const indexes = new Map(list.items.map(({ key }, i) => [key, i]))
  return result.items.map(({ key }) => indexes.get(key) ?? (isGlobal(key) ? -1 : undefined))
}

/**
 * Whether an item seems to have gone from one end of a list to the other, but could also be a new
 * entry of a capped feed that equals the one that has dropped out.
 * @type {(before: unknown[], after: unknown[], sources: Int32Array, scope: Scope) => boolean}
 */
const mayBeFeed = (before, after, sources, scope) => {
  const last = after.length - 1
  const j = sources[0] === last ? 0 : last
  const isSameObject = isContainer(after[j]) && after[j] === before[last - j]
  return last > 1 && sources[j] === last - j && !isSameObject && idOf(after[j], scope) === undefined
}

/** One walk over both states. It does not change the draft. */
class Comparison {
  #context
  #countId
  #moves
  /** @type {Edit[]} */
  #edits = []
  /**
   * The edits that delete a value, or replace a list or object with a scalar. They come last,
   * because items may first move out of that value.
   * @type {Map<Cell, SetEdit>}
   */
  removals = new Map()
  /** @type {Arrival[]} */
  arrivals = []

  /**
   * @param {Context} context
   * @param {IdCounter} countId
   * @param {Moves} [moves]
   */
  constructor(context, countId, moves) {
    this.#countId = countId
    this.#context = context
    this.#moves = moves
  }

  get edits() {
    const removals = [...this.removals].filter(([cell]) => !this.#moves?.taken.has(cell))
    const marked = removals.map(([cell, edit]) =>
      this.#moves?.uncertain.has(cell) ? { ...edit, seen: fingerprint(cell.value) } : edit,
    )
    return [...this.#edits, ...marked]
  }

  /**
   * @param {any} before The store's value, which equals the value of `cell` apart from local
   *   properties.
   * @param {any} after
   * @param {Cell} cell
   * @param {Scope} scope
   */
  compare(before, after, cell, scope) {
    if (before === after) return
    const excerpt = excerptOf(before, after, cell, scope)
    if (excerpt) return this.#compareKeyed(excerpt, after, cell, scope)
    if (isSameKind(before, after) && !isWhole(before, scope) && !isWhole(after, scope)) {
      if (Array.isArray(after)) return this.#compareLists(before, after, cell, scope)
      if ([undefined, after[idName(scope)]].includes(cell.recordId))
        return this.#compareObjects(before, after, cell, scope)
    }
    if (!isEqual(before, after, scope)) this.#replace(after, cell, scope)
  }

  /** @type {(before: any, after: any, cell: Cell, scope: Scope) => void} */
  #compareObjects(before, after, cell, scope) {
    const { removed, added, keepsOrder } = checkedDifference(before, after)
    const changed = new Set([...added.keys(), ...removed.keys()])
    for (const key of changed) {
      if (!isLocal(scope, key))
        this.compare(own(before, key), own(after, key), cell.field(key), enterShared(scope, key))
    }
    // A key whose value was `undefined` has a place in the page, but not in the shared data.
    const isInOrder = keepsOrder && ![...removed.values()].includes(undefined)
    const places = isInOrder ? [] : keyMoves(before, after, changed, scope)
    if (places.length > 0) this.#edits.push({ op: 'keys', path: cell.path, places })
  }

  /** @type {(after: unknown, cell: Cell, scope: Scope, seen?: string) => void} */
  #replace(after, cell, scope, seen) {
    const wasContainer = cell.isList || cell.isObject
    const shared = after === undefined ? undefined : toShared(after, scope)
    const value = this.#moves?.without(shared, scope) ?? shared
    /** @type {SetEdit} */
    const edit = {
      op: 'set',
      path: cell.path,
      ...(value !== undefined && { value }),
      ...(isContainer(value) && !wasContainer && !seen && { isNew: true }),
      ...(seen && { seen }),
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
    const kind = list.isPositional ? 'slots' : classifyChange(before, after, scope)
    if (kind === 'whole') return this.#replace(after, list, scope)
    if (kind === 'keyed') {
      const { stepwise } = this.#context
      const trace = stepwise && (() => traceItems(list, stepwise(), after.length))
      const sources = matchItems(before, after, scope, trace)
      return this.#compareKeyed({ before, after, sources }, after, list, scope)
    }
    const { length } = list.read().keys
    /** @type {Add['items']} */
    const items = []
    for (const i of after.keys()) {
      const [old, item] = [itemAt(before, i, scope), itemAt(after, i, scope)]
      if (i >= length) items.push([i, toShared(item, enter(scope, i))])
      else if (old !== item) this.#compareItem(old, item, i, list.at(i), scope, kind === 'exchange')
    }
    // One edit has all appended items, because a later one shows which are padding (padding.js).
    const place = length > 0 && { after: length - 1 }
    if (items.length > 0) this.#edits.push({ op: 'add', path: list.path, items, ...place })
    for (let i = length - 1; i >= after.length; i--) this.#replace(undefined, list.at(i), scope)
  }

  /**
   * @param {unknown} old
   * @param {unknown} item
   * @param {number} index
   * @param {Cell} cell
   * @param {Scope} list
   * @param {boolean} [isExchange] The old value may have gone to another slot.
   */
  #compareItem(old, item, index, cell, list, isExchange) {
    if (old === item) return
    const id = idOf(item, list)
    const scope = enter(list, id ?? index)
    // A list must not contain `undefined`, so `toShared` throws `NOT_JSON`.
    if (item === undefined) toShared(item, scope)
    const isSame = isSameKind(old, item) && [undefined, id].includes(idOf(old, list))
    if (isSame) this.compare(old, item, cell, scope)
    else this.#replace(item, cell, scope, isExchange ? fingerprint(cell.value) : undefined)
  }

  /**
   * @param {Excerpt} excerpt
   * @param {unknown[]} all The whole list after the change.
   * @param {Cell} list
   * @param {Scope} scope
   */
  #compareKeyed(excerpt, all, list, scope) {
    const { before, after, indexes, sources } = excerpt
    if (before.length + after.length === 0) return
    const { keys: allKeys } = list.read()
    const keys = indexes?.map((i) => allKeys[i]) ?? allKeys
    /** @param {number} i */
    const cellAt = (i) => list.at(indexes?.[i] ?? i)
    const kept = sources.filter((i) => i >= 0)
    if (kept.some((i, k) => k > 0 && i < kept[k - 1])) {
      this.#edits.push({
        op: 'order',
        path: list.path,
        places: placesOf(
          keys,
          Array.from(kept, (i) => keys[i]),
        ),
        ...(mayBeFeed(before, after, sources, scope) && { isInferred: true }),
      })
    }
    const inner =
      kept.length < after.length ? this.#insertItems(excerpt, keys, all, list, scope) : []
    sources.forEach((i, j) => {
      if (i >= 0 && before[i] !== after[j]) inner.push([before[i], j, cellAt(i)])
    })
    for (const [old, j, cell] of inner) this.#compareItem(old, after[j], j, cell, scope)
    if (kept.length === keys.length) return
    const isKept = new Set(kept)
    // In a list with free slots, another item may have taken the key of a removed one.
    const hasSlots = before.includes(null)
    for (const cell of [...keys.keys()].filter((i) => !isKept.has(i)).map(cellAt))
      this.#replace(undefined, cell, scope, hasSlots ? fingerprint(cell.value) : undefined)
  }

  /**
   * Adds the new items of a list, or moves them there. Returns the items whose contents must still
   * be compared after that, each as its old value, its index in `after`, and its cell.
   * @type {(excerpt: Excerpt, keys: Id[], all: unknown[], list: Cell, scope: Scope) => Inner[]}
   */
  #insertItems({ after: items, sources }, keys, all, list, scope) {
    const { path } = list
    const keyFor = this.#keysFor(items, all, list, scope)
    /** @type {Inner[]} */
    const inner = []
    /** @type {Id | undefined} */
    let previous
    let next = 0
    for (const [j, item] of items.entries()) {
      if (sources[j] >= 0) {
        previous = keys[sources[j]]
        continue
      }
      for (next = Math.max(next, j); next < items.length && sources[next] < 0;) next++
      /** @type {Place} */
      const place = {
        ...(previous !== undefined && { after: previous }),
        ...(next < items.length && { before: keys[sources[next]] }),
      }
      const source = this.#moves?.take(item, scope)
      if (source) {
        const value = isId(item) && { value: item }
        this.#edits.push({ op: 'move', path: source.path, to: path, ...value, ...place })
        previous = nameOf(source.path)
        inner.push([source.value, j, source])
      } else {
        const itemScope = enterItem(scope, item, j)
        const shared = toShared(item, itemScope)
        const value = this.#moves?.without(shared, itemScope) ?? shared
        previous = this.#context.keyAfter?.(path, previous) ?? keyFor(item, j)
        this.#edits.push({ op: 'add', path, items: [[previous, value]], ...place })
        this.arrivals.push({ value, scope: itemScope, list: scope, target: list })
        if (value !== shared) inner.push([value, j, new Cell(list, previous, value)])
      }
    }
    return inner
  }

  /**
   * Returns a function that chooses the key of a new item: the item's id, or a generated key if it
   * has no id or another item uses that id.
   * @type {(items: unknown[], all: unknown[], list: Cell, scope: Scope) => (item: unknown, index: number) => Id}
   */
  #keysFor(items, all, list, scope) {
    const { draft, newKey, isImport } = this.#context
    const derived = isImport ? deriveKeys(items, scope) : undefined
    /** @type {Map<Id | undefined, unknown[]> | undefined} */
    let byId
    /** @param {Id} id */
    const isOnlyItemWith = (id) => {
      // Outside the excerpt, `list.item(id)` finds a used id, unless an item's key differs from its
      // id, as after a move. Only then must the whole list be searched.
      const mayHide = items !== all && list.read().withOtherKey > 0
      if (mayHide && this.#countId(id).after === 1) return true
      byId ??= groupBy(mayHide ? all : items, (item) => idKey(item, scope))
      return byId.get(id)?.length === 1
    }
    const { path } = list
    return (item, index) => {
      const id = derived?.[index] ?? idKey(item, scope)
      const isFree =
        id !== undefined &&
        !list.item(id) &&
        (isImport || isOnlyItemWith(id)) &&
        !draft.findMoved([...path, [id]])
      return isFree ? id : newKey()
    }
  }
}

/** @type {(parts: Part[], before: Slices, after: Slices, context: Context, countId: IdCounter, moves?: Moves) => Comparison} */
const walk = (parts, before, after, context, countId, moves) => {
  const comparison = new Comparison(context, countId, moves)
  for (const { name, scope } of parts)
    comparison.compare(before[name], after[name], context.draft.root(name), scope)
  return comparison
}

/**
 * Returns a function that applies a handler's dispatches one by one to a copy of the draft. The
 * work is done on the first call.
 * @type {(parts: Part[], before: Slices, after: Slices, context: Context) => () => Draft}
 */
const stepwiseDraft = (parts, before, after, { draft: original, newKey, between = [] }) => {
  /** @type {Draft | undefined} */
  let draft
  return () => {
    if (draft) return draft
    draft = new Draft(original.state, parts)
    const editor = new Editor(draft)
    // The writer has aligned the draft only for the parts that differ between `before` and `after`.
    const changed = parts.filter(({ name }) => !Object.is(before[name], after[name]))
    const states = [before, ...between.slice(0, MAX_BETWEEN), after]
    for (let i = 1; i < states.length; i++)
      for (const edit of compareParts(changed, states[i - 1], states[i], { draft, newKey }))
        editor.apply(edit)
    return draft
  }
}

/**
 * The edits that turn the draft, which shows `before`, into `after`. Throws `NOT_JSON`.
 * @type {(parts: Part[], before: Slices, after: Slices, context: Context) => Edit[]}
 */
export const compareParts = (parts, before, after, context) => {
  if (context.between?.length)
    context = { ...context, stepwise: stepwiseDraft(parts, before, after, context) }
  const countId = idCounter(parts, before, after)
  const { edits, removals, arrivals } = walk(parts, before, after, context, countId)
  if (removals.size === 0 || arrivals.length === 0) return edits
  const moves = new Moves(context, removals, arrivals, countId)
  return moves.isEmpty ? edits : walk(parts, before, after, context, countId, moves).edits
}
