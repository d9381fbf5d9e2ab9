// Paints strokes: the finished ones on one canvas, and those that are being drawn on another.
import { changes, empty, values } from './conflux-wasm/collection.js'
import { $ } from './dom.js'
import { HEIGHT, WIDTH } from './layout.js'

/** @import { Board } from './shared.js' */
/** @typedef {{ points: number[], hue: number }} Line */

export const dark = matchMedia('(prefers-color-scheme: dark)')

const contextOf = (/** @type {string} */ id) => {
  const canvas = /** @type {HTMLCanvasElement} */ ($(id))
  return /** @type {CanvasRenderingContext2D} */ (canvas.getContext('2d'))
}

/** @type {(context: CanvasRenderingContext2D, line: Line) => void} */
const stroke = (context, { points, hue }) => {
  context.strokeStyle = dark.matches ? `oklch(0.8 0.13 ${hue})` : `oklch(0.55 0.16 ${hue})`
  context.beginPath()
  context.moveTo(points[0], points[1])
  // Curves through the middles between points are smooth.
  for (let i = 2; i < points.length - 2; i += 2) {
    context.quadraticCurveTo(
      points[i],
      points[i + 1],
      (points[i] + points[i + 2]) / 2,
      (points[i + 1] + points[i + 3]) / 2,
    )
  }
  context.lineTo(points[points.length - 2], points[points.length - 1])
  context.stroke()
}

export const createInk = () => {
  const [ink, live] = [contextOf('ink'), contextOf('live')]
  /** @type {Board['strokes']} */
  let painted = empty

  return {
    /**
     * Clears both canvases.
     * @param {number} scale The pixels of one unit.
     */
    resize(scale) {
      for (const context of [ink, live]) {
        context.canvas.width = Math.round(WIDTH * scale)
        context.canvas.height = Math.round(HEIGHT * scale)
        context.scale(scale, scale)
        context.lineWidth = 4
        context.lineCap = context.lineJoin = 'round'
      }
      painted = empty
    },

    /** @type {(strokes: Board['strokes'], unfinished: Line[]) => void} */
    paint(strokes, unfinished) {
      /** @type {import('../package/types/collection.js').Change<any, number>[]} */
      const changed = changes(painted, strokes)
      // Only when something has gone, everything is painted again.
      const isAdded = changed.every(({ before }) => !before)
      if (!isAdded) ink.clearRect(0, 0, WIDTH, HEIGHT)
      for (const line of isAdded ? changed.map(({ after }) => after) : values(strokes))
        stroke(ink, line)
      painted = strokes

      live.clearRect(0, 0, WIDTH, HEIGHT)
      for (const line of unfinished) stroke(live, line)
    },
  }
}
