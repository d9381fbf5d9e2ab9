// Binds an <input> or <textarea> to a shared text.
//
// The rule: only the user's input is an edit. Whatever else changes the field's value is undone,
// before the next input at the latest. An input is either stored, or refused at once.
import { isProduction } from '../../common/development.js'
import { badArgument } from '../../common/options.js'
import { diff, match, stepIn } from './edits.js'
import { Reversals, bookmark, findBookmark } from './field-caret.js'
import { display, toFieldOffset, toTextOffset } from './field-display.js'
import { listen, wasTypedInto } from './field-events.js'
import { bindings, watchFocus } from './field-focus.js'
import { placeOf, revertFocusScroll, selectionOf, setPlace } from './field-place.js'
import { scrollToKeep, scrollToShow } from './field-scroll.js'
import { FieldUndo } from './field-undo.js'
import { runsFrom } from './ranges.js'
import { revise, splice, withHistory } from './spans.js'

/** @import { SharedText } from '../../types/text.js' */
/** @import { Replacement } from './align.js' */
/** @import { Bookmark } from './field-caret.js' */
/** @import { Field } from './field-events.js' */
/** @import { Location } from './field-focus.js' */
/** @import { Place } from './field-place.js' */
/** @import { Baseline } from './spans.js' */
/** @typedef {{ shared: SharedText, text: string, edits: string[], baseline: Baseline }} Snapshot */
/**
 * @typedef {object} TextSource Where a field reads its text and sends its edits.
 * @property {() => Snapshot} read
 * @property {(callback: () => void) => () => void} subscribe
 * @property {boolean} [isReadOnly] The room would reject every edit.
 * @property {(replacement: Replacement, text: string, baseline: Baseline) => string | undefined} replace
 *   Sends a replacement in the text that the field shows. Returns the id of the edit that has it,
 *   or nothing if the text's item is missing.
 * @property {() => (() => void) | undefined} group Starts a step of `undo`, and returns a function
 *   that ends it.
 * @property {(previous: TextSource) => boolean} continues Takes over from the field's previous
 *   source, if that has the same text.
 * @property {{ undo(): Promise<unknown>, redo(): Promise<unknown> }} [undo]
 * @property {(error: any) => void} [onError]
 * @property {Location} [location]
 */

/** @type {Baseline} */
const NO_BASELINE = { revision: 0, seen: [] }

/**
 * What a field shows. It outlives a binding, because frameworks bind again on every render, also
 * during a composition.
 */
class BoundField {
  #field
  #source
  /** The shared text as the field shows it, and what that is made of. */
  #text
  #baseline = NO_BASELINE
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
  /**
   * Set while an input method composes. All its edits are one undo step, however long it takes.
   * @type {{ endStep?: () => void } | undefined}
   */
  #composition
  #isPerforming = false
  #unbind = () => {}

  /**
   * @param {Field} field
   * @param {TextSource} source
   */
  constructor(field, source) {
    this.#field = field
    this.#source = source
    this.#text = this.#value = field.value
    if (!('location' in source)) return
    // A new field with `autofocus` may replace one whose card has moved, so that is checked first.
    const watchSoon = () => queueMicrotask(() => watchFocus(this))
    field.addEventListener('focus', watchSoon)
    if (this.#hasFocus) watchSoon()
  }

  get field() {
    return this.#field
  }

  get #hasFocus() {
    const root = /** @type {Document | undefined} */ (this.#field.getRootNode?.())
    return root?.activeElement === this.#field
  }

  locate() {
    return this.#source.location
  }

  /**
   * Returns a function that unbinds.
   * @param {TextSource} source
   */
  bind(source) {
    if (!source.continues(this.#source) || source.undo) this.#history = undefined
    this.#unbind()
    this.#source = source
    const controller = new AbortController()
    listen(
      this.#field,
      {
        isReadOnly: () => Boolean(source.isReadOnly),
        input: (type) => this.#input(type),
        compose: (isComposing) => this.#compose(isComposing),
        remember: () => this.#remember(),
        repair: () => this.#repair(),
        reverse: (isRedo) => this.#reverse(isRedo),
      },
      controller.signal,
    )
    const stop = source.subscribe(() => {
      // The framework may now move the field, before a pending `selectionchange` or `scroll` event.
      if (bindings.has(this) && !this.#isPerforming && this.#hasFocus) this.#remember()
      // A field that leaves the page may get neither `compositionend` nor `blur`.
      if (this.#field.isConnected === false) this.#endComposition()
      this.#render()
    })
    const hasEarlyInput = this.#baseline === NO_BASELINE && this.#rewindEarlyInput()
    if (!hasEarlyInput) this.#render()
    if (!source.undo) this.#history ??= new FieldUndo()
    if (hasEarlyInput) this.#input('')
    if ('location' in source) bindings.add(this)
    return (this.#unbind = () => {
      if (this.#source === source) bindings.delete(this)
      controller.abort()
      stop()
      // A framework that renders has bound the field again by then.
      queueMicrotask(() => this.#source === source && this.#endComposition())
    })
  }

  /**
   * Users type into a server's HTML before its scripts arrive. If the HTML has the current text,
   * starts from that text and returns `true`, so that the field's value can be read as an input.
   */
  #rewindEarlyInput() {
    if (!wasTypedInto(this.#field)) return false
    const { text, baseline } = this.#source.read()
    if (display(this.#field, text) !== this.#field.defaultValue) return false
    this.#text = text
    this.#baseline = baseline
    this.#value = this.#shown
    return true
  }

  /** @param {BoundField} old This field, or the one that it replaces. */
  takeFocus(old) {
    // A field that has left the page has lost its scroll position and its composition.
    const place = { top: 0, left: 0, ...(old.#place ?? selectionOf(old.#field)) }
    old.#endComposition()
    this.#text = old.#text
    this.#baseline = old.#baseline
    this.#history = old.#history
    this.#reversals = old.#reversals
    const wasFocused = this.#hasFocus
    this.#field.focus({ preventScroll: true })
    this.#write(place)
    this.#render()
    if (wasFocused) revertFocusScroll(this.#field)
    // An inactive window emits no `focus` event.
    watchFocus(this)
  }

  /** The value that the field has while it shows the text. */
  get #shown() {
    return display(this.#field, this.#text)
  }

  /**
   * Shows the text. Without a `place`, the caret is at the end.
   * @param {Place} [place]
   */
  #write(place) {
    const field = this.#field
    field.value = this.#shown
    this.#value = field.value
    this.#place = place
    if (place) setPlace(field, place)
  }

  /**
   * Shows the text after an undo or redo, with the selection that belongs to it in view.
   * @param {Bookmark | undefined} saved
   */
  #writeReversed(saved) {
    const place = { ...placeOf(this.#field), ...(saved && findBookmark(this.#shown, saved)) }
    this.#write(place)
    this.#write({ ...place, ...scrollToShow(this.#field, place.start ?? 0) })
  }

  #remember() {
    if (this.#field.value === this.#value) this.#place = placeOf(this.#field)
  }

  #repair() {
    if (!this.#composition && this.#field.value !== this.#value) this.#write(this.#place)
  }

  #render() {
    // Setting the value would cancel the input method's composition.
    if (this.#composition || this.#isPerforming) return
    const { shared, text, edits, baseline } = this.#source.read()
    if (baseline === this.#baseline && text === this.#text) return
    const old = this.#text
    const reversed = this.#reversals.take(edits)
    if (text !== old) {
      this.#repair()
      /** @param {number | null} offset */
      const follow = (offset) => {
        if (offset === null) return null
        const at = toTextOffset(old, offset)
        const step = stepIn(old, at, at, '')
        const exact = splice(revise(shared, ''), { ...this.#baseline, ...step })?.[1]
        return toFieldOffset(text, exact ?? match(text, step)[0])
      }
      const place = this.#baseline === NO_BASELINE ? undefined : placeOf(this.#field)
      this.#history?.follow(runsFrom(withHistory(shared), this.#baseline, old))
      this.#text = text
      if (reversed) this.#writeReversed(reversed)
      else if (!place) this.#write()
      else {
        const scroll = scrollToKeep(this.#field, this.#shown)
        this.#write({ ...place, ...scroll, start: follow(place.start), end: follow(place.end) })
      }
    }
    this.#baseline = baseline
  }

  /** @param {string} type */
  #input(type) {
    const [field, shown] = [this.#field, this.#shown]
    const { at, remove, insert } = diff(shown, field.value, field.selectionEnd ?? undefined)
    if ((remove || insert) && this.#source.isReadOnly) {
      // The `beforeinput` event of an input method cannot be canceled, and autofill has none.
      this.#endComposition()
      this.#repair()
      return this.#render()
    }
    this.#value = field.value
    if (!remove && !insert) return
    const [start, end] = [at, at + remove.length].map((it) => toTextOffset(this.#text, it))
    const replacement = { at: start, end, insert }
    const before = bookmark(shown, this.#place)
    // Reading the scroll position would force a layout on every key.
    this.#place = { top: 0, left: 0, ...this.#place, ...selectionOf(field) }
    const edit = { ...replacement, remove: this.#text.slice(start, end) }
    const id = this.#perform(replacement)
    // The edit has joined a `\r` and a `\n`, which are now one character in the field.
    if (this.#shown !== this.#value) {
      const caret = toFieldOffset(this.#text, start + insert.length)
      this.#write({ ...placeOf(field), start: caret, end: caret })
    }
    const bookmarks = { before, after: bookmark(this.#value, this.#place) }
    // Safari has other types for the last inputs of a composition.
    if (this.#composition) type = 'insertCompositionText'
    if (id === undefined) this.#endComposition()
    if (this.#history) this.#history.record({ ...edit, id }, type, bookmarks)
    else if (id) this.#reversals.record(id, bookmarks)
    this.#render()
  }

  /** @param {boolean} isComposing */
  #compose(isComposing) {
    this.#repair()
    // Some browsers send the last `input` event after `compositionend`.
    if (this.#composition && !isComposing) this.#input('')
    this.#endComposition()
    if (isComposing) this.#composition = { endStep: this.#source.group() }
    this.#history?.interrupt()
    this.#render()
  }

  #endComposition() {
    const endStep = this.#composition?.endStep
    this.#composition = undefined
    endStep?.()
  }

  /** @param {boolean} isRedo */
  #reverse(isRedo) {
    const { undo, isReadOnly, onError = console.warn } = this.#source
    if (isReadOnly) return
    if (undo) return void (isRedo ? undo.redo() : undo.undo()).catch(onError)
    const step = this.#history?.reverse(isRedo, this.#text, (it) => this.#perform(it))
    if (!step) return
    this.#writeReversed(step.bookmark)
    this.#render()
  }

  /**
   * Sends a replacement in the text that the field shows. Returns the id of the edit that has it.
   * @param {Replacement} replacement
   */
  #perform(replacement) {
    const { at, end, insert } = replacement
    const [text, baseline] = [this.#text, this.#baseline]
    this.#isPerforming = true
    try {
      const id = this.#source.replace(replacement, text, baseline)
      this.#text = text.slice(0, at) + insert + text.slice(end)
      this.#baseline = { ...baseline, seen: [...new Set(baseline.seen).add(id ?? '')] }
      return id
    } finally {
      this.#isPerforming = false
    }
  }
}

/** @type {WeakMap<Field, BoundField>} */
const fields = new WeakMap()

/** @param {Field} field */
const checkField = (field) => {
  const expected = 'an <input> or a <textarea>'
  if (!field?.addEventListener) throw badArgument('bindText', expected, field)
  // A custom element may get its `value` later. Throwing from a `ref` would unmount the whole app.
  if (typeof field.value !== 'string' && !field.localName?.includes('-') && !isProduction())
    console.warn(
      `conflux: a <${field.localName}> is bound to a text, so typing is not saved. Bind ${expected}`,
      field,
    )
}

/** @type {(field: Field, source: TextSource) => () => void} */
export const bindField = (field, source) => {
  if (!fields.has(field)) checkField(field)
  const bound = fields.get(field) ?? new BoundField(field, source)
  fields.set(field, bound)
  return bound.bind(source)
}
