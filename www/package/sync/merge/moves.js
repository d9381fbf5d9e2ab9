// Finds the items that a change has taken out of one list and put into another.
import {
  enter,
  enterItem,
  hasLocal,
  isWhole,
  kindOf,
  sharedKeys,
  toSharedItem,
} from '../data/scope.js'
import { isContainer, isPlain, map } from '../data/values.js'
import { objectId } from './id-counts.js'
import { canonical } from './identity.js'
import { longestOf, pairByUniqueValue, valuesOf } from '../data/unique-values.js'

/** @import { Id, Scope } from '../data/scope.js' */
/** @import { Cell } from './cell.js' */
/** @import { Draft } from './draft.js' */
/** @import { IdCounter } from './id-counts.js' */
/** @import { SetEdit } from './operations.js' */
/**
 * @typedef {{ value: unknown, scope: Scope, list?: Scope, target?: Cell }} Arrival A new value. If
 *   it is a list item, `target` is the list's cell, and `list` is the list's scope.
 */

/**
 * A value can be in any number of sets, so leaving one says nothing about entering another.
 * @param {Scope} list
 */
const isSet = (list) => kindOf(list) === 'set'

/**
 * The scope of each object in the lists of these values, by its id. It is `null` if the id repeats.
 * @param {Arrival[]} values
 */
const scopesById = (values) => {
  /** @type {Map<Id | undefined, Scope | null>} */
  const scopes = new Map()
  /** @param {Arrival} arrival */
  const visit = ({ value, scope, list }) => {
    const id = list && objectId(value, list)
    if (id !== undefined) scopes.set(id, scopes.has(id) ? null : scope)
    if (isWhole(value, scope)) return
    if (Array.isArray(value)) {
      for (const item of value.filter(isContainer))
        visit({ value: item, scope: enterItem(scope, item, '*'), list: scope })
    } else if (isPlain(value)) {
      for (const key of sharedKeys(value, scope))
        if (isContainer(value[key])) visit({ value: value[key], scope: enter(scope, key) })
    }
  }
  values.forEach(visit)
  return scopes
}

/** @type {(cell: Cell, arrival: Arrival) => boolean} */
const haveSameId = ({ value: old, parent }, { value, scope, list = scope }) =>
  objectId(old, parent?.scope ?? list) === objectId(value, list)

/**
 * Whether a removed item may have become this new one. Both must have the same property names,
 * which rules out a log entry that only quotes the removed item.
 * @type {(cell: Cell, arrival: Arrival) => boolean}
 */
const mayBecome = ({ value: old }, { value, scope }) =>
  isPlain(value) &&
  `${Object.keys(old).sort()}` === `${Object.keys(value).sort()}` &&
  !hasLocal(old, scope)

export class Moves {
  /**
   * The items that have left, and whose id is unique and has arrived elsewhere.
   * @type {Map<Id | undefined, Cell>}
   */
  #byId = new Map()
  /**
   * The other items that have left, by the content with which they have arrived.
   * @type {Map<string, Cell[]>}
   */
  #byContent = new Map()
  /**
   * The items that `take` has returned.
   * @type {Set<Cell>}
   */
  taken = new Set()
  /**
   * The removed items that resemble a new item, but not enough to count as a move.
   * @type {Set<Cell>}
   */
  uncertain = new Set()

  /**
   * @param {{ draft: Draft, stepwise?: () => Draft }} context See compare.js.
   * @param {Map<Cell, SetEdit>} removals
   * @param {Arrival[]} arrivals
   * @param {IdCounter} countId
   */
  constructor({ draft, stepwise }, removals, arrivals, countId) {
    const removed = [...removals.keys()]
    // An item cannot move if an earlier item with the same id has moved out of the same list,
    // because both would get the same key.
    /** @param {Cell} cell */
    const canMove = (cell) =>
      cell.parent?.isKeyed &&
      !isSet(cell.parent.scope) &&
      removals.get(cell)?.value === undefined &&
      [undefined, cell].includes(draft.findMoved(cell.path))
    const arrived = scopesById(arrivals)
    /** @param {Id | undefined} id */
    const isUnique = (id) => id !== undefined && Object.values(countId(id)).every((n) => n === 1)
    /** @param {Cell} cell */
    const visit = (cell) => {
      const id = cell.parent?.isList ? objectId(cell.value, cell.parent.scope) : undefined
      const target = arrived.get(id)
      if (target && isUnique(id) && canMove(cell) && !hasLocal(cell.value, target))
        this.#byId.set(id, cell)
      cell.children.forEach(visit)
    }
    if (arrived.size > 0) removed.forEach(visit)

    const moved = new Set(this.#byId.values())
    const others = arrivals.filter(
      ({ value, list }) => list && !isSet(list) && !this.#byId.has(objectId(value, list)),
    )
    if (others.length > 0)
      this.#pairByContent(
        removed.filter((cell) => !moved.has(cell) && canMove(cell)),
        others,
        stepwise,
      )
  }

  /** @type {(cells: Cell[], arrivals: Arrival[], stepwise?: () => Draft) => void} */
  #pairByContent(cells, arrivals, stepwise) {
    const contents = arrivals.map(({ value }) => canonical(value))
    /** @type {(content: string, cell: Cell) => void} */
    const pair = (content, cell) => {
      if (!this.#byContent.get(content)?.push(cell)) this.#byContent.set(content, [cell])
    }
    const arrived = new Set(contents)
    const left = cells.filter((cell) => {
      const content = canonical((stepwise?.().findMoved(cell.path) ?? cell).value)
      if (arrived.has(content)) pair(content, cell)
      return cell.isObject && !arrived.has(content)
    })

    // A card often gets another `status` when it moves, and keeps its title.
    const changed = arrivals.filter((_, j) => !this.#byContent.has(contents[j]))
    const ids = new Set(changed.map(({ value, scope, list = scope }) => objectId(value, list)))
    if (!left.some(({ value, parent }) => parent && ids.has(objectId(value, parent.scope)))) return
    const [oldTexts, newTexts] = [left, changed].map((all) =>
      all.map(({ value }) => valuesOf(value)),
    )
    if (pairByUniqueValue(oldTexts, newTexts, []).length === 0) return
    const isLeft = new Set(left)
    const siblings = [...new Set(left.map(({ parent }) => parent))]
      .flatMap((list) => list?.items ?? [])
      .flatMap((cell) => (isLeft.has(cell) ? [] : valuesOf(cell.value)))
    for (const { from, to } of pairByUniqueValue(oldTexts, newTexts, siblings)) {
      const [cell, arrival] = [left[from], changed[to]]
      const isSameList = cell.parent === arrival.target
      if (!haveSameId(cell, arrival) || !(isSameList || mayBecome(cell, arrival))) continue
      if (!isSameList && newTexts[to].has(longestOf(oldTexts[from])))
        pair(canonical(arrival.value), cell)
      else this.uncertain.add(cell)
    }
  }

  get isEmpty() {
    return this.#byId.size + this.#byContent.size + this.uncertain.size === 0
  }

  /**
   * Returns the cell from which a list's new item has moved, if any, and marks that cell as taken.
   * @type {(item: unknown, list: Scope) => Cell | undefined}
   */
  take(item, list) {
    if (isSet(list) && !isPlain(item)) return undefined
    const cell =
      this.#byId.get(objectId(item, list)) ??
      this.#byContent.get(canonical(toSharedItem(item, list)))?.shift()
    if (cell) this.taken.add(cell)
    return cell
  }

  /**
   * A new value without the existing items that move into it, such as a group without its shapes.
   * @type {(value: any, scope: Scope) => any}
   */
  without(value, scope) {
    if (this.#byId.size === 0 || isWhole(value, scope)) return value
    if (!Array.isArray(value))
      return map(value, (part, key) => this.without(part, enter(scope, key)))
    return value
      .filter((item) => !this.#byId.has(objectId(item, scope)))
      .map((item) => this.without(item, enterItem(scope, item, '*')))
  }
}
