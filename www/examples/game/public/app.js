import conflux from './conflux-wasm/browser.js'
import { lobby } from './lobby.js'
import { isOver, table, turn, winner } from './table.js'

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

const marks = ['✕', '◯']
const places = Array.from({ length: 9 }, (_, place) =>
  create('button', { onclick: () => perform('move', [place]) }),
)
$('main').append(...places)
$('#again').onclick = () => perform('again')

const describe = (state) => {
  const me = state.players.indexOf(user)
  const best = winner(state)
  if (state.isLate && best !== me) return `${marks[turn(state)]} has run out of time.`
  if (best !== undefined) return best === me ? 'You have won!' : `${marks[best]} has won.`
  if (isOver(state)) return 'Nobody has won.'
  if (me === -1)
    return state.players.length < 2 ? 'Take a place to play.' : 'Two others are playing.'
  if (turn(state) === me) return 'It is your turn.'
  return state.players.length < 2
    ? 'Wait for somebody to play with.'
    : 'It is your opponent’s turn.'
}

const showClock = () => {
  const { timer } = node.getState()
  $('[role=timer]').textContent = timer
    ? `${Math.max(0, Math.ceil((timer.due - node.now()) / 1000))} s left`
    : ''
}

const showTable = (state) => {
  showClock()
  $('[role=status]').textContent = describe(state)
  state.places.forEach((owner, place) => (places[place].textContent = marks[owner]))
  $('#again').hidden = !isOver(state)
}

const show = () => {
  if (!node.status().hasState) return
  const render = id ? showTable : showLobby
  render(node.getState())
  $(id ? '#table' : '#lobby').hidden = false
}
node.subscribe(show)
node.on('status', show)
if (id) setInterval(showClock, 250)
