// Tiptap, with the Conflux provider or with y-websocket and y-indexeddb.
import { Editor } from '@tiptap/core'
import Collaboration from '@tiptap/extension-collaboration'
import StarterKit from '@tiptap/starter-kit'
import { ConfluxProvider } from 'conflux-wasm/yjs'
import { IndexeddbPersistence } from 'y-indexeddb'
import { WebsocketProvider } from 'y-websocket'
import * as Y from 'yjs'
import conflux from './conflux-wasm/browser.js'

const PROSE = 'the quick brown fox jumps over the lazy dog. '
const doc = new Y.Doc()
let editor, node
let [keys, uploaded, seed] = [0, 0, 1]
const random = (below) => (seed = (seed * 48271) % 2147483647) % below

const { send } = WebSocket.prototype
WebSocket.prototype.send = function (data) {
  uploaded += data.byteLength ?? new TextEncoder().encode(data).length
  send.call(this, data)
}

export const start = async (isConflux, url, room) => {
  const provider = isConflux
    ? new ConfluxProvider(conflux, doc, {
        channel: { name: 'websocket', url, room },
        offline: true,
      })
    : new WebsocketProvider(url, room, doc)
  if (!isConflux) new IndexeddbPersistence(room, doc)
  provider.awareness.setLocalState(null)
  node = provider.node
  editor = new Editor({
    element: document.body,
    extensions: [
      StarterKit.configure({ undoRedo: false }),
      Collaboration.configure({ document: doc }),
    ],
  })
  await new Promise((resolve) => provider.once('sync', resolve))
  editor.commands.focus()
}

/** One key in ten deletes, and the caret jumps every 100 keys. */
const press = () => {
  if (++keys % 100 === 0)
    editor.commands.setTextSelection(1 + random(editor.state.doc.content.size - 1))
  const {
    tr,
    selection: { $from, from },
  } = editor.state
  const isInText = $from.parent.isTextblock
  if (isInText && keys % 400 === 0) tr.split(from)
  else if (isInText && $from.parentOffset > 0 && random(10) === 0) tr.delete(from - 1, from)
  else tr.insertText(PROSE[keys % PROSE.length])
  editor.view.dispatch(tr.scrollIntoView())
}

/** Each key is a message of its own. With a `pause`, each is also painted. */
export const type = async (count, pause) => {
  for (let i = 0; i < count; i++) {
    press()
    await Promise.all([node?.settled(), new Promise((resolve) => setTimeout(resolve, pause))])
  }
}

export const content = () => JSON.stringify(editor.getJSON())
export const upload = () => uploaded
export const overhead = () =>
  JSON.stringify(node.getState()).length / Y.encodeStateAsUpdate(doc).length
