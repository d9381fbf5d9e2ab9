// A document's work that only this page's memory has, mostly because it waits for the engine.
import { asUnsent } from '../../common/errors.js'
import { forApp } from '../../common/tables.js'
import { defaultsOf } from '../data/defaults.js'
import { map, pick } from '../data/values.js'

/** @import { Dropped } from '../data/change.js' */
/** @import { Slices } from '../data/values.js' */
/** @import { WorkQueue } from '../replica/work-queue.js' */

/**
 * The steps in a queue, without the marks of gestures.
 * @type {(queue: WorkQueue) => any[]}
 */
export const stepsIn = ({ entries }) =>
  entries
    .flatMap(({ task, edits }) => /** @type {any[]} */ ([task, ...edits]))
    .filter((step) => step?.after ?? step?.drop ?? step?.form)

/**
 * What the app gets back for these top-level values.
 * @type {(values: Slices) => Dropped[]}
 */
export const droppedKeys = (values) => defaultsOf(map(values, forApp))

/**
 * What the app gets back for edits and forms that are never sent.
 * @type {(steps: any[], state: Slices) => Dropped[]}
 */
export const droppedOf = (steps, state) => {
  /** @param {string} key */
  const isEdited = (key) => steps.some(({ before, after }) => after && after[key] !== before[key])
  const edited = droppedKeys(pick(state, Object.keys(state).filter(isEdited)))
  return [...edited, ...steps.flatMap(({ form }) => form?.dropped ?? [])]
}

/**
 * Rejects the calls in a queue, and keeps its edits.
 * @type {(queue: WorkQueue, error: any) => void}
 */
export const dropTasks = (queue, error) => {
  for (const { task } of queue.entries) task?.drop?.(asUnsent(error))
  queue.entries = queue.entries.filter(({ task }) => !task?.drop)
}

/**
 * Returns a switch that makes the browser ask before leaving.
 * @param {() => boolean} wouldLose
 */
export const leaveGuard = (wouldLose) => {
  let isOn = false
  /** @param {Event} event */
  const ask = (event) => void (wouldLose() && event.preventDefault())
  /** @param {boolean} asks */
  return (asks) => {
    if (asks === isOn) return
    isOn = asks
    globalThis[asks ? 'addEventListener' : 'removeEventListener']?.('beforeunload', ask)
  }
}
