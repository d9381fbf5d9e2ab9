// Hands a document's unsaved edits back to their author. An edit has only the characters that it
// inserts, and the path of a moved item has a hash in place of its id. By the time that an edit
// fails, its item may be gone. So the page notes both while it still shows the item.
import { freeze } from '../../common/freeze.js'
import { forApp } from '../../common/tables.js'
import { idOf } from '../data/scope.js'
import { describe, inserts, sourceOf } from './conflicts.js'
import { isHidden, nameOf, readable } from './identity.js'
import { splitRuns } from './runs.js'
import { applySteps } from './text-edits.js'

/** @import { Dropped, Update } from '../data/change.js' */
/** @import { Id } from '../data/scope.js' */
/** @import { Draft } from './draft.js' */
/** @import { Path } from './identity.js' */
/** @import { LongValues } from './long-values.js' */
/** @import { PackedEdit } from './operations.js' */
/** @import { TextEdit } from './text-history.js' */
/**
 * @typedef {{ ids: string[], text: string, isReported?: boolean }} Burst The edits of one text that
 *   were pending together, and the text after the last of them.
 */

/** The number of recently edited texts, and of items, that a page remembers. */
const MAX_NOTES = 1000

/** @type {<Value>(notes: Map<Id, Value>, key: Id, value: Value) => void} */
const remember = (notes, key, value) => {
  notes.delete(key)
  const [oldest] = notes.set(key, value).keys()
  if (notes.size > MAX_NOTES) notes.delete(oldest)
}

export class AuthoredValues {
  /**
   * By the name of each text.
   * @type {Map<Id, Burst>}
   */
  #bursts = new Map()
  /**
   * The ids of items whose key is not their id.
   * @type {Map<Id, Id | undefined>}
   */
  #ids = new Map()
  #longValues
  #shown

  /**
   * @param {LongValues} longValues
   * @param {() => Draft} shown What the page shows now.
   */
  constructor(longValues, shown) {
    this.#shown = shown
    this.#longValues = longValues
  }

  /**
   * Call this with each edit that the page writes, and the draft before it.
   * @type {(edit: PackedEdit, draft: Draft) => void}
   */
  note(edit, draft) {
    this.noteIds(edit.path, draft)
    if (edit.op === 'text') this.#noteText(edit, draft.find(edit.path)?.value ?? '')
  }

  /**
   * Call this with each pending edit, because an undo or an earlier page may have written it.
   * @type {(edit: PackedEdit, draft: Draft) => void}
   */
  notePending(edit, draft) {
    this.noteIds(edit.path, draft)
    this.#inferText(edit, draft)
  }

  /** @type {(edit: PackedEdit, draft?: Draft) => void} */
  #inferText(edit, draft) {
    if (edit.op !== 'text' || this.#burstOf(edit)) return
    const previous = this.#burstOf({ path: edit.path, id: edit.seen.at(-1) })
    const texts = [edit.base, previous?.text, draft?.find(edit.path)?.value]
    const text = texts.find((it) => typeof it === 'string' && it.length === edit.steps[0]?.length)
    if (text !== undefined) this.#noteText(edit, text)
  }

  /** @type {(edit: TextEdit, before: string) => void} */
  #noteText(edit, before) {
    const burst = { ids: [...edit.seen, edit.id], text: applySteps(before, edit) }
    remember(this.#bursts, nameOf(edit.path), burst)
  }

  /**
   * Call this with a path and a draft that has its items, if the page may never show that draft.
   * The draft may come from another bundle, so `instanceof` does not work on its cells.
   * @type {(path: Path, draft: Draft) => void}
   */
  noteIds(path, draft) {
    for (const [i, step] of path.entries()) {
      if (!Array.isArray(step) || !isHidden(step[0]) || this.#ids.has(step[0])) continue
      const item = draft.find(path.slice(0, i + 1))
      if (item?.parent) remember(this.#ids, step[0], idOf(item.value, item.parent.scope))
    }
  }

  /**
   * A move gives an item the name of its path as its key. Later edits use that key even if the move
   * fails, and then no state has it.
   * @param {Path} path
   */
  #noteName(path) {
    const step = path.at(-1)
    if (Array.isArray(step) && !isHidden(step[0])) remember(this.#ids, nameOf(path), step[0])
  }

  /** @param {Dropped['source']} source */
  #burstOf(source) {
    const burst = source?.id === undefined ? undefined : this.#bursts.get(nameOf(source.path))
    return burst?.ids.includes(`${source?.id}`) ? burst : undefined
  }

  /**
   * An entry of the judge, with real ids and the whole text.
   * @type {(entry: Dropped) => Dropped}
   */
  complete({ path, value, source }) {
    if (source) this.#noteName(source.path)
    return {
      path: source ? readable(source.path, this.#ids) : path,
      value: this.#burstOf(source)?.text ?? value,
    }
  }

  /**
   * Completes the entries of a conflict. It leaves out typing that an earlier conflict has handed
   * back already.
   * @param {Dropped[]} dropped
   */
  ofConflict(dropped) {
    return dropped.flatMap((entry) => {
      const burst = this.#burstOf(entry.source)
      if (burst?.isReported) return []
      if (burst) burst.isReported = true
      return this.complete(entry)
    })
  }

  /**
   * All that a failed change would have written.
   * @param {PackedEdit[]} edits
   */
  ofFailure(edits) {
    return splitRuns(edits).map((edit) => {
      // The page has never shown an older version's edit that it could not convert.
      this.noteIds(edit.path, this.#shown())
      this.#inferText(edit)
      const isDifference = edit.op === 'splice' || edit.op === 'delta'
      const whole = (isDifference && this.#longValues.find(edit.path)?.latest) || edit
      return this.complete({ ...describe(whole), source: sourceOf(edit) })
    })
  }

  /**
   * The characters and items that a failed undo would have brought back.
   * @param {PackedEdit[]} edits
   */
  ofUndo(edits) {
    return this.ofFailure(edits.filter(inserts))
  }

  /**
   * The changed keys of an edit that could not become a change, such as one with `NaN` in it.
   * @type {(update: Update) => Dropped[]}
   */
  ofUnwritten({ before, after }) {
    return Object.keys({ ...before.doc, ...after.doc })
      .filter((key) => !Object.is(before.doc[key], after.doc[key]))
      .map((key) => ({ path: ['doc', key], value: forApp(freeze(after.doc[key])) }))
  }
}
