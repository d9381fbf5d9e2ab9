// A part that nobody has written shows the page's own value. That value is sent before the page's
// first edit of the part, and the node ignores it if another page has sent a value first. So
// loading never overwrites shared data.
import { META } from '../data/values.js'

/** @import { Slices } from '../data/values.js' */

export class FirstValues {
  #send
  /**
   * What the parts show while nobody has written them.
   * @type {Map<string, unknown>}
   */
  own = new Map()
  /**
   * The loaded parts whose value is sent as soon as the cluster turns out to have none.
   * @type {Set<string>}
   */
  #loaded = new Set()
  /**
   * The parts that had a value at the last comparison, or whose first value this page has sent
   * since.
   * @type {Set<string>}
   */
  #written = new Set()

  /** @param {(values: Slices) => void} send */
  constructor(send) {
    this.#send = send
  }

  /** @param {string} name */
  isWritten(name) {
    return this.#written.has(name)
  }

  /**
   * What the store should show for a part that has `value` in the node's state.
   * @type {(name: string, state: Slices, value: unknown) => unknown}
   */
  choose(name, state, value) {
    const isWritten = !state[META]?.unused.includes(name)
    this.#written[isWritten ? 'add' : 'delete'](name)
    return !isWritten && this.own.has(name) ? this.own.get(name) : value
  }

  /**
   * @param {string} name
   * @param {unknown} value What the app has loaded.
   * @param {boolean} fills Whether the value is sent without waiting for an edit.
   */
  load(name, value, fills) {
    this.own.set(name, value)
    if (fills) this.#loaded.add(name)
  }

  /**
   * Sends what the app has loaded.
   * @param {boolean} isClosed The connection is closed. Then even the values of written parts are
   *   sent, so that the app gets a rejection for them.
   */
  sendLoaded(isClosed) {
    if (isClosed) for (const name of this.#loaded) this.#written.delete(name)
    const names = [...this.#loaded]
    this.#loaded.clear()
    this.send(names)
  }

  /**
   * Sends the page's own values of those parts that may have none in the cluster.
   * @param {string[]} names
   */
  send(names) {
    const first = names.filter((name) => this.own.has(name) && !this.#written.has(name))
    for (const name of first) this.#written.add(name)
    if (first.length > 0)
      this.#send(Object.fromEntries(first.map((name) => [name, this.own.get(name)])))
  }
}
