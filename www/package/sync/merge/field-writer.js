// Merges what an ordinary field writes to a text. The field may show an old version, because its
// framework renders late, or not at all during a composition.
//
// The rule: if a text is set to a field's value during that field's input, the edit is the
// difference from what the field held before. A field that held no version of the text, such as an
// empty one for a new name, replaces it like any other write.
import { align } from '../../addons/text/align.js'
import { diff } from '../../addons/text/edits.js'
import { currentFocus, lastEntry, watchFields } from '../../addons/text/field-input.js'
import {
  chainRuns,
  findVersion,
  runsFromVersion,
  valueIn,
} from '../../addons/text/field-versions.js'
import { mergeText } from '../../addons/text/merge-text.js'
import { baselineOf, rangesBetween } from '../../addons/text/ranges.js'
import { nameOf } from './identity.js'
import { historyOf } from './text-history.js'
import { baselineAt, newEdit } from './text-writer.js'

/** @import { Run } from '../../addons/text/align.js' */
/** @import { Field } from '../../addons/text/field-events.js' */
/** @import { Entry, FieldInput } from '../../addons/text/field-input.js' */
/** @import { Version } from '../../addons/text/field-versions.js' */
/** @import { Range } from '../../addons/text/ranges.js' */
/** @import { Id } from '../data/scope.js' */
/** @import { Slices } from '../data/values.js' */
/** @import { Cell } from './cell.js' */
/** @import { Draft } from './draft.js' */
/** @import { Path } from './identity.js' */
/** @import { Describe, Input } from './text-writer.js' */
/** @typedef {{ value: string, runs: Run[] }} Base A field's value, and how a text differs from it. */
/**
 * @typedef {object} Write A field that is not rendered again has a value that the text never had, so
 *   each side of its write is kept with the version that its runs lead to.
 * @property {Entry} entry
 * @property {number} rollbacks How often the text had been rolled back by then.
 * @property {Base & { text: Version }} [before] Absent if the write has replaced the text.
 * @property {Base & { text: Version }} after
 */

/** No history has more edits than this. */
const MAX_IDS = 200

/**
 * Typing is exact. Any other replacement, such as a paste, is compared like the value of a `set`.
 * @type {(from: string, input: FieldInput) => Range[]}
 */
const rangesOfInput = (from, { entry, value, caret }) => {
  const { at, remove, insert } = diff(from, value, caret)
  if (!remove && !insert) return []
  const isTyping = entry.isComposition || !remove || [...insert].length <= 1
  if (!isTyping) return rangesBetween(from, value)
  return [{ at, end: at + remove.length, length: insert.length }]
}

/**
 * The last entry, if an app writes one of its values late. That write is not merged, but the field's
 * next one must not repeat it.
 * @param {string} value
 */
const entryWith = (value) => {
  const entry = lastEntry()
  return value === entry?.after || value === entry?.before ? entry : undefined
}

export class FieldWriter {
  /**
   * Each field's last write to each text, by the name of the text's path.
   * @type {WeakMap<Field, Map<Id, Write>>}
   */
  #writes = new WeakMap()
  /**
   * The ids of this page's latest text edits.
   * @type {string[]}
   */
  #ownIds = []
  /**
   * What the store showed until its first update since the focus moved, or since a field wrote. The
   * history cannot tell that after a load.
   * @type {{ focus: number, draft: Draft } | undefined}
   */
  #earlier
  /**
   * How often each text has been rolled back, by the name of its path.
   * @type {Map<Id, number>}
   */
  #rollbacks = new Map()
  /** Set while the store has a field's value in place of the merged text. */
  isStoreBehind = false

  constructor() {
    watchFields()
  }

  /** @param {Draft} draft What the store has shown until this update. */
  noteUpdate(draft) {
    const focus = currentFocus()
    if (this.#earlier?.focus !== focus) this.#earlier = { focus, draft }
    this.isStoreBehind = false
  }

  /** @param {{ path: Path }[]} edits Edits that were not saved. */
  noteRollback(edits) {
    for (const { path } of edits) this.#rollbacks.set(nameOf(path), this.#rollbacksOf(path) + 1)
  }

  /** @param {Path} path */
  #rollbacksOf(path) {
    return this.#rollbacks.get(nameOf(path)) ?? 0
  }

  /**
   * Returns a function that describes the text edits of one change, and one to call if that change
   * is sent.
   * @param {FieldInput | undefined} input
   * @param {Input | undefined} bound Set if a bound field writes, which has merged its edit already.
   * @param {Slices} [committed]
   * @returns {[Describe, () => void]}
   */
  describer(input, bound, committed) {
    /** @type {(() => void)[]} */
    const notes = []
    /** @type {Describe} */
    const describe = (cell, to) => {
      const merged = input && !bound && to === input.value ? this.#merge(cell, input) : undefined
      // If the field has changed the text's line breaks, `newEdit` ignores the ranges.
      const edit = newEdit(merged?.known ?? bound)(cell, merged?.known.to ?? to)
      const entry = input?.entry ?? entryWith(to)
      notes.push(() => {
        this.#ownIds = [...this.#ownIds, edit.id].slice(-MAX_IDS)
        this.isStoreBehind ||= edit.text !== to
        if (!entry) return
        const baseline = baselineAt(cell, committed)
        const text = {
          value: valueIn(entry.field, edit.text),
          baseline: { ...baseline, seen: [...baseline.seen, edit.id] },
        }
        const value = input && (merged || bound) ? input.value : text.value
        this.#remember(cell, {
          entry,
          rollbacks: this.#rollbacksOf(cell.path),
          before: merged && { ...merged.base, text: { value: merged.known.from, baseline } },
          after: { value, runs: merged?.runs ?? align(value, text.value), text },
        })
      })
      return edit
    }
    return [describe, () => notes.forEach((note) => note())]
  }

  /** @type {(cell: Cell, write: Write) => void} */
  #remember(cell, write) {
    const { field } = write.entry
    this.#writes.set(field, (this.#writes.get(field) ?? new Map()).set(nameOf(cell.path), write))
    this.#earlier = undefined
  }

  /** @type {(cell: Cell, input: FieldInput) => { base: Base, known: Input, runs: Run[] } | undefined} */
  #merge(cell, input) {
    const base = this.#findBase(input.entry, cell)
    if (!base) return undefined
    const from = valueIn(input.entry.field, cell.value ?? '')
    const edit = rangesOfInput(base.value, input)
    const { text, ranges, runs } = mergeText(base.value, input.value, from, edit, base.runs)
    return { base, known: { from, to: text, ranges }, runs }
  }

  /**
   * What a field held before the inputs that it has not written yet, if that is a version of this
   * text. An app may skip inputs, such as the steps of a composition or a trailing space.
   * @type {(entry: Entry, cell: Cell) => Base | undefined}
   */
  #findBase(entry, cell) {
    const [{ field, before, origin }, history] = [entry, historyOf(cell)]
    const last = this.#writes.get(field)?.get(nameOf(cell.path))
    const value = last?.entry.origin === origin ? last.after.value : origin.value
    if (value === valueIn(field, history.text))
      return { value, runs: [{ length: value.length, side: 'both' }] }

    // The field still has the rejected input, which a merge would take for another user's deletion.
    if (last?.entry.origin === origin && last.rollbacks < this.#rollbacksOf(cell.path))
      return undefined

    const draft = this.#earlier?.focus === currentFocus() && this.#earlier.draft
    const earlier = draft ? historyOf(draft.find(cell.path)) : history
    if (value !== before && last?.entry !== entry) {
      // The skipped inputs may have reached the text in another way, such as with a new item.
      const found = findVersion(field, history, before, this.#ownIds)
      if (found && found.revision >= earlier.revision) return { value: before, runs: found.runs }
    }

    // React puts the old value back until the new one renders. But an app may empty its own field.
    const known = [last?.after, value ? last?.before : undefined].find((it) => it?.value === value)
    if (known)
      return { value, runs: chainRuns(known.runs, runsFromVersion(field, history, known.text)) }

    if (value === valueIn(field, earlier.text)) {
      const baseline = baselineOf(earlier, history)
      return { value, runs: runsFromVersion(field, history, { value, baseline }) }
    }

    const found = findVersion(field, history, value, this.#ownIds)
    // Most texts were empty once, so an older version must share a character with the current one.
    const isShared = found?.runs.some(({ side, length }) => side === 'both' && length > 0)
    return found && (isShared || found.revision > earlier.revision)
      ? { value, runs: found.runs }
      : undefined
  }
}
