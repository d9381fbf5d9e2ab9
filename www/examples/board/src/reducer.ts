// What each action does, and how it is undone.
import type { Action } from 'conflux-wasm'
import { applyChange, invertChange } from 'conflux-wasm/text'
import type { UndoOptions } from 'conflux-wasm/undo'
import { columnOf, empty, nextOf, toJson, type Board, type Card, type Column } from './board'
import type { methods } from './methods'

const change = (board: Board, id: string, changes: (card: Card) => Partial<Card>): Board => {
  const card = board.cards[id]
  return card ? { ...board, cards: { ...board.cards, [id]: { ...card, ...changes(card) } } } : board
}

/** Takes a card out of its column, and puts it into `to`: before another card, or at the end. */
const place = (columns: Column[], id: string, to?: string, before?: string | null) =>
  columns.map((column) => {
    const cards = column.cards.filter((other) => other !== id)
    if (column.id === to)
      cards.splice(before && cards.includes(before) ? cards.indexOf(before) : cards.length, 0, id)
    return column.id === to || column.cards.includes(id) ? { ...column, cards } : column
  })

export const reduce = (board: Board = empty, action: Action<typeof methods> | null): Board => {
  switch (action?.type) {
    case 'CARD_PUT':
      return {
        columns: place(board.columns, action.card.id, action.column, action.before),
        cards: { ...board.cards, [action.card.id]: action.card },
      }
    case 'CARD_MOVED':
      return { ...board, columns: place(board.columns, action.id, action.column, action.before) }
    case 'CARD_EDITED':
      return change(board, action.id, (card) => ({
        [action.field]: applyChange(card[action.field], action.change),
      }))
    case 'CARD_CHANGED':
      return change(board, action.id, () => action.changes)
    case 'CARD_REMOVED': {
      const { [action.id]: _, ...cards } = board.cards
      return { columns: place(board.columns, action.id), cards }
    }
    case 'COLUMN_ADDED':
      return {
        ...board,
        columns: [...board.columns, { id: action.id, title: action.title, cards: [] }],
      }
    case 'COLUMN_REMOVED':
      return { ...board, columns: board.columns.filter(({ id }) => id !== action.id) }
    case 'REPLACED':
      return action.board
    default:
      return board
  }
}

export const invert: UndoOptions<Board, typeof methods>['invert'] = (action, before) => {
  if (action.type === 'CARD_PUT') return ['removeCard', [action.card.id, action.card]]
  if (action.type === 'COLUMN_ADDED') return ['removeColumn', [action.id]]
  if (action.type === 'COLUMN_REMOVED') return ['addColumn', [action.title, action.id]]
  if (action.type === 'REPLACED') return ['replace', [JSON.parse(toJson(before)), action.board]]
  const [card, column] = [before.cards[action.id], columnOf(before, action.id)]
  if (!card || !column) return null
  if (action.type === 'CARD_REMOVED')
    return ['restoreCard', [card, column.id, nextOf(before, card.id)]]
  if (action.type === 'CARD_MOVED')
    return ['move', [card.id, column.id, nextOf(before, card.id), action.column]]
  if (action.type === 'CARD_EDITED')
    return ['write', [card.id, action.field, invertChange(card[action.field], action.change)]]
  return [
    'mark',
    [
      card.id,
      'label' in action.changes ? { label: card.label } : { owner: card.owner },
      action.changes,
    ],
  ]
}
