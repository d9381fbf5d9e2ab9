// The keys that identify list items. Keys are stored, so this file is part of a format.
//
// | key       | of                                      | unique in |
// | --------- | --------------------------------------- | --------- |
// | the index | an item of a positional list            | its list  |
// | the id    | an item with an id of its own           | its list  |
// | `~hash`   | any other item that came with its list  | its list  |
// | `~+name`  | any other item that was added later     | the data  |
// | `~>hash`  | an item that has moved to another list  | the data  |
//
// The first three follow from the data, so a list that nobody has edited stores no keys, and two
// pages that start with the same defaults agree on them.
import { LARGE } from '../../common/difference.js'
import { COPIED, spend } from '../../common/work.js'
import { idOf, kindOf } from '../data/scope.js'
import { isPlain } from '../data/values.js'

/** @import { Id, Scope } from '../data/scope.js' */
/**
 * @typedef {string | [Id] | { id: Id }} Step A property, the item with this key, or the condition
 *   that the object here has this id.
 */
/** @typedef {Step[]} Path It starts with the name of a path in `sync`. */

const [HIDDEN, ADDED, MOVED] = ['~', '~+', '~>']

/** @type {(key: Id, prefix: string) => boolean} */
const startsWith = (key, prefix) => typeof key === 'string' && key.startsWith(prefix)

/** @param {Id} key */
export const isHidden = (key) => startsWith(key, HIDDEN)

/** @param {Id} key */
export const isMoved = (key) => startsWith(key, MOVED)

/** @param {Id} key */
export const isGlobal = (key) => startsWith(key, ADDED) || isMoved(key)

/**
 * A copy with sorted keys. That is three times as fast as a replacer of `JSON.stringify`.
 * @type {(value: any) => unknown}
 */
const sorted = (value) => {
  if (Array.isArray(value)) {
    spend(20 + 2 * value.length)
    return value.map(sorted)
  }
  if (!isPlain(value)) return value
  const keys = Object.keys(value)
  spend(30 + keys.length * (keys.length < LARGE ? 10 : 200))
  const copy = Object.hasOwn(value, '__proto__') ? Object.create(null) : {}
  for (const key of keys.sort()) copy[key] = sorted(value[key])
  return copy
}

/**
 * JSON that does not depend on the order of keys.
 * @param {unknown} value
 */
export const canonical = (value) => {
  const json = JSON.stringify(sorted(value)) ?? ''
  spend(30 + json.length / 2)
  return json
}

const FIVE_DIGITS = 36 ** 5

/** @param {string} text */
const hash = (text) => {
  let [low, high] = [0x811c9dc5, text.length]
  for (let i = 0; i < text.length; i++) {
    const code = text.charCodeAt(i)
    low = Math.imul(low ^ code, 0x01000193)
    high = Math.imul(high ^ code, 0x5bd1e995)
    high ^= high >>> 15
  }
  // Small integers become digits several times as fast.
  const whole = (high >>> 11) * 2 ** 32 + (low >>> 0)
  const rest = whole % FIVE_DIGITS
  const [front, back] = [((whole - rest) / FIVE_DIGITS) | 0, (rest | 0).toString(36)]
  return front > 0 ? front.toString(36) + back.padStart(5, '0') : back
}

/**
 * The long strings that were hashed last. An edit of a text starts from the result of the one
 * before, which its undo has hashed.
 * @type {[text: string, hash: string][]}
 */
const recent = []
const [MAX_RECENT, LONG] = [4, 256]

/**
 * A hash of 53 bits. It detects accidental differences, and is not meant to resist an attacker:
 * `validate` sees the real states.
 * @param {unknown} value
 */
export const fingerprint = (value) => {
  if (typeof value !== 'string' || value.length < LONG) return hash(canonical(value))
  spend(value.length / COPIED)
  const known = recent.find(([text]) => text === value)
  if (known) return known[1]
  if (recent.unshift([value, hash(canonical(value))]) > MAX_RECENT) recent.pop()
  return recent[0][1]
}

/**
 * An item's id, if it can serve as the item's key. An id that starts with `~` cannot.
 * @type {(item: unknown, scope: Scope) => Id | undefined}
 */
export const idKey = (item, scope) => {
  const id = idOf(item, scope)
  return id === undefined || isHidden(id) ? undefined : id
}

/**
 * Derives the item keys of a list that has no stored keys.
 * @type {(list: unknown[], scope: Scope) => Id[]}
 */
export const deriveKeys = (list, scope) => {
  if (kindOf(scope) === 'positional') return [...list.keys()]
  /** @type {Map<Id, number>} */
  const counts = new Map()
  return list.map((item) => {
    const id = idKey(item, scope)
    const key = id === undefined || counts.has(id) ? HIDDEN + fingerprint(item) : id
    const count = counts.get(key) ?? 0
    counts.set(key, count + 1)
    return count === 0 ? key : `${key}.${count}`
  })
}

/**
 * Returns a source of keys for new items.
 * @param {unknown} seed Must differ from the seed of every other source, or their keys collide.
 */
export const keySource = (seed) => {
  const prefix = ADDED + fingerprint(seed)
  let count = 0
  return () => `${prefix}.${(count++).toString(36)}`
}

/**
 * The name of the value at `step` inside the value named `outer`. A name is a hash of the value's
 * path, or an item's global key, and never changes: an item that moves takes its name as its key,
 * so that a page that has not seen the move still finds it.
 * @type {(outer: Id, step: Step) => Id}
 */
export const nameInside = (outer, step) => {
  if (isPlain(step)) return outer
  return Array.isArray(step) && isGlobal(step[0]) ? step[0] : MOVED + fingerprint([outer, step])
}

/**
 * The name of the value at a path, which starts at the value named `outer` if that is given.
 * @type {(path: Path, outer?: Id) => Id}
 */
export const nameOf = (path, outer = '') => path.reduce(nameInside, outer)

/**
 * Returns a function that names the value at each step of a path. It hashes only what differs from
 * the previous path, because the items of a run (runs.js) all have the same beginning.
 * @returns {(path: Path) => readonly Id[]}
 */
export const createNamer = () => {
  /** @type {Path} */
  let previous = []
  /** @type {Id[]} */
  const names = []
  return (path) => {
    let i = 0
    while (i < path.length && path[i] === previous[i]) i++
    for (; i < path.length; i++) names[i] = nameInside(names[i - 1] ?? '', path[i])
    previous = [...path]
    return names
  }
}

/**
 * A path in the form that errors and reports show. An item whose key is not its id becomes `*`,
 * unless `ids` has its id.
 * @type {(path: Path, ids?: Map<Id, Id | undefined>) => string[]}
 */
export const readable = ([part, ...steps], ids) => [
  ...`${part}`.split('.'),
  ...steps.flatMap((step) => {
    if (Array.isArray(step)) return `${isHidden(step[0]) ? (ids?.get(step[0]) ?? '*') : step[0]}`
    return typeof step === 'string' ? step : []
  }),
]
