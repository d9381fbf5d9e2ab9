// The shared state, and queries on it.
import { plainText, type SharedText } from 'conflux-wasm/text'

export const labels = ['red', 'amber', 'green', 'blue', 'violet'] as const
export type Label = (typeof labels)[number]
export type Field = 'title' | 'notes'
export type Marks = { label: Label | null; owner: string | null }
export type Card = Marks & Record<Field, SharedText> & { id: string }
export type Column = { id: string; title: string; cards: string[] }
export type Board = { columns: Column[]; cards: Record<string, Card> }

export const empty: Board = {
  columns: ['To do', 'Doing', 'Done'].map((title) => ({ id: title, title, cards: [] })),
  cards: {},
}

export const columnOf = (board: Board, id: string) =>
  board.columns.find(({ cards }) => cards.includes(id))

/** The card after this one in its column. */
export const nextOf = (board: Board, id: string) => {
  const cards = columnOf(board, id)?.cards ?? []
  return cards[cards.indexOf(id) + 1] ?? null
}

/** JSON without the texts' edit histories, for exporting and comparing. */
export const toJson = (value: unknown) =>
  JSON.stringify(
    value,
    (key, part) => (key === 'title' || key === 'notes' ? plainText(part) : part),
    2,
  )

/** Whether an imported value has everything that the components read. */
export const isBoard = (board: Board) => {
  const isCard = (id: string, card = board.cards[id]) =>
    card?.id === id &&
    [card.title, card.notes, card.owner ?? ''].every((text) => typeof text === 'string')
  const isColumn = (column: Column) =>
    typeof column?.id === 'string' &&
    typeof column.title === 'string' &&
    Array.isArray(column.cards) &&
    column.cards.every((id) => isCard(id))
  return Array.isArray(board?.columns) && Boolean(board.cards) && board.columns.every(isColumn)
}
