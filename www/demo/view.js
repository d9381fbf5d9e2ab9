// The part of the board that is in view. With a mouse that is all of it. On a touch screen the board
// fills its frame, and two fingers move and zoom it.
import { $ } from './dom.js'
import { HEIGHT, WIDTH, clamp } from './layout.js'

/** @import { Box } from './layout.js' */
/** @typedef {{ clientX: number, clientY: number }} Pointer */
/** @typedef {ReturnType<typeof createView>} View */

const touch = matchMedia('(pointer: coarse)')

/**
 * Centers a board that is smaller than its frame, and lets a larger one leave no gap.
 * @type {(offset: number, slack: number) => number}
 */
const within = (offset, slack) => (slack > 0 ? slack / 2 : clamp(offset, slack, 0))

export const createView = () => {
  const [frame, board, toggle] = [$('frame'), $('board'), $('fit')]
  /** The pixels of one unit, and where the board's corner is in the frame. */
  let [scale, left, top] = [1, 0, 0]

  /** The scales at which the board just fits into the frame, and just fills it. */
  const limits = () =>
    [frame.clientWidth / WIDTH, frame.clientHeight / HEIGHT].sort((a, b) => a - b)

  const apply = () => {
    left = within(left, frame.clientWidth - WIDTH * scale)
    top = within(top, frame.clientHeight - HEIGHT * scale)
    board.style.setProperty('--scale', `${scale}`)
    board.style.translate = `${left}px ${top}px`
    toggle.textContent = scale > limits()[0] ? 'See all' : 'Fill screen'
  }

  /** @param {boolean} showsAll */
  const reset = (showsAll) => {
    scale = limits()[showsAll ? 0 : 1]
    left = (frame.clientWidth - WIDTH * scale) / 2
    top = (frame.clientHeight - HEIGHT * scale) / 2
    apply()
  }
  const fit = () => reset(!touch.matches || board.inert)
  toggle.onclick = () => reset(scale > limits()[0])
  new ResizeObserver(fit).observe(frame)
  fit()

  return {
    scale: () => scale,
    largestScale: () => limits()[1],

    /**
     * Where on the board a pointer is.
     * @type {(pointer: Pointer) => [number, number]}
     */
    place({ clientX, clientY }) {
      const { x, y } = board.getBoundingClientRect()
      return [Math.round((clientX - x) / scale), Math.round((clientY - y) / scale)]
    },

    /** @returns {Box} */
    visible: () => ({
      x: Math.max(0, -left / scale),
      y: Math.max(0, -top / scale),
      width: Math.min(WIDTH, frame.clientWidth / scale),
      height: Math.min(HEIGHT, frame.clientHeight / scale),
    }),

    /** @param {Box} box */
    reveal({ x, y, width, height }) {
      left = clamp(left, -x * scale, frame.clientWidth - (x + width) * scale)
      top = clamp(top, -y * scale, frame.clientHeight - (y + height) * scale)
      apply()
    },

    /**
     * Returns a function that keeps the board under these two fingers as they move.
     * @type {(fingers: Pointer[]) => (fingers: Pointer[]) => void}
     */
    grip(first) {
      const { x, y } = frame.getBoundingClientRect()
      const measure = (/** @type {Pointer[]} */ [a, b]) => ({
        x: (a.clientX + b.clientX) / 2 - x,
        y: (a.clientY + b.clientY) / 2 - y,
        distance: Math.hypot(a.clientX - b.clientX, a.clientY - b.clientY) || 1,
      })
      const start = measure(first)
      const [unitX, unitY] = [(start.x - left) / scale, (start.y - top) / scale]
      const spread = start.distance / scale
      return (fingers) => {
        const [now, [fits, fills]] = [measure(fingers), limits()]
        scale = clamp(now.distance / spread, fits, fills)
        left = now.x - unitX * scale
        top = now.y - unitY * scale
        apply()
      }
    },
  }
}
