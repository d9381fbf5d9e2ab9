// An app that still has y-indexeddb, and may start from a template.
import { IndexeddbPersistence } from 'y-indexeddb'
import * as Y from 'yjs'
import { createProvider } from './mount.jsx'

const doc = new Y.Doc()
globalThis.text = doc.getText()
globalThis.cache = () => new IndexeddbPersistence('doc', doc).whenSynced.then(() => {})
globalThis.connect = (room) => void createProvider(room, doc)
globalThis.loadTemplate = () => {
  const template = Object.assign(new Y.Doc(), { clientID: 1 })
  template.getText().insert(0, 'Notes:')
  Y.applyUpdate(doc, Y.encodeStateAsUpdate(template))
}
