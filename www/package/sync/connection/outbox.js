// Performs a store's actions and changes in order, including those that were dispatched before the
// store had a node.
import { fail } from '../../common/errors.js'
import { CHANGE } from '../data/change.js'

/** @import { Action } from '../data/values.js' */
/** @import { Model } from '../node/node-options.js' */
/** @import { Folding } from './gestures.js' */
/**
 * @typedef {object} Target
 * @property {(encoded: Action, isShown: boolean, folding?: Folding) => Promise<any>} start Performs
 *   on the node.
 * @property {() => boolean} isStoring Whether a perform that starts now is stored, so that it
 *   outlives the node.
 * @property {(action: Action, error: any, isStored: boolean) => void} failed
 */

export class Outbox {
  #model
  #target
  /** @type {'waiting' | 'open' | 'closed'} */
  #phase = 'waiting'
  /**
   * Each function sends one action that was dispatched while there was no node, or while an import
   * was loading.
   * @type {(() => void)[]}
   */
  #queue = []
  #imports = 0
  /** @type {unknown} */
  #lastError

  /**
   * @param {Model} model
   * @param {Target} target
   */
  constructor(model, target) {
    this.#model = model
    this.#target = target
  }

  get isEmpty() {
    return this.#queue.length === 0
  }

  get isClosed() {
    return this.#phase === 'closed'
  }

  open() {
    this.#phase = 'open'
    this.#drain()
  }

  /** Sends what is queued if there is a node, and rejects everything else from now on. */
  close() {
    if (this.#phase !== 'open') this.#phase = 'closed'
    for (const run of this.#queue.splice(0)) run()
    this.#phase = 'closed'
  }

  /**
   * Sends an action that the store already shows, and reports its failure.
   * @param {Action} action
   * @param {(perform: Promise<unknown>) => void} [onStart]
   * @param {Folding} [folding]
   */
  send(action, onStart, folding) {
    const isStored = !this.isClosed && this.#target.isStoring()
    const sending = this.#perform(action, true, onStart, folding)
    sending.catch((error) => {
      // Changes that were folded together fail with the same error, and the first of them has
      // reported it.
      if (folding?.isFolded() && error === this.#lastError) return
      this.#lastError = error
      this.#target.failed(action, error, isStored)
    })
    return sending
  }

  /**
   * Sends the action that `loading` resolves with, if any, before all that are dispatched
   * meanwhile.
   * @param {Promise<Action | undefined>} loading
   */
  async sendFirst(loading) {
    this.#imports++
    try {
      const action = await loading
      return action && this.#perform(action, false)
    } finally {
      this.#imports--
      this.#drain()
    }
  }

  /**
   * @param {Action} action
   * @param {boolean} isShown Whether the store already shows the action. If not, the action is an
   *   import, and goes to the front of the queue.
   * @param {(perform: Promise<unknown>) => void} [onStart]
   * @param {Folding} [folding]
   * @returns {Promise<any>}
   */
  #perform(action, isShown, onStart, folding) {
    const encoded = action.type === CHANGE ? action : this.#model.encode(action)
    return new Promise((resolve, reject) => {
      this.#queue[isShown ? 'push' : 'unshift'](() => {
        // Reject from a timer. Otherwise a subscriber that dispatches again after each rollback
        // would freeze the page.
        if (this.isClosed)
          return void setTimeout(reject, 0, fail('CLOSED', 'the store is disconnected'))
        const perform = this.#target.start(encoded, isShown, folding)
        onStart?.(perform)
        resolve(perform)
      })
      this.#drain()
    })
  }

  #drain() {
    if (this.isClosed || (this.#phase === 'open' && this.#imports === 0))
      for (const run of this.#queue.splice(0)) run()
  }
}
