// Sharing by actions: the slices of Redux's `shared`, and Zustand's `keys`.
import { IMPORT, isContainer, pick } from '../data/values.js'
import { FirstValues } from './first-values.js'
import { reconcile } from './reconcile.js'

/** @import { Part } from '../data/parts.js' */
/** @import { Action, Slices } from '../data/values.js' */
/** @import { Model } from '../node/node-options.js' */
/** @import { Outbox } from './outbox.js' */

/**
 * How many values of a slice are compared again on each update, in case a reducer has mutated them.
 */
const RECHECKS = 10_000

export class SharedSlices {
  #model
  #outbox
  /**
   * The `cache` of reconcile.js for each slice.
   * @type {Record<string, WeakMap<object, unknown>>}
   */
  #cache = Object.create(null)
  first = new FirstValues((values) => {
    for (const [name, value] of Object.entries(values))
      this.#outbox.send({ type: IMPORT, payload: { [name]: value } })
  })

  /**
   * @param {Model} model
   * @param {Outbox} outbox
   */
  constructor(model, outbox) {
    this.#model = model
    this.#outbox = outbox
  }

  /**
   * What the store should show for a slice. Without a state, that is the initial value.
   * @type {(part: Part, shown: unknown, state: Slices | undefined, isOrdered: boolean) => unknown}
   */
  current({ name, scope }, shown, state, isOrdered) {
    const initial = this.#model.initial[name]
    const next = state ? this.first.choose(name, state, state[name]) : initial
    const isShareable = state && next === state[name] && scope.local.length === 0
    if (isShareable && this.#model.frozen?.offer(name, shown, next)) return next
    return reconcile(shown, next, scope, {
      cache: (this.#cache[name] ??= new WeakMap()),
      rechecks: RECHECKS,
      isOrdered,
      freezes: isContainer(initial) && Object.isFrozen(initial),
    })
  }

  /**
   * Sends an action that the store has reduced.
   * @type {(before: Slices, after: Slices, action: Action) => void}
   */
  edit(before, after, action) {
    if (!this.#outbox.isClosed)
      this.first.send(this.#model.keys.filter((key) => !Object.is(before[key], after[key])))
    // Remember the result before sending, because with a `provisional` listener the node reduces
    // the action at once.
    const forget = this.#model.reducer?.remember({ action, before, after })
    const sending = this.#outbox.send(action)
    if (forget) sending.then(forget, forget)
  }

  /**
   * Imports the slices that `loading` resolves with. Actions are queued until then, because a slice
   * that has changed can no longer be imported.
   * @param {Slices | Promise<Slices> | undefined} loading
   */
  async import(loading) {
    const toAction = async () => {
      const state = await loading
      const given = this.#model.keys.filter((key) => state?.[key] !== undefined)
      return given.length > 0 ? { type: IMPORT, payload: pick(state, given) } : undefined
    }
    const committed = await this.#outbox.sendFirst(toAction())
    return Object.keys(committed?.payload ?? {})
  }
}
