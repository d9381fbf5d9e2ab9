// Finds a reducer that mutates, at a cost that does not follow the size of the state.
//
// Only comparing a whole state with its copy is certain. In a large state, each action gets a glance
// at the likely places instead, and the comparison is kept for actions that may have taken a new
// branch of the reducer. docs/internals/performs.md has the rules, and what they can miss.
import { LARGE, countSame } from '../common/difference.js'

/** A glance stops at this many values of the state, and of the action. */
const [GLANCED_VALUES, GLANCED_IDS] = [100, 8]
/** A state with up to this many values is compared after every action. */
const SMALL_STATE = 2000
/** A larger one is compared once the actions since the last time have earned the other values. */
const VALUES_PER_ACTION = 100
/** A kind of action is trusted after this many comparisons, or after one of its own input. */
const TRUSTED = 20
/** Types and keys can be ids, so the number of kinds needs a limit. */
const MAX_KINDS = 1000

/** @type {(value: unknown) => boolean} */
export const isObject = (value) => typeof value === 'object' && value !== null

/** @type {WeakSet<object>} */
const largeObjects = new WeakSet()

/**
 * Returns nothing for a list or a large object, whose keys take too long to list for each action.
 * @param {any} value
 */
const fewKeys = (value) => {
  if (!isObject(value) || Array.isArray(value) || largeObjects.has(value)) return undefined
  const keys = Object.keys(value)
  if (keys.length < LARGE) return keys
  largeObjects.add(value)
}

/**
 * The values nearest to the root, breadth first. Of a list it takes the length and both ends, and
 * of a list or a large object the parts that `ids` name.
 * @type {(root: unknown, most: number, ids: any[]) => unknown[]}
 */
const glance = (root, most, ids) => {
  /** @type {any[]} */
  const values = [root]
  for (const value of values) {
    if (values.length >= most) break
    if (!isObject(value)) continue
    if (Array.isArray(value)) values.push(value.length, value[0], value.at(-1))
    for (const key of fewKeys(value) ?? ids) if (Object.hasOwn(value, key)) values.push(value[key])
  }
  return values
}

export class MutationWatch {
  /**
   * How far each kind of action is trusted. A kind is a `type` with the keys of the state that the
   * action has replaced, which tell most branches of a reducer apart.
   * @type {Map<string, number>}
   */
  #trust = new Map()
  /**
   * The kinds that wait for a comparison.
   * @type {Set<string>}
   */
  #doubts = new Set()
  #lastKind = ''
  /** How many values the last comparison has visited. */
  #size = 0
  /** How many actions have run since. */
  #actions = 0

  /**
   * Returns a function that takes the reducer's result, and says whether it has mutated `state`.
   * @param {any} state
   * @param {any} action
   * @param {unknown} copy The state's copy, if it has one. Otherwise the next read compares.
   */
  begin(state, action, copy) {
    if (copy && this.#size <= SMALL_STATE) return () => this.#compare(state, copy)
    const ids = glance(action, GLANCED_IDS, []).filter((it) => !isObject(it))
    const before = glance(state, GLANCED_VALUES, ids)
    return (/** @type {any} */ next) => {
      const after = glance(state, GLANCED_VALUES, ids)
      const most = Math.max(before.length, after.length)
      if (countSame(before, 0, after, 0, most, 1) < most) return true
      const replaced = next === state ? [] : fewKeys(next)?.filter((it) => next[it] !== state?.[it])
      const kind = (this.#lastKind = JSON.stringify([action?.type, replaced]))
      const isDoubted = this.#doubt(kind)
      this.#actions += 1
      if (!copy) return false
      // An action that replaces nothing does not show which branch it has taken.
      if (isDoubted && replaced?.length !== 0) this.#trust.set(kind, TRUSTED)
      return this.findsDifference(state, copy)
    }
  }

  /** A new list has the items of the old one, as when a reducer copies it and mutates an item. */
  noteIdleCopy() {
    this.#doubt(`${this.#lastKind} idle`)
  }

  hasDoubts() {
    return this.#doubts.size > 0
  }

  /**
   * Compares a state with its copy, if that is due.
   * @type {(state: unknown, copy: unknown) => boolean}
   */
  findsDifference(state, copy) {
    const earned = SMALL_STATE + this.#actions * VALUES_PER_ACTION
    const isDue = this.hasDoubts() || (this.#actions > 0 && this.#size <= earned)
    return isDue && this.#compare(state, copy)
  }

  /** @type {(state: unknown, copy: unknown) => boolean} Returns whether they differ. */
  #compare(state, copy) {
    for (const kind of this.#doubts) this.#trust.set(kind, (this.#trust.get(kind) ?? 0) + 1)
    this.#doubts.clear()
    this.#size = this.#actions = 0
    try {
      return !this.#isSame(state, copy)
    } catch {
      // It is too deep for the stack.
      return false
    }
  }

  /**
   * Asks for a comparison unless the kind is trusted, and returns whether it has.
   * @param {string} kind
   */
  #doubt(kind) {
    const hasRoom = this.#trust.size + this.#doubts.size < MAX_KINDS
    const isDoubted = hasRoom && (this.#trust.get(kind) ?? 0) < TRUSTED
    if (isDoubted) this.#doubts.add(kind)
    return isDoubted
  }

  /** @type {(value: any, copy: any) => boolean} */
  #isSame(value, copy) {
    if (Object.is(value, copy)) return true
    if (!isObject(value) || !isObject(copy)) return false
    const isList = Array.isArray(value)
    if (isList !== Array.isArray(copy)) return false
    const [keys, known] = isList ? [value, [...copy]] : [Object.keys(value), Object.keys(copy)]
    this.#size += keys.length
    if (keys.length !== known.length) return false
    for (let i = 0; i < keys.length; i++) {
      const key = keys[i]
      const isSame = isList
        ? this.#isSame(key, known[i])
        : key === known[i] && this.#isSame(value[key], copy[key])
      if (!isSame) return false
    }
    return true
  }
}
