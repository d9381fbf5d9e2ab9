// Sends only the changed part of a long string, or of a value with the kind `whole`. This only
// saves bytes: the last writer still wins the whole value.
//
// Such a difference applies only to the value that it was made from. If another page has written
// that value meanwhile, this page sends its own again, whole. An offline page may be closed before
// it learns of that, so it sends its first write whole.
import { kindOf } from '../data/scope.js'
import { isContainer } from '../data/values.js'
import { deltaOf, equalEnds } from './delta.js'
import { fingerprint } from './identity.js'

/** @import { Cell } from './cell.js' */
/** @import { Edit, SetEdit } from './operations.js' */

/** A difference is sent if it saves at least this many characters. */
const MIN_SAVING = 200

/** @type {(text: string, index: number) => boolean} */
const splitsPair = (text, index) => /[\udc00-\udfff]/.test(text.charAt(index))

/** @type {(edit: SetEdit, before: string) => Edit} */
const asSplice = (edit, before) => {
  const after = edit.value
  let [start, tail] = equalEnds(before, after)
  if (start > 0 && splitsPair(after, start)) start--
  if (splitsPair(after, after.length - tail)) tail--
  if (start + tail < MIN_SAVING) return edit
  const [end, text] = [before.length - tail, after.slice(start, after.length - tail)]
  return { op: 'splice', path: edit.path, start, end, text, expects: fingerprint(before) }
}

/** @type {(edit: SetEdit, before: unknown) => Edit} */
const asDelta = (edit, before) => {
  const delta = deltaOf(before, edit.value)
  if (JSON.stringify(edit.value).length - JSON.stringify(delta).length < MIN_SAVING) return edit
  return { op: 'delta', path: edit.path, delta, expects: fingerprint(before) }
}

/**
 * @param {Edit} edit
 * @param {Cell} cell
 * @returns {edit is SetEdit}
 */
const mayBeLong = (edit, cell) =>
  edit.op === 'set' &&
  (typeof edit.value === 'string' || (isContainer(edit.value) && kindOf(cell.scope) === 'whole'))

/**
 * The shorter form of an edit that is about to replace the value of `cell`.
 * @type {(edit: Edit, cell: Cell) => Edit}
 */
export const shorten = (edit, cell) => {
  if (!mayBeLong(edit, cell) || typeof edit.value !== typeof cell.value) return edit
  return typeof edit.value === 'string' ? asSplice(edit, cell.value) : asDelta(edit, cell.value)
}

/**
 * @typedef {object} Writing A value that this page has pending writes of.
 * @property {SetEdit} latest The newest of those writes, with its whole value.
 * @property {number} pending
 * @property {number} wholes How many of them were sent whole.
 */

export class LongValues {
  /** @type {Map<string, Writing>} */
  #writings = new Map()

  /**
   * Returns the form in which an edit is sent, and what to call once it has settled.
   * @type {(edit: Edit, cell: Cell, isConnected: boolean) => [Edit, (() => void)?]}
   */
  prepare(edit, cell, isConnected) {
    if (!mayBeLong(edit, cell)) return [edit]
    const key = JSON.stringify(edit.path)
    const writing = this.#writings.get(key) ?? { latest: edit, pending: 0, wholes: 0 }
    const sent = isConnected || writing.wholes > 0 ? shorten(edit, cell) : edit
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
   * This page's pending writes of the value at `path`, if any.
   * @param {SetEdit['path']} path
   */
  find(path) {
    return this.#writings.get(JSON.stringify(path))
  }
}
