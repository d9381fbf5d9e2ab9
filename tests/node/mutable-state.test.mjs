// Where mutable shared state has no native oracle: copies, other users, and store adapters.
import assert from 'node:assert/strict'
import { it } from 'node:test'
import { createPinia, defineStore } from 'pinia'
import { get, writable } from 'svelte/store'
import * as vue from 'vue'
import { initial, mutations } from '../browser/oracle/data.js'
import { attachAll, createShared, entry, openDocuments } from './documents.mjs'
import { generator } from './random-edits.mjs'
import { inDevelopment, settle, warnings } from './stores.mjs'

const { fromPinia, useShared, withFirstView } = await entry('vue')
const { fromWritables } = await entry('svelte')
const json = (value) => JSON.parse(JSON.stringify(value))
const SEEDS = Number(process.env.CONFLUX_SEEDS ?? 3)
const shapes = () => ['a', 'b'].map((id) => ({ id, at: { x: 0 } }))

it('follows random edits, moves and undos of two users, and keeps the identity of items', async (t) => {
  const warned = warnings(t)
  inDevelopment(t)
  for (let seed = 1; seed <= SEEDS; seed++) {
    const { ann, bob } = await openDocuments(t, { initial: initial() })
    const random = generator(seed)
    const users = [ann, bob].map((page, i) => {
      const state = vue.reactive(
        Object.fromEntries(Object.keys(initial()).map((key) => [key, useShared(page, key)])),
      )
      const actions = Object.values(mutations(state, {}, { random, log() {}, id: 1000 * (i + 1) }))
      const items = () => new Map([...state.todos, ...state.archive].map((it) => [it.id, it]))
      const shown = vue.computed(() => JSON.stringify(state))
      return {
        page,
        items,
        shown,
        actions: [...actions, page.undo, page.undo, page.undo, page.redo],
      }
    })
    for (let step = 0; step < 80; step++) {
      const [writer, reader] = random(2) ? users : users.toReversed()
      const held = reader.items()
      const action = writer.actions[random(writer.actions.length)]
      await action()
      await settle(ann, bob)
      const where = `seed ${seed}, step ${step}: ${action.name}`
      for (const { page, shown } of users)
        assert.equal(shown.value, JSON.stringify(page.get()), where)
      assert.deepEqual(json(ann.get()), json(bob.get()), where)
      for (const [id, item] of reader.items()) assert.ok((held.get(id) ?? item) === item, where)
    }
  }
  assert.deepEqual(
    warned.filter((it) => /mutated|watcher/.test(it)),
    [],
  )
})

for (const [name, duplicate] of Object.entries({
  pushed: (list, copy) => list.value.push(copy),
  'inserted before it': (list, copy) => list.value.unshift(copy),
  'put into a new list': (list, copy) => (list.value = [copy, ...list.value]),
})) {
  it(`after a spread copy is ${name}, editing the original changes only the original`, async (t) => {
    const { ann, bob } = await openDocuments(t, { initial: { shapes: shapes() } })
    const list = useShared(ann, 'shapes')
    const { at } = list.value[0]
    duplicate(list, { ...list.value[0], id: 'copy' })
    for (const x of [1, 2]) {
      at.x = x
      await settle(ann, bob)
      for (const all of [list.value, bob.get().shapes])
        assert.deepEqual(Object.fromEntries(all.map(({ id, at }) => [id, at.x])), {
          a: x,
          b: 0,
          copy: 0,
        })
    }
  })
}

it('rows that began as one object are independent', async (t) => {
  const { ann } = await openDocuments(t, { initial: { rows: Array(2).fill({ n: 0 }) } })
  const rows = useShared(ann, 'rows')
  await rows.value.push(...Array(2).fill({ n: 0 }))
  for (const [n, row] of [...rows.value].entries()) row.n = n
  assert.deepEqual(
    ann.get().rows,
    [0, 1, 2, 3].map((n) => ({ n })),
  )
})

it('an assignment copies, but indexOf finds the copy, and undefined restores the default', async (t) => {
  const { ann } = await openDocuments(t, { initial: { cards: shapes() } })
  const cards = useShared(ann, 'cards')
  const draft = vue.reactive({ id: 'new', text: vue.ref('one') })
  await cards.value.unshift(draft)
  draft.text = 'two'
  await settle(ann)
  assert.deepEqual(ann.get().cards[0], { id: 'new', text: 'one' })
  const searched = [draft, ann.get().cards[1], { id: 'a' }]
  assert.deepEqual(
    searched.map((it) => cards.value.indexOf(it)),
    [0, 1, -1],
  )
  cards.value = undefined
  assert.deepEqual(json(cards.value), shapes())
})

it('a removed item is the same object after an undo, and never becomes another kind of record', async (t) => {
  const warned = warnings(t)
  const { ann, bob } = await openDocuments(t, { initial: { cards: shapes(), columns: [] } })
  const cards = useShared(ann, 'cards')
  const card = cards.value.shift()
  await ann.undo()
  assert.ok(cards.value[0] === card)
  await settle(ann, bob)
  bob.set({ cards: [], columns: [{ id: 'a', name: 'A' }] })
  await settle(bob, ann)
  card.text = 'lost'
  assert.deepEqual([ann.get().columns, warned.length], [[{ id: 'a', name: 'A' }], 1])
})

// Each moves the first item of `a`, or brings it back, and returns an object that stands for it.
for (const [name, move] of Object.entries({
  'its copy is taken before it is removed': ({ a, b }, card) =>
    [b.push(card), b.at(-1), a.shift()][1],
  'a property gets it first'(state, card) {
    state.b.push((state.last = state.a.shift()))
    return card
  },
  'its old list is changed'(state) {
    const old = state.a
    state.a = [...old]
    return old.reverse()[1]
  },
  'two calls of set move it'(_, card, page) {
    const [first, ...rest] = page.get().a
    page.set('a', rest)
    page.set('b', [{ id: first.id }])
    return card
  },
  async 'its list is replaced before an undo'(state, card, page) {
    state.a = state.a.slice(1)
    await page.undo()
    return card
  },
})) {
  it(`a held item stays editable if ${name}`, async (t) => {
    const { ann } = await openDocuments(t, { initial: { a: shapes(), b: [], last: null } })
    const state = vue.reactive(
      Object.fromEntries(['a', 'b', 'last'].map((key) => [key, useShared(ann, key)])),
    )
    const held = await move(state, state.a[0], ann)
    held.text = 'edited'
    const { a, b, last } = ann.get()
    assert.deepEqual(
      [...a, ...b].filter(({ text }) => text).map(({ id }) => id),
      ['a'],
    )
    assert.deepEqual([held.text, last?.text], ['edited', undefined])
  })
}

it('a removed item does not become its namesake in another list', async (t) => {
  const warned = warnings(t)
  const list = (text) => [{ id: 1, text }]
  const { ann } = await openDocuments(t, { initial: { a: list('a'), b: list('b'), c: [] } })
  const [held] = useShared(ann, 'a').value
  ann.set({ a: [], c: list('c') })
  held.text = 'lost'
  assert.deepEqual([ann.get().c, warned.length], [list('c'), 1])
})

it('thousands of items move at once, and keep their identity', async (t) => {
  const items = Array.from({ length: 2000 }, (_, id) => ({ id }))
  const { ann } = await openDocuments(t, { initial: { items, archive: [] } })
  const [from, to] = ['items', 'archive'].map((key) => useShared(ann, key))
  const held = [...from.value]
  to.value.push(...held)
  from.value = []
  assert.ok(held.every((item, i) => item === to.value[i]))
})

it('no proxy gets into the document through a Map or Set, and a used copy is final', async (t) => {
  const merge = { byId: { kind: 'map' }, 'cards.*.tags': { kind: 'set' } }
  const { ann } = await openDocuments(t, {
    initial: { byId: new Map([[1, {}]]), cards: [] },
    merge,
  })
  const [byId, cards] = ['byId', 'cards'].map((key) => useShared(ann, key))
  const draft = { text: 'kept', tags: new Set() }
  byId.value = new Map(byId.value).set(2, {})
  ann.set('byId', new Map(byId.value).set(3, {}))
  cards.value = [draft]
  draft.text = `${cards.value.length} cards`
  await ann.settled()
  const {
    byId: { size },
    cards: [{ text }],
  } = structuredClone(ann.get())
  assert.deepEqual([size, text], [3, 'kept'])
})

it("fromPinia updates a setup store's reactive objects, and an item that moves, in place", async (t) => {
  const { ann, bob } = await openDocuments(t, { merge: { 'app.tags': { kind: 'set' } } })
  const [mine, theirs] = [ann, bob].map((page) => {
    const state = {
      form: vue.reactive({ id: null }),
      tags: vue.reactive(new Set()),
      a: vue.ref(shapes()),
      b: vue.ref([]),
    }
    attachAll(page, 'app', fromPinia(defineStore('app', () => state)(createPinia())))
    return state
  })
  const [held] = mine.a.value
  theirs.form.id = 1
  theirs.tags.add('x')
  await theirs.b.value.push(theirs.a.value.shift())
  await settle(bob, ann)
  assert.deepEqual([mine.form.id, [...mine.tags], mine.b.value[0] === held], [1, ['x'], true])
})

it('a cycle is rejected and rolled back', async (t) => {
  const { ann } = await openDocuments(t, { initial: { cards: [] } })
  const cards = useShared(ann, 'cards')
  const card = { id: 1 }
  cards.value.push(Object.assign(card, { self: card }))
  await ann.settled()
  assert.deepEqual([json(cards.value), ann.rejected.length], [[], 1])
})

it("on a server, requests do not see each other's first views, and a write changes nothing", () => {
  const board = createShared({ name: 'server', initial: { form: { user: '' } } })
  const views = ['ann', 'bob'].map((user) =>
    withFirstView(board, { index: 1, state: { form: { user } } }),
  )
  const forms = [...views, board].map((it) => useShared(it, 'form').value)
  assert.throws(() => (forms[2].user = 'eve'), { code: 'UNSUPPORTED' })
  assert.deepEqual(forms, [{ user: 'ann' }, { user: 'bob' }, { user: '' }])
})

const plan = () => ({ due: new Date(0), tags: new Set(), byId: new Map(), items: shapes() })
const ADAPTERS = {
  fromPinia(page) {
    const store = defineStore('app', { state: () => ({ plan: plan() }) })(createPinia())
    attachAll(page, 'app', fromPinia(store))
    return { read: () => store.plan, edit: (change) => change(store.plan) }
  },
  fromWritables(page) {
    const store = writable(plan())
    page.attach('app', fromWritables({ plan: store }))
    return { read: () => get(store), edit: (change) => store.update((it) => (change(it), it)) }
  },
}

for (const [name, attach] of Object.entries(ADAPTERS)) {
  it(`${name} shares mutations, dates, maps and sets, and sends nothing back`, async (t) => {
    const warned = warnings(t)
    inDevelopment(t)
    const merge = {
      'app.plan.due': { kind: 'date' },
      'app.plan.tags': { kind: 'set' },
      'app.plan.byId': { kind: 'map' },
    }
    const { ann, bob } = await openDocuments(t, { merge })
    const [mine, theirs] = [ann, bob].map(attach)
    const [expected, untouched] = [plan(), theirs.read().items[1]]
    for (const change of [
      (it) => (it.due = new Date(5)),
      (it) => it.tags.add('x'),
      (it) => it.byId.set(1, { n: 1 }),
      (it) => it.byId.get(1).n++,
      (it) => it.items[0].at.x++,
      (it) => it.items.reverse(),
    ]) {
      change(expected)
      await mine.edit(change)
      await settle(ann, bob)
      for (const { due, tags, byId, items } of [mine.read(), theirs.read(), bob.get().app.plan])
        assert.deepEqual({ due, tags: new Set(tags), byId: new Map(byId), items }, expected)
    }
    assert.ok(theirs.read().items[0] === untouched)
    assert.deepEqual([bob.status().canUndo, ann.rejected, warned], [false, [], []])
  })

  it(`${name} keeps a remote edit of a duplicated item apart from its copy`, async (t) => {
    const { ann, bob } = await openDocuments(t, {
      local: ['due', 'tags', 'byId'].map((it) => `app.plan.${it}`),
    })
    const [mine, theirs] = [ann, bob].map(attach)
    await mine.edit(({ items }) => items.push({ ...items[0], id: 'copy' }))
    await settle(ann, bob)
    await theirs.edit(({ items }) => items[0].at.x++)
    await settle(bob, ann)
    assert.deepEqual(
      mine.read().items.map(({ at }) => at.x),
      [1, 0, 0],
    )
  })
}

it('the adapters name a wrong argument', () => {
  assert.throws(() => fromPinia(defineStore('a', {})), /expects a store.*got a function/)
  assert.throws(() => fromWritables(writable([])), /expects an object of writable stores/)
})
