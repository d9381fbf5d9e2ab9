// A board that tabs, and people on different devices, draw on together.
import conflux from './conflux-wasm/browser.js'
import { devtools } from './conflux-wasm/devtools.js'
import { openFiles } from './conflux-wasm/files.js'
import { recordHistory } from './conflux-wasm/history.js'
import { avatars } from './conflux-wasm/shared.js'
import { createUndo } from './conflux-wasm/undo.js'
import { showBoard } from './board.js'
import { $, ignoreSecondClicks } from './dom.js'
import { broughtTo, lacksRelay, newRoom, offerInviting, offerSharing, roomOf, sharedKey } from './invite.js'
import { introduce, me } from './me.js'
import { ask, fail, showStatus, tell } from './messages.js'
import { watchParts } from './parts.js'
import { offerHistory } from './past.js'
import { offerReactions } from './reactions.js'
import { invert, methods, migrate, reduce } from './shared.js'
import { showTabs } from './tabs.js'

// ── This tab's node ──────────────────────────────────────────────────────────────────────────────────

const room = roomOf(location)
addEventListener('hashchange', () => location.reload())
// Without https the browser keeps no state of its own, so the board is in a room.
if (!isSecureContext && !room) location.replace(`#room=${newRoom()}`)

const board = new URL(location.href).searchParams.get('room') || 'demo'
const brought = broughtTo(room)
const relay = `${location.protocol === 'https:' ? 'wss' : 'ws'}://${location.host}/ws`
const common = { methods, version: 4, migrate, optimistic: true }
const inTabs = (name) => ({ ...common, channel: { name: 'broadcast', channel: name }, cluster: `demo ${name}`, reduce })
const inRoom = { ...common, channel: { name: 'websocket', url: relay, room }, reduce: (state = brought, action) => reduce(state, action) }
const node = conflux(room ? inRoom : inTabs(board))
const files = openFiles(node)
recordHistory(node)
// Typing in a note is one step to undo, until the user does something else.
const undo = createUndo(node, { invert, pause: Infinity })
// For use from the console.
Object.assign(window, { node, undo, files, conflux })

// ── The board ────────────────────────────────────────────────────────────────────────────────────────

const act = (...calls) => {
  const end = undo.group()
  const performs = calls.map((call) => undo.perform(...call).catch(fail))
  end()
  return Promise.all(performs)
}
const app = { node, undo, files, me, act, say: (change) => node.presence.update(change) }
ignoreSecondClicks()
introduce(node)
showStatus(node)
offerHistory(app, showBoard(app), Boolean(room))
offerReactions(node, me)
avatars($('people'), { of: node })

$('undo').onclick = () => undo.undo().catch(fail)
$('redo').onclick = () => undo.redo().catch(fail)
addEventListener('keydown', (event) => {
  const key = event.key.toLowerCase()
  if (!(event.ctrlKey || event.metaKey) || !['z', 'y'].includes(key)) return
  // A field has its own shortcuts, and nothing may change out of sight.
  if (event.target.matches(':read-write') || document.querySelector('.past, dialog[open]')) return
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

// ── Beside the board ─────────────────────────────────────────────────────────────────────────────────

$('more').onclick = () => ($('more').ariaExpanded = String(document.body.classList.toggle('more')))
$('panel').append(devtools(node))
$('open').onclick = () => window.open(location.href, '_blank', 'noopener')
$(room ? 'in-room' : 'in-tabs').hidden = false
watchParts().then(() => room && lacksRelay())

if (room) {
  document.title = 'Conflux: a board shared by link'
  $('back').href = location.pathname + location.search
  $('back').hidden = !isSecureContext
  offerInviting(app, room, inTabs)
} else {
  showTabs(node, board)
  offerSharing(app, board)
  $('forget').onclick = async () => {
    const copy = $('moved').hidden ? '' : ' The copy that you shared stays, for those who have its link.'
    if (!(await ask('Forget this board?', `This deletes the board and its history in all tabs. It cannot be undone.${copy}`, 'Forget it'))) return
    localStorage.removeItem(sharedKey(board))
    node.destroy().then(() => location.reload(), fail)
  }
  node.on('error', ({ code }) => {
    if (code !== 'DESTROYED') return
    sessionStorage.setItem('conflux-demo-forgotten', 'yes')
    location.reload()
  })
  if (sessionStorage.getItem('conflux-demo-forgotten')) tell('The board was deleted in another tab. This is a new one.')
  sessionStorage.removeItem('conflux-demo-forgotten')
}
