// Where to scroll a field: along the lines of a <textarea>, or the characters of an <input>.
//
// No API tells where a character of a field is drawn. So these functions put parts of the text into
// the field and read its scroll size. The caller must set the value and the selection afterwards.
import { align } from './align.js'

/** @import { Field } from './field-events.js' */
/** @typedef {{ top?: number, left?: number }} Scroll */

const AXES = /** @type {const} */ ({
  lines: {
    key: 'top',
    scroll: 'scrollTop',
    size: 'scrollHeight',
    viewport: 'clientHeight',
    unit: '\n',
  },
  characters: {
    key: 'left',
    scroll: 'scrollLeft',
    size: 'scrollWidth',
    viewport: 'clientWidth',
    unit: 'x',
  },
})

/**
 * Measures a field in pixels from the start of its text. Returns nothing if the text fits.
 * @param {Field} field
 */
const rulerOf = (field) => {
  const isInput = field.tagName === 'INPUT'
  const axis = isInput ? AXES.characters : AXES.lines
  const [scroll, size, viewport] = [field[axis.scroll], field[axis.size], field[axis.viewport]]
  if (!(size > viewport)) return undefined
  /** @param {string} text */
  const sizeOf = (text) => {
    field.value = text
    return field[axis.size]
  }
  // The scroll size of a text that fits would be the size of the field.
  const filler = axis.unit.repeat(viewport)
  /** @type {number | undefined} */
  let fillerSize
  /**
   * Where the line or character after `prefix` starts.
   * @param {string} prefix
   */
  const startOf = (prefix) => {
    fillerSize ??= sizeOf(filler)
    return sizeOf(prefix + filler) - fillerSize
  }
  const sign = isInput && getComputedStyle(field).direction === 'rtl' ? -1 : 1
  return {
    scroll: Math.abs(scroll),
    size,
    viewport,
    sizeOf,
    startOf,
    /** @param {string} prefix */
    endOf: (prefix) => startOf(prefix + axis.unit),
    /** @type {(pixels: number) => Scroll} */
    scrollTo: (pixels) => ({ [axis.key]: sign * pixels }),
  }
}

/**
 * Each insertion and deletion, with its range in the old text and its end in the new one.
 * @param {string} from
 * @param {string} to
 */
const changesBetween = (from, to) => {
  let [end, newEnd] = [0, 0]
  return align(from, to).flatMap(({ length, side }) => {
    const at = end
    if (side !== 'to') end += length
    if (side !== 'from') newEnd += length
    return side === 'both' ? [] : [{ at, end, newEnd }]
  })
}

/**
 * The scroll position that keeps the same text in view when the field's value becomes `next`.
 * @type {(field: Field, next: string) => Scroll | undefined}
 */
export const scrollToKeep = (field, next) => {
  const old = field.value
  const ruler = (field.scrollTop || field.scrollLeft) && rulerOf(field)
  if (!ruler) return undefined
  const changes = changesBetween(old, next)
  // Most keys in a <textarea> add no line, so they move nothing. The layout that shows this is the
  // one that the new value needs anyway. Two changes could cancel each other out.
  if (changes.length === 1 && field.tagName !== 'INPUT') {
    const [{ at, end, newEnd }] = changes
    const hasLineBreak = (old.slice(at, end) + next.slice(at, newEnd)).includes('\n')
    if (!hasLineBreak && ruler.sizeOf(next) === ruler.size) return undefined
  }
  // Find the last change that follows a character before the viewport. Each probe costs a layout,
  // so this is a binary search.
  let [low, high] = [0, changes.length]
  while (low < high) {
    const middle = (low + high) >> 1
    const previous = Math.max(0, changes[middle].at - 1)
    if (ruler.endOf(old.slice(0, previous)) <= ruler.scroll) low = middle + 1
    else high = middle
  }
  if (low === 0) return undefined
  const { at, end, newEnd } = changes[low - 1]
  const head = next.slice(0, newEnd)
  // If the text in view is deleted too, the viewport goes to where it was.
  const earliest = at < end ? ruler.startOf(head) : 0
  // Measured again, because WebKit may wrap a line that the user has edited differently.
  const oldSize = ruler.sizeOf(old)
  const growth = ruler.sizeOf(head + old.slice(end)) - oldSize
  return ruler.scrollTo(Math.max(earliest, ruler.scroll + growth))
}

/**
 * The scroll position that centers an offset of the field's value, unless that is in view.
 * @type {(field: Field, at: number) => Scroll | undefined}
 */
export const scrollToShow = (field, at) => {
  const prefix = field.value.slice(0, at)
  const ruler = rulerOf(field)
  if (!ruler) return undefined
  const start = ruler.startOf(prefix)
  const isInView = start >= ruler.scroll && ruler.endOf(prefix) <= ruler.scroll + ruler.viewport
  return isInView ? undefined : ruler.scrollTo(Math.max(0, start - ruler.viewport / 2))
}
