// The code of docs/redux.md and docs/zustand.md as it is written, but in a cluster of one, or in a
// room of `createServer`.
import assert from 'node:assert/strict'
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import path from 'node:path'
import { it } from 'node:test'
import { pathToFileURL } from 'node:url'
import { transformSync } from 'esbuild'
import { ActionCreators } from 'redux-undo'
import WebSocket from 'ws'
import { createStore } from 'zustand/vanilla'
import { ADD_ONS } from '../redux-add-ons.mjs'
import { entry, listening } from '../relay/app-server.mjs'
import { eventually } from '../relay/support.mjs'
import { disk, inDevelopment, members, openStore, settle, warnings, zustand } from './stores.mjs'
import { imported as conflux, packageDir, snippets } from './support.mjs'

const [syncing, server, enhancer, judge, reduxUndo, importing, ...more] = await snippets(
  'docs/redux.md',
  'jsx?|ts',
)
const [board, boardServer, poll, pollServer, zundo, ...others] = await snippets(
  'docs/zustand.md',
  'ts',
)
const APP = `
  import { combineSlices, createAsyncThunk, createSlice } from '@reduxjs/toolkit'
  export const cartSlice = createSlice({ name: 'cart', initialState: [], reducers: { added: (cart) => void cart.push(1) } })
  export const fetchNotes = createAsyncThunk('notes/fetch', async (items) => items)
  export const notes = (state = { items: [] }, { type, payload }) => (['notes/fetch/fulfilled', 'notes/set'].includes(type) ? { items: payload } : state)
  const app = combineSlices(cartSlice, { notes, settings: (state = 'light') => state })
  export const reducer = (state, action) => app(action.type === 'auth/logout' ? undefined : state, action)`
const PERMISSIONS = `export const authorize = ({ headers }) => ({ sub: headers.cookie, role: 'write' })`

const load = async (t, { code }) => {
  // Where the tools of this repository are found.
  const folder = await mkdtemp(path.join(packageDir, '../redux-'))
  t.after(() => rm(folder, { recursive: true }))
  const here = code
    .replace(
      /'conflux-wasm\/?(\w*)'/g,
      (_, entry) => `'${pathToFileURL(path.join(packageDir, `${entry || 'node'}.js`))}'`,
    )
    .replace(
      "channel: { name: 'broadcast' }",
      "id: 'a', clusterSize: 1, channel: { name: 'memory' }",
    )
  await writeFile(path.join(folder, 'reducer.js'), APP)
  await writeFile(path.join(folder, 'permissions.js'), PERMISSIONS)
  await writeFile(path.join(folder, 'store.mjs'), transformSync(here, { loader: 'ts' }).code)
  return import(pathToFileURL(path.join(folder, 'store.mjs')))
}

/** Runs a server's example. Returns a function that gives a user's channel to its room. */
const serve = async (t, example) => {
  const { site } = await listening(t, (await load(t, example)).default)
  return (cookie) => ({ room: 'r', url: `${site}/conflux`, headers: { cookie }, WebSocket })
}

/** Runs a page's example with this channel instead of its cluster of tabs. */
const loadInRoom = async (t, { code }, channel) => {
  const inRoom = code.replace(/cluster: '\w+',\s+channel: .*? }/, 'channel: globalThis.roomChannel')
  globalThis.roomChannel = channel
  const exported = await load(t, { code: inRoom })
  const [store] = Object.values(exported)
  t.after(() => (store.conflux ?? store).node.close())
  await settle(store)
  return store
}

it('has only examples that are run', () => assert.deepEqual([more, others], [[], []]))

it("two devices share a Redux store, and one user's logout deletes nothing", async (t) => {
  const channelOf = await serve(t, server)
  const ann = await loadInRoom(t, syncing, channelOf('ann'))
  const bob = await loadInRoom(t, syncing, channelOf('bob'))
  ann.dispatch({ type: 'notes/set', payload: [{ id: 'a', selected: true }] })
  await settle(ann, bob)
  ann.dispatch({ type: 'auth/logout' })
  await (await entry('background.js')).logout()
  await settle(bob)
  assert.deepEqual([ann.getState().notes.items, bob.getState().notes.items], [[], [{ id: 'a' }]])
  await ann.connect().ready
  assert.deepEqual(ann.getState().notes.items, [{ id: 'a' }])
})

it('the enhancer syncs notes, loads them once, and keeps them over a logout', async (t) => {
  const { store } = await load(t, syncing)
  for (const id of 'ab') {
    store.dispatch({ type: 'notes/fetch/fulfilled', payload: [{ id, selected: true }] })
    await settle(store)
  }
  store.dispatch({ type: 'auth/logout' })
  await store.disconnect()
  assert.deepEqual(
    [store.getState().notes.items, store.node.getState().notes.items],
    [[], [{ id: 'a' }]],
  )
})

it('a store has undo, presence and shared text', async (t) => {
  const { select, store, titleField, undo } = await load(t, { code: ADD_ONS })
  const { createEdit, plainText } = await import(pathToFileURL(path.join(packageDir, 'text.js')))
  await settle(store)
  for (const id of 'ab') await store.dispatch({ type: 'notes/set', payload: [{ id }] })
  await undo()
  await titleField.node.perform(titleField.method, [createEdit('', 'Plan')])
  select('a')
  await settle(store)
  assert.deepEqual(
    [store.getState().notes.items, plainText(store.getState().title)],
    [[{ id: 'a' }], 'Plan'],
  )
  assert.deepEqual(
    store.node.presence.all().map(({ value }) => value),
    [{ selected: 'a' }],
  )
  await store.disconnect()
})

it('the enhancer shares a slice', async (t) => {
  const { store } = await load(t, enhancer)
  store.dispatch({ type: 'cart/added' })
  await store.disconnect()
  assert.deepEqual(store.node.getState().cart, [1])
})

it("the server rejects the 51st item, and every change to another user's note", async (t) => {
  const channelOf = await serve(t, judge)
  warnings(t)
  const [ann, bob] = ['ann', 'bob'].map((user) =>
    openStore(
      t,
      'redux',
      { notes: { items: [] } },
      {
        sync: ['notes.items'],
        shared: { cart: (cart = [], { type }) => (type === 'cart/added' ? [...cart, 1] : cart) },
        channel: channelOf(user),
      },
    ),
  )
  const add = () => ann.node.perform('dispatch', [{ type: 'cart/added' }])
  await Promise.all(Array.from({ length: 50 }, add))
  await assert.rejects(add(), /The cart is full/)

  const [note, own] = ['ann', 'bob'].map((author) => ({ id: author, author }))
  const stolen = { ...note, author: 'bob' }
  const write = async (store, items) => {
    await settle(store)
    store.set(() => ({ notes: { items } }))
    await settle(store)
  }
  await write(ann, [note])
  const attempts = [
    [stolen],
    [stolen, {}],
    [stolen, own, own],
    [stolen, note],
    [note, { id: 'forged', author: 'ann' }],
    [{ ...note, text: 'edited' }],
    [note, null],
    [],
    { length: 0 },
    null,
  ]
  for (const items of attempts) await write(bob, items)
  await write(bob, [note, own])
  assert.deepEqual([bob.get().notes.items, bob.rejected.length], [[note, own], attempts.length])
})

it('the import moves the cart, keeps the settings, and then deletes the old data', async (t) => {
  const items = new Map([['persist:shop', JSON.stringify({ cart: '[1,1]', settings: '"dark"' })]])
  warnings(t)
  globalThis.persistStorage = {
    getItem: async (key) => items.get(key),
    setItem: async (key, value) => items.set(key, value),
    removeItem: async (key) => items.delete(key),
  }
  const code = importing.code.replace(/import storage .*/, 'const storage = persistStorage')
  const { store } = await load(t, { code })
  t.after(() => store.node.close())
  await eventually(() => !items.has('persist:shop') && store.getState()._persist.rehydrated)
  const { cart, settings } = store.getState()
  assert.deepEqual([cart, store.node.getState().cart, settings], [[1, 1], [1, 1], 'dark'])
})

it('the Zustand store syncs its cards, loads them once, and keeps them over a logout', async (t) => {
  const { useBoard } = await load(t, board)
  t.mock.method(globalThis, 'fetch', async () =>
    Response.json([{ id: 'a', text: 'loaded', selected: true }]),
  )
  await useBoard.getState().fetchCards()
  useBoard.getState().add('added')
  await settle(useBoard)
  await useBoard.getState().fetchCards()
  useBoard.getState().signOut()
  await useBoard.conflux.disconnect()
  assert.deepEqual(
    [
      useBoard.getState().cards,
      useBoard.conflux.node.getState().cards.map(({ text, selected }) => selected ?? text),
    ],
    [[], ['loaded', 'added']],
  )
})

it('the Zustand store shares its keys', async (t) => {
  const { usePoll } = await load(t, poll)
  usePoll.getState().vote()
  usePoll.getState().rename('Lunch')
  await settle(usePoll)
  const { title, votes, menuOpen } = usePoll.conflux.node.getState()
  assert.deepEqual([title, votes, menuOpen], ['Lunch', 1, undefined])
  await usePoll.conflux.disconnect()
})

it('two devices share a Zustand store, and the server limits its cards', async (t) => {
  const channelOf = await serve(t, boardServer)
  const ann = await loadInRoom(t, board, channelOf('ann'))
  const bob = await loadInRoom(t, board, channelOf('bob'))
  for (let count = 0; count < 100; count++) ann.getState().add('card')
  await settle(ann, bob)
  bob.getState().add('too many')
  assert.equal(bob.getState().cards.length, 101)
  await settle(bob, ann)
  assert.deepEqual([bob.getState().cards.length, bob.getState().cards], [100, ann.getState().cards])
})

it('the server applies the operations of a Zustand store', async (t) => {
  const [warned, channelOf] = [warnings(t), await serve(t, pollServer)]
  const ann = await loadInRoom(t, poll, channelOf('ann'))
  const bob = await loadInRoom(t, poll, channelOf('bob'))
  for (const store of [ann, bob]) store.getState().vote()
  ann.getState().rename('Lunch')
  await settle(ann, bob)
  for (const store of [ann, bob, await loadInRoom(t, poll, channelOf('eve'))])
    assert.deepEqual([store.getState().title, store.getState().votes], ['Lunch', 2])
  assert.deepEqual(warned, [])
})

it('a Zustand key keeps its data when it moves from `keys` to `sync`', async (t) => {
  const options = { conflux, ...members(1)[0], storage: disk() }
  const open = async (sharing) => {
    const store = createStore(zustand.shared(() => ({ tags: [] }), { ...options, ...sharing }))
    t.after(() => store.conflux.node.close())
    await store.conflux.node.ready
    return store
  }
  const old = await open({ keys: ['tags'] })
  await old.conflux.node.perform('dispatch', [
    { type: '@@conflux/set', payload: { tags: ['old'] } },
  ])
  await old.conflux.disconnect()
  const store = await open({ sync: ['tags'], version: 2 })
  store.setState(({ tags }) => ({ tags: [...tags, 'new'] }))
  await settle(store)
  assert.deepEqual(store.conflux.node.getState().tags, ['old', 'new'])
})

it('routes zundo and redux-undo, so that an undo leaves the work of others alone', async (t) => {
  inDevelopment(t)
  const warned = warnings(t)
  const libraries = {
    async zundo(channel) {
      const useBoard = await loadInRoom(t, zundo, channel)
      const run = (name) => {
        const history = useBoard.temporal.getState()
        assert.equal(history[name === 'undo' ? 'pastStates' : 'futureStates'].length, 1)
        return history[name]()
      }
      const get = () => useBoard.getState().cards
      return { node: useBoard.conflux.node, get, set: (cards) => useBoard.setState({ cards }), run }
    },
    async reduxUndo(channel) {
      const store = await loadInRoom(t, reduxUndo, channel)
      return {
        node: store.node,
        get: () => store.getState().notes.present.items,
        set: (payload) => store.dispatch({ type: 'notes/set', payload }),
        run: (name) => store.dispatch(ActionCreators[name]()),
      }
    },
  }
  for (const [room, open] of Object.entries(libraries)) {
    const [ann, bob] = [await open({ name: 'memory', room }), await open({ name: 'memory', room })]
    for (const [step, expected] of [
      [() => ann.set(['ann']), 'ann'],
      [() => bob.set(['ann', 'bob']), 'ann,bob'],
      [() => ann.run('undo'), 'bob'],
      [() => ann.run('redo'), 'ann,bob'],
    ]) {
      await step()
      await settle(ann, bob)
      assert.deepEqual([`${ann.get()}`, `${bob.get()}`, warned], [expected, expected, []], room)
    }
  }
})
