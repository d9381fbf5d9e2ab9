// What is on the board. Methods run where they are judged, and before that where they are performed; the reducer is the
// same pure function everywhere.
import { empty as none, entries, removeMany, set, size, values } from './conflux-wasm/collection.js'
import { applyChange, invertChange, plainText, transformEdit } from './conflux-wasm/text.js'
import { placeOf } from './layout.js'

/** So many strokes are kept. */
const STROKES = 6000

/** @typedef {{ id: string, hue: number, points: number[] }} Stroke `points` are x, y, x, y, … */
/** @typedef {{ id: string, hue: number, x: number, y: number, text: import('../package/types/text.js').SharedText, image?: import('../package/types/files.js').FileReference }} Note */
/** @typedef {{ strokes: import('../package/types/collection.js').Collection<Stroke, number>, drawn: number, notes: Note[] }} Board A stroke's key counts the strokes before it. */

const gone = () => new Error('Somebody has removed that note.')
const changed = () => new Error('That note has changed since, so it stays as it is.')

/** An undo passes `expected`: the note as it left it. If somebody has changed that, the undo is refused. */
export const methods = {
  draw(points, hue) {
    return signed(this, { type: 'draw', strokes: [{ id: this.performId, hue, points }] })
  },
  redraw(all) {
    const there = strokeIds(this)
    const strokes = all.filter(({ id }) => !there.has(id))
    return strokes.length > 0 ? signed(this, { type: 'draw', strokes }) : null
  },
  erase(all) {
    const there = strokeIds(this)
    const ids = all.filter((id) => there.has(id))
    return ids.length > 0 ? signed(this, { type: 'erase', ids }) : null
  },
  put(given) {
    const note = { id: this.performId, ...given }
    if (find(this, note.id)) return null
    return signed(this, { type: 'put', note: { ...note, ...placeOf(note, this.getProvisionalState().notes) } })
  },
  move(id, x, y, expected) {
    const note = find(this, id)
    if (!note) return gone()
    if (expected && (note.x !== expected.x || note.y !== expected.y)) return changed()
    return signed(this, { type: 'edit', id, change: placeOf({ ...note, x, y }, this.getProvisionalState().notes) })
  },
  write(id, edit) {
    const note = find(this, id)
    if (!note) return gone()
    const change = transformEdit(note.text, edit)
    return plainText(applyChange(note.text, change)).length > 500 ? new Error('A note has at most 500 characters.') : signed(this, { type: 'write', id, change })
  },
  remove(id, expected) {
    const note = find(this, id)
    if (!note) return null
    return expected && !isSame(note, expected) ? changed() : signed(this, { type: 'remove', id })
  },
}

const find = (node, note) => node.getProvisionalState().notes.find(({ id }) => id === note)
const strokeIds = (node) => new Set(values(node.getProvisionalState().strokes).map(({ id }) => id))
export const isSame = (a, b) => a.x === b.x && a.y === b.y && plainText(a.text) === plainText(b.text)

/** Tabs have no login, so an action says whose it is, for the history. */
const signed = (node, action) => {
  const author = node.presence.all().find(({ id }) => id === node.performer.id)?.value
  return author ? { ...action, by: { name: author.name, hue: author.hue } } : action
}

/** @type {Board} */
const empty = { strokes: none, drawn: 0, notes: [] }

/** @type {(board: Board, stroke: Stroke) => Board} */
const add = ({ strokes, drawn, notes }, stroke) => {
  const oldest = size(strokes) < STROKES ? [] : [entries(strokes).next().value[0]]
  return { strokes: set(removeMany(strokes, oldest), drawn, stroke), drawn: drawn + 1, notes }
}

export const reduce = (given = empty, action) => {
  if ('words' in given) return reduceOld(given, action)
  const board = migrate(given)
  const { strokes, notes } = board
  switch (action?.type) {
    case 'draw':
      return action.strokes.reduce(add, board)
    case 'erase':
      return { ...board, strokes: removeMany(strokes, [...entries(strokes)].filter(([, { id }]) => action.ids.includes(id)).map(([key]) => key)) }
    case 'restore':
      // Only stored logs have this action. Texts start again, and new strokes get keys that no earlier one had.
      return { ...action.board, drawn: Math.max(board.drawn, action.board.drawn), notes: action.board.notes.map((note) => ({ ...note, text: plainText(note.text) })) }
    case 'put':
      return { ...board, notes: [...notes.filter(({ id }) => id !== action.note.id), action.note] }
    case 'edit':
      return { ...board, notes: notes.map((note) => (note.id === action.id ? { ...note, ...action.change } : note)) }
    case 'write':
      return { ...board, notes: notes.map((note) => (note.id === action.id ? { ...note, text: applyChange(note.text, action.change) } : note)) }
    case 'remove':
      return { ...board, notes: notes.filter(({ id }) => id !== action.id) }
    default:
      return board
  }
}

/** How to undo an action: `board` is what was there before it. */
export const invert = (action, board) => {
  const note = board.notes.find(({ id }) => id === action.id)
  switch (action.type) {
    case 'draw':
      return ['erase', [action.strokes.map(({ id }) => id)]]
    case 'erase':
      return ['redraw', [values(board.strokes).filter(({ id }) => action.ids.includes(id))]]
    case 'put':
      return ['remove', [action.note.id, action.note]]
    case 'edit':
      return ['move', [note.id, note.x, note.y, action.change]]
    case 'write':
      return ['write', [note.id, invertChange(note.text, action.change)]]
    case 'remove':
      return ['put', [note]]
    default:
      return null
  }
}

/** The first version had a list of words and a game. Its newest actions may have to be applied before `migrate` runs. */
const reduceOld = (old, action) => (action.type === 'append' ? { ...old, words: [...old.words, action] } : old)

/** The words of the first version become notes. The second version's notes are strings, which are shared texts too. Up to the third, strokes were a list. */
export const migrate = (old) => {
  const board = 'words' in old ? fromWords(old) : old
  return Array.isArray(board.strokes) ? board.strokes.reduce(add, { ...empty, notes: board.notes }) : board
}

const fromWords = ({ words }) => ({
  strokes: [],
  notes: words.slice(-12).map(({ word }, i) => ({ id: `word ${i}`, hue: (i * 47) % 360, x: 60 + (i % 4) * 280, y: 80 + Math.trunc(i / 4) * 220, text: word })),
})
