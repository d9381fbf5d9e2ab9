// What is on the board. Methods run where they are judged, and before that where they are performed; the reducer is the
// same pure function everywhere.
import { empty as none, entries, removeMany, set, size, values } from './conflux-wasm/collection.js'
import { applyChange, invertChange, plainText, transformEdit } from './conflux-wasm/text.js'

/** The size of the board. Every page shows all of it, however large it is there. */
export const [WIDTH, HEIGHT] = [1200, 800]
/** So many strokes are kept. */
const STROKES = 6000

/** @typedef {{ id: string, hue: number, points: number[] }} Stroke `points` are x, y, x, y, … */
/** @typedef {{ id: string, hue: number, x: number, y: number, text: import('../package/types/text.js').SharedText, image?: import('../package/types/files.js').FileReference }} Note */
/** @typedef {{ strokes: import('../package/types/collection.js').Collection<Stroke, number>, drawn: number, notes: Note[] }} Board A stroke's key counts the strokes before it. */

const gone = () => new Error('Somebody has removed that note.')

export const methods = {
  draw(points, hue, name = 'Someone') {
    return { type: 'draw', strokes: [{ id: this.performId, hue, points }], by: { name, hue } }
  },
  redraw(strokes) {
    return { type: 'draw', strokes }
  },
  erase(ids) {
    const isThere = values(this.getProvisionalState().strokes).some(({ id }) => ids.includes(id))
    return isThere ? { type: 'erase', ids } : null
  },
  put(note, by) {
    return { type: 'put', note: { id: this.performId, ...note }, ...(by && { by }) }
  },
  restore(board, by) {
    return { type: 'restore', board, ...(by && { by }) }
  },
  move(id, x, y) {
    return has(this, id) ? { type: 'edit', id, change: { x, y } } : gone()
  },
  write(id, edit) {
    const note = this.getProvisionalState().notes.find((note) => note.id === id)
    if (!note) return gone()
    const change = transformEdit(note.text, edit)
    return plainText(applyChange(note.text, change)).length > 500 ? new Error('A note has at most 500 characters.') : { type: 'write', id, change }
  },
  remove(id) {
    return has(this, id) ? { type: 'remove', id } : null
  },
}

const has = (node, note) => node.getProvisionalState().notes.some(({ id }) => id === note)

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
      // Texts start again, and new strokes get keys that no earlier one had.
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
    case 'restore':
      return ['restore', [board]]
    case 'put':
      return ['remove', [action.note.id]]
    case 'edit':
      return ['move', [note.id, note.x, note.y]]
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
