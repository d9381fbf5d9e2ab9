// The board as a document. The query selects the app's options.
import { useShared } from 'conflux-wasm/react'
import { createShared } from 'conflux-wasm/shared'
import { query, showBoard } from './board.js'

const room = query.get('room')
const token = async () => (await fetch(`/login/token?room=${room}`)).text()
const board = createShared({
  room,
  initial: { cards: [] },
  ...(query.has('firstView') && { firstView: query.get('firstView') !== 'false' }),
  ...(query.has('ownToken') && {
    channel: { name: 'websocket', url: `ws://${location.host}/conflux/ws`, token },
  }),
})

showBoard(
  () => useShared(board, 'cards')[0],
  (card) => {
    board.set('cards', (cards) => [...cards, card])
    return board.settled()
  },
)
