import conflux from './conflux-wasm/browser.js'
import { watchView } from './conflux-wasm/view.js'
import { lobby } from './lobby.js'
import { fits, isOver, sealedHand, table, winner } from './table.js'

const $ = (selector) => document.querySelector(selector)
const create = (tag, properties) => Object.assign(document.createElement(tag), properties)

const { user } = await (await fetch('/login', { method: 'POST' })).json()

const id = new URLSearchParams(location.search).get('table')
const node = conflux({
  channel: { room: id ? `game/table/${id}` : 'game/lobby' },
  ...(id ? table : lobby),
})

const perform = (...call) => {
  $('[role=alert]').textContent = ''
  return node
    .perform(...call)
    .catch((error) => void ($('[role=alert]').textContent = error.message))
}

const linkTo = (id) => `?${new URLSearchParams({ table: id })}`

$('form').onsubmit = async (event) => {
  event.preventDefault()
  const action = await perform('create', [$('input').value])
  if (action) location.href = linkTo(action.id)
}

const showLobby = (tables) => {
  $('[role=status]').textContent =
    tables.length > 0 ? 'Join a table, or create one.' : 'Create the first table.'
  $('nav').replaceChildren(
    ...tables.map(({ id, name }) => create('a', { href: linkTo(id), textContent: name })),
  )
}

$('#sit').onclick = () => perform('sit')
$('#deck').onclick = () => perform('draw')
$('#again').onclick = () => perform('again')

/** This user's cards, which only the server can unseal. */
let hand = []

const face = (tag, { rank, suit }, properties) => {
  const className = `card ${'♥♦'.includes(suit) ? 'red' : ''}`
  return create(tag, { className, textContent: rank + suit, ...properties })
}
const backs = (length = 0) => Array.from({ length }, () => create('i', { className: 'card back' }))

const describe = (state, me) => {
  if (state.game === null)
    return me === -1 ? 'Take a seat to play.' : 'Wait for somebody to play with.'
  if (!isOver(state)) {
    if (me === -1) return `You are watching. It is player ${state.turn + 1}’s turn.`
    return state.turn === me ? 'It is your turn: play or draw.' : 'It is your opponent’s turn.'
  }
  const best = winner(state)
  if (best === undefined) return 'Nobody has won.'
  if (best === me) return 'You have won!'
  return me === -1 ? `Player ${best + 1} has won.` : 'Your opponent has won.'
}

const showClock = () => {
  const { timer } = node.getState()
  $('[role=timer]').textContent = timer
    ? `${Math.max(0, Math.ceil((timer.due - node.now()) / 1000))} s left`
    : ''
}

const showTable = (state) => {
  const { players, game, deck, top, turn } = state
  const me = players.findIndex((player) => player.user === user)
  showClock()
  $('[role=status]').textContent = describe(state, me)
  $('#sit').hidden = me !== -1 || game !== null
  $('#again').hidden = me === -1 || !isOver(state)
  $('main').hidden = game === null
  if (game === null) return
  const mayMove = turn === me && !isOver(state)
  const button = (card) =>
    face('button', card, {
      disabled: !mayMove || !fits(card, top),
      onclick: () => perform('play', [card.rank, card.suit]),
    })
  $('#far').dataset.name = me === -1 ? 'Player 2' : 'Opponent'
  $('#near').dataset.name = me === -1 ? 'Player 1' : 'You'
  $('#far').replaceChildren(...backs(players[me === 1 ? 0 : 1].size))
  $('#near').replaceChildren(...(me === -1 ? backs(players[0].size) : hand.map(button)))
  $('#top').replaceChildren(face('span', top))
  Object.assign($('#deck'), { textContent: deck.size, disabled: !mayMove })
}

const show = () => {
  if (!node.status().hasState) return
  const render = id ? showTable : showLobby
  render(node.getState())
  $(id ? '#table' : '#lobby').hidden = false
}
node.subscribe(show)
node.on('status', show)
if (id) {
  setInterval(showClock, 250)
  watchView(node, sealedHand, (cards = []) => {
    hand = cards
    show()
  })
}
