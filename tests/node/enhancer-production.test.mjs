// In production, a store and its node share their work. The store takes the node's result of a
// remote action. With `productionGuards: false`, the node reuses the store's result of its own.
import assert from 'node:assert/strict'
import { it } from 'node:test'
import { setImmediate as nextTask } from 'node:timers/promises'
import v8 from 'node:v8'
import vm from 'node:vm'
import { combineReducers, configureStore, createSlice, freeze, original } from '@reduxjs/toolkit'
import { leaderFirst, members, redux, settle, warnings } from './stores.mjs'
import { imported as conflux, until, useNodeEnv } from './support.mjs'

const list = createSlice({
  name: 'list',
  initialState: [],
  reducers: {
    added: (state, { payload }) => void state.push(payload),
    found: (state, { payload }) => void state.push(original(state).includes(payload)),
    typed: (state, { payload }) => void state.push(typeof payload.value),
  },
})
const { added, found, typed } = list.actions

/** A store whose `calls` counts how often its page has reduced a shared action. */
const open = (t, member, options = {}) => {
  const { slice = list.reducer, wrap = (reducer) => reducer, isGuarded } = options
  const counted = (state, action) => {
    if (action.type.startsWith('list/')) store.calls++
    return slice(state, action)
  }
  const enhancer = redux.confluxEnhancer(conflux, {
    shared: { list: counted },
    ...(!isGuarded && { productionGuards: false }),
    ...member,
  })
  const store = configureStore({
    reducer: wrap(combineReducers({ list: counted })),
    middleware: () => [],
    enhancers: (defaults) => defaults().concat(enhancer),
  })
  t.after(() => store.node.close())
  return Object.assign(store, { calls: 0 })
}

/** One or two stores, the leader's first. */
const start = (t, options, env = 'production', size = 2) => {
  useNodeEnv(t, env)
  // When commits stall, a timer makes the store read the node's provisional state, which may reduce
  // pending actions again.
  t.mock.timers.enable({ apis: ['setTimeout'] })
  return leaderFirst(members(size).map((member) => open(t, member, options)))
}

/** Returns the calls in each store's page that these actions have caused. */
const callsOf = async (stores, own, ...actions) => {
  for (const store of stores) store.calls = 0
  for (const action of actions) own.dispatch(action)
  await settle(...stores)
  return stores.map(({ calls }) => calls)
}

/** A root reducer that differs from the shared one from the third item on. */
const keepLastTwo = (reducer) => (state, action) => {
  const next = reducer(state, action)
  return added.match(action) ? { list: freeze(next.list.slice(-2), true) } : next
}

/** Compares as JSON, as nodes do. */
const assertAgree = (stores, expected) => {
  for (const store of stores) assert.deepEqual(store.getState().list, expected)
  assert.equal(new Set(stores.map(({ node }) => JSON.stringify(node.getState()))).size, 1)
  assert.deepEqual(stores[0].node.getState().list, expected)
}

it("by default, undoes a root reducer's later change, also in the leader's page", async (t) => {
  const warned = warnings(t)
  const stores = await start(t, { wrap: keepLastTwo, isGuarded: true })
  for (const item of [1, 2, 3]) await callsOf(stores, stores[0], added(item))
  assertAgree(stores, [1, 2, 3])
  assert.match(warned.join('\n'), /list\/added had a different result in the store/)
})

it('by default, shares no writable part of a frozen result with the node', async (t) => {
  const slice = (state = [], action) =>
    added.match(action) ? Object.freeze([...state, action.payload]) : state
  const [own] = await start(t, { slice, isGuarded: true })
  const item = { text: 'sent' }
  await callsOf([own], own, added(item))
  item.text = 'changed later'
  assert.deepEqual(own.node.getState().list, [{ text: 'sent' }])
})

it('reduces an action once in each page, after the first of its type', async (t) => {
  const stores = await start(t)
  const [leader, follower] = stores
  assert.deepEqual(await callsOf(stores, leader, added(1)), [2, 1])
  assert.deepEqual(await callsOf(stores, follower, added(2)), [1, 2])
  assert.deepEqual(await callsOf(stores, leader, added(3)), [1, 1])
  assert.deepEqual(await callsOf(stores, follower, added(4), added(4), added({ a: 5 })), [3, 3])
  follower.node.on('provisional', () => {})
  assert.deepEqual(await callsOf(stores, follower, added(6), added(7)), [2, 2])
  assertAgree(stores, [1, 2, 3, 4, 4, { a: 5 }, 6, 7])
})

it('reduces every own action twice in development', async (t) => {
  const stores = await start(t, {}, 'development')
  assert.deepEqual(await callsOf(stores, stores[0], added(1), added(2), added(3)), [6, 3])
})

it('reduces again when a remote action comes first, and then once again', async (t) => {
  const stores = await start(t)
  const [leader, follower] = stores
  await callsOf(stores, follower, added(1))
  follower.dispatch(added('own'))
  leader.dispatch(added('remote'))
  await settle(...stores)
  assertAgree(stores, [1, 'remote', 'own'])
  assert.deepEqual(await callsOf(stores, follower, added(2)), [1, 1])
})

it('does not reuse the result of an action that JSON changes', async (t) => {
  warnings(t)
  const stores = await start(t)
  await callsOf(stores, stores[1], typed({ value: 1 }))
  await callsOf(stores, stores[1], typed({ value() {} }))
  assertAgree(stores, ['number', 'undefined'])
})

it('does not reuse the result of an action that has frozen parts', async (t) => {
  warnings(t)
  const stores = await start(t)
  const [own, tags] = [stores[1], ['a']]
  await callsOf(stores, own, added({ id: 1 }), found(1))
  await callsOf(stores, own, found(own.getState().list[0]))
  await callsOf(stores, own, added(Object.freeze({ tags })))
  tags.push('later')
  for (const { node } of stores)
    assert.deepEqual(node.getState().list, [{ id: 1 }, false, false, { tags: ['a'] }])
})

it('repairs a page whose root reducer differs only for a later action', async (t) => {
  useNodeEnv(t, 'production')
  const stores = members(3).map((member) => open(t, member, { wrap: keepLastTwo }))
  const errors = []
  for (const { node } of stores) node.on('error', ({ code }) => errors.push(code))
  await settle(...stores)
  const own = stores.find(({ node }) => node.status().role !== 'leader')
  for (const item of [1, 2, 3]) await callsOf(stores, own, added(item))
  await until([own.node], () => own.node.getState().list.length === 3, 'the repair')
  await settle(...stores)
  assertAgree(stores, [1, 2, 3])
  assert.deepEqual(errors, ['DIVERGED'])
})

it('does not reuse the results of a root reducer that differs from the shared one', async (t) => {
  const warned = warnings(t)
  const stores = await start(t, { wrap: keepLastTwo })
  await callsOf(stores, stores[0], typed({ value: 1 }), typed({ value: 2 }))
  for (const item of [1, 2]) await callsOf(stores, stores[1], added(item))
  assertAgree(stores, ['number', 'number', 1, 2])
  assert.match(warned.join('\n'), /list\/added had a different result in the store/)
})

it('keeps a writable slice apart from the node, so its reducer and the app may mutate', async (t) => {
  warnings(t)
  for (const append of [
    (items, item) => [...items, item],
    (items, item) => items.push(item) && [...items],
  ]) {
    const slice = (state = [], action) =>
      added.match(action) ? append(state, action.payload) : state
    t.mock.timers.reset()
    const stores = await start(t, { slice })
    for (const item of [3, 2, 1]) await callsOf(stores, stores[1], added(item))
    assertAgree(stores, [3, 2, 1])
    stores[1].getState().list.sort()
    assert.deepEqual(stores[1].node.getState().list, [3, 2, 1])
  }
})

it('leaves a slice unwritten that only the root reducer has copied', async (t) => {
  const wrap = (reducer) => (state, action) => ({ list: freeze([...reducer(state, action).list]) })
  const stores = await start(t, { wrap })
  await callsOf(stores, stores[1], { type: 'list/ignored' })
  assertAgree(stores, [])
})

it('keeps at most 1,024 results of a burst', async (t) => {
  const [own] = await start(t, {}, 'production', 1)
  await callsOf([own], own, added(0))
  const items = Array.from({ length: 1_100 }, (_, i) => i + 1)
  assert.deepEqual(await callsOf([own], own, ...items.map((n) => added(n))), [1_176])
  assertAgree([own], [0, ...items])
  assert.deepEqual(await callsOf([own], own, added(0)), [1])
})

it('holds a limited number of states while its actions are pending', async (t) => {
  v8.setFlagsFromString('--expose-gc')
  for (const isRead of [false, true]) {
    useNodeEnv(t, 'production')
    const stores = await leaderFirst(members(2).map((member) => open(t, member)))
    const [leader, own] = stores
    await callsOf(stores, own, added(0))
    if (isRead) own.node.on('provisional', () => {})
    leader.node.simulate({ paused: true })
    const states = Array.from({ length: 1_500 }, (_, i) => {
      own.dispatch(added(i))
      return new WeakRef(own.getState().list)
    })
    await nextTask()
    vm.runInNewContext('gc')()
    const held = states.filter((state) => state.deref()).length
    leader.node.simulate({ paused: false })
    await settle(...stores)
    assert.ok(held <= 1_024 + 16 + 2, `${held} states`)
  }
})

it('by default, shows a remote action without visiting the other items', async (t) => {
  useNodeEnv(t, 'production')
  const { reducer: slice } = createSlice({
    name: 'list',
    initialState: {},
    reducers: { added: (state, { payload }) => void Object.assign(state, payload) },
  })
  const stores = members(2).map((member) =>
    open(t, { ...member, allowImport: true }, { slice, isGuarded: true }),
  )
  // As from a snapshot, the nodes get these without a reducer that would freeze them.
  const items = Array.from({ length: 2_000 }, (_, i) => [`s${i}`, { x: i }])
  await stores[0].importState({ list: Object.fromEntries(items) })
  await settle(...stores)
  await callsOf(stores, stores[1], added({ s9: { x: 0 } }))
  const before = stores[1].getState().list
  // Comparing a store with its node asks this about each key.
  const { mock } = t.mock.method(Object, 'hasOwn')
  for (const x of [1, 2, 3]) await callsOf(stores, stores[0], added({ s7: { x } }))
  const visited = new Set(mock.calls.map(({ arguments: [, key] }) => key))
  assert.deepEqual(
    items.filter(([key]) => key !== 's7' && visited.has(key)),
    [],
  )
  const { s7, s8 } = stores[1].getState().list
  assert.deepEqual([s7, s8 === before.s8], [{ x: 3 }, true])
})
