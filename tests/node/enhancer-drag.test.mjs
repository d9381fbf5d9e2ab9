// While an app keeps dispatching, the enhancer avoids reducing pending actions again, and still
// shows every other change.
import assert from 'node:assert/strict'
import { it } from 'node:test'
import { setImmediate as turn } from 'node:timers/promises'
import { combineSlices, configureStore, createSlice, freeze } from '@reduxjs/toolkit'
import { members, redux, settle } from './stores.mjs'
import { imported } from './support.mjs'

const list = createSlice({
  name: 'list',
  initialState: [],
  reducers: { added: (state, { payload }) => void state.push(payload) },
})
const { added } = list.actions

const make = (conflux, options) =>
  configureStore({
    reducer: combineSlices(list),
    middleware: () => [],
    enhancers: (defaults) =>
      defaults().concat(
        redux.confluxEnhancer(conflux, { shared: { list: list.reducer }, ...options }),
      ),
  })

const start = async (t, size, options) => {
  const stores = members(size).map((member) => make(imported, { ...member, ...options }))
  t.after(() => Promise.all(stores.map(({ node }) => node.close())))
  await settle(...stores)
  return stores
}

/** A node whose commits the test controls. */
const stub = async (t, options) => {
  t.mock.timers.enable({ apis: ['setTimeout'] })
  const [listeners, performs, settlers] = [{}, [], []]
  const node = {
    ready: Promise.resolve(),
    state: { list: [] },
    getProvisionalState: t.mock.fn(() => node.state),
    perform: () =>
      (performs[performs.length] = new Promise((resolve, reject) =>
        settlers.push({ resolve, reject }),
      )),
    subscribe: (callback) => node.on('state', callback),
    on(name, callback) {
      listeners[name] = callback
      return () => void delete listeners[name]
    },
  }
  const host = {
    options: { channel: {} },
    provisional: () => node.getProvisionalState(),
    pace: (run) => run(),
    onEmpty() {},
    onStoredAction() {},
    handedBack: { add() {} },
    onStoredRejection() {},
  }
  node[Symbol.for('conflux.context')] = { host }
  const commit = async (items, event) => {
    node.state = { list: items }
    listeners.commit(event)
    listeners.state()
    settlers[performs.indexOf(event.perform)]?.resolve()
    await null
  }
  let hooks
  const store = make((given) => ((hooks = given[Symbol.for('conflux.hooks')]), node), options)
  await hooks.ready()
  node.getProvisionalState.mock.resetCalls()
  return {
    store,
    node,
    reads: node.getProvisionalState.mock,
    listeners,
    performs,
    settlers,
    commit,
  }
}

/** The delay of each timer that has neither fired nor been cleared. */
const activeTimers = (t) => {
  const [delays, { setTimeout, clearTimeout }] = [new Map(), globalThis]
  t.mock.method(globalThis, 'setTimeout', (callback, ms, ...args) => {
    const timer = setTimeout(() => (delays.delete(timer), callback(...args)), ms)
    delays.set(timer, ms)
    return timer
  })
  t.mock.method(globalThis, 'clearTimeout', (timer) => (delays.delete(timer), clearTimeout(timer)))
  return delays
}

it('leaves the node’s reducer out of `dispatch`, and runs it once per action and node', async (t) => {
  const reduce = t.mock.fn(list.reducer)
  const [a, b] = await start(t, 2, { shared: { list: reduce } })
  reduce.mock.resetCalls()
  a.dispatch(added(1))
  assert.deepEqual([a.getState().list, reduce.mock.callCount()], [[1], 0])
  await settle(a, b)
  assert.deepEqual([b.getState().list, reduce.mock.callCount()], [[1], 2])
})

it('compares the states only when the newest action commits, or after a pause', async (t) => {
  const { store, reads, listeners, performs, commit } = await stub(t)
  for (let i = 0; i < 10; i++) {
    store.dispatch(added(i))
    if (i > 0)
      await commit(['corrected'], { isOwn: true, action: added(i - 1), perform: performs[i - 1] })
    t.mock.timers.tick(20)
  }
  assert.deepEqual(
    [reads.callCount(), store.getState().list.length, listeners.provisional],
    [0, 10, undefined],
  )
  t.mock.timers.tick(31)
  assert.deepEqual(
    [store.getState().list, typeof listeners.provisional],
    [['corrected'], 'function'],
  )
  store.dispatch(added(10))
  await commit(['corrected'], { isOwn: true, action: added(9), perform: performs[9] })
  await commit(['again'], { isOwn: true, action: added(10), perform: performs[10] })
  assert.deepEqual(store.getState().list, ['again'])
})

it('does not reduce a burst again while it is being committed', async (t) => {
  const { store, reads, performs, commit } = await stub(t)
  for (let i = 0; i < 500; i++) store.dispatch(added(i))
  // The first commit comes late, and all of them take longer than any one delay.
  t.mock.timers.tick(500)
  for (const [i, perform] of performs.entries()) {
    assert.equal(reads.callCount(), 0, `before commit ${i}`)
    await commit(['committed', i], { isOwn: true, action: added(i), perform })
    t.mock.timers.tick(40)
  }
  assert.deepEqual(store.getState().list, ['committed', 499])
})

it('compares the states when the commits of a burst stall', async (t) => {
  const { store, performs, commit } = await stub(t)
  for (let i = 0; i < 500; i++) store.dispatch(added(i))
  await commit(['corrected'], { isOwn: true, action: added(0), perform: performs[0] })
  t.mock.timers.tick(550)
  assert.deepEqual(store.getState().list, ['corrected'])
})

it('does not wait for an action that was rejected', async (t) => {
  const { store, performs, settlers, commit } = await stub(t)
  store.dispatch(added(0))
  settlers[0].reject(Object.assign(new Error(), { code: 'REJECTED' }))
  await turn()
  store.dispatch(added(1))
  await commit(['corrected'], { isOwn: true, action: added(1), perform: performs[1] })
  assert.deepEqual(store.getState().list, ['corrected'])
})

it('has rolled a rejected action back when `settled` resolves', async (t) => {
  const [store] = await start(t, 1, { validate: () => false })
  store.dispatch(added(1))
  await store.node.settled()
  assert.deepEqual(store.getState().list, [])
})

for (const [name, close] of [
  ['the store disconnects', (store) => store.disconnect()],
  ['its node closes', (store) => store.node.close()],
]) {
  it(`leaves no long timer that keeps Node.js running when ${name} during a burst`, async (t) => {
    const [store] = await start(t, 1, { validate: ({ payload }) => payload < 100 })
    t.mock.method(console, 'warn', () => {})
    const delays = activeTimers(t)
    for (let i = 0; i < 300; i++) store.dispatch(added(i))
    await close(store)
    assert.deepEqual(
      [...delays.values()].filter((ms) => ms > 50),
      [],
    )
  })
}

it('shows a remote action, another method’s action and a snapshot at once', async (t) => {
  const { store, listeners, performs, commit } = await stub(t)
  const events = [
    { action: added('remote') },
    { isOwn: true, action: added('method'), perform: Promise.resolve() },
    {},
  ]
  for (const [i, event] of events.entries()) {
    store.dispatch(added('a'))
    store.dispatch(added('b'))
    await commit(['a'], { isOwn: true, action: added('a'), perform: performs.at(-2) })
    await commit([i], event)
    assert.deepEqual(store.getState().list, [i])
  }
  // A reset calls subscribers without a `commit` event.
  store.dispatch(added('c'))
  await commit([], { isOwn: true, action: added('b'), perform: performs.at(-2) })
  listeners.state()
  await null
  assert.deepEqual(store.getState().list, [])
})

it('still shows uncommitted performs of other methods after a dispatch', async (t) => {
  const [a, b] = await start(t, 2, { methods: { add: added } })
  const shown = (length) =>
    new Promise((resolve) => a.subscribe(() => a.getState().list.length === length && resolve()))
  a.node.simulate({ isolated: true })
  a.dispatch(added(1))
  for (const item of [2, 3]) {
    a.node.perform('add', [item], { optimistic: true })
    await shown(item)
  }
  a.node.simulate({ isolated: false })
  await settle(a, b)
  assert.deepEqual(
    [a.getState().list, b.getState().list],
    [
      [1, 2, 3],
      [1, 2, 3],
    ],
  )
})

it('keeps what is dispatched on a server, also after an action that changes nothing', async (t) => {
  t.mock.timers.enable({ apis: ['setTimeout'] })
  const store = make(imported, {
    cluster: 'rendered',
    channel: { name: 'broadcast', channel: 'rendered' },
  })
  for (const action of [{ type: 'list/load/pending' }, added(1)]) {
    store.dispatch(action)
    await turn()
    t.mock.timers.tick(1000)
  }
  assert.deepEqual(store.getState().list, [1])
})

it('keeps stored actions visible if the node crashes', async (t) => {
  const { store, node } = await stub(t)
  node[Symbol.for('conflux.context')].host.journals = { database: 'logs' }
  node[Symbol.for('conflux.context')].host.status = { phase: 'member' }
  node.perform = () => Promise.reject(Object.assign(new Error(), { code: 'CRASHED' }))
  store.dispatch(added(1))
  await turn()
  t.mock.timers.tick(1000)
  assert.deepEqual(store.getState().list, [1])
})

it('keeps the identity of items when a snapshot replaces them with equal ones', async (t) => {
  const { store, commit } = await stub(t)
  const items = freeze(
    Array.from({ length: 2000 }, (_, id) => ({ id })),
    true,
  )
  await commit(items, { action: added() })
  await commit(freeze(structuredClone(items).with(0, { id: 0, x: 1 }), true), {})
  assert.deepEqual(
    store.getState().list.filter((item, i) => item !== items[i]),
    [{ id: 0, x: 1 }],
  )
})
