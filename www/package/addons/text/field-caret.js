// Where undo and redo leave the selection. As in a plain field, an undo restores the one from
// before the user's input, and a redo the one from after it.
import { match, stepIn } from './edits.js'

/** @import { EditStep } from './edits.js' */
/** @import { Selected } from './field-place.js' */
/**
 * @typedef {{ ends: EditStep[], direction: Selected['direction'] }} Bookmark A selection with the
 *   text around its ends, by which it is found again after other people's edits.
 */
/** @typedef {{ before?: Bookmark, after?: Bookmark }} Bookmarks Those of one input, or several. */

/** How many edits keep their bookmarks. */
const MAX_EDITS = 5000

/** @type {(text: string, selected?: Selected) => Bookmark | undefined} */
export const bookmark = (text, selected) => {
  if (!selected || selected.start === null) return undefined
  const { start, end, direction } = selected
  const offsets = new Set([start, end ?? start])
  return { ends: [...offsets].map((at) => stepIn(text, at, at, '')), direction }
}

/** @type {(text: string, bookmark: Bookmark) => Selected} */
export const findBookmark = (text, { ends, direction }) => {
  const [start, end = start] = ends.map((step) => match(text, step)[0])
  return { start, end: Math.max(start, end), direction }
}

/**
 * Notices when an app's undo history reverses a field's edit. The app may call `undo()` without the
 * field, so only the text shows this: edit `id` is undone by `id.1`, redone by `id.2`, and so on.
 */
export class Reversals {
  /** @type {Map<string, Bookmarks & { count: number }>} */
  #edits = new Map()

  /**
   * Records an edit, or a later input that was combined with it.
   * @param {string} id
   * @param {Bookmarks} bookmarks
   */
  record(id, { before, after }) {
    this.#edits.set(id, { before, count: 0, ...this.#edits.get(id), after })
    const [oldest] = this.#edits.keys()
    if (this.#edits.size > MAX_EDITS) this.#edits.delete(oldest)
  }

  /**
   * Returns the selection to restore if these edits of the text include a new undo or redo.
   * @param {string[]} ids
   */
  take(ids) {
    let last
    for (const id of ids) {
      const [root, count] = id.split('.')
      const edit = this.#edits.get(root)
      if (!edit || !(+count > edit.count)) continue
      edit.count = +count
      last = edit.count % 2 ? edit.before : edit.after
    }
    return last
  }
}
