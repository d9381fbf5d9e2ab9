// Values that a page shows where the shared data has none.
import { getIn, setIn } from './values.js'

/**
 * @typedef {{ path: string[], value: unknown }[]} Defaults The entry for an object comes before the
 *   entries for its keys.
 */

/** @type {(initial: object, parent?: string[]) => Defaults} */
export const defaultsOf = (initial, parent = []) =>
  Object.entries(initial)
    .filter(([, value]) => value !== undefined)
    .map(([key, value]) => ({ path: [...parent, key], value }))

/** @type {<State>(state: State, defaults?: Defaults) => State} */
export const withDefaults = (state, defaults = []) =>
  defaults.reduce(
    (state, { path, value }) =>
      getIn(state, path) === undefined ? setIn(state, path, value) : state,
    state,
  )
