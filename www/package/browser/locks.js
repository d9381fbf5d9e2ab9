// The locks of a cluster's nodes (Web Locks): who has a node's lock may run the node.
import { requestLock } from '../common/web-lock.js'

/** @import { Answers } from '../types/asks.js' */

export class Locks {
  #cluster
  #answer
  /**
   * How to give back the locks that this page has, by node.
   * @type {Map<string, () => void>}
   */
  #held = new Map()
  /**
   * The requests that wait, by node.
   * @type {Map<string, AbortController>}
   */
  #waiting = new Map()
  /**
   * Grows each time that the page lets go of everything: what is granted for an earlier one is
   * given back.
   */
  #generation = 0

  /**
   * @param {string} cluster
   * @param {(
   *   what: keyof Answers,
   *   generation: number,
   *   node: string,
   *   value?: unknown,
   * ) => void} answer
   */
  constructor(cluster, answer) {
    this.#cluster = cluster
    this.#answer = answer
  }

  /**
   * Asks for the lock of a node: `try` if it is free, `await` when it is, `steal` in any case.
   * @param {'try' | 'await' | 'steal'} how
   * @param {number} generation
   * @param {string} node
   * @param {number} maxDelay For `steal`, in ms: a later answer from the lock manager means that
   *   this page was frozen.
   */
  ask(how, generation, node, maxDelay) {
    this.#generation = generation
    if (how !== 'steal') return this.#request(how, generation, node)
    // A frozen page still gets its worker's timers, and sees all other pages as silent. It must not
    // steal from the live ones, so first wait for an answer from the lock manager, which a frozen
    // page does not get.
    const [asked, waiting] = [performance.now(), this.#waiting.get(node)]
    const steal = () => {
      const isWanted =
        generation === this.#generation &&
        waiting === this.#waiting.get(node) &&
        !this.#held.has(node)
      if (isWanted && performance.now() < asked + maxDelay) this.#request(how, generation, node)
    }
    navigator.locks.query().then(steal, steal)
  }

  /**
   * @param {'try' | 'await' | 'steal'} how
   * @param {number} generation
   * @param {string} node
   */
  #request(how, generation, node) {
    this.#waiting.get(node)?.abort()
    const controller = new AbortController()
    /** @type {LockOptions} */
    const options = {}
    // Only a request that waits can be aborted. Stealing a lock, or trying it once, is decided at
    // once.
    if (how === 'try') options.ifAvailable = true
    else if (how === 'steal') options.steal = true
    else {
      options.signal = controller.signal
      this.#waiting.set(node, controller)
    }
    /** @type {(() => void) | undefined} */
    let mine
    /** @type {(lock: Lock | null) => Promise<void> | undefined} */
    const granted = (lock) => {
      if (this.#waiting.get(node) === controller) this.#waiting.delete(node)
      if (generation !== this.#generation || controller.signal.aborted) return undefined
      this.#answer('lock', generation, node, lock !== null)
      if (lock === null) return undefined
      return new Promise((release) => {
        mine = release
        this.#held.set(node, release)
      })
    }
    requestLock(`${this.#cluster}:${node}`, options, granted).catch((error) => {
      if (mine !== undefined && this.#held.get(node) === mine) {
        // Another tab has stolen the lock.
        this.#held.delete(node)
        this.#answer('lost', generation, node)
      } else if (error?.name !== 'AbortError' && generation === this.#generation) {
        this.#answer(
          'failed',
          generation,
          node,
          `${error?.name}: the browser denies Web Locks to this page`,
        )
      }
    })
  }

  /**
   * Lets go of a node's lock, or stops waiting for it.
   * @param {string} node
   */
  release(node) {
    this.#waiting.get(node)?.abort()
    this.#waiting.delete(node)
    const release = this.#held.get(node)
    this.#held.delete(node)
    release?.()
  }

  /**
   * Lets go of everything.
   * @param {number} generation
   */
  releaseAll(generation) {
    this.#generation = generation
    for (const node of [...this.#waiting.keys(), ...this.#held.keys()]) this.release(node)
  }
}
