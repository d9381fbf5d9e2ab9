// The code of docs/redux.md and docs/zustand.md as it is written, but in a cluster of one, or for the
// judge in a room.
import assert from 'node:assert/strict'
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises'
import path from 'node:path'
import { it } from 'node:test'
import { pathToFileURL } from 'node:url'
import { buildSync, transformSync } from 'esbuild'
import WebSocket from 'ws'
import { gzipped } from '../../xtask/size.mjs'
import { openStore, settle, warnings } from './stores.mjs'
import { packageDir, snippets } from './support.mjs'
import { relayWithTokens, sign } from './tokens.mjs'

// guide.test.mjs runs the sixth example.
const [syncing, enhancer, judge, addons, importing, , whole, ...more] =
  await snippets('docs/redux.md')
const APP = `
  import { combineSlices, createAsyncThunk, createSlice } from '@reduxjs/toolkit'
  export const cartSlice = createSlice({ name: 'cart', initialState: [], reducers: { added: (cart) => void cart.push(1) } })
  export const fetchNotes = createAsyncThunk('notes/fetch', async (items) => items)
  export const notes = (state = { items: [] }, { type, payload }) => (['notes/fetch/fulfilled', 'notes/set'].includes(type) ? { items: payload } : state)
  const app = combineSlices(cartSlice, { notes })
  export const reducer = (state, action) => app(action.type === 'auth/logout' ? undefined : state, action)
  export const channel = globalThis.judgeChannel`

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
  await writeFile(path.join(folder, 'store.mjs'), transformSync(here, { loader: 'ts' }).code)
  return import(pathToFileURL(path.join(folder, 'store.mjs')))
}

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
  const { select, store, titleField, undo } = await load(t, addons)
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

it("the judge rejects the 51st item, and every change to another user's note", async (t) => {
  const url = await relayWithTokens()
  const channelOf = (sub, role) => {
    const token = sign({ room: 'notes', sub, role })
    return { name: 'websocket', url, room: 'notes', token, WebSocket }
  }
  globalThis.judgeChannel = channelOf('server', 'judge')
  const { judge: node } = await load(t, judge)
  t.after(() => node.close())
  const add = () => node.perform('dispatch', [{ type: 'cart/added' }])
  await Promise.all(Array.from({ length: 50 }, add))
  await assert.rejects(add(), /The cart is full/)

  warnings(t)
  const [ann, bob] = ['ann', 'bob'].map((user) =>
    openStore(
      t,
      'redux',
      { notes: { items: [] } },
      {
        sync: ['notes.items'],
        merge: true,
        shared: { cart: (cart = [], { type }) => (type === 'cart/added' ? [...cart, 1] : cart) },
        channel: channelOf(user, 'write'),
      },
    ),
  )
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

it('the import is the one that the example runs', async () => {
  const example = await readFile('www/examples/redux/src/store.js', 'utf8')
  for (const part of importing.code.split(/^\/\/.*\n/m)) assert.ok(example.includes(part), part)
  assert.equal(more.length, 0)
})

it('the Zustand store syncs its cards, loads them once, and keeps them over a logout', async (t) => {
  const { useBoard } = await load(t, (await snippets('docs/zustand.md', 'ts'))[0])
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
  const { usePoll } = await load(t, (await snippets('docs/zustand.md', 'ts'))[1])
  usePoll.getState().vote()
  usePoll.getState().rename('Lunch')
  await settle(usePoll)
  const { title, votes, menuOpen } = usePoll.conflux.node.getState()
  assert.deepEqual([title, votes, menuOpen], ['Lunch', 1, undefined])
  await usePoll.conflux.disconnect()
})

it('a store of Redux Toolkit runs thunks in the page, and shares the actions', async (t) => {
  const { add, node, store } = await load(t, whole)
  assert.deepEqual(store.getState(), [])
  let told = 0
  store.subscribe(() => told++)
  await store.dispatch(add('milk'))
  const [{ id, text, at }] = store.getState()
  assert.ok(text === 'milk' && id.length > 10 && Math.abs(at - Date.now()) < 10_000)
  assert.deepEqual([node.getState(), told], [store.getState(), 1])
  const action = { type: 'todos/added', payload: { text: 'bread' } }
  assert.equal(store.dispatch(action), action)
  await node.read()
  assert.deepEqual(
    store.getState().map((todo) => todo.text),
    ['milk', 'bread'],
  )
  await node.close()
})

it('each way to share a store stays within its size in a bundle', (t) => {
  for (const [names, entry, limit] of [
    ['confluxEnhancer, sharedOptions, sharedChanged, actionRejected, invertSync', 'redux', 27_000],
    ['createStore, reduxOptions', 'redux', 10_000],
    ['shared', 'zustand', 26_000],
  ]) {
    const stdin = { contents: `export { ${names} } from './${entry}.js'`, resolveDir: packageDir }
    const bytes = gzipped(
      buildSync({ stdin, bundle: true, minify: true, format: 'esm', write: false }).outputFiles[0]
        .contents,
    )
    t.diagnostic(`${names}: ${bytes} bytes`)
    assert.ok(bytes < limit, names)
  }
})
