// The undo history of one text field. A browser forgets its own when a script changes the value, as
// every remote edit does.
import { newId } from './edits.js'
import { rangesOf } from './ranges.js'
import { MAX_ENTRIES, revert } from './revert.js'

/** @import { Replacement, Run } from './align.js' */
/** @import { Bookmarks } from './field-caret.js' */
/** @import { Entry } from './revert.js' */
/** @typedef {Bookmarks & { edits: Map<string, string> }} Step `edits` are as for `revert`. */

const MAX_STEPS = 200
/** Typing after a longer pause is a new step, in ms. */
const PAUSE = 1000
/** Consecutive inputs of one of these types make one step. */
const CONTINUES = /^(insertText|deleteContent|insertCompositionText)/

export class FieldUndo {
  /** @type {Entry[]} */
  #log = []
  /** @type {Step[]} */
  #done = []
  /** @type {Step[]} */
  #undone = []
  /**
   * The input that the next one may continue.
   * @type {{ type: string, caret: number, time: number } | undefined}
   */
  #last

  /** @param {Omit<Entry, 'id'>} entry */
  #add(entry) {
    const id = newId()
    if (this.#log.push({ ...entry, id }) > MAX_ENTRIES) this.#log.shift()
    return id
  }

  /**
   * Records the user's edit.
   * @param {Replacement & { id?: string, remove: string }} edit
   * @param {string} type Its `inputType`.
   * @param {Bookmarks} bookmarks
   */
  record({ id, at, end, remove, insert }, type, { before, after }) {
    const [last, time] = [this.#last, performance.now()]
    const isComposing = type === 'insertCompositionText'
    const continues =
      last?.type === type &&
      CONTINUES.test(type) &&
      (isComposing || (time - last.time < PAUSE && [at, end].includes(last.caret)))
    if (!continues && this.#done.push({ edits: new Map(), before }) > MAX_STEPS) this.#done.shift()
    this.#undone = []
    const step = this.#done[this.#done.length - 1]
    step.after = after
    step.edits.set(this.#add({ alias: id, ranges: [{ at, end, length: insert.length }] }), remove)
    this.#last = { type, caret: at + insert.length, time }
  }

  /** The next edit begins a new step. */
  interrupt() {
    this.#last = undefined
  }

  /**
   * Takes over a change that the user has not made.
   * @param {Run[]} runs
   */
  follow(runs) {
    const [ranges, last] = [rangesOf(runs), this.#last]
    this.#add({ ranges })
    for (const { at, end, length } of ranges)
      if (last && at < last.caret) last.caret = Math.max(last.caret - end, 0) + at + length
  }

  /**
   * Undoes or redoes the last step that still has an effect. Returns the selection to restore.
   * @param {boolean} isRedo
   * @param {string} text
   * @param {(replacement: Replacement) => string | undefined} perform Returns the id of its edit.
   */
  reverse(isRedo, text, perform) {
    const [from, to] = isRedo ? [this.#undone, this.#done] : [this.#done, this.#undone]
    this.interrupt()
    for (let step; (step = from.pop());) {
      let [alias, removed] = ['', '']
      const ranges = (revert(this.#log, text, step.edits) ?? []).map(({ at, remove, insert }) => {
        const end = at + remove.length
        alias = perform({ at, end, insert }) ?? ''
        removed += remove
        return { at, end, length: insert.length }
      })
      const id = this.#add({ alias, ranges, reverses: new Set(step.edits.keys()) })
      to.push({ ...step, edits: new Map([[id, removed]]) })
      if (ranges.length > 0) return { bookmark: isRedo ? step.after : step.before }
    }
    return undefined
  }
}
