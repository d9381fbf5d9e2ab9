// A production build gets the results of a development build. It does no work for the unchanged
// parts of a state if they are frozen, or with `productionGuards: false`.
import assert from 'node:assert/strict'
import { describe, it } from 'node:test'
// The browser's build, which Node.js would not choose.
import { createStore, reconcile } from 'solid-js/store/dist/store.js'
import { disk, warnings } from './stores.mjs'
import { closeAll, cluster, imported as conflux, leaderOf, until, useNodeEnv } from './support.mjs'

const methods = { run: (action) => action }
const UNGUARDED = { productionGuards: false }
const range = (count) => Array.from({ length: count }, (_, i) => i)

const start = async (t, size, options) => {
  const nodes = cluster(conflux, size, { methods, ...options })
  t.after(() => closeAll(nodes))
  const leader = await leaderOf(nodes)
  const own = nodes.find((node) => node !== leader) ?? leader
  const run = async (action) => {
    await own.perform('run', [action])
    await Promise.all(nodes.map((node) => node.read()))
  }
  return { nodes, own, run }
}

/**
 * How many unchanged shapes are read during the first move, while each node's app reads its state.
 * The first action of a kind is when a node looks for mutations in the whole state.
 */
const visitsOfFirstMove = async (t, count, options, finish = (shape) => shape) => {
  let visits = 0
  const shape = () => {
    const get = () => (visits++, 0)
    // A periodic consistency check serializes everything, which does not count.
    return Object.defineProperties({}, { x: { get, enumerable: true }, toJSON: { value: () => 0 } })
  }
  const reduce = (shapes = {}, action) => {
    if (action === 'fill')
      return Object.fromEntries(range(count).map((i) => [`s${i}`, finish(shape())]))
    return action ? { ...shapes, s7: action } : shapes
  }
  const { nodes, own, run } = await start(t, 3, { optimistic: true, reduce, ...options })
  for (const node of nodes) node.subscribe(() => node.getState())
  own.on('provisional', () => {})
  await run('fill')
  visits = 0
  await run({ type: 'move', x: 2 })
  for (const node of nodes) assert.equal(node.getState().s7.x, 2)
  return visits
}

it("keeps a rejected action out of the state that Solid's `reconcile` mirrors", async (t) => {
  useNodeEnv(t, 'production')
  const { nodes, own, run } = await start(t, 3, {
    optimistic: true,
    methods: {
      run(id) {
        return id === 'refused' && !this.optimistic ? new Error('no') : { id }
      },
    },
    reduce: (state = { items: [] }, item) => (item ? { items: [...state.items, item] } : state),
  })
  await own.ready
  const [, setStore] = createStore(own.getProvisionalState())
  const mirror = () => setStore(reconcile(own.getProvisionalState()))
  own.subscribe(mirror)
  own.on('provisional', mirror)
  await assert.rejects(run('refused'), { message: 'no' })
  await run('accepted')
  for (const node of nodes) assert.deepEqual(node.getState(), { items: [{ id: 'accepted' }] })
})

it('visits no unchanged value that the reducer has frozen', async (t) => {
  useNodeEnv(t, 'production')
  assert.equal(await visitsOfFirstMove(t, 1_000, {}, Object.freeze), 0)
  assert.ok((await visitsOfFirstMove(t, 1_000)) >= 3 * 999)
})

it('visits no unchanged value without guards, which development keeps', async (t) => {
  useNodeEnv(t, 'production')
  for (const count of [1_000, 3_000]) assert.equal(await visitsOfFirstMove(t, count, UNGUARDED), 0)
  process.env.NODE_ENV = 'development'
  assert.ok((await visitsOfFirstMove(t, 1_000, UNGUARDED)) >= 3 * 999)
})

it('refuses a `productionGuards` that is no boolean', () => {
  assert.throws(() => closeAll(cluster(conflux, 1, { productionGuards: 'false' })), {
    code: 'INVALID_OPTIONS',
    message: /`productionGuards` must be true or false, and is "false"/,
  })
})

it('normalizes and refuses the changed items of a map, wherever they are', async (t) => {
  const items = Object.fromEntries(range(100).map((i) => [`s${i}`, { x: i }]))
  const changes = {
    clear: (map) => ({ ...map, s50: undefined }),
    prepend: (map) => ({ first: { x: -0, y: undefined }, ...map }),
    invalid: (map) => ({ ...map, s99: { x: NaN } }),
  }
  const reduce = (map = items, name) => changes[name]?.(map) ?? map
  const { own, run } = await start(t, 1, { reduce })
  await run('clear')
  await run('prepend')
  const { s50: _, ...rest } = items
  assert.deepEqual(own.getState(), { first: { x: 0 }, ...rest })
  await assert.rejects(run('invalid'), { code: 'NOT_JSON', message: /s99\.x is NaN/ })
})

/** It starts to mutate after the first actions, which are checked in every build. */
const mutating = (state = { items: [] }, item) => {
  if (typeof item !== 'number') return state
  state.items.push(item)
  return { ...state }
}

for (const productionGuards of [true, false])
  describe(`productionGuards: ${productionGuards}`, () => {
    it('keeps the results of a reducer that mutates, on all nodes and after a restart', async (t) => {
      useNodeEnv(t, 'production')
      for (const [size, storage] of [[3], [1, disk()]]) {
        const channel = { name: 'memory', channel: `mutating-${size}` }
        const options = { reduce: mutating, optimistic: true, channel, storage, productionGuards }
        const { nodes, own, run } = await start(t, size, options)
        own.on('provisional', () => {})
        for (const action of [...Array(30).fill('nothing'), 1, 2, 3]) await run(action)
        for (const node of nodes) assert.deepEqual(node.getState().items, [1, 2, 3])
        if (!storage) continue
        await closeAll(nodes)
        const restarted = await start(t, 1, options)
        await restarted.own.ready
        assert.deepEqual(restarted.own.getState().items, [1, 2, 3])
      }
    })

    it('runs a reducer that mutates once for each perform of a long queue', async (t) => {
      useNodeEnv(t, 'production')
      const warned = warnings(t)
      const { own } = await start(t, 1, { reduce: mutating, optimistic: true, productionGuards })
      own.on('provisional', () => {})
      const actions = range(1_300).map((i) => (i > 1_100 && i % 10 === 0 ? i : 'nothing'))
      await Promise.all(actions.map((action) => own.perform('run', [action])))
      assert.deepEqual(own.getState().items, actions.filter(Number.isInteger))
      assert.match(warned.join('\n'), /^conflux: the reducer mutated the previous state.*$/)
    })

    for (const mode of ['production', 'development'])
      it(`does so in ${mode} for a mutation deep in a large state that is read once`, async (t) => {
        useNodeEnv(t, mode)
        warnings(t)
        const reduce = (state = { rows: range(5_000).map(() => ({ n: 0 })) }, action) => {
          if (action?.type === 'count') state.rows[77].n++
          return { ...state, last: action }
        }
        const { own } = await start(t, 1, { reduce, optimistic: true, productionGuards })
        await own.ready
        const types = range(1_300).map((i) => (i < 1_100 ? 'other' : 'count'))
        const done = types.map((type) => own.perform('run', [{ type }]))
        own.getProvisionalState()
        await Promise.all(done)
        assert.equal(own.getState().rows[77].n, 200)
      })
  })

it('finds and repairs a node without guards whose app has mutated the state', async (t) => {
  useNodeEnv(t, 'production')
  const reduce = (items = [], item) => (typeof item === 'string' ? [...items, item] : items)
  const { nodes, own, run } = await start(t, 3, { reduce, ...UNGUARDED })
  const diverged = []
  for (const node of nodes) {
    node.on('divergence', ({ code }) => diverged.push([node === own, code]))
    node.on('error', () => {})
  }
  await run('milk')
  await run('bread')
  own.getState().sort()
  assert.deepEqual(own.getState(), ['bread', 'milk'])
  // The check for the last action may be over already, and only an action causes another.
  await run({})
  await until([own], () => own.getState()[0] === 'milk', 'the repair')
  await run('apples')
  for (const node of nodes) assert.deepEqual(node.getState(), ['milk', 'bread', 'apples'])
  assert.deepEqual(diverged, [[true, 'DIVERGED']])
})
