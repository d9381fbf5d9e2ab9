// Sends only the changed range of a long string, although the last writer of the whole string wins.
//
// A range applies only to the string that it was made from. If another page has written that
// string meanwhile, this page sends its own again, whole. A page without a connection may be closed
// by then, so its first write is whole from the start.
import { fingerprint } from './identity.js'

/** @import { Edit, SetEdit } from './operations.js' */

/** A range is sent if it saves at least this many characters. */
const MIN_SAVING = 200

/** @type {(text: string, index: number) => boolean} */
const splitsPair = (text, index) => /[\udc00-\udfff]/.test(text.charAt(index))

/**
 * The shorter form of an edit that replaces `before`.
 * @type {(edit: Edit, before: unknown) => Edit}
 */
export const shorten = (edit, before) => {
  if (edit.op !== 'set' || typeof before !== 'string' || typeof edit.value !== 'string') return edit
  const after = edit.value
  const most = Math.min(before.length, after.length)
  let [start, tail] = [0, 0]
  while (start < most && before[start] === after[start]) start++
  if (start > 0 && splitsPair(after, start)) start--
  while (start + tail < most && before.at(-1 - tail) === after.at(-1 - tail)) tail++
  if (splitsPair(after, after.length - tail)) tail--
  if (start + tail < MIN_SAVING) return edit
  const [end, text] = [before.length - tail, after.slice(start, after.length - tail)]
  return { op: 'splice', path: edit.path, start, end, text, expects: fingerprint(before) }
}

/**
 * @typedef {object} Writing A string that this page has pending writes of.
 * @property {SetEdit} latest The newest of them, whole.
 * @property {number} pending
 * @property {number} wholes How many of them were sent whole.
 */

export class LongStrings {
  /** @type {Map<string, Writing>} */
  #writings = new Map()

  /**
   * Returns the form in which an edit is sent, and what to call once it has settled.
   * @type {(edit: Edit, before: unknown, isConnected: boolean) => [Edit, (() => void)?]}
   */
  prepare(edit, before, isConnected) {
    if (edit.op !== 'set' || typeof edit.value !== 'string') return [edit]
    const key = JSON.stringify(edit.path)
    const writing = this.#writings.get(key) ?? { latest: edit, pending: 0, wholes: 0 }
    const sent = isConnected || writing.wholes > 0 ? shorten(edit, before) : edit
    const whole = Number(sent === edit)
    this.#writings.set(key, writing)
    writing.latest = edit
    writing.pending++
    writing.wholes += whole
    const settle = () => {
      writing.wholes -= whole
      if (--writing.pending === 0) this.#writings.delete(key)
    }
    return [sent, settle]
  }

  /**
   * What this page knows of a string that it has sent a range of.
   * @param {SetEdit['path']} path
   */
  find(path) {
    return this.#writings.get(JSON.stringify(path))
  }
}
