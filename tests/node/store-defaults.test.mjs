// What a store does by default neither deletes the data of others, nor shares its own secrets.
import assert from 'node:assert/strict'
import { describe, it } from 'node:test'
import { combineReducers, configureStore, createAsyncThunk, createSlice } from '@reduxjs/toolkit'
import { createPinia, defineStore } from 'pinia'
import undoable, { ActionCreators } from 'redux-undo'
import { createStore } from 'zustand/vanilla'
import { entry, openDocuments } from './documents.mjs'
import { openStore, redux, settle, warnings } from './stores.mjs'
import { imported as conflux } from './support.mjs'

const { fromPinia } = await entry('vue')
let rooms = 0

/** Two Redux stores in a new room, each with the actions that it has `seen`. */
const openRedux = async (t, reducer, options) => {
  warnings(t)
  const channel = { name: 'memory', room: `defaults-${++rooms}` }
  const stores = []
  while (stores.length < 2) {
    const seen = []
    const watch = () => (next) => (action) => seen.push(action) && next(action)
    const store = configureStore({
      reducer,
      middleware: (all) => all({ serializableCheck: false }).concat(watch),
      enhancers: (all) => all().concat(redux.confluxEnhancer(conflux, { channel, ...options })),
    })
    t.after(() => store.disconnect())
    store.getState()
    await store.node.ready
    const errors = () => seen.filter(redux.actionRejected.match).map(({ payload }) => payload.error)
    stores.push(Object.assign(store, { seen, errors }))
  }
  return stores
}

describe('a reset', () => {
  const notes = createSlice({
    name: 'notes',
    initialState: { items: [] },
    reducers: {
      added: ({ items }, { payload }) => void items.push(payload),
      cleared: (state) => void (state.items = []),
    },
  })
  const user = (name = null, { type }) => (type === 'login' ? 'ann' : name)
  const app = combineReducers({
    notes: notes.reducer,
    user,
    theme: (it = 'light', { theme }) => theme ?? it,
  })

  for (const [how, keep] of [
    ['of the whole state', () => undefined],
    ['that keeps a slice', ({ theme }) => ({ theme })],
  ])
    it(`${how} disconnects a Redux store, and clearing is an edit`, async (t) => {
      const reducer = (state, action) => app(action.type === 'logout' ? keep(state) : state, action)
      const [bob, ann] = await openRedux(t, reducer, { sync: ['notes.items'] })
      ann.dispatch({ type: 'login', theme: 'dark' })
      for (const action of [
        notes.actions.added('a'),
        notes.actions.cleared(),
        notes.actions.added('b'),
      ]) {
        ann.dispatch(action)
        await settle(ann, bob)
      }
      ann.dispatch({ type: 'logout' })
      await ann.disconnect()
      await settle(bob)
      assert.deepEqual([bob.getState().notes.items, ann.getState().notes.items], [['b'], []])
      assert.match(
        ann
          .errors()
          .map(({ code, message }) => `${code} ${message}`)
          .join(),
        /^CLOSED the store was reset/,
      )
      await ann.connect().ready
      assert.deepEqual(ann.getState().notes.items, ['b'])
    })

  it('of one slice is an edit, and of all is none even if the others were initial', async (t) => {
    const initialState = { items: [] }
    const cart = createSlice({
      name: 'cart',
      initialState,
      reducers: { added: ({ items }) => void items.push('a'), cleared: () => initialState },
    })
    const shop = combineReducers({ cart: cart.reducer, auth: (auth = { user: null }) => auth })
    const reducer = (state, action) => shop(action.type === 'logout' ? undefined : state, action)
    const [bob, ann] = await openRedux(t, reducer, { sync: ['cart'] })
    const { added, cleared } = cart.actions
    for (const action of [added(), cleared(), added()]) ann.dispatch(action)
    await settle(ann, bob)
    ann.dispatch({ type: 'logout' })
    await ann.disconnect()
    await settle(bob)
    assert.deepEqual([bob.getState().cart.items, ann.errors().length], [['a'], 1])
  })

  it('of a part of an attached store is an edit, and of all keeps even a title', async (t) => {
    const { ann, bob } = await openDocuments(t, {})
    const initial = { cards: [], filter: {}, title: '', selected: null, token: null }
    const store = createStore(() => initial)
    ann.attach('app', store, ['cards', 'filter', 'title'])
    for (const values of [
      { cards: ['a'] },
      { cards: initial.cards },
      { title: 'Plan', filter: { tag: 'x' }, selected: 1, token: 'secret' },
      { filter: initial.filter, selected: null },
    ])
      store.setState(values)
    await ann.settled()
    assert.deepEqual(ann.rejected, [])
    store.setState(initial, true)
    await ann.settled()
    await settle(bob)
    const app = { cards: [], filter: {}, title: 'Plan' }
    assert.deepEqual([{ ...app, ...bob.get().app }, ann.rejected], [app, ['CLOSED']])
    assert.equal(bob.get().app.title, 'Plan')
  })

  it("disconnects a store with Zustand's middleware", async (t) => {
    warnings(t)
    const options = { sync: ['items'], channel: { name: 'memory', room: `defaults-${++rooms}` } }
    const open = () => openStore(t, 'zustand', { items: [], token: null }, options)
    const bob = open()
    await settle(bob)
    const ann = open()
    ann.set({ items: ['a'], token: 'secret' })
    await settle(ann, bob)
    ann.setState(ann.getInitialState(), true)
    await ann.disconnect()
    await settle(bob)
    assert.deepEqual(
      [bob.get().items, ann.rejected.map(({ error }) => error.code)],
      [['a'], ['CLOSED']],
    )
  })

  const state = () => ({ items: [], token: null })
  for (const [library, create] of Object.entries({
    Zustand() {
      const store = createStore(state)
      return [
        store,
        (values) => store.setState(values),
        () => store.setState(store.getInitialState(), true),
      ]
    },
    Pinia() {
      const store = defineStore('app', { state })(createPinia())
      return [fromPinia(store), (values) => store.$patch(values), () => store.$reset()]
    },
  }))
    it(`detaches an attached store of ${library}`, async (t) => {
      const { ann, bob } = await openDocuments(t, { initial: { app: { items: [] } } })
      const [store, set, reset] = create()
      ann.attach('app', store)
      for (const items of [['a'], [], ['b']]) {
        set({ items, token: 'secret' })
        await ann.settled()
        await settle(bob)
        assert.deepEqual(bob.get(), { app: { items } })
      }
      reset()
      await ann.settled()
      bob.update(({ app }) => app.items.push('c'))
      await settle(bob, ann)
      assert.deepEqual(
        [ann.get().app.items, store.getState(), ann.rejected],
        [['b', 'c'], state(), ['CLOSED']],
      )
    })
})

it('`attach` needs keys or an `initial`', async (t) => {
  const { ann } = await openDocuments(t, {})
  assert.throws(
    () =>
      ann.attach(
        'app',
        createStore(() => ({ items: [], token: 'secret' })),
      ),
    {
      code: 'INVALID_ARGUMENT',
      message: /some of items, token, or put their defaults into `initial.app`/,
    },
  )
  assert.deepEqual(ann.get(), {})
})

describe("a thunk's data", () => {
  const thunk = (name) =>
    createAsyncThunk(`notes/${name}`, async ({ id }) => ({ id, link: 'secret link' }))
  const [exported, saved, kept, limited] = ['exported', 'saved', 'kept', 'limited'].map(thunk)
  const { reducer } = createSlice({
    name: 'notes',
    initialState: [],
    reducers: { added: (all, { payload }) => void all.push(payload) },
    extraReducers: (builder) =>
      builder
        .addCase(saved.pending, (all, { meta }) => void all.push(meta.arg.id))
        .addCase(saved.fulfilled, (all, { payload }) => void all.push(payload.id))
        .addCase(kept.pending, (all, { meta }) => [...all, meta.arg])
        .addCase(
          limited.pending,
          (all, { meta }) => void (all.length > 0 && all.push(meta.arg.id)),
        ),
  })
  const open = (t, options) =>
    openRedux(t, { notes: reducer }, { shared: { notes: reducer }, ...options })

  it('leaves the page only as far as a shared reducer reads it', async (t) => {
    const [bob, ann] = await open(t)
    for (const start of [exported, saved]) await ann.dispatch(start({ id: 'a', token: 'secret' }))
    await ann.dispatch(kept({ id: 'b', color: 'red' }))
    await settle(ann, bob)
    assert.deepEqual(
      [bob.getState().notes, ann.errors()],
      [['a', 'a', { id: 'b', color: 'red' }], []],
    )
    assert.doesNotMatch(JSON.stringify(bob.seen), /secret/)
  })

  it("is named in a rejection if the judge's reducer or `validate` needs it", async (t) => {
    const validate = ({ type, meta }) => type !== exported.pending.type || meta.arg.id === 'a'
    const [bob, ann] = await open(t, { validate })
    ann.node.simulate({ isolated: true })
    bob.dispatch({ type: 'notes/added', payload: 'first' })
    for (const start of [limited, exported]) await ann.dispatch(start({ id: 'a' }))
    await settle(bob)
    ann.node.simulate({ isolated: false })
    await settle(ann, bob)
    const named = ann
      .errors()
      .map(({ message }) => /`meta.arg.id` of (\S+) was not sent/.exec(message)?.[1])
    assert.deepEqual(
      [ann.getState().notes, named],
      [['first'], [limited.pending.type, exported.pending.type]],
    )
  })
})

it('redux-undo cannot restore an old copy of shared data', async (t) => {
  const items = (all = { items: [] }, { item }) => (item ? { items: [...all.items, item] } : all)
  const [bob, ann] = await openRedux(
    t,
    { notes: (undoable.default ?? undoable)(items) },
    { sync: ['notes.present.items'] },
  )
  ann.dispatch({ type: 'added', item: 'a' })
  await settle(ann, bob)
  bob.dispatch({ type: 'added', item: 'b' })
  await settle(bob, ann)
  assert.throws(() => ann.dispatch(ActionCreators.undo()), {
    code: 'INVALID_OPTIONS',
    message: /route its actions/,
  })
  await settle(ann, bob)
  assert.deepEqual(ann.getState().notes.present.items, ['a', 'b'])
})
