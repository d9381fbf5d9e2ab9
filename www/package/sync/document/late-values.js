// Finds the version that a hook's late value was made of, and merges the value from there.
//
// `await upload(); setCards([...cards, card])` passes a list without the card that Bob has added
// meanwhile. The version is the one that differs least from the value, and of equal ones the newest.
// While only its own page edits, a setter replaces the value as that of `useState` does, except that
// an addition keeps the late additions before it, as with two uploads.
import { diff } from '../../addons/text/edits.js'
import { scanLists, scanObjects } from '../../common/difference.js'
import { isDeeplyFrozen } from '../../common/freeze.js'
import { enter, enterItem, idOf, isWhole, kindOf } from '../data/scope.js'
import { MAX_DEPTH, isContainer, isSameKind, own } from '../data/values.js'
import { withoutProxies } from '../data/without-proxies.js'
import { isSame } from '../data/same.js'
import { mergedEdit } from './form-values.js'

/** @import { Scope } from '../data/scope.js' */
/** @import { DocumentConnection } from './document-connection.js' */
/**
 * @typedef {object} Version A value that a hook has shown.
 * @property {WeakRef<object>} ref
 * @property {object} [held] Keeps a recent one in memory.
 * @property {'own' | 'remote'} [cause] Whose work has led to it. A rollback counts as remote. A load has none, and neither has a
 *   change that the hook has not watched.
 */

/**
 * @typedef {object} HookHistory
 * @property {Version[]} versions
 * @property {object[]} merged The last values that were merged, as the app gave them, newest first.
 * @property {boolean} [wasLate] Whether the setter's previous value was late.
 */

const MAX_MERGED = 8

/** An item without an id is its own key. */
const hasNoId = isContainer

/** @type {(value: any, depth?: number) => number} */
const itemsInside = (value, depth = 0) => {
  if (!isContainer(value) || depth > MAX_DEPTH) return 0
  const parts = Object.values(value)
  const count = Array.isArray(value) ? parts.length : 0
  return parts.reduce((sum, part) => sum + itemsInside(part, depth + 1), count)
}

/** @type {(value: unknown, version: unknown, scope: Scope) => boolean} */
const isTyping = (value, version = '', scope) =>
  kindOf(scope) === 'text' &&
  typeof value === 'string' &&
  typeof version === 'string' &&
  diff(version, value).remove === ''

/** How a value differs from a version. */
class Distance {
  /** @type {string[][]} The paths of the version's items that the value lacks. */
  lacks = []
  /** The value's items that the version lacks. */
  adds = 0
  /** Those of them that cannot be told from an edited item, because they have no id. */
  addsWithoutId = 0
  /** The items inside them. The app has more likely added one item to a record than the record. */
  inAdded = 0
  /** The value's objects that come from another version of the document. */
  stale = 0
  /** The strings, numbers and other whole values that differ. Typing counts less than erasing. */
  scalars = 0
  /** Whether both have an item in common. */
  isRelated = false
  /** Whether that is the very same object. A fetched item can only be equal. */
  isDerived = false

  get items() {
    return this.lacks.length + this.adds + this.inAdded + this.stale
  }

  get total() {
    return this.items + this.scalars
  }

  /** @type {(value: any, version: any, scope: Scope, path: string[]) => this} */
  measure(value, version, scope, path) {
    const before = this.total
    if (!isSameKind(value, version) || (isWhole(value, scope) && !Array.isArray(value))) {
      if (value === undefined && isContainer(version)) this.lacks.push(path)
      else if (version === undefined && isContainer(value)) this.#add(value)
      else if (!isSame(value, version)) this.scalars += isTyping(value, version, scope) ? 0.5 : 1
      return this
    }
    if (value !== version && Array.isArray(value)) this.#measureLists(value, version, scope, path)
    else if (value !== version) this.#measureObjects(value, version, scope, path)
    if (this.total === before) this.isRelated ||= Object.keys(value).length > 0
    else if (isDeeplyFrozen(value)) this.stale++
    this.isRelated ||= this.isDerived
    return this
  }

  /** @param {unknown} item The document has frozen all that it has ever had. */
  #add(item) {
    if (isDeeplyFrozen(item)) this.stale++
    else this.adds++
    this.inAdded += itemsInside(item)
  }

  /** @type {(value: any, version: any, scope: Scope, path: string[]) => void} */
  #measureObjects(value, version, scope, path) {
    const { removed, added } = scanObjects(version, value)
    for (const key of new Set([...removed.keys(), ...added.keys()]))
      this.measure(own(value, key), own(version, key), enter(scope, key), [...path, key])
    this.isDerived ||= Object.keys(value).some((key) => !added.has(key) && isContainer(value[key]))
  }

  /** @type {(value: any[], version: any[], scope: Scope, path: string[]) => void} */
  #measureLists(value, version, scope, path) {
    const { removed, added } = scanLists(version, value)
    this.isDerived ||= added.size < value.length
    /** @param {unknown} item */
    const keyOf = (item) => idOf(item, scope) ?? item
    const [old, next] = [removed, added].map(
      (it) => new Map([...it.values()].map((item) => [keyOf(item), item])),
    )
    const unnamed = [...old.keys()].filter((key) => hasNoId(key) && !next.has(key))
    for (const [key, item] of next) {
      const match = hasNoId(key) && !old.has(key) ? unnamed.shift() : key
      const step = hasNoId(key) ? '*' : `${key}`
      if (old.has(match))
        this.measure(item, old.get(match), enterItem(scope, item, '*'), [...path, step])
      else {
        this.#add(item)
        if (idOf(item, scope) === undefined) this.addsWithoutId++
      }
      old.delete(match)
    }
    for (const key of old.keys()) this.lacks.push([...path, hasNoId(key) ? '*' : `${key}`])
  }
}

/**
 * @typedef {object} Origin A version that a value may have been made of.
 * @property {object} version
 * @property {Distance} distance
 * @property {boolean} isBeforeOwn The page itself has changed the value since.
 * @property {boolean} isBeforeOthers Other users or a load have.
 * @property {boolean} [isBeforeLoad] A load has replaced it.
 */

/**
 * Fetched data has nothing of any version, and is closest to an empty one.
 * @param {Origin} origin
 */
const isPlausible = ({ distance, isBeforeOwn, isBeforeLoad }) => {
  const { isRelated, isDerived, lacks, adds, scalars } = distance
  // A new game is close to the default too.
  if (isBeforeLoad && !isDerived && lacks.length + scalars > 0) return false
  return (!isBeforeLoad || adds <= 1) && (isRelated || (!isBeforeOwn && lacks.length === 0))
}

/** @param {Distance} distance */
const onlyAdds = ({ isDerived, lacks, addsWithoutId, stale, scalars }) =>
  isDerived && lacks.length + addsWithoutId + stale + scalars === 0

/**
 * Numbers and flags often return to an earlier value, so they do not point behind an own edit.
 * @type {(origin: Origin, best: Origin) => boolean}
 */
const isCloser = ({ distance, isBeforeOwn }, best) =>
  distance.items === best.distance.items
    ? distance.scalars < best.distance.scalars && isBeforeOwn === best.isBeforeOwn
    : distance.items < best.distance.items

/**
 * Returns nothing for a value that equals a version, because the app then restores that.
 * @type {(value: unknown, newest: Origin, versions: Version[], scope: Scope) => Origin | undefined}
 */
const originOf = (value, newest, versions, scope) => {
  let [best, isBeforeOwn, isBeforeOthers] = [newest, false, false]
  for (let i = versions.length - 1; i > 0; i--) {
    if (versions[i].cause === 'own') isBeforeOwn = true
    else isBeforeOthers = true
    if (best.distance.items === 0 && isBeforeOwn !== best.isBeforeOwn) break
    const version = versions[i - 1].ref.deref()
    if (!version) continue
    const distance = new Distance().measure(value, version, scope, [])
    if (distance.total === 0 && isSame(value, version)) return undefined
    const isBeforeLoad = versions[i].cause === undefined
    const origin = { version, distance, isBeforeOwn, isBeforeOthers, isBeforeLoad }
    if (isPlausible(origin) && isCloser(origin, best)) best = origin
  }
  return best
}

/**
 * A function that sets its value repeatedly, such as an upload's progress, never sees what the merge has
 * added. Its next value is a difference from its last one.
 * @type {(value: any, merged: object[], best: Origin, newest: Origin, scope: Scope) => Origin}
 */
const withRepeats = (value, merged, best, newest, scope) => {
  const hasNewObject = Object.values(value).some((it) => isContainer(it) && !isDeeplyFrozen(it))
  for (const version of merged.toReversed()) {
    const distance = new Distance().measure(value, version, scope, [])
    // The app has removed what the merge had added.
    if (distance.total === 0 && !hasNewObject && newest.distance.lacks.length > 0) continue
    if (distance.total <= best.distance.total && distance.total < newest.distance.total)
      best = { version, distance, isBeforeOwn: false, isBeforeOthers: true }
  }
  return best
}

/**
 * The paths of the items that the merge keeps, although the app may have meant to remove them. A
 * value that only adds to what others have added to is no such case.
 * @type {(origin: Origin, current: Distance) => string[][]}
 */
const doubtfulRemovals = ({ distance, isBeforeOwn, isBeforeLoad }, current) => {
  const mayReplace = !distance.isRelated && (distance.adds > 1 || isBeforeLoad)
  const mayRemove = distance.lacks.length > 0 || isBeforeOwn || mayReplace
  const isSurelyOld = current.stale > distance.stale || current.scalars > distance.scalars
  if (!mayRemove || isSurelyOld) return []
  const applied = new Set(distance.lacks.map(String))
  return current.lacks.filter((path) => !applied.has(`${path}`))
}

/**
 * What to set in place of a late value.
 * @param {DocumentConnection} connection
 * @param {unknown} given
 * @param {object} current
 * @param {HookHistory} history Its versions end with `current`.
 * @param {string[]} path
 */
export const lateValue = (connection, given, current, { versions, merged, wasLate }, path) => {
  if (versions.length < 2 || !isSameKind(given, current)) return given
  const [value, scope] = [withoutProxies(given, current), path.reduce(enter, connection.scope)]
  const distance = new Distance().measure(value, current, scope, [])
  const newest = { version: current, distance, isBeforeOwn: false, isBeforeOthers: false }
  const shown = originOf(value, newest, versions, scope)
  const origin = shown && withRepeats(value, merged, shown, newest, scope)
  if (!origin || origin === newest) return value
  if (!origin.isBeforeOthers && !(wasLate && onlyAdds(origin.distance))) return value
  const skipped = doubtfulRemovals(origin, distance).map((path) => ({ path }))
  connection.reportDropped(path, skipped)
  // After a report, the app may try its removal again.
  if (skipped.length === 0) merged.unshift(value)
  merged.splice(MAX_MERGED)
  return mergedEdit(connection, path, { from: origin.version, to: value }, current)
}
