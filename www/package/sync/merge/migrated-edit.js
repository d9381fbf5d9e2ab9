// Finds what an edit of an older version means in this one, by comparing the migrated states before
// and after it. Where `migrate` generates a value, such as a timestamp (migration-runs.js),
// existing data keeps its current value, and new data gets the value from the first run.
import { isEqual } from '../data/scope.js'
import { isContainer, isSameKind, map } from '../data/values.js'
import { compareParts } from './compare.js'
import { Draft } from './draft.js'
import { keySource } from './identity.js'
import { MASK } from './migration-runs.js'
import { Editor } from './operations.js'

/** @import { Part } from '../data/parts.js' */
/** @import { Slices } from '../data/values.js' */
/** @import { Cell } from './cell.js' */
/** @import { MigrationRuns } from './migration-runs.js' */
/** @import { Edit } from './operations.js' */
/** @typedef {{ before: MigrationRuns, after: MigrationRuns, original: Edit[] }} OldEdit */

/**
 * The value at a cell's position in `values`, which must have the same shape as the cell's draft.
 * @type {(values: Slices, cell: Cell) => any}
 */
const valueAt = (values, cell) => {
  const { parent, key } = cell
  if (!parent) return values[key]
  return valueAt(values, parent)?.[parent.isList ? parent.items.indexOf(cell) : key]
}

/**
 * Whether a difference between the masked states comes from the user's edit. A property may be
 * masked in only one of the two states. If the runs on that state have also produced the other
 * state's value, the difference is chance, as with a slow clock. Otherwise the edit has caused it,
 * as with `done ? Date.now() : null`.
 * @type {(edit: Edit, draft: Draft, old: OldEdit) => boolean}
 */
const isCausedByUser = (edit, draft, { before, after, original }) => {
  const cell = edit.op === 'set' && edit.value !== undefined && draft.find(edit.path)
  if (!cell) return true
  const [old, key] = [valueAt(before.masked, cell), `${cell.key}`]
  if (isSameKind(old, edit.value) && !isEqual(old, cell.value))
    throw new Error('the edit would overwrite a value that `migrate` generates')
  // A moved item is compared with the draft's real values, so an unchanged mask can look like an
  // edit.
  if (edit.value === old) return false
  if (edit.value === MASK) return !after.varied.get(key)?.has(old)
  const isChance = old === MASK && before.varied.get(key)?.has(edit.value)
  return !isChance || original.some(({ path }) => isEqual(path, edit.path))
}

/**
 * Fills the masks in new data with the values of the first run.
 * @type {(values: Slices, after: MigrationRuns) => Slices}
 */
const unmask = (values, { masked, first, randomIds, derivedIds }) => {
  const [written, existing] = [new Set(), new Set()]
  /** @type {(value: any, masked: any, first: any) => any} */
  const visit = (value, masked, first) => {
    if (isContainer(value))
      return map(value, (part, key) => visit(part, masked?.[key], first?.[key]))
    if (masked !== MASK) return value
    if (value === MASK) written.add(first)
    // Existing data has a different generated value here than this run has produced.
    else if (value !== first) existing.add(first).add(value)
    return value === MASK ? first : value
  }
  const result = visit(values, masked, first)
  if ([...written].some((it) => existing.has(it) && (randomIds.has(it) || derivedIds.has(it))))
    throw new Error('the edit would refer to an id that `migrate` generates')
  return result
}

/**
 * The ids by which an edit finds existing items.
 * @param {Edit} edit
 */
const idsIn = (edit) => [
  ...[...edit.path, ...(edit.op === 'move' ? edit.to : [])].flatMap((step) => {
    if (typeof step === 'string') return []
    return Array.isArray(step) ? step : step.id
  }),
  ...(edit.op === 'order' ? edit.places.flatMap(({ ids }) => ids) : []),
]

/**
 * The values of the synced paths after an edit, and the ids of the items that it changes. Throws if
 * the edit cannot be separated from the values that `migrate` generates.
 * @param {Slices} state The migrated state before the edit.
 * @param {Part[]} parts
 * @param {OldEdit} old
 */
export const valuesAfter = (state, parts, old) => {
  const { before, after } = old
  // `after` has run once already, so this order puts the runs of `before` between its runs. If the
  // clock does not tick during the runs of `after`, the runs of `before` see the same time.
  before.repeat()
  after.repeat()
  const draft = new Draft(state, parts)
  const context = { draft, newKey: keySource(Math.random()) }
  const edits = compareParts(parts, before.masked, after.masked, context).filter((edit) =>
    isCausedByUser(edit, draft, old),
  )
  if (edits.length === 0 && !isEqual(before.first, after.first))
    throw new Error('the edit cannot be told from the values that `migrate` generates')
  const editor = new Editor(draft)
  for (const edit of edits) editor.apply(edit)
  const values = Object.fromEntries(parts.map(({ name }) => [name, draft.root(name).value]))
  return { values: unmask(values, after), ids: edits.flatMap(idsIn) }
}
