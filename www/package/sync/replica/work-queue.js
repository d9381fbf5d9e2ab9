// The one place where a page's work waits before the core's queue, in the order in which the user
// did it. The edits of a handler are one entry, which a microtask ends.
//
// The queue is paused while it has no `send`, because the engine is loading or a store has not
// connected, and during an import.

/** @import { Update } from '../data/change.js' */
/**
 * @typedef {object} Task Work other than an edit, such as a method's call or an undo.
 * @property {() => void} run
 * @property {(error: Error) => void} [drop] Tells its author that it will never run. A task without
 *   this only marks a place, such as the start of a gesture.
 */
/** @typedef {{ time: number, edits: Update[], task?: Task }} Entry */

export class WorkQueue {
  /** @type {Entry[]} */
  entries = []
  /**
   * The entry of the running handler.
   * @type {Entry | undefined}
   */
  open
  /** @type {((edits: Update[]) => void) | undefined} */
  send
  #imports = 0
  #beforeFlush

  /** @param {() => void} [beforeFlush] The last chance to add to the handler's edits. */
  constructor(beforeFlush) {
    this.#beforeFlush = beforeFlush
  }

  get isEmpty() {
    return this.entries.length === 0
  }

  /** @param {Update} edit */
  addEdit(edit) {
    if (!this.open) {
      this.entries.push((this.open = { time: performance.now(), edits: [] }))
      queueMicrotask(this.flush)
    }
    const { edits } = this.open
    const joined = edit.isStaged && edits.at(-1)?.isStaged && edits.pop()
    edits.push(joined ? { ...joined, after: edit.after, input: edit.input ?? joined.input } : edit)
  }

  /**
   * The task follows all edits of the running handler, also its later ones, unless the caller
   * flushes first.
   * @param {Task} task
   */
  addTask(task) {
    this.entries.push({ time: performance.now(), edits: [], task })
    if (!this.open) this.flush()
  }

  /** Ends the running handler's entry, and sends all entries unless the queue is paused. */
  flush = () => {
    this.#beforeFlush?.()
    this.open = undefined
    if (this.isEmpty || !this.send || this.#imports > 0) return
    for (const { edits, task } of this.entries.splice(0)) task ? task.run() : this.send(edits)
  }

  /**
   * Pauses the queue until `loading` has settled. Its task, if any, then precedes all entries.
   * @param {Promise<Task | undefined>} loading
   */
  async addFirst(loading) {
    this.#imports++
    try {
      const task = await loading
      if (task) this.entries.unshift({ time: performance.now(), edits: [], task })
    } finally {
      this.#imports = Math.max(0, this.#imports - 1)
      this.flush()
    }
  }

  /**
   * Sends all entries, without waiting for an import.
   * @param {(edits: Update[]) => void} send
   */
  finish(send) {
    ;[this.send, this.#imports] = [send, 0]
    this.flush()
  }
}
