// The actions that carry patches: the first value of a path, and the changes that were stored
// before `sync` merged by edits.
import { fail } from '../../common/errors.js'
import { CHANGE } from '../data/change.js'
import { scopeAt } from '../data/scope.js'
import { getIn, isPlain, setIn } from '../data/values.js'
import { applyPatch, changedPaths, checkPatch, diff } from './patch.js'

/** @import { Dropped } from '../data/change.js' */
/** @import { Part } from '../data/parts.js' */
/** @import { Patch } from './patch.js' */
/**
 * @typedef {object} Change
 * @property {string} type Always `CHANGE`.
 * @property {string} label The name of the page's action.
 * @property {Record<string, Patch>} changes By the path in `sync`.
 * @property {boolean} [isLoad] Gives paths their first value. It does nothing to a path that has
 *   one.
 * @property {boolean} [isEarly] The page had not seen the shared state yet, so the change must fit
 *   it exactly.
 * @property {import('./patch-fit.js').RecordChange[]} [records] For the judge, which removes them.
 * @property {Dropped[]} [dropped] Added by the judge.
 */

/**
 * The node's reducer for a change. It needs no options, so the changes of every version of an app
 * can be replayed.
 * @param {Record<string, any>} state
 * @param {Change} change
 * @param {string[]} unwritten
 */
export const applyChange = (state, { changes, isLoad, isEarly }, unwritten) =>
  Object.entries(changes).reduce((state, [name, patch]) => {
    const path = name.split('.')
    if (isLoad) return unwritten.includes(name) ? setIn(state, path, patch.value) : state
    if (unwritten.includes(name))
      throw fail(
        'REDUCER_FAILED',
        `\`${name}\` cannot be changed, because its first value was not accepted`,
      )
    return setIn(state, path, applyPatch(getIn(state, path), patch, scopeAt(path), isEarly))
  }, state)

/**
 * Validates a page's change, and returns only the fields that the judge may commit. Throws if the
 * change reaches outside `sync`.
 * @type {(action: any, parts: Part[]) => Change}
 */
export const checkChange = ({ label, changes, isLoad, isEarly }, parts) => {
  if (!isPlain(changes) || typeof label !== 'string')
    throw fail('REJECTED', 'a change needs a `label` and `changes`')
  for (const [name, patch] of Object.entries(changes)) {
    const part = parts.find((part) => part.isSynced && part.name === name)
    if (!part) throw fail('REJECTED', `\`${name}\` is not in \`sync\``)
    checkPatch(patch, part.scope)
  }
  return {
    type: CHANGE,
    label,
    changes,
    ...(isLoad && { isLoad: true }),
    ...(isEarly && { isEarly: true }),
  }
}

/**
 * The paths that differ between two states. They are computed, because a page's change could claim
 * anything.
 * @type {(names: string[], before: unknown, after: unknown) => string[][]}
 */
export const pathsBetween = (names, before, after) =>
  names.flatMap((name) => {
    const path = name.split('.')
    const patch = diff(getIn(before, path), getIn(after, path), scopeAt(path))
    return patch ? changedPaths(patch, path) : []
  })
