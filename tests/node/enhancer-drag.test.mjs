// While an app keeps dispatching, the enhancer avoids reducing pending actions again, and still shows every other change.
import assert from 'node:assert/strict'
import { it } from 'node:test'
import { setImmediate as turn } from 'node:timers/promises'
import { combineSlices, configureStore, createSlice, freeze } from '@reduxjs/toolkit'
import { members, redux, settle } from './stores.mjs'
import { imported } from './support.mjs'

const list = createSlice({ name: 'list', initialState: [], reducers: { added: (state, { payload }) => void state.push(payload) } })
const { added } = list.actions

const make = (conflux, options) =>
  configureStore({
    reducer: combineSlices(list),
    middleware: () => [],
    enhancers: (defaults) => defaults().concat(redux.confluxEnhancer(conflux, { shared: { list: list.reducer }, ...options })),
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
  const [listeners, performs] = [{}, []]
  const node = {
    ready: Promise.resolve(),
    state: { list: [] },
    getProvisionalState: t.mock.fn(() => node.state),
    perform: () => (performs[performs.length] = new Promise(() => {})),
    subscribe: (callback) => node.on('state', callback),
    on(name, callback) {
      listeners[name] = callback
      return () => void delete listeners[name]
    },
  }
  const commit = async (items, event) => {
    node.state = { list: items }
    listeners.commit(event)
    listeners.state()
    await null
  }
  const store = make(() => node, options)
  await node.ready
  node.getProvisionalState.mock.resetCalls()
  return { store, node, reads: node.getProvisionalState.mock, listeners, performs, commit }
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
    if (i > 0) await commit(['corrected'], { isOwn: true, action: added(i - 1), perform: performs[i - 1] })
    t.mock.timers.tick(20)
  }
  assert.deepEqual([reads.callCount(), store.getState().list.length, listeners.provisional], [0, 10, undefined])
  t.mock.timers.tick(30)
  assert.deepEqual([store.getState().list, typeof listeners.provisional], [['corrected'], 'function'])
  store.dispatch(added(10))
  await commit(['again'], { isOwn: true, action: added(10), perform: performs[10] })
  assert.deepEqual(store.getState().list, ['again'])
})

it('shows a remote action, another method’s action and a snapshot at once', async (t) => {
  const { store, listeners, performs, commit } = await stub(t)
  const events = [{ action: added('remote') }, { isOwn: true, action: added('method'), perform: Promise.resolve() }, {}]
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
  const shown = (length) => new Promise((resolve) => a.subscribe(() => a.getState().list.length === length && resolve()))
  a.node.simulate({ isolated: true })
  a.dispatch(added(1))
  for (const item of [2, 3]) {
    a.node.perform('add', [item], { optimistic: true })
    await shown(item)
  }
  a.node.simulate({ isolated: false })
  await settle(a, b)
  assert.deepEqual([a.getState().list, b.getState().list], [[1, 2, 3], [1, 2, 3]])
})

it('keeps what is dispatched on a server, also after an action that changes nothing', async (t) => {
  t.mock.timers.enable({ apis: ['setTimeout'] })
  const store = make(imported, { cluster: 'rendered', channel: { name: 'broadcast', channel: 'rendered' } })
  for (const action of [{ type: 'list/load/pending' }, added(1)]) {
    store.dispatch(action)
    await turn()
    t.mock.timers.tick(1000)
  }
  assert.deepEqual(store.getState().list, [1])
})

it('keeps stored actions visible if the node crashes', async (t) => {
  const { store, node } = await stub(t, { offline: true })
  node.status = () => ({ phase: 'member' })
  node.perform = () => Promise.reject(Object.assign(new Error(), { code: 'CRASHED' }))
  store.dispatch(added(1))
  await turn()
  t.mock.timers.tick(1000)
  assert.deepEqual(store.getState().list, [1])
})

it('does not compare every item of a large collection, unless an action has replaced it', async (t) => {
  const { store, commit } = await stub(t)
  let reads = 0
  const receive = async (items) => {
    const counted = new Proxy(Object.freeze(items), { get: (target, key) => (reads++, target[key]) })
    reads = 0
    await commit(counted, { action: added() })
    const count = reads
    assert.deepEqual([...store.getState().list], items)
    return count
  }
  let items = Array.from({ length: 2000 }, (_, id) => Object.freeze({ id }))
  await receive(items)
  // A comparison picks the last unchanged item as its sample.
  for (const [index, isCompared] of [[0, true], [1, false], [2, false], [1999, true], [1999, false]]) {
    items = items.with(index, Object.freeze({ id: index, x: items[index].x ? 2 : 1 }))
    assert.equal((await receive(items)) >= 2000, isCompared, `item ${index}`)
  }
  await receive(items.map((item) => Object.freeze({ ...item })).with(0, { id: 0 }))
  assert.ok(store.getState().list.slice(1).every((item, i) => item === items[i + 1]))
})

it('compares a collection again once it is small', async (t) => {
  const { store, commit } = await stub(t)
  const receive = (items) => commit(freeze(items, true), { action: added() })
  const items = Array.from({ length: 2000 }, (_, id) => ({ id }))
  for (const next of [items, items.with(0, { id: 0, x: 1 }), items.slice(1, 3), [{ id: 1 }, { id: 2, x: 1 }]]) await receive(next)
  assert.equal(store.getState().list[0], items[1])
})
