// Yjs with what a document of Conflux has: storage, undo and a connection.
import { HocuspocusProvider } from '@hocuspocus/provider'
import { IndexeddbPersistence } from 'y-indexeddb'
import * as Y from 'yjs'

/** Tabs get no earlier updates from each other, so all must be open before the first edit. */
export const openStack = async (name, inRoom) => {
  const document = new Y.Doc()
  const storage = new IndexeddbPersistence(name, document)
  await storage.whenSynced
  const undo = new Y.UndoManager(document, { captureTimeout: 0 })
  if (inRoom) {
    const provider = new HocuspocusProvider({ url: `ws://${location.host}`, name, document })
    await new Promise((resolve) => provider.on('synced', resolve))
    return { document, undo, isPending: () => provider.hasUnsyncedChanges }
  }
  const tabs = new BroadcastChannel(name)
  tabs.onmessage = ({ data }) => Y.applyUpdate(document, data, tabs)
  document.on('update', (update, origin) => origin === tabs || tabs.postMessage(update))
  return { document, undo, isPending: () => false }
}
