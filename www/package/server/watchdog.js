// Runs the app's methods and reducer for `serveRooms`. All rooms share one thread, so code that
// does not return is interrupted.
//
// An interruption skips every frame inside the guard, and would leave the core borrowed for good.
// So nothing in the guard may enter WebAssembly: a method gets its values up front. That also keeps
// a stack overflow in JavaScript, where it only fails its perform.
//
// The guard is expensive. So each core hands its next call over, and asks for the result in a later
// task. By then the other rooms of this turn have done the same, and all calls share one timer. If the
// core is certain to have an action reduced next, the reducer runs right after the method. A small
// change of a document needs no guard unless the app validates it, because it has a budget
// (common/work.js). The package's own reducer never has one, so a stored change replays however long
// that takes.
import { AssertionError } from 'node:assert'
import { traitsOf, withTraits } from '../common/builtin.js'
import { fail } from '../common/errors.js'
import { initialStateOf } from '../common/initial-state.js'
import { isOverBudget } from '../common/work.js'
import { map } from '../sync/data/values.js'
import { isolate } from './isolate.js'
import { runLimited } from './time-limit.js'
import { Turns } from './turns.js'

/** @import { Callback, Context, Judge } from '../api/context.js' */
/** @import { Result, Step } from './time-limit.js' */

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

/** Ends an attempt without the guard, before its method has begun. */
const NEEDS_GUARD = Symbol('needs the guard')

/**
 * Whether a method runs only the package's code, for a change with few edits.
 * @type {(method: Function, change: any) => boolean | undefined}
 */
const isHarmless = (method, change) =>
  traitsOf(method).isOwn?.(change) && change.edits.length <= MAX_EDITS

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
/**
 * One run of a method, and of the reducer for its action.
 * @typedef {object} Call
 * @property {string} id Of the perform.
 * @property {Judge} [self] The method's `this` in the guard.
 * @property {Step} method Its value is the action as JSON.
 * @property {Step} [reducer] Only in the guard. Its value is a list, with the next state if the reducer
 *   has run.
 * @property {{ bug?: Error }} [thrown] Set if one of them has thrown.
 */

export class Watchdog {
  timeout
  turns
  /**
   * A perform is sent again if its judge was replaced meanwhile, and must not block this process
   * twice.
   * @type {Map<string, Error>}
   */
  interrupted = new Map()
  /**
   * The steps of the calls that cores have handed over.
   * @type {Step[]}
   */
  waiting = []

  /** @param {number} timeout In ms; 0 for none. */
  constructor(timeout) {
    this.timeout = timeout
    this.turns = new Turns(timeout)
  }

  runWaiting() {
    runLimited(this.waiting.splice(0), this.timeout)
  }

  /** @type {(id: string, error: Error) => void} */
  remember(id, error) {
    this.interrupted.set(id, error)
    if (this.interrupted.size > MAX_REMEMBERED)
      this.interrupted.delete([...this.interrupted.keys()][0])
  }
}

/** The app's code in one room. */
export class WatchedRoom {
  #watchdog
  #app
  #listener
  /** @type {Context} */
  // @ts-expect-error: set before the core starts.
  #context
  /** @type {Callback} */
  #judge = () => {}
  /** @type {Call | undefined} */
  #handedOver
  /**
   * The call that began last, until its perform ends.
   * @type {Call | undefined}
   */
  #call
  /** The core has the action of that call reduced next. */
  #awaitsReducer = false

  /**
   * @param {Watchdog} watchdog
   * @param {{ methods: Record<string, Function>, reduce: Function }} app
   * @param {Listener} listener
   */
  constructor(watchdog, app, listener) {
    this.#watchdog = watchdog
    this.#app = app
    this.#listener = listener
    const runMethod = this.#runMethod.bind(this)
    /** For the room's node. */
    this.methods = map(
      app.methods,
      (method, name) =>
        /** @this {Judge} */
        function (/** @type {unknown[]} */ ...args) {
          return runMethod(this, name, method, args)
        },
    )
    this.reduce = withTraits(this.#reduce.bind(this), traitsOf(app.reduce))
  }

  /** Ends a perform. Returns whether the app's code has thrown, and the bug if it was one. */
  takeThrown = () => {
    const thrown = this.#call?.thrown
    this.#call = undefined
    this.#awaitsReducer = false
    return thrown
  }

  /** @type {(hooks: Record<string, Callback>, context: Context) => void} */
  intercept = (hooks, context) => {
    this.#context = context
    this.#judge = hooks.judge
    const watchdog = this.#watchdog
    hooks.handOver = (name, args, provisional) => {
      const call = (this.#handedOver = this.#prepare(name, args, provisional, false))
      if (!call.reducer || watchdog.timeout === 0) return false
      watchdog.waiting.push(call.method, call.reducer)
      return true
    }
    hooks.judge = (name, args, provisional, isPrediction) => {
      const handedOver = isPrediction ? undefined : this.#handedOver
      if (handedOver) this.#handedOver = undefined
      const call = handedOver ?? this.#prepare(name, args, provisional, isPrediction)
      const { method, reducer } = call
      if (!method.result && watchdog.waiting.includes(method)) watchdog.runWaiting()
      if (!method.result && reducer) runLimited([method, reducer], watchdog.timeout)
      this.#call = call
      const result = /** @type {Exclude<Result, string>} */ (method.result)
      if ('error' in result) throw result.error
      this.#awaitsReducer = result.value !== undefined
      return result.value
    }
  }

  /**
   * Runs a harmless call at once. For any other, it reads from the core what that may need.
   * @type {(name: string, args: string, provisional: unknown, isPrediction: boolean) => Call}
   */
  #prepare(name, args, provisional, isPrediction) {
    const context = this.#context
    const [outer, performing] = [context.running, context.core.performer()]
    const leave = () => ([context.running, context.performing] = [outer, undefined])
    const run = () => {
      ;[this.#call, context.performing] = [call, performing]
      try {
        return this.#judge(name, args, provisional, isPrediction)
      } finally {
        context.performing = undefined
      }
    }
    /** @type {Call} */
    const call = { id: `${performing?.[3]}`, method: { run } }
    const { methods, reduce } = this.#app
    if (args.length <= MAX_LENGTH && traitsOf(Object(methods[name])).isOwn) {
      runLimited([call.method], 0)
      if (Object(call.method.result).error !== NEEDS_GUARD) return call
      call.method = { run }
    }

    // Measuring a large state for the first time must not count as the method's time.
    if (!isPrediction) context.stateLimit?.begin(provisional, performing?.[0])
    ;[context.running, context.performing] = [{ provisional, isPrediction }, performing]
    context.methodTime = undefined
    const self = (call.self = isolate(/** @type {Judge} */ (context.node)))
    leave()
    const maxBytes = context.core.acceptedBytes()
    /** @type {(what: string, code: string) => (took: number) => void} */
    const interrupt = (what, code) => (took) => {
      leave()
      this.#watchdog.turns.charge(self.performer, took)
      call.method.result = { error: this.#timeOut(what, code, call) }
    }
    call.method.onInterrupted = interrupt(`the method \`${name}\``, 'METHOD_FAILED')
    call.reducer = {
      run() {
        const json = Object(call.method.result).value
        const isAccepted = json !== undefined && Buffer.byteLength(json) <= maxBytes
        return isAccepted ? [reduce(provisional, JSON.parse(json))] : []
      },
      onInterrupted: interrupt('the reducer', 'REDUCER_FAILED'),
    }
    return call
  }

  /** @type {(node: Judge, name: string, method: Function, args: unknown[]) => unknown} */
  #runMethod(node, name, method, args) {
    const { turns, interrupted } = this.#watchdog
    const call = /** @type {Call} */ (this.#call)
    if (!call.self && !isHarmless(method, args[0])) throw NEEDS_GUARD
    const self = call.self ?? node
    const what = `the method \`${name}\``
    // A perform that is sent again keeps its own error.
    const earlier = interrupted.get(call.id)
    if (earlier) throw this.#fail(what, 'METHOD_FAILED', earlier, call)
    turns.check(() => self.performer)
    const began = performance.now()
    try {
      return method.apply(self, args)
    } catch (error) {
      throw this.#fail(what, 'METHOD_FAILED', error, call)
    } finally {
      if (isOverBudget()) turns.charge(self.performer, performance.now() - began)
    }
  }

  /** @type {(state: unknown, action: unknown) => unknown} */
  #reduce(state, action) {
    const call = this.#awaitsReducer ? this.#call : undefined
    this.#awaitsReducer = false
    const { reduce } = this.#app
    /** @type {Step} */
    let step = call?.reducer ?? { run() {} }
    if (!step.result || Object(step.result).value?.length === 0) {
      // Without an action, the package's reducer only builds its first state.
      const { isOwn } = traitsOf(reduce)
      const isGuarded = action === null ? !isOwn : !isOwn?.(action)
      // Here, and not in the node, because a Redux reducer's error for `null` would be reported.
      step = { run: () => [state === undefined ? initialStateOf(reduce) : reduce(state, action)] }
      step.onInterrupted = (took) =>
        call?.self && this.#watchdog.turns.charge(call.self.performer, took)
      runLimited([step], isGuarded ? this.#watchdog.timeout : 0)
    }
    const result = /** @type {Result} */ (step.result)
    if (result === 'interrupted') throw this.#timeOut('the reducer', 'REDUCER_FAILED', call)
    if ('error' in result) throw this.#fail('the reducer', 'REDUCER_FAILED', result.error, call)
    return result.value[0]
  }

  /**
   * Returns what the caller gets for an error of the app's code.
   * @type {(what: string, code: string, error: any, call: Call | undefined) => unknown}
   */
  #fail(what, code, error, call) {
    const message = `${what} threw: ${error?.message ?? error}`
    const bug =
      !isOverBudget() && isBug(error, code)
        ? Object.assign(fail(code, message), { cause: error })
        : undefined
    if (call) call.thrown = { bug }
    else if (bug) this.#listener.report(bug)
    return bug ? fail(code, `${what} failed on the server: see its log`) : error
  }

  /**
   * The same for an interruption.
   * @type {(what: string, code: string, call: Call | undefined) => Error}
   */
  #timeOut(what, code, call) {
    const message = `${what} did not return within ${this.#watchdog.timeout} ms: see \`methodTimeout\``
    const timedOut = fail(code, message)
    if (call) {
      this.#watchdog.remember(call.id, timedOut)
      call.thrown = { bug: fail(code, message) }
    }
    // At once, because nobody must see a half changed state.
    if (code === 'REDUCER_FAILED') this.#listener.taint(call ? undefined : timedOut)
    return timedOut
  }
}
