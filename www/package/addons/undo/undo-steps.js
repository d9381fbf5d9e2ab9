// The two stacks of an undo history, and which performs belong to one step.

/** @import { Entry } from './undo-recorder.js' */
/** @typedef {Set<Entry>} Step What one key press undoes. */

/**
 * Whether undoing this may change anything.
 * @param {Entry} entry
 */
export const counts = ({ inverse, effect, pending, isReplaced }) =>
  Boolean(inverse || effect || (pending && !isReplaced))

/** @param {Step[]} stack */
export const lastOf = (stack) => stack.findLast((step) => [...step].some(counts))

/** @type {(stack: Step[], step: Step) => void} */
export const remove = (stack, step) => {
  if (stack.includes(step)) stack.splice(stack.indexOf(step), 1)
}

export class Steps {
  /** @type {Step[]} */ done = []
  /** @type {Step[]} */ undone = []
  #limit
  /**
   * The open group.
   * @type {{ step?: Step } | undefined}
   */
  #group
  /**
   * The steps that each unfinished group has seen begin, since the last undo or redo.
   * @type {Map<object, Step[]>}
   */
  #unfinished = new Map()
  /**
   * The step that continues until a pause.
   * @type {{ step?: Step, kind?: string, until: number }}
   */
  #burst = { until: 0 }

  /** @param {number} limit */
  constructor(limit) {
    this.#limit = limit
  }

  /** @type {(stack: Step[], step?: Step) => Step} */
  add(stack, step = new Set()) {
    if (!stack.includes(step)) stack.push(step)
    // The steps of an unfinished group may still become one.
    const inGroups = Math.max(1, ...[...this.#unfinished.values()].map(({ length }) => length))
    stack.splice(0, stack.length - (inGroups - 1) - this.#limit)
    return step
  }

  /**
   * Returns the step of a new perform, and whether that perform starts a step that others may join.
   * @param {string} kind Only performs of one kind share a step outside a group.
   * @param {number} pause The step ends after this many ms without a perform.
   * @param {number} now
   * @returns {[step: Step, isFirstOfMany: boolean]}
   */
  next(kind, pause, now) {
    const continues = !this.#group && kind === this.#burst.kind && now < this.#burst.until
    this.#burst = { step: continues ? this.#burst.step : undefined, kind, until: now + pause }
    const open = this.#group ?? this.#burst
    if (open.step) return [this.add(this.done, open.step), false]
    const step = (open.step = new Set())
    for (const steps of this.#unfinished.values()) steps.push(step)
    return [this.add(this.done, step), pause > 0 || open === this.#group]
  }

  /** Makes the next perform start a new step, also inside a group. */
  interrupt() {
    this.#burst.step = undefined
    if (this.#group) this.#group.step = undefined
    for (const steps of this.#unfinished.values()) steps.length = 0
  }

  /**
   * Starts a group, and returns a function that ends it.
   * @param {boolean} [continuesStep] The group begins with the last step.
   */
  group(continuesStep) {
    const mine = (this.#group = { step: continuesStep ? this.done.at(-1) : undefined })
    this.#unfinished.set(mine, [])
    // A group that is never ended must not swallow all later steps, so it takes those of inner
    // groups only when it ends.
    return () => {
      const steps = this.#unfinished.get(mine)
      if (!steps) return
      this.#unfinished.delete(mine)
      if (this.#group === mine) this.#group = undefined
      // Otherwise it overlaps a later group, as when focus moves.
      if (!this.#group) this.#join(steps)
      this.#burst.step = undefined
    }
  }

  /**
   * Makes one step of several.
   * @param {Step[]} steps
   */
  #join(steps) {
    const [first, ...later] = steps.filter((step) => this.done.includes(step))
    for (const step of later) {
      for (const entry of step) first.add(entry)
      remove(this.done, step)
    }
  }
}
