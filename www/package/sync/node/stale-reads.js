// Keeps a document's methods and `validate` from reading a document through its handle. On a server
// the handle has only `initial`, and in a tab it may lack the calls just before this one.
import { jobs } from '../../common/finishing.js'

const refuse = () => {
  const message =
    'a method or `validate` cannot read a document, whose state may be stale: use `this.getState()` in a method, and the argument `state` in `validate`'
  // A TypeError, so that a server reports it as a bug.
  throw Object.assign(new TypeError(message), { code: 'UNSUPPORTED' })
}

/** @type {<T>(onRead: (() => void) | undefined, run: () => T) => T} */
const runWith = (onRead, run) => {
  const outer = jobs().onRead
  jobs().onRead = onRead
  try {
    return run()
  } finally {
    jobs().onRead = outer
  }
}

/** @type {<T>(run: () => T) => T} */
export const withoutStaleReads = (run) => {
  // A server's interruption of a method skips every `finally`.
  queueMicrotask(() => delete jobs().onRead)
  return runWith(refuse, run)
}

/** @type {<T>(run: () => T) => T} */
export const withReads = (run) => runWith(undefined, run)
