// A board with columns of cards, and the edits that users make to it.
//
// Every character and every id is used only once, so each can be followed through a run. The checker
// calls them marks.

/** `validate` and the method reject characters from this code on. */
export const FORBIDDEN = 0xac00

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
