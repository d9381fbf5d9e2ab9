// Runs the app's methods and reducer for `serveRooms`. All rooms share one thread, so code that
// does not return is interrupted.
//
// An interruption skips every frame inside the guard, and would leave the core borrowed for good.
// So nothing in the guard may enter WebAssembly: a method gets its values up front. That also keeps
// a stack overflow in JavaScript, where it only fails its perform.
import { AssertionError } from 'node:assert'
import { fail } from '../common/errors.js'
import { contextOf } from '../common/finishing.js'
import { runLimited } from './timelimit.js'

/** @import { Context, Judge } from '../api/context.js' */
/** @import { Status } from '../types/index.js' */

/** Errors that come from a bug. Methods throw others to reject a perform. */
const BUGS = [
  TypeError,
  ReferenceError,
  RangeError,
  SyntaxError,
  URIError,
  AssertionError,
  DOMException,
]
/** So many performs are remembered that have been interrupted. */
const MAX_REMEMBERED = 1_000
/** The node's functions that only add or remove a listener, or read what JavaScript has. */
const SAFE = ['on', 'subscribe']

/** @type {(error: unknown, code: string) => boolean} */
const isBug = (error, code) =>
  !(error instanceof Error) ||
  BUGS.some((kind) => error instanceof kind) ||
  'syscall' in error ||
  (code === 'REDUCER_FAILED' && !('code' in error))

/**
 * @typedef {object} Listener
 * @property {(error: Error) => void} report Gets the bugs that belong to no perform.
 * @property {(error?: Error) => void} taint The reducer was interrupted, and may have left its
 *   state half changed. Gets the error if the action is committed, so that reloading the room does
 *   not help.
 */

export class Watchdog {
  #timeout
  #hidesBugs
  /**
   * A perform is sent again if its judge was replaced meanwhile, and must not block this process
   * twice.
   * @type {Map<string, Error>}
   */
  #interrupted = new Map()

  /**
   * @param {number} timeout In ms; 0 for none.
   * @param {boolean} hidesBugs A bug rejects its perform without its message.
   */
  constructor(timeout, hidesBugs) {
    this.#timeout = timeout
    this.#hidesBugs = hidesBugs
  }

  /**
   * The `methods` and `reduce` of one room's node. `takeThrown` ends a perform, and returns
   * whether one of them has thrown, and the bug if it was one.
   * @param {{ methods: Record<string, Function>, reduce: Function }} app
   * @param {Listener} listener
   */
  wrap({ methods, reduce }, { report, taint }) {
    /**
     * The perform that was judged last, until its action is reduced.
     * @type {string | undefined}
     */
    let judged
    /** @type {{ bug?: Error } | undefined} */
    let thrown
    /**
     * @type {(what: string, code: string, id: string | undefined, run: () => unknown) => unknown}
     */
    const guarded = (what, code, id, run) => {
      const earlier = id && this.#interrupted.get(id)
      const result = earlier ? { error: earlier } : runLimited(run, this.#timeout)
      if (result && 'value' in result) return result.value
      if (result) {
        const { error } = result
        const message = `${what} threw: ${error?.message ?? error}`
        const bug = isBug(error, code)
          ? Object.assign(fail(code, message), { cause: error })
          : undefined
        if (id) thrown = { bug }
        else if (bug) report(bug)
        throw bug && this.#hidesBugs
          ? fail(code, `${what} failed on the server: see its log`)
          : error
      }
      const message = `${what} did not return within ${this.#timeout} ms: see \`methodTimeout\``
      const timedOut = fail(code, message)
      if (id) {
        this.#remember(id, timedOut)
        thrown = { bug: fail(code, message) }
      }
      if (code === 'REDUCER_FAILED') taint(id ? undefined : timedOut)
      throw timedOut
    }
    /** @param {[string, Function]} entry */
    const wrapMethod = ([name, method]) => [
      name,
      /**
       * @this {Judge}
       * @param {unknown[]} args
       */
      function (...args) {
        const self = isolate(this)
        judged = thrown = undefined
        const action = guarded(`the method \`${name}\``, 'METHOD_FAILED', self.performId, () =>
          method.apply(self, args),
        )
        if (action !== undefined && action !== null && !(action instanceof Error))
          judged = self.performId
        return action
      },
    ]
    return {
      takeThrown() {
        const taken = thrown
        judged = thrown = undefined
        return taken
      },
      methods: Object.fromEntries(Object.entries(methods).map(wrapMethod)),
      /**
       * @param {unknown} state
       * @param {unknown} action
       */
      reduce: (state, action) => {
        const id = judged
        judged = undefined
        return guarded('the reducer', 'REDUCER_FAILED', id, () => reduce(state, action))
      },
    }
  }

  /**
   * @param {string} id
   * @param {Error} error
   */
  #remember(id, error) {
    this.#interrupted.set(id, error)
    if (this.#interrupted.size > MAX_REMEMBERED)
      this.#interrupted.delete([...this.#interrupted.keys()][0])
  }
}

/**
 * A method's `this`. Calls that need the core run once the method has returned.
 * @param {Judge} node
 */
const isolate = (node) => {
  const { performer, performId, now } = node
  const [state, provisional] = [node.getState(), node.getProvisionalState()]
  const context = /** @type {Context} */ (contextOf(node))
  // Few methods read the status, so it is parsed on demand.
  const json = String(context.core.statusJson?.())
  /** @type {Status | undefined} */
  let status
  const values = {
    performer,
    performId,
    now,
    optimistic: false,
    getState: () => state,
    getProvisionalState: () => provisional,
    status: () => (status ??= context.completeStatus(JSON.parse(json))),
    [Symbol.for('conflux.context')]: undefined,
  }
  /** @param {string | symbol} name */
  const ofNode = (name) => {
    const member = Reflect.get(node, name)
    if (typeof member !== 'function') return member
    if (SAFE.includes(String(name))) return member.bind(node)
    /** @param {unknown[]} args */
    return (...args) => Promise.resolve().then(() => member.apply(node, args))
  }
  return new Proxy(values, {
    get: (_, name) => (name in values ? Reflect.get(values, name) : ofNode(name)),
  })
}
