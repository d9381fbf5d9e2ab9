// What users can do. Undo passes `expected`, so that it never overwrites another user's later
// change.
import type { MethodsFor } from 'conflux-wasm'
import { transformEdit, type TextEdit } from 'conflux-wasm/text'
import { columnOf, isBoard, toJson, type Board, type Card, type Field, type Marks } from './board'

const gone = (what: string) => new Error(`Somebody has deleted this ${what}.`)
const changed = (what: string) => new Error(`Somebody else has changed this ${what}.`)
const differs = (actual: unknown, expected: unknown) =>
  Boolean(expected) && toJson(actual) !== toJson(expected)
const hasColumn = (board: Board, id: string) => board.columns.some((column) => column.id === id)

export const methods = {
  addCard(column: string, title: string) {
    const card: Card = { id: this.performId, title, notes: '', label: null, owner: null }
    return hasColumn(this.getProvisionalState(), column)
      ? { type: 'CARD_PUT', card, column, before: null }
      : gone('column')
  },
  restoreCard(card: Card, column: string, before: string | null) {
    return hasColumn(this.getProvisionalState(), column)
      ? { type: 'CARD_PUT', card, column, before }
      : gone('column')
  },
  move(id: string, column: string, before: string | null, expected?: string) {
    const board = this.getProvisionalState()
    if (!board.cards[id]) return gone('card')
    if (differs(columnOf(board, id)?.id, expected)) return changed('card')
    return hasColumn(board, column) ? { type: 'CARD_MOVED', id, column, before } : gone('column')
  },
  write(id: string, field: Field, edit: TextEdit) {
    const card = this.getProvisionalState().cards[id]
    return card
      ? { type: 'CARD_EDITED', id, field, change: transformEdit(card[field], edit) }
      : gone('card')
  },
  mark(id: string, marks: Partial<Marks>, expected?: Partial<Marks>) {
    const card = this.getProvisionalState().cards[id]
    if (!card) return gone('card')
    return differs(card, { ...card, ...expected })
      ? changed('card')
      : { type: 'CARD_CHANGED', id, changes: marks }
  },
  removeCard(id: string, expected?: Card) {
    const card = this.getProvisionalState().cards[id]
    return card && (differs(card, expected) ? changed('card') : { type: 'CARD_REMOVED', id })
  },
  addColumn(title: string, id?: string) {
    return { type: 'COLUMN_ADDED', id: id ?? this.performId, title }
  },
  removeColumn(id: string) {
    const column = this.getProvisionalState().columns.find((column) => column.id === id)
    return (
      column &&
      (column.cards.length > 0
        ? new Error('Move the cards of this column first.')
        : { type: 'COLUMN_REMOVED', id, title: column.title })
    )
  },
  replace(board: Board, expected?: Board) {
    if (!isBoard(board)) return new Error('This is not a board.')
    return differs(this.getProvisionalState(), expected)
      ? changed('board')
      : { type: 'REPLACED', board }
  },
} satisfies MethodsFor<Board>
