// The node's reducer for the slices of Redux's `shared`. In production, it takes the store's result
// of an action if its own is equal. Both then hold one object, so the store can show remote actions
// without comparing (frozen-slices.js).
//
// A result should be what every other node computes, so it is reused only if:
// - The action and the slice before it equal the node's. A remote action may have come first, and
//   JSON may have changed the action.
// - The action has no frozen part. That could be an object of the state, which other nodes get as a
//   copy, or hide a writable one from Immer.
// - The slice is frozen, so neither a reducer nor the app can mutate what store and node now share.
//
// The app's root reducer may differ from the shared ones, so the node still reduces every action.
// With `productionGuards: false`, it does that only for the first action of each type.
import { isProduction, skipsGuards } from '../../common/development.js'
import { isContainer, isSameKind, map } from '../../sync/data/values.js'
import { guardingOmitted } from './thunk-data.js'

/** @import { Action, Slices } from '../../sync/data/values.js' */
/** @typedef {{ action: Action, before: Slices, after: Slices }} Result */

/** Each result may hold a copy of a large list, so a long queue keeps only its oldest ones. */
const MAX_RESULTS = 1024

/**
 * Compares two lists or objects, including the order of keys, which nodes compare too.
 * @type {(a: any, b: any, matches: (a: unknown, b: unknown) => boolean) => boolean}
 */
const partsMatch = (a, b, matches) => {
  if (!isSameKind(a, b)) return false
  if (Array.isArray(a))
    return a.length === b.length && a.findIndex((item, i) => !matches(item, b[i])) === -1
  const [keys, others] = [Object.keys(a), Object.keys(b)]
  return (
    keys.length === others.length &&
    keys.every((key, i) => key === others[i] && matches(a[key], b[key]))
  )
}

/** @type {(a: unknown, b: unknown) => boolean} */
const isSame = (a, b) => Object.is(a, b) || partsMatch(a, b, isSame)

/**
 * Whether `copy` equals `original`, and each part that only `copy` has is frozen.
 * @type {(copy: unknown, original: unknown) => boolean}
 */
const isFrozenCopy = (copy, original) =>
  Object.is(copy, original) || (Object.isFrozen(copy) && partsMatch(copy, original, isFrozenCopy))

/** @param {Action} action */
const hasFrozenPart = (action) => {
  const parts = new Set([action])
  for (const part of parts)
    for (const inner of Object.values(part).filter(isContainer)) {
      if (Object.isFrozen(inner)) return true
      parts.add(inner)
    }
  return false
}

/**
 * Whether the store has changed this slice, starting from the same value as the node.
 * @type {(result: Result, key: string, slice: unknown) => boolean}
 */
const fits = ({ before, after }, key, slice) =>
  before[key] !== after[key] && Object.isFrozen(after[key]) && isSame(before[key], slice)

export class SharedReducer {
  #reducers
  #isProduction = isProduction()
  #skipsGuards
  /**
   * The actions whose results may be reused.
   * @type {WeakSet<Action>}
   */
  #reusable = new WeakSet()
  /**
   * The store's results that the node has not reached yet, oldest first.
   * @type {Map<symbol, Result>}
   */
  #results = new Map()
  /**
   * For each slice and action type, whether the store's first result equalled the node's.
   * @type {Record<string, Map<string, boolean>>}
   */
  #agreements

  /**
   * @param {Record<string, (slice: any, action: Action) => unknown>} reducers
   * @param {{ productionGuards?: boolean }} options
   */
  constructor(reducers, options) {
    this.#skipsGuards = skipsGuards(options)
    this.#reducers = reducers
    this.#agreements = map(reducers, () => new Map())
  }

  /**
   * Call this before the store reduces an action, which may freeze its parts.
   * @param {Action} action
   */
  inspect(action) {
    if (this.#isProduction && !hasFrozenPart(action)) this.#reusable.add(action)
    else this.#reusable.delete(action)
  }

  /**
   * Keeps a result of the store until it is used, or the returned function is called.
   * @param {Result} result
   */
  remember(result) {
    if (!this.#reusable.has(result.action) || this.#results.size >= MAX_RESULTS) return undefined
    // The function lives as long as the action is pending, so it must not hold the states.
    const key = Symbol()
    this.#results.set(key, result)
    return () => this.#results.delete(key)
  }

  /** @type {(slices: Slices, action: Action) => Slices} */
  reduce(slices, action) {
    const [result, guarded] = [this.#take(action), guardingOmitted(action)]
    return map(this.#reducers, (_, key) => this.#reduceSlice(key, slices[key], guarded, result))
  }

  /** @param {Action} action */
  #take(action) {
    for (const [key, result] of this.#results) {
      if (!isSame(result.action, action)) continue
      this.#results.delete(key)
      return result
    }
    return undefined
  }

  /** @type {(key: string, slice: unknown, action: Action, result?: Result) => unknown} */
  #reduceSlice(key, slice, action, result) {
    const reducer = this.#reducers[key]
    if (!result || !fits(result, key, slice)) return reducer(slice, action)
    const stored = result.after[key]
    const agrees = this.#agreements[key].get(action.type)
    if (agrees && this.#skipsGuards) return stored
    const next = reducer(slice, action)
    // The same object tells the node that the slice was not written.
    const isEqual = next !== slice && isFrozenCopy(stored, next)
    this.#agreements[key].set(action.type, agrees ?? isEqual)
    return isEqual ? stored : next
  }
}
