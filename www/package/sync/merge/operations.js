// Applies the edits of a change, in the order of the log. Edits are stored, so their results must
// never change.
//
// Because all nodes apply the edits in the same order, the rules for moves are short: the last move
// of an item wins, and a move into the item itself is skipped.
import { keysOf } from '../../common/difference.js'
import { spend } from '../../common/work.js'
import { placesOf, reorder } from '../data/order.js'
import { isEqual, isWhole, kindOf } from '../data/scope.js'
import { isSameList } from '../data/values.js'
import { Cell } from './cell.js'
import { applyDelta } from './delta.js'
import { fingerprint, isGlobal, nameOf } from './identity.js'
import { invertText } from './text-edits.js'
import { storeText, textAfter, withoutHistories } from './text-history.js'

/** @import { Id } from '../data/scope.js' */
/** @import { Ids } from './cell.js' */
/** @import { Draft, Miss } from './draft.js' */
/** @import { Path } from './identity.js' */
/** @import { Sets } from './set-runs.js' */
/** @import { TextEdit } from './text-history.js' */
/**
 * @typedef {{ after?: Id, before?: Id }} Place The neighbors of an item. Without `before`, the item
 *   goes last. With only `before`, it goes first.
 */
/**
 * @typedef {{
 *   op: 'set',
 *   path: Path,
 *   value?: any,
 *   ids?: Ids,
 *   expects?: string,
 *   isNew?: true,
 *   isDefault?: true,
 *   seen?: string,
 *   was?: string,
 * }} SetEdit
 *   Without `value` it deletes. `expects` is the fingerprint of the value that it may overwrite.
 *   `isNew`: the page has created this list or object, and another page may have done so too.
 *   `isDefault`: the edit stores a default that the page has shown in place of a missing value.
 *   `seen` and `was` are for the judge: see conflicts.js and late-edits.js.
 */
/**
 * @typedef {{
 *   op: 'splice',
 *   path: Path,
 *   start: number,
 *   end: number,
 *   text: string,
 *   expects: string,
 * }} Splice Replaces a range of the string that has this fingerprint.
 */
/**
 * @typedef {{ op: 'add', path: Path, items: [Id, any, Ids?][], isGuarded?: true } & Place} Add
 *   An item that exists already is merged. With `isGuarded`, none of its values is overwritten.
 */
/**
 * @typedef {{ op: 'move', path: Path, to: Path, value?: Id, expects?: Place } & Place} Move With
 *   `expects`, the item must still be in its list and between those items. The move of a string or
 *   number includes its `value`. The page may have meant to add an equal item, so the judge reports
 *   the value if the original is gone.
 */
/**
 * @typedef {{ op: 'order', path: Path, places: ({ ids: Id[], expects?: Place } & Place)[] }} Order
 *   Moves items within a list. It does not bring back one that has left.
 */
/**
 * @typedef {{ op: 'keys', path: Path, places: ({ ids: Id[] } & Place)[] }} Keys Moves keys within an
 *   object. It has no inverse of its own: see key-order.js.
 */
/** @typedef {{ op: 'remove', path: Path, items: [key: Id, expects?: string][] }} Remove */
/**
 * @typedef {{ op: 'delta', path: Path, delta: unknown, expects: string }} Delta Changes the whole
 *   value that has this fingerprint. See delta.js.
 */
/**
 * @typedef {{ op: 'count', path: Path, from?: number, to?: number }} Count Adds `to - from` to a
 *   counter. Both numbers are sent, so that the result is exactly `to`, without a rounding error,
 *   unless somebody else has changed the counter.
 */
/**
 * @typedef {(SetEdit | Splice | Delta | Count | TextEdit | Add | Move | Order | Keys) & { isInferred?: true }} Edit
 *   `isInferred` is for the judge: see conflicts.js.
 */
/** @typedef {Edit | Remove | Sets} PackedEdit See runs.js and set-runs.js. */
/** @typedef {'applied' | Miss} Outcome */
/** @typedef {(key: Id | undefined) => Cell | undefined} Finder */

/**
 * Whether two values are compared and merged part by part.
 * @type {(a: Cell, b: Cell) => boolean}
 */
export const isMergeable = (a, b) =>
  ![a, b].some(({ value }) => isWhole(value, a.scope)) &&
  a.isList === b.isList &&
  a.recordId === b.recordId

/** @param {Cell} cell */
const isText = (cell) => typeof cell.value === 'string' && kindOf(cell.scope) === 'text'

/**
 * Returns a function that finds a list's item by key. An item that has moved out of the list and
 * back has its name (identity.js) as its key.
 * @type {(list: Cell) => Finder}
 */
export const finderFor = (list) => {
  /** @type {Id | undefined} */
  let name
  return (key) =>
    key === undefined
      ? undefined
      : (list.item(key) ?? list.item(nameOf([[key]], (name ??= nameOf(list.path)))))
}

/**
 * The item that a new one with this key is merged into, if any. `name` is that of the list.
 * @type {(draft: Draft, list: Cell, name: Id, key: Id) => Cell | undefined}
 */
export const existingItem = (draft, list, name, key) =>
  list.item(key) ?? list.member(key) ?? (isGlobal(key) ? undefined : draft.findMoved([[key]], name))

/**
 * The item after which a new or moved item is inserted, or `undefined` for the start of the list.
 * @type {(list: Cell, place: Place) => Cell | undefined}
 */
const anchorFor = (list, { after, before }) => {
  if (before === undefined || list.isPositional) return list.lastItem
  if (after === undefined) return undefined
  const find = finderFor(list)
  const next = find(before)
  return find(after) ?? (next ? next.previous : list.lastItem)
}

/** @type {(item: { previous?: Cell, next?: Cell }) => Place} */
export const placeOf = ({ previous, next }) => ({
  ...(previous && { after: previous.key }),
  ...(next && { before: next.key }),
})

/** @type {(list: Cell, item: Cell, place: Place, find?: Finder) => boolean} */
const isBetween = (list, item, { after, before }, find = finderFor(list)) => {
  const [previous, next] = [find(after), find(before)]
  return (!previous || list.isInOrder(previous, item)) && (!next || list.isInOrder(item, next))
}

/**
 * The moves that restore the `old` order. Each has `expects`, so it is skipped if its items have
 * been reordered again.
 * @type {(list: Cell, items: Cell[], old: Id[]) => Order['places']}
 */
const placesBack = (list, items, old) =>
  placesOf(
    items.map(({ key }) => key),
    old,
  ).map((place) => ({
    ...place,
    expects: placeOf(/** @type {Cell} */ (list.item(place.ids[0]))),
  }))

/** @type {(path: Path, from?: number, to?: number) => Count} */
export const countEdit = (path, from, to) => ({
  op: 'count',
  path,
  ...(from !== undefined && { from }),
  ...(to !== undefined && { to }),
})

export class Editor {
  #draft
  #inverses
  /** Whether any edit has had an effect. */
  hasChanged = false

  /**
   * @param {Draft} draft
   * @param {(inverse: Edit, cell?: Cell) => void} [inverses] Called with the inverse of each
   *   effect. An inverse does not overwrite a later change by somebody else.
   */
  constructor(draft, inverses) {
    this.#draft = draft
    this.#inverses = inverses
  }

  /**
   * @param {Edit} edit
   * @returns {Outcome}
   */
  apply(edit) {
    const cell = this.#draft.locate(edit.path)
    if (!(cell instanceof Cell)) return cell
    if (edit.op === 'set') return this.#set(cell, edit)
    if (edit.op === 'splice') return this.#splice(cell, edit)
    if (edit.op === 'delta') return this.#delta(cell, edit)
    if (edit.op === 'count') return this.#count(cell, edit)
    if (edit.op === 'text') return this.#text(cell, edit)
    if (edit.op === 'move') return this.#move(cell, edit)
    if (!(edit.op === 'keys' ? cell.isObject : cell.isList))
      return cell.isMissing ? 'removed' : 'mismatch'
    if (edit.op === 'keys') return this.#keys(cell, edit)
    return edit.op === 'add' ? this.#add(cell, edit) : this.#order(cell, edit)
  }

  /** @type {(cell: Cell, edit: SetEdit) => Outcome} */
  #set(cell, { value, ids, expects, isNew }) {
    const isExpected = expects === undefined || expects === cell.fingerprint
    if (isNew) return this.#merge(cell, this.#standIn(cell, value, ids), !isExpected)
    if (isEqual(cell.value, value)) return 'applied'
    return isExpected ? this.#write(cell, value, ids) : 'mismatch'
  }

  /** @type {(cell: Cell, edit: Splice) => Outcome} */
  #splice(cell, { start, end, text, expects }) {
    const { value } = cell
    if (typeof value !== 'string' || cell.fingerprint !== expects) return 'mismatch'
    return this.#write(cell, value.slice(0, start) + text + value.slice(end))
  }

  /** @type {(cell: Cell, edit: Delta) => Outcome} */
  #delta(cell, { delta, expects }) {
    if (cell.fingerprint !== expects) return 'mismatch'
    return this.#write(cell, applyDelta(cell.value, delta))
  }

  /** @type {(cell: Cell, edit: Count) => Outcome} */
  #count(cell, { from, to }) {
    const { value } = cell
    if (value !== undefined && typeof value !== 'number') return 'mismatch'
    const sum = (value ?? 0) + ((to ?? 0) - (from ?? 0))
    if (!Number.isFinite(sum) || (to === undefined && cell.parent?.isList)) return 'mismatch'
    const next = value === from ? to : sum
    cell.set(next)
    this.hasChanged = true
    this.#inverses?.(countEdit(cell.path, next, value))
    return 'applied'
  }

  /** @type {(cell: Cell, edit: TextEdit) => Outcome} */
  #text(cell, edit) {
    const next = textAfter(cell, edit)
    if (!next) return 'mismatch'
    if (typeof cell.value !== 'string') this.#write(cell, '')
    this.#inverses?.(invertText(cell, edit.id, next))
    storeText(this.#draft, cell, next)
    this.hasChanged = true
    return 'applied'
  }

  /** @type {(list: Cell, edit: Add) => Outcome} */
  #add(list, { path, items, isGuarded = false, ...place }) {
    const name = nameOf(path)
    let previous = anchorFor(list, place)
    /** @type {Outcome} */
    let outcome = 'applied'
    for (const [key, value, ids] of items) {
      const item = new Cell(list, key, value, ids)
      const existing = existingItem(this.#draft, list, name, key)
      if (existing) {
        if (this.#merge(existing, item, isGuarded) !== 'applied') outcome = 'mismatch'
      } else if (list.isPositional && key !== Number(previous?.key ?? -1) + 1) {
        outcome = 'mismatch'
      } else {
        this.#insert(list, item, previous)
        previous = item
      }
    }
    return outcome
  }

  /** @type {(list: Cell, edit: Order) => Outcome} */
  #order(list, { places }) {
    if (list.isPositional) return 'mismatch'
    const find = finderFor(list)
    /** @type {<Key extends Id | undefined>(key: Key) => Id | Key} */
    const current = (key) => find(key)?.key ?? key
    const fitting = places.flatMap(({ ids, after, before, expects }) => {
      const first = find(ids[0])
      if (expects && first && !isBetween(list, first, expects, find)) return []
      // If other items have been inserted between its neighbors, an item stays next to the neighbor
      // that it was moved past. For a move up, that is `before`. `reorder` uses `before` if `after`
      // is itself moving, so `after` is set to the item's own key.
      const next = find(before)
      const movesUp = first && next && list.isInOrder(next, first)
      const anchor = movesUp && after !== undefined ? first.key : current(after)
      return { ids: ids.map(current), after: anchor, before: current(before) }
    })
    /** @type {(keys: (Id | undefined)[]) => Cell[]} */
    const itemsOf = (keys) => keys.flatMap((key) => (key !== undefined && list.item(key)) || [])
    const moving = itemsOf(fitting.flatMap(({ ids }) => ids))
    const anchors = itemsOf(fitting.flatMap(({ after, before }) => [after, before]))
    // An excerpt with more neighbors than moving items gives the same result as the whole list.
    const old = list.around([...moving, ...anchors], moving.length + 1).map(({ key }) => key)
    spend(100 * old.length)
    const items = itemsOf(reorder(old, fitting))
    if (items.some(({ key }, i) => key !== old[i])) {
      list.reorder(items, new Set(moving))
      this.hasChanged = true
      this.#inverses?.({ op: 'order', path: list.path, places: placesBack(list, items, old) })
    }
    return fitting.every(({ ids }) => ids.every((key) => list.item(key))) ? 'applied' : 'removed'
  }

  /** @type {(object: Cell, edit: Keys) => Outcome} */
  #keys(object, { places }) {
    const { value } = object
    const old = keysOf(value)
    spend(100 * old.length)
    const keys = reorder(old, places).filter((key) => Object.hasOwn(value, key))
    if (isSameList(old, keys)) return 'applied'
    object.reorderKeys(keys.map(String))
    this.hasChanged = true
    return 'applied'
  }

  /** @type {(item: Cell, edit: Move) => Outcome} */
  #move(item, { path, to, expects, after, before }) {
    const [from, list] = [item.parent, this.#draft.locate(to)]
    if (!from?.isKeyed || !(list instanceof Cell) || !list.isKeyed || list.isWithin(item))
      return 'mismatch'
    const isInPlace = () => from === this.#draft.locate(path.slice(0, -1))
    if (expects && !(isInPlace() && isBetween(from, item, expects))) return 'mismatch'
    const key = nameOf(item.path)
    const namesake = key === item.key ? list.item(key) : this.#draft.findMoved(item.path)
    if (namesake && namesake !== item) return 'mismatch'
    if (from !== list && list.member(item.scalar)) return this.#write(item, undefined)

    const oldPlace = placeOf(item)
    from.remove(item)
    item.key = key
    list.insert(item, anchorFor(list, { after, before }))
    this.#changed(item)
    this.#inverses?.({
      op: 'move',
      path: item.path,
      to: from.path,
      ...oldPlace,
      expects: placeOf(item),
    })
    return 'applied'
  }

  /**
   * A detached cell for a value that is to be merged into `cell`. It has the same parent and key.
   * @type {(cell: Cell, value: unknown, ids: Ids) => Cell}
   */
  #standIn(cell, value, ids) {
    return new Cell(cell.parent ?? cell.scope, cell.key, value, ids)
  }

  /**
   * Merges two values that different pages have created at the same path, keeping the contents of
   * both where possible.
   * @type {(cell: Cell, other: Cell, isGuarded: boolean) => Outcome}
   */
  #merge(cell, other, isGuarded) {
    spend(20)
    if (!isMergeable(cell, other)) {
      if (isEqual(cell.value, other.value)) return 'applied'
      if (isText(cell) && cell.value) return other.value ? 'mismatch' : 'applied'
      if (isGuarded && !cell.isMissing) return 'mismatch'
      return this.#write(cell, other.value, other.ids)
    }
    /** @type {Outcome} */
    let outcome = 'applied'
    for (const child of other.children) {
      const existing = cell.isList ? cell.item(child.key) : cell.field(`${child.key}`)
      if (!existing) this.#insert(cell, child, cell.lastItem)
      else if (this.#merge(existing, child, isGuarded) !== 'applied') outcome = 'mismatch'
    }
    return outcome
  }

  /** @type {(list: Cell, item: Cell, previous?: Cell) => void} */
  #insert(list, item, previous) {
    list.insert(item, previous)
    this.#changed(item)
    this.#inverses?.({ op: 'set', path: item.path, expects: fingerprint(item.value) })
  }

  /** @type {(cell: Cell, value: unknown, ids?: Ids) => Outcome} */
  #write(cell, value, ids) {
    const { parent } = cell
    // The inverse restores an empty text without its revision, as it was when its first edit
    // created it.
    const needsIds = this.#inverses && cell.value !== ''
    const oldIds = needsIds && withoutHistories(cell.ids, cell.value)
    if (value === undefined && parent?.isList) {
      if (parent.isPositional && cell.next) return 'mismatch'
      this.#inverses?.({
        op: 'add',
        path: parent.path,
        items: [oldIds ? [cell.key, cell.value, oldIds] : [cell.key, cell.value]],
        ...placeOf(cell),
        isGuarded: true,
      })
      parent.remove(cell)
      this.hasChanged = true
      return 'applied'
    }
    const old = {
      ...(!cell.isMissing && { value: cell.value }),
      ...(oldIds && { ids: oldIds }),
    }
    // Overwriting a text raises its revision, so that a late edit of the old text is not applied as
    // if it were made in the new one.
    const isRevision = typeof value === 'string' && isText(cell)
    cell.set(value, isRevision ? { revision: (cell.ids?.revision ?? 0) + 1 } : ids)
    this.#changed(cell)
    this.#inverses?.({ op: 'set', path: cell.path, ...old, expects: fingerprint(value) }, cell)
    return 'applied'
  }

  /** @param {Cell} cell */
  #changed(cell) {
    this.hasChanged = true
    this.#draft.register(cell)
  }
}
