// Finds what an edit of an older version means in this one, by comparing the migrated states before
// and after it. Where `migrate` generates a value (migration-runs.js), existing data keeps its own,
// and new data takes that of one run.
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
 * What values with the shape of a cell's draft have in its place.
 * @type {(values: Slices, cell: Cell) => any}
 */
const valueAt = (values, cell) => {
  const { parent, key } = cell
  if (!parent) return values[key]
  return valueAt(values, parent)?.[parent.isList ? parent.items.indexOf(cell) : key]
}

/**
 * A property may be masked on one side only. That is chance if this side has also had the other's
 * value, as with a slow clock. Otherwise it is the edit's effect, as with `done ? Date.now() : null`.
 * @type {(edit: Edit, draft: Draft, old: OldEdit) => boolean}
 */
const isCausedByUser = (edit, draft, { before, after, original }) => {
  const cell = edit.op === 'set' && edit.value !== undefined && draft.find(edit.path)
  if (!cell) return true
  const [old, key] = [valueAt(before.masked, cell), `${cell.key}`]
  if (isSameKind(old, edit.value) && !isEqual(old, cell.value))
    throw new Error('the edit would overwrite a value that `migrate` generates')
  // An item that has moved is compared with its real values.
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
    // The room has another id here than this run.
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
 * the values cannot be told.
 * @param {Slices} state What was migrated from the state before the edit.
 * @param {Part[]} parts
 * @param {OldEdit} old
 */
export const valuesAfter = (state, parts, old) => {
  const { before, after } = old
  // `after` has run once already. In this order, a clock that stands still during its runs has the
  // same time in a run of `before`.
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
