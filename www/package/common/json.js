// What JSON carries: checks for values, and how the state becomes JSON and comes back.
import { fail } from './errors.js'
import { checkFunction, invalid, isMissing } from './options.js'
import { sharedRuns } from './shared-runs.js'
import { stringify } from './stringify.js'

/**
 * How many levels deeper one action may make a state. Whoever reduces it must have the stack for
 * that, and no node can know how much the others have.
 */
const DEEPEST = 1000
/**
 * For objects of these sizes, listing the values is much faster than looking them up. V8 stores
 * larger ones as hash tables, where it is slower.
 */
const MIN_MAP_KEYS = 32
export const MAX_MAP_KEYS = 1020
const SERIALIZED = 'what `serialize` returned'

/** @param {any} value */
export const isThenable = (value) =>
  value !== null && typeof value === 'object' && typeof value.then === 'function'

/**
 * The name of a value's class; `undefined` for a plain object.
 * @param {object} value
 */
export const classOf = (value) => {
  const prototype = Object.getPrototypeOf(value)
  if (prototype === null || Object.getPrototypeOf(prototype) === null) return undefined
  return prototype.constructor?.name ?? 'class instance'
}

/**
 * Checks whether JSON can carry a value. Throws `NOT_JSON`, with the path of the part, for
 * everything that JSON would silently drop or change.
 * @param {unknown} value
 * @param {string} root a name for the whole value, with which the path begins
 * @param {WeakSet<object>} [seen] Given for a state: objects in it were checked before and are not
 *   walked again, and new ones are added. In a state, `undefined` properties and -0 are refused,
 *   too: the state that others load would not have them.
 * @param {(path: string, key: string) => void} [dropped] Called for each `undefined` property that
 *   JSON will leave out.
 */
const checkJson = (value, root, seen, dropped) => {
  /**
   * The lists and objects around the part that is checked.
   * @type {unknown[]}
   */
  const above = []
  /**
   * The way to the part that is checked: indexes of lists and names of properties.
   * @type {(string | number)[]}
   */
  const keys = []
  const path = () =>
    root + keys.map((key) => (typeof key === 'number' ? `[${key}]` : `.${key}`)).join('')
  /** @param {string} what */
  const refuse = (what) => {
    throw fail('NOT_JSON', `${path()} is ${what}, which is not JSON-serializable`)
  }
  /**
   * @param {any} value
   * @param {string | number} key
   */
  const checkPart = (value, key) => {
    keys.push(key)
    check(value[key])
    keys.pop()
  }
  /** @param {any} value */
  const check = (value) => {
    switch (typeof value) {
      case 'string':
      case 'boolean':
        return
      case 'number':
        if (seen && Object.is(value, -0)) return refuse('-0')
        return Number.isFinite(value) ? undefined : refuse(String(value))
      case 'object':
        break
      default:
        return refuse(value === undefined ? 'undefined' : `a ${typeof value}`)
    }
    if (value === null || seen?.has(value)) return
    if (seen && above.length === DEEPEST) throw new RangeError()
    if (isThenable(value)) refuse('a Promise')
    if (above.includes(value)) refuse('a circular reference')
    above.push(value)
    if (Array.isArray(value)) {
      for (let i = 0; i < value.length; i++) checkPart(value, i)
    } else {
      const name = classOf(value)
      if (name) refuse(`a ${name}`)
      for (const key of Object.keys(value)) {
        if (seen || value[key] !== undefined) checkPart(value, key)
        // Redux Toolkit gives every action without an argument `payload: undefined`.
        else if (key !== 'payload' || !value.type) dropped?.(`${path()}.${key}`, key)
      }
    }
    above.pop()
    seen?.add(value)
  }
  try {
    check(value)
  } catch (error) {
    if (!(error instanceof RangeError)) throw error
    throw fail('NOT_JSON', `${root} has parts that are nested too deeply for JSON`)
  }
}

/**
 * Converts a value to JSON, after `checkJson`.
 * @param {unknown} value
 * @param {string} root
 * @param {(path: string, key: string) => void} [dropped]
 */
export const toJson = (value, root, dropped) => {
  checkJson(value, root, undefined, dropped)
  return JSON.stringify(value)
}

/**
 * The keys of an object, without those whose object `before` has at the same position. That saves
 * two lookups for each unchanged item of a map.
 * @param {object} object
 * @param {object} before
 */
const keysToCheck = (object, before) => {
  const keys = Object.keys(object)
  if (keys.length < MIN_MAP_KEYS || keys.length > MAX_MAP_KEYS) return keys
  const [parts, old] = [Object.values(object), Object.values(before)]
  return keys.filter((_, i) => typeof parts[i] !== 'object' || parts[i] !== old[i])
}

/**
 * Adds a value from JSON with all its parts to those that are known to be what JSON gives back.
 * @param {object} state
 * @param {WeakSet<object>} seen
 */
const know = (state, seen) => {
  const parts = new Set([state])
  for (const part of parts) {
    seen.add(part)
    for (const inner of Object.values(part))
      if (typeof inner === 'object' && inner) parts.add(inner)
  }
}

/**
 * Whether JSON gives a list back as it is: not one of a class of its own, nor what `match` returns,
 * which has properties. Other lists with properties cannot be told without a look at all their
 * keys.
 * @param {unknown[]} list
 */
const isPlainList = (list) => Array.isArray(Object.getPrototypeOf(list)) && !('index' in list)

/**
 * Returns a state as JSON would give it back, so that who computes it and who loads it have the
 * same: without properties that are `undefined`, with 0 for -0, and with plain lists. A part that
 * is so already stays the same object. What JSON cannot carry stays, too, and is refused by
 * `checkJson`.
 * @param {any} state
 * @param {WeakSet<object>} seen parts that are known to be what JSON gives back
 * @param {any} [before] The previous state, if it is in `seen`. Its parts need not be checked
 *   again, even if they are not in `seen`.
 */
const asJson = (state, seen, before) => {
  /** @type {unknown[]} */
  const above = []
  let isGood = true
  let unmarked = before
  /** @type {(value: any, before: any) => any} */
  const settle = (value, before) => {
    if (typeof value === 'number') {
      isGood &&= Number.isFinite(value)
      return value === 0 ? 0 : value
    }
    if (typeof value !== 'object') {
      isGood &&= typeof value === 'string' || typeof value === 'boolean'
      return value
    }
    // Old parts that have moved must not count towards the depth limit.
    if (unmarked && above.length === DEEPEST) unmarked = know(unmarked, seen)
    if (value === null || seen.has(value)) return value
    const isList = Array.isArray(value)
    if (
      above.length === DEEPEST ||
      above.includes(value) ||
      isThenable(value) ||
      (!isList && classOf(value))
    ) {
      isGood = false
      return value
    }
    const wasGood = isGood
    isGood = true
    above.push(value)
    let result = isList && !isPlainList(value) ? [...value] : value
    /**
     * @param {string | number} key
     * @param {any} given
     * @param {any} was
     */
    const settlePart = (key, given, was) => {
      const part = settle(given, was)
      const isLeftOut = part === undefined && !isList
      if (!isLeftOut && Object.is(part, given)) return
      if (result === value) result = isList ? [...value] : { ...value }
      if (isLeftOut) delete result[key]
      else result[key] = part
    }
    const known = before && Array.isArray(before) === isList ? before : []
    if (isList) {
      let [i, shift] = [0, 0]
      for (const { start, from, count } of sharedRuns(known, value)) {
        for (; i < start; i++) settlePart(i, value[i], known[i + shift])
        shift = from - start
        i += count
      }
    } else {
      for (const key of keysToCheck(value, known)) {
        const given = value[key]
        // Only of objects the part before is looked up, which takes as long as to look at a text.
        const was = typeof given === 'object' && given !== null ? known[key] : undefined
        if (!was || (given !== was && !seen.has(given))) settlePart(key, given, was)
      }
    }
    above.pop()
    if (isGood) seen.add(result)
    isGood &&= wasGood
    return result
  }
  return settle(state, before)
}

/**
 * How the state becomes JSON: `pieces` and `load` convert it, and `check` says whether they can.
 * `settle` normalizes a reducer's result to what others would load, unless it `isExact`ly that
 * already; `isChanged` says whether it had to.
 * @param {{ serialize?: any, deserialize?: any }} options
 */
export const serializer = ({ serialize, deserialize }) => {
  /** @type {WeakSet<object>} */
  const seen = new WeakSet()
  /**
   * States that `settle` has changed.
   * @type {WeakSet<object>}
   */
  const changed = new WeakSet()
  /** @param {any} state */
  const isChanged = (state) => changed.has(state)
  if (isMissing(serialize) && isMissing(deserialize)) {
    /** @param {unknown} state */
    const check = (state) => {
      try {
        checkJson(state, 'the state', seen)
      } catch (/** @type {any} */ error) {
        throw fail(
          error.code,
          `${error.message}: add \`serialize\` and \`deserialize\`, or keep it out of the state`,
        )
      }
    }
    /** @type {(state: any, before?: any, isExact?: boolean) => any} */
    const settle = (state, before, isExact) => {
      if (typeof state !== 'object' || !state) return state === 0 ? 0 : state
      if (isExact) seen.add(state)
      const settled = asJson(state, seen, seen.has(before) ? before : undefined)
      if (settled !== state) changed.add(settled)
      return settled
    }
    /** @param {string} json */
    const load = (json) => settle(JSON.parse(json), undefined, true)
    return { settle, isChanged, check, pieces: stringify, load }
  }
  for (const [name, value] of Object.entries({ serialize, deserialize })) {
    if (isMissing(value))
      throw invalid(
        `\`${name}\` is required: \`serialize\` and \`deserialize\` must be set together`,
      )
    checkFunction(name, value)
  }
  let compared = false
  /**
   * The last result of `settle` that it has found to be JSON, which `check` need not serialize
   * again.
   * @type {unknown}
   */
  let valid
  return {
    /** @type {(state: any, before?: any, isExact?: boolean) => any} */
    settle(state, _, isExact) {
      if (isExact || state === undefined || isThenable(state)) return state
      const saved = serialize(state)
      const settled = asJson(saved, seen)
      valid = settled === saved && seen.has(saved) ? state : undefined
      if (settled === saved) return state
      checkJson(settled, SERIALIZED, seen)
      // A property that is `undefined` would keep its place among the keys here, but not on a node
      // that loads the state.
      const loaded = deserialize(JSON.parse(JSON.stringify(settled)))
      if (Object(loaded) === loaded) changed.add(loaded)
      return loaded
    },
    isChanged,
    /** @param {unknown} state */
    check: (state) =>
      state === valid || checkJson(asJson(serialize(state), seen), SERIALIZED, seen),
    /** @param {unknown} state */
    pieces: (state) => stringify(serialize(state)),
    /**
     * @param {string} json
     * @param {boolean} old
     */
    load: (json, old) => {
      const state = deserialize(JSON.parse(json))
      // The first state is loaded by every node, so one that does not come back the same is found
      // at once. A state of an older version may come back in a newer form.
      if (!compared && !old && JSON.stringify(serialize(state)) !== json) {
        const message = 'a state changes when it is deserialized and serialized again'
        throw fail(
          'CANNOT_LOAD',
          `${message}: nodes that load the state would differ from those that computed it`,
        )
      }
      compared ||= !old
      return state
    },
  }
}
