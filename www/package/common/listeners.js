// Lets a binding listen to `provisional` without the cost of the frozen copy that the event
// otherwise carries (api/views.js).

const WITHOUT_STATE = Symbol.for('conflux.withoutState')

/** @param {() => void} listener */
export const withoutState = (listener) => Object.assign(listener, { [WITHOUT_STATE]: true })

/** @param {Function} listener */
export const wantsState = (listener) => !(WITHOUT_STATE in listener)
