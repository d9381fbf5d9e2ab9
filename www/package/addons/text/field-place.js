// The user's place in a field: the selection and the scroll position.

/** @import { Field } from './field-events.js' */
/**
 * @typedef {{
 *   start: number | null,
 *   end: number | null,
 *   direction?: 'forward' | 'backward' | 'none',
 * }} Selected Some input types, such as `email`, have no selection.
 */
/** @typedef {Selected & { top: number, left: number }} Place */

/** @type {(field: Field) => Selected} */
export const selectionOf = ({ selectionStart, selectionEnd, selectionDirection }) => ({
  start: selectionStart,
  end: selectionEnd,
  direction: selectionDirection ?? undefined,
})

/** @type {(field: Field) => Place} */
export const placeOf = (field) => ({
  ...selectionOf(field),
  top: field.scrollTop,
  left: field.scrollLeft,
})

/**
 * The scroll positions that are set again before the next frame.
 * @type {WeakMap<Field, Place>}
 */
const pinned = new WeakMap()

/** @type {(field: Field, place: Place) => void} */
const scrollTo = (field, { top, left }) => {
  Object.assign(field, { scrollTop: top, scrollLeft: left })
}

/** @type {(field: Field, place: Place) => void} */
export const setPlace = (field, place) => {
  const { start, end, direction } = place
  const focused = field.ownerDocument?.activeElement
  // Older Safari would take the focus from the field in which the user is typing.
  const isTypingElsewhere =
    focused !== field && focused?.matches('input, textarea, [contenteditable]')
  if (pinned.has(field)) pinned.set(field, place)
  if (start !== null && !isTypingElsewhere) {
    // Firefox scrolls to the selection in the frame after `setSelectionRange`. It does not after
    // `setRangeText`, but that cannot set the direction of a range, and a mock may lack it.
    if (start === end && typeof field.setRangeText === 'function')
      field.setRangeText('', start, start, 'end')
    else {
      field.setSelectionRange(start, end, direction)
      pinScroll(field, place)
    }
  }
  scrollTo(field, place)
}

/** @type {(field: Field, place: Place) => void} */
const pinScroll = (field, place) => {
  pinned.set(field, place)
  field.ownerDocument?.defaultView?.requestAnimationFrame(() => {
    const last = pinned.get(field)
    pinned.delete(field)
    // A key that has moved the selection meanwhile scrolls as usual.
    if (last?.start === field.selectionStart && last.end === field.selectionEnd)
      scrollTo(field, last)
  })
}

/**
 * After a `focus()` without `preventScroll`, as React's, WebKit scrolls to the selection late in
 * the next frame. This scrolls back.
 * @param {Field} field
 */
export const revertFocusScroll = (field) => {
  const [place, { value }] = [placeOf(field), field]
  const revert = () => {
    const { start, end } = selectionOf(field)
    if (field.value === value && start === place.start && end === place.end) scrollTo(field, place)
  }
  field.ownerDocument.defaultView?.requestAnimationFrame(() => setTimeout(revert))
}
