// Repeats the work that has waited for the engine, handler by handler, as if the engine had been
// there. So it gives the same changes, undo steps and rejections.
//
// Only the engine can show the result of a method, a form or an undo. The user has made their later
// edits without those results, so such an edit is merged into them.
import { pick } from '../data/values.js'
import { mergedEdit } from './form-values.js'

/** @import { Update } from '../data/change.js' */
/** @import { Slices } from '../data/values.js' */
/** @import { Task } from '../replica/work-queue.js' */
/** @import { DocumentConnection } from './document-connection.js' */
/** @import { Context, SharedDocument } from './shared-document.js' */

/** @type {(before: Slices, after: Slices) => string[]} */
const changedKeys = (before, after) =>
  Object.keys({ ...before, ...after }).filter((key) => !Object.is(before[key], after[key]))

/** @type {(document: SharedDocument, connection: DocumentConnection) => void} */
export const catchUp = (document, connection) => {
  const { queue, held, state, interim, resets } = document
  const { replica } = connection
  /** The keys that have a result which the user has not seen. */
  const unseen = new Set()
  /** @type {Slices} What the user saw after their last step. */
  let seen = {}

  /**
   * Takes over the values that a first view has brought since the last step.
   * @param {Context} context
   */
  const follow = ({ before, interim }) => {
    const keys = interim.source === 'defaults' ? [] : changedKeys(seen, before)
    seen = before
    if (interim.source === 'fetched') connection.startFromView()
    if (keys.length === 0) return
    queue.flush()
    for (const key of keys) unseen.delete(key)
    document.state = { ...document.state, ...pick(before, keys) }
  }

  /** @param {Omit<Update, 'label'>} edit */
  const repeatEdit = ({ before, after, isStaged, resets = [] }) => {
    const changes = changedKeys(before, (seen = after)).map((key) => [
      key,
      unseen.has(key)
        ? mergedEdit(connection, [key], { from: before[key], to: after[key] }, document.state[key])
        : after[key],
    ])
    document.resets = [...resets]
    if (!document.apply(Object.fromEntries(changes), isStaged)) document.resets = []
  }

  /** @param {Context & Task} step */
  const repeatCall = ({ run, held }) => {
    const before = document.state
    // The page does not show a result until the gesture has ended.
    document.held = held && { ...held, base: before }
    run()
    document.held = undefined
    connection.forms.forgetOld()
    for (const key of changedKeys(before, document.state)) unseen.add(key)
  }

  const entries = queue.entries.splice(0)
  queue.send = replica.sender.send
  Object.assign(document, { held: undefined, state: document.initial })
  for (const { time, edits, task } of entries) {
    connection.time = time
    for (const step of /** @type {any[]} */ (task ? [task] : edits)) {
      follow(step)
      if (step.run) repeatCall(step)
      else repeatEdit(step)
    }
    queue.flush()
  }
  connection.time = undefined
  follow({ before: held?.base ?? state, interim })
  if (!held) return
  document.held = { ...held, base: document.state }
  connection.hold()
  repeatEdit({ before: held.base, after: state, resets })
}
