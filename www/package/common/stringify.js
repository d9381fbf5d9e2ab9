// Serializes a state in pieces, so that a large one does not block the page.
import { tables } from './tables.js'

/** About how many characters a piece has. */
const PIECE_LENGTH = 1 << 16
/** A part of the state is not split further once the state has about this many like it. */
const MAX_PARTS = 1000

/**
 * Yields the text of `JSON.stringify(state)` in pieces. It also handles a state that is too deep
 * for that function, as when each state keeps the previous one.
 * @param {unknown} state
 */
export function* stringify(state) {
  /**
   * The lists and objects that are being written.
   * @type {{ value: any, keys?: string[], next: number, comma: string, parts: number }[]}
   */
  const open = []
  let json = ''
  /**
   * Returns the text of a value, or opens it and returns its bracket.
   * @type {(value: any, parts: number) => string | undefined}
   */
  const begin = (value, parts) => {
    const isList = Array.isArray(value)
    const isPlain =
      typeof value === 'object' &&
      value &&
      !Object.getPrototypeOf(Object.getPrototypeOf(value) ?? value)
    const canSplit = (isList || isPlain) && typeof value.toJSON !== 'function'
    if (!canSplit || parts >= MAX_PARTS) {
      try {
        return JSON.stringify(value)
      } catch (error) {
        if (!canSplit || !(error instanceof RangeError)) throw error
        parts = 0
      }
    }
    const keys = isList ? undefined : (tables.get(value)?.keys ?? Object.keys(value))
    open.push({
      value,
      keys,
      next: 0,
      comma: '',
      parts: parts * Math.max(2, (keys ?? value).length),
    })
    return isList ? '[' : '{'
  }
  json += begin(state, 1)
  for (let top; (top = open.at(-1));) {
    const { value, keys, comma } = top
    const index = top.next++
    if (index >= (keys ?? value).length) {
      json += keys ? '}' : ']'
      open.pop()
    } else {
      const text = begin(value[keys ? keys[index] : index], top.parts)
      if (keys && !text) continue
      json += keys ? `${comma}${JSON.stringify(keys[index])}:${text}` : comma + (text ?? null)
      top.comma = ','
    }
    if (json.length > PIECE_LENGTH) {
      yield json
      json = ''
    }
  }
  yield json
}
