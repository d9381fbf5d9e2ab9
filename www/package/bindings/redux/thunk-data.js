// Keeps a thunk's data in its page, unless a shared reducer reads it. Redux Toolkit puts the argument,
// the result and the error into each of a thunk's actions, and those often have a token.
//
// The action that is sent lists what it lacks. A reducer or `validate` that reads such a value on the
// judge throws, so that it cannot give a wrong result.
import { fail } from '../../common/errors.js'
import { isSame } from '../../sync/data/same.js'
import { getIn, isPlain, setIn } from '../../sync/data/values.js'

/** @import { Action, Slices } from '../../sync/data/values.js' */

/** The key in `meta` for the paths that were left out. */
const OMITTED = '@@conflux/omitted'
const DATA = [['meta', 'arg'], ['payload'], ['error']]

/**
 * A copy of an action that calls `onRead` when one of these paths is read.
 * @type {(action: Action, paths: string[][], onRead: (path: string[]) => void) => Action}
 */
const watched = (action, paths, onRead) => {
  const copy = { ...action }
  /** @type {Map<string, object>} */
  const copies = new Map([['', copy]])
  /** @type {(path: string[]) => object} */
  const copyAt = (path) => {
    const known = copies.get(`${path}`)
    if (known) return known
    const inner = { ...getIn(action, path) }
    copies.set(`${path}`, inner)
    Reflect.set(copyAt(path.slice(0, -1)), path[path.length - 1], inner)
    return inner
  }
  for (const path of paths) {
    const get = () => {
      onRead(path)
      return getIn(action, path)
    }
    Object.defineProperty(copyAt(path.slice(0, -1)), path[path.length - 1], {
      get,
      enumerable: true,
    })
  }
  return copy
}

/**
 * The action as it is sent.
 * @type {(action: Action, reduce: (action: Action) => Slices, after: Slices) => Action}
 */
export const withoutUnread = (action, reduce, after) => {
  if (!action.meta?.requestStatus) return action
  const paths = DATA.flatMap((path) => {
    const value = getIn(action, path)
    return isPlain(value) ? Object.keys(value).map((key) => [...path, key]) : [path]
  }).filter((path) => getIn(action, path) !== undefined)
  const unread = new Set(paths)
  const result = reduce(watched(action, paths, (path) => unread.delete(path)))
  // The comparison reads what a reducer has stored without reading it.
  for (const key of Object.keys(result)) if (!isSame(result[key], after[key])) return action
  if (unread.size === 0) return action
  const rest = [...unread].reduce((rest, path) => setIn(rest, path, undefined), action)
  return setIn(rest, ['meta', OMITTED], [...unread])
}

/**
 * The action as reducers and `validate` get it.
 * @param {Action} action
 */
export const guardingOmitted = (action) => {
  const paths = action?.meta?.[OMITTED]
  if (!Array.isArray(paths)) return action
  return watched(action, paths, (path) => {
    throw fail(
      'REJECTED',
      `\`${path.join('.')}\` of ${action.type} was not sent, because no shared reducer has read it in its page: read it first in the reducer, or dispatch an action of your own`,
    )
  })
}
