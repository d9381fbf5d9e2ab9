// Lets a server interrupt the package's own code without a timer, which is expensive to start
// (server/time-limit.js). That code calls `checkDeadline` before each step that may read all of its
// data, so it returns at most one such step late.

/** Global, because a server can run the reducer of another entry, which bundles its own copy. */
const CHECK = /* @__PURE__ */ Symbol.for('conflux.checkDeadline')

/** Throws if the code runs under a deadline that has passed. */
export const checkDeadline = () => void Object(globalThis)[CHECK]?.()

/** @param {(() => void) | undefined} check What `checkDeadline` calls from now on. */
export const setDeadlineCheck = (check) => void (Object(globalThis)[CHECK] = check)
