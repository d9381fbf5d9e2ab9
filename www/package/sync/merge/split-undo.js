// Divides an undo that is too large for one change, such as that of a large deletion. A large value
// is restored empty, and then filled. So each part is valid on its own, like the parts of an import.
import { jsonBytes } from '../data/change.js'
import { isWhole } from '../data/scope.js'
import { Cell } from './cell.js'
import { Draft } from './draft.js'
import { fingerprint } from './identity.js'
import { Editor } from './operations.js'
import { joinRuns, splitRuns } from './runs.js'

/** @import { Slices } from '../data/values.js' */
/** @import { Ids } from './cell.js' */
/** @import { Add, Edit, PackedEdit } from './operations.js' */

/** An object with at most this many properties is a record, which must never lack one. */
const MAX_FIELDS = 32

/**
 * A value without what is too large, and the edits that add the rest.
 * @type {(cell: Cell, path: Edit['path'], limit: number) => [value: unknown, ids: Ids, rest: Edit[]]}
 */
const hollow = (cell, path, limit) => {
  const { value, ids, scope, children } = cell
  if (isWhole(value, scope) || jsonBytes([value, ids]) <= limit) return [value, ids, []]
  if (cell.isList) {
    const items = children.map((it) => /** @type {Add['items'][0]} */ ([it.key, it.value, it.ids]))
    return [[], undefined, divideItems({ op: 'add', path, items, isGuarded: true }, cell, limit)]
  }
  /** @type {[Slices, Slices, Edit[][]]} */
  const [shell, shellIds, rest] = [{}, {}, []]
  const isRecord = children.length <= MAX_FIELDS
  for (const child of children) {
    const inner = [...path, `${child.key}`]
    const [value, ids, edits] = hollow(child, inner, isRecord ? limit / children.length : limit)
    if (isRecord) Object.assign(shell, { [child.key]: value })
    else rest.push([{ op: 'set', path: inner, value, ids, expects: fingerprint(undefined) }])
    if (isRecord && ids) shellIds[child.key] = ids
    rest.push(edits)
  }
  return [shell, Object.keys(shellIds).length > 0 ? shellIds : undefined, rest.flat()]
}

/**
 * One `add` for each item. `joinRuns` puts those together that end up in one change.
 * @type {(edit: Add, list: Cell, limit: number) => Edit[]}
 */
const divideItems = ({ items, ...edit }, list, limit) =>
  items.flatMap(([key, whole, wholeIds], i) => {
    const [value, ids, rest] = hollow(
      new Cell(list, key, whole, wholeIds),
      [...edit.path, [key]],
      limit,
    )
    const place = i > 0 && { after: items[i - 1][0] }
    /** @type {Add['items'][0]} */
    const item = ids ? [key, value, ids] : [key, value]
    return [{ ...edit, ...place, items: [item] }, ...rest]
  })

/** @type {(edit: Edit, cell: Cell | undefined, limit: number) => Edit[]} */
const divide = (edit, cell, limit) => {
  if (!cell) return [edit]
  if (edit.op === 'add' && cell.isList) return divideItems(edit, cell, limit)
  if (edit.op !== 'set') return [edit]
  const whole = new Cell(cell.parent ?? cell.scope, cell.key, edit.value, edit.ids)
  const [value, ids, rest] = hollow(whole, edit.path, limit)
  return [{ ...edit, value, ids }, ...rest]
}

/**
 * The edits of an undo, in groups of about `limit` bytes. A value that cannot be divided stays larger.
 * @type {(edits: PackedEdit[], state: Slices, limit: number) => PackedEdit[][]}
 */
export const splitUndo = (edits, state, limit) => {
  const draft = new Draft(state)
  const editor = new Editor(draft)
  /** @type {Edit[][]} */
  const groups = []
  let left = 0
  for (const whole of splitRuns(edits)) {
    for (const edit of divide(whole, draft.find(whole.path), limit)) {
      const size = jsonBytes(edit)
      if (size > left) {
        groups.push([])
        left = limit
      }
      groups[groups.length - 1].push(edit)
      left -= size
    }
    editor.apply(whole)
  }
  return groups.map(joinRuns)
}
