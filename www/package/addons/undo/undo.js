// Undo and redo of the local user's performs, while others keep editing. To undo a perform is to
// perform its inverse.
import { TYPING } from '../../common/builtin.js'
import { hostOf } from '../../common/host-of.js'
import { checkFunction, describe, invalid } from '../../common/options.js'
import { Recorder } from './undo-recorder.js'
import { Reverser } from './undo-reverser.js'
import { Steps, lastOf, remove } from './undo-steps.js'

/** @import { Node, PerformOptions } from '../../types/index.js' */
/** @import { Options } from './undo-recorder.js' */
/** @import { Step } from './undo-steps.js' */

/** Typing in a text of a store is one step until a pause of at least so many ms. */
const TYPING_PAUSE = 1000

/**
 * Like `Promise.all`. But if others have overwritten only some of a step's changes to synced data,
 * reverting the rest is a success.
 * @param {(Promise<unknown> | undefined)[]} performs
 */
const allOrAny = async (performs) => {
  /** @type {unknown[]} */
  const conflicts = []
  const started = performs.flatMap(
    (perform) =>
      perform?.catch((error) => {
        if (error?.code !== 'SYNC_CONFLICT') throw error
        conflicts.push(error)
      }) ?? [],
  )
  await Promise.all(started)
  if (conflicts.length > 0 && conflicts.length === started.length) throw conflicts[0]
}

/**
 * @param {Node<any, any>} node
 * @param {Options} options
 */
export const createUndo = (node, { invert, onFailure, timeOfWork, limit = 100, pause = 0 }) => {
  checkFunction('invert', invert)
  if (typeof pause !== 'number' || !(pause >= 0))
    throw invalid(`\`pause\` must be 0 or more ms, and is ${describe(pause)}`)
  /** @type {Set<() => void>} */
  const subscribers = new Set()
  let status = { canUndo: false, canRedo: false }
  const notify = () => {
    const now = { canUndo: Boolean(lastOf(steps.done)), canRedo: Boolean(lastOf(steps.undone)) }
    if (now.canUndo === status.canUndo && now.canRedo === status.canRedo) return
    status = now
    for (const callback of [...subscribers]) callback()
  }
  const steps = new Steps(limit)
  const recorder = new Recorder(node, { invert, onFailure }, steps, notify)
  const reverser = new Reverser(recorder)
  // The next user of this page must not bring back what the last one has deleted.
  const stopWatching = hostOf(node)?.onEmpty((keepsWork) => {
    if (keepsWork) return
    steps.interrupt()
    // New stacks, so that a pending undo cannot return its step to them.
    Object.assign(steps, { done: [], undone: [] })
    notify()
  })

  /**
   * Undoes the last step of one stack, which adds a step to the other.
   * @type {(from: Step[], to: Step[]) => Promise<void>}
   */
  const reverseLast = async (from, to) => {
    steps.interrupt()
    const step = lastOf(from)
    if (!step) return
    const index = from.indexOf(step)
    remove(from, step)
    /** @type {Step} */
    let kept = new Set()
    const performs = reverser.reverse(step, steps.add(to), (entries) => {
      remove(from, kept)
      kept = new Set([...entries.reverse(), ...kept])
      from.splice(index, 0, kept)
      notify()
    })
    notify()
    await allOrAny(await performs)
  }

  return {
    /**
     * @type {(name: string, args?: unknown[], options?: number | PerformOptions) => Promise<any>}
     */
    perform(name, args, how) {
      const options = typeof how === 'number' ? { timeout: how } : { ...how }
      const isGesture = options.latest !== undefined
      const isTyping = String(options.latest).startsWith(TYPING)
      const gap = isTyping ? Math.max(pause, TYPING_PAUSE) : pause
      const time = timeOfWork?.() ?? performance.now()
      const [step, isFirstOfMany] = steps.next(JSON.stringify([name, options.latest]), gap, time)
      // One perform cannot belong to two steps.
      if (isFirstOfMany && isGesture) options.combine = () => null
      const origin = { redos: [...steps.undone], isGesture, isTyping }
      const promise = recorder.record(step, [name, args], options, origin)
      notify()
      return promise
    },
    /** @param {{ continuesStep?: boolean }} [options] For a text field's composition. */
    group: (options) => steps.group(options?.continuesStep),
    undo: () => reverseLast(steps.done, steps.undone),
    redo: () => reverseLast(steps.undone, steps.done),
    status: () => status,
    /** @param {() => void} callback */
    subscribe(callback) {
      subscribers.add(callback)
      return () => {
        subscribers.delete(callback)
      }
    },
    close() {
      stopWatching?.()
      recorder.close()
      subscribers.clear()
    },
  }
}
