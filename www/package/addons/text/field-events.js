// Tells the user's input from everything else that changes a field, and recognizes the commands to
// undo and redo.

/** @typedef {HTMLInputElement | HTMLTextAreaElement} Field */
/**
 * @typedef {object} Handlers
 * @property {() => boolean} isReadOnly Whether the user may not change the text.
 * @property {(type: string) => void} input The user has changed the value, with this `inputType`.
 * @property {(isComposing: boolean) => void} compose
 * @property {() => void} remember Notes the user's place, unless the value has been overwritten.
 * @property {() => void} repair Puts the shared text back if something else has changed the value.
 * @property {(isRedo: boolean) => void} reverse
 */

/**
 * Whether each `inputType` of the browser's own undo is a redo.
 * @type {Record<string, boolean | undefined>}
 */
const HISTORY_INPUTS = { historyUndo: false, historyRedo: true }

/**
 * Whether a key is a shortcut for redo (`true`) or undo (`false`).
 * @type {(event: KeyboardEvent) => boolean | undefined}
 */
const shortcutOf = ({ key = '', code, ctrlKey, metaKey, shiftKey, altKey, isComposing }) => {
  const isApple = /Mac|iP/.test(navigator.platform)
  if (!(isApple ? metaKey : ctrlKey) || altKey || isComposing) return undefined
  // A layout without Latin letters uses the key's position.
  const letter = (/^[ -~]$/.test(key) ? key : code.replace('Key', '')).toLowerCase()
  if (letter === 'z') return shiftKey
  return (letter === 'y' && !isApple) || undefined
}

/**
 * Whether the browser has put back a value from an earlier visit. Typing has an `inputType`.
 * Autofill, a choice from a list and a script that dispatches `input` may have none, and are edits
 * too.
 * @type {(event: InputEvent, field: Field) => boolean}
 */
const isRestored = ({ isTrusted, inputType }, field) =>
  isTrusted &&
  !inputType &&
  !field.matches(':-webkit-autofill') &&
  !(field.matches(':focus') && navigator.userActivation?.hasBeenActive !== false)

/** Whether the browser may have filled this page's fields with the values of an earlier visit. */
const mayHaveRestored = () => {
  const [entry] = performance.getEntriesByType('navigation')
  const { type } = /** @type {PerformanceNavigationTiming} */ (entry ?? {})
  return type === 'back_forward' || (type === 'reload' && /Firefox/.test(navigator.userAgent))
}

/**
 * Whether the user has typed into a field while nothing listened.
 * @param {Field} field
 */
export const wasTypedInto = (field) => {
  if (!field.validity || field.value === field.defaultValue) return false
  if (!navigator.userActivation?.hasBeenActive || mayHaveRestored()) return false
  // A value can only be `tooLong` if the user, and not a script, has changed it last.
  const limit = field.getAttribute('maxlength')
  field.setAttribute('maxlength', '0')
  const { tooLong } = field.validity
  if (limit === null) field.removeAttribute('maxlength')
  else field.setAttribute('maxlength', limit)
  return tooLong
}

/**
 * @param {Field} field
 * @param {Handlers} handlers
 * @param {AbortSignal} signal
 */
export const listen = (field, handlers, signal) => {
  const { isReadOnly, input, compose, remember, repair, reverse } = handlers
  /**
   * @template {keyof HTMLElementEventMap} Type
   * @param {Type} type
   * @param {(event: HTMLElementEventMap[Type]) => void} listener
   */
  const on = (type, listener) =>
    field.addEventListener(type, /** @type {EventListener} */ (listener), { signal })
  /** @type {(event: Event, isRedo: boolean) => void} */
  const reverseInstead = (event, isRedo) => {
    if (event.defaultPrevented || field.readOnly) return
    event.preventDefault()
    reverse(isRedo)
  }

  on('keydown', (event) => {
    const isRedo = shortcutOf(event)
    if (isRedo === undefined) return
    // The app's own shortcut goes first, wherever it listens. A listener that is added now runs
    // last.
    /** @param {Event} same */
    const last = (same) => same === event && reverseInstead(event, isRedo)
    field.ownerDocument.defaultView?.addEventListener('keydown', last, { once: true })
  })
  on('beforeinput', (event) => {
    repair()
    remember()
    const isRedo = HISTORY_INPUTS[event.inputType]
    if (isRedo !== undefined && event.cancelable) reverseInstead(event, isRedo)
    // The attribute `readonly` belongs to the app.
    if (isReadOnly()) event.preventDefault()
  })
  on('input', (event) => {
    const isRedo = HISTORY_INPUTS[event.inputType]
    if (isRedo === undefined && !isRestored(event, field)) return input(event.inputType ?? '')
    repair()
    // The browser's own history knows nothing of remote edits.
    if (isRedo !== undefined) reverse(isRedo)
  })
  on('compositionstart', () => compose(true))
  on('compositionend', () => compose(false))
  on('blur', () => compose(false))
  // WebKit decides where an input goes before `beforeinput`, so a repair at that time is too late.
  for (const type of /** @type {const} */ (['focus', 'keydown', 'paste', 'cut'])) on(type, repair)
  // A script that sets the value moves the caret and the view, without an event before.
  on('selectionchange', remember)
  on('scroll', remember)
  // After the Back button, Chromium restores a form just before this event, and without an `input`
  // event.
  field.ownerDocument?.defaultView?.addEventListener('pageshow', repair, { signal })

  // A reset follows its event, and has no `input` event. React resets a form after each action.
  /** @param {Event} event */
  const handleReset = ({ target }) => {
    if (target !== field.form) return
    remember()
    queueMicrotask(repair)
    // After a click, microtasks run before the reset.
    requestAnimationFrame(repair)
  }
  ;(field.form ?? field.ownerDocument)?.addEventListener('reset', handleReset, {
    signal,
    capture: true,
  })
}
