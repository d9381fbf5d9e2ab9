// Performs the inverses of a step.
//
// A pending perform has only a predicted action. Its inverse is shown and stored at once, but sent
// only when the real action is known (`sendAs`): the judge may reject the perform, or give a new
// item another id than predicted. If the page closes first, the next page sends the predicted
// inverse. For a built-in change, that names what it reverts, and the judge corrects it
// (sync/node/real-inverses.js).
import { counts } from './undo-steps.js'

/** @import { Call, Entry, Origin, Recorder } from './undo-recorder.js' */
/** @import { Step } from './undo-steps.js' */
/** @typedef {Promise<unknown> | undefined} Perform */

/**
 * Searches for the highest count from 2 to `most` for which `attempt` has a result.
 * @type {<T>(most: number, attempt: (count: number) => T | undefined) => [count: number, result?: T]}
 */
const longest = (most, attempt) => {
  let [low, high] = [1, most]
  let best
  for (let count = most; low < high; count = Math.ceil((low + high) / 2)) {
    const result = attempt(count)
    if (result) [low, best] = [count, result]
    else high = count - 1
  }
  return [low, best]
}

/**
 * The pending performs of a step that cannot be reversed before they have settled.
 * @param {Step} step
 */
const blockersIn = (step) =>
  [...step]
    .filter((entry) => counts(entry) && !entry.id && !entry.prediction && !entry.inverse)
    .map(({ pending }) => pending)

/** @type {(reverts: Entry[]) => Origin} */
const originOf = (reverts) => {
  const [{ isGesture, isTyping }] = reverts
  return { isGesture, isTyping, reverts }
}

export class Reverser {
  #recorder
  /**
   * Set while an undo or redo waits for an app's own method that has no prediction. Later ones queue
   * behind it.
   * @type {Promise<unknown> | undefined}
   */
  #waiting

  /** @param {Recorder} recorder */
  constructor(recorder) {
    this.#recorder = recorder
  }

  /**
   * Reverses a step, and records that in the opposite step.
   * @type {(step: Step, opposite: Step) => Perform[] | Promise<Perform[]>}
   */
  reverse(step, opposite) {
    if (!this.#waiting && blockersIn(step).length === 0) return this.#reverseNow(step, opposite)
    const started = Promise.resolve(this.#waiting)
      .then(() => Promise.allSettled(blockersIn(step)))
      .then(() => this.#reverseNow(step, opposite))
    const finish = () => {
      if (this.#waiting === placeholder.pending) this.#waiting = undefined
      this.#recorder.settle(opposite, placeholder)
    }
    // The placeholder makes the opposite step available at once.
    const placeholder = { pending: Promise.allSettled([started]).then(finish) }
    opposite.add(placeholder)
    this.#waiting = placeholder.pending
    return started
  }

  /** @type {(step: Step, opposite: Step) => Perform[]} */
  #reverseNow(step, opposite) {
    const queue = [...step].reverse()
    if (!this.#recorder.inverter) return queue.map((entry) => this.#reverseOne(entry, opposite))
    const performs = []
    while (queue.length > 0) performs.push(this.#reverseNext(queue, opposite))
    return performs
  }

  /** @type {(entry: Entry, opposite: Step) => Perform} */
  #reverseOne(entry, opposite) {
    const recorder = this.#recorder
    const [{ pending, optimistic }, inverse] = [entry, recorder.realInverseOf(entry)]
    if (inverse) return recorder.record(opposite, inverse, { optimistic }, originOf([entry]))
    if (entry.timeout) return Promise.reject(entry.timeout)
    // A change that has no effect here may have one on the judge.
    const empty = entry.id && counts(entry) ? recorder.inverter?.empty : undefined
    const predicted = recorder.inverseOf(entry) ?? empty
    if (!predicted) return pending?.then(() => this.#reverseOne(entry, opposite))
    const sendAs = pending?.then(() =>
      entry.timeout ? Promise.reject(entry.timeout) : recorder.realInverseOf(entry),
    )
    return recorder.record(opposite, predicted, { optimistic, sendAs }, originOf([entry]))
  }

  /** @type {(entries: Entry[], state: unknown, maxBytes: number) => Call | undefined} */
  #fold(entries, state, maxBytes) {
    const inverses = entries.map((entry) => this.#recorder.inverseOf(entry)).filter(Boolean)
    return inverses.length > 0
      ? this.#recorder.inverter?.fold(inverses, state, maxBytes)
      : undefined
  }

  /**
   * Removes as many entries from the front of a queue as one perform can reverse, and starts that.
   * Only gestures are folded, because `validate` may expect other changes one by one.
   * @type {(queue: Entry[], opposite: Step) => Perform}
   */
  #reverseNext(queue, opposite) {
    const recorder = this.#recorder
    const { host, inverter } = recorder
    const end = queue.findIndex((it) => !it.isGesture || it.isTyping !== queue[0].isTyping)
    // Half, because the real inverse may be larger than the predicted one.
    const maxBytes = (host?.maxBytes ?? 0) / 2
    const [count, together] = longest(
      end < 0 ? queue.length : end,
      (count) => host && this.#fold(queue.slice(0, count), host.provisional(), maxBytes),
    )
    const taken = queue.splice(0, count)
    const single = !together && recorder.inverseOf(taken[0])
    const isRebased = host && single && inverter?.needsFold(single)
    const folded = isRebased ? this.#fold(taken, host.provisional(), Infinity) : together
    if (!folded) return this.#reverseOne(taken[0], opposite)

    // A fold depends on the state, and so on every earlier perform.
    const earlier = [...recorder.unsettled].map(({ pending }) => pending)
    const final = () =>
      this.#fold(taken, recorder.committed(), maxBytes) ??
      this.#fold(taken, recorder.committed(), Infinity)
    const sendAs = earlier.length > 0 ? Promise.allSettled(earlier).then(final) : undefined
    const options = { optimistic: taken[0].optimistic, sendAs }
    return recorder.record(opposite, folded, options, originOf(taken)).finally(() => {
      for (const { timeout } of taken) if (timeout) throw timeout
    })
  }
}
