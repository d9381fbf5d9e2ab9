// Recognizes that an app has reset its store, as it does at a logout. As an edit, that would delete
// everybody's data.
import { fail } from '../../common/errors.js'
import { getIn, isContainer } from './values.js'
import { isSame } from './same.js'

/** @import { Slices } from './values.js' */

/**
 * A reset brings back the very lists and objects of the initial state, while clearing makes new ones.
 * It also resets a top-level key without shared data, and either all of those or all shared data.
 * @param {{ before: Slices, after: Slices, initial: Slices }} states
 * @param {string[][]} paths The shared ones.
 * @param {(key: string) => boolean} [isWritten] Whether a key that has stayed initial was reset too.
 */
export const isReset = ({ before, after, initial }, paths, isWritten) => {
  /** @param {string[]} path */
  const isRestored = (path) => getIn(after, path) === getIn(initial, path)
  const changed = paths.filter((path) => getIn(before, path) !== getIn(after, path))
  if (after === initial) return changed.length > 0
  if (!changed.every(isRestored) || !changed.some((path) => isContainer(getIn(after, path))))
    return false
  const unshared = Object.keys(initial).filter(
    (key) => typeof initial[key] !== 'function' && paths.every(([first]) => first !== key),
  )
  const restored = unshared.filter((key) => isSame(after[key], initial[key]))
  const isComplete = restored.length === unshared.length || paths.every(isRestored)
  return isComplete && restored.some((key) => !isSame(before[key], after[key]) || isWritten?.(key))
}

/** @param {string} remedy */
export const resetError = (remedy) =>
  fail(
    'CLOSED',
    `the store was reset to its initial state, as at a logout, so it is no longer shared, and others keep their data. ${remedy}. To clear data for everybody, set a new empty value`,
  )
