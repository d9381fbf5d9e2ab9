// A user in a browser, with a real text field. The test provides `report`.
import './clock.mjs'
import * as library from '/shared.js'
import { bindText } from '/text.js'
import { createUser } from './user.mjs'

const createField = (board, path) => {
  const field = document.body.appendChild(document.createElement('textarea'))
  const paste = (text) => {
    field.setRangeText(text, field.selectionStart, field.selectionEnd, 'end')
    field.dispatchEvent(new InputEvent('input', { bubbles: true }))
  }
  return Object.assign(field, { paste, unbind: bindText(field, board, path) })
}

const { name, room, url, releases, offline, firstView } = JSON.parse(
  decodeURIComponent(location.search.slice(1)),
)
const options = { room, offline, firstView, channel: { url, headers: { 'x-user': name } } }
const { report } = globalThis
globalThis.user = createUser({ library, createField, releases, options, report })
