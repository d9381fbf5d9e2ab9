// zundo as an app has it before a port. redux-page.test.mjs routes it.
import assert from 'node:assert/strict'
import { it } from 'node:test'
import { temporal } from 'zundo'
import { createStore } from 'zustand/vanilla'
import { edit, inDevelopment, members, openRoom, settle, warnings, zustand } from './stores.mjs'
import { imported as conflux } from './support.mjs'

const withZundo = (t, { node }, settings) => {
  const channel = { name: 'memory', room: node.room }
  const creator = temporal(() => ({ tables: [], zoom: 1 }), settings)
  const store = createStore(zustand.shared(creator, { conflux, sync: ['tables'], channel }))
  t.after(() => store.conflux.node.close())
  return Object.assign(store, { history: () => store.temporal.getState() })
}

it('zundo neither records nor reverts remote changes', async (t) => {
  const { ann } = await openRoom(t, { tables: ['users'] })
  const [idle, early] = [withZundo(t, ann), withZundo(t, ann)]
  // This snapshot has no tables.
  early.setState({ zoom: 2 })
  await settle(idle, early)
  edit(ann, (d) => d.tables.push('orders'))
  await settle(ann, idle, early)
  early.setState(({ tables }) => ({ tables: [...tables, 'mine'] }))
  await settle(early, idle)
  assert.deepEqual(
    [idle, early].map(({ history }) => history().pastStates.length),
    [0, 2],
  )
  for (const { history } of [idle, early, early]) history().undo()
  await settle(idle, early, ann)
  const tables = ['users', 'orders']
  assert.deepEqual([ann.get(), early.getState()], [{ tables }, { tables, zoom: 1 }])
})

it('zundo reverts local state, and leaves operations alone', async (t) => {
  const creator = (set, get, { operation }) => ({
    votes: 0,
    zoom: 1,
    vote: operation(({ votes }) => ({ votes: votes + 1 })),
  })
  const share = (inner) => zustand.shared(inner, { conflux, keys: ['votes'], ...members(1)[0] })
  for (const store of [share(temporal(creator)), temporal(share(creator))].map(createStore)) {
    t.after(() => store.conflux.node.close())
    await settle(store)
    store.setState({ zoom: 2 })
    store.getState().vote()
    assert.throws(() => store.setState({ votes: 5 }), { code: 'INVALID_ARGUMENT' })
    assert.equal(store.temporal.getState().pastStates.length, 1)
    for (const [name, zoom] of Object.entries({ undo: 1, redo: 2 })) {
      store.temporal.getState()[name]()
      await settle(store)
      assert.deepEqual([store.getState().zoom, store.getState().votes], [zoom, 1])
    }
  }
})

it('in development, warns if zundo records shared data', async (t) => {
  inDevelopment(t)
  const warned = warnings(t)
  const { ann } = await openRoom(t, { tables: [] })
  withZundo(t, ann, { partialize: ({ zoom }) => ({ zoom }) }).setState({ zoom: 2 })
  assert.deepEqual(warned, [])
  withZundo(t, ann).setState({ zoom: 2 })
  assert.deepEqual(
    warned.map((text) => text.split(' ')[1]),
    ['zundo'],
  )
})
