// Where notes lie: each is wholly on the board, and covers no other. Sizes are in units of the
// board, so this holds on every screen.

/** @import { Note, Stroke } from './shared.js' */
/** @typedef {{ x: number, y: number, width: number, height: number }} Box */
/** @typedef {Pick<Note, 'x' | 'y' | 'image'>} Item */

export const [WIDTH, HEIGHT] = [1200, 800]
/** The space that a note leaves when it gives way to another. */
const GAP = 8

/** @type {(value: number, low: number, high: number) => number} */
export const clamp = (value, low, high) => Math.min(Math.max(value, low), high)

/**
 * An item's box, moved onto the board.
 * @type {(item: Item) => Box}
 */
export const boxOf = ({ x, y, image }) => {
  const [width, height] = image ? [280, 260] : [200, 150]
  return { x: clamp(x, 0, WIDTH - width), y: clamp(y, 0, HEIGHT - height), width, height }
}

/** @type {(a: Box, b: Box) => boolean} */
const overlaps = (a, b) =>
  a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height

/**
 * The free box that is nearest to an item's place, or nothing if the board is full.
 * @type {(item: Item, taken: Box[]) => Box | undefined}
 */
export const freeBox = (item, taken) => {
  const wanted = boxOf(item)
  const isFree = (/** @type {Box} */ box) => !taken.some((other) => overlaps(box, other))
  if (isFree(wanted)) return wanted
  const xs = taken.flatMap(({ x, width }) => [x - wanted.width - GAP, x + width + GAP])
  const ys = taken.flatMap(({ y, height }) => [y - wanted.height - GAP, y + height + GAP])
  const distance = (/** @type {Box} */ { x, y }) => (x - wanted.x) ** 2 + (y - wanted.y) ** 2
  return [wanted.x, ...xs]
    .flatMap((x) => [wanted.y, ...ys].map((y) => boxOf({ image: item.image, x, y })))
    .filter(isFree)
    .sort((a, b) => distance(a) - distance(b))[0]
}

/**
 * The box of each note, by id. Methods store free places, but an older board may have others.
 * @param {readonly Note[]} notes
 */
export const arrange = (notes) => {
  /** @type {[Map<string, Box>, Box[]]} */
  const [boxes, taken] = [new Map(), []]
  for (const note of notes) {
    const box = freeBox(note, taken)
    if (box) taken.push(box)
    boxes.set(note.id, box ?? boxOf(note))
  }
  return boxes
}

/**
 * Where a method puts a note. It refuses none for lack of space, because that would lose work.
 * @type {(note: Note, notes: readonly Note[]) => { x: number, y: number }}
 */
export const placeOf = (note, notes) => {
  const boxes = arrange(notes)
  const current = boxes.get(note.id)
  boxes.delete(note.id)
  const { x, y } = freeBox(note, [...boxes.values()]) ?? current ?? boxOf(note)
  return { x, y }
}

/** @type {(stroke: Stroke, box: Box) => boolean} */
const crosses = ({ points }, box) =>
  points.some((x, i) => i % 2 === 0 && overlaps({ x, y: points[i + 1], width: 0, height: 0 }, box))

/**
 * The free place in an area where a new item has the least ink on it, or else the area's corner.
 * @type {(image: Item['image'], area: Box, taken: Box[], strokes: Stroke[]) => number[]}
 */
export const emptiestPlace = (image, area, taken, strokes) => {
  const { width, height } = boxOf({ image, x: 0, y: 0 })
  const [left, top] = [Math.round(area.x) + 3 * GAP, Math.round(area.y) + 3 * GAP]
  let best = { x: left, y: top, ink: Infinity }
  for (let y = top; y + height <= area.y + area.height; y += height + GAP) {
    for (let x = left; x + width <= area.x + area.width; x += width + GAP) {
      const box = { x, y, width, height }
      if (best.ink === 0 || taken.some((other) => overlaps(box, other))) continue
      const ink = strokes.filter((stroke) => crosses(stroke, box)).length
      if (ink < best.ink) best = { x, y, ink }
    }
  }
  return [best.x, best.y]
}
