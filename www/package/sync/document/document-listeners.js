// The listeners of a document: the app's, and those of hooks, fields and attached stores.
import { call } from '../../common/errors.js'

/** @import { Timing } from '../../common/source.js' */

export class DocumentListeners {
  /** @type {Set<() => void>} */ #first = new Set()
  /** @type {Set<() => void>} */ #others = new Set()
  /**
   * Those of `#others` that have the timing `write`.
   * @type {Set<() => void>}
   */
  #ofEachWrite = new Set()
  /** True if the listeners with the timing `version` have not been called for a staged write. */
  #isBehind = false
  /** @type {(() => void)[] | undefined} */ #postponed
  /** True while the listeners run because of this page's own edit. */
  isEditing = false
  /**
   * Runs the listeners. A framework may replace it, to update all its hooks together.
   * @param {() => void} run
   */
  batch = (run) => run()

  /** @type {(listener: () => void, timing?: Timing) => void} */
  add(listener, timing = 'version') {
    if (timing === 'first') this.#first.add(listener)
    else this.#others.add(listener)
    if (timing === 'write') this.#ofEachWrite.add(listener)
  }

  /** @param {() => void} listener */
  delete(listener) {
    for (const set of [this.#first, this.#others, this.#ofEachWrite]) set.delete(listener)
  }

  /** @param {boolean} isEdit */
  callAll(isEdit) {
    this.#isBehind = false
    this.#callFirst()
    this.#call([...this.#others], isEdit)
  }

  callForStagedWrite() {
    this.#isBehind = true
    this.#callFirst()
    this.#call([...this.#ofEachWrite], true)
  }

  /** Calls the listeners that `callForStagedWrite` has skipped. */
  catchUp() {
    if (!this.#isBehind) return
    this.#isBehind = false
    const skipped = [...this.#others].filter((listener) => !this.#ofEachWrite.has(listener))
    this.#call(skipped, true)
  }

  /**
   * Runs `edit` with only the `first` listeners. Returns a function that calls the others, if any.
   * @param {() => void} edit
   */
  postpone(edit) {
    const outer = this.#postponed
    /** @type {(() => void)[]} */
    const calls = (this.#postponed = [])
    try {
      edit()
    } finally {
      this.#postponed = outer
    }
    return calls.length > 0 ? () => calls.forEach((run) => run()) : undefined
  }

  #callFirst() {
    for (const listener of this.#first) call(listener)
  }

  /** @type {(listeners: (() => void)[], isEdit: boolean) => void} */
  #call(listeners, isEdit) {
    if (listeners.length === 0) return
    if (this.#postponed) return void this.#postponed.push(() => this.#call(listeners, isEdit))
    const wasEditing = this.isEditing
    this.isEditing ||= isEdit
    call(this.batch, () => {
      for (const listener of listeners) if (this.#others.has(listener)) call(listener)
    })
    this.isEditing = wasEditing
  }
}
