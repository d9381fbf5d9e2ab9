// Finds what an edit of an older version means in this one, by migrating the state before and after
// the edit.
//
// `migrate` may use clocks and random numbers, so its two results can also differ where the edit
// has done nothing. Both states are therefore migrated several times. A property on which those runs
// disagree is masked: existing data keeps its value there, and new data takes that of one run.
import { isEqual } from '../data/scope.js'
import { isContainer, isSameKind, map } from '../data/values.js'
import { compareParts } from './compare.js'
import { Draft } from './draft.js'
import { keySource } from './identity.js'
import { Editor } from './operations.js'

/** @import { Part } from '../data/parts.js' */
/** @import { Slices } from '../data/values.js' */
/** @import { Cell } from './cell.js' */
/** @import { Edit } from './operations.js' */

const MASK = '\0'
/**
 * Migrating ends when so many runs in a row have found no further property that varies. A coin toss
 * is then taken for the edit's effect less than once in a million times.
 */
const QUIET_RUNS = 10
const MAX_RUNS = 100

const unpredictable = () => new Error('`migrate` arranges the data differently each time')

/** @type {(value: unknown, found?: Set<unknown>) => Set<unknown>} */
const stringsIn = (value, found = new Set()) => {
  if (typeof value === 'string') found.add(value)
  if (isContainer(value)) for (const part of Object.values(Object(value))) stringsIn(part, found)
  return found
}

/** The runs of `migrate` on one state. */
export class MigrationRuns {
  #state
  #migrate
  /** @type {Set<unknown> | undefined} */
  #strings
  /** How many properties are masked. */
  masks = 0

  /**
   * @param {Slices} state
   * @param {(state: Slices) => Slices} migrate Returns new values for the synced paths, by name.
   */
  constructor(state, migrate) {
    this.#state = state
    this.#migrate = migrate
    this.first = migrate(state)
    this.masked = migrate(state)
    this.#mask(this.masked, this.first)
  }

  /** Migrates once more, and returns whether that has masked anything. */
  repeat() {
    const { masks } = this
    this.#mask(this.masked, this.#migrate(this.#state))
    return this.masks > masks
  }

  /** @type {(masked: any, other: any) => void} */
  #mask(masked, other) {
    const keys = Object.keys(masked)
    if (!isSameKind(masked, other) || keys.length !== Object.keys(other).length)
      throw unpredictable()
    for (const key of keys) {
      const [known, value] = [masked[key], other[key]]
      if (known === value || known === MASK) continue
      if (isContainer(known) || isContainer(value)) {
        this.#mask(known, value)
        continue
      }
      // If the users' own text changes places, equal positions no longer mean the same item.
      const isShuffled = (this.#strings ??= stringsIn(this.#state)).has(value)
      if (isShuffled || Array.isArray(masked) || value === undefined) throw unpredictable()
      masked[key] = MASK
      this.masks++
    }
  }
}

/**
 * In turns, so that a clock cannot seem to stand still at two different times.
 * @param {MigrationRuns[]} runs
 */
const repeatUntilQuiet = (runs) => {
  for (let [count, quiet] = [0, 0]; quiet < QUIET_RUNS; count++) {
    if (count === MAX_RUNS) throw unpredictable()
    quiet = runs.filter((it) => it.repeat()).length > 0 ? 0 : quiet + 1
  }
}

/**
 * What values with the shape of a cell's draft have in its place.
 * @type {(values: Slices, cell: Cell) => any}
 */
const valueAt = (values, cell) => {
  const { parent, key } = cell
  if (!parent) return values[key]
  return valueAt(values, parent)?.[parent.isList ? parent.items.indexOf(cell) : key]
}

/**
 * Leaves out an edit of a property that varies on either side. A slow clock may have been masked on
 * one side only.
 * @type {(edit: Edit, draft: Draft, before: Slices, original: Edit[]) => boolean}
 */
const isCausedByUser = (edit, draft, before, original) => {
  const cell = edit.op === 'set' && edit.value !== undefined && draft.find(edit.path)
  if (!cell) return true
  const old = valueAt(before, cell)
  if (isSameKind(old, edit.value) && !isEqual(old, cell.value))
    throw new Error('the edit would overwrite a value that `migrate` generates')
  if (edit.value === MASK || edit.value === old) return false
  return old !== MASK || original.some(({ path }) => isEqual(path, edit.path))
}

/**
 * Fills the masks in new data with the values of the first run.
 * @type {(values: Slices, after: MigrationRuns, idNames: unknown[]) => Slices}
 */
const unmask = (values, after, idNames) => {
  const [written, foreignIds] = [new Set(), new Set()]
  /** @type {(value: any, masked: any, first: any, key?: string) => any} */
  const visit = (value, masked, first, key) => {
    if (isContainer(value))
      return map(value, (part, key) => visit(part, masked?.[key], first?.[key], key))
    if (masked !== MASK) return value
    if (value === MASK) written.add(first)
    else if (idNames.includes(key)) foreignIds.add(first)
    return value === MASK ? first : value
  }
  const result = visit(values, after.masked, after.first)
  // The real migration has generated other ids for the existing data.
  if ([...written].some((value) => foreignIds.has(value)))
    throw new Error('the edit would refer to an id that `migrate` generates')
  return result
}

/**
 * The values of the synced paths after an edit. Throws if they cannot be told.
 * @param {Slices} state What was migrated from the state before the edit.
 * @param {Part[]} parts
 * @param {{ before: MigrationRuns, after: MigrationRuns, edits: Edit[] }} edit
 * @param {unknown[]} idNames
 */
export const valuesAfter = (state, parts, { before, after, edits: original }, idNames) => {
  repeatUntilQuiet([before, after])
  const draft = new Draft(state, parts)
  const context = { draft, newKey: keySource(Math.random()) }
  const edits = compareParts(parts, before.masked, after.masked, context).filter((edit) =>
    isCausedByUser(edit, draft, before.masked, original),
  )
  if (edits.length === 0 && after.masks > 0)
    throw new Error('the edit cannot be told from the values that `migrate` generates')
  const editor = new Editor(draft)
  for (const edit of edits) editor.apply(edit)
  const values = Object.fromEntries(parts.map(({ name }) => [name, draft.root(name).value]))
  return unmask(values, after, idNames)
}
