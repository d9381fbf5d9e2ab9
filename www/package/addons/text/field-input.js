// Watches the page's ordinary fields, to know what one held before the input that is being handled.
// Only `beforeinput` and the composition events can tell that, because a framework sets `value`
// without any event.

/** @import { Field } from './field-events.js' */
/**
 * @typedef {object} Entry One input, or all inputs of a composition.
 * @property {Field} field
 * @property {string} before The field's value when the entry started.
 * @property {string} after Its value after the entry's last input.
 * @property {boolean} isComposition
 * @property {{ value: string }} origin What a script has last put into the field. All entries since
 *   then share this object.
 */
/** @typedef {{ entry: Entry, value: string, caret: number }} FieldInput */

/** @type {Entry | undefined} */
let entry
/**
 * The last entry of each field.
 * @type {WeakMap<Field, Entry>}
 */
const entries = new WeakMap()
/** True from a `beforeinput` event until its input. */
let isAnnounced = false
/**
 * The last input or composition event that was not dispatched inside another.
 * @type {Event | undefined}
 */
let handled
let focusCount = 0
/** @type {Set<() => void>} */
const endListeners = new Set()

/** @type {(field: Field, isComposition: boolean) => void} */
const start = (field, isComposition) => {
  const [{ value }, last] = [field, entries.get(field)]
  const origin = last?.after === value ? last.origin : { value }
  entry = { field, before: value, after: value, isComposition, origin }
  entries.set(field, entry)
}

/** @param {Field} field */
const isUnchanged = (field) => entry?.field === field && entry.after === field.value

/**
 * Starts again if a script has set the value.
 * @param {Field} field
 */
const followRender = (field) => {
  if (!isUnchanged(field)) start(field, Boolean(entry?.isComposition))
}

/** @param {Field} field */
const acceptInput = (field) => {
  if (isAnnounced && entry?.field === field) entry.after = field.value
  isAnnounced = false
}

/** @type {Record<string, (field: Field, event: InputEvent) => void>} */
const BEFORE_HANDLERS = {
  beforeinput(field, { isComposing, inputType }) {
    // Safari ends a composition with `deleteCompositionText` and `insertFromComposition`.
    const isComposition = isComposing || /Composition/.test(inputType)
    if (!isComposition || !entry?.isComposition || !isUnchanged(field)) start(field, isComposition)
    isAnnounced = true
  },
  input(field, { inputType }) {
    // A script's event has no type, and does not belong to a key that has changed nothing.
    if (inputType) acceptInput(field)
    if (isUnchanged(field)) return
    entry = undefined
    entries.delete(field)
  },
  compositionstart: (field) => start(field, true),
  compositionupdate() {},
  compositionend(field) {
    // Firefox sends the last `input` event after this one.
    acceptInput(field)
    followRender(field)
  },
}

/** @param {Event} event */
const fieldOf = (event) => {
  const target = /** @type {Field} */ (event.composedPath()[0])
  return ['input', 'textarea'].includes(target.localName) ? target : undefined
}

/** @param {Event} event */
const beforeApp = (event) => {
  const field = fieldOf(event)
  // Vue dispatches `input` inside `compositionend`, and Pinia notifies before only the latter ends.
  if (!field || handled?.eventPhase) return
  BEFORE_HANDLERS[event.type](field, /** @type {InputEvent} */ (event))
  if (event.type !== 'beforeinput' && entry?.field === field) handled = event
}

/** @param {Event} event */
const afterApp = (event) => {
  const field = fieldOf(event)
  if (event === handled) for (const listener of endListeners) listener()
  // The app's handler may have rendered, just before the browser changes the value.
  else if (field && /^(before|text)input$/i.test(event.type)) followRender(field)
}

const countFocus = () => void focusCount++

/** Does nothing on a server, or when it is called again. */
export const watchFields = () => {
  const window = globalThis.document?.defaultView
  for (const type of Object.keys(BEFORE_HANDLERS)) window?.addEventListener(type, beforeApp, true)
  for (const type of [...Object.keys(BEFORE_HANDLERS), 'textInput'])
    window?.addEventListener(type, afterApp)
  window?.addEventListener('focusin', countFocus, true)
}

/** A number that changes whenever the focus moves. */
export const currentFocus = () => focusCount

/** The entry of the last input, also after its events. */
export const lastEntry = () => entry

/**
 * The input whose event is being dispatched, if the field's earlier value is known.
 * @returns {FieldInput | undefined}
 */
export const currentInput = () => {
  if (!handled?.eventPhase || !entry) return undefined
  const { value, selectionEnd } = entry.field
  return { entry, value, caret: selectionEnd ?? value.length }
}

/**
 * Calls a listener after the app's handlers of each input, while `currentInput` still has it.
 * Returns a function that removes the listener.
 * @param {() => void} listener
 */
export const afterEachInput = (listener) => {
  endListeners.add(listener)
  return () => void endListeners.delete(listener)
}
