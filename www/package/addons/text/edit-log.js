// A page's own record of where a text was edited. It outlasts the history in the state, so an undo
// still knows which characters are this user's after minutes of typing together.
import { editAt, oldestRevision, rangesOf, runsSince } from './ranges.js'

/** @import { Run } from './align.js' */
/** @import { Range } from './ranges.js' */
/** @import { TextHistory } from './spans.js' */
/** @typedef {{ id: string, ranges: Range[] }} Entry */
/**
 * @typedef {{ length: number, addedBy: string[], removedBy?: string }} Piece Some characters, which
 *   may be deleted. `addedBy` has the edit that typed them, and each undo that brought them back.
 */

const MAX_ENTRIES = 10_000

/**
 * Cuts the piece at an offset of the visible text in two, and returns the index after the cut.
 * @type {(pieces: Piece[], offset: number) => number}
 */
const cut = (pieces, offset) => {
  let index = 0
  for (; offset > 0; index++) {
    const piece = pieces[index]
    if (piece.removedBy !== undefined) continue
    if (piece.length > offset) {
      pieces.splice(index + 1, 0, { ...piece, length: piece.length - offset })
      piece.length = offset
    }
    offset -= piece.length
  }
  return index
}

/** @type {(pieces: Piece[], entry: Entry) => void} */
const applyEntry = (pieces, { id, ranges }) => {
  for (const { at, end, length } of ranges) {
    const start = cut(pieces, at)
    for (const piece of pieces.slice(start, cut(pieces, end))) piece.removedBy ??= id
    if (length > 0) pieces.splice(start, 0, { length, addedBy: [id] })
  }
}

/**
 * What an undo of these edits does to a piece. Returns nothing if the piece stays deleted.
 * @type {(piece: Piece, ids: Set<string>) => Run['side'] | undefined}
 */
const sideOf = ({ addedBy, removedBy }, ids) => {
  const isAdded = addedBy.some((id) => ids.has(id))
  if (removedBy === undefined) return isAdded ? 'from' : 'both'
  return ids.has(removedBy) && !isAdded ? 'to' : undefined
}

/** @type {(pieces: Piece[], ids: Set<string>) => Range[]} */
const rangesOfUndo = (pieces, ids) =>
  rangesOf(
    pieces.flatMap((piece) => {
      const side = sideOf(piece, ids)
      return side ? { length: piece.length, side } : []
    }),
  )

/**
 * Restored characters keep their author, unless a concurrent edit has put them elsewhere.
 * @type {(pieces: Piece[], entry: Entry, ids: Set<string>) => void}
 */
const applyUndo = (pieces, entry, ids) => {
  if (JSON.stringify(rangesOfUndo(pieces, ids)) !== JSON.stringify(entry.ranges))
    return applyEntry(pieces, entry)
  for (const piece of pieces) {
    const side = sideOf(piece, ids)
    if (side === 'from') piece.removedBy = entry.id
    if (side === 'to')
      Object.assign(piece, { addedBy: [...piece.addedBy, entry.id], removedBy: undefined })
  }
}

/** @type {(history: TextHistory, revision: number) => Entry[]} */
const entriesSince = (history, revision) =>
  history.edits.slice(revision - oldestRevision(history)).map((id, i) => ({
    id,
    ranges: rangesOf(runsSince(history, { revision: revision + i, seen: [] }, revision + i + 1)),
  }))

export class EditLog {
  #history
  #entries
  /** The edits that each of this page's undos and redos has reversed, by its id. */
  reversed

  /**
   * @param {TextHistory} history
   * @param {Map<string, Set<string>>} reversed
   * @param {Entry[]} entries
   */
  constructor(
    history,
    reversed = new Map(),
    entries = entriesSince(history, oldestRevision(history)),
  ) {
    this.#history = history
    this.#entries = entries
    this.reversed = reversed
  }

  /**
   * The log up to a later version of the text. It starts again if edits in between are unknown.
   * @param {TextHistory} next
   * @returns {EditLog}
   */
  until(next) {
    const { revision, edits, text } = this.#history
    if (next.revision === revision && next.text === text) return this
    const [last, known] = [edits.at(-1), editAt(next, revision)]
    const continues =
      revision < next.revision &&
      oldestRevision(next) <= revision &&
      (!last || !known || last === known)
    // Comparing the two texts could take another user's word for this user's.
    if (!continues && next.text !== text) return new EditLog(next, this.reversed)
    const added = continues ? entriesSince(next, revision) : []
    return new EditLog(next, this.reversed, this.#entries.slice(-MAX_ENTRIES).concat(added))
  }

  /**
   * The text without some edits, and where it differs. Returns nothing if the log lacks one of
   * them.
   * @param {Map<string, string>} edits The characters that each has deleted, by its id.
   * @returns {[string, Range[]] | undefined}
   */
  without(edits) {
    const ids = new Set(edits.keys())
    const found = this.#entries.filter(({ id }) => ids.has(id))
    if (found.length < ids.size) return undefined
    /** @type {Piece[]} */
    const pieces = [{ length: Infinity, addedBy: [] }]
    for (const entry of this.#entries.slice(this.#entries.indexOf(found[0]))) {
      const reversed = this.reversed.get(entry.id)
      if (reversed) applyUndo(pieces, entry, reversed)
      else applyEntry(pieces, entry)
    }
    /** @type {Map<string | undefined, string>} */
    const unread = new Map(edits)
    unread.set(undefined, this.#history.text)
    let text = ''
    for (const piece of pieces) {
      const source = unread.get(piece.removedBy) ?? ''
      unread.set(piece.removedBy, source.slice(piece.length))
      const side = sideOf(piece, ids)
      if (side === 'to' && source.length < piece.length) return undefined
      if (side === 'to' || side === 'both') text += source.slice(0, piece.length)
    }
    return [text, rangesOfUndo(pieces, ids)]
  }
}
