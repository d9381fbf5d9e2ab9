// What a field shows of a text, and how offsets in the two correspond. A field cannot hold a `\r`,
// nor can an <input> hold a line break. A `\r\n` is one character, so that nobody can type into it.

/** @import { Field } from './field-events.js' */

/** @type {(field: Field, text: string) => string} */
export const display = (field, text) =>
  text.replaceAll('\r\n', '\n').replace(field.tagName === 'INPUT' ? /[\r\n]/g : /\r/g, ' ')

/** @type {(text: string, offsetInField: number) => number} */
export const toTextOffset = (text, offset) => {
  for (const { index } of text.matchAll(/\r\n/g)) {
    if (index >= offset) break
    offset++
  }
  return offset
}

/** @type {(text: string, offsetInText: number) => number} */
export const toFieldOffset = (text, offset) =>
  offset - (text.slice(0, offset + 1).match(/\r\n/g)?.length ?? 0)
