// Turns pointers on the board into strokes, double taps and pinches. A stroke belongs to the pointer
// that began it.
import { $ } from './dom.js'

/** @import { View } from './view.js' */

/** How far the pen moves between two points of a stroke, in units of the board. */
const STEP = 3
/** A pointer that has moved less has tapped, or may still begin a pinch, in px. */
const SLOP = 16
/** Two taps within so many ms are a double tap. */
const DOUBLE = 500

/** @type {(a: PointerEvent, b: PointerEvent) => boolean} */
const isNear = (a, b) => Math.hypot(a.clientX - b.clientX, a.clientY - b.clientY) < SLOP

/**
 * @param {View} view
 * @param {object} listeners
 * @param {(points: number[] | null) => void} listeners.onLine The unfinished stroke has changed.
 * @param {(points: number[]) => void} listeners.onStroke
 * @param {(place: number[]) => void} listeners.onDoubleTap Its first tap was the last stroke.
 */
export const followPen = (view, { onLine, onStroke, onDoubleTap }) => {
  const [frame, board] = [$('frame'), $('board')]
  /** @type {{ start: PointerEvent, points: number[], hasMoved: boolean } | undefined} */
  let pen
  /** @type {Map<number, PointerEvent>} */
  const fingers = new Map()
  /** @type {ReturnType<View['grip']> | undefined} */
  let pinch
  /**
   * The last time that a pointer was lifted anywhere in the page.
   * @type {{ event: PointerEvent, wasDot: boolean } | undefined}
   */
  let last

  const cancel = () => {
    pen = undefined
    onLine(null)
  }

  frame.onpointerdown = (event) => {
    if (pen?.hasMoved || pinch) return
    if (event.pointerType === 'touch') fingers.set(event.pointerId, event)
    if (fingers.size > 1) {
      pinch = view.grip([...fingers.values()])
      return cancel()
    }
    if (event.target !== board || !event.isPrimary || event.button !== 0) return
    if (document.activeElement instanceof HTMLElement) document.activeElement.blur()
    board.setPointerCapture(event.pointerId)
    pen = { start: event, points: [...view.place(event), ...view.place(event)], hasMoved: false }
    onLine(pen.points)
  }

  frame.onpointermove = (event) => {
    if (fingers.has(event.pointerId)) fingers.set(event.pointerId, event)
    pinch?.([...fingers.values()])
    if (pen?.start.pointerId !== event.pointerId) return
    const [at, [x, y]] = [view.place(event), pen.points.slice(-2)]
    if (Math.hypot(at[0] - x, at[1] - y) < STEP) return
    pen.points.push(...at)
    pen.hasMoved ||= !isNear(pen.start, event)
    onLine(pen.points)
  }

  /** @param {PointerEvent} event */
  const lift = (event) => {
    if (fingers.delete(event.pointerId)) pinch = undefined
    const previous = last
    last = { event, wasDot: false }
    if (pen?.start.pointerId !== event.pointerId) return
    const { points, hasMoved } = pen
    const isSecond =
      previous &&
      event.timeStamp - previous.event.timeStamp < DOUBLE &&
      isNear(previous.event, event)
    if (isSecond && !hasMoved) {
      // After a first click on a button that has gone since, the second does nothing.
      cancel()
      if (previous.wasDot) onDoubleTap(points.slice(0, 2))
    } else {
      pen = undefined
      last.wasDot = !hasMoved
      onStroke(points)
    }
  }
  addEventListener('pointerup', lift)
  addEventListener('pointercancel', lift)
  // The mouse events that follow a tap would take the focus from the note that it has made.
  board.addEventListener('touchend', (event) => {
    if (event.target === board && event.cancelable) event.preventDefault()
  })
}
