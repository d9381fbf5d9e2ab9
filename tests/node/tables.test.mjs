// A document keeps its large objects and maps as tables, and the app cannot tell.
import assert from 'node:assert/strict'
import { describe, it } from 'node:test'
import { inspect, types } from 'node:util'
import { createStore } from 'zustand/vanilla'
import { concurrently, entry, openDocuments } from './documents.mjs'
import { generator } from './random-edits.mjs'
import { settle } from './stores.mjs'

const [bindings, forVue, forSvelte] = await Promise.all(['bindings', 'vue', 'svelte'].map(entry))
const SEEDS = Number(process.env.CONFLUX_SEEDS ?? 2)
const SIZE = 300

const record = (x) => ({ x, due: new Date(x) })
const entriesOf = (length, keyOf) => Array.from({ length }, (_, i) => [keyOf(i), record(i)])
const recordsOf = (keyOf = (i) => `k${i}`) => Object.fromEntries(entriesOf(SIZE, keyOf))
const dataOf = () => ({
  shapes: recordsOf(),
  numbered: recordsOf((i) => (i % 2 ? 3 * i : `k${i}`)),
  canvas: { zoom: 1, shapes: recordsOf() },
  pages: [{ id: 'first', shapes: recordsOf() }],
  outer: { ...recordsOf(), inner: recordsOf() },
  map: new Map(entriesOf(SIZE, (i) => [i, `k${i}`, `#${i}`][i % 3])),
})
const merge = { map: { kind: 'map' }, '**.due': { kind: 'date' } }
/** The paths of the large objects. */
const OBJECTS = ['shapes', 'numbered', 'canvas.shapes', 'pages.0.shapes', 'outer.inner']

/** A value's contents with the order of its keys. Throws unless it is plain, frozen data. */
const contentsOf = (value, isOfApp = true) => {
  if (typeof value !== 'object' || !value) return value
  if (isOfApp) assert.ok(!types.isProxy(value) && Object.isFrozen(value), 'plain and frozen')
  if (value instanceof Date) return value.toJSON()
  const entries = value instanceof Map ? [...value] : Object.entries(value)
  return [value.constructor.name, entries.map(([key, part]) => [key, contentsOf(part, isOfApp)])]
}
const assertShows = (state, expected, message) =>
  assert.equal(
    JSON.stringify(contentsOf(state)),
    JSON.stringify(contentsOf(expected, false)),
    message,
  )

const openWith = async (t, data, options) => {
  const initial = Object.fromEntries(Object.keys(data).map((key) => [key, null]))
  const pages = await openDocuments(t, { initial, merge, undo: { pause: 0 }, ...options })
  pages.judge.set(data)
  await settle(pages.judge, pages.ann, pages.bob)
  return pages
}

/** Each returns a mutation of an object. */
const MUTATIONS = [
  (key, n) => (object) => (object[key].x = n),
  (key, n) => (object) => (object[key] = record(n)),
  (key) => (object) => delete object[key],
  (_, n) => (object) => (object[`new${n}`] = record(n)),
  (_, n) => (object) => Object.assign(object, { [`b${n}`]: record(n), [n % 999]: record(n) }),
  (key, n) => (object) => delete object[key] && (object[key] = record(n)),
]

const at = (state, path) => path.reduce((value, key) => value[key], state)
const copyAt = (value, [key, ...rest], mutate) => {
  if (key === undefined) {
    const copy = { ...value }
    mutate(new Proxy(copy, { get: (_, id) => (copy[id] = { ...copy[id] }) }))
    return copy
  }
  const part = copyAt(value[key], rest, mutate)
  return Array.isArray(value) ? value.with(key, part) : { ...value, [key]: part }
}

/** Each makes a mutation through one interface. */
const WRITERS = {
  update: (page, path, mutate) => page.update((draft) => void mutate(at(draft, path))),
  set: (page, [key, ...rest], mutate) => page.set(key, (value) => copyAt(value, rest, mutate)),
  'set of all keys': (page, path, mutate) => page.set((state) => copyAt(state, path, mutate)),
  Vue: (page, [key, ...rest], mutate) => mutate(at(forVue.useShared(page, key).value, rest)),
  Svelte: (page, [key, ...rest], mutate) =>
    mutate(at(forSvelte.useShared(page, key).current, rest)),
}

const setItem = (page, key, id, update) => bindings.itemWithSetter(key, id)[1](page, update)

/** Makes a random edit in a page, and in `expected`. */
const edit = (random, page, expected, n) => {
  const oneOf = (list) => list[random(list.length)]
  if (random(3) === 0) {
    const [id, next] = [oneOf([...expected.map.keys()]), oneOf([record(n), undefined])]
    const mutate = (map) => (next ? map.set(id, { ...next }) : map.delete(id) && map)
    if (random(2)) setItem(page, 'map', id, next)
    else page.set('map', (map) => mutate(new Map(map)))
    return void mutate(expected.map)
  }
  const path = oneOf(OBJECTS).split('.')
  const key = oneOf(Object.keys(at(expected, path)))
  if (path.length === 1 && random(4) === 0) {
    setItem(page, path[0], key, (old) => ({ ...old, x: n }))
    return void (expected[path[0]][key].x = n)
  }
  const mutate = oneOf(MUTATIONS)(key, n)
  oneOf(Object.values(WRITERS))(page, path, mutate)
  mutate(at(expected, path))
}

describe('large objects and maps', () => {
  for (let seed = 1; seed <= SEEDS; seed++)
    it(`behave like plain data through every interface (seed ${seed})`, async (t) => {
      const { judge, ann, bob, open } = await openWith(t, dataOf())
      const [random, expected] = [generator(seed), dataOf()]
      for (let n = 1000; n < 1060; n++) {
        const page = [ann, bob][random(2)]
        const before = random(5) === 0 && structuredClone(expected)
        edit(random, page, expected, n)
        await settle(page, ann, bob)
        if (before) {
          await page.undo()
          await settle(page, ann, bob)
          Object.assign(expected, before)
        }
        // Reading builds the plain values, so most edits must do without.
        if (random(6) > 0) continue
        for (const it of [ann, bob]) assertShows(it.get(), expected, `edit ${n}`)
      }
      await settle(judge)
      for (const page of [ann, bob, judge, await open()]) {
        assertShows(page.get(), expected)
        assertShows(page.getState(), expected)
        assert.deepEqual(page.rejected, [])
      }
      for (const page of [ann, bob]) {
        for (const key of ['shapes', 'numbered', 'canvas'])
          assert.equal(
            JSON.stringify(forVue.useShared(page, key).value),
            JSON.stringify(expected[key]),
          )
        assert.deepEqual(bindings.idsOf('map').read(page), [...expected.map.keys()])
        assert.deepEqual(bindings.idsOf('numbered').read(page), Object.keys(expected.numbered))
      }
    })

  it('merge concurrent edits, with one order of keys', async (t) => {
    const { ann, bob } = await openWith(t, dataOf())
    const expected = dataOf()
    const [early, late] = [
      (shapes) => delete shapes.k1 && (shapes.b = record(2)),
      (shapes) => Object.assign(Object.assign(shapes, { a: record(1) }).k2, { x: -1 }),
    ]
    await concurrently(bob, ann, () => {
      WRITERS.update(ann, ['shapes'], late)
      WRITERS.Vue(bob, ['shapes'], early)
    })
    for (const mutate of [early, late]) mutate(expected.shapes)
    for (const page of [ann, bob]) assertShows(page.get(), expected)
  })

  it('keep the identity of what has not changed, and of what the app has set', async (t) => {
    const { ann, bob } = await openWith(t, dataOf())
    ann.update(({ shapes, canvas }) => void (shapes.k1.x = canvas.shapes.k1.x = -1))
    await settle(ann, bob)
    const [anns, bobs] = [ann.get(), bob.get()]
    const canvas = { ...anns.canvas, shapes: { ...anns.canvas.shapes, k2: record(-2) } }
    ann.set({ canvas })
    await settle(ann, bob)
    assert.equal(ann.get(), ann.get())
    assert.equal(ann.get().canvas, canvas)
    assert.equal(ann.get().shapes, anns.shapes)
    assert.equal(bob.get().shapes, bobs.shapes)
    assert.equal(bob.get().canvas.shapes.k1, bobs.canvas.shapes.k1)
    assert.equal(bobs.canvas.shapes.k2.x, 2, 'an old state stays as it was')

    const state = ann.get()
    ann.set({ ...state })
    assert.equal(ann.get(), state, 'setting what was read is no edit')
  })

  it('reach methods, `validate`, stores, rejections and the node as plain data', async (t) => {
    const seen = []
    const { ann, bob } = await openWith(t, dataOf(), {
      methods: {
        look() {
          seen.push(this.getState())
        },
      },
      validate: (_, state, __, next) => seen.push(state, next) > 0,
    })
    const store = createStore(() => ({ shapes: {} }))
    bob.attach('canvas', store, ['shapes'])
    const touch = (n) => (draft) => OBJECTS.forEach((it) => (at(draft, it.split('.')).k2.x = n))
    ann.update(touch(-1))
    setItem(ann, 'map', 0, record(-1))
    await ann.perform('look')
    await settle(ann, bob)
    assert.equal(store.getState().shapes.k2.x, -1)

    ann.update(touch(NaN))
    await ann.settled()
    const dropped = ann.changes[0].dropped.map(({ value }) => value)
    assert.equal(dropped.length, OBJECTS.length)
    const ofNode = [bob.node.getState(), bob.node.getProvisionalState()]
    for (const value of [...seen, ...dropped, ...ofNode, store.getState().shapes]) contentsOf(value)
  })

  it('come back as plain data from a rejected method or undo', async (t) => {
    let isRefusing = false
    const methods = { save: () => new Error('no') }
    const validate = () => !isRefusing
    const { ann } = await openWith(t, { shapes: recordsOf() }, { methods, validate })
    ann.update(({ shapes }) => void shapes.k1.x++)
    await assert.rejects(ann.perform('save', [forVue.useShared(ann, 'shapes').value]))
    await ann.settled(ann.set('shapes', {}))
    isRefusing = true
    await ann.undo()
    await ann.settled()
    const [call, undo] = structuredClone(ann.changes)
    assert.equal(Object.keys(call.args[0]).length, SIZE)
    assert.ok(JSON.stringify(undo).includes(`k${SIZE - 1}`))
    assert.equal(structuredClone(ann.status().handedBack[0].args)[0].k1.x, 2)
  })

  it('lose a key that Vue has set to `undefined`, like a small object', async (t) => {
    const { ann, bob } = await openWith(t, { shapes: recordsOf() })
    const [mine, theirs] = [ann, bob].map((page) => forVue.useShared(page, 'shapes').value)
    mine.k2.x++
    mine.k1 = undefined
    await settle(ann, bob)
    theirs.k2.x++
    await bob.settled()
    await settle(ann, bob)
    for (const shapes of [mine, theirs, ann.get().shapes]) assert.ok(!('k1' in shapes))
  })

  it('stay as they are in a recipe that only reads, whose drafts a console can print', async (t) => {
    const { ann } = await openWith(t, { canvas: { zoom: 1, shapes: recordsOf() }, list: [] })
    ann.update(({ canvas }) => void canvas.shapes.k1.x++)
    await ann.settled(ann.set('list', [ann.get().canvas]))
    const before = ann.get()
    ann.update(({ list }) => assert.match(inspect(list[0].shapes.k5), /x: 5/))
    assert.equal(ann.get(), before)
  })

  it('take no memory for keys that have come and gone', async (t) => {
    const { ann, bob } = await openWith(t, { shapes: recordsOf() })
    const expected = { shapes: recordsOf() }
    for (let round = 0; round < 20; round++) {
      const replace = ({ shapes }) => {
        for (const key of Object.keys(shapes).slice(0, 100)) delete shapes[key]
        for (let i = 0; i < 100; i++) shapes[`${round}-${i}`] = record(i)
      }
      ann.update(replace)
      replace(expected)
      await settle(ann, bob)
    }
    for (const page of [ann, bob]) {
      assertShows(page.get(), expected)
      const table = page[Symbol.for('conflux.shared')].document.state.shapes
      assert.ok(globalThis[Symbol.for('conflux.tables')].get(table).slots.keys.length < 3 * SIZE)
    }
  })
})
