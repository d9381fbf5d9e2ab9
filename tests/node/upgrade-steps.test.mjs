// Following a step in CHANGELOG.md works. These are the steps of 0.6.0 that no other test follows.
import assert from 'node:assert/strict'
import { describe, it } from 'node:test'
import { createPinia, defineStore } from 'pinia'
import { createStore } from 'zustand/vanilla'
import { concurrently, entry, openDocuments } from './documents.mjs'
import { settle } from './stores.mjs'

const { fromPinia, withFirstView } = await entry('vue')
const collection = await entry('collection')

/** Stores `state` with version 1, and opens it for two users with version 2 and `options`. */
const upgrade = async (t, initial, state, options) => {
  const { judge, ann, bob, open } = await openDocuments(t, { initial })
  judge.set(state)
  await settle(judge)
  await Promise.all([ann.close(), bob.close()])
  const next = { version: 2, ...options }
  return { ann: await open(next), bob: await open(next), open }
}

describe('if two users edit a few items of one list of numbers at once', () => {
  for (const [kind, result, list] of [
    ['whole', 'lets the last writer win', [1, 8, 3]],
    ['positional', 'merges by index', [9, 8, 3]],
  ])
    it(`the kind \`${kind}\` with a higher \`version\` ${result}`, async (t) => {
      const merge = { list: { kind } }
      const { ann, bob } = await upgrade(t, { list: [] }, { list: [1, 2, 3] }, { merge })
      await concurrently(ann, bob, () => {
        ann.set('list', (list) => list.with(0, 9))
        bob.set('list', (list) => list.with(1, 8))
      })
      assert.deepEqual([ann.get(), bob.get(), bob.rejected], [{ list }, { list }, []])
    })
})

it('if two users can create the same id, the kind `whole` lets the last writer win', async (t) => {
  const merge = { 'cards.*': { kind: 'whole' } }
  const { ann, bob } = await openDocuments(t, { initial: { cards: {} }, merge })
  ann.set('cards', { other: { by: 'ann' } })
  await settle(ann, bob)
  await concurrently(ann, bob, () => {
    ann.set('cards', (cards) => ({ ...cards, a: { by: 'ann' } }))
    bob.set('cards', (cards) => ({ ...cards, a: { by: 'bob' } }))
  })
  assert.deepEqual(
    [ann.get().cards, bob.rejected],
    [{ other: { by: 'ann' }, a: { by: 'bob' } }, []],
  )
})

it("if you mutate a document's state, a copy can be mutated and set", async (t) => {
  const initial = { list: [2, 1], due: new Date(0), map: new Map([['a', 1]]), box: { size: [1] } }
  const merge = { due: { kind: 'date' }, map: { kind: 'map' } }
  const { ann, bob } = await openDocuments(t, { initial, merge })
  const state = ann.get()
  const [due, map, box] = [new Date(state.due), new Map(state.map), structuredClone(state.box)]
  due.setTime(5)
  map.set('b', 2)
  box.size.push(2)
  ann.set({ list: state.list.toSorted(), due, map, box })
  await settle(ann, bob)
  assert.deepEqual(bob.get(), {
    list: [1, 2],
    due: new Date(5),
    map: new Map(Object.entries({ a: 1, b: 2 })),
    box: { size: [1, 2] },
  })
})

it('if items move between lists, a property that both name in `local` is kept', async (t) => {
  const local = { 'todo.*.selected': false, 'done.*.selected': false }
  const { ann, bob } = await openDocuments(t, { initial: { todo: [], done: [] }, local })
  ann.set('todo', [{ id: 1, selected: false }])
  await settle(ann, bob)
  bob.set('todo', [{ id: 1, selected: true }])
  ann.set({ todo: [], done: ann.get().todo })
  await settle(ann, bob)
  assert.deepEqual(bob.get(), { todo: [], done: [{ id: 1, selected: true }] })
  assert.deepEqual(ann.get().done, [{ id: 1, selected: false }])
})

it('if you call `attach` without keys, only the defaults in `initial` are shared', async (t) => {
  const { ann, bob } = await openDocuments(t, { initial: { app: { items: [] } } })
  const store = createStore(() => ({ items: [], token: null }))
  ann.attach('app', store)
  store.setState({ items: ['a'], token: 'secret' })
  await ann.settled()
  await settle(bob)
  assert.deepEqual(bob.get(), { app: { items: ['a'] } })
})

it("if you clear shared data with Pinia's `$reset()`, new empty values clear it", async (t) => {
  const state = () => ({ items: [], title: '' })
  const { ann, bob } = await openDocuments(t, { initial: { app: state() } })
  const store = defineStore('app', { state })(createPinia())
  ann.attach('app', fromPinia(store))
  for (const values of [{ items: ['a'], title: 'Plan' }, state(), { items: ['b'], title: '' }]) {
    store.$patch(structuredClone(values))
    await ann.settled()
    await settle(bob)
    assert.deepEqual([bob.get().app, ann.rejected], [values, []])
  }
})

it('if you rely on the size limit of 1 MiB, `maxActionBytes` restores it', async (t) => {
  const { ann } = await openDocuments(t, { initial: { text: '' }, maxActionBytes: 2 ** 20 })
  for (const text of ['a'.repeat(700_000), 'b'.repeat(1_100_000)]) {
    ann.set('text', text)
    await ann.settled()
  }
  assert.deepEqual([ann.getState().text.length, ann.rejected], [700_000, ['TOO_LARGE']])
})

it('if your `validate` accepts by returning nothing, `?? true` keeps its verdicts', async (t) => {
  const check = (_change, _state, _performer, next) => (next.title ? undefined : 'No title')
  const validate = (...args) => check(...args) ?? true
  const { ann } = await openDocuments(t, { initial: { title: '' }, validate })
  for (const title of ['Plan', '']) {
    ann.set('title', title)
    await ann.settled()
  }
  assert.deepEqual([ann.getState().title, ann.messages], ['Plan', ['No title']])
})

it("if a user's method may do what `validate` forbids, `change.method` exempts it", async (t) => {
  const methods = { restore: () => ({ title: 'Restored' }), rename: () => ({ title: 'Renamed' }) }
  const validate = (change) => {
    if (change.method === 'restore') return true
    return 'Locked'
  }
  const { ann } = await openDocuments(t, { initial: { title: '' }, methods, validate })
  await ann.perform('restore')
  await assert.rejects(ann.perform('rename'), { message: 'Locked' })
  ann.set('title', 'Edited')
  await ann.settled()
  assert.deepEqual([ann.getState().title, ann.messages], ['Restored', ['Locked', 'Locked']])
})

describe('if a document has a collection', () => {
  const shapes = collection.set(collection.empty, 'a', { x: 1 })

  it('`migrate` converts it to data that can be edited', async (t) => {
    const initial = { title: '', shapes: {} }
    // Only a migration can still store one.
    const store = { migrate: (old) => ({ ...old, shapes }) }
    const { open } = await upgrade(t, initial, { title: 'Plan' }, store)
    const migrate = (old) => ({
      ...old,
      shapes: Object.fromEntries(collection.entries(old.shapes)),
    })
    const ann = await open({ version: 3, migrate })
    ann.set('shapes', (shapes) => ({ ...shapes, b: { x: 2 } }))
    await ann.settled()
    assert.deepEqual([ann.getState().shapes, ann.rejected], [{ a: { x: 1 }, b: { x: 2 } }, []])
  })

  it('the kind `whole` admits data of your own with only `values` and `keys`', async (t) => {
    const chart = { keys: ['a'], values: { a: 1 } }
    const rules = { initial: { chart: null }, merge: { chart: { kind: 'whole' } } }
    const { ann, bob } = await openDocuments(t, rules)
    ann.set('chart', chart)
    await settle(ann, bob)
    assert.deepEqual([bob.get(), ann.rejected], [{ chart }, []])
  })
})

it('if a handler sets a key twice, a function through `withFirstView` builds on it', async (t) => {
  const { ann, create } = await openDocuments(t, { initial: { tags: [] } })
  ann.set('tags', ['saved'])
  await ann.settled()
  const page = create()
  // Only a page adopts a view.
  globalThis.document = {}
  t.after(() => delete globalThis.document)
  const view = withFirstView(page, { state: ann.get(), index: ann.node.status().lastApplied })
  delete globalThis.document
  page.set('tags', (tags) => [...tags, 'first'])
  view.set('tags', (tags) => [...tags, 'second'])
  await page.ready()
  await page.settled()
  await settle(ann)
  assert.deepEqual(ann.get().tags, ['saved', 'first', 'second'])
})

it('if your documents nest lists without ids very deeply, ids make a change fit', async (t) => {
  const rows = Array.from({ length: 6000 }, (_, id) => ({ id, text: `the text of row ${id}` }))
  const grow = (list) =>
    list[0].children ? [{ ...list[0], children: grow(list[0].children) }] : [...list, { id: 'new' }]
  const methods = {
    grow() {
      return { tree: grow(this.getState().tree) }
    },
  }
  const growWith = async (fieldsOf) => {
    let tree = rows
    for (let depth = 0; depth < 200; depth++) tree = [{ ...fieldsOf(depth), children: tree }]
    const { ann } = await openDocuments(t, { initial: { tree: [] }, methods })
    ann.set('tree', tree)
    await ann.settled()
    await ann.perform('grow')
    return JSON.stringify(ann.getState().tree)
  }
  await assert.rejects(
    growWith(() => ({})),
    { code: 'TOO_LARGE', message: /too much work/ },
  )
  assert.match(await growWith((depth) => ({ id: `level ${depth}` })), /"id":"new"/)
})
