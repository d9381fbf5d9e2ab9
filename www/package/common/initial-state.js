// Asks a reducer for its initial state. Conflux's reducers expect the action `null`, and Redux's
// expect an object.
import { fail } from './errors.js'

export const INIT = { type: '@@conflux/INIT' }

/**
 * Calls the reducer with `null` and, if that throws, with `INIT`. An error with a code does not
 * come from reading `null`, so it is passed on.
 * @param {Function} reduce
 * @returns {unknown}
 */
export const initialStateOf = (reduce) => {
  /** @type {any} */
  let cause
  try {
    return reduce(undefined, null)
  } catch (error) {
    cause = error
  }
  if (cause?.code) throw cause
  const first = `for the action null it threw ${cause}`
  let second = 'returned nothing'
  try {
    const state = reduce(undefined, INIT)
    if (state !== undefined) return state
  } catch (error) {
    cause = error
    second = `threw ${error}`
  }
  const message = `the reducer has no initial state: ${first}, and for ${INIT.type} it ${second}`
  throw Object.assign(fail('REDUCER_FAILED', message), { cause })
}
