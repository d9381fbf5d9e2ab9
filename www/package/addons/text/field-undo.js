// The undo history of one text field. A browser forgets its own when a script changes the value, as
// every remote edit does.
//
// Each piece of the text, also a deleted one, names the user's steps that have added and removed
// it. Undoing a step only changes which pieces are visible, so it cannot touch what others have
// written.
import { align } from './align.js'

/** @import { Replacement } from './align.js' */
/** @import { Bookmarks } from './field-caret.js' */
/** @typedef {Bookmarks & { isUndone: boolean }} Step */
/** @typedef {{ text: string, added?: Step, removed?: Step }} Piece */

const MAX_STEPS = 200
/** Typing after a longer pause is a new step, in ms. */
const PAUSE = 1000
/** Consecutive inputs of one of these types make one step. */
const CONTINUES = /^(insertText|deleteContent|insertCompositionText)/

/** @param {Piece} piece */
const isVisible = ({ added, removed }) => !added?.isUndone && (!removed || removed.isUndone)

export class FieldUndo {
  /** @type {Piece[]} */
  #pieces
  /** @type {Step[]} */
  #done = []
  /** @type {Step[]} */
  #undone = []
  /**
   * The input that the next one may continue.
   * @type {{ type: string, caret: number, time: number } | undefined}
   */
  #last

  /** @param {string} text */
  constructor(text) {
    this.#pieces = [{ text }]
  }

  /**
   * Records the user's edit.
   * @param {Replacement} edit
   * @param {string} type Its `inputType`.
   * @param {Bookmarks} bookmarks
   */
  record(edit, type, { before, after }) {
    const [last, time] = [this.#last, performance.now()]
    const isComposing = type === 'insertCompositionText'
    const continues =
      last?.type === type &&
      CONTINUES.test(type) &&
      (isComposing || (time - last.time < PAUSE && [edit.at, edit.end].includes(last.caret)))
    if (!continues) this.#done.push({ isUndone: false, before })
    this.#forget([
      ...this.#undone.splice(0),
      ...this.#done.splice(0, this.#done.length - MAX_STEPS),
    ])
    const step = this.#done[this.#done.length - 1]
    step.after = after
    this.#replace(edit, step)
    this.#last = { type, caret: edit.at + edit.insert.length, time }
  }

  /** The next edit begins a new step. */
  interrupt() {
    this.#last = undefined
  }

  /**
   * Takes over a change that the user has not made.
   * @param {string} from
   * @param {string} to
   */
  follow(from, to) {
    let at = 0
    for (const { length, side } of align(from, to)) {
      if (side === 'from') this.#replace({ at, end: at + length, insert: '' })
      if (side === 'to') this.#replace({ at, end: at, insert: to.slice(at, at + length) })
      if (side !== 'both' && this.#last && at < this.#last.caret)
        this.#last.caret += side === 'to' ? length : -length
      if (side !== 'from') at += length
    }
  }

  /**
   * Undoes or redoes the last step that still has an effect. Returns its replacements, each in the
   * result of the one before, and the selection to restore.
   * @param {boolean} isRedo
   */
  reverse(isRedo) {
    const [from, to] = isRedo ? [this.#undone, this.#done] : [this.#done, this.#undone]
    this.interrupt()
    for (let step; (step = from.pop());) {
      to.push(step)
      const replacements = this.#toggle(step)
      if (replacements.length > 0)
        return { replacements, bookmark: isRedo ? step.after : step.before }
    }
    return undefined
  }

  /** @param {Step} step */
  #toggle(step) {
    const wasVisible = this.#pieces.map(isVisible)
    step.isUndone = !step.isUndone
    /** @type {Replacement[]} */
    const replacements = []
    let at = 0
    for (const [index, piece] of this.#pieces.entries()) {
      if (isVisible(piece) !== wasVisible[index]) {
        let last = replacements.at(-1)
        if (!last || last.at + last.insert.length !== at)
          replacements.push((last = { at, end: at, insert: '' }))
        if (wasVisible[index]) last.end += piece.text.length
        else last.insert += piece.text
      }
      if (isVisible(piece)) at += piece.text.length
    }
    return replacements
  }

  /**
   * Without a `step`, what is removed is gone for good.
   * @param {Replacement} replacement
   * @param {Step} [step]
   */
  #replace({ at, end, insert }, step) {
    /** @type {Piece[]} */
    const pieces = []
    let [position, isInserted] = [0, false]
    for (const piece of this.#pieces) {
      if (!isVisible(piece)) {
        pieces.push(piece)
        continue
      }
      const [start, stop] = [at, end].map((offset) => Math.max(0, offset - position))
      pieces.push({ ...piece, text: piece.text.slice(0, start) })
      if (!isInserted && start <= piece.text.length)
        isInserted = pieces.push({ text: insert, added: step }) > 0
      if (step) pieces.push({ ...piece, text: piece.text.slice(start, stop), removed: step })
      pieces.push({ ...piece, text: piece.text.slice(stop) })
      position += piece.text.length
    }
    this.#setPieces(isInserted ? pieces : [...pieces, { text: insert, added: step }])
  }

  /**
   * Makes the present effect of these steps final.
   * @param {Step[]} steps
   */
  #forget(steps) {
    if (steps.length === 0) return
    /** @type {Set<Step | undefined>} */
    const gone = new Set(steps)
    /** @param {Piece} piece */
    const isLost = ({ added, removed }) =>
      (gone.has(added) && added?.isUndone) || (gone.has(removed) && !removed?.isUndone)
    /** @param {Step | undefined} step */
    const keep = (step) => (gone.has(step) ? undefined : step)
    this.#setPieces(
      this.#pieces
        .filter((piece) => !isLost(piece))
        .map(({ text, added, removed }) => ({ text, added: keep(added), removed: keep(removed) })),
    )
  }

  /**
   * Joins neighbors with the same steps, so that their number does not grow with the text.
   * @param {Piece[]} pieces
   */
  #setPieces(pieces) {
    this.#pieces = []
    for (const piece of pieces.filter(({ text }) => text !== '')) {
      const last = this.#pieces.at(-1)
      if (last && last.added === piece.added && last.removed === piece.removed)
        last.text += piece.text
      else this.#pieces.push(piece)
    }
  }
}
