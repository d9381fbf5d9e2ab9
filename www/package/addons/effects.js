// Effects outside of the state, such as mails and calls of an API. Part of the state is their
// outbox. One node at a time, the leader's or the judge's, carries out what is there, and a method
// says when it is done.
import { report } from '../common/errors.js'
import { contextOf } from '../common/finishing.js'
import { checkFunction, describe, invalid } from '../common/options.js'

/** @import { Runner } from '../common/finishing.js' */
/** @import { Node } from '../types/index.js' */
/** @typedef {{ id: string | number }} Item */

const SHORTEST_PAUSE = 1000
const LONGEST_PAUSE = 60_000
/** With its offset, so that it means the same on every node. */
const ISO_TIME = /^\d{4}-\d\d-\d\dT.*(Z|[+-]\d\d:\d\d)$/

/**
 * Resolves after so many ms, or when the signal is aborted.
 * @param {number} ms
 * @param {AbortSignal} signal
 */
const wait = (ms, signal) =>
  /** @type {Promise<void>} */ (
    new Promise((resolve) => {
      const timer = setTimeout(resolve, ms)
      signal.addEventListener('abort', () => {
        clearTimeout(timer)
        resolve()
      })
    })
  )

/**
 * @param {Node<any, any>} node
 * @param {{
 *   outbox: (state: any) => Iterable<Item>,
 *   run: (item: any, signal: AbortSignal) => unknown,
 *   done: string,
 *   due?: (item: any) => number | string | undefined,
 * }} options
 */
export const runEffects = (node, { outbox, run, done, due = () => 0 }) => {
  checkFunction('outbox', outbox)
  checkFunction('run', run)
  checkFunction('due', due)
  if (typeof done !== 'string')
    throw invalid(`\`done\` must be the name of a method, and is ${describe(done)}`)
  /**
   * What is carried out here, by id.
   * @type {Map<Item['id'], AbortController>}
   */
  const running = new Map()
  /** @type {Set<Promise<unknown>>} */
  const attempts = new Set()
  const ended = new AbortController()
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  let timer
  /** @type {Set<Item['id']>} */
  const reported = new Set()
  /**
   * An item whose time cannot be read waits, because running it now could be days early.
   * @param {Item} item
   */
  const dueOf = (item) => {
    const given = due(item) ?? 0
    const time = ISO_TIME.test(String(given)) ? Date.parse(String(given)) : Number(given)
    if (!Number.isNaN(time)) return time
    if (!reported.has(item.id))
      report(
        invalid(
          `\`due\` must return a time in ms or an ISO string, and got ${describe(given)}: this effect does not run`,
        ),
      )
    reported.add(item.id)
    return Infinity
  }
  /** @param {Item} item */
  const isDue = (item) => dueOf(item) <= node.now()
  /** @param {Item[]} items */
  const next = (items) => items.reduce((first, item) => Math.min(first, dueOf(item)), Infinity)
  /** @param {Item} item */
  const isThere = ({ id }) => [...outbox(node.getState())].some((item) => item.id === id)

  /**
   * Repeats something until it succeeds, or nobody needs it here any more. Returns whether it has
   * succeeded.
   * @param {Item} item
   * @param {AbortSignal} signal
   * @param {() => unknown} attempt
   */
  const insist = async (item, signal, attempt) => {
    for (
      let pause = SHORTEST_PAUSE;
      !signal.aborted && isThere(item);
      pause = Math.min(2 * pause, LONGEST_PAUSE)
    ) {
      try {
        const call = (async () => attempt())()
        // It ends a task later, when the step after it has begun.
        /** @type {Promise<unknown>} */
        const tracked = call
          .catch(() => {})
          .then(() => new Promise((resolve) => setTimeout(resolve)))
          .then(() => attempts.delete(tracked))
        attempts.add(tracked)
        await call
        return true
      } catch (error) {
        if (signal.aborted) return false
        report(error)
        await wait(pause, signal)
      }
    }
    return false
  }
  /** @param {Item} item */
  const carryOut = async (item) => {
    const controller = new AbortController()
    running.set(item.id, controller)
    const isDone = await insist(item, controller.signal, () => run(item, controller.signal))
    // Also when another node has taken over meanwhile: it need not do it again then.
    if (isDone) await insist(item, ended.signal, () => node.perform(done, [item.id]))
    if (running.get(item.id) === controller) running.delete(item.id)
  }
  const abortAll = () => {
    clearTimeout(timer)
    running.forEach((controller) => controller.abort())
    running.clear()
  }
  const look = () => {
    const { phase, role } = node.status()
    if (['closed', 'refused'].includes(phase)) ended.abort()
    if (phase !== 'member' || !['leader', 'judge'].includes(role)) return abortAll()
    for (const item of outbox(node.getState()))
      if (!running.has(item.id) && isDue(item)) carryOut(item)
    const time = next(waiting())
    clearTimeout(timer)
    // The clock may be corrected meanwhile.
    if (time < Infinity) timer = setTimeout(look, Math.min(time - node.now(), LONGEST_PAUSE))
    return undefined
  }
  const waiting = () => [...outbox(node.getState())].filter(({ id }) => !running.has(id))
  /** @type {Runner} */
  const runner = {
    attempts: () => (look(), [...attempts]),
    isBehind: () => running.size > 0,
    next: () => [next(waiting())].find(Number.isFinite),
  }
  const { effects } = contextOf(node) ?? {}
  effects?.add(runner)
  const stops = [node.subscribe(look), node.on('status', look), () => effects?.delete(runner)]
  look()
  return () => {
    stops.forEach((stop) => stop())
    ended.abort()
    abortAll()
  }
}
