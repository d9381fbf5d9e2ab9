// The Redux enhancer in stores of Redux Toolkit.
import assert from 'node:assert/strict'
import { it } from 'node:test'
import { instrument } from '@redux-devtools/instrument'
import {
  combineSlices,
  configureStore,
  createEntityAdapter,
  createListenerMiddleware,
  createSlice,
} from '@reduxjs/toolkit'
import WebSocket from 'ws'
import { signWith as sign } from './tokens.mjs'
import { folderWith, relay, secret } from '../relay/support.mjs'
import { disk, members, redux, settle, warnings } from './stores.mjs'
import { imported as conflux } from './support.mjs'

const { actionRejected, confluxEnhancer, sharedChanged, sharedOptions } = redux
const list = (name) =>
  createSlice({
    name,
    initialState: [],
    reducers: {
      added: (state, { payload }) => void state.push(payload),
      failed: () => assert.fail('a bug'),
    },
    extraReducers: (builder) => builder.addCase('auth/login', (state) => void state.push('login')),
  })
const [cart, notes, ui] = ['cart', 'notes', 'ui'].map(list)
const { added } = cart.actions

/** Makes a store. `seen` has the actions that its middleware has seen. */
const make = (t, options, { reducer = combineSlices(cart, ui), inner = [], ...config } = {}) => {
  const [listener, seen] = [createListenerMiddleware(), []]
  listener.startListening({ predicate: () => true, effect: (action) => void seen.push(action) })
  const store = configureStore({
    reducer,
    middleware: (defaults) =>
      defaults({ serializableCheck: false, immutableCheck: { warnAfter: Infinity } }).prepend(
        listener.middleware,
      ),
    enhancers: (defaults) =>
      defaults().concat(
        confluxEnhancer(conflux, { shared: { cart: cart.reducer }, ...options }),
        ...inner,
      ),
    ...config,
  })
  t.after(() => store.node?.close())
  return Object.assign(store, { seen, listener })
}
const pair = (t, options, config) =>
  members(2).map((member) => make(t, { ...member, ...options }, config))
const rejections = ({ seen }) => seen.filter(actionRejected.match).map(({ payload }) => payload)
const room = ({ url }, room, token) => ({
  channel: { name: 'websocket', url, room, token, WebSocket },
})

it('dispatches synchronously, also before `ready`, and shares only the named slices', async (t) => {
  const [a, b] = pair(t)
  a.dispatch(added(1))
  a.dispatch(ui.actions.added(2))
  assert.deepEqual(a.getState(), { cart: [1], ui: [2] })
  await settle(a, b)
  assert.deepEqual(
    [a.getState(), b.getState()],
    [
      { cart: [1], ui: [2] },
      { cart: [1], ui: [] },
    ],
  )
})

it('sends actions in the order in which they were reduced, and none that threw', async (t) => {
  const [a, b] = pair(t)
  a.subscribe(() => a.getState().cart.length === 1 && a.dispatch(added(2)))
  a.dispatch(added(1))
  assert.throws(() => a.dispatch(cart.actions.failed()), /a bug/)
  await settle(a, b)
  assert.deepEqual([b.getState().cart, rejections(a)], [[1, 2], []])
})

it('keeps other actions in the page and away from shared slices, and warns once', async (t) => {
  const [warned, root] = [warnings(t), combineSlices(cart, ui)]
  const [a, b] = pair(
    t,
    {},
    { reducer: (state, action) => root(action.type === 'logout' ? undefined : state, action) },
  )
  a.dispatch(added(1))
  await settle(a, b)
  b.node.on('commit', () => b.dispatch(ui.actions.added('leaked')))
  for (const type of ['auth/login', 'logout', 'auth/login']) a.dispatch({ type })
  assert.deepEqual(a.getState(), { cart: [1], ui: ['login'] })
  await settle(a, b)
  assert.deepEqual(b.getState(), { cart: [1], ui: [] })
  assert.deepEqual(
    warned.map((text) => /(\S+) is not shared.*`cart`/.exec(text)[1]),
    ['auth/login', 'logout'],
  )
})

it('shares what the predicate accepts', async (t) => {
  const [a, b] = pair(t, { predicate: ({ type }) => type === 'auth/login' })
  a.dispatch({ type: 'auth/login' })
  await settle(a, b)
  assert.deepEqual(b.getState(), { cart: ['login'], ui: [] })
})

it('carries `undefined`, leaves non-JSON out of `meta`, and rejects it in a payload', async (t) => {
  const [warned, reduced] = [warnings(t), []]
  const log = (state = 0, action) =>
    action.type === 'cart/x' ? (reduced.push(action), state + 1) : state
  const [a] = pair(t, { shared: { cart: log } }, { reducer: { cart: (state = 0) => state } })
  const payload = {
    owner: undefined,
    list: [undefined, null],
    text: '@@conflux/undefined',
    ...JSON.parse('{"__proto__": 1}'),
  }
  const meta = { arg: { id: 1, file: new Blob(), done() {} } }
  meta.self = meta
  a.dispatch({ type: 'cart/x', payload, meta })
  a.dispatch({ type: 'cart/x', payload: { at: new Date() } })
  await settle(a)
  assert.ok(reduced.length >= 2)
  for (const action of reduced)
    assert.deepEqual(action, { type: 'cart/x', payload, meta: { arg: { id: 1 } } })
  assert.match(rejections(a)[0].error.message, /payload\.at is a Date/)
  assert.equal(warned.length, 1)
})

it('shows remote changes to predicates and DevTools, and runs effects only where they were dispatched', async (t) => {
  const [a, b] = pair(t, {}, { inner: [instrument()] })
  const runs = []
  b.listener.startListening({ actionCreator: added, effect: () => void runs.push('effect') })
  b.listener.startListening({
    predicate: (_, now, before) => now.cart !== before.cart,
    effect: () => void runs.push('predicate'),
  })
  await settle(a, b)
  assert.deepEqual(b.getState().cart, [])
  a.dispatch(added(1))
  await settle(a, b)
  assert.deepEqual(runs, ['predicate'])
  const shown = Object.values(b.liftedStore.getState().actionsById).map(({ action }) => action)
  assert.deepEqual(
    shown.at(-1),
    sharedChanged({ commits: [{ action: added(1), performer: { id: 'n0' } }] }),
  )
  // The DevTools reduce all actions again, which must send nothing.
  for (const store of [a, b]) store.replaceReducer(combineSlices(cart, ui, notes))
  await settle(a, b)
  for (const store of [a, b]) assert.deepEqual(store.getState(), { cart: [1], ui: [], notes: [] })
})

it('keeps the identity of everything that has not changed', async (t) => {
  const adapter = createEntityAdapter()
  const jobs = createSlice({
    name: 'jobs',
    initialState: adapter.getInitialState(),
    reducers: { add: adapter.addOne, update: adapter.updateOne },
  })
  const stores = members(3).map((member) =>
    make(
      t,
      { ...member, shared: { jobs: jobs.reducer, cart: cart.reducer } },
      { reducer: combineSlices(jobs, cart) },
    ),
  )
  await settle(...stores)
  const [a, b] = stores.filter(({ node }) => node.status().role !== 'leader')
  a.dispatch(jobs.actions.add({ id: 'x', owner: 'kim' }))
  a.dispatch(jobs.actions.update({ id: 'x', changes: { owner: undefined } }))
  const own = a.getState()
  await settle(a, b)
  assert.equal(a.getState(), own)
  assert.equal(a.seen.length, 2)
  assert.deepEqual(b.getState().jobs.entities.x, { id: 'x' })
  // A remote action gets ahead of a pending one.
  a.node.simulate({ isolated: true })
  const { payload: item } = a.dispatch(added({ id: 'mine' }))
  b.dispatch(added({ id: 'theirs' }))
  await settle(b)
  a.node.simulate({ isolated: false })
  await settle(a, b)
  assert.equal(a.getState().cart[1], item)
  assert.equal(a.getState().jobs, own.jobs)
  b.dispatch(jobs.actions.add({ id: 'y' }))
  await settle(a, b)
  assert.equal(a.getState().jobs.entities.x, own.jobs.entities.x)
})

it('rolls back what `validate` rejects on a trusted judge', async (t) => {
  const server = await relay(t, ['--memory', '--auth-key', 'key'], {
    cwd: folderWith({ key: secret }),
  })
  const as = (sub, role) => room(server, 'r', sign(secret, { room: 'r', sub, role }))
  const validate = ({ payload }, state, { claims }) =>
    !state.cart.includes(payload) || `${claims.sub} has ${payload} already`
  const judge = conflux(
    sharedOptions({ shared: { cart: cart.reducer }, validate, ...as('server', 'judge') }),
  )
  t.after(() => judge.close())
  const store = make(t, { ...as('ann', 'write'), allowImport: true })
  await assert.rejects(store.importState({ cart: [9] }), /allowImport/)
  await assert.rejects(store.node.perform('dispatch', [{ type: 'auth/login' }]), /not shared/)
  for (const item of [1, 1, 2]) store.dispatch(added(item))
  assert.deepEqual(store.getState().cart, [1, 1, 2])
  await settle(store)
  assert.deepEqual(store.getState().cart, [1, 2])
  assert.deepEqual(rejections(store), [
    { action: added(1), error: { code: 'REJECTED', message: 'ann has 1 already' } },
  ])
  assert.deepEqual(
    await server.perform(
      { method: 'dispatch', args: [added(3)] },
      { token: as('api', 'write').channel.token },
    ),
    [200, added(3)],
  )
})

it('keeps a shared slice that the root reducer does not have yet', async (t) => {
  const [warned, options] = [
    warnings(t),
    { ...members(1)[0], storage: disk(), shared: { cart: cart.reducer, notes: notes.reducer } },
  ]
  const first = make(t, options, { reducer: combineSlices(cart, notes) })
  first.dispatch(notes.actions.added(1))
  await first.disconnect()
  const reducer = combineSlices(cart)
  const second = make(t, options, { reducer })
  second.dispatch(added(1))
  await settle(second)
  const before = second.getState()
  second.dispatch({ type: 'nothing' })
  assert.equal(second.getState(), before)
  reducer.inject(notes).inject(ui)
  second.dispatch(notes.actions.added(2))
  assert.deepEqual(second.getState(), { cart: [1], notes: [1, 2], ui: [] })
  assert.deepEqual(warned, [])
})

it('needs a new `version` for other keys, and preserves slices that it does not know', async (t) => {
  const [warned, storage] = [warnings(t), disk()]
  const release = (slices, options) =>
    make(
      t,
      {
        ...members(1)[0],
        cluster: 'app',
        storage,
        shared: Object.fromEntries(slices.map(({ name, reducer }) => [name, reducer])),
        ...options,
      },
      { reducer: combineSlices(...slices) },
    )
  const first = release([cart, notes])
  for (const text of ['kept', 'too']) first.dispatch(notes.actions.added(text))
  await first.disconnect()
  for (const slices of [[cart], [cart, notes, ui]]) {
    const wrong = release(slices)
    wrong.dispatch(added('refused'))
    await assert.rejects(wrong.node.ready, /shared keys changed.*raise `version`/)
    await wrong.disconnect()
    assert.equal(rejections(wrong).length, 1)
  }
  assert.match(warned[0], /raise `version`/)
  const second = release([cart], { version: 2 })
  second.dispatch(added(1))
  await second.disconnect()
  const third = release([cart, notes, ui], {
    version: 3,
    migrate: (state, from) => ({ ...state, ui: [from] }),
  })
  await third.node.ready
  assert.deepEqual(third.getState(), { cart: [1], notes: ['kept', 'too'], ui: [2] })
})

it('takes over the data of a node that has replicated the root reducer, with a new `version`', async (t) => {
  const options = { ...members(1)[0], storage: disk() }
  const reducer = combineSlices(cart, ui)
  const old = conflux({
    ...options,
    methods: { dispatch: (action) => action },
    reduce: (state, action) => reducer(state, action ?? { type: 'init' }),
  })
  await old.perform('dispatch', [added(1)])
  await old.close()
  const store = make(t, { ...options, version: 2, migrate: ({ cart }) => ({ cart }) })
  await store.node.ready
  assert.deepEqual(store.getState().cart, [1])
})

it('shows `preloadedState` until the cluster has a state, and never sends it', async (t) => {
  const [one, other] = members(2)
  const a = make(t, one, { preloadedState: { cart: ['server'], ui: ['server'] } })
  t.mock.timers.enable({ apis: ['setTimeout'] })
  a.dispatch(added(1))
  t.mock.timers.runAll()
  t.mock.timers.reset()
  assert.deepEqual(a.getState().cart, ['server', 1])
  const b = make(t, other)
  await settle(a, b)
  assert.deepEqual([a.getState(), b.getState().cart], [{ cart: [1], ui: ['server'] }, [1]])
})

it('imports a slice once, however many stores try', async (t) => {
  const [a, b] = pair(t, { allowImport: true })
  assert.deepEqual(
    (
      await Promise.all([a, b].map((store) => store.importState({ cart: ['old'], ui: ['local'] })))
    ).flat(),
    ['cart'],
  )
  a.dispatch(added(1))
  assert.deepEqual(
    [await b.importState({ cart: ['again'] }), await b.importState(undefined)],
    [[], []],
  )
  await settle(a, b)
  assert.deepEqual(b.getState(), { cart: ['old', 1], ui: [] })
})

it('holds actions back while an import is loading, also before it connects', async (t) => {
  const store = make(t, { ...members(1)[0], allowImport: true, autoConnect: false })
  let loaded
  const imported = store.importState(new Promise((resolve) => (loaded = resolve)))
  store.dispatch(added('startup'))
  await store.connect().ready
  assert.deepEqual(store.getState().cart, ['startup'])
  loaded({ cart: ['old'] })
  assert.deepEqual(await imported, ['cart'])
  await settle(store)
  assert.deepEqual(store.getState().cart, ['old', 'startup'])
})

it('keeps the identity of items with the same id', async (t) => {
  const store = make(t, members(1)[0])
  for (const size of [1, 2]) store.dispatch(added({ id: 'shirt', size }))
  const own = store.getState()
  await settle(store)
  assert.equal(store.getState(), own)
})

it('renders on a server', async (t) => {
  const store = make(
    t,
    { cluster: 'shop', channel: { name: 'broadcast' } },
    { preloadedState: { cart: [1] } },
  )
  store.dispatch(added(2))
  await new Promise(setImmediate)
  assert.deepEqual([store.getState().cart, rejections(store)], [[1, 2], []])
})

it('connects late, switches rooms, reloads its reducers, and logs out', async (t) => {
  warnings(t)
  const server = await relay(t, ['--memory'])
  const store = make(t, { autoConnect: false, cluster: 'tabs' })
  store.dispatch(ui.actions.added('local'))
  store.dispatch(added('early'))
  const first = store.connect(room(server, 'one'))
  const closed = new Promise((resolve) =>
    first.on('status', ({ phase }) => phase === 'closed' && resolve()),
  )
  store.dispatch(added('last'))
  store.connect(room(server, 'two'))
  store.dispatch(added('second'))
  assert.deepEqual(store.getState(), { cart: ['second'], ui: ['local'] })
  await Promise.all([closed, store.disconnect()])
  store.dispatch(added('after logout'))
  await new Promise((resolve) => store.subscribe(resolve))
  await store.connect(room(server, 'one')).ready
  assert.deepEqual(store.getState().cart, ['early', 'last'])
  assert.deepEqual(
    rejections(store).map(({ error }) => error.code),
    ['CLOSED'],
  )
  const edited = (state, action) =>
    action.type === 'cart/reversed' ? state.toReversed() : cart.reducer(state, action)
  const { node } = store
  store.replaceReducer(combineSlices({ cart: edited }, ui))
  assert.equal(store.connect({ shared: { cart: edited } }), node)
  assert.throws(() => store.connect({ version: 'two' }), { code: 'INVALID_OPTIONS' })
  store.dispatch({ type: 'cart/reversed' })
  await settle(store)
  assert.deepEqual(store.getState(), { cart: ['last', 'early'], ui: ['local'] })
})
