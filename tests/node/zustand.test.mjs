// The Zustand middleware, alone and with Zustand's own.
import assert from 'node:assert/strict'
import { it } from 'node:test'
import { produce } from 'immer'
import { createJSONStorage, devtools, persist } from 'zustand/middleware'
import { immer } from 'zustand/middleware/immer'
import { createStore } from 'zustand/vanilla'
import { members, settle, warnings, zustand } from './stores.mjs'
import { imported as conflux } from './support.mjs'

const creator = (set, get, { operation }) => ({
  count: 0,
  items: [],
  title: '',
  open: false,
  increment: operation(({ count }, by = 1) => ({ count: count + by })),
  append: operation(produce((state, item) => void state.items.push(item))),
  wrong: operation(() => ({ open: true })),
  set: (change) => set(change),
})
const share = (options) => (inner) =>
  zustand.shared(inner, { conflux, keys: ['count', 'items'], sync: ['title'], ...options })
const make = (t, ...middleware) => {
  const store = createStore(middleware.reduceRight((inner, wrap) => wrap(inner), creator))
  t.after(() => store.conflux.node.close())
  return store
}
const data = (store) => JSON.parse(JSON.stringify(store.getState()))

it('counts concurrent operations, beside a `set` of synced and local keys', async (t) => {
  const [a, b] = members(2).map((member) => make(t, share(member)))
  for (const [store, name] of [
    [a, 'a'],
    [b, 'b'],
  ]) {
    store.getState().increment(new Event('click'))
    store.getState().append(name)
    store.getState().set({ title: name, open: store === a })
    assert.deepEqual(data(store), { count: 1, items: [name], title: name, open: store === a })
  }
  await settle(a, b)
  const { items } = a.getState()
  assert.deepEqual(items.toSorted(), ['a', 'b'])
  for (const store of [a, b])
    assert.deepEqual(data(store), { count: 2, items, title: items[1], open: store === a })
  a.setState({ title: undefined })
  b.getState().increment(5)
  await settle(a, b)
  assert.deepEqual(data(b), { count: 7, items, open: false })
  assert.equal(a.getState().items, items)
  a.getState().append({})
  const own = a.getState()
  await settle(a, b)
  assert.equal(a.getState(), own)
})

it('rolls a rejected change back, and names mistakes', async (t) => {
  const rejected = []
  const store = make(
    t,
    share({
      ...members(1)[0],
      validate: (_, { count }) => count < 1,
      onRejected: ({ code }, action) => rejected.push([code, action]),
    }),
  )
  for (const by of [1, 2]) store.getState().increment(by)
  await settle(store)
  assert.deepEqual(
    [store.getState().count, rejected],
    [1, [['REJECTED', { type: 'increment', payload: [2] }]]],
  )
  await assert.rejects(
    store.conflux.node.perform('dispatch', [{ type: ['increment'], payload: [-1] }]),
    /is not shared/,
  )
  assert.throws(store.getState().wrong, /changes `open`, which is not in `keys`/)
  assert.throws(() => make(t, share({ keys: ['cuont'] })), /`cuont`/)
})

it('throws for a `set` on `keys`, and changes nothing', async (t) => {
  const store = make(t, share(members(1)[0]))
  await settle(store)
  const initial = store.getState()
  const error = {
    code: 'INVALID_ARGUMENT',
    message: /`count`.*operation.*`sync`.*increase `version`/,
  }
  const seen = new Set()
  store.subscribe((state) => seen.add(state))
  assert.throws(() => initial.set({ count: 7, title: 'new', open: true }), error)
  assert.throws(() => store.setState(({ count }) => ({ count: count + 1 })), error)
  await settle(store)
  assert.ok([store.getState(), ...seen].every((state) => state === initial))
  assert.equal(store.conflux.node.getState().title, undefined)

  initial.increment()
  assert.throws(() => store.setState({ ...initial }, true), error)
  store.setState((state) => ({ ...state, open: true }))
  await settle(store)
  assert.deepEqual([store.getState().open, store.conflux.node.getState().count], [true, 1])
})

it('accepts a stored action that sets `keys`, unless it expects other values', async (t) => {
  const store = make(t, share(members(1)[0]))
  const send = (action) =>
    store.conflux.node.perform('dispatch', [{ type: '@@conflux/set', ...action }])
  await send({ payload: { items: ['first'] }, expected: { items: [] } })
  await assert.rejects(
    send({ payload: { items: ['second'] }, expected: { items: [] } }),
    /computed `items` before/,
  )
  await assert.rejects(send({ payload: { open: true } }), /is not shared/)
  await settle(store)
  assert.deepEqual(store.getState().items, ['first'])
})

it('imports what `persist` has saved, or warns that it is replaced', async (t) => {
  const warned = warnings(t)
  const storage = createJSONStorage(() => ({
    getItem: () => '{"state": {"count": 9}, "version": 0}',
    setItem() {},
  }))
  const [kept] = [true, undefined].map((allowImport) =>
    make(
      t,
      (inner) => persist(inner, { name: 'app', storage }),
      share({ ...members(1)[0], allowImport }),
    ),
  )
  await kept.conflux.importState(kept.getState())
  await settle(kept)
  assert.equal(kept.getState().count, 9)
  assert.deepEqual(
    warned.map((text) => text.includes('importState')),
    [true],
  )
})

const orders = (names) =>
  names.length
    ? names.flatMap((name) =>
        orders(names.filter((other) => other !== name)).map((rest) => [name, ...rest]),
      )
    : [[]]

it('composes with immer and persist in every order, inside devtools', async (t) => {
  t.after(() => delete globalThis.window)
  for (const order of orders(['shared', 'immer', 'devtools', 'persist'])) {
    for (const isAsync of [false, true]) {
      const [one, other] = members(2)
      const stale = JSON.stringify({ state: { count: 99, open: true }, version: 0 })
      const shown = []
      let saved, jump
      const storage = createJSONStorage(() => ({
        getItem: () => (isAsync ? Promise.resolve(stale) : stale),
        setItem: (_, text) => (saved = text),
      }))
      globalThis.window = {
        __REDUX_DEVTOOLS_EXTENSION__: {
          connect: () => ({
            init() {},
            send: (action) => shown.push(action),
            subscribe: (listener) => (jump = listener),
          }),
        },
      }
      const all = {
        shared: share({ ...one, allowImport: false }),
        immer,
        devtools: (inner) => devtools(inner, { enabled: true }),
        persist: (inner) => persist(inner, { name: 'app', storage }),
      }
      if (order.indexOf('devtools') > order.indexOf('shared')) {
        assert.throws(
          () => make(t, ...order.map((name) => all[name])),
          /put `devtools` around `shared`/,
        )
        continue
      }
      const [a, b] = [make(t, ...order.map((name) => all[name])), make(t, share(other))]
      const expect = (actual, expected) =>
        assert.deepEqual(actual, expected, `${order}, ${isAsync}: ${JSON.stringify(actual)}`)
      await settle(a, b)
      const before = [a.getState(), saved]
      assert.throws(() => a.getState().set((draft) => void draft.items.push('x')), /`items`/)
      assert.throws(() => a.setState((draft) => void draft.count++), /`count`/)
      expect([a.getState(), saved], before)
      a.getState().append('draft')
      a.getState().set((draft) => void (draft.title = 'inside'))
      a.setState((draft) => void (draft.title = 'outside'))
      for (const store of [a, b]) store.getState().increment()
      await settle(a, b)
      const state = { count: 2, items: ['draft'], title: 'outside', open: true }
      expect([data(a), JSON.parse(saved).state], [state, state])
      expect(
        shown.flatMap((action) => action?.payload?.commits ?? []),
        [{ action: { type: 'increment', payload: [] }, performer: { id: 'n1' } }],
      )
      await a.persist.rehydrate()
      expect(data(a), state)
      jump({ type: 'DISPATCH', payload: { type: 'JUMP_TO_STATE' }, state: '{"count": 50}' })
      await settle(a, b)
      expect(data(b), { ...state, open: false })
      for (const store of [a, b]) store.conflux.disconnect()
    }
  }
})
