// The version history of a document. Restoring a version is an ordinary edit: it has an author, and
// can be undone.
import { Editor } from '@tiptap/core'
import Collaboration from '@tiptap/extension-collaboration'
import StarterKit from '@tiptap/starter-kit'
import { openFiles } from 'conflux-wasm/files'
import { openHistory, timeline } from 'conflux-wasm/history'
import { createEdit } from 'conflux-wasm/text'
import { toDoc } from 'conflux-wasm/yjs'
import { picture } from './picture.js'
import { User } from './user.js'

const dialog = document.querySelector('dialog')
const pastCode = dialog.querySelector('pre')

/** @param {ReturnType<typeof import('./editors.js').openDocument>} current */
export const showVersions = async ({ room, provider, editor }) => {
  const opening = openHistory(provider.node)
  /** @type {Editor | undefined} */
  let past
  const isOpen = () => dialog.open && element.isConnected

  const onRestore = async () => {
    const [code, content, text] = [
      provider.doc.getText('code'),
      past.getJSON(),
      pastCode.textContent,
    ]
    const restore = () => {
      editor.commands.setContent(content)
      const [{ at, remove, insert }] = createEdit(code.toString(), text).steps
      code.delete(at, remove.length)
      code.insert(at, insert)
    }
    restore()
    const restores = provider.doc.getArray('restores')
    restores.push([true])
    const count = restores.length
    if (provider.wsconnected) {
      provider.once('connection-close', () => isOpen() && dialog.close())
      await provider.node.settled()
      // If two users restore at once, both insert the old text. A second pass removes one copy.
      if (isOpen() && restores.length > count) restore()
    }
    if (isOpen()) dialog.close()
  }
  const authorOf = ({ performer }) =>
    User.safeParse(provider.doc.getMap('authors').get(performer?.id)).data
  const [nameOf, colorOf] = [(entry) => authorOf(entry)?.name, (entry) => authorOf(entry)?.color]
  // The timeline shows why a history cannot be opened.
  const element = timeline(opening, { nameOf, colorOf, onRestore })
  dialog.querySelector('#timeline').replaceChildren(element)
  pastCode.textContent = 'Loading…'
  dialog.onclose = () => {
    opening.then((history) => history.close()).catch(() => {})
    past?.destroy()
  }
  dialog.showModal()

  const history = await opening.catch(() => {})
  if (!isOpen()) return
  const render = () => {
    const doc = toDoc(history?.getState())
    past?.destroy()
    past = new Editor({
      element: dialog.querySelector('#past'),
      editable: false,
      extensions: [
        StarterKit.configure({ undoRedo: false, trailingNode: false }),
        picture(openFiles(provider.node), room),
        Collaboration.configure({ document: doc }),
      ],
    })
    pastCode.textContent = doc.getText('code').toString()
  }
  history?.subscribe(render)
  render()
}
