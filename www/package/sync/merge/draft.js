// A draft holds the synced data of a state while it is edited, and resolves paths in that data.
import { spend } from '../../common/work.js'
import { STORED_DEEP } from '../data/paths.js'
import { idName, patternsOf, scopeAt } from '../data/scope.js'
import { META, getIn, own, setIn } from '../data/values.js'
import { Cell } from './cell.js'
import { GlobalItems } from './global-items.js'
import { createNamer, isMoved, nameInside, nameOf } from './identity.js'

/** @import { Part } from '../data/parts.js' */
/** @import { Id, Rules } from '../data/scope.js' */
/** @import { Ids } from './cell.js' */
/** @import { Path, Step } from './identity.js' */
/**
 * What a state with the option `merge` has under `merge` in its bookkeeping.
 * @typedef {object} MergeMeta
 * @property {string[]} paths The option `sync`.
 * @property {Rules} rules The option `merge`.
 * @property {Record<string, Ids>} ids By path.
 * @property {Record<string, string>} bases By path, a hash of the value from which its keys were
 *   derived. A page with another base may have keys that never existed here.
 * @property {{ rules: Rules, bases: Record<string, string> }[]} [origins] The bases of earlier
 *   versions, and of the server's `initialState`. If a device's value matches one of them, the
 *   device has no data of its own to share.
 * @property {import('./text-history.js').TextTotals} [texts]
 */
/**
 * @typedef {'removed' | 'mismatch'} Miss Why a path cannot be resolved: a value on it was
 *   `removed`, or is a `mismatch`, which means another type of value or a record with another id.
 */

/** @type {(cell: Cell, step: Step) => Cell | Miss} */
const follow = (cell, step) => {
  if (cell.isMissing) return 'removed'
  if (Array.isArray(step)) return cell.isList ? (cell.item(step[0]) ?? 'removed') : 'mismatch'
  if (!cell.isObject) return 'mismatch'
  if (typeof step === 'string') return cell.field(step)
  return cell.field(idName(cell.scope)).value === step.id ? cell : 'mismatch'
}

export class Draft {
  #state
  #parts
  /** @type {MergeMeta} */
  #meta
  /** @type {Map<string, Cell>} */
  #roots = new Map()
  /** @type {GlobalItems | undefined} */
  #global
  /**
   * All items, by name.
   * @type {Map<Id, Cell> | undefined}
   */
  #named
  #namesAlong = createNamer()

  /**
   * @param {Record<string, any>} state
   * @param {Part[]} [parts] Adds the patterns of `local` to the scopes. The reducer omits this,
   *   because it has no options.
   */
  constructor(state, parts = []) {
    this.#state = state
    this.#parts = parts
    this.#meta = state[META].merge
    this.texts = this.#meta.texts
  }

  /** @param {string} name A path in `sync`. */
  root(name) {
    if (!this.#roots.has(name)) {
      const path = name.split('.')
      const scope =
        this.#parts.find((part) => part.name === name)?.scope ??
        scopeAt(path, [], patternsOf(this.#meta.rules, STORED_DEEP))
      const ids = own(this.#meta.ids, name)
      this.#roots.set(name, new Cell(scope, name, getIn(this.#state, path), ids))
    }
    return /** @type {Cell} */ (this.#roots.get(name))
  }

  /**
   * Follows a path, and any item on it that has moved since. Returns what each step leads to.
   * @param {Path} path
   */
  trace(path) {
    spend(10 * path.length)
    /** @type {(Cell | Miss)[]} */
    const trace = [this.root(`${path[0]}`)]
    /** @type {readonly Id[] | undefined} */
    let names
    const getName = () => (names ??= this.#namesAlong(path))[trace.length]
    for (let i = 1; i < path.length; i++) trace.push(this.enter(trace[i - 1], path[i], getName))
    return trace
  }

  /**
   * Takes one step of a path.
   * @param {Cell | Miss} from What the earlier steps have led to.
   * @param {Step} step
   * @param {() => Id} getName Returns the name of the path up to and including this step.
   * @returns {Cell | Miss}
   */
  enter(from, step, getName) {
    const found = from instanceof Cell ? follow(from, step) : from
    if (found instanceof Cell || !Array.isArray(step)) return found
    return this.#findGlobal(getName) ?? this.#findUnmoved(step[0]) ?? found
  }

  /**
   * What a whole path leads to.
   * @param {Path} path
   */
  locate(path) {
    return /** @type {Cell | Miss} */ (this.trace(path).at(-1))
  }

  /**
   * Like `locate`, without the reason for a miss.
   * @param {Path} path
   */
  find(path) {
    const found = this.locate(path)
    return found instanceof Cell ? found : undefined
  }

  /**
   * Finds the item that has moved from this path to another list. Its key is the path's name.
   * @param {Path} path
   * @param {Id} [outer] The name of the value at which the path starts, unless that is the state.
   */
  findMoved(path, outer) {
    return this.#findGlobal(() => nameOf(path, outer))
  }

  /** @param {() => Id} getKey Most data has no global keys, and then nothing needs hashing. */
  #findGlobal(getKey) {
    this.#global ??= new GlobalItems(this.rootsInOrder())
    return this.#global.isEmpty ? undefined : this.#global.find(getKey())
  }

  /** The roots that may have stored keys, in the order in which the draft first read them. */
  rootsInOrder() {
    for (const name of Object.keys(this.#meta.ids)) this.root(name)
    return [...this.#roots.values()]
  }

  /**
   * Registers the global keys in a value that was just inserted, moved or written.
   * @param {Cell} cell
   */
  register(cell) {
    this.#global?.add(cell)
  }

  /**
   * Finds an item by the key that a move would have given it. A page uses that key in later edits,
   * even if the move was rejected. This reads all of the data.
   * @param {Id} key
   */
  #findUnmoved(key) {
    if (!isMoved(key)) return undefined
    if (!this.#named) {
      const named = (this.#named = new Map())
      /** @type {(cell: Cell, name: Id) => void} */
      const visit = (cell, name) => {
        if (cell.parent?.isList) named.set(name, cell)
        for (const child of cell.children) {
          if (cell.isList) visit(child, nameInside(name, [child.key]))
          else if (child.isList || child.isObject) visit(child, nameInside(name, `${child.key}`))
        }
      }
      for (const name of this.#meta.paths) visit(this.root(name), nameOf([name]))
    }
    const cell = this.#named.get(key)
    return cell?.isAttached ? cell : undefined
  }

  /** The paths in `sync` that have been read or edited. */
  get names() {
    return [...this.#roots.keys()]
  }

  /** The state with all edits so far. It shares what has not changed. */
  get state() {
    let state = this.#state
    for (const [name, { value, ids }] of this.#roots) {
      state = setIn(state, name.split('.'), value)
      if (ids !== own(this.#meta.ids, name)) state = setIn(state, [META, 'merge', 'ids', name], ids)
    }
    const { texts } = this
    return texts === this.#meta.texts ? state : setIn(state, [META, 'merge', 'texts'], texts)
  }
}
