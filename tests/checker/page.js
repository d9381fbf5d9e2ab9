// A user in a browser, with a real text field. The test provides `report`.
import './clock.mjs'
import { logout } from '/background.js'
import * as library from '/shared.js'
import { bindText } from '/text.js'
import { createUser } from './user.mjs'
import { createViewer } from './viewer.mjs'

const createField = (board, path) => {
  const field = document.body.appendChild(document.createElement('textarea'))
  const paste = (text) => {
    field.setRangeText(text, field.selectionStart, field.selectionEnd, 'end')
    field.dispatchEvent(new InputEvent('input', { bubbles: true }))
  }
  return Object.assign(field, { paste, unbind: bindText(field, board, path) })
}

const { name, room, url, releases, firstView, isShared, presumed } = JSON.parse(
  decodeURIComponent(location.search.slice(1)),
)
// A shared browser has its session in a cookie.
const options = {
  room,
  firstView,
  channel: { url, ...(!isShared && { headers: { 'x-user': name } }) },
}
const { report } = globalThis
const viewer = isShared ? createViewer(presumed, report) : undefined
const user = createUser({ library, createField, releases, options, report, viewer })
globalThis.user = { ...viewer, ...user, logout }
