// A board that tabs, and people on different devices, draw on together.
import conflux from './conflux-wasm/browser.js'
import { devtools } from './conflux-wasm/devtools.js'
import { openFiles } from './conflux-wasm/files.js'
import { recordHistory } from './conflux-wasm/history.js'
import { avatars } from './conflux-wasm/shared.js'
import { createUndo } from './conflux-wasm/undo.js'
import { showBoard } from './board.js'
import { $, make, tint } from './dom.js'
import { invite, newRoom, roomOf } from './invite.js'
import { watchParts } from './parts.js'
import { offerHistory } from './past.js'
import { bringPhotos } from './photos.js'
import { offerReactions } from './reactions.js'
import { invert, methods, migrate, reduce } from './shared.js'

// ── This tab: its user, its board, its node ──────────────────────────────────────────────────────────

const room = roomOf(location)
addEventListener('hashchange', () => location.reload())
// Without https the browser keeps no state of its own, so the board is in a room.
if (!isSecureContext && !room) location.replace(`#room=${newRoom()}`)

const ANIMALS = 'Badger Beaver Bison Crane Dormouse Falcon Gecko Heron Ibex Jackdaw Kiwi Lemur Lynx Marten Newt Otter Owl Puffin Quail Raven Seal Stoat Tapir Toad Vole Wombat Yak'.split(' ')
const [animal, hue] = crypto.getRandomValues(new Uint32Array(2))
/** What this tab says about itself. A tab that is loaded again is the same person. */
const me = {
  name: `${ANIMALS[animal % ANIMALS.length]}`, hue: hue % 360, line: null,
  ...JSON.parse(sessionStorage.getItem('conflux-demo-me')),
}
const remember = () => sessionStorage.setItem('conflux-demo-me', JSON.stringify({ name: me.name, hue: me.hue }))
// A duplicated tab has a copy of it, and must not look like the first one.
if (performance.getEntriesByType('navigation')[0]?.type === 'navigate' && sessionStorage.getItem('conflux-demo-me')) me.hue = hue % 360
remember()

const board = new URL(location.href).searchParams.get('room') || 'demo'
/** The board that this tab had when its user made the room: the room begins with it. */
const brought = JSON.parse(sessionStorage.getItem(`conflux-demo-brought:${room}`)) ?? undefined
const relay = `${location.protocol === 'https:' ? 'wss' : 'ws'}://${location.host}/ws`
const inTabs = (name) => ({ channel: { name: 'broadcast', channel: name }, cluster: `demo ${name}`, reduce })
const place = room
  ? { channel: { name: 'websocket', url: relay, room }, reduce: (state = brought, action) => reduce(state, action) }
  : inTabs(board)
const common = { methods, version: 4, migrate, optimistic: true }
const node = conflux({ ...place, ...common })
const files = openFiles(node)
recordHistory(node)
const undo = createUndo(node, { invert })
// For use from the console.
Object.assign(window, { node, undo, files, conflux })

// ── The board ────────────────────────────────────────────────────────────────────────────────────────

let hush
/** Tells the user something for some seconds. */
const note = (text) => {
  $('note').textContent = text
  $('note').hidden = false
  clearTimeout(hush)
  hush = setTimeout(() => ($('note').hidden = true), 6_000)
}
const fail = (error) => note(error.message)
const say = (change) => node.presence.update(Object.assign(me, change))
offerHistory({ node, undo, me, fail, show: showBoard({ node, undo, files, me, say, fail }) })
offerReactions(node, me)
node.on('rejected', ({ name, error }) => name === 'files.add' && fail(error))
say({ color: `oklch(0.55 0.16 ${me.hue})` })

$('name').value = me.name
tint(document.documentElement, me.hue)
$('name').oninput = () => {
  say({ name: $('name').value.trim().slice(0, 24) || 'Somebody' })
  remember()
}
$('name').onkeydown = ({ key }) => key === 'Enter' && $('name').blur()

$('undo').onclick = () => undo.undo().catch(fail)
$('redo').onclick = () => undo.redo().catch(fail)
addEventListener('keydown', (event) => {
  const key = event.key.toLowerCase()
  if (!(event.ctrlKey || event.metaKey) || !['z', 'y'].includes(key)) return
  event.preventDefault()
  const isRedo = key === 'y' || event.shiftKey
  ;(isRedo ? undo.redo() : undo.undo()).catch(fail)
})
const showUndo = () => {
  $('undo').disabled = !undo.status().canUndo
  $('redo').disabled = !undo.status().canRedo
}
undo.subscribe(showUndo)
showUndo()

// ── Others ───────────────────────────────────────────────────────────────────────────────────────────

avatars($('people'), { of: node })
const showPeople = () => $('open').classList.toggle('primary', node.presence.all().length < 2)
node.on('presence', showPeople)
showPeople()

$('open').onclick = () => window.open(location.href, '_blank', 'noopener')

/** Ends this page as a crash does: Conflux gets no event, so it neither hands leadership over nor says goodbye. */
const crash = () => {
  for (const name of ['pagehide', 'freeze', 'visibilitychange']) {
    addEventListener(name, (event) => event.stopImmediatePropagation(), { capture: true })
  }
  // The page is replaced, so that the browser does not keep it in the back/forward cache.
  location.replace(`crashed.html${location.search}`)
}

const lacksRelay = () => {
  const isAbsent = $('share').dataset.state === 'absent'
  if (isAbsent) note('Sharing with a phone needs a relay: run “npm create conflux” and choose devices.')
  return isAbsent
}

if (room) {
  document.title = 'Conflux: a board shared by link'
  $('share').textContent = 'Invite'
  $('share').onclick = () => lacksRelay() || invite()
  $('faults').hidden = true
  $('about').replaceChildren('This board is in a room: a relay stores it, and anyone with the link can join. ', make('a', { href: location.pathname, textContent: 'Back to the tabs of this browser' }))
  if (brought) node.ready.then(invite)
  const photos = `conflux-demo-photos:${room}`
  const tabs = sessionStorage.getItem(photos)
  if (tabs) bringPhotos(files, brought, { ...inTabs(tabs), ...common }).then(() => sessionStorage.removeItem(photos), fail)
} else {
  $('share').onclick = () => {
    if (lacksRelay()) return
    const name = newRoom()
    sessionStorage.setItem(`conflux-demo-brought:${name}`, JSON.stringify(node.getProvisionalState()))
    sessionStorage.setItem(`conflux-demo-photos:${name}`, board)
    location.assign(`${location.pathname}#room=${name}`)
  }
  const orders = new BroadcastChannel(`conflux-demo-crash:${board}`)
  orders.onmessage = ({ data }) => data === node.status().id && crash()
  $('crash').onclick = () => {
    const { leaderId, id } = node.status()
    if (leaderId === id) return crash()
    orders.postMessage(leaderId)
    return note('The leader’s tab has crashed. Keep drawing: nothing is lost.')
  }
  $('forget').onclick = () => node.destroy().then(() => location.reload())
}
watchParts().then(() => room && lacksRelay())

// ── The connection ───────────────────────────────────────────────────────────────────────────────────

let wasThere = false
const showConnection = () => {
  const { connected, phase, pending, isolated } = node.status()
  wasThere ||= phase === 'member'
  const isAway = wasThere && !connected && !['closed', 'closing', 'refused'].includes(phase)
  $('away').hidden = !isAway
  const why = isolated ? 'This tab is disconnected.' : 'There is no connection.'
  const waits = pending > 0 ? ` ${pending === 1 ? 'One change waits' : `${pending} changes wait`} here.` : ''
  $('away').textContent = `${why} Keep working: your changes are sent when it reconnects.${waits}`
}
node.on('status', showConnection)
node.on('provisional', showConnection)
node.on('error', (error) => {
  // Whether the relay is there is shown in its own place.
  if (error.code !== 'RELAY') note(error.message)
})

$('panel').append(devtools(node))
