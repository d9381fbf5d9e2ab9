// Every way to write to a store is shared, reverted with a warning, or refused at setup.
import assert from 'node:assert/strict'
import { it } from 'node:test'
import { setImmediate as turn } from 'node:timers/promises'
import { autoBatchEnhancer, configureStore } from '@reduxjs/toolkit'
import { produce } from 'immer'
import { applyMiddleware, combineReducers, compose, legacy_createStore } from 'redux'
import { createJSONStorage, devtools, persist } from 'zustand/middleware'
import { createStore } from 'zustand/vanilla'
import { members, redux, settle, warnings, zustand } from './stores.mjs'
import { imported as conflux } from './support.mjs'

const list = (state = [], { type, payload }) =>
  ['list/added', '@@library/ADD', 7].includes(type) ? [...state, payload] : state
const added = (payload) => ({ type: 'list/added', payload })
const enhancer = (options) => redux.confluxEnhancer(conflux, { shared: { list }, ...options })
const closing = (t, store) => (t.after(() => (store.conflux ?? store).node.close()), store)
const reduxStore = (t, options, reducer = combineReducers({ list })) =>
  closing(t, legacy_createStore(reducer, enhancer({ ...members(1)[0], ...options })))
const zustandStore = (
  t,
  options,
  creator = () => ({ notes: [], title: '' }),
  wrap = (inner) => inner,
) =>
  closing(
    t,
    createStore(
      wrap(zustand.shared(creator, { conflux, keys: ['notes'], sync: ['title'], ...options })),
    ),
  )

for (const [way, options] of [
  ['actions', {}],
  ['changes', { shared: undefined, sync: ['list'] }],
]) {
  it(`${way}: shares what middleware dispatches, on either side of the enhancer`, async (t) => {
    const constant = { ...added('again'), meta: { RTK_autoBatch: true } }
    const thunks =
      ({ dispatch }) =>
      (next) =>
      (action) =>
        typeof action === 'function'
          ? action(dispatch)
          : next(action.payload === 'copied' ? { ...action } : action)
    for (const isInside of [false, true]) {
      const others = [applyMiddleware(thunks), autoBatchEnhancer({ type: 'timer', timeout: 60 })]
      const own = enhancer({ ...members(1)[0], ...options })
      const store = closing(
        t,
        legacy_createStore(
          combineReducers({ list }),
          compose(...(isInside ? [own, ...others] : [...others, own])),
        ),
      )
      await settle(store)
      store.dispatch(added('copied'))
      await store.dispatch(async (dispatch) => {
        dispatch(added('at once'))
        await turn()
        dispatch(constant)
        dispatch(constant)
      })
      await settle(store)
      const expected = ['copied', 'at once', 'again', 'again']
      assert.deepEqual([store.getState().list, store.node.getState().list], [expected, expected])
    }
  })
}

it('warns when it takes back what a root reducer or an impure reducer has done', async (t) => {
  const warned = warnings(t)
  const app = combineReducers({ list })
  const store = reduxStore(t, { predicate: ({ type }) => type === 'reset' }, (state, action) =>
    app(action.type === 'reset' ? undefined : state, action),
  )
  let calls = 0
  const impure = (state = [], { type }) => (type === 'list/added' ? [...state, calls++] : state)
  const other = reduxStore(t, { shared: { list: impure } }, combineReducers({ list: impure }))
  for (const [target, action] of [
    [store, added(1)],
    [store, { type: 'reset' }],
    [other, added()],
  ]) {
    await settle(target)
    target.dispatch(action)
    await settle(target)
    assert.deepEqual(target.getState().list, target.node.getState().list)
  }
  assert.deepEqual(
    warned.map(
      (text) => /^conflux: (\S+) had a different result.*`logout`.*`sync`/.exec(text)?.[1],
    ),
    ['reset', 'list/added'],
  )
})

it('lets a named logout reset a shared slice in this page only', async (t) => {
  const [warned, app] = [warnings(t), combineReducers({ list })]
  const store = reduxStore(t, { logout: 'list/loggedOut' }, (state, action) =>
    app(action.type === 'list/loggedOut' ? undefined : state, action),
  )
  store.dispatch(added(1))
  store.dispatch({ type: 'list/loggedOut' })
  await store.disconnect()
  assert.deepEqual([store.getState().list, store.node.getState().list, warned], [[], [1], []])
})

it('shares accepted actions of libraries if they change a slice, and types that are not strings', async (t) => {
  const store = reduxStore(t, { predicate: ({ type }) => typeof type !== 'symbol' })
  const sent = []
  store.node.on('commit', ({ action }) => action && sent.push(action.type))
  store.dispatch({ type: '@@library/ADD', payload: 1 })
  store.dispatch({ type: '@@library/PASSWORD_TYPED', payload: 'secret' })
  await settle(store)
  assert.deepEqual([sent, store.node.getState().list], [['@@library/ADD'], [1]])

  // As in Redux 4, which accepts any type.
  const lenient = (reducer, state = reducer(undefined, { type: '@@redux/INIT' })) => ({
    getState: () => state,
    subscribe() {},
    dispatch: (action) => void (state = reducer(state, action)),
  })
  const old = closing(
    t,
    enhancer({ ...members(1)[0], predicate: ({ type }) => type === 7 })(lenient)(
      combineReducers({ list }),
    ),
  )
  for (const type of [Symbol('local'), 8, 7]) old.dispatch({ type, payload: 'numeric' })
  await settle(old)
  assert.deepEqual(old.node.getState().list, ['numeric'])
})

it('leaves callbacks out of an action', async (t) => {
  const warned = warnings(t)
  const texts = (state = [], { type, payload }) =>
    type === 'list/added' ? [...state, payload.text] : state
  const store = reduxStore(t, { shared: { list: texts } }, combineReducers({ list: texts }))
  store.dispatch({ ...added({ text: 'a', onDone() {} }), onError() {} })
  await settle(store)
  assert.deepEqual([store.node.getState().list, warned], [['a'], []])
})

it('refuses a root state that is not a plain object, and a reducer that is not a function', (t) => {
  assert.throws(() => reduxStore(t, {}, () => new Map()), {
    code: 'INVALID_OPTIONS',
    message: /plain object/,
  })
  const store = reduxStore(t)
  assert.throws(() => store.replaceReducer(undefined), /Expected the nextReducer to be a function/)
  store.dispatch(added(1))
  assert.deepEqual(store.getState().list, [1])
  return settle(store)
})

it('shows what an operation has mutated, however late', async (t) => {
  warnings(t)
  const creator = (set, get, { operation }) => ({
    notes: [{ id: 1 }],
    title: '',
    finish: operation(({ notes }) => ((notes[0].done = true), { notes: [...notes] })),
    append: operation(produce((state, id) => void state.notes.push({ id }))),
  })
  const [a, b] = members(2).map((member) => zustandStore(t, member, creator))
  await settle(a, b)
  for (let i = 0; i < 30; i++) await a.setState({ title: `${i}` })
  await settle(a, b)
  a.getState().finish()
  await settle(a, b)
  assert.deepEqual(b.getState().notes, [{ id: 1, done: true }])
})

it('imports what `persist` has saved whenever it hydrates, and keeps the old copy until then', async (t) => {
  for (const isInside of [false, true]) {
    for (const when of ['at once', 'before ready', 'after ready']) {
      const [one, other] = members(2)
      let saved = JSON.stringify({ state: { notes: ['a', 'b'] }, version: 0 })
      const setItem = (_, text) => {
        saved = text
        assert.deepEqual(
          JSON.parse(text).state.notes,
          ['a', 'b'],
          `${when}: the old copy is overwritten`,
        )
      }
      const storage = createJSONStorage(() => ({
        getItem: () => (when === 'at once' ? saved : turn().then(() => saved)),
        setItem,
      }))
      const persisted = (inner) =>
        persist(inner, { name: 'app', storage, skipHydration: when !== 'at once' })
      const creator = () => ({ notes: [], title: '' })
      const a = zustandStore(
        t,
        { ...one, allowImport: true },
        isInside ? persisted(creator) : creator,
        isInside ? undefined : persisted,
      )
      const b = zustandStore(t, { ...other, allowImport: true })
      b.setState({ title: 'remote' })
      if (when === 'after ready') await settle(a, b)
      if (when !== 'at once') await a.persist.rehydrate()
      await settle(a, b)
      assert.deepEqual(await a.conflux.importState(a.getState()), ['notes'])
      await settle(a, b)
      for (const store of [a, b])
        assert.deepEqual(store.getState(), { notes: ['a', 'b'], title: 'remote' })
    }
  }
})

it('takes back what a middleware around it writes, and shares that from inside', async (t) => {
  const warned = warnings(t)
  const history = (inner) => (set, get, api) => ({
    ...inner(set, get, api),
    restore: (state) => set(state),
  })
  const creator = () => ({ notes: [], title: '' })
  for (const [store, expected] of [
    [zustandStore(t, members(1)[0], creator, history), ''],
    [zustandStore(t, members(1)[0], history(creator)), 'restored'],
  ]) {
    await settle(store)
    store.getState().restore({ title: 'restored' })
    assert.equal(store.getState().title, expected)
    await settle(store)
    // A path that nobody has written has no value in the node.
    assert.equal(store.conflux.node.getState().title, expected || undefined)
  }
  assert.deepEqual(
    warned.map((text) => /`title`.*put it inside `shared`/.test(text)),
    [true],
  )
})

it('keeps the names of actions in the DevTools, and refuses `devtools` inside in every version', async (t) => {
  const names = []
  const extension = {
    connect: () => ({ init() {}, subscribe() {}, send: ({ type }) => names.push(type) }),
  }
  const { connect } = extension
  globalThis.window = { __REDUX_DEVTOOLS_EXTENSION__: extension }
  t.after(() => delete globalThis.window)
  const creator = (set) => ({
    notes: [],
    title: '',
    rename(title) {
      set({ title })
    },
  })
  const wrap = (inner) => devtools(inner, { enabled: true })
  const store = zustandStore(t, members(1)[0], creator, wrap)
  for (const it of [createStore(wrap(creator)), store]) it.getState().rename('new')
  assert.deepEqual(names, [names[0], names[0]])
  const beforeVersion505 = (set, get, api) => [wrap(creator)(set, get, api), delete api.devtools][0]
  assert.throws(
    () => zustandStore(t, members(1)[0], beforeVersion505),
    /put `devtools` around `shared`/,
  )
  assert.equal(extension.connect, connect)
  await settle(store)
})

it('accepts `undefined` properties with `serialize`, and every node orders the keys alike', async (t) => {
  const options = {
    methods: { set: (change) => change },
    reduce: (state = { hovered: undefined, cells: new Map() }, action) =>
      action ? { ...state, hovered: action.hovered ?? undefined, last: action.last } : state,
    serialize: (state) => ({ ...state, cells: [...state.cells] }),
    deserialize: (saved) => ({ ...saved, cells: new Map(saved.cells) }),
  }
  const nodes = members(2).map((member) => conflux({ ...member, ...options }))
  t.after(() => Promise.all(nodes.map((node) => node.close())))
  await nodes[0].perform('set', [{ last: 1 }])
  await nodes[1].perform('set', [{ hovered: 'a', last: 2 }])
  await nodes[0].read()
  for (const node of nodes)
    assert.deepEqual(Object.entries(node.getState()), [
      ['cells', new Map()],
      ['last', 2],
      ['hovered', 'a'],
    ])
})

it('warns once, with the path, when JSON drops an `undefined` property', async (t) => {
  const warned = warnings(t)
  const methods = { add: (action) => action, clear: () => added({ due: undefined }) }
  const node = conflux({ ...members(1)[0], methods, reduce: () => ({}) })
  t.after(() => node.close())
  for (const _ of [1, 2]) {
    await node.perform('add', [added({ changes: { owner: undefined } })])
    await node.perform('clear')
  }
  assert.deepEqual(
    warned.map((text) => /(\S+) is undefined/.exec(text)[1]),
    ['arguments[0].payload.changes.owner', 'action.payload.due'],
  )
})

it('works in a store of Redux Toolkit whose middleware comes after it', async (t) => {
  const store = closing(
    t,
    configureStore({
      reducer: { list },
      enhancers: (defaults) => defaults().prepend(enhancer(members(1)[0])),
    }),
  )
  await store.dispatch(async (dispatch) => (await turn(), dispatch(added(1))))
  await settle(store)
  assert.deepEqual(store.node.getState().list, [1])
})
