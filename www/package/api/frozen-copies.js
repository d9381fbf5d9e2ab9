// Gives the app frozen copies of a reducer's states, so that it cannot change the node's own objects.
//
// Freezing the originals would break a reducer that mutates, silently so in non-strict code. Proxies
// would break `structuredClone`. The copies of such a reducer's states would go stale, which
// mutation-watch.js detects.
import { MAX_MAP_KEYS, classOf } from '../common/json.js'
import { sharedRuns } from '../common/shared-runs.js'
import { MutationWatch, isObject } from './mutation-watch.js'

/** @param {() => void} onMutation Called when an original has changed since it was copied. */
export const createFrozenCopies = (onMutation) => {
  /**
   * Each object's copy, so that unchanged parts keep their identity. An object that is deeply
   * frozen cannot change, and is its own copy.
   * @type {WeakMap<object, any>}
   */
  const copies = new WeakMap()
  const watch = new MutationWatch()
  /**
   * The state that was copied last. Any state would give the same copies, but the next one probably
   * differs little from this one, whether it is committed, provisional or rolled back.
   * @type {unknown}
   */
  let last

  /**
   * Starts from the copy of the list that this one replaces, and visits only the items that differ.
   * @type {(list: any[], before: any) => any[]}
   */
  const copyList = (list, before) => {
    const known = Array.isArray(before) && copies.get(before)
    // Another length means that the reducer has mutated it.
    const [old, oldCopy] = known && known.length === before.length ? [before, known] : [[], []]
    let result = [...oldCopy]
    // Growing item by item would reserve half as much again.
    if (list.length > old.length) result = result.concat(list.slice(old.length))
    /** @type {any[] | undefined} Not frozen, which is faster to read. */
    let source
    let [i, shift] = [0, 0]
    for (const { start, from, count } of sharedRuns(old, list)) {
      for (; i < start; i++) result[i] = copy(list[i], old[i + shift])
      shift = from - start
      if (shift === 0) i += count
      else for (; i < start + count; i++) result[i] = (source ??= [...oldCopy])[i + shift]
      if (count === list.length && count === old.length && isObject(list[0])) watch.noteIdleCopy()
    }
    result.length = list.length
    const isConstant = Object.isFrozen(list) && [...list].every((item, at) => item === result[at])
    return isConstant ? list : result
  }

  /** @type {(value: any, before: any) => any} `before` is the value that it probably replaces. */
  const copy = (value, before) => {
    if (!isObject(value)) return value
    let result = copies.get(value)
    if (result) return result
    if (Array.isArray(value)) result = copyList(value, before)
    else if (classOf(value)) return value
    else {
      const keys = Object.keys(value)
      // V8 fills a hash table twice as fast as it clones one. Assigning `__proto__` adds no key.
      const mayFill = keys.length > MAX_MAP_KEYS && !Object.hasOwn(value, '__proto__')
      if (Object.isFrozen(value)) result = value
      else result = mayFill ? {} : { ...value }
      for (const key of keys) {
        const original = value[key]
        const part = isObject(original)
          ? (copies.get(original) ?? copy(original, before?.[key]))
          : original
        if (result === value && part !== original) result = { ...value }
        if (result !== value) result[key] = part
      }
    }
    copies.set(value, result === value ? value : Object.freeze(result))
    return result
  }

  return {
    /** @param {any} state */
    get(state) {
      if (!copies.has(state)) {
        try {
          copy(state, last)
        } catch {
          // It is too deep for the stack.
          return state
        }
        last = state
      }
      const result = copies.get(state) ?? state
      if (watch.findsDifference(state, result)) onMutation()
      return result
    },
    /**
     * Call this before the reducer runs, and the result after it: see `MutationWatch.begin`. It
     * returns nothing while no copy can go stale.
     * @param {any} state
     * @param {unknown} action
     */
    watch(state, action) {
      const known = copies.get(state)
      return last === undefined || known === state ? undefined : watch.begin(state, action, known)
    },
    /** Whether the next copy is worth making only to look for a mutation. */
    hasDoubts: () => last === undefined || watch.hasDoubts(),
  }
}
