// The examples of docs/merging.md and docs/stores.md, as options of real documents and stores.
import assert from 'node:assert/strict'
import { it } from 'node:test'
import { legacy_createStore } from 'redux'
import { block, toJs } from '../relay/app-server.mjs'
import { concurrently, openDocuments } from './documents.mjs'
import { edit, openRoom, openStore, race, redux, settle, undoEntry } from './stores.mjs'
import { imported as conflux, snippets } from './support.mjs'
import { fieldAt } from './text-field.mjs'

const load = ({ code }) => import(`data:text/javascript,${encodeURIComponent(code)}`)
const [first, ...blocks] = await snippets('docs/merging.md', 'js')
const [tree] = blocks.splice(1, 1)
const [kinds, types, drags, limit, table, ...more] = await Promise.all(blocks.map(load))
// document-stores.test.mjs runs the examples of `attach`.
const ofStores = (await snippets('docs/stores.md', 'js')).filter(
  ({ name }) => !name.startsWith('Attaching stores'),
)
const [copies, saved, unshared] = await Promise.all(ofStores.map(load))

const indexes = {
  derive({ chats, chatIndex }, previous) {
    const index = chats.findIndex(({ id }) => id === previous.chats[previous.chatIndex]?.id)
    return { chatIndex: index >= 0 ? index : Math.min(chatIndex, chats.length - 1) }
  },
}
const references = {
  derive({ shapes, arrows }) {
    const ids = new Set(shapes.map(({ id }) => id))
    return { visibleArrows: arrows.filter(({ from, to }) => ids.has(from) && ids.has(to)) }
  },
}

it('a document merges typing and clicks, and keeps a selection in its page', async (t) => {
  const body = first.code.replace(/^import .*/, '').replace('export const board =', 'return')
  const { initial, merge, local } = new Function('createShared', body)((options) => options)
  const { ann, bob } = await openDocuments(t, { initial, merge, local })
  ann.set('cards', [{ id: 'a', text: 'fox', likes: 0, selected: true }])
  await settle(ann, bob)
  const write = (page, text) => page.set('cards', ([card]) => [{ ...card, text, likes: 1 }])
  await concurrently(ann, bob, () => {
    write(ann, 'the fox')
    write(bob, 'fox runs')
  })
  const card = { id: 'a', text: 'the fox runs', likes: 2 }
  assert.deepEqual(ann.get().cards, [{ ...card, selected: true }])
  assert.deepEqual(bob.get().cards, [{ ...card, selected: false }])
})

it('a tree merges typing at any depth, and a draft edits it', async (t) => {
  const body = `${tree.code.replace(/^import .*|^export /gm, '')}; return [outline, pathOfText]`
  const [{ initial, merge, local }, pathOfText] = new Function('createShared', body)((it) => it)
  const { renameCard } = await load({ code: await block('documents', '// rename.js') })
  const { ann, bob } = await openDocuments(t, {
    initial: { ...initial, cards: [{ id: 'c', title: '' }] },
    merge,
    local,
  })
  ann.update(({ items }) => items[0].children.push({ id: 'b', text: 'fox', isOpen: false }))
  await settle(ann, bob)
  await concurrently(ann, bob, () => {
    fieldAt(ann, pathOfText.with(2, 'b')).type(' runs')
    bob.update(({ items }) => (items[0].children[0].text = 'the fox'))
    renameCard(bob, 'c', 'Plan')
  })
  assert.deepEqual(bob.get().items[0].children, [{ id: 'b', text: 'the fox runs', isOpen: true }])
  assert.deepEqual(ann.get().cards, [{ id: 'c', title: 'Plan' }])
})

it('the last sort wins in a method, and a local sort changes nothing', async (t) => {
  const code = toJs(
    (await block('merging', 'sortForEverybody')).replace(/^import .*|^export /gm, ''),
  )
  const run = new Function(
    'createShared',
    `${code}; return { table, sortForEverybody, rowsToShow }`,
  )
  const { methods } = run((options) => options).table
  const initial = { rows: [...'cafbed'].map((name) => ({ id: name, name })) }
  const { ann, bob } = await openDocuments(t, { initial, methods })
  const [asAnn, asBob] = [ann, bob].map((page) => run(() => page))
  const namesOf = (rows) => rows.map(({ name }) => name).join('')
  await concurrently(ann, bob, () => [asAnn.sortForEverybody(1), asBob.sortForEverybody(-1)])
  assert.deepEqual([asAnn.rowsToShow(1), ann.get().rows].map(namesOf), ['abcdef', 'fedcba'])
})

it('a document rolls back the 101st card', async (t) => {
  const { ann } = await openDocuments(t, { initial: { cards: [] }, ...limit })
  for (const length of [100, 101]) {
    ann.set({ cards: Array.from({ length }, (_, id) => ({ id })) })
    await ann.settled()
  }
  assert.deepEqual([ann.get().cards.length, ann.messages], [100, ['The board is full']])
})

it('a document rejects a column that a new row lacks', async (t) => {
  const { ann, bob } = await openDocuments(t, { initial: { columns: [], rows: [] }, ...table })
  ann.set({ columns: ['A'], rows: [['a']] })
  await settle(ann, bob)
  await concurrently(ann, bob, () => {
    ann.set('rows', (rows) => [...rows, ['b']])
    bob.set({ columns: ['A', 'B'], rows: [['a', '']] })
  })
  assert.deepEqual(bob.get(), { columns: ['A'], rows: [['a'], ['b']] })
  assert.deepEqual(bob.rejected, ['REJECTED'])
})

it('a document reports the edit of a replaced object, and applies the rest', async (t) => {
  const { ann, bob } = await openDocuments(t, { initial: { customer: null, note: '' } })
  ann.set('customer', { id: 1, street: 'A' })
  await settle(ann, bob)
  await concurrently(ann, bob, () => {
    ann.set('customer', { id: 2, street: 'B' })
    bob.set({ customer: { id: 1, street: 'C' }, note: 'kept' })
  })
  assert.deepEqual(bob.get(), { customer: { id: 2, street: 'B' }, note: 'kept' })
  assert.deepEqual(bob.rejected, [
    ['SYNC_CONFLICT', [{ path: ['customer', 'street'], value: 'C' }]],
  ])
})

it("a document's drag is one undo step", async (t) => {
  const { ann } = await openDocuments(t, { initial: { x: 0 } })
  const page = (globalThis.window = new EventTarget())
  drags.markDrags(page, ann)
  delete globalThis.window
  for (const type of ['pointerdown', 'pointermove', 'pointermove', 'pointerup']) {
    page.dispatchEvent(new Event(type))
    ann.set('x', (x) => x + 1)
    await ann.settled()
  }
  for (const x of [3, 0]) {
    await ann.undo()
    assert.equal(ann.get().x, x)
  }
})

/** The states of a Redux and a Zustand store after a third one has run `recipe`. */
const afterRemote = async (t, data, sync, { derive }, recipe) => {
  const { judge, ann, bob } = await openRoom(t, data, { sync, derive })
  edit(judge, recipe)
  await settle(judge, ann, bob)
  assert.deepEqual(ann.get(), bob.get())
  return ann.get()
}

it('refreshes a copy', async (t) => {
  const board = { id: 'b', cards: [] }
  const data = { boards: [board], openBoard: board }
  const state = await afterRemote(t, data, ['boards'], copies, (d) => d.boards[0].cards.push('new'))
  assert.deepEqual(state.openBoard.cards, ['new'])
})

it('moves an index', async (t) => {
  const data = { chats: [{ id: 'a' }], chatIndex: 0 }
  const state = await afterRemote(t, data, ['chats'], indexes, (d) => d.chats.unshift({ id: 'x' }))
  assert.equal(state.chatIndex, 1)
})

it('skips a reference to a removed item', async (t) => {
  const arrows = [...'bc'].map((to) => ({ from: 'a', to }))
  const data = { shapes: [...'abc'].map((id) => ({ id })), arrows }
  const state = await afterRemote(t, data, ['shapes', 'arrows'], references, (d) => d.shapes.pop())
  assert.deepEqual(state.visibleArrows, [arrows[0]])
})

it('merges each path by its kind', async (t) => {
  const data = {
    tracks: [{ steps: [0, 0] }],
    columns: [{ cardIds: [1] }],
    strokes: [{ id: 's' }],
    posts: [{ _id: 'p', likes: 4 }],
  }
  const { ann, bob } = await openRoom(t, data, kinds)
  const change = (i) => (d) => {
    d.tracks[0].steps[i] = d.strokes[0][i] = 9
    d.columns[0].cardIds.push(2 + i)
    d.posts[0].likes++
    d.posts.push({ _id: 'q' })
  }
  await race([ann, change(0)], [bob, change(1)])
  assert.deepEqual(ann.get(), {
    tracks: [{ steps: [9, 9] }],
    columns: [{ cardIds: [1, 2, 3] }],
    strokes: [{ id: 's', 1: 9 }],
    posts: [{ _id: 'p', likes: 6 }, { _id: 'q' }],
  })
})

it('shares a map with dates and sets', async (t) => {
  const { ann, bob } = await openRoom(t, { bills: new Map() }, types)
  const bills = new Map([['rent', { due: new Date(0), tags: new Set(['home']) }]])
  ann.set(() => ({ bills }))
  await settle(ann, bob)
  assert.deepEqual(bob.get(), { bills })
})

it('makes each drag one undo step', async (t) => {
  const undo = (node) => undoEntry.createUndo(node, { invert: redux.invertSync })
  const { ann } = await openRoom(t, { x: 0 }, { undo })
  const page = (globalThis.window = new EventTarget())
  drags.markDrags(page, ann)
  delete globalThis.window
  for (const type of ['pointerdown', 'pointermove', 'pointermove', 'pointerup']) {
    page.dispatchEvent(new Event(type))
    await edit(ann, (d) => d.x++)
  }
  for (const x of [3, 0]) {
    await ann.undo.undo()
    await settle(ann)
    assert.equal(ann.get().x, x)
  }
})

it('rejects a column that a new row lacks', async (t) => {
  const { ann, bob } = await openRoom(t, { columns: ['A'], rows: [['a']] }, { ...table })
  await race(
    [ann, (d) => d.rows.push(['b'])],
    [bob, (d) => d.columns.push('B'), (d) => d.rows[0].push('')],
  )
  assert.deepEqual([bob.get(), bob.rejected.length], [{ columns: ['A'], rows: [['a'], ['b']] }, 1])
})

it('fills a room with saved notes, without an edit', async (t) => {
  const options = { sync: ['notes'], channel: { name: 'memory', room: 'saved' } }
  const reducer = (state = { notes: [] }, { type, payload }) =>
    type === 'notes/loaded' ? { notes: payload } : state
  const store = legacy_createStore(
    reducer,
    redux.confluxEnhancer(conflux, { ...options, load: 'notes/loaded' }),
  )
  t.after(() => store.node.close())
  globalThis.localStorage = { getItem: () => '["saved"]' }
  saved.restoreNotes(store)
  delete globalThis.localStorage
  await store.node.ready
  const other = openStore(t, 'zustand', { notes: [] }, options)
  await settle(store, other)
  assert.deepEqual(other.get().notes, ['saved'])
})

it("asks before it adds a device's notes", async (t) => {
  const { judge } = await openRoom(t, { notes: ['shared'] })
  const questions = []
  globalThis.confirm = (question) => questions.push(question)
  const channel = { name: 'memory', room: judge.node.room }
  const store = openStore(t, 'redux', { notes: [] }, { channel, ...unshared })
  store.load(() => ({ notes: ['a', 'b'] }))
  await new Promise((resolve) => judge.subscribe(() => judge.get().notes.length > 1 && resolve()))
  await settle(store)
  assert.deepEqual(
    [judge.get().notes, questions, more],
    [['shared', 'a', 'b'], ['Add the 2 notes of this device?'], []],
  )
})
