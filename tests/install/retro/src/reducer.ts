import type { Action } from 'conflux-wasm'
import type { Board, Card, Summary } from './board'
import type { methods } from './methods'

type BoardAction = Action<typeof methods> | null

function reduceCards(cards: Card[], action: BoardAction): Card[] {
  switch (action?.type) {
    case 'ADD': {
      const { id, column, text, author } = action
      return [...cards, { id, column, text, author, images: [] }]
    }
    case 'REMOVE':
      return cards.filter(({ id }) => id !== action.id)
    case 'ATTACH':
      return cards.map((card) =>
        card.id === action.id ? { ...card, images: [...card.images, action.image] } : card,
      )
    case 'DROP_IMAGE':
      return cards.map((card) => ({
        ...card,
        images: card.images.filter(({ id }) => id !== action.imageId),
      }))
    default:
      return cards
  }
}

function reduceSummary(summary: Summary, action: BoardAction): Summary {
  switch (action?.type) {
    case 'BEGIN_SUMMARY':
      return { ...summary, text: '', attempt: action.attempt }
    case 'WRITE_SUMMARY':
      return { ...summary, text: summary.text + action.word }
    case 'FINISH_SUMMARY':
      return { ...summary, status: 'done' }
    case 'FAIL_SUMMARY':
      return { ...summary, status: 'failed' }
    default:
      return summary
  }
}

const emptyBoard: Board = { cards: [], timer: null, summary: null }

export function reduce(board = emptyBoard, action: BoardAction): Board {
  switch (action?.type) {
    case 'START_TIMER':
      return { ...board, timer: action.timer }
    case 'END_TIMER':
      return { ...board, timer: null, summary: { id: action.id, text: '', status: 'writing' } }
    default:
      return {
        ...board,
        cards: reduceCards(board.cards, action),
        summary: board.summary && reduceSummary(board.summary, action),
      }
  }
}
