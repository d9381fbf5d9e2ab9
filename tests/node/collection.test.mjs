// The keyed collection against a Map, and what an action on it costs.
import assert from 'node:assert/strict'
import { createHash } from 'node:crypto'
import path from 'node:path'
import { it } from 'node:test'
import { pathToFileURL } from 'node:url'
import { configureStore, createSlice } from '@reduxjs/toolkit'
import { transform } from 'esbuild'
import { Random } from '../package-sim/random.mjs'
import { imported as conflux, packageDir, snippets } from './support.mjs'

const collection = await import(pathToFileURL(path.join(packageDir, 'collection.js')).href)
const { changes, empty, entries, get, remove, removeMany, set, setMany, size, update, values } =
  collection

const byKey = ([a], [b]) =>
  typeof a !== typeof b ? (typeof a === 'number' ? -1 : 1) : a < b ? -1 : 1
const numbered = (count) =>
  setMany(
    empty,
    Array.from({ length: count }, (_, i) => [i, { x: i }]),
  )

/**
 * Checks that all leaves are equally deep and no node is too full or too empty. Returns the depth.
 */
const depthOf = ({ keys, children, size: count }, isRoot = true) => {
  assert.ok(
    keys.length <= 32 && keys.length >= (!isRoot ? 8 : children ? 2 : 0),
    `${keys.length} keys`,
  )
  if (!children) return 1
  assert.deepEqual(
    [keys, count],
    [children.map(({ keys }) => keys[0]), children.reduce((sum, child) => sum + size(child), 0)],
  )
  const depths = new Set(children.map((child) => depthOf(child, false)))
  assert.equal(depths.size, 1)
  return [...depths][0] + 1
}

const ODD_KEYS = ['', '__proto__', 'constructor', 'length', '1', 1, -1.5, '\ud83d', '😀', '\uffff']
const KEYS = {
  ascending: (_, step) => step,
  descending: (_, step) => -step,
  random: (random) => `k${random.below(3_000)}`,
  'one long prefix': (random) => 'a'.repeat(random.below(1_500)),
  odd: (random) =>
    random.below(4) ? random.below(2_000) : ODD_KEYS[random.below(ODD_KEYS.length)],
}

/** Grows a collection and empties it again, and yields it with its model after each round. */
function* evolve(seed, keyOf) {
  const [random, model] = [new Random(seed), new Map()]
  let [tree, step] = [empty, 0]
  for (let round = 0; round < 40; round++) {
    const count = random.below(2) ? 3 : 250
    const known = [...model.keys()].filter(
      () => random.below(model.size) < count * (round < 25 ? 0.2 : 3),
    )
    const added = Array.from({ length: round < 25 ? count : 1 }, () => [
      keyOf(random, ++step),
      { step },
    ])
    tree = random.below(2) ? removeMany(tree, known) : known.reduce(remove, tree)
    tree = random.below(2)
      ? setMany(tree, added)
      : added.reduce((tree, [key, value]) => set(tree, key, value), tree)
    known.forEach((key) => model.delete(key))
    added.forEach(([key, value]) => model.set(key, value))
    for (const key of [added[0][0], 'missing']) {
      const value = { round }
      tree = update(tree, key, () => value)
      if (model.has(key)) model.set(key, value)
    }
    yield [tree, new Map(model)]
  }
}

for (const [name, keyOf] of Object.entries(KEYS)) {
  it(`equals a Map, stays balanced and reports its changes: ${name} keys`, () => {
    let [old, oldModel] = [empty, new Map()]
    for (const [tree, model] of evolve(1, keyOf)) {
      const sorted = [...model].sort(byKey)
      assert.deepEqual(
        [[...entries(tree)], values(tree), size(tree)],
        [sorted, sorted.map(([, value]) => value), model.size],
      )
      const all = [...new Map([...oldModel, ...model])]
        .sort(byKey)
        .map(([key]) => ({ key, before: oldModel.get(key), after: model.get(key) }))
      for (const { key, after } of all) assert.equal(get(tree, key), after)
      assert.deepEqual(
        changes(old, tree),
        all.filter(({ before, after }) => before !== after),
      )
      assert.deepEqual(JSON.parse(JSON.stringify(tree)), tree)
      depthOf(tree)
      ;[old, oldModel] = [tree, model]
    }
    assert.deepEqual(removeMany(old, oldModel.keys()), empty)
  })
}

it('has the layout that released states have', () => {
  const hash = createHash('sha256')
  for (const keyOf of Object.values(KEYS))
    for (const [tree] of evolve(2, keyOf)) hash.update(JSON.stringify(tree))
  assert.equal(hash.digest('hex').slice(0, 16), 'a4bce1c4504a9d57')
})

it('returns the same collection if nothing changes, and refuses what JSON would change', () => {
  const tree = numbered(100)
  for (const same of [
    set(tree, 5, get(tree, 5)),
    update(tree, 500, assert.fail),
    remove(tree, '5'),
    remove(tree, undefined),
    setMany(tree, []),
  ])
    assert.equal(same, tree)
  assert.deepEqual(set(empty, -0, 1).keys, [0])
  for (const bad of [
    () => set(tree, NaN, 1),
    () => set(tree, undefined, 1),
    () => set(tree, 1, undefined),
    () => update(tree, 1, () => {}),
    () => get({}, 1),
    () => size([]),
  ]) {
    assert.throws(bad, { code: 'INVALID_ARGUMENT' })
  }
})

it('has the same layout in a Redux Toolkit reducer', () => {
  const apply = (tree, [key, value]) =>
    value ? update(set(tree, key, value), 7, (item) => ({ ...item, key })) : remove(tree, key)
  const { reducer, actions } = createSlice({
    name: 's',
    initialState: { tree: empty },
    reducers: { apply: (state, { payload }) => void (state.tree = apply(state.tree, payload)) },
  })
  const [store, random] = [configureStore({ reducer, middleware: () => [] }), new Random(3)]
  let plain = empty
  for (let i = 0; i < 1_500; i++) {
    const change = [random.below(400), random.below(1_500) > i ? { i } : null]
    store.dispatch(actions.apply(change))
    plain = apply(plain, change)
  }
  assert.equal(JSON.stringify(store.getState().tree), JSON.stringify(plain))
})

it('a move visits no more values among 30,000 items than twice those among 1,000, also in a tab that has loaded them', async (t) => {
  const visits = async (count) => {
    const reduce = (state = { shapes: empty }, id) => ({
      shapes:
        id === null
          ? state.shapes
          : id === 'fill'
            ? numbered(count)
            : update(state.shapes, id, ({ x }) => ({ x: x + 1 })),
    })
    const join = () =>
      conflux({
        channel: { name: 'memory', room: `visits-${count}` },
        methods: { run: (id) => id },
        reduce,
      })
    const first = join()
    await first.perform('run', ['fill'])
    const nodes = [first, join()]
    let shown = empty
    const move = async (id) => {
      await first.perform('run', [id])
      await nodes[1].read()
      const found = changes(shown, nodes[1].getState().shapes)
      shown = nodes[1].getState().shapes
      first.getState()
      return found
    }
    // The first actions of a small state are watched for mutations.
    for (let i = 0; i < 25; i++) await move(i)
    // Whatever walks a state asks these about each object.
    const spies = [t.mock.method(Array, 'isArray'), t.mock.method(Object, 'isFrozen')]
    const found = await move(500)
    const calls = spies.reduce((sum, { mock }) => sum + mock.callCount(), 0)
    t.mock.restoreAll()
    assert.deepEqual(found, [{ key: 500, before: { x: 500 }, after: { x: 501 } }])
    await Promise.all(nodes.map((node) => node.close()))
    return calls
  }
  const [few, many] = [await visits(1_000), await visits(30_000)]
  assert.ok(few > 0 && few < 1_000 && many <= 2 * few, `${few} and ${many}`)
})

it('docs/reducers.md draws what changes', async (t) => {
  const { code } = (await snippets('docs/reducers.md', 'js')).find(
    ({ name }) => name === 'Large collections',
  )
  const drawn = []
  const create = (options) =>
    conflux({ ...options, cluster: undefined, channel: { name: 'memory', room: 'canvas' } })
  const body = `const { ${Object.keys(collection)} } = collection\n${code.replace(/^import .*/gm, '')}\nreturn node`
  const node = new Function('conflux', 'collection', 'draw', body)(create, collection, (_, shape) =>
    drawn.push(shape),
  )
  t.after(() => node.close())
  const { id } = await node.perform('add', [1, 2])
  for (const [method, args] of [
    ['move', [id, 3, 4]],
    ['remove', [id]],
    ['move', [id, 5, 6]],
  ])
    await node.perform(method, args)
  assert.deepEqual(drawn, [{ x: 1, y: 2 }, { x: 3, y: 4 }, undefined])
})

it('docs/reference/reducers.md migrates a map with numeric ids', async () => {
  const [snippet] = await snippets('docs/reference/reducers.md', 'ts')
  const { code } = await transform(snippet.code, { loader: 'ts' })
  const body = `${code.replace(/^import .*|^export /gm, '')}\nreturn migrate`
  const shapes = new Function('empty', 'setMany', body)(
    empty,
    setMany,
  )({ 1: { id: 1 }, a: { id: 'a' } })
  assert.deepEqual([get(shapes, 1), get(shapes, 'a'), size(shapes)], [{ id: 1 }, { id: 'a' }, 2])
})
