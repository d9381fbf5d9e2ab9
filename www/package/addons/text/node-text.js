// A field's source for a `SharedText` in the state of a node, which the app's method edits.
import { maxActionBytes } from '../../common/limits.js'
import { combineEdits, editOf, stepIn, withBase } from './edits.js'
import { withHistory } from './spans.js'

/** @import { TextEdit, TextFieldOptions } from '../../types/text.js' */
/** @import { TextSource } from './text-field.js' */
/** @typedef {TextFieldOptions<any, any, any>} Options */

/** @param {Options} options */
const identify = ({ method, args = [] }) => JSON.stringify([method, args])

/** @implements {TextSource} */
export class NodeText {
  #options

  /** @param {Options} options */
  constructor(options) {
    this.#options = options
  }

  get undo() {
    return this.#options.undo
  }

  get onError() {
    return this.#options.onError
  }

  group() {
    return this.undo?.group?.()
  }

  /** @type {(previous: TextSource) => boolean} */
  continues(previous) {
    if (!(previous instanceof NodeText)) return false
    const [a, b] = [previous.#options, this.#options]
    return a.node === b.node && identify(a) === identify(b)
  }

  /** @param {() => void} callback */
  subscribe(callback) {
    return this.#options.node.on('provisional', callback)
  }

  /** @param {unknown} state */
  #editsIn(state) {
    return withHistory(this.#options.select(state) ?? '').edits
  }

  read() {
    const { node, select } = this.#options
    const shared = select(node.getProvisionalState()) ?? ''
    const { text, revision, edits } = withHistory(shared)
    // The revision numbers of pending edits can still change, so they are named by id.
    const seen = edits.slice(edits.indexOf(this.#editsIn(node.getState()).at(-1) ?? '') + 1)
    return { shared, text, edits, baseline: { revision: revision - seen.length, seen } }
  }

  /** @type {TextSource['replace']} */
  replace({ at, end, insert }, text, baseline) {
    const { node, method, args = [], undo = node, onError = console.warn } = this.#options
    const next = text.slice(0, at) + insert + text.slice(end)
    // Offline, others may edit more than the history keeps. A character takes up to three bytes.
    const needsBase = !node.status().connected && 3 * text.length < maxActionBytes(node) / 2
    /** @param {TextEdit} edit */
    const complete = (edit) => (needsBase ? withBase(edit, next) : edit)
    /** @type {(edit: TextEdit, combine?: (earlier: any[]) => unknown[] | null) => unknown} */
    const perform = (edit, combine) =>
      undo
        .perform(method, [...args, edit], {
          optimistic: true,
          latest: JSON.stringify(args),
          combine,
        })
        .catch(onError)
    const edit = complete(editOf({ ...stepIn(text, at, end, insert), view: baseline }))
    /** @type {TextEdit | undefined} */
    let earlier
    perform(edit, (list) => {
      const combined = combineEdits(list.at(-1), edit)
      if (combined) earlier = list.at(-1)
      return combined && [...args, complete(combined)]
    })
    // The method rejects the combination. Only the new edit should fail, and not all typing that is
    // still unsent.
    if (earlier && !this.#editsIn(node.getProvisionalState()).includes(earlier.id)) {
      perform(earlier)
      perform(edit, () => null)
    }
    return (earlier ?? edit).id
  }
}
