// Sharing by actions: the slices of Redux's `shared`, and Zustand's `keys`.
import { IMPORT, isContainer, pick } from '../data/values.js'
import { FirstValues } from '../replica/first-values.js'
import { reconcile } from '../replica/reconcile.js'

/** @import { Part } from '../data/parts.js' */
/** @import { Action, Slices } from '../data/values.js' */
/** @import { Replica } from '../replica/replica.js' */

/**
 * How many values of a slice are compared again on each update, in case a reducer has mutated them.
 */
const RECHECKS = 10_000

export class SharedSlices {
  #model
  #replica
  /**
   * The `cache` of reconcile.js for each slice.
   * @type {Record<string, WeakMap<object, unknown>>}
   */
  #cache = Object.create(null)
  first = new FirstValues((values) => {
    for (const [name, value] of Object.entries(values)) {
      const action = { type: IMPORT, payload: { [name]: value } }
      this.#replica.send(action, undefined, this.#model.encode(action))
    }
  })

  /** @param {Replica} replica */
  constructor(replica) {
    this.#model = replica.model
    this.#replica = replica
  }

  /**
   * What the store should show for a slice. Without a state, that is the initial value.
   * @type {(part: Part, shown: unknown, state?: Slices) => unknown}
   */
  reconcile({ name, scope }, shown, state) {
    const initial = this.#model.initial[name]
    const next = state ? this.first.choose(name, state, state[name]) : initial
    const isShareable = state && next === state[name] && scope.local.length === 0
    if (isShareable && this.#model.frozen?.offer(name, shown, next)) return next
    return reconcile(shown, next, scope, {
      cache: (this.#cache[name] ??= new WeakMap()),
      rechecks: RECHECKS,
      ignoresOrder: this.#replica.commits.length === 0,
      freezes: isContainer(initial) && Object.isFrozen(initial),
    })
  }

  /**
   * Sends an action that the store has reduced.
   * @type {(before: Slices, after: Slices, action: Action) => void}
   */
  share(before, after, action) {
    const [replica, model] = [this.#replica, this.#model]
    const encoded = model.encode(model.conceal?.(action, before, after) ?? action)
    const run = () => {
      if (!replica.closed)
        this.first.send(model.keys.filter((key) => !Object.is(before[key], after[key])))
      // Remember the result before sending, because with a `provisional` listener the node reduces
      // the action at once.
      const forget = model.reducer?.remember({ action, before, after })
      const sending = replica.send(action, undefined, encoded)
      if (forget) sending.then(forget, forget)
    }
    replica.queue.addTask({ run })
  }

  /**
   * Imports the slices that `loading` resolves with. Actions are queued until then, because a slice
   * that has changed can no longer be imported.
   * @param {Slices | Promise<Slices> | undefined} loading
   */
  async import(loading) {
    const [replica, model] = [this.#replica, this.#model]
    /** @type {any} */
    const committed = await new Promise((resolve, reject) => {
      const toTask = async () => {
        const state = await loading
        const given = model.keys.filter((key) => state?.[key] !== undefined)
        if (given.length === 0) return void resolve(undefined)
        const encoded = model.encode({ type: IMPORT, payload: pick(state, given) })
        return { run: () => resolve(replica.perform(encoded, false)) }
      }
      replica.queue.addFirst(toTask()).catch(reject)
    })
    return Object.keys(committed?.payload ?? {})
  }
}
