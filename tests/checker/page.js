// A user in a browser, with `offline` and a real text field. The test provides `report`.
import './clock.mjs'
import { createShared } from '/shared.js'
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

const { name, room, url } = Object.fromEntries(new URLSearchParams(location.search))
const options = { room, offline: name, channel: { url, headers: { 'x-user': name } } }
globalThis.user = createUser({ createShared, createField, options, report: globalThis.report })
