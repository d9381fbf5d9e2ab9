// The page around the editors: the list, the title, the toolbar and the status.
import { bindText, plainText } from 'conflux-wasm/text'
import { deleteContent } from './connection.js'
import { openDocument } from './editors.js'
import { list } from './list.js'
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
  $('nav').replaceChildren(
    ...Object.entries(list.getProvisionalState()).map(([id, title]) => {
      const link = create('a', { href: `#${id}`, ariaCurrent: id === current.id ? 'page' : null })
      link.append(create('span', { textContent: plainText(title) || 'Untitled' }))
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
  const { node, error } = current.provider
  const { connected, pending, unsentElsewhere } = node.status()
  if (error) return 'Not saved'
  if (!connected) return 'Offline'
  if (pending + list.status().pending > 0) return 'Saving…'
  return unsentElsewhere > 0 ? 'Unsent edits elsewhere' : 'Saved'
}

const renderStatus = () => {
  const { node, error } = current.provider
  $('output').className = node.status().connected ? '' : 'offline'
  $('output').textContent = describeStatus()
  $('[role=alert]').hidden = !error
  $('[role=alert] span').textContent = `Your last change was not saved: ${error?.message}`
}

const announce = () => {
  sessionStorage.setItem('user', JSON.stringify(user))
  list.presence.update({ ...user, documentId: current.id })
  current.editor.commands.updateUser({ ...user })
}

const open = () => {
  current?.close()
  current = openDocument(/^#([\w-]+)$/.exec(location.hash)?.[1] ?? 'welcome', user)
  const { id, provider, editor } = current
  bindText($('#title'), {
    node: list,
    select: (titles) => titles[id],
    method: 'rename',
    args: [id],
  })
  // Also when another user has deleted it.
  provider.node.on('error', ({ code }) => ['ROOM_DELETED', 'DESTROYED'].includes(code) && leave(id))
  $('#delete').hidden = id === 'welcome'
  provider.on('status', renderStatus)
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
  renderList()
  renderStatus()
}

/**
 * Closes a deleted document.
 * @param {string} id
 */
const leave = (id) => {
  if (id === current.id) location.replace('#welcome')
}

for (const button of formatButtons)
  button.onclick = () => FORMATS[button.dataset.format](current.editor.chain().focus()).run()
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
$('#versions').onclick = () =>
  showVersions(current).catch((error) => alert(`The history cannot be shown: ${error.message}`))
$('#delete').onclick = () => {
  const { id, provider } = current
  if (!confirm('Delete this document for everybody?')) return
  const remove = () => {
    list.perform('remove', [id])
    leave(id)
  }
  deleteContent(id, provider.node).then(remove, (error) =>
    alert(`The document was not deleted: ${error.message}`),
  )
}
$('[role=alert] button').onclick = () => {
  current.provider.retry()
  renderStatus()
}

open()
addEventListener('hashchange', open)
list.on('provisional', renderList)
list.on('presence', renderList)
list.on('pending', renderStatus)
