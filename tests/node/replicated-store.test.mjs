// `reduxOptions` and `createStore`, which replicate a whole reducer, lose nothing silently.
import assert from 'node:assert/strict'
import { it } from 'node:test'
import { combineSlices, createSlice } from '@reduxjs/toolkit'
import { members, redux, warnings } from './stores.mjs'
import { imported as conflux } from './support.mjs'

const [home, notes] = ['home', 'notes'].map((name) =>
  createSlice({
    name,
    initialState: [],
    reducers: { added: (list, { payload = 0 }) => void list.push(payload) },
  }),
)
const make = (t, options, storeOptions) => {
  const reducer = combineSlices(home)
  const store = redux.createStore(conflux(redux.reduxOptions(reducer, options)), storeOptions)
  t.after(() => store.node.close())
  return { ...store, reducer }
}

for (const role of ['leader', 'follower']) {
  it(`rejects actions for a slice that the ${role} has injected after \`ready\``, async (t) => {
    const stores = members(2).map((member) =>
      make(t, { ...member, electionTimeout: { min: 3_000, max: 5_000 } }),
    )
    await Promise.all(stores.map(({ node }) => node.ready))
    const late = stores.find(({ node }) => node.status().role === role)
    late.reducer.inject(notes)
    for (const store of role === 'leader' ? stores : [late]) {
      await assert.rejects(store.perform(notes.actions.added(1)), {
        code: 'LATE_SLICE',
        message: /`notes`.*confluxEnhancer/,
      })
    }
    await late.perform(home.actions.added(1))
  })
}

it('accepts slices that are injected at startup, or with the opt-out', async (t) => {
  for (const allowLateSlices of [false, true]) {
    const store = make(t, { ...members(1)[0], allowLateSlices })
    if (allowLateSlices) await store.node.ready
    store.reducer.inject(notes)
    await store.node.ready
    await store.perform(notes.actions.added(1))
    assert.deepEqual(store.getState().notes, [1])
  }
})

it('warns once, with the path, when JSON drops an `undefined` property', async (t) => {
  const warned = warnings(t)
  const store = make(t, {
    ...members(1)[0],
    methods: { clear: () => home.actions.added({ due: undefined }) },
  })
  for (const _ of [1, 2]) {
    await store.perform(home.actions.added())
    await store.perform(home.actions.added({ changes: { owner: undefined } }))
    await store.node.perform('clear')
  }
  assert.deepEqual(
    warned.map((text) => /(\S+) is undefined/.exec(text)[1]),
    ['arguments[0].payload.changes.owner', 'action.payload.due'],
  )
})

it('shows the provisional state on request', (t) => {
  const [store, seen] = [make(t, members(2)[0], { provisional: true, onError() {} }), []]
  store.subscribe(() => seen.push(store.getState().home))
  store.dispatch(home.actions.added(1))
  assert.deepEqual([seen, store.node.getState().home], [[[1]], []])
})
