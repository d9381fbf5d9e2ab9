// Runs the app's methods and reducer for `serveRooms`. All rooms share one thread, so code that
// does not return is interrupted.
//
// An interruption skips every frame inside the guard, and would leave the core borrowed for good.
// So nothing in the guard may enter WebAssembly: a method gets its values up front. That also keeps
// a stack overflow in JavaScript, where it only fails its perform.
//
// The guard is expensive. So if the core is certain to have an action reduced next, the reducer runs
// right after the method, in the same guard, and the core's call gets that result. A small change of a
// document needs no guard unless the app validates it, because it has a budget (common/work.js). The
// package's own reducer never has one, so a stored change replays however long that takes.
import { AssertionError } from 'node:assert'
import { traitsOf, withTraits } from '../common/builtin.js'
import { fail } from '../common/errors.js'
import { contextOf } from '../common/host-of.js'
import { isOverBudget } from '../common/work.js'
import { isolate } from './isolate.js'
import { runLimited } from './time-limit.js'
import { Turns } from './turns.js'

/** @import { Context, Judge } from '../api/context.js' */
/** @import { Result } from './time-limit.js' */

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
/** A change with more edits, or more characters of JSON, takes long enough to afford the guard. */
const [MAX_EDITS, MAX_LENGTH] = [8, 4096]

/** @param {any} change */
const isSmall = (change) =>
  change.edits.length <= MAX_EDITS && JSON.stringify(change).length <= MAX_LENGTH

/**
 * Whether a method or reducer runs only the package's code for this argument.
 * @type {(code: Function, change: unknown) => boolean}
 */
const isOwn = (code, change) => Boolean(traitsOf(code).isOwn?.(change))

/** @type {(error: unknown, code: string) => boolean} */
const isBug = (error, code) =>
  !(error instanceof Error) ||
  BUGS.some((kind) => error instanceof kind) ||
  'syscall' in error ||
  (code === 'REDUCER_FAILED' && !('code' in error))

/** @param {unknown} value What a method has returned. */
const isAction = (value) => value !== undefined && value !== null && !(value instanceof Error)

/**
 * A method's action as JSON, if it is valid. Otherwise the node says why.
 * @type {(context: Context, name: string, action: unknown) => string | undefined}
 */
const serialize = ({ machine }, name, action) => {
  try {
    return machine.toJson(action, `\`${name}\`: action`)
  } catch {
    return undefined
  }
}

/**
 * @typedef {object} Listener
 * @property {(error: Error) => void} report Gets the bugs that belong to no perform.
 * @property {(error?: Error) => void} taint The reducer was interrupted, and may have left its
 *   state half changed. Gets the error if the action is committed, so that reloading the room does
 *   not help.
 */

export class Watchdog {
  #timeout
  #turns
  /**
   * A perform is sent again if its judge was replaced meanwhile, and must not block this process
   * twice.
   * @type {Map<string, Error>}
   */
  #interrupted = new Map()

  /** @param {number} timeout In ms; 0 for none. */
  constructor(timeout) {
    this.#timeout = timeout
    this.#turns = new Turns(timeout)
  }

  /**
   * The `methods` and `reduce` of one room's node. `takeThrown` ends a perform, and returns
   * whether one of them has thrown, and the bug if it was one.
   * @param {{ methods: Record<string, Function>, reduce: Function }} app
   * @param {Listener} listener
   */
  wrap({ methods, reduce }, { report, taint }) {
    /**
     * The perform that was judged last, until the core has its action reduced.
     * @type {{ id: string, reduced: Result | undefined } | undefined}
     */
    let judged
    /** @type {{ bug?: Error } | undefined} */
    let thrown
    /**
     * Whose perform was judged last.
     * @type {Judge['performer'] | undefined}
     */
    let performer
    const [turns, interrupted] = [this.#turns, this.#interrupted]
    /**
     * @param {string | undefined} id
     * @param {() => unknown} step
     * @param {boolean} isGuarded
     * @param {Parameters<typeof runLimited>[2]} [getNext]
     */
    const run = (id, step, isGuarded, getNext) => {
      const earlier = id && interrupted.get(id)
      if (earlier) return [{ error: earlier }]
      const began = performance.now()
      const results = runLimited(step, isGuarded ? this.#timeout : 0, getNext)
      if (id && performer && (results.includes('interrupted') || isOverBudget()))
        turns.charge(performer, performance.now() - began)
      return results
    }
    /** @type {(what: string, code: string, id: string | undefined, result: Result) => unknown} */
    const unwrap = (what, code, id, result) => {
      if (result !== 'interrupted') {
        if ('value' in result) return result.value
        const { error } = result
        const message = `${what} threw: ${error?.message ?? error}`
        const bug =
          !isOverBudget() && isBug(error, code)
            ? Object.assign(fail(code, message), { cause: error })
            : undefined
        if (id) thrown = { bug }
        else if (bug) report(bug)
        throw bug ? fail(code, `${what} failed on the server: see its log`) : error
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
        judged = thrown = undefined
        performer = this.performer
        const id = this.performId
        // A perform that is sent again keeps its own error.
        if (!interrupted.has(id)) turns.check(performer)
        const isGuarded = !(isOwn(method, args[0]) && isSmall(args[0]))
        const self = isGuarded ? isolate(this) : this
        const context = /** @type {Context} */ (contextOf(this))
        const { core } = context
        const [state, maxBytes] = isGuarded ? [core.provisional(), core.acceptedBytes()] : [null, 0]
        let json = ''
        /** @param {unknown} action */
        const getReduction = (action) => {
          if (maxBytes === 0 || !isAction(action)) return undefined
          json = serialize(context, name, action) ?? ''
          if (json === '' || Buffer.byteLength(json) > maxBytes) return undefined
          const parsed = JSON.parse(json)
          return () => reduce(state, parsed)
        }
        const [result, reduced] = run(id, () => method.apply(self, args), isGuarded, getReduction)
        const action = unwrap(`the method \`${name}\``, 'METHOD_FAILED', id, result)
        // The core may wait a turn before it asks, and nobody must see a half changed state.
        if (reduced === 'interrupted') unwrap('the reducer', 'REDUCER_FAILED', id, reduced)
        if (isAction(action)) judged = { id, reduced }
        // The action may refer to a part of the state that the reducer has mutated since.
        return reduced ? JSON.parse(json) : action
      },
    ]
    /** @type {(state: unknown, action: unknown) => unknown} */
    const guardedReduce = (state, action) => {
      const { id, reduced } = judged ?? {}
      judged = undefined
      // Without an action, the package's reducer only builds its first state.
      const isGuarded = action === null ? !traitsOf(reduce).isOwn : !isOwn(reduce, action)
      const result = reduced ?? run(id, () => reduce(state, action), isGuarded)[0]
      return unwrap('the reducer', 'REDUCER_FAILED', id, result)
    }
    return {
      takeThrown() {
        const taken = thrown
        judged = thrown = undefined
        return taken
      },
      methods: Object.fromEntries(Object.entries(methods).map(wrapMethod)),
      reduce: withTraits(guardedReduce, traitsOf(reduce)),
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
