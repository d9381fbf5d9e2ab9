// Gives each stroke and drag to the pointer that began it, and moves the board with two fingers.
import { $ } from './dom.js'

/** @import { View } from './view.js' */
/**
 * A stroke or a drag.
 * @typedef {object} Gesture
 * @property {(place: number[]) => void} move
 * @property {(taps: number) => void} end `taps` is 0 after a move, and 2 for a double tap.
 * @property {() => void} cancel
 */

/** A pointer that has moved less has tapped, or may still begin a pinch, in px. */
const SLOP = 16
/** Two taps within so many ms are a double tap. */
const DOUBLE = 500

/** @type {(a: PointerEvent, b: PointerEvent) => boolean} */
const isNear = (a, b) => Math.hypot(a.clientX - b.clientX, a.clientY - b.clientY) < SLOP

/** @param {Event} event */
const isSurface = ({ target }) => /** @type {Element} */ (target).matches('#board, .handle')

/** @type {(view: View, begin: (place: number[], target: HTMLElement) => Gesture) => void} */
export const followPointers = (view, begin) => {
  const frame = $('frame')
  /** @type {{ start: PointerEvent, gesture: Gesture, hasMoved: boolean } | undefined} */
  let current
  /** @type {Map<number, PointerEvent>} */
  const fingers = new Map()
  /** @type {ReturnType<View['grip']> | undefined} */
  let pinch
  /**
   * The last time that a pointer was lifted anywhere in the page.
   * @type {{ event: PointerEvent, tapped?: EventTarget | null } | undefined}
   */
  let last

  frame.onpointerdown = (event) => {
    if (current?.hasMoved || pinch) return
    if (event.pointerType === 'touch') fingers.set(event.pointerId, event)
    if (fingers.size > 1) {
      pinch = view.grip([...fingers.values()])
      current = void current?.gesture.cancel()
    } else if (isSurface(event) && event.isPrimary && event.button === 0) {
      if (document.activeElement instanceof HTMLElement) document.activeElement.blur()
      const target = /** @type {HTMLElement} */ (event.target)
      target.setPointerCapture(event.pointerId)
      current = { start: event, gesture: begin(view.place(event), target), hasMoved: false }
    }
  }

  frame.onpointermove = (event) => {
    if (fingers.has(event.pointerId)) fingers.set(event.pointerId, event)
    pinch?.([...fingers.values()])
    if (current?.start.pointerId !== event.pointerId) return
    current.hasMoved ||= !isNear(current.start, event)
    current.gesture.move(view.place(event))
  }

  /** @param {PointerEvent} event */
  const lift = (event) => {
    if (fingers.delete(event.pointerId)) pinch = undefined
    const previous = last
    last = { event }
    if (current?.start.pointerId !== event.pointerId) return
    const { start, gesture, hasMoved } = current
    current = undefined
    const isSoon = previous && event.timeStamp - previous.event.timeStamp < DOUBLE
    if (hasMoved) gesture.end(0)
    else if (!isSoon || !isNear(previous.event, event)) {
      last.tapped = start.target
      gesture.end(1)
    } else if (previous.tapped === start.target) gesture.end(2)
    // The first click was on something else, such as a button that has gone since.
    else gesture.cancel()
  }
  addEventListener('pointerup', lift)
  addEventListener('pointercancel', lift)
  // Otherwise a tap takes the focus from the note that it has made, and a fast stroke becomes a
  // fling, which swallows the next tap.
  frame.addEventListener('touchstart', (event) => isSurface(event) && event.preventDefault())
}
