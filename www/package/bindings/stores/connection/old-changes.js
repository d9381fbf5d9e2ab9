// Converts the changes that an older version of the app has stored and not sent. Each is applied to
// a state of that version, and what that does to the migrated state becomes the new change.
import { afterOthers } from '../../../common/schedule.js'
import { CHANGE } from '../data/change.js'
import { Converter } from '../data/converter.js'
import { defaultsOf, withDefaults } from '../data/defaults.js'
import { readParts, writeParts } from '../data/parts.js'
import { isEqual, toShared } from '../data/scope.js'
import { META, getIn, isContainer, isPlain, setIn } from '../data/values.js'
import { Draft } from '../merge/draft.js'
import { isGlobal, keySource } from '../merge/identity.js'
import { adopt, applyEdits, editsTo } from '../merge/merge-state.js'
import { MergeWriter, neededDefaults } from '../merge/merge-writer.js'
import { MigrationRuns, valuesAfter } from '../merge/migrated-edit.js'
import { Editor } from '../merge/operations.js'
import { splitRuns } from '../merge/runs.js'
import { applyChange } from '../patches/patch-change.js'
import { PatchWriter } from '../patches/patch-writer.js'
import { replacement } from '../patches/patch.js'

/** @import { MigrateChanges } from '../../../storage/journals/migration.js' */
/** @import { Freshness, Written } from '../data/change.js' */
/** @import { Action, Slices } from '../data/values.js' */
/** @import { Edit } from '../merge/operations.js' */
/** @import { Model } from '../node/node-options.js' */

/**
 * Applies a change in either format. Returns nothing if one of its edits does not fit.
 * @type {(state: Slices, change: any) => Slices | undefined}
 */
const tryChange = (state, change) => {
  if (!change.edits) return applyChange(state, change, [])
  const draft = new Draft(state)
  const editor = new Editor(draft)
  const fits = splitRuns(change.edits).every((edit) => editor.apply(edit) === 'applied')
  return fits ? draft.state : undefined
}

/**
 * The values that a change brings for the paths that have none: a document's defaults, or a store's
 * first values.
 * @type {(state: Slices, change: any) => Slices}
 */
const withFirstValues = (state, change) => {
  if (!change.isLoad) return withDefaults(state, change.defaults)
  /** @type {(name: string) => boolean} */
  const isUnwritten = (name) => getIn(state, name.split('.')) === undefined
  return applyChange(state, change, Object.keys(change.changes).filter(isUnwritten))
}

/**
 * Gives the converted change the guards of the original, so that it overwrites no more than that.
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
 * New items keep their keys, because the next change may need them and may not be converted.
 * @param {Edit[]} edits
 */
const reuseKeys = (edits) => {
  const added = edits.flatMap((edit) => (edit.op === 'add' ? edit.items.map(([key]) => key) : []))
  const [keys, newKey] = [added.filter(isGlobal), keySource(Math.random())]
  return () => `${keys.shift() ?? newKey()}`
}

class Conversion {
  #model
  #parts
  #migrate
  /** The older version's state as it is stored. */
  #stored
  /** That state with the changes so far. */
  #old
  #runs
  /** The migrated state before any change. */
  #first
  /** That state with the converted changes so far. It has keys even without the option `merge`. */
  #state

  /**
   * @param {Model} model
   * @param {(slices: Slices) => Slices} migrate
   * @param {Slices} stored
   * @param {Action[]} changes
   */
  constructor(model, migrate, stored, changes) {
    const synced = model.parts.filter(({ isSynced }) => isSynced)
    /** @param {Slices} state */
    this.#migrate = (state) => {
      const migrated = migrate(structuredClone(setIn(state, [META], undefined)))
      const values = new Converter(synced).toJson(readParts(synced, migrated))
      const written = synced.filter(({ name }) => values[name] !== undefined)
      return Object.fromEntries(
        written.map(({ name, scope }) => [name, toShared(values[name], scope)]),
      )
    }
    this.#model = model
    this.#stored = stored
    this.#old = changes.reduce(withFirstValues, stored)
    this.#runs = new MigrationRuns(this.#old, this.#migrate)
    const { first } = this.#runs
    this.#parts = synced.filter(({ name }) => name in first)
    const slices = writeParts(this.#parts, {}, first)
    const old = setIn(this.#old, [META, 'unused'], [])
    const [, merge] = adopt(slices, this.#parts, model.merge ?? {}, old)
    this.#state = this.#first = { ...slices, [META]: { merge, unused: [] } }
  }

  /**
   * Takes the changes in their order. Throws if one cannot be converted, and then leaves it out of
   * the states.
   * @param {Action} change
   * @returns {Action}
   */
  convert(change) {
    if (change.isLoad) return this.#convertLoad(change)
    const old = tryChange(this.#old, change)
    if (!old || old === this.#old) throw new Error('it does not fit the state in this browser')
    const after = new MigrationRuns(old, this.#migrate)
    if (Object.keys(after.first).length !== this.#parts.length)
      throw new Error('it changes which synced paths have a value')
    const [converted, state] = this.#rewrite(change, after)
    ;[this.#old, this.#runs, this.#state] = [old, after, state]
    return change.defaults
      ? { ...converted, defaults: this.#defaults(change, converted) }
      : converted
  }

  /** @type {(change: Action, after: MigrationRuns) => [Action, Slices]} */
  #rewrite(change, after) {
    const parts = this.#parts
    const edits = splitRuns(change.edits ?? [])
    const unchanged = this.#tryUnchanged(change)
    /** @param {Slices} values */
    const staysRight = (values) => unchanged && isEqual(readParts(parts, unchanged), values)
    // Most edits are not affected, and then need no further runs of `migrate`.
    if (unchanged && staysRight(after.first)) return [change, unchanged]
    const idNames = ['id', ...Object.values(this.#model.merge ?? {})]
    const values = valuesAfter(this.#state, parts, { before: this.#runs, after, edits }, idNames)
    if (unchanged && staysRight(values)) return [change, unchanged]

    /** @type {Action} */
    const converted = { type: CHANGE, label: change.label, ...this.#write(change, edits, values) }
    const applied = converted.edits ?? editsTo(this.#state, parts, values, Math.random())
    return [converted, applyEdits(this.#state, applied)]
  }

  /**
   * The migrated state after the original change, if that still applies.
   * @param {Action} change
   */
  #tryUnchanged(change) {
    // A patch knows nothing of the keys beside the data, which later changes need.
    if (!change.edits || !this.#model.merge) return undefined
    return tryChange(this.#state, change)
  }

  /** @type {(change: Action, edits: Edit[], values: Slices) => object} */
  #write(change, edits, values) {
    const [parts, { merge }] = [this.#parts, this.#model]
    const dispatch = { before: readParts(parts, this.#state), after: values, label: change.label }
    const link = { freshness: freshnessOf(change, edits), isConnected: false }
    const options = { ...link, unwritten: [], isGesture: false }
    if (!merge) return Object(new PatchWriter(() => {}).write(parts, dispatch, options)?.fields)

    const writer = new MergeWriter({ parts, merge, defaults: [] }, () => {}, reuseKeys(edits))
    writer.show(this.#state, dispatch.before)
    const written = /** @type {Written} */ (writer.write(parts, dispatch, options))
    /** @type {{ edits?: Edit[] }} */
    const { edits: converted = [] } = written.fields
    // `migrate` may number items, and then another page's new item has the same id.
    const guarded = converted.map((it) => (it.op === 'add' ? { ...it, isGuarded: true } : it))
    // Without `bases`, the judge reports every edit whose item it does not find.
    return { edits: guarded }
  }

  /**
   * The migrated defaults that a converted change leads into.
   * @type {(change: Action, converted: Action) => unknown}
   */
  #defaults(change, converted) {
    // An attached store has a default for each of its keys.
    const isNested = change.defaults.some((/** @type {Edit} */ { path }) => path.length > 2)
    const all = this.#parts
      .flatMap(({ path }) => defaultsOf(getIn(this.#first, path), path))
      .flatMap((it) => [
        it,
        ...(isNested && isPlain(it.value) ? defaultsOf(it.value, it.path) : []),
      ])
    return neededDefaults(all, converted.edits, this.#stored)
  }

  /** @type {(load: Action) => Action} */
  #convertLoad(load) {
    const changes = this.#parts
      .filter(({ path }) => getIn(this.#stored, path) === undefined)
      .map(({ name, path, scope }) => [name, replacement(getIn(this.#first, path), scope)])
    return { ...load, changes: Object.fromEntries(changes) }
  }
}

/**
 * @param {Model} model
 * @param {(slices: any, from: number) => any} migrate The app's.
 * @param {(state: Slices, change: Action) => Slices} reduce
 * @returns {MigrateChanges}
 */
export const changeMigrator =
  (model, migrate, reduce) =>
  async ({ version, json, actions }, changes) => {
    // The other actions cannot change a synced path.
    const stored = actions.filter((it) => it?.type === CHANGE).reduce(reduce, JSON.parse(json))
    /** @param {Slices} slices */
    const run = (slices) => migrate(slices, version) ?? slices
    const conversion = new Conversion(model, run, stored, changes)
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
