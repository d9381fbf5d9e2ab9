// Recognizes the changes in which equal content is a coincidence, for lists without a rule. A free
// seat equals every other free seat, and a point of a stroke can land where another one was.
// Neither has moved within its list.
import { idOf, isEqualItem, toShared } from '../data/scope.js'
import { changedIndexes, groupBy, isContainer, isEmpty, isPlain } from '../data/values.js'
import { canonical } from './identity.js'

/** @import { Scope } from '../data/scope.js' */
/**
 * How two versions of a list are compared.
 * - `keyed`: by matching their items (matching.js).
 * - `slots`: by index.
 * - `exchange`: by index, although values may have changed places.
 * - `whole`: not at all.
 * @typedef {'keyed' | 'slots' | 'exchange' | 'whole'} Comparing
 */

/** A value that occurs this often in a list is taken for the filler of its free slots. */
const MIN_REPEATS = 3
/** A list of at least this many points is sent whole if at least this share of them has changed. */
const [MIN_POINTS, MIN_SHARE] = [8, 0.8]

/**
 * A `null` or boolean in a list is a sign of slots: its position is all that gives it meaning.
 * @param {unknown} item
 */
export const isFlag = (item) => item === null || typeof item === 'boolean'

/** @param {any} item */
const isPoint = (item) => {
  const hasCoordinates = Array.isArray(item)
    ? item.length === 2 || item.length === 3
    : isPlain(item) && 'x' in item && 'y' in item
  return hasCoordinates && Object.values(item).every(Number.isFinite)
}

/**
 * Whether one removal and one insertion explain all changes, as in a drag or a capped feed.
 * @type {(before: unknown[], after: unknown[], changed: number[], scope: Scope) => boolean}
 */
const isShift = (before, after, changed, scope) => {
  const [first, last] = [changed[0], changed[changed.length - 1]]
  // Unless the reducer copies everything, an object that has shifted is still the same object.
  const keepsObjects = before.some((item, i) => isContainer(item) && item === after[i])
  /** @type {(a: unknown, b: unknown) => boolean} */
  const isSame = (a, b) => (keepsObjects ? a === b : isEqualItem(a, b, scope))
  /** @type {(from: unknown[], to: unknown[]) => boolean} */
  const shifts = (from, to) => {
    const run = from.slice(first + 1, last + 1)
    if (!run.every((item, k) => isSame(item, to[first + k]))) return false
    // Empty items are all alike, so they alone do not show a shift.
    return keepsObjects || !isEmpty(toShared(run, scope)) || isSame(from[first], to[last])
  }
  return shifts(before, after) || shifts(after, before)
}

/**
 * Looks for a value that fills free slots, such as `null`, `''` or `{ piece: null }`, and returns
 * the items that equal it. At least half of the changed slots must now have that value, because
 * each move between two slots leaves one of them free.
 * @type {(after: unknown[], changed: number[], scope: Scope) => unknown[] | undefined}
 */
const fillersOf = (after, changed, scope) => {
  const items = toShared(after, scope)
  const isChanged = new Set(changed)
  return [...groupBy([...after.keys()], (i) => canonical(items[i])).values()]
    .filter((equal) => equal.length >= MIN_REPEATS || isEmpty(items[equal[0]]))
    .find((equal) => 2 * equal.filter((i) => isChanged.has(i)).length >= changed.length)
    ?.map((i) => items[i])
}

/** @type {(before: unknown[], after: unknown[], changed: number[]) => Comparing} */
const classifyPoints = (before, after, changed) => {
  const old = new Set(before)
  if (changed.some((i) => old.has(after[i]))) return 'keyed'
  const hasMoved = after.length >= MIN_POINTS && changed.length >= MIN_SHARE * after.length
  return hasMoved ? 'whole' : 'slots'
}

/** @type {(before: unknown[], after: unknown[], scope: Scope) => Comparing} */
export const classifyChange = (before, after, scope) => {
  if (scope.rule || before.length !== after.length) return 'keyed'
  /** @param {unknown} item */
  const hasId = (item) => idOf(item, scope) !== undefined
  // V8 reads a frozen list slowly.
  ;[before, after] = [[...before], [...after]]
  const hasIds = before.some(hasId) || after.some(hasId)
  if (hasIds && !before.some(isFlag) && !after.some(isFlag)) return 'keyed'

  const changed = changedIndexes(before, after).filter(
    (i) => !isEqualItem(before[i], after[i], scope),
  )
  if (changed.length < 2 && !hasIds) return before.some(isFlag) ? 'slots' : 'keyed'
  // One slot is filled or vacated, or one item has gone to a free slot.
  if (changed.length <= 2 && changed.some((i) => isFlag(before[i]) || isFlag(after[i])))
    return 'exchange'
  if (changed.length < 2) return 'keyed'
  const isBoard = before.filter(isFlag).length > 1 && !before.some(isContainer)
  if (isBoard) return 'exchange'

  const hasShifted = isShift(before, after, changed, scope)
  if (hasShifted && changed.length > 2) return 'keyed'
  if (before.every(isPoint) && after.every(isPoint)) return classifyPoints(before, after, changed)
  const fillers = fillersOf(after, changed, scope)
  if (!fillers) return 'keyed'
  // A row of a form may be dragged past a blank one.
  const isDrag = hasShifted && (isPlain(fillers[0]) || fillers.length < MIN_REPEATS)
  return isDrag ? 'keyed' : 'exchange'
}
