// Finds the items that a change has taken out of one list and put into another.
import { enter, enterItem, hasLocal, idOf, isWhole, sharedKeys, toShared } from '../data/scope.js'
import { isContainer, isPlain, map } from '../data/values.js'
import { canonical } from './identity.js'
import { SAMPLE, similarPairs } from './similarity.js'

/** @import { Id, Scope } from '../data/scope.js' */
/** @import { Cell } from './cell.js' */
/** @import { Draft } from './draft.js' */
/** @typedef {{ value: unknown, scope: Scope }} Located */
/** @typedef {Located & { list?: Scope }} Arrival A new value. `list` is set if it is an item. */

/**
 * The id of an object in a list. A string in a list of ids only refers to one.
 * @type {(item: unknown, list: Scope) => Id | undefined}
 */
const objectId = (item, list) => (isPlain(item) ? idOf(item, list) : undefined)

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

/**
 * An entry of a log that quotes a removed item has other properties, or another id.
 * @type {(cell: Cell, arrival: Arrival) => boolean}
 */
const mayBecome = ({ value: old, parent }, { value, scope, list = scope }) =>
  isPlain(value) &&
  `${Object.keys(old).sort()}` === `${Object.keys(value).sort()}` &&
  objectId(old, parent?.scope ?? list) === objectId(value, list) &&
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
   * @param {Draft} draft
   * @param {Cell[]} removed
   * @param {Arrival[]} arrivals
   * @param {Located[][]} states All synced data, before and after the change.
   */
  constructor(draft, removed, arrivals, states) {
    // An item cannot move if an earlier one with its id has left the same list: it has its name.
    /** @param {Cell} cell */
    const canMove = (cell) => [undefined, cell].includes(draft.findMoved(cell.path))
    const arrived = scopesById(arrivals)
    /** @type {ReturnType<typeof scopesById>[] | undefined} */
    let all
    /** @param {Id | undefined} id */
    const isUnique = (id) => (all ??= states.map(scopesById)).every((scopes) => scopes.get(id))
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
      ({ value, list }) => list && !this.#byId.has(objectId(value, list)),
    )
    if (others.length > 0)
      this.#pairByContent(
        removed.filter((cell) => cell.parent?.isList && !moved.has(cell) && canMove(cell)),
        others,
      )
  }

  /** @type {(cells: Cell[], arrivals: Arrival[]) => void} */
  #pairByContent(cells, arrivals) {
    const contents = arrivals.map(({ value }) => canonical(value))
    /** @type {(content: string, cell: Cell) => void} */
    const pair = (content, cell) => {
      if (!this.#byContent.get(content)?.push(cell)) this.#byContent.set(content, [cell])
    }
    const arrived = new Set(contents)
    const left = cells.filter((cell) => {
      const content = canonical(cell.value)
      if (arrived.has(content)) pair(content, cell)
      return cell.isObject && !arrived.has(content)
    })

    // A card often gets another `status` when it moves.
    const changed = arrivals.filter((_, j) => !this.#byContent.has(contents[j]))
    const siblings = left.slice(0, 1).flatMap(({ parent }) => parent?.items.slice(0, SAMPLE) ?? [])
    const usual = siblings.filter((cell) => !left.includes(cell))
    const [oldValues, newValues, usualValues] = [left, changed, usual].map((all) =>
      all.map(({ value }) => value),
    )
    const paired = new Set()
    for (const { from, to, isMost } of similarPairs(oldValues, newValues, usualValues)) {
      const [cell, arrival] = [left[from], changed[to]]
      if (!isMost || paired.has(cell) || paired.has(arrival) || !mayBecome(cell, arrival)) continue
      paired.add(cell).add(arrival)
      pair(canonical(arrival.value), cell)
    }
  }

  get isEmpty() {
    return this.#byId.size + this.#byContent.size === 0
  }

  /**
   * Where an item that is new in a list comes from.
   * @type {(item: unknown, list: Scope) => Cell | undefined}
   */
  take(item, list) {
    const cell =
      this.#byId.get(objectId(item, list)) ??
      this.#byContent.get(canonical(toShared(item, enterItem(list, item, '*'))))?.shift()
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
