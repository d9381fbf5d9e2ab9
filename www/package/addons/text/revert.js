// Takes some of a text's edits back, and keeps the others. Every undo of text uses this.
//
// It replays a log of edits on pieces of text. Deleted pieces stay in the row, so they come back
// between the same neighbors. Where an insertion meets deleted pieces, these rules give its place:
//
// 1. It follows the character that its author saw on the left, even if that is deleted by now.
// 2. If this user has typed that character in place of deleted ones, it follows those, too. So what
//    continues a new word also continues the old one.
// 3. What an undo restores follows the deleted piece of which it is a copy.
import { previousId } from './edits.js'
import { oldestRevision, rangesOf, runsSince, stepsOf } from './ranges.js'

/** @import { Deleted, Run } from './align.js' */
/** @import { EditStep } from './edits.js' */
/** @import { Range } from './ranges.js' */
/** @import { TextHistory } from './spans.js' */
/**
 * @typedef {object} Entry An edit in a log.
 * @property {string} id
 * @property {string} [alias] The id by which the ranges of later edits refer to it, if not `id`.
 * @property {Range[]} ranges
 * @property {Set<string>} [reverses] The edits that it takes back, if it is an undo or redo.
 * @property {boolean} [isForeign] Whether that undo or redo is another user's.
 */
/** @typedef {Map<string, Pick<Entry, 'reverses' | 'isForeign'>>} Undos By their ids. */
/** @typedef {Entry & { time: number, isOwn: boolean }} Edit */
/**
 * @typedef {{ length: number, addedBy: Edit[], removedBy?: Edit }} Piece Some characters. `addedBy`
 *   has each undo that has brought them back, newest first, and then the edit that has typed them.
 */

/** How many entries a log keeps. */
export const MAX_ENTRIES = 10_000

/**
 * The entries after a revision. Without `undos`, the id of an undo tells which edit it reverses.
 * @type {(history: TextHistory, undos?: Undos, revision?: number) => Entry[]}
 */
export const entriesOf = (history, undos, revision = oldestRevision(history)) =>
  history.edits.slice(revision - oldestRevision(history)).map((id, i) => ({
    id,
    ranges: rangesOf(runsSince(history, { revision: revision + i, seen: [] }, revision + i + 1)),
    ...(undos ? undos.get(id) : id.includes('.') && { reverses: new Set([previousId(id)]) }),
  }))

/** @param {Piece} piece */
const addedAt = ({ addedBy }) => addedBy[0]?.time ?? -1

/** @param {Piece | undefined} piece */
const removedAt = (piece) => piece?.removedBy?.time ?? Infinity

/**
 * Cuts the row after `offset` characters of the pieces that count, by default the visible ones.
 * Returns the index after the cut, or 0 if they have too few.
 * @type {(pieces: Piece[], offset: number, counts?: (piece: Piece) => boolean) => number}
 */
const cut = (pieces, offset, counts = (piece) => !piece.removedBy) => {
  let index = 0
  for (; offset > 0; index++) {
    const piece = pieces[index]
    if (!piece) return 0
    if (!counts(piece)) continue
    if (piece.length > offset) {
      pieces.splice(index + 1, 0, { ...piece, length: piece.length - offset })
      piece.length = offset
    }
    offset -= piece.length
  }
  return index
}

/**
 * Inserts a piece at an index of the row, or else as near to it as the visible offset `at` allows.
 * @type {(pieces: Piece[], at: number, piece: Piece, index: number) => void}
 */
const insert = (pieces, at, piece, index) => {
  const [start, left] = [cut(pieces, at), pieces[index - 1]]
  let [end, from, to] = [start, index, index]
  while (pieces[end].removedBy) end++
  // If visible text lies in between, the deleted neighbors of that index come along.
  /** @param {Piece} other */
  const isNeighbor = (other) => other?.removedBy && addedAt(other) < removedAt(left)
  if (index < start) while (isNeighbor(pieces[to])) to++
  if (index > end) while (isNeighbor(pieces[from - 1])) from--
  const moved = pieces.splice(from, to - from)
  if (index < start) pieces.splice(start - moved.length, 0, piece, ...moved)
  else pieces.splice(Math.min(index, end), 0, ...moved, piece)
}

/**
 * The index for new characters by the first two rules. `start` follows the visible one on the left.
 * @type {(pieces: Piece[], start: number, after?: Deleted) => number}
 */
const indexFor = (pieces, start, [id, count] = ['', 0]) => {
  /** @param {Piece} piece */
  const isCounted = ({ addedBy: [added], removedBy: removed }) =>
    (removed?.alias ?? removed?.id) === id && added?.alias !== id
  if (id && count === 0 && pieces.some(isCounted)) return pieces.findIndex(isCounted)
  let index = cut(pieces, count, isCounted) || start
  const left = pieces[index - 1]
  if (left?.addedBy[0]?.isOwn) while (removedAt(pieces[index]) <= addedAt(left)) index++
  return index
}

/**
 * What an undo of these edits does to a piece. Returns nothing if the piece stays deleted.
 * @type {(piece: Piece, ids: Set<string>) => Run['side'] | undefined}
 */
const sideOf = ({ addedBy, removedBy }, ids) => {
  const isAdded = addedBy.some(({ id }) => ids.has(id))
  if (!removedBy) return isAdded ? 'from' : 'both'
  return ids.has(removedBy.id) && !isAdded ? 'to' : undefined
}

/**
 * The pieces that an undo restores, cut to fit its ranges. None if it inserts something else.
 * @type {(pieces: Piece[], edit: Edit) => Piece[]}
 */
const restoredBy = (pieces, { ranges, reverses }) => {
  if (!reverses) return []
  /** @param {Piece} piece */
  const isRestored = (piece) => sideOf(piece, reverses) === 'to'
  let total = 0
  for (const { length } of ranges) cut(pieces, (total += length), isRestored)
  const restored = pieces.filter(isRestored)
  return restored.reduce((rest, { length }) => rest - length, total) === 0 ? restored : []
}

/** @type {(pieces: Piece[], edit: Edit) => void} */
const apply = (pieces, edit) => {
  const restored = restoredBy(pieces, edit)
  for (const range of edit.ranges) {
    const start = cut(pieces, range.at)
    const end = range.end > range.at ? cut(pieces, range.end) : start
    for (const piece of pieces.slice(start, end)) piece.removedBy ??= edit
    for (let done = 0; done < range.length;) {
      const old = restored.shift()
      const { length } = old ?? range
      // To all but the user who has restored them, the characters are new.
      const addedBy = old && !edit.isForeign ? [edit, ...old.addedBy] : [edit]
      const index = old ? pieces.indexOf(old) + 1 : indexFor(pieces, start, range.after)
      insert(pieces, range.at + done, { length, addedBy }, index)
      done += length
    }
  }
}

/**
 * The steps that take some edits out of the text at the end of a log, or nothing if the log lacks
 * one of them. `edits` has the characters that each has deleted, by its id.
 * @type {(log: Entry[], text: string, edits: Map<string, string>) => EditStep[] | undefined}
 */
export const revert = (log, text, edits) => {
  const ids = new Set(edits.keys())
  // The replay starts at the first of these edits, or of those that a later one reverses.
  const [missing, own] = [new Set(ids), new Set(ids)]
  let start = log.length
  while (missing.size > 0 && start > 0) {
    const { id, reverses, isForeign } = log[--start]
    missing.delete(id)
    for (const other of reverses ?? []) missing.add(other)
    if (reverses && !isForeign) for (const other of [id, ...reverses]) own.add(other)
  }
  if ([...ids].some((id) => missing.has(id))) return undefined
  /** @type {Piece[]} */
  const pieces = [{ length: Infinity, addedBy: [] }]
  log.slice(start).forEach((it, time) => apply(pieces, { ...it, time, isOwn: own.has(it.id) }))

  const unread = new Map(edits).set('', text)
  /** @type {Run[]} */
  const runs = []
  let result = ''
  for (const piece of pieces) {
    const [{ length }, id, side] = [piece, piece.removedBy?.id ?? '', sideOf(piece, ids)]
    const source = unread.get(id) ?? ''
    unread.set(id, source.slice(length))
    if (side === 'to' && source.length < length) return undefined
    if (side === 'to' || side === 'both') result += source.slice(0, length)
    if (side) runs.push({ length, side })
  }
  return stepsOf(text, result, rangesOf(runs))
}
