// An app that mutates what it gets from a node never changes the node's state. production.test.mjs
// has `productionGuards: false`.
import assert from 'node:assert/strict'
import { readFile } from 'node:fs/promises'
import { it } from 'node:test'
import { pathToFileURL } from 'node:url'
import { configureStore, createSlice } from '@reduxjs/toolkit'
import { Window } from 'happy-dom'
import { combineReducers, legacy_createStore } from 'redux'
import { createStore } from 'zustand/vanilla'
import { disk, members, redux, settle, warnings, zustand } from './stores.mjs'
import { imported as conflux, packageDir, useNodeEnv } from './support.mjs'

const append = (state = [], action) => (action ? [...state, action] : state)
const open = (t, options) => {
  const node = conflux({
    ...members(1)[0],
    methods: { add: (item) => item },
    reduce: append,
    ...options,
  })
  t.after(() => node.close())
  return node
}
const add = (node, ...items) => Promise.all(items.map((item) => node.perform('add', [item])))
/** Compiles a function in non-strict mode. */
const sloppy = (code) => new Function('state', code)

it('throws where the state is sorted, before and after a restart', async (t) => {
  const options = { ...members(1)[0], storage: disk() }
  const node = open(t, options)
  await add(node, 'milk', 'bread', 'apples')
  assert.throws(() => node.getState().sort(), TypeError)
  sloppy('state[0] = "beer"')(node.getState())
  await node.close()
  const restarted = open(t, options)
  await restarted.ready
  for (const state of [node.getState(), restarted.getState()]) {
    assert.throws(() => state.sort(), TypeError)
    assert.deepEqual(state, ['milk', 'bread', 'apples'])
  }
})

it('protects the initial and the provisional state, in events and methods too', async (t) => {
  const node = open(t, {
    optimistic: true,
    methods: {
      add: (item) => item,
      pop() {
        this.getProvisionalState().pop()
      },
    },
  })
  assert.throws(() => node.getState().push(1), TypeError)
  await node.ready
  const states = []
  node.on('provisional', (state) => states.push(state))
  const added = add(node, { tags: ['b', 'a'] })
  assert.equal(states[0], node.getProvisionalState())
  assert.throws(() => states[0][0].tags.sort(), TypeError)
  await added
  await assert.rejects(node.perform('pop'), /Cannot delete/)
  assert.deepEqual(node.getState(), [{ tags: ['b', 'a'] }])
})

it('keeps arguments, results and commit events apart from the state', async (t) => {
  const node = open(t)
  node.on('commit', ({ action }) => action?.push('event'))
  const item = ['a']
  const added = node.perform('add', [item])
  item.push('argument')
  assert.equal((await added).push('result'), 2)
  assert.deepEqual(node.getState(), [['a']])
})

it('returns plain data whose unchanged parts keep their identity', async (t) => {
  const node = open(t, { reduce: (state = [], action) => (action ? [action, ...state] : state) })
  await add(node, JSON.parse('{"__proto__":{"a":null}}'))
  const before = node.getState()
  await add(node, 1)
  assert.equal(node.getState(), node.getState())
  assert.equal(node.getState()[1], before[0])
  assert.equal(JSON.stringify(structuredClone(node.getState())), '[1,{"__proto__":{"a":null}}]')
})

for (const code of [
  'state.deep.a = 5; return state',
  'state.deep.list.push(1); return { ...state }',
  'delete state.deep.list; return { ...state }',
  'delete state.deep.a; state.deep.a = 1; return { ...state }',
]) {
  it(`shares the state and warns once when a non-strict reducer runs \`${code}\`, early or late`, async (t) => {
    const warned = warnings(t)
    const initial = () => ({ deep: { a: 1, list: [] } })
    for (const earlier of [0, 30]) {
      let own
      const node = open(t, {
        reduce: (state = initial(), action) =>
          (own = action === 'mutate' ? sloppy(code)(state) : state),
      })
      await add(node, ...Array(earlier).fill('nothing'))
      node.getState()
      await add(node, 'mutate')
      assert.equal(node.getState(), own)
      assert.equal(JSON.stringify(own), JSON.stringify(sloppy(code)(initial())))
      assert.match(
        warned.splice(0).join('\n'),
        /^conflux: the reducer mutated the previous state.*$/,
      )
    }
  })
}

const rowsOf = (length) => Array.from({ length }, (_, id) => ({ id, n: 0 }))

/**
 * Starts a node with so many rows, whose reducer has counted 30 times without a mutation. `run`
 * makes it run `code` as well, and `isShown` says whether a reader has the reducer's state.
 */
const trusted = async (t, rows, code) => {
  const warned = warnings(t)
  const mutate = new Function('state', 'action', code)
  const byId = (list) => Object.fromEntries(list.map((row) => [`r${row.id}`, row]))
  let own
  const node = open(t, {
    reduce(state = { rows: rowsOf(rows), byId: byId(rowsOf(rows)), log: [], count: 0 }, action) {
      const result = action?.mutates && mutate(state, action)
      return (own = result || { ...state, count: state.count + 1 })
    },
  })
  node.subscribe(() => node.getState())
  const count = () => add(node, { type: 'count' })
  for (let i = 0; i < 30; i++) await count()
  assert.deepEqual(warned, [])
  return {
    count,
    run: (action) => add(node, { type: 'count', mutates: true, ...action }),
    isShown: () => JSON.stringify(node.getState()) === JSON.stringify(own) && warned.length === 1,
  }
}

for (const mode of ['production', 'development'])
  for (const [how, rows, code, action] of [
    ['anywhere in a small state', 300, 'state.rows[77].n++'],
    ['near the root', 5000, 'state.log.push(1)'],
    ['the root', 5000, 'state.count++'],
    ['the length of a long list', 5000, 'state.rows.splice(77, 1)'],
    ['the order of a long list', 5000, 'state.rows.sort((a, b) => (a.id % 7) - (b.id % 7))'],
    ['a row that the action names', 5000, 'state.rows[action.at].n++', { at: 77 }],
    ['a record that the action names', 5000, 'state.byId.r77.n++', { payload: { id: 'r77' } }],
    ['by adding a record that the action names', 5000, 'state.byId.x = 1', { payload: 'x' }],
    ['in a new type of action', 5000, 'state.rows[77].n++', { type: 'new' }],
    ['in a branch that sets another key', 5000, 'state.rows[77].n++; return { ...state, n: 1 }'],
    ['and returns its input', 5000, 'state.rows[77].n++; return state'],
    ['and returns a copy of its input', 5000, 'state.rows[77].n++; return { ...state }'],
  ])
    it(`${mode} at once finds a reducer that starts to mutate ${how}`, async (t) => {
      useNodeEnv(t, mode)
      const { run, isShown } = await trusted(t, rows, code)
      await run(action)
      assert.ok(isShown())
    })

it('at once finds a reducer that copies a list, and starts to mutate an item of it', async (t) => {
  const { run, isShown } = await trusted(
    t,
    5000,
    `const rows = [...state.rows]
    if (action.isNew) rows.push({ n: 1 })
    else rows[77].n++
    return { ...state, rows }`,
  )
  await run({ isNew: true })
  await run({})
  assert.ok(isShown())
})

it('finds any other mutation within one action for each 100 values', async (t) => {
  const { run, count, isShown } = await trusted(t, 1000, 'state.rows[77].n++')
  await run({})
  for (let i = 0; i < 60; i++) await count()
  assert.ok(isShown())
})

it('does not trust an action that has only mutated what nobody had read yet', async (t) => {
  warnings(t)
  const node = open(t, {
    reduce(state = { rows: [], count: 0 }, action) {
      if (action?.type === 'fill') return { ...state, rows: rowsOf(5000) }
      if (action) state.rows[77].n++
      return { ...state, count: state.count + 1 }
    },
  })
  await node.ready
  node.getState()
  await add(node, { type: 'fill' }, ...Array(30).fill({ type: 'count' }))
  assert.equal(node.getState().rows[77].n, 30)
  await add(node, { type: 'count' })
  assert.equal(node.getState().rows[77].n, 31)
})

it('does not copy a state with `deserialize`', async (t) => {
  const node = open(t, { serialize: (state) => state, deserialize: (state) => state })
  await add(node, 1)
  assert.equal(Object.isFrozen(node.getState()), false)
})

it('protects any number of values, in every build', async (t) => {
  const { env } = process
  t.after(() => (process.env = env))
  for (const NODE_ENV of ['production', undefined, 'development']) {
    process.env = { ...env, NODE_ENV }
    const node = open(t)
    await add(node, Array(99_998).fill(0), 'long text '.repeat(50_000))
    assert.ok(Object.isFrozen(node.getState()))
    await add(node, 'one more')
    assert.throws(() => node.getState()[0].sort(), TypeError)
    assert.equal(node.getState().at(-1), 'one more')
  }
  assert.match(
    await readFile(`${packageDir}/conflux.js`, 'utf8'),
    /process\.env\.NODE_ENV/,
    "the app's bundler decides",
  )
})

it('keeps a Zustand store writable and apart from its node', async (t) => {
  const creator = (set, get, { operation }) => ({
    items: [],
    put: operation((_, items) => ({ items })),
  })
  const [a, b] = members(2).map((member) =>
    createStore(zustand.shared(creator, { conflux, keys: ['items'], ...member })),
  )
  t.after(() => Promise.all([a, b].map((store) => store.conflux.node.close())))
  b.getState().items.push('into the initial state')
  await settle(a, b)
  assert.deepEqual(b.conflux.node.getState().items, [])
  a.getState().put([{ tags: ['b', 'a'] }])
  await settle(a, b)
  b.getState().items[0].tags.sort()
  assert.deepEqual(b.conflux.node.getState().items, [{ tags: ['b', 'a'] }])
})

it('keeps plain Redux slices writable and apart from the node, and those of Redux Toolkit frozen', async (t) => {
  const shared = {
    plain: (state = [], { type, payload }) => (type === 'kit/add' ? [...state, payload] : state),
    kit: createSlice({
      name: 'kit',
      initialState: [],
      reducers: { add: (state, { payload }) => void state.push(payload) },
    }).reducer,
  }
  const [first, second] = members(2).map((member) =>
    redux.confluxEnhancer(conflux, { shared, ...member }),
  )
  const a = configureStore({ reducer: shared, enhancers: (defaults) => defaults().concat(first) })
  const b = legacy_createStore(combineReducers(shared), second)
  t.after(() => Promise.all([a.node.close(), b.node.close()]))
  a.dispatch({ type: 'kit/add', payload: ['b', 'a'] })
  await settle(a, b)
  b.getState().plain[0].sort()
  assert.throws(() => b.getState().kit[0].sort(), TypeError)
  assert.deepEqual(b.node.getState().plain, [['b', 'a']])
  assert.throws(() => b.node.getState().plain[0].sort(), TypeError)
})

it("does not let Vue's v-model write into the state", async (t) => {
  const node = open(t)
  await add(node, { title: 'milk' })
  const window = new Window()
  for (const name of ['window', 'document', 'Document', 'ShadowRoot', 'Element', 'SVGElement'])
    globalThis[name] = window[name]
  const { createApp } = await import('vue')
  const { useConflux } = await import(pathToFileURL(`${packageDir}/vue.js`))
  const { body } = window.document
  createApp({
    setup: () => ({ items: useConflux(node) }),
    template: '<input v-for="item in items" v-model="item.title">',
  }).mount(body)
  const input = body.querySelector('input')
  assert.equal(input.value, 'milk')
  input.value = 'beer'
  input.dispatchEvent(new window.Event('input'))
  assert.deepEqual(node.getState(), [{ title: 'milk' }])
})
