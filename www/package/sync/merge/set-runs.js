// Writes many similar `set` edits as columns, so that a bulk change names their path once. The form is
// stored, so `splitSets` must never change its results. Three edits that tick todos would be:
//
//     { op: 'sets', count: 3, path: ['doc', 'todos'], steps: [[['a'], ['b'], ['c']], ['done']], value: [true] }
//
// A column has an entry for each edit, or one for all of them. In `steps`, `null` stands for the condition
// that a record's id is the key before it.
import { spend } from '../../common/work.js'

/** @import { Path, Step } from './identity.js' */
/** @import { PackedEdit, SetEdit } from './operations.js' */
/**
 * @typedef {{ op: 'sets', count: number, path: Path, steps: (Step | null)[][] }
 *   & { [Field in (typeof FIELDS)[number]]?: unknown[] }} Sets
 */

const FIELDS = /** @type {const} */ (['value', 'expects', 'was', 'isNew', 'isInferred'])
/** Fewer edits stay as they are. */
const MIN_COUNT = 32
/** A longer string is repeated, so that a small change cannot stand for a very large one. */
const MAX_CONSTANT = 32

/**
 * Edits with the same result fit into one run. Others have none.
 * @param {any} edit
 */
const formOf = (edit) => {
  if (edit.op !== 'set') return undefined
  let form = edit.path.length << FIELDS.length
  for (const key in edit) {
    if (key === 'op' || key === 'path' || edit[key] === undefined) continue
    const index = FIELDS.indexOf(/** @type {any} */ (key))
    if (index < 0) return undefined
    form |= 1 << index
  }
  return form
}

/** @type {(a: any, b: any) => boolean} */
const isSameStep = (a, b) =>
  a === b ||
  (typeof a === 'object' && typeof b === 'object' && a?.[0] === b?.[0] && a?.id === b?.id)

/** @type {(a: any, b: unknown) => boolean} */
const isSameConstant = (a, b) => Object.is(a, b) && Object(a) !== a && !(a?.length > MAX_CONSTANT)

/** @type {<T>(entries: T[], isSame: (a: T, b: T) => boolean) => T[]} */
const columnOf = (entries, isSame) =>
  entries.every((it) => isSame(entries[0], it)) ? [entries[0]] : entries

/** @type {(edits: any[]) => Sets} */
const toRun = (edits) => {
  const [first] = edits
  /** @type {(Step | null)[][]} */
  const columns = first.path.map((/** @type {Step} */ _, /** @type {number} */ i) =>
    columnOf(
      edits.map(({ path }) => (i > 0 && path[i].id === path[i - 1] ? null : path[i])),
      isSameStep,
    ),
  )
  const length = [...columns, []].findIndex((column) => column.length !== 1)
  /** @type {Sets} */
  const run = {
    op: 'sets',
    count: edits.length,
    path: first.path.slice(0, length),
    steps: columns.slice(length),
  }
  for (const field of FIELDS)
    if (first[field] !== undefined)
      run[field] = columnOf(
        edits.map((edit) => edit[field]),
        isSameConstant,
      )
  return run
}

/**
 * Call this last, on edits that are about to be sent or committed.
 * @type {(edits: PackedEdit[]) => PackedEdit[]}
 */
export const joinSets = (edits) => {
  if (edits.length < MIN_COUNT) return edits
  const forms = edits.map(formOf)
  /** @type {PackedEdit[]} */
  const joined = []
  for (let start = 0, end = 1; start < edits.length; start = end++) {
    const [form, part] = [forms[start], edits[start].path[0]]
    while (form !== undefined && forms[end] === form && edits[end].path[0] === part) end++
    const run = edits.slice(start, end)
    joined.push(...(run.length < MIN_COUNT ? run : [toRun(run)]))
  }
  return joined
}

/** @param {Sets} run */
const columnsOf = (run) => [
  ...run.steps,
  ...FIELDS.map((it) => run[it]).filter((it) => it !== undefined),
]

/** @param {any} run A page's, whose path is valid. */
export const isRun = (run) =>
  Number.isInteger(run.count) &&
  run.count > 0 &&
  Array.isArray(run.steps) &&
  columnsOf(run).every((it) => Array.isArray(it) && [1, run.count].includes(it.length))

/**
 * About how many characters of JSON the edits of a run would have besides.
 * @param {Sets} run
 */
export const savedBy = (run) => {
  const constants = columnsOf(run).filter(({ length }) => length === 1)
  return run.count * (JSON.stringify([run.path, constants]).length + 32)
}

/** @type {(run: Sets) => SetEdit[]} */
const splitSets = (run) => {
  spend(savedBy(run))
  const fields = FIELDS.filter((field) => run[field] !== undefined)
  /** @type {(column: any, index: number) => any} */
  const entryOf = (column, index) => column[column.length > 1 ? index : 0]
  return Array.from({ length: run.count }, (_, i) => {
    const path = [...run.path]
    for (const column of run.steps) path.push(entryOf(column, i) ?? { id: path.at(-1) })
    /** @type {any} */
    const edit = { op: 'set', path }
    for (const field of fields) edit[field] = entryOf(run[field], i)
    return edit
  })
}

/** @type {(edit: PackedEdit) => Exclude<PackedEdit, Sets>[]} */
export const eachSet = (edit) => (edit.op === 'sets' ? splitSets(edit) : [edit])
