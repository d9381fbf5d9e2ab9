// Undo and redo of what the user here has done, while others go on. To undo something is to perform its inverse.

import { checkFunction } from '../common/options.js'

/** @import { Node, PerformOptions } from '../types/index.js' */
/** @typedef {(name: string, args?: unknown[], options?: number | PerformOptions) => Promise<unknown>} Perform */
/** @typedef {[name: string, args?: unknown[]]} Inverse */
/**
 * What is undone at once: the performs that are not settled yet, and how to undo those that had an effect.
 * @typedef {{ pending: Set<Promise<unknown>>, inverses: Inverse[] }} Step
 */

/**
 * @param {Node<any, any>} node
 * @param {{ invert: (action: any, before: any) => Inverse | null | undefined, limit?: number }} options
 */
export const createUndo = (node, { invert, limit = 100 }) => {
  checkFunction('invert', invert)
  /** @type {Step[]} */
  const done = []
  /** @type {Step[]} */
  const undone = []
  /** The step of each perform. @type {WeakMap<Promise<unknown>, Step>} */
  const steps = new WeakMap()
  /** What could be redone when the user performed something else: no longer once that has an effect. @type {WeakMap<Promise<unknown>, Step[]>} */
  const replaced = new WeakMap()
  /** @type {Set<() => void>} */
  const subscribers = new Set()
  /** The step that goes on until its group ends. @type {Step | undefined} */
  let group
  let before = node.getState()
  let status = { canUndo: false, canRedo: false }
  /** When the last undo or redo has performed what it has to: so they keep their order. @type {Promise<unknown>} */
  let last = Promise.resolve()

  const tell = () => {
    const now = { canUndo: done.length > 0, canRedo: undone.length > 0 }
    if (now.canUndo === status.canUndo && now.canRedo === status.canRedo) return
    status = now
    for (const callback of [...subscribers]) callback()
  }
  const remove = (/** @type {Step[]} */ list, /** @type {Step[]} */ steps) => {
    for (const step of steps) if (list.includes(step)) list.splice(list.indexOf(step), 1)
    tell()
  }
  /** Removes a step in which nothing had an effect. */
  const tidy = (/** @type {Step} */ step) => {
    if (step === group || step.pending.size > 0 || step.inverses.length > 0) return
    remove(done, [step])
    remove(undone, [step])
  }
  /** @type {(step: Step, ...perform: Parameters<Perform>) => Promise<unknown>} */
  const run = (step, ...perform) => {
    const promise = /** @type {Perform} */ (node.perform.bind(node))(...perform)
    steps.set(promise, step)
    step.pending.add(promise)
    const settle = () => {
      step.pending.delete(promise)
      tidy(step)
    }
    promise.then(settle, settle)
    return promise
  }
  /** @returns {Step} */
  const add = (/** @type {Step[]} */ list) => {
    const step = { pending: new Set(), inverses: [] }
    list.push(step)
    if (list.length > limit) list.shift()
    return step
  }
  /** Undoes the last step of one list, which makes a step of the other. */
  const invertLast = (/** @type {Step[]} */ from, /** @type {Step[]} */ to) => {
    group = undefined
    let step = from.pop()
    while (step && step.pending.size + step.inverses.length === 0) step = from.pop()
    tell()
    if (!step) return Promise.resolve()
    const { pending, inverses } = step
    const opposite = add(to)
    tell()
    const performed = last.then(async () => {
      // How to undo a perform is known once it has had its effect.
      while (pending.size > 0) await Promise.allSettled(pending)
      const performs = [...inverses].reverse().map(([name, args]) => run(opposite, name, args ?? []))
      opposite.pending.delete(performed)
      tidy(opposite)
      return performs
    })
    opposite.pending.add(performed)
    last = performed
    return performed.then((performs) => Promise.all(performs)).then(() => {})
  }

  const stops = [
    node.on('commit', ({ action, perform }) => {
      const step = perform && steps.get(perform)
      try {
        const inverse = step && invert(action, before)
        if (inverse) step.inverses.push(inverse)
        if (perform) remove(undone, replaced.get(perform) ?? [])
      } finally {
        before = node.getState()
      }
    }),
    node.subscribe(() => {
      before = node.getState()
    }),
  ]
  return {
    perform(/** @type {Parameters<Perform>} */ ...perform) {
      const promise = run(group ?? add(done), ...perform)
      replaced.set(promise, [...undone])
      tell()
      return promise
    },
    group() {
      const mine = add(done)
      group = mine
      return () => {
        if (group === mine) group = undefined
        tidy(mine)
      }
    },
    undo: () => invertLast(done, undone),
    redo: () => invertLast(undone, done),
    status: () => status,
    subscribe(/** @type {() => void} */ callback) {
      subscribers.add(callback)
      return () => {
        subscribers.delete(callback)
      }
    },
    close() {
      stops.forEach((stop) => stop())
      subscribers.clear()
    },
  }
}
