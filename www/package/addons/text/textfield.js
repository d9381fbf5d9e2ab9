// Binds an <input> or <textarea> to a shared text.
//
// The rule: only the user's input is an edit. Whatever else changes the field's value is undone,
// before the next input at the latest.
import { maxActionBytes } from '../../common/limits.js'
import { combineEdits, diff, editOf, match, stepIn, withBase } from './edits.js'
import { Reversals, bookmark, findBookmark } from './fieldcaret.js'
import { listen } from './fieldevents.js'
import { placeOf, selectionOf, setPlace } from './fieldplace.js'
import { scrollToKeep, scrollToShow } from './fieldscroll.js'
import { FieldUndo } from './fieldundo.js'
import { revise, splice, withHistory } from './spans.js'

/** @import { TextEdit, TextFieldOptions } from '../../types/text.js' */
/** @import { Replacement } from './align.js' */
/** @import { Bookmark } from './fieldcaret.js' */
/** @import { Field } from './fieldevents.js' */
/** @import { Place } from './fieldplace.js' */
/** @import { View } from './spans.js' */
/** @typedef {TextFieldOptions<any, any, any>} Options */

/** @type {View} */
const NO_VIEW = { revision: 0, seen: [] }

/**
 * What a field shows. It outlives a binding, because frameworks bind again on every render, also
 * during a composition.
 */
class BoundField {
  #field
  /** @type {Options} */
  #options
  /** The shared text as the field shows it, and what that is made of. */
  #text
  #view = NO_VIEW
  /** The field's value and the user's place when they were last known to be right. */
  #value
  /** @type {Place | undefined} */
  #place
  /**
   * The history without the option `undo`.
   * @type {FieldUndo | undefined}
   */
  #history
  #reversals = new Reversals()
  #isComposing = false
  #isPerforming = false
  #unbind = () => {}

  /**
   * @param {Field} field
   * @param {Options} options
   */
  constructor(field, options) {
    this.#field = field
    this.#options = options
    this.#text = this.#value = field.value
  }

  /**
   * Returns a function that unbinds.
   * @param {Options} options
   */
  bind(options) {
    /** @param {Options} options */
    const identify = ({ method, args = [] }) => JSON.stringify([method, args])
    const isSameText =
      options.node === this.#options.node && identify(options) === identify(this.#options)
    if (!isSameText || options.undo) this.#history = undefined
    this.#unbind()
    this.#options = options
    const controller = new AbortController()
    listen(
      this.#field,
      {
        input: (type) => this.#input(type),
        compose: (isComposing) => this.#compose(isComposing),
        remember: () => this.#remember(),
        repair: () => this.#repair(),
        reverse: (isRedo) => this.#reverse(isRedo),
      },
      controller.signal,
    )
    const stop = options.node.on('provisional', () => this.#render())
    this.#render()
    if (!options.undo) this.#history ??= new FieldUndo(this.#text)
    return (this.#unbind = () => {
      controller.abort()
      stop()
    })
  }

  /**
   * Fields drop these characters, which would shift every later offset.
   * @param {string} text
   */
  #display(text) {
    return text.replace(this.#field.tagName === 'INPUT' ? /[\r\n]/g : /\r/g, ' ')
  }

  /**
   * Shows the text. Without a `place`, the caret is at the end.
   * @param {Place} [place]
   */
  #write(place) {
    const field = this.#field
    field.value = this.#display(this.#text)
    this.#value = field.value
    this.#place = place
    if (place) setPlace(field, place)
  }

  /**
   * Shows the text after an undo or redo, with the selection that belongs to it in view.
   * @param {Bookmark | undefined} saved
   */
  #writeReversed(saved) {
    const place = { ...placeOf(this.#field), ...(saved && findBookmark(this.#text, saved)) }
    this.#write(place)
    this.#write({ ...place, ...scrollToShow(this.#field, place.start ?? 0) })
  }

  #remember() {
    if (this.#field.value === this.#value) this.#place = placeOf(this.#field)
  }

  #repair() {
    if (!this.#isComposing && this.#field.value !== this.#value) this.#write(this.#place)
  }

  /** @param {unknown} state */
  #editsIn(state) {
    return withHistory(this.#options.select(state) ?? '').edits
  }

  #render() {
    // Setting the value would cancel the input method's composition.
    if (this.#isComposing || this.#isPerforming) return
    const { node, select } = this.#options
    const shared = select(node.getProvisionalState()) ?? ''
    const { text, revision, edits } = withHistory(shared)
    const old = this.#text
    const reversed = this.#reversals.take(edits)
    if (text !== old) {
      this.#repair()
      /** @param {number | null} at */
      const follow = (at) => {
        const step = at !== null && stepIn(old, at, at, '')
        return step
          ? (splice(revise(shared, ''), { ...this.#view, ...step })?.[1] ?? match(text, step)[0])
          : null
      }
      const place = this.#view === NO_VIEW ? undefined : placeOf(this.#field)
      this.#history?.follow(old, text)
      this.#text = text
      if (reversed) this.#writeReversed(reversed)
      else if (!place) this.#write()
      else {
        const scroll = scrollToKeep(this.#field, this.#display(text))
        this.#write({ ...place, ...scroll, start: follow(place.start), end: follow(place.end) })
      }
    }
    // The revision numbers of pending edits can still change, so they are named by id.
    const seen = edits.slice(edits.indexOf(this.#editsIn(node.getState()).at(-1) ?? '') + 1)
    this.#view = { revision: revision - seen.length, seen }
  }

  /** @param {string} type */
  #input(type) {
    const field = this.#field
    const { at, remove, insert } = diff(
      this.#display(this.#text),
      field.value,
      field.selectionEnd ?? undefined,
    )
    this.#value = field.value
    if (!remove && !insert) return
    const replacement = { at, end: at + remove.length, insert }
    const before = bookmark(this.#text, this.#place)
    // Reading the scroll position would force a layout on every key.
    this.#place = { top: 0, left: 0, ...this.#place, ...selectionOf(field) }
    const id = this.#perform(replacement)
    const bookmarks = { before, after: bookmark(this.#text, this.#place) }
    if (this.#history) this.#history.record(replacement, type, bookmarks)
    else this.#reversals.record(id, bookmarks)
    this.#render()
  }

  /** @param {boolean} isComposing */
  #compose(isComposing) {
    const wasComposing = this.#isComposing
    this.#repair()
    this.#isComposing = isComposing
    // Some browsers send the last `input` event after `compositionend`.
    if (wasComposing && !isComposing) this.#input('insertCompositionText')
    this.#history?.interrupt()
    this.#render()
  }

  /** @param {boolean} isRedo */
  #reverse(isRedo) {
    const { undo, onError = console.warn } = this.#options
    if (undo) return void (isRedo ? undo.redo() : undo.undo()).catch(onError)
    const step = this.#history?.reverse(isRedo)
    if (!step) return
    for (const replacement of step.replacements) this.#perform(replacement)
    this.#writeReversed(step.bookmark)
    this.#render()
  }

  /**
   * Sends a replacement in the text that the field shows. Returns the id of the edit that has it.
   * @param {Replacement} replacement
   */
  #perform({ at, end, insert }) {
    const { node, method, args = [], undo = node, onError = console.warn } = this.#options
    const [text, view] = [this.#text, this.#view]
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
    const edit = complete(editOf({ ...stepIn(text, at, end, insert), view }))
    /** @type {TextEdit | undefined} */
    let earlier
    this.#isPerforming = true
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
    this.#isPerforming = false
    this.#text = next
    this.#view = { ...view, seen: earlier ? view.seen : [...view.seen, edit.id] }
    return (earlier ?? edit).id
  }
}

/** @type {WeakMap<Field, BoundField>} */
const fields = new WeakMap()

/** @type {(field: Field, options: Options) => () => void} */
export const bindText = (field, options) => {
  const bound = fields.get(field) ?? new BoundField(field, options)
  fields.set(field, bound)
  return bound.bind(options)
}

/** @type {(options: Options) => (field: unknown) => void} */
export const textRef = (options) => {
  /** @type {(() => void) | undefined} */
  let unbind
  return (field) => {
    unbind?.()
    unbind = field ? bindText(/** @type {Field} */ (field), options) : undefined
  }
}
