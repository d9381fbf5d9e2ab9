// The board of tests/browser/first-visit with Yjs, Hocuspocus and y-indexeddb.
import { HocuspocusProvider } from '@hocuspocus/provider'
import { useSyncExternalStore } from 'react'
import { IndexeddbPersistence } from 'y-indexeddb'
import * as Y from 'yjs'
import { query, showBoard } from '../../browser/first-visit/board.js'

const name = query.get('room')
const document = new Y.Doc()
new IndexeddbPersistence(name, document)
const provider = new HocuspocusProvider({ url: `ws://${location.host}`, name, document })

const cards = document.getArray('cards')
let snapshot = []
const subscribe = (onChange) => {
  const update = () => {
    snapshot = cards.toJSON()
    onChange()
  }
  update()
  cards.observeDeep(update)
  return () => cards.unobserveDeep(update)
}

showBoard(
  () => useSyncExternalStore(subscribe, () => snapshot),
  (card) =>
    new Promise((resolve) => {
      cards.push([new Y.Map(Object.entries(card))])
      const check = () => provider.isSynced && !provider.hasUnsyncedChanges && resolve()
      provider.on('unsyncedChanges', check).on('synced', check)
    }),
)
