// A cached result that depends on Vue's state and on other memos.
//
// Vue's `computed` does not fit. It refreshes nested ones from the bottom up, so an object that
// contains itself would read its own old result, and the cycle would go unnoticed.
import * as vue from 'vue'

/** @type {Memo | undefined} */
let running
/**
 * The memos that have lost a reader. Another may take them before the outermost one returns.
 * @type {Memo[]}
 */
const dropped = []

export class Memo {
  /** @type {any} */ #value
  #isStale = true
  /** @type {vue.ReactiveEffectRunner | undefined} */ #effect
  /** @type {Set<Memo>} */ #readers = new Set()
  /** @type {Memo[]} */ #sources = []
  #onStale

  /** @param {() => void} [onStale] */
  constructor(onStale) {
    this.#onStale = onStale
  }

  /** @type {<Value>(compute: () => Value) => Value} */
  get(compute) {
    if (running) {
      this.#readers.add(running)
      running.#sources.push(this)
    }
    if (!this.#isStale) return this.#value
    if (running) this.#run(compute)
    else {
      // The effects must outlive a component that is being set up.
      vue.effectScope(true).run(() => this.#run(compute))
      for (let memo; (memo = dropped.pop());) if (memo.#readers.size === 0) memo.#release()
    }
    return this.#value
  }

  get isStale() {
    return this.#isStale
  }

  /** Makes the next `get` compute everything again, and tells nobody. */
  expire() {
    if (this.#isStale) return
    this.#isStale = true
    for (const source of this.#sources) source.expire()
  }

  invalidate = () => {
    if (this.#isStale) return
    this.#isStale = true
    for (const reader of this.#readers) reader.invalidate()
    this.#onStale?.()
  }

  /** @param {() => unknown} compute */
  #run(compute) {
    this.#release()
    const outer = running
    running = this
    // Vue 3.5 calls `notify` during a write, and `scheduler` only after the app's synchronous watchers.
    const options = { scheduler: this.invalidate, notify: this.invalidate }
    try {
      this.#effect = vue.effect(() => (this.#value = compute()), options)
      this.#isStale = false
    } finally {
      running = outer
    }
  }

  #release() {
    this.#isStale = true
    if (this.#effect) vue.stop(this.#effect)
    this.#effect = this.#value = undefined
    for (const source of this.#sources.splice(0)) {
      source.#readers.delete(this)
      dropped.push(source)
    }
  }
}
