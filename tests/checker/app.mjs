// The checker's app in each of its versions. It runs in pages and on the server.
//
// A release is a list of `CHANGES`. The rest of the checker knows only the first version's shape, and
// translates with `read` and `write`.
import { FORBIDDEN, cardsOf, edited } from './board.mjs'

/** What a release can change. A later release with the same change reverts it. */
export const CHANGES = [
  'renameColumns',
  'renameCards',
  'renameText',
  'renameMethod',
  'moveColumns',
  'moveText',
  'addVotes',
]

/** `validate` keeps a column from growing beyond so many cards, so it can reject a move or an undo. */
const MOST_CARDS = 4
const INITIAL = {
  columns: [
    { id: 'todo', cards: [{ id: 'first', text: '123' }] },
    { id: 'done', cards: [{ id: 'second', text: '456' }] },
  ],
}

/** Where the data is after these releases. */
const layoutOf = (releases) => {
  const has = (change) => releases.filter((it) => it.includes(change)).length % 2 === 1
  return {
    columns: [...(has('moveColumns') ? ['board'] : []), has('renameColumns') ? 'lanes' : 'columns'],
    cards: [has('renameCards') ? 'notes' : 'cards'],
    text: [...(has('moveText') ? ['content'] : []), has('renameText') ? 'body' : 'text'],
    added: has('addVotes') ? { votes: 0 } : {},
    method: has('renameMethod') ? 'change' : 'edit',
  }
}
const FIRST = layoutOf([])

/** Like an app's `migrate`, this keeps the properties that it does not know. */
const reshape = (state, from, to) => {
  if (JSON.stringify(from) === JSON.stringify(to)) return state
  const move = (object, part, convert) => {
    const { [from[part][0]]: _, ...others } = object
    const value = convert(from[part].reduce((inner, key) => inner?.[key], object))
    return { ...others, ...to[part].reduceRight((inner, key) => ({ [key]: inner }), value) }
  }
  const card = ({ votes: _, ...it }) => ({ ...move(it, 'text', (text = '') => text), ...to.added })
  const column = (it) => move(it, 'cards', (cards = []) => cards.map(card))
  // `migrate` does not get a key that nobody has edited.
  if (!(from.columns[0] in state)) return state
  return move(state, 'columns', (columns = []) => columns.map(column))
}

/** Whether a value has exactly the properties and types of an example. */
const isLike = (value, example) => {
  if (Array.isArray(example))
    return Array.isArray(value) && value.every((item) => isLike(item, example[0]))
  if (typeof example !== 'object') return typeof value === typeof example
  const keys = new Set([...Object.keys(example), ...Object.keys(Object(value))])
  return [...keys].every((key) => key in example && isLike(value?.[key], example[key]))
}

/** The marks in a text, an item of any version, a list of them, or the step that a method got. */
export const marksIn = (value) => {
  if (typeof value === 'string') return [...value]
  if (Array.isArray(value)) return value.flatMap(marksIn)
  if (!value) return []
  const { id = [], board, columns, lanes, cards, notes, content, text, body } = value
  return [id, marksIn([board, columns, lanes, cards, notes, content, text, body])].flat()
}

const isForbidden = (text = '') => [...text].some((it) => it.charCodeAt(0) >= FORBIDDEN)

const validate = (state, next) => {
  if (cardsOf(next).some(({ text }) => isForbidden(text))) return 'Forbidden character'
  const longest = ({ columns }) => Math.max(MOST_CARDS, ...columns.map((it) => it.cards.length))
  return longest(next) <= longest(state) || 'The column is full'
}

/** @param {string[][]} releases */
export const appAfter = (releases) => {
  const layout = layoutOf(releases)
  const layoutAt = (version) => layoutOf(releases.slice(0, version - 1))
  const read = (state) => reshape(state, layout, FIRST)
  const write = (state) => reshape(state, FIRST, layout)
  const textPath = (card) => [...layout.columns, '*', ...layout.cards, card, ...layout.text]
  /** A card's path, and its value in this version. */
  const formOf = (column, card) => {
    const state = write({ columns: [{ id: column, cards: [card] }] })
    const [value] = [...layout.columns, 0, ...layout.cards].reduce((it, key) => it[key], state)
    return { path: [...layout.columns, column, ...layout.cards, card.id], value }
  }
  const initial = write(INITIAL)
  const rules = {
    version: releases.length + 1,
    initial,
    merge: { [textPath('*').join('.')]: { kind: 'text' } },
    methods: {
      [layout.method](step) {
        // The page predicts a success.
        if (!this.optimistic && isForbidden(step.text)) return new Error('Forbidden character')
        const state = edited(read(this.getProvisionalState()), step)
        return state ? write(state) : new Error('The item is gone')
      },
    },
    validate: (_change, state, _performer, next) => validate(read(state), read(next)),
  }
  if (releases.length > 0) rules.migrate = (stored, from) => reshape(stored, layoutAt(from), layout)
  if (releases.flat().includes('renameMethod'))
    rules.migratePerform = (name, args, from) => [
      name === layoutAt(from).method ? layout.method : name,
      args,
    ]
  const hasShape = (state) => isLike(state, initial)
  return { rules, method: layout.method, read, write, textPath, formOf, hasShape }
}
