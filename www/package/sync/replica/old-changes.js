// Converts the changes that an older version of the app has stored and not sent. Each change is
// applied to a state of that version. The states before and after it are migrated, and their
// difference becomes the new change.
import { rangesOf, runsFrom, stepsOf } from '../../addons/text/ranges.js'
import { afterOthers } from '../../common/schedule.js'
import { CHANGE } from '../data/change.js'
import { Converter } from '../data/converter.js'
import { defaultsOf, withDefaults } from '../data/defaults.js'
import { readParts, writeParts } from '../data/parts.js'
import { isEqual, toShared } from '../data/scope.js'
import { META, getIn, isContainer, isPlain, pick, setIn } from '../data/values.js'
import { Draft } from '../merge/draft.js'
import { isGlobal, keySource } from '../merge/identity.js'
import { adopt, applyEdits } from '../merge/merge-state.js'
import { MergeWriter, neededDefaults } from '../merge/merge-writer.js'
import { valuesAfter } from '../merge/migrated-edit.js'
import { MigrationRuns } from '../merge/migration-runs.js'
import { splitRuns } from '../merge/runs.js'
import { applySteps, textEditsIn } from '../merge/text-edits.js'
import { historyOf } from '../merge/text-history.js'
import { applyChange } from '../patches/patch-change.js'
import { replacement } from '../patches/patch.js'
import { inverseOf, tryChange } from './try-change.js'

/** @import { TextHistory } from '../../addons/text/spans.js' */
/** @import { MigrateChanges } from '../../storage/journals/migration.js' */
/** @import { Freshness, Written } from '../data/change.js' */
/** @import { Defaults } from '../data/defaults.js' */
/** @import { Action, Slices } from '../data/values.js' */
/** @import { Migration } from '../merge/migration-runs.js' */
/** @import { Edit, PackedEdit } from '../merge/operations.js' */
/** @import { AuthoredValues } from '../merge/authored-values.js' */
/** @import { TextEdit } from '../merge/text-history.js' */
/** @import { Model } from '../node/node-options.js' */
/** @import { Applied } from './try-change.js' */
/**
 * @callback ChangeMigrator
 * @param {Model} model
 * @param {(slices: any, from: number) => any} migrate The app's option `migrate`.
 * @param {(state: Slices, change: Action) => Slices} reduce
 * @param {AuthoredValues} [authored] A document's notes, from which it reports rejected edits.
 * @returns {MigrateChanges}
 */

/**
 * Adds to a state the values that a change carries for unwritten paths: a document's defaults, or a
 * store's first values.
 * @type {(state: Slices, change: any) => Slices}
 */
const withFirstValues = (state, change) => {
  if (!change.isLoad) return withDefaults(state, change.defaults)
  /** @type {(name: string) => boolean} */
  const isUnwritten = (name) => getIn(state, name.split('.')) === undefined
  return applyChange(state, change, Object.keys(change.changes).filter(isUnwritten))
}

/**
 * Infers from a change's guards how fresh the page's data was. The converted change is written with
 * the same freshness, so that it overwrites no more than the original would.
 * @type {(change: Action, edits: Edit[]) => Freshness}
 */
const freshnessOf = (change, edits) => {
  if (change.isEarly) return 'early'
  if (!change.edits)
    return JSON.stringify(change.changes).includes('"expects":') ? 'cached' : 'live'
  const guarded = edits.filter((edit) => edit.op === 'set').filter(({ expects }) => expects)
  if (guarded.length === 0) return 'live'
  return guarded.every(({ value }) => isContainer(value)) ? 'cached' : 'early'
}

/**
 * Returns a key source that reuses the keys of the items that `edits` add. The next change may
 * refer to those keys, and may be sent unconverted.
 * @param {Edit[]} edits
 */
const reuseKeys = (edits) => {
  const added = edits.flatMap((edit) => (edit.op === 'add' ? edit.items.map(([key]) => key) : []))
  const [keys, newKey] = [added.filter(isGlobal), keySource(Math.random())]
  return () => `${keys.shift() ?? newKey()}`
}

/**
 * Gives converted text edits the ids of the originals, by which later edits refer to them. An edit
 * that carries its author's text keeps doing so. If `migrate` has left the text as it was, the edit
 * also keeps the exact steps that it took in the old state, which a comparison would widen to whole
 * words.
 * @type {(edits: Edit[], applied: Applied, before: Slices) => Edit[]}
 */
const withTextIds = (edits, applied, before) => {
  const texts = textEditsIn(splitRuns(applied.change.edits ?? []))
  /** @type {(state: Slices, edit: TextEdit) => TextHistory} */
  const textIn = (state, { path }) => historyOf(new Draft(state).find(path))
  return edits.map((edit) => {
    const old = edit.op === 'text' && texts.shift()
    if (!old) return edit
    const base = textIn(before, edit).text
    const [{ text, revision }, next] = [textIn(applied.before, old), textIn(applied.state, old)]
    const isSame = text === base && next.text === applySteps(base, edit)
    const steps = isSame
      ? stepsOf(text, next.text, rangesOf(runsFrom(next, { revision, seen: [] }, text)))
      : edit.steps
    return { ...edit, id: old.id, steps, ...(old.base !== undefined && { base }) }
  })
}

/**
 * The values of `state` that `other` lacks, as defaults.
 * @type {(state: any, other: any, parent: string[]) => Defaults}
 */
const missingIn = (state, other, parent) =>
  defaultsOf(state, parent).flatMap(({ path, value }) => {
    const known = getIn(other, path.slice(-1))
    if (known === undefined) return { path, value }
    return isPlain(value) && isPlain(known) ? missingIn(value, known, path) : []
  })

class Conversion {
  #model
  #parts
  /** @type {Migration} */
  #migration
  /** The older version's state as it is stored. */
  #stored
  /** The stored state with the original changes so far. */
  #old
  #runs
  /**
   * The runs of `migrate` on the old state before any change. `#state` starts from their result.
   */
  #firstRuns
  /** The migrated state before any change. */
  #migrated
  /** The migrated state with the converted changes so far. */
  #state
  /**
   * By a change's `id`: the edits that undo it in the old state, and in the migrated one.
   * @type {Map<string, PackedEdit[][]>}
   */
  #inverses = new Map()
  #authored

  /**
   * @param {Model} model
   * @param {(slices: Slices) => Slices} migrate
   * @param {Slices} stored
   * @param {Action[]} changes
   * @param {AuthoredValues} [authored]
   */
  constructor(model, migrate, stored, changes, authored) {
    const synced = model.parts.filter(({ isSynced }) => isSynced)
    /** @param {string} json */
    const run = (json) => {
      const values = new Converter(synced).toJson(readParts(synced, migrate(JSON.parse(json))))
      const written = synced.filter(({ name }) => values[name] !== undefined)
      return Object.fromEntries(
        written.map(({ name, scope }) => [name, toShared(values[name], scope)]),
      )
    }
    const idNames = Object.values(model.merge ?? {}).filter((rule) => typeof rule === 'string')
    this.#migration = { run, idNames: ['id', ...idNames], sameRuns: 0 }
    this.#model = model
    this.#stored = stored
    this.#authored = authored
    this.#old = changes.reduce(withFirstValues, stored)
    this.#runs = this.#firstRuns = this.#runsOn(this.#old)
    const { first } = this.#runs
    this.#parts = synced.filter(({ name }) => name in first)
    const slices = writeParts(this.#parts, {}, first)
    // Without the first values, because the room has not migrated those, and derives their keys anew.
    const old = setIn(stored, [META, 'unused'], [])
    const [, merge] = adopt(slices, this.#parts, model.merge ?? {}, old)
    this.#state = this.#migrated = { ...slices, [META]: { merge, unused: [] } }
  }

  /** @param {Slices} state */
  #runsOn(state) {
    return new MigrationRuns(setIn(state, [META], undefined), this.#migration)
  }

  /**
   * Converts the next change. Call it with the changes in order. If a change cannot be converted,
   * this throws, and later changes are converted without it.
   * @param {Action} change
   * @returns {Action}
   */
  convert(change) {
    if (change.isLoad) return this.#convertLoad(change)
    // An undo has no edits if its page could not predict them.
    if (change.edits?.length === 0) return change
    this.#noteIds(change, this.#old)
    const undo = this.#tryInverses(change)
    const old = undo?.old ?? tryChange(this.#old, change)
    if (!old || old.state === this.#old)
      throw new Error('it does not fit the state in this browser')
    const after = this.#runsOn(old.state)
    if (Object.keys(after.first).length !== this.#parts.length)
      throw new Error('it changes which synced paths have a value')
    const converted = undo?.converted ?? this.#rewrite(old, after)
    // The next conversion finds items by their position in both states.
    if (!after.hasSameItems(readParts(this.#parts, converted.state)))
      throw new Error('it has another result after `migrate`')
    if (change.id && old.edits && converted.edits)
      this.#inverses.set(change.id, [old, converted].map(inverseOf))
    const defaults = change.defaults && { defaults: this.#defaultsFor(converted.change) }
    this.#noteIds(converted.change, this.#state)
    ;[this.#old, this.#runs, this.#state] = [old.state, after, converted.state]
    return { ...converted.change, ...defaults }
  }

  /**
   * The page never shows the states of a conversion. If somebody has deleted an item since, only
   * they have its id for the report of a rejected edit.
   * @type {(change: Action, state: Slices) => void}
   */
  #noteIds({ edits }, state) {
    if (!this.#authored || !edits) return
    const draft = new Draft(state)
    for (const { path } of splitRuns(edits)) this.#authored.noteIds(path, draft)
  }

  /**
   * An undo of converted changes becomes their inverse, as the judge will make it
   * (node/real-inverses.js). Its items then return with the keys that later edits use.
   * @type {(change: Action) => { old: Applied, converted: Applied } | undefined}
   */
  #tryInverses({ label, id, reverts = [] }) {
    const known = [...new Set(reverts)].map((id) => this.#inverses.get(id))
    if (known.length === 0 || known.includes(undefined)) return undefined
    const [old, converted] = [this.#old, this.#state].map((state, i) => {
      const edits = known.flatMap((inverses) => inverses?.[i] ?? [])
      return tryChange(state, { type: CHANGE, label, ...(id && { id }), reverts, edits })
    })
    return old && converted && { old, converted }
  }

  /** @type {(old: Applied, after: MigrationRuns) => Applied} */
  #rewrite(old, after) {
    const [parts, { change }] = [this.#parts, old]
    const original = splitRuns(change.edits ?? [])
    const unchanged = this.#tryUnchanged(change)
    /** @param {Slices} values */
    const staysRight = (values) => unchanged && isEqual(readParts(parts, unchanged.state), values)
    // The migration does not affect most edits, and those need no further runs of `migrate`.
    if (unchanged && staysRight(after.first)) return unchanged
    if (!this.#firstRuns.isRepeated) this.#firstRuns.repeat()
    const { values, ids } = valuesAfter(this.#state, parts, { before: this.#runs, after, original })
    if (unchanged && staysRight(values)) return unchanged

    const { randomIds, derivedIds } = this.#firstRuns
    if (ids.some((id) => randomIds.has(id)))
      throw new Error('the edit would refer to an id that `migrate` generates')
    // An id that `migrate` derives may depend on the item's position. If the room had other items
    // than this browser's copy, the same id may name a different item there.
    const isBlind = ids.some((id) => derivedIds.has(id))
    const freshness = isBlind ? 'early' : freshnessOf(change, original)
    const edits = withTextIds(this.#write(values, freshness, original), old, this.#state)
    const kept = pick(
      change,
      ['label', 'id', 'reverts'].filter((key) => key in change),
    )
    const [before, state] = [this.#state, applyEdits(this.#state, edits)]
    return { change: { type: CHANGE, ...kept, edits }, edits, before, state }
  }

  /**
   * Applies the original change to the migrated state, if it still fits.
   * @param {Action} change
   */
  #tryUnchanged(change) {
    // A patch does not update the stored item keys, which later changes need.
    return change.edits ? tryChange(this.#state, change) : undefined
  }

  /** @type {(after: Slices, freshness: Freshness, original: Edit[]) => Edit[]} */
  #write(after, freshness, original) {
    const [parts, { merge = {} }] = [this.#parts, this.#model]
    const dispatch = { before: readParts(parts, this.#state), after, label: '' }
    const context = { freshness, committed: this.#migrated, isConnected: false, mayBeLate: true }
    const options = { ...context, unwritten: [], isGesture: false }
    const writer = new MergeWriter({ parts, merge, defaults: [] }, () => {}, reuseKeys(original))
    writer.show(this.#state, dispatch.before)
    const written = /** @type {Written} */ (writer.write(parts, dispatch, options))
    /** @type {Edit[]} */
    const edits = Object(written.fields).edits ?? []
    // If `migrate` numbers the items, another page's new item may have the same id, so each `add`
    // is guarded. `bases` is left out, so that the judge reports every edit whose item it does not
    // find.
    return edits.map((edit) => (edit.op === 'add' ? { ...edit, isGuarded: true } : edit))
  }

  /**
   * The migrated defaults of a document, limited to those that a change needs.
   * @param {Action} change
   */
  #defaultsFor({ edits }) {
    const { first } = this.#firstRuns
    try {
      return neededDefaults(missingIn(first, this.#runsOn(this.#stored).first, []), edits)
    } catch {
      // `migrate` needs a key that somebody else has stored since this browser's copy was made.
      return neededDefaults(missingIn(first, this.#stored, []), edits)
    }
  }

  /** @type {(load: Action) => Action} */
  #convertLoad(load) {
    const changes = this.#parts
      .filter(({ path }) => getIn(this.#stored, path) === undefined)
      .map(({ name, scope }) => [name, replacement(this.#firstRuns.first[name], scope)])
    return { ...load, changes: Object.fromEntries(changes) }
  }
}

/** @type {ChangeMigrator} */
export const changeMigrator =
  (model, migrate, reduce, authored) =>
  async ({ version, json, actions }, changes) => {
    // Only changes can alter a synced path, so other actions are skipped.
    const stored = actions.filter((it) => it?.type === CHANGE).reduce(reduce, JSON.parse(json))
    /** @param {Slices} slices */
    const run = (slices) => migrate(slices, version) ?? slices
    const conversion = new Conversion(model, run, stored, changes, authored)
    const results = []
    for (const change of changes) {
      await new Promise((resolve) => afterOthers(() => resolve(undefined)))
      try {
        results.push({ change: conversion.convert(change) })
      } catch (error) {
        results.push({ error })
      }
    }
    return results
  }
