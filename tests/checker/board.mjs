// The checker's app: a board with columns of cards. It runs in pages and on the server.
//
// Every character and every id is used only once, so each can be followed through a run. The checker
// calls them marks.

/** `validate` and the method reject characters from this code on. */
export const FORBIDDEN = 0xac00
/** `validate` keeps a column from growing beyond so many cards, so it can reject a move or an undo. */
const MOST_CARDS = 4

export const cardsOf = ({ columns }) => columns.flatMap(({ cards }) => cards)
export const findCard = (state, id) => cardsOf(state).find((card) => card.id === id)

export const format = ({ columns }) =>
  columns.map(({ id, cards }) => `${id}[${cards.map((it) => `${it.id}:${it.text}`)}]`).join(' ')

const withCards = (columns, change) =>
  columns.map((column) => ({ ...column, cards: change(column.cards, column.id) }))
const without = (list, id) => list.filter((item) => item.id !== id)
const remove = (columns, id) => withCards(columns, (cards) => without(cards, id))
const insert = (columns, card, { column, at }) =>
  withCards(columns, (cards, id) => (id === column ? cards.toSpliced(at, 0, card) : cards))

const EDITS = {
  type(columns, { card, at, erase = 0, text }) {
    const retype = (old) => old.slice(0, at) + text + old.slice(at + erase)
    const edit = (it) => (it.id === card ? { ...it, text: retype(it.text) } : it)
    return withCards(columns, (cards) => cards.map(edit))
  },
  add: (columns, step) => insert(columns, { id: step.id, text: step.text }, step),
  move: (columns, step) =>
    insert(remove(columns, step.card), findCard({ columns }, step.card), step),
  delete: (columns, { card }) => remove(columns, card),
  addColumn: (columns, { id, at }) => columns.toSpliced(at, 0, { id, cards: [] }),
  deleteColumn: (columns, { column }) => without(columns, column),
}

/** The state after an edit, or `undefined` if its card or column is missing. */
export const edited = (state, step) => {
  if (step.card && !findCard(state, step.card)) return undefined
  if (step.column && !state.columns.some(({ id }) => id === step.column)) return undefined
  return { columns: EDITS[step.do](state.columns, step) }
}

/**
 * Each mark of a state as `[mark, parent]`, in the board's order. A character's parent is its card,
 * a card's is its column, and a column's is `board`.
 */
export const placesOf = ({ columns }) =>
  columns.flatMap((column) => [
    [column.id, 'board'],
    ...column.cards.flatMap((card) => [
      [card.id, column.id],
      ...[...card.text].map((character) => [character, card.id]),
    ]),
  ])

/** The marks in a text, an item, a list of them, or the step that a method got. */
export const marksIn = (value) => {
  if (typeof value === 'string') return [...value]
  if (Array.isArray(value)) return value.flatMap(marksIn)
  return value ? [value.id ?? [], marksIn(value.text), marksIn(value.cards)].flat() : []
}

const isForbidden = (text = '') => [...text].some((it) => it.charCodeAt(0) >= FORBIDDEN)

export const rules = {
  initial: {
    columns: [
      { id: 'todo', cards: [{ id: 'first', text: '123' }] },
      { id: 'done', cards: [{ id: 'second', text: '456' }] },
    ],
  },
  merge: { 'columns.*.cards.*.text': { kind: 'text' } },
  methods: {
    edit(step) {
      // The page predicts a success.
      if (!this.optimistic && isForbidden(step.text)) return new Error('Forbidden character')
      return edited(this.getProvisionalState(), step) ?? new Error('The item is gone')
    },
  },
  validate(_change, state, _performer, next) {
    if (cardsOf(next).some(({ text }) => isForbidden(text))) return 'Forbidden character'
    const longest = ({ columns }) => Math.max(MOST_CARDS, ...columns.map((it) => it.cards.length))
    return longest(next) <= longest(state) || 'The column is full'
  },
}
