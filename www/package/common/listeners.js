// Lets the package's own callbacks do without the frozen copy of a state (api/frozen-copies.js). Such a
// listener of `provisional` gets no state, and an `onPredict` or `invert` gets the node's own. A listener
// of `commit` and an `onPredict` may get the reducer's own action (api/actions.js).

const WITHOUT_COPY = Symbol.for('conflux.withoutState')

/** @type {<Listener extends Function>(listener: Listener) => Listener} */
export const withoutCopy = (listener) => Object.assign(listener, { [WITHOUT_COPY]: true })

/** @param {Function} listener */
export const wantsCopy = (listener) => !(WITHOUT_COPY in listener)
