// The listeners of a document: the app's, and those of hooks, fields and attached stores.
import { call } from '../../common/errors.js'

/** @import { Timing } from '../../common/source.js' */

export class DocumentListeners {
  /** @type {Record<Timing, Set<() => void>>} */
  #byTiming = { first: new Set(), version: new Set(), write: new Set() }
  /** True if the listeners with the timing `version` have not been called for a staged write. */
  #isBehind = false
  #isPostponing = false
  /** How many calls the app's listeners are owed. */
  #postponed = 0
  /** True while the listeners run because of this page's own edit. */
  isEditing = false
  /**
   * Runs the listeners. A framework may replace it, to update all its hooks together.
   * @param {() => void} run
   */
  batch = (run) => run()

  /** @type {(listener: () => void, timing?: Timing) => void} */
  add(listener, timing = 'version') {
    this.#byTiming[timing].add(listener)
  }

  /** @param {() => void} listener */
  delete(listener) {
    for (const listeners of Object.values(this.#byTiming)) listeners.delete(listener)
  }

  /** @param {boolean} isEdit */
  callAll(isEdit) {
    this.#isBehind = false
    this.#call(['first', 'version', 'write'], isEdit)
  }

  callForStagedWrite() {
    this.#isBehind = true
    this.#call(['first', 'write'])
  }

  /** Calls the listeners that `callForStagedWrite` has skipped. */
  catchUp() {
    if (!this.#isBehind) return
    this.#isBehind = false
    this.#call(['version'])
  }

  /**
   * Runs `edit` without the app's listeners. Returns a function that calls them, if there are any.
   * @param {() => void} edit
   */
  postpone(edit) {
    const wasPostponing = this.#isPostponing
    this.#isPostponing = true
    try {
      edit()
    } finally {
      this.#isPostponing = wasPostponing
    }
    return this.#postponed > 0 ? this.callPostponed : undefined
  }

  callPostponed = () => {
    let count = this.#postponed
    this.#postponed = 0
    while (count-- > 0) this.#call(['write'])
  }

  /** @type {(timings: Timing[], isEdit?: boolean) => void} */
  #call(timings, isEdit = true) {
    const wasEditing = this.isEditing
    this.isEditing ||= isEdit
    call(this.batch, () => {
      for (const timing of timings) {
        const listeners = this.#byTiming[timing]
        if (listeners.size === 0) continue
        if (timing === 'write' && this.#isPostponing) this.#postponed++
        else for (const listener of [...listeners]) if (listeners.has(listener)) call(listener)
      }
    })
    this.isEditing = wasEditing
  }
}
