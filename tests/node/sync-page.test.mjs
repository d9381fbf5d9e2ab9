// The examples of docs/sync.md, as options of real stores.
import assert from 'node:assert/strict'
import { it } from 'node:test'
import { edit, openRoom, openStore, race, settle } from './stores.mjs'
import { snippets } from './support.mjs'

const [copies, indexes, references, rules, unshared, ...more] = await Promise.all(
  (await snippets('docs/sync.md', 'js')).map(
    ({ code }) => import(`data:text/javascript,${encodeURIComponent(code)}`),
  ),
)

/** The states of a Redux and a Zustand store after a third one has run `recipe`. */
const afterRemote = async (t, data, sync, { derive }, recipe) => {
  const { judge, ann, bob } = await openRoom(t, data, { sync, merge: true, derive })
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

it('keeps a color whole, in a shape that is named by `_id`', async (t) => {
  const { ann, bob } = await openRoom(t, { shapes: [{ _id: 'a', color: { r: 0, g: 0 } }] }, rules)
  await race([ann, (d) => (d.shapes[0].color.r = 9)], [bob, (d) => (d.shapes[0].color.g = 9)])
  assert.deepEqual(ann.get().shapes[0].color, { r: 0, g: 9 })
  await race([ann, (d) => (d.shapes[0]._id = 'b')], [bob, (d) => (d.shapes[0].x = 1)])
  assert.deepEqual(ann.get().shapes, [{ _id: 'b', color: { r: 0, g: 9 } }])
})

it("asks before it adds a device's notes", async (t) => {
  const { judge } = await openRoom(t, { notes: ['shared'] }, { merge: true })
  const questions = []
  globalThis.confirm = (question) => questions.push(question)
  const channel = { name: 'memory', room: judge.node.room }
  const store = openStore(t, 'redux', { notes: [] }, { merge: true, channel, ...unshared })
  store.load(() => ({ notes: ['a', 'b'] }))
  await new Promise((resolve) => judge.subscribe(() => judge.get().notes.length > 1 && resolve()))
  await settle(store)
  assert.deepEqual(
    [judge.get().notes, questions, more],
    [['shared', 'a', 'b'], ['Add the 2 notes of this device?'], []],
  )
})
