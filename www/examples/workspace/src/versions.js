// The version history of a document. Restoring a version is an ordinary edit: it has an author, and
// can be undone.
import { Editor } from '@tiptap/core'
import Collaboration from '@tiptap/extension-collaboration'
import StarterKit from '@tiptap/starter-kit'
import { openFiles } from 'conflux-wasm/files'
import { openHistory, timeline } from 'conflux-wasm/history'
import { toDoc } from 'conflux-wasm/yjs'
import { picture } from './picture.js'
import { User } from './user.js'

const dialog = document.querySelector('dialog')

/** @param {ReturnType<typeof import('./editors.js').openDocument>} current */
export const showVersions = async ({ room, provider, editor }) => {
  const history = await openHistory(provider.node)
  /** @type {Editor | undefined} */
  let past
  const render = () => {
    const doc = toDoc(history.getState())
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
    dialog.querySelector('pre').textContent = doc.getText('code').toString()
  }
  const onRestore = () => {
    const [code, text] = [provider.doc.getText('code'), dialog.querySelector('pre').textContent]
    editor.commands.setContent(past.getJSON())
    if (code.toString() !== text) code.applyDelta([{ delete: code.length }, { insert: text }])
    dialog.close()
  }
  history.subscribe(render)
  render()
  const authorOf = ({ performer }) =>
    User.safeParse(provider.doc.getMap('authors').get(performer?.id)).data
  const [nameOf, colorOf] = [(entry) => authorOf(entry)?.name, (entry) => authorOf(entry)?.color]
  const element = timeline(history, { nameOf, colorOf, onRestore })
  dialog.querySelector('#timeline').replaceChildren(element)
  dialog.onclose = () => {
    history.close()
    past.destroy()
  }
  dialog.showModal()
}
