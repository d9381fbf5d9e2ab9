// One document: a Y.Doc with rich text in Tiptap and code in CodeMirror. Each editor undoes only
// this user's changes.
import { defaultKeymap } from '@codemirror/commands'
import { javascript } from '@codemirror/lang-javascript'
import { defaultHighlightStyle, syntaxHighlighting } from '@codemirror/language'
import { EditorView, keymap, lineNumbers } from '@codemirror/view'
import { Editor } from '@tiptap/core'
import Collaboration from '@tiptap/extension-collaboration'
import CollaborationCaret from '@tiptap/extension-collaboration-caret'
import { Placeholder } from '@tiptap/extensions'
import StarterKit from '@tiptap/starter-kit'
import conflux from 'conflux-wasm'
import { openFiles } from 'conflux-wasm/files'
import { recordHistory } from 'conflux-wasm/history'
import { ConfluxProvider } from 'conflux-wasm/yjs'
import { yCollab, yUndoManagerKeymap } from 'y-codemirror.next'
import * as Y from 'yjs'
import { connection } from './connection.js'
import { picture } from './picture.js'

/**
 * @param {string} id
 * @param {{ name: string, color: string }} user It may change while the document is open.
 */
export const openDocument = (id, user) => {
  const room = `workspace-document-${id}`
  const doc = new Y.Doc()
  const provider = new ConfluxProvider(conflux, doc, connection(room))
  recordHistory(provider.node)
  const files = openFiles(provider.node)
  const refuse = (/** @type {Error} */ error) => alert(`The image was not saved: ${error.message}`)
  provider.node.on('rejected', ({ name, error }) => name === 'files.add' && refuse(error))

  // The history names a change's author by an id, so each author notes who that is.
  const authors = doc.getMap('authors')
  provider.node.on('commit', ({ isOwn, performer }) => {
    const isKnown = authors.get(performer?.id)?.name === user.name
    if (isOwn && !isKnown) authors.set(performer.id, { ...user })
  })

  const editor = new Editor({
    element: document.querySelector('#text'),
    extensions: [
      StarterKit.configure({ undoRedo: false, trailingNode: false }),
      Placeholder.configure({
        placeholder: 'Write something, or paste an image. Open a second tab to see it there.',
      }),
      picture(files, room, refuse),
      Collaboration.configure({ document: doc }),
      CollaborationCaret.configure({ provider, user: { ...user } }),
    ],
  })

  const code = doc.getText('code')
  const view = new EditorView({
    parent: document.querySelector('#code'),
    doc: code.toString(),
    extensions: [
      keymap.of([...yUndoManagerKeymap, ...defaultKeymap]),
      lineNumbers(),
      javascript(),
      syntaxHighlighting(defaultHighlightStyle),
      yCollab(code, provider.awareness),
    ],
  })

  const close = () => {
    view.destroy()
    editor.destroy()
    // This destroys the provider too, which first sends what is pending.
    doc.destroy()
  }
  return { id, room, provider, editor, close, isDeleted: false }
}
