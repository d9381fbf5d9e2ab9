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
/** @typedef {(entries: Entry[]) => void} Keep Gets the entries of a refused change, newest first. */

/** @param {any} error After a conflict, nothing is left to undo. */
const isRefusal = (error) => error.applied === 'no' && error.code !== 'SYNC_CONFLICT'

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
   * @type {(step: Step, opposite: Step, keep: Keep) => Perform[] | Promise<Perform[]>}
   */
  reverse(step, opposite, keep) {
    const reverseNow = () => this.#reverseNow(step, opposite, keep)
    if (!this.#waiting && blockersIn(step).length === 0) return reverseNow()
    const started = Promise.resolve(this.#waiting)
      .then(() => Promise.allSettled(blockersIn(step)))
      .then(reverseNow)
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

  /** @type {(step: Step, opposite: Step, keep: Keep) => Perform[]} */
  #reverseNow(step, opposite, keep) {
    const queue = [...step].reverse()
    if (!this.#recorder.inverter) return queue.map((entry) => this.#reverseOne(entry, opposite))
    const performs = []
    /** @type {Perform} */
    let previousPart
    while (queue.length > 0) {
      const [taken, perform] = queue[0].isPart
        ? this.#reversePart(queue, opposite, previousPart)
        : this.#reverseNext(queue, opposite)
      previousPart = taken[0]?.isPart ? perform : undefined
      perform?.catch((error) => isRefusal(error) && keep(taken))
      performs.push(perform)
    }
    return performs
  }

  /**
   * A part builds on the previous one, and so is refused with it.
   * @type {(queue: Entry[], opposite: Step, previous: Perform) => [taken: Entry[], Perform]}
   */
  #reversePart(queue, opposite, previous) {
    const taken = queue.splice(0, 1)
    const [{ inverse, optimistic }] = /** @type {(Entry & { inverse: Call })[]} */ (taken)
    const sendAs = previous?.then(
      () => inverse,
      (error) => (isRefusal(error) ? Promise.reject(error) : inverse),
    )
    return [
      taken,
      this.#recorder.record(opposite, inverse, { optimistic, sendAs }, originOf(taken)),
    ]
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
   * @type {(queue: Entry[], opposite: Step) => [taken: Entry[], Perform]}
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
    const isWhole = !host || !single || folded
    const parts = isWhole ? [] : (inverter?.split(single, host.provisional(), host.maxBytes) ?? [])
    if (parts.length > 1) {
      const { optimistic } = taken[0]
      queue.unshift(...parts.map((inverse) => ({ inverse, optimistic, isPart: true })))
      return [[], undefined]
    }
    if (!folded) return [taken, this.#reverseOne(taken[0], opposite)]

    // A fold depends on the state, and so on every earlier perform.
    const earlier = [...recorder.unsettled].map(({ pending }) => pending)
    const final = () =>
      this.#fold(taken, recorder.committed(), maxBytes) ??
      this.#fold(taken, recorder.committed(), Infinity)
    const sendAs = earlier.length > 0 ? Promise.allSettled(earlier).then(final) : undefined
    const options = { optimistic: taken[0].optimistic, sendAs }
    const perform = recorder.record(opposite, folded, options, originOf(taken)).finally(() => {
      for (const { timeout } of taken) if (timeout) throw timeout
    })
    return [taken, perform]
  }
}
