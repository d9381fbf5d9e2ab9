import conflux from './conflux-wasm/browser.js'
import { watchView } from './conflux-wasm/view.js'
import { lobby } from './lobby.js'
import { fits, isOver, sealedHand, table, winner } from './table.js'

const $ = (selector) => document.querySelector(selector)
const create = (tag, properties) => Object.assign(document.createElement(tag), properties)

const { user } = await (await fetch('/login', { method: 'POST' })).json()

const { table: id, name } = Object.fromEntries(new URLSearchParams(location.search))
if (name) document.title = $('h1').textContent = `Crazy Eights: ${name}`
const node = conflux({
  channel: { room: id ? `game/table/${id}` : 'game/lobby' },
  ...(id ? table : lobby),
})

const perform = (...call) => {
  $('[role=alert]').textContent = ''
  const result = node.perform(...call)
  show()
  return result.catch((error) => void ($('[role=alert]').textContent = error.message))
}

/** The buttons are disabled until the server has answered. */
const isBusy = () => node.status().pending > 0
// It may answer between the two clicks of a double click.
const ignoreRepeat = (event) => {
  if (event.detail < 2) return
  event.preventDefault()
  event.stopPropagation()
}
addEventListener('click', ignoreRepeat, { capture: true })

let isLoggedOut = false

/** Shows a message, unless a lost connection may have made it false. */
const say = (message) => {
  const { connected, waitingForJudge } = node.status()
  if (connected) isLoggedOut = false
  if (isLoggedOut) message = 'You are logged out. Reload the page.'
  else if (!connected || waitingForJudge)
    message = `No connection. ${isBusy() ? 'Your move is sent when it is back.' : 'Connecting …'}`
  $('[role=status]').textContent = message
}

const linkTo = ({ id, name }) => `?${new URLSearchParams({ table: id, name })}`

$('form').onsubmit = async (event) => {
  event.preventDefault()
  const action = await perform('create', [$('input').value])
  if (!action) return
  // An empty form cannot be sent again while the table loads.
  $('form').reset()
  location.href = linkTo(action)
}

const showLobby = (tables) => {
  say(tables.length > 0 ? 'Join a table, or create one.' : 'Create the first table.')
  $('form button').disabled = isBusy()
  $('nav').replaceChildren(
    ...tables.map((it) => create('a', { href: linkTo(it), textContent: it.name })),
  )
}

$('#sit').onclick = () => perform('sit')
$('#deck').onclick = () => perform('draw')

/** This user's cards, which only the server can unseal. */
let hand = []

const face = (tag, { rank, suit }, properties) => {
  const className = `card ${'♥♦'.includes(suit) ? 'red' : ''}`
  return create(tag, { className, textContent: rank + suit, ...properties })
}
const backs = (length = 0) => Array.from({ length }, () => create('i', { className: 'card back' }))

const describeResult = (state, me) => {
  const best = winner(state)
  if (best === undefined) return 'Nobody has won.'
  const why = state.isLate ? 'Time ran out. ' : ''
  if (best === me) return `${why}You have won!`
  return `${why}${me === -1 ? `Player ${best + 1}` : 'Your opponent'} has won.`
}

const describe = (state, me) => {
  const { game, turn, waiting } = state
  const next =
    waiting === user ? 'Wait for somebody to play with.' : waiting && 'A player is waiting.'
  if (game === null) return next || 'Take a seat to play.'
  if (isOver(state)) return `${describeResult(state, me)} ${next ?? ''}`
  if (me === -1) return `You are watching. It is player ${turn + 1}’s turn.`
  return turn === me ? 'It is your turn: play or draw.' : 'It is your opponent’s turn.'
}

const showClock = () => {
  const { timer } = node.getState()
  $('[role=timer]').textContent = timer
    ? `${Math.max(0, Math.ceil((timer.due - node.now()) / 1000))} s left`
    : ''
}

const showTable = (state) => {
  const { players, game, deck, top, turn, waiting } = state
  const me = players.findIndex((player) => player.user === user)
  showClock()
  say(describe(state, me))
  Object.assign($('#sit'), {
    hidden: waiting === user || (game !== null && !isOver(state)),
    disabled: isBusy(),
    textContent: game === null || me === -1 ? 'Take a seat' : 'Play again',
  })
  $('main').hidden = game === null
  if (game === null) return
  const mayMove = turn === me && !isOver(state) && !isBusy()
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
node.subscribe(() => {
  $('[role=alert]').textContent = ''
  show()
})
node.on('status', show)
node.on('pending', show)
node.on('error', ({ cause }) => {
  isLoggedOut ||= cause?.status === 401
  say('Connecting …')
  show()
})
if (id) {
  node.presence.set({})
  setInterval(showClock, 250)
  watchView(node, sealedHand, (cards = []) => {
    hand = cards
    show()
  })
}
