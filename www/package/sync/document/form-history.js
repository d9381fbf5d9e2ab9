// What one form has written to the document: the value that it opened with, and all of its saves
// that were not rolled back. Its next save is the difference from that.
import { isSame } from '../data/same.js'
import { mergeForm } from './form-values.js'

/** @import { Found } from '../data/app-path.js' */
/** @import { Step } from '../data/paths.js' */
/** @import { Scope } from '../data/scope.js' */
/** @typedef {{ from: unknown, to: unknown, scope: Scope, isApplied?: boolean }} Save */

/** @type {(value: unknown, save: Save) => unknown} */
const afterSave = (value, save) => {
  if (save.isApplied === false) return value
  return isSame(value, save.from) ? save.to : mergeForm(save, { value }, save.scope).value
}

export class FormHistory {
  /** The form's value before the saves in `#pending`. */
  #settled
  /**
   * The saves from the oldest one that may still be rolled back.
   * @type {Save[]}
   */
  #pending = []
  /** @type {unknown} */ #written
  /**
   * What the document had at the path when it was last checked.
   * @type {Found | undefined}
   */
  found
  /** @type {import('../merge/three-way.js').MergedTexts} */
  texts = new Map()

  /**
   * @param {Step[]} path
   * @param {unknown} from
   */
  constructor(path, from) {
    this.path = path
    this.from = this.#settled = from
  }

  get written() {
    return (this.#written ??= this.#pending.reduce(afterSave, this.#settled))
  }

  /**
   * Records a save, and returns a function that takes its outcome.
   * @type {(to: unknown, scope: Scope) => (isApplied: boolean) => void}
   */
  add(to, scope) {
    /** @type {Save} */
    const save = { from: this.written, to, scope }
    this.#pending.push(save)
    this.#written = to
    return (isApplied) => {
      save.isApplied = isApplied
      if (!isApplied) this.#written = undefined
      while (this.#pending[0]?.isApplied !== undefined)
        this.#settled = afterSave(this.#settled, this.#pending.splice(0, 1)[0])
    }
  }
}
