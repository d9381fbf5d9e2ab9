// Gives the app frozen copies of states, so that it cannot change the node's own objects.
//
// Freezing the originals would break reducers that mutate, silently so in non-strict code. Proxies
// would break `structuredClone`.
import { isDevelopment as detectDevelopment } from '../common/development.js'
import { classOf } from '../common/json.js'

/** Copying more properties and array items than this is too slow for production. */
const MAX_VALUES = 10_000
/**
 * So is visiting more than this in a burst of reads, which ends with a pause of `BURST_PAUSE` ms.
 */
const MAX_BURST_VALUES = 500_000
const BURST_PAUSE = 10

/** @param {object} value */
const shallowCopy = (value) => (Array.isArray(value) ? [...value] : { ...value })

/**
 * @param {() => void} onMutation Called when an original has changed since it was copied.
 * @param {boolean} [isImmutable] No original ever changes, so each is visited only once.
 */
export const createFrozenCopies = (onMutation, isImmutable) => {
  /**
   * Each object's copy, so that unchanged parts keep their identity.
   * @type {WeakMap<object, any>}
   */
  const copies = new WeakMap()
  /**
   * Objects that are deeply frozen, and so cannot have changed.
   * @type {WeakSet<object>}
   */
  const constant = new WeakSet()
  /**
   * With `isImmutable`, how many values each object has.
   * @type {WeakMap<object, number>}
   */
  const sizes = new WeakMap()
  /**
   * The states that were compared with their copies since the reducer last ran.
   * @type {WeakSet<object> | undefined}
   */
  let verified
  const isDevelopment = detectDevelopment()
  let isTooLarge = false
  let count = 0
  let burstCount = 0
  let burstEnd = 0

  /** @param {number} values */
  const addToCount = (values) => {
    if ((count += values) > MAX_VALUES && !isDevelopment) throw new RangeError()
  }

  /**
   * Also visits the parts that have a copy, because a reducer may mutate any of them on any action.
   * Deeply frozen parts are visited once, and are their own copy.
   * @type {(value: any) => any}
   */
  const copy = (value) => {
    if (typeof value !== 'object' || !value) return value
    const known = copies.get(value)
    if (known && constant.has(value)) return known
    if (known && isImmutable) {
      addToCount(sizes.get(value) ?? 0)
      return known
    }
    const isList = Array.isArray(value)
    if (!known && !isList && classOf(value)) return value
    const keys = isList ? value : Object.keys(value)
    const countBefore = count
    addToCount(keys.length)
    let isConstant = Object.isFrozen(value)
    /** @type {any} */
    let result = known ?? value
    const knownKeys = known && (isList ? known : Object.keys(known))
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
    if (!known)
      copies.set(
        value,
        (result = Object.freeze(result === value && !isConstant ? shallowCopy(value) : result)),
      )
    if (isConstant) constant.add(value)
    else if (isImmutable) sizes.set(value, count - countBefore)
    return result
  }

  return {
    /**
     * The copy of a state, or the state itself if it is too large.
     * @param {any} state
     */
    get(state) {
      if (
        typeof state === 'object' &&
        state &&
        !verified?.has(state) &&
        (!isTooLarge || copies.has(state))
      ) {
        if (performance.now() > burstEnd) burstCount = 0
        try {
          count = 0
          copy(state)
          ;(verified ??= new WeakSet()).add(state)
          isTooLarge ||= (burstCount += count) > MAX_BURST_VALUES && !isDevelopment
          burstEnd = performance.now() + BURST_PAUSE
        } catch {
          // Too many values, or too deep for the stack.
          isTooLarge = true
          copies.delete(state)
        }
      }
      return copies.get(state) ?? state
    },
    /** Call this after the reducer has run. */
    invalidate() {
      verified = undefined
    },
    /** Skips counting a state that is known to be large. */
    markLarge() {
      isTooLarge = !isDevelopment
    },
  }
}
