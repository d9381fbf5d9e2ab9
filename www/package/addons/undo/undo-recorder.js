// Performs for an undo history, and follows each perform until its inverse is known.
import { traitsOf } from '../../common/builtin.js'
import { hostOf } from '../../common/host-of.js'
import { wantsCopy, withoutCopy } from '../../common/listeners.js'
import { remove } from './undo-steps.js'

/** @import { Commit, Node, PerformOptions, Prediction } from '../../types/index.js' */
/** @import { UndoOptions } from '../../types/undo.js' */
/** @import { Step, Steps } from './undo-steps.js' */
/** @typedef {readonly [name: string, args?: readonly unknown[]]} Call */
/**
 * @typedef {UndoOptions<any, any> & {
 *   onFailure?: (error: any, call: Call) => void,
 *   timeOfWork?: () => number | undefined,
 * }} Options A document uses `onFailure` to learn what a failed undo would have restored, and
 *   `timeOfWork` for work that has waited for its engine.
 */
/**
 * A recorded perform.
 * @typedef {object} Entry
 * @property {string} [id] Set if the judge can reverse the perform by this id.
 * @property {boolean} [optimistic]
 * @property {boolean} [isGesture] It was performed with `latest`, so only its result matters, or it
 *   reverses such a perform.
 * @property {boolean} [isTyping] It is typing in a text, or reverses that.
 * @property {Prediction} [prediction]
 * @property {Call | null} [inverse] Known once it has committed. Read it with `realInverseOf`.
 * @property {{ action: unknown, before: unknown }} [effect] What it has committed, until its inverse is needed.
 * @property {boolean} [isEstimate] It has arrived in a snapshot, so its inverse is for the state that
 *   the page has predicted.
 * @property {Promise<void>} [pending] Resolves when it has settled.
 * @property {Step[]} [redos] The steps that can no longer be redone once it has an effect.
 * @property {boolean} [isReplaced]
 * @property {boolean} [isPart] It stands for a part of a perform whose inverse is too large.
 * @property {Error} [timeout] Its error if it has timed out, and may still commit.
 */
/**
 * @typedef {Pick<Entry, 'redos' | 'isGesture' | 'isTyping'> & { reverts?: Entry[] }} Origin `reverts`
 *   are the entries that a perform reverses.
 */

export class Recorder {
  #node
  #invert
  #onFailure
  #steps
  #notify
  /** @type {WeakMap<Promise<unknown>, Entry>} */
  #entries = new WeakMap()
  /** @type {Set<Entry>} */
  unsettled = new Set()
  #stops

  /**
   * @param {Node<any, any>} node
   * @param {Pick<Options, 'invert' | 'onFailure'>} options
   * @param {Steps} steps
   * @param {() => void} notify
   */
  constructor(node, { invert, onFailure }, steps, notify) {
    this.#node = node
    this.#invert = invert
    this.#onFailure = onFailure
    this.#steps = steps
    this.#notify = notify
    this.host = wantsCopy(invert) ? undefined : hostOf(node)
    this.inverter = traitsOf(invert).createInverter?.(() => this.committed())
    let before = this.committed()
    const advance = () => (before = this.committed())
    /** @param {Commit<any>} commit */
    const follow = ({ action, perform }) => {
      const entry = perform && this.#entries.get(perform)
      try {
        this.inverter?.follow(action, before, Boolean(entry))
        if (entry) this.#commit(entry, action, before, this.committed())
      } finally {
        advance()
      }
    }
    this.#stops = [
      node.on('commit', this.host ? withoutCopy(follow) : follow),
      node.subscribe(advance),
    ]
  }

  committed() {
    return this.host ? this.host.committed() : this.#node.getState()
  }

  /** @param {Entry} entry */
  realInverseOf(entry) {
    if (entry.effect) entry.inverse = this.#invert(entry.effect.action, entry.effect.before)
    entry.effect = undefined
    return entry.inverse
  }

  /**
   * The real inverse, or else the predicted one.
   * @param {Entry} entry
   */
  inverseOf(entry) {
    const { prediction } = entry
    return (
      this.realInverseOf(entry) ??
      (prediction && this.#invert(prediction.action, prediction.before))
    )
  }

  /**
   * Performs, and records that in a step.
   * @type {(step: Step, call: Call, options: PerformOptions, origin: Origin) => Promise<unknown>}
   */
  record(step, call, options, { reverts = [], ...known }) {
    /** @type {Entry} */
    const entry = { optimistic: options.optimistic, ...known }
    /** @param {Prediction} prediction */
    const onPredict = (prediction) => {
      // A method without a local effect may still have one on the judge.
      if (prediction.action !== undefined) entry.prediction = prediction
      const replaced = prediction.replaces && this.#entries.get(prediction.replaces)
      if (replaced) Object.assign(replaced, { isReplaced: true, prediction: undefined })
      // A long drag would otherwise keep an entry for each move.
      if (replaced) step.delete(replaced)
      options.onPredict?.(prediction)
    }
    if (this.host && !options.onPredict) withoutCopy(onPredict)
    const [args, marked] = this.#mark(entry, call, options, reverts)
    step.add(entry)
    const promise = this.#node.perform(call[0], args, { ...marked, onPredict })
    this.#entries.set(promise, entry)
    this.unsettled.add(entry)
    /** @param {unknown} action */
    const finish = (action) => {
      try {
        // An action that arrives in a snapshot has no `commit` event.
        if (action === undefined || !entry.prediction) return
        entry.isEstimate = true
        this.#commit(entry, action, entry.prediction.before)
      } finally {
        this.settle(step, entry)
      }
    }
    entry.pending = promise.then(finish, (error) => {
      if (error?.code === 'TIMEOUT') entry.timeout = error
      this.#onFailure?.(error, call)
      finish(undefined)
    })
    return promise
  }

  /**
   * Gives a built-in change an id, which it keeps when `combine` or `sendAs` replaces its arguments.
   * An undo also names what it reverts, unless the page knows the real inverses.
   * @type {(
   *   entry: Entry,
   *   call: Call,
   *   options: PerformOptions,
   *   reverts: Entry[],
   * ) => [args: any, options: PerformOptions]}
   */
  #mark(entry, call, options, reverts) {
    const [{ inverter, host }, { combine, sendAs }] = [this, options]
    if (!inverter?.canMark(call)) return [call[1], options]
    const id = (entry.id = Math.random().toString(36).slice(2))
    // An undo of typing merges with the text of others, so the judge need not correct it.
    if (entry.isTyping) return [call[1], options]
    /** @param {Call} call */
    const mark = (call) => {
      if (!inverter.canMark(call)) return call[1]
      const isPredicted = reverts.some(({ pending, isEstimate }) => pending || isEstimate)
      const ids = { id, ...(isPredicted && { reverts: reverts.map((it) => it.id ?? null) }) }
      return inverter.mark(call, ids, host?.maxBytes ?? Infinity)
    }
    return [
      mark(call),
      {
        ...options,
        combine: combine && ((...both) => mark([call[0], combine(...both)])),
        sendAs: sendAs?.then((final) => final && [final[0], mark(final)]),
      },
    ]
  }

  /** @type {(entry: Entry, action: unknown, before: unknown, after?: unknown) => void} */
  #commit(entry, action, before, after = before) {
    entry.prediction = undefined
    for (const step of entry.redos ?? []) remove(this.#steps.undone, step)
    entry.effect = { action, before }
    const canWait = after !== before && this.inverter?.canWait(action, before)
    if (!canWait) this.realInverseOf(entry)
  }

  /** @type {(step: Step, entry: Entry) => void} */
  settle(step, entry) {
    entry.pending = entry.prediction = entry.redos = undefined
    this.unsettled.delete(entry)
    // A step can have any number of entries, and each would keep a state.
    if (step.size > 1) this.realInverseOf(entry)
    if (!entry.inverse && !entry.effect) step.delete(entry)
    if (step.size === 0)
      for (const stack of [this.#steps.done, this.#steps.undone]) remove(stack, step)
    this.#notify()
  }

  close() {
    for (const stop of this.#stops) stop()
  }
}
