// Finds the items that a change has taken out of one list and put into another.
import { enter, enterItem, hasLocal, idOf, isWhole, sharedKeys, toShared } from '../scope.js'
import { isContainer, isPlain, map } from '../values.js'
import { canonical } from './identity.js'

/** @import { Id, Scope } from '../scope.js' */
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

export class Moves {
  /**
   * The items that have left, and whose id is unique and has arrived elsewhere.
   * @type {Map<Id | undefined, Cell>}
   */
  #byId = new Map()
  /**
   * The other items that have left, by their content.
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
    const contents = new Set(
      arrivals.flatMap(({ value, scope, list }) => (list ? canonical(toShared(value, scope)) : [])),
    )
    for (const cell of contents.size > 0 ? removed : []) {
      if (!cell.parent?.isList || moved.has(cell)) continue
      const content = canonical(cell.value)
      if (contents.has(content) && canMove(cell))
        this.#byContent.set(content, [...(this.#byContent.get(content) ?? []), cell])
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
