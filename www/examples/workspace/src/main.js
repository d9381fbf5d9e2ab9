// The page around the editors: the list, the title, the toolbar and the status.
import { bindText, plainText } from 'conflux-wasm/text'
import { deleteContent, hasServer } from './connection.js'
import { openDocument } from './editors.js'
import { list } from './list.js'
import { dismissUnsaved, noteRejections, sendAll, unsavedIds, unsavedText } from './unsaved.js'
import { Reader } from './user.js'
import { showVersions } from './versions.js'

const $ = (/** @type {string} */ selector) => document.querySelector(selector)
const create = (/** @type {string} */ tag, /** @type {object} */ properties) =>
  Object.assign(document.createElement(tag), properties)
const pick = (/** @type {string[]} */ choices) =>
  choices[Math.floor(Math.random() * choices.length)]

const user = JSON.parse(sessionStorage.getItem('user')) ?? {
  name: pick(['Otter', 'Heron', 'Lynx', 'Badger', 'Finch', 'Marten', 'Ibex', 'Wren']),
  color: pick(['#d9480f', '#1971c2', '#2b8a3e', '#9c36b5', '#c2255c', '#0b7285']),
}
const FORMATS = {
  bold: (chain) => chain.toggleBold(),
  italic: (chain) => chain.toggleItalic(),
  heading: (chain) => chain.toggleHeading({ level: 2 }),
  bulletList: (chain) => chain.toggleBulletList(),
  blockquote: (chain) => chain.toggleBlockquote(),
}
const formatButtons = document.querySelectorAll('[data-format]')

/** @type {ReturnType<typeof openDocument>} */
let current

const renderList = () => {
  const others = list.presence
    .all()
    .filter(({ isOwn }) => !isOwn)
    .flatMap(({ value }) => Reader.safeParse(value).data ?? [])
  const unsaved = unsavedIds()
  const deleted = Object.fromEntries(unsaved.map((id) => [id, 'Deleted document']))
  $('nav').replaceChildren(
    ...Object.entries({ ...deleted, ...list.getProvisionalState() }).map(([id, title]) => {
      const link = create('a', { href: `#${id}`, ariaCurrent: id === current.id ? 'page' : null })
      link.append(create('span', { textContent: plainText(title) || 'Untitled' }))
      if (unsaved.includes(id)) link.append(create('small', { textContent: 'Not saved' }))
      for (const { name, color } of others.filter(({ documentId }) => documentId === id)) {
        link.appendChild(
          create('abbr', { title: name, textContent: [...name][0] }),
        ).style.backgroundColor = color
      }
      return link
    }),
  )
}

const describeStatus = () => {
  const { node, error, synced } = current.provider
  const { connected, pending, unsentElsewhere } = node.status()
  if (error || unsavedIds().length > 0) return 'Not saved'
  if (!list.status().connected) return 'Offline'
  if ($('article').hidden) return ''
  if (!connected || !synced) return 'Connecting…'
  if (pending + list.status().pending > 0) return 'Saving…'
  return unsentElsewhere > 0 ? 'Unsent edits elsewhere' : 'Saved'
}

/** Says why the document's content is not shown. */
const describeAbsence = (/** @type {boolean} */ isListed) => {
  const { id, provider, isDeleted } = current
  const { connected, hasState, phase } = list.status()
  if (isDeleted) return 'This document was deleted.'
  if (!isListed && phase === 'member') return 'This document was deleted, or its link is wrong.'
  const isNew = !Object.hasOwn(list.getState(), id)
  const isHere = isListed && (isNew || provider.node.status().hasState)
  if (isHere || connected || !hasState) return ''
  return 'This document is not on this device yet. It loads when you are online.'
}

const renderStatus = () => {
  const { id, provider, isDeleted } = current
  const isListed = Object.hasOwn(list.getProvisionalState(), id)
  const isMissing = isDeleted || !isListed
  if (isMissing) $('dialog').close()
  $('article').hidden = $('[role=toolbar]').hidden = $('#versions').hidden = isMissing
  $('#delete').hidden = id === 'welcome' || !isListed
  $('[role=status]').textContent = describeAbsence(isListed)
  $('output').textContent = $('output').dataset.status = describeStatus()

  const canRetry = Boolean(provider.error) && !isMissing
  $('[role=alert]').hidden = !canRetry && !unsavedIds().includes(id)
  $('[role=alert] p').textContent = canRetry
    ? `Your last change was not saved: ${provider.error.message}`
    : 'Your last changes were not saved. Copy what you need.'
  $('textarea').value = unsavedText(provider.node)
  $('textarea').hidden = canRetry || !$('textarea').value
  $('#dismiss').hidden = canRetry
  $('#retry').hidden = !canRetry
}

const render = () => {
  renderList()
  renderStatus()
}

const announce = () => {
  sessionStorage.setItem('user', JSON.stringify(user))
  list.presence.update({ ...user, documentId: current.id })
  current.editor.commands.updateUser({ ...user })
}

const open = () => {
  $('dialog').close()
  current?.close()
  const opened = (current = openDocument(/^#([\w-]+)$/.exec(location.hash)?.[1] ?? 'welcome', user))
  const { id, room, provider, editor } = current
  bindText($('#title'), {
    node: list,
    select: (titles) => titles[id],
    method: 'rename',
    args: [id],
  })
  provider.node.on('error', ({ code }) => {
    opened.isDeleted ||= ['ROOM_DELETED', 'DESTROYED'].includes(code)
    renderStatus()
  })
  noteRejections(provider.node, room, render)
  provider.on('sync', renderStatus)
  // A Y.Doc cannot go back, so a restored document is opened again.
  provider.on('rejected', ({ code }) => (code === 'ROOM_ROLLED_BACK' ? open() : renderStatus()))
  provider.node.on('pending', renderStatus)
  provider.node.on('status', renderStatus)
  editor.on('transaction', () =>
    formatButtons.forEach(
      (button) => (button.ariaPressed = editor.isActive(button.dataset.format)),
    ),
  )
  announce()
  render()
}

// The second click of a double click would act again, or on whatever has moved under the pointer.
const ignoreRepeat = (/** @type {MouseEvent} */ event) => {
  if (event.detail < 2 || !event.target.closest('a, button')) return
  event.preventDefault()
  event.stopPropagation()
}
for (const type of ['mousedown', 'click']) addEventListener(type, ignoreRepeat, { capture: true })

// Tiptap's own `focus` command waits for a frame, in which a key would be lost.
for (const button of formatButtons)
  button.onclick = () => {
    current.editor.view.focus()
    FORMATS[button.dataset.format](current.editor.chain()).run()
  }
$('#name').value = user.name
$('#name').oninput = () => {
  user.name = $('#name').value.trim() || 'Guest'
  announce()
}
$('#add').onclick = () => {
  const id = crypto.randomUUID()
  list.perform('add', [id])
  history.pushState(null, '', `#${id}`)
  open()
  $('#title').focus()
}
$('#versions').onclick = () => showVersions(current)
$('#delete').onclick = () => {
  const { id, provider } = current
  if (!confirm('Delete this document for everybody?')) return
  const remove = () => {
    list.perform('remove', [id])
    if (id === current.id) location.replace('#welcome')
  }
  deleteContent(id, provider.node).then(remove, (error) =>
    alert(`The document was not deleted: ${error.message}`),
  )
}
$('#retry').onclick = () => {
  dismissUnsaved(current)
  current.provider.retry()
  render()
}
$('#dismiss').onclick = () => {
  dismissUnsaved(current)
  render()
}

open()
addEventListener('hashchange', open)
list.on('provisional', render)
list.on('presence', renderList)
list.on('pending', renderStatus)
let wasConnected = false
list.on('status', () => {
  const { connected } = list.status()
  if (hasServer && connected && !wasConnected) sendAll(render)
  wasConnected = connected
  renderStatus()
})
