// `runEffects`: jobs outside the state, such as emails and API calls. A part of the state is their
// outbox. The leader or judge runs each item that is due, and then performs a method that removes it.
import { backoff } from '../common/backoff.js'
import { fail, report } from '../common/errors.js'
import { contextOf } from '../common/host-of.js'
import { checkFunction, checkNames, describe, invalid } from '../common/options.js'
import { followNode } from '../common/source.js'

/** @import { Runner, Step } from '../common/finishing.js' */
/** @import { EffectOptions } from '../types/effects.js' */
/** @import { Node } from '../types/index.js' */
/** @typedef {{ id: string | number }} Item */
/** @typedef {EffectOptions<any, any, any>} Options */

const RETRIES = { first: 1000, longest: 60_000 }
/**
 * With these options, a perform skips `validate`.
 * @type {{}}
 */
const AS_EFFECT = { [Symbol.for('conflux.effect')]: true }
const LONGEST_TIMER = 60_000
/** How often a job tries to start during a change of leader, in ms. */
const HANDOVER_POLL = 100
/** With its offset, so that it means the same on every node. */
const ISO_TIME = /^\d{4}-\d\d-\d\dT.*(Z|[+-]\d\d:\d\d)$/

/**
 * The pause after so many failures in a row. Ends early when the signal is aborted.
 * @param {number} failures
 * @param {AbortSignal} signal
 * @returns {Promise<void>}
 */
const pauseAfter = (failures, signal) =>
  new Promise((resolve) => {
    const end = () => {
      clearTimeout(timer)
      signal.removeEventListener('abort', end)
      resolve()
    }
    const timer = setTimeout(end, backoff(RETRIES, failures - 1))
    signal.addEventListener('abort', end)
    if (signal.aborted) end()
  })

/**
 * @param {Options} options
 * @returns {Required<Options>}
 */
const withDefaults = (options) => {
  const { outbox, run, done, due = () => 0, cancelable = false } = options
  const { attempts = Infinity, failed = done } = options
  for (const [name, value] of Object.entries({ outbox, run, due })) checkFunction(name, value)
  for (const [name, value] of Object.entries({ done, failed })) {
    if (typeof value !== 'string')
      throw invalid(`\`${name}\` must be the name of a method, and is ${describe(value)}`)
  }
  if (typeof cancelable !== 'boolean')
    throw invalid(`\`cancelable\` must be true or false, and is ${describe(cancelable)}`)
  if (attempts !== Infinity && !(Number.isInteger(attempts) && attempts > 0))
    throw invalid(`\`attempts\` must be a whole number above 0, and is ${describe(attempts)}`)
  if (options.failed !== undefined && options.attempts === undefined)
    throw invalid('`failed` needs `attempts`: without a limit, an effect is retried forever')
  const all = { outbox, run, done, due, cancelable, attempts, failed }
  checkNames('runEffects', Object.keys(options), Object.keys(all))
  return all
}

/** @implements {Runner} */
class Effects {
  #node
  /** The node, or its document. */
  #source
  #options
  /** A service's `onError`. */
  #onError
  /**
   * The items that are being worked on, by id.
   * @type {Map<Item['id'], AbortController>}
   */
  #jobs = new Map()
  /** @type {Set<Step>} */
  #steps = new Set()
  /**
   * The items whose time cannot be read. Each is reported once.
   * @type {Set<Item['id']>}
   */
  #unreadable = new Set()
  #hasOutboxFailed = false
  #hasUnstableIds = false
  #stopped = new AbortController()
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #timer

  /**
   * @param {Node<any, any>} node
   * @param {{ getState(): unknown }} source
   * @param {Required<Options>} options
   */
  constructor(node, source, options) {
    this.#options = options
    this.#node = node
    this.#source = source
    this.#onError = contextOf(node)?.machine.hooks.onError
  }

  /** Starts the jobs that are due, cancels those that are not, and sets the timer for the next. */
  update() {
    const { phase, role } = this.#node.status()
    if (['closed', 'refused'].includes(phase)) this.#stopped.abort()
    const isInCharge = phase === 'member' && ['leader', 'judge'].includes(role)
    if (!isInCharge || this.#stopped.signal.aborted) return this.#endAll()
    const now = this.#node.now()
    const items = this.#items().map((item) => ({ id: item.id, time: this.#timeOf(item) }))
    const due = new Set(items.filter(({ time }) => time <= now).map(({ id }) => id))
    if (this.#options.cancelable) for (const id of this.#jobs.keys()) due.has(id) || this.#end(id)
    for (const id of due) if (!this.#jobs.has(id)) this.#start(id)
    clearTimeout(this.#timer)
    const next = this.next()
    if (next === undefined) return undefined
    // The clock may be corrected meanwhile.
    const pause = next <= now ? HANDOVER_POLL : Math.min(next - now, LONGEST_TIMER)
    this.#timer = setTimeout(() => this.update(), pause)
    return undefined
  }

  stop() {
    this.#stopped.abort()
    this.#endAll()
  }

  steps() {
    this.update()
    return [...this.#steps]
  }

  isBehind() {
    return this.#jobs.size > 0 || this.#hasOutboxFailed
  }

  next() {
    const waiting = this.#items().filter(({ id }) => !this.#jobs.has(id))
    const times = waiting.map((item) => Math.max(0, this.#timeOf(item)))
    // An item with an unstable id is due and never starts, which must not become a busy loop.
    const next = this.#hasUnstableIds ? times.filter((time) => time > this.#node.now()) : times
    const first = next.reduce((first, time) => Math.min(first, time), Infinity)
    return first < Infinity ? first : undefined
  }

  /** Never throws, because a service asks for these where an exception would end all its rooms. */
  #items() {
    try {
      const items = [...this.#options.outbox(this.#source.getState())]
      if (items.some((item) => item === null || item === undefined))
        throw invalid('`outbox` must return items with an `id`, but an item is null or undefined')
      this.#hasOutboxFailed = false
      return items
    } catch (error) {
      if (!this.#hasOutboxFailed) this.#report('`outbox`', error)
      this.#hasOutboxFailed = true
      return []
    }
  }

  /**
   * An item whose time cannot be read waits, because running it now could be days early.
   * @param {Item} item
   */
  #timeOf(item) {
    try {
      const given = this.#options.due(item) ?? 0
      const time = ISO_TIME.test(String(given)) ? Date.parse(String(given)) : given
      if (!Number.isNaN(Number(time))) return Number(time)
      throw invalid(
        `\`due\` must return a time in ms or an ISO string, and got ${describe(given)}: this effect does not run`,
      )
    } catch (error) {
      if (!this.#unreadable.has(item.id)) this.#report(`the effect ${describe(item.id)}`, error)
      this.#unreadable.add(item.id)
      return Infinity
    }
  }

  /** @param {Item['id']} id */
  #find(id) {
    return this.#items().find((item) => item.id === id)
  }

  /** @param {Item['id']} id */
  #findDue(id) {
    const item = this.#find(id)
    return item && this.#timeOf(item) <= this.#node.now() ? item : undefined
  }

  /** @param {Item['id']} id */
  async #start(id) {
    if (!this.#find(id)) {
      const why = `an item's \`id\` must be the same on every call, but ${describe(id)} has changed`
      if (!this.#hasUnstableIds) this.#report('`outbox`', invalid(why))
      this.#hasUnstableIds = true
      return
    }
    // Another leader would run the job again, until its result is committed.
    const context = contextOf(this.#node)
    if (context && !context.core.pin()) return
    const job = new AbortController()
    job.signal.addEventListener('abort', () => context?.core.unpin())
    this.#jobs.set(id, job)
    await this.#work(id, job.signal)
    if (this.#jobs.get(id) !== job) return
    this.#end(id)
    this.update()
  }

  /**
   * Runs an item until it is removed or has another time.
   * @param {Item['id']} id
   * @param {AbortSignal} signal
   */
  async #work(id, signal) {
    for (let rounds = 1, item; !signal.aborted && (item = this.#findDue(id)); rounds++) {
      const time = this.#timeOf(item)
      const method = await this.#run(id, signal)
      // A `run` that is cancelled may return early. Any other has finished, so its result also
      // counts if another node has taken over meanwhile.
      if (!method || (signal.aborted && this.#options.cancelable)) return
      await this.#record(method, id)
      const left = this.#find(id)
      if (!left || this.#timeOf(left) !== time) return
      // The method has left it as it was, which must not become a busy loop.
      await pauseAfter(rounds, signal)
    }
  }

  /**
   * Resolves with the method that records the result, or with nothing if the item is no longer due.
   * @param {Item['id']} id
   * @param {AbortSignal} signal
   */
  async #run(id, signal) {
    const { run, done, failed, attempts } = this.#options
    for (let count = 1, item; !signal.aborted && (item = this.#findDue(id)); count++) {
      const current = item
      if (await this.#attempt(id, signal, (signal) => run(current, signal))) return done
      if (signal.aborted) break
      if (count >= attempts) return failed
      const pause = pauseAfter(count, signal)
      // The count would be lost if a service left the room now.
      await (attempts < Infinity ? this.#track({ ended: pause, interrupt() {} }) : pause)
    }
    return undefined
  }

  /**
   * @param {string} method
   * @param {Item['id']} id
   */
  async #record(method, id) {
    const { signal } = this.#stopped
    for (let count = 1; !signal.aborted && this.#find(id); count++) {
      if (await this.#attempt(id, signal, () => this.#node.perform(method, [id], AS_EFFECT))) return
      await pauseAfter(count, signal)
    }
  }

  /**
   * Resolves with whether a call has succeeded. Reports its error, unless `signal` is aborted.
   * @param {Item['id']} id
   * @param {AbortSignal} signal
   * @param {(signal: AbortSignal) => unknown} call
   */
  async #attempt(id, signal, call) {
    const controller = new AbortController()
    const abort = () => controller.abort()
    signal.addEventListener('abort', abort)
    /** @type {Step['interrupt']} */
    let interrupt = () => {}
    const ended = new Promise((resolve, reject) => {
      interrupt = (error) => {
        reject(error)
        controller.abort(error)
      }
      Promise.resolve(call(controller.signal)).then(resolve, reject)
    })
    try {
      await this.#track({ ended, interrupt })
      return true
    } catch (error) {
      if (!signal.aborted) this.#report(`the effect ${describe(id)}`, error)
      return false
    } finally {
      signal.removeEventListener('abort', abort)
    }
  }

  /** @param {Step} step */
  #track(step) {
    this.#steps.add(step)
    return step.ended.finally(() => this.#steps.delete(step))
  }

  /**
   * @param {string} what
   * @param {any} cause
   */
  #report(what, cause) {
    if (!this.#onError) return report(cause)
    const message = `${what} failed: ${cause instanceof Error ? cause.message : describe(cause)}`
    return this.#onError(Object.assign(fail('HOOK_FAILED', message), { cause }))
  }

  /** @param {Item['id']} id */
  #end(id) {
    const job = this.#jobs.get(id)
    this.#jobs.delete(id)
    job?.abort()
  }

  #endAll() {
    clearTimeout(this.#timer)
    for (const id of this.#jobs.keys()) this.#end(id)
  }
}

/**
 * @param {{ getState(): unknown }} source A node or a document.
 * @param {Options} given
 */
export const runEffects = (source, given) => {
  const options = withDefaults(given)
  return followNode(source, (node) => {
    const effects = new Effects(node, source, options)
    const runners = contextOf(node)?.effects
    runners?.add(effects)
    const update = () => effects.update()
    const unsubscribes = [node.subscribe(update), node.on('status', update)]
    update()
    return () => {
      unsubscribes.forEach((unsubscribe) => unsubscribe())
      runners?.delete(effects)
      effects.stop()
    }
  })
}
