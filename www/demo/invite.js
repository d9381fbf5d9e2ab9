// Rooms: people on different devices share a board. Whoever has its address is in.
import { $, make } from './dom.js'
import { ask, fail, tell } from './messages.js'
import { bringPhotos } from './photos.js'

/** @import { App } from './board.js' */

/**
 * The name of the room in this page's address, if there is one. It is behind the `#`, so no server
 * logs it.
 */
export const roomOf = (/** @type {Location} */ { hash }) =>
  new URLSearchParams(hash.slice(1)).get('room')

/** The name of a new room. Nobody can guess it. */
export const newRoom = () => {
  const random = crypto.getRandomValues(new Uint8Array(16))
  return Array.from(random, (byte) => (byte % 32).toString(32)).join('')
}

const isLocal = /^(localhost|127\..*|\[::1\])$/.test(location.hostname)

/** Shows the address of this room, as a text and for a phone's camera. */
const invite = () => {
  const dialog = $('invitation')
  if (!(dialog instanceof HTMLDialogElement)) return
  const address = /** @type {HTMLInputElement} */ ($('address'))
  address.value = location.href
  address.onfocus = () => address.select()
  $('copy').onclick = async () => {
    address.select()
    // Only pages with https may write to the clipboard.
    await (navigator.clipboard?.writeText(location.href) ?? document.execCommand('copy'))
    $('copy').textContent = 'Copied'
    setTimeout(() => ($('copy').textContent = 'Copy'), 2_000)
  }
  $('only-here').hidden = !isLocal
  $('anywhere').hidden = isLocal
  $('qr').hidden = isLocal
  if (!isLocal) {
    import('./qr.js')
      .then(({ drawQr }) => ($('qr').innerHTML = drawQr(location.href)))
      .catch(() => ($('qr').hidden = true))
  }
  dialog.showModal()
}

export const lacksRelay = () => {
  const isAbsent = $('share').dataset.state === 'absent'
  if (isAbsent)
    tell('Sharing with a phone needs a relay: run “npm create conflux” and choose devices.')
  return isAbsent
}

/**
 * The board that this tab had when its user made the room. The room begins with it.
 * @param {string | null} room
 */
export const broughtTo = (room) =>
  JSON.parse(sessionStorage.getItem(`conflux-demo-brought:${room}`) ?? 'null') ?? undefined

/** Under this key, the browser stores the room that has a copy of this board of its tabs. */
export const sharedKey = (/** @type {string} */ board) => `conflux-demo-shared:${board}`
/** All rooms that this browser has made. */
const ROOMS = 'conflux-demo-rooms'

/** @returns {string[]} */
const madeRooms = () => JSON.parse(localStorage.getItem(ROOMS) ?? '[]')

/** @type {(room: string | null, text: string) => HTMLElement} */
const linkTo = (room, text) => make('a', { href: `#room=${room}` }, text)

/**
 * Share copies the tabs' board into a new room. From then on, every tab links to that room.
 * @type {(app: App, board: string) => void}
 */
export const offerSharing = ({ node }, board) => {
  const showLinks = () => {
    const room = localStorage.getItem(sharedKey(board))
    const link = linkTo(room, 'Open the shared board')
    $('moved').replaceChildren('You shared a copy. What you do here stays in this browser. ', link)
    $('moved').hidden = !room
    const links = madeRooms().map((room, i) => linkTo(room, `Board\u00a0${i + 1}`))
    $('shared').replaceChildren('You have shared:', ...links.flatMap((link) => [' ', link]))
    $('shared').hidden = links.length === 0
  }
  addEventListener('storage', showLinks)
  showLinks()
  if (isLocal) $('share').replaceChildren('Share', make('span', { className: 'long' }, ' by link'))

  $('share').onclick = async () => {
    if (lacksRelay()) return
    const consequence =
      'It begins as a copy of this board, without the guests and the work of the one that you shared before. This page keeps a link to each.'
    if (!$('moved').hidden && !(await ask('Share a new board?', consequence, 'Share'))) return
    await node.ready
    // The page is about to be loaded again from that server.
    const response = await fetch('parts.json', { cache: 'no-store' }).catch(() => undefined)
    if (!response?.ok) return tell('The board cannot be shared now: its server is not responding.')
    const room = newRoom()
    try {
      sessionStorage.setItem(
        `conflux-demo-brought:${room}`,
        JSON.stringify(node.getProvisionalState()),
      )
    } catch {
      return tell('This board is too large to share.')
    }
    sessionStorage.setItem(`conflux-demo-photos:${room}`, board)
    sessionStorage.setItem(`conflux-demo-invite:${room}`, 'yes')
    localStorage.setItem(sharedKey(board), room)
    localStorage.setItem(ROOMS, JSON.stringify([...madeRooms(), room]))
    location.hash = `room=${room}`
  }
}

/** @type {(app: App, room: string, optionsOfTabs: (board: string) => object) => void} */
export const offerInviting = ({ node, files }, room, optionsOfTabs) => {
  $('share').textContent = 'Invite'
  $('share').title = 'Shows the link to this board'
  $('share').onclick = () => lacksRelay() || invite()
  const [invitation, photos] = [`conflux-demo-invite:${room}`, `conflux-demo-photos:${room}`]
  node.ready.then(() => {
    if (sessionStorage.getItem(invitation)) invite()
    sessionStorage.removeItem(invitation)
  }, fail)
  const board = sessionStorage.getItem(photos)
  if (board)
    bringPhotos(files, broughtTo(room), optionsOfTabs(board)).then(
      () => sessionStorage.removeItem(photos),
      fail,
    )
}
