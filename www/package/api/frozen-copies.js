// Gives the app frozen copies of a reducer's states, so that it cannot change the node's own objects.
//
// Freezing the originals would break a reducer that mutates, silently so in non-strict code. Proxies
// would break `structuredClone`. The copies of such a reducer's states would go stale, so they are
// compared with their originals after some actions.
import { isDevelopment } from '../common/development.js'
import { classOf } from '../common/json.js'

/** So many of the first actions of each `type` are followed by a comparison. */
const WATCHED = 20
/** Types can be ids, so their number needs a limit. */
const MAX_TYPES = 1000
/** After other actions, production compares this many properties and items on average. */
const VALUES_PER_ACTION = 10_000

/** @param {object} value */
const shallowCopy = (value) => (Array.isArray(value) ? [...value] : { ...value })

/** @param {() => void} onMutation Called when an original has changed since it was copied. */
export const createFrozenCopies = (onMutation) => {
  /**
   * Each object's copy, so that unchanged parts keep their identity.
   * @type {WeakMap<object, any>}
   */
  const copies = new WeakMap()
  /**
   * Objects that are deeply frozen. They cannot change, and are their own copy.
   * @type {WeakSet<object>}
   */
  const constant = new WeakSet()
  const watched = isDevelopment() ? Infinity : WATCHED
  /** @type {Map<unknown, number>} How many actions of each type have run. */
  const runs = new Map()
  /** How many values may be compared. It is negative after a large state has been. */
  let credit = 0
  let hasReduced = false
  let isComparing = false

  /** @type {(value: any) => any} */
  const copy = (value) => {
    if (typeof value !== 'object' || !value) return value
    const known = copies.get(value)
    if (known && (!isComparing || constant.has(value))) return known
    const isList = Array.isArray(value)
    if (!known && !isList && classOf(value)) return value
    const keys = isList ? value : Object.keys(value)
    let isConstant = Object.isFrozen(value)
    /** @type {any} */
    let result = known ?? value
    const knownKeys = known && (isList ? known : Object.keys(known))
    if (known) credit -= keys.length
    if (known && knownKeys.length !== keys.length) onMutation()
    for (let i = 0; i < keys.length; i++) {
      const key = isList ? i : keys[i]
      const original = value[key]
      const part = copy(original)
      isConstant &&= typeof original !== 'object' || !original || constant.has(original)
      if (known) {
        if (!Object.is(part, known[key]) || (!isList && key !== knownKeys[i])) onMutation()
      } else if (part !== original) {
        if (result === value) result = shallowCopy(value)
        result[key] = part
      }
    }
    if (known) return known
    if (isConstant) constant.add(value)
    else result = Object.freeze(result === value ? shallowCopy(value) : result)
    copies.set(value, result)
    return result
  }

  return {
    /** @param {any} state */
    get(state) {
      isComparing = hasReduced && credit >= 0
      hasReduced = false
      if (isComparing) credit = 0
      try {
        return copy(state)
      } catch {
        // It is too deep for the stack.
        return state
      }
    },
    /**
     * @param {any} action
     * @param {boolean} isSame The reducer has returned its input, which it may have mutated.
     */
    noteAction(action, isSame) {
      const count = runs.get(action?.type) ?? 0
      if (count > 0 || runs.size < MAX_TYPES) runs.set(action?.type, count + 1)
      hasReduced = true
      credit = isSame || count < watched ? 0 : Math.min(0, credit + VALUES_PER_ACTION)
    },
  }
}
