// A store with `sync` in a room that a service seeds and mirrors, and that has a history.
import assert from 'node:assert/strict'
import path from 'node:path'
import { it } from 'node:test'
import { pathToFileURL } from 'node:url'
import WebSocket from 'ws'
import { edit, openStore, redux, settle } from '../node/stores.mjs'
import { packageDir } from '../node/support.mjs'
import { secured, sign } from './backend.mjs'
import { serve } from './service.mjs'
import { eventually } from './support.mjs'

const { openHistory } = await import(pathToFileURL(path.join(packageDir, 'history.js')).href)
const initial = { notes: { items: [], tags: ['all'] } }

it("the seed, the mirror and the history have the app's own state", async (t) => {
  const server = await secured(t, ['--history', '7'])
  const options = { sync: ['notes.items', 'notes.tags'] }
  const rows = { 'doc-1': { notes: { items: [{ text: 'stored' }] } } }
  const service = await serve(
    t,
    server,
    redux.sharedOptions({
      ...options,
      seed: ({ room }) => rows[room],
      mirror: ({ room, state }) => void (rows[room] = structuredClone(state)),
    }),
  )
  const open = async (room) => {
    const token = sign({ room, history: true })
    const channel = { name: 'websocket', url: server.url, room, token, WebSocket }
    const store = openStore(t, 'redux', initial, { ...options, channel })
    await store.node.ready
    return store
  }
  const store = await open('doc-1')
  const seeded = store.get()
  edit(store, (d) => d.notes.items.push({ text: 'added' }))
  await settle(store)
  const items = [{ text: 'stored' }, { text: 'added' }]
  await eventually(() => rows['doc-1'].notes.items.length === 2)
  assert.deepEqual([seeded.notes.items, rows['doc-1'].notes], [[items[0]], { items }])
  assert.doesNotMatch(JSON.stringify(rows), /~/)

  const history = await openHistory(store.node)
  await history.goTo(0)
  assert.deepEqual(history.getState(), seeded)
  assert.equal(history.getState(), history.getState())

  // A mirrored state can seed another room.
  rows['doc-2'] = rows['doc-1']
  assert.deepEqual([(await open('doc-2')).get(), service.errors], [store.get(), []])
})
