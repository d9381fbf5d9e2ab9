// How all modules of the package make errors, and what becomes of those that the user's code
// throws.

/**
 * After these errors a perform may have taken effect, or may still do so. So it may after any error
 * that stops its node.
 */
const UNCERTAIN = [
  'TIMEOUT',
  'OUTCOME_UNKNOWN',
  'CLOSED',
  'CRASHED',
  'CANNOT_LOAD',
  'CANNOT_SAVE',
  'DIVERGED',
  'ROOM_DELETED',
]

/** These errors stop a node, and leave its stored performs to the next one. */
export const INTERRUPTIONS = ['CLOSED', 'CRASHED', 'OUTDATED']

/**
 * Says on an error whether its perform was applied. Like `message`, the property is not enumerable.
 * @template T
 * @param {T} error
 * @param {boolean} [hasStopped] Its node has stopped.
 */
export const withApplied = (error, hasStopped = false) => {
  if (!(error instanceof Error) || 'applied' in error) return error
  const value =
    hasStopped || UNCERTAIN.includes(String(Reflect.get(error, 'code'))) ? 'unknown' : 'no'
  Reflect.defineProperty(error, 'applied', { value, writable: true, configurable: true })
  return error
}

/**
 * The error for a perform that nobody has sent. It is a copy, because others may get the same one.
 * @param {Error & { code?: string }} error
 */
export const asUnsent = (error) =>
  Object.defineProperty(Object.assign(new Error(error.message), error), 'applied', {
    value: 'no',
    writable: true,
    configurable: true,
  })

/**
 * An Error with a stable code.
 * @param {string} code
 * @param {string} message
 */
export const fail = (code, message) => Object.assign(new Error(message), { code })

/**
 * Reports an error that user code threw where no caller can catch it, as an uncaught error.
 * @param {unknown} error
 */
export const report = (error) => {
  if (typeof reportError === 'function') reportError(error)
  else console.error(error)
}

/**
 * How a message names a perform. The app never calls `dispatch`, which carries its edits.
 * @param {string} method
 */
export const nameOfCall = (method) => (method === 'dispatch' ? 'a change' : `\`${method}\``)

/**
 * Reports a rejection that no handler gets. Error trackers see only uncaught errors.
 * @type {(cause: Error & { code?: string }, what: string, advice: string) => void}
 */
export const reportUnhandled = (cause, what, advice) => {
  const message = `conflux: ${what}: ${cause.message}. ${advice}`
  if (globalThis.document)
    report(Object.assign(new Error(message, { cause }), { code: cause.code }))
  else console.warn(message)
}

/**
 * Calls a function of the user's.
 * @param {(...args: any[]) => unknown} callback
 * @param {unknown[]} args
 */
export const call = (callback, ...args) => {
  try {
    callback(...args)
  } catch (error) {
    report(error)
  }
}

/**
 * The error for a WebAssembly module that failed to load. Safari's Lockdown Mode removes
 * WebAssembly altogether.
 * @param {any} cause
 */
export const cannotLoad = (cause, hint = '') => {
  const why = globalThis.WebAssembly
    ? cause.message + hint
    : 'WebAssembly is disabled in this browser'
  return Object.assign(fail('CANNOT_LOAD', `the WebAssembly module cannot be loaded: ${why}`), {
    cause,
  })
}
