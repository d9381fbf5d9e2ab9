// The recipes of docs/stores.md for existing stores, and Vue's mutable refs.
import assert from 'node:assert/strict'
import { it } from 'node:test'
import * as jotai from 'jotai'
import { createPinia, defineStore, setActivePinia } from 'pinia'
import * as vue from 'vue'
import { create } from 'zustand'
import { createJSONStorage, persist } from 'zustand/middleware'
import { attachAll, concurrently, entry, idsOf, openDocuments } from './documents.mjs'
import { settle, warnings } from './stores.mjs'
import { snippets } from './support.mjs'

const recipes = await snippets('docs/stores.md')
const { fromAtoms } = await entry('react')
const { fromPinia, useShared } = await entry('vue')

/** Runs the recipe that has this text with these imports, and returns its export. */
const run = (text, imports) => {
  const { code } = recipes.find(({ code }) => code.includes(text))
  const [, exported] = /^export \w+ (\w+)/m.exec(code)
  const body = code.replace(/^import (.*) from .*/gm, 'const $1 = imports').replace(/^export /m, '')
  return new Function('imports', `${body}\nreturn ${exported}`)(imports)
}

it('several Zustand stores share one node and one undo history', async (t) => {
  const room = await openDocuments(t, { merge: { 'pattern.steps': { kind: 'positional' } } })
  const [ann, bob] = [{}, { pan: 0 }].map((newer) => {
    const stores = []
    const song = run('useMixer', {
      createShared: room.create,
      create: (creator) =>
        (stores[stores.length] = create((set) => ({
          ...creator(set),
          ...(stores.length === 0 && newer),
        }))),
    })
    if ('pan' in newer) song.attach('mixer', stores[0], ['volume', 'pan'])
    return Object.assign(song, { useMixer: stores[0], usePattern: stores[1] })
  })
  await Promise.all([ann.ready(), bob.ready()])
  await concurrently(bob, ann, () => {
    bob.usePattern.setState({ steps: [0, 0, 1] })
    bob.useMixer.setState({ pan: 3 })
    ann.usePattern.setState({ steps: [1, 0, 0], playhead: 2 })
    ann.useMixer.getState().mute()
  })
  const shown = () => [
    bob.usePattern.getState(),
    bob.useMixer.getState().volume,
    bob.get().mixer.pan,
  ]
  assert.deepEqual(shown(), [{ steps: [1, 0, 1], playhead: 0 }, 0, 3])
  await ann.undo()
  await settle(ann, bob)
  assert.deepEqual(shown(), [{ steps: [0, 0, 1], playhead: 0 }, 5, 3])

  await bob.close()
  await settle(ann)
  assert.deepEqual(bob.usePattern.getState().steps, [0, 0, 0])
  assert.deepEqual(ann.usePattern.getState().steps, [0, 0, 1])
})

it('a store that attaches late gets the data, and replaces one of the same name', async (t) => {
  const { ann, bob } = await openDocuments(t)
  const [old, reloaded, other] = [1, 2, 3].map(() => create(() => ({ volume: 5 })))
  attachAll(ann, 'mixer', old)
  old.setState({ volume: 6 })
  attachAll(ann, 'mixer', reloaded)
  old.setState({ volume: 7 })
  await settle(ann, bob)
  attachAll(bob, 'mixer', other)
  assert.deepEqual([reloaded.getState(), other.getState()], [{ volume: 6 }, { volume: 6 }])
})

it('attach refuses a store whose saved data it would overwrite', async (t) => {
  const { ann } = await openDocuments(t)
  const storage = createJSONStorage(() => ({ getItem: () => null, setItem() {} }))
  const partialize = ({ theme }) => ({ theme })
  const store = create(
    persist(() => ({ theme: '', notes: [] }), { name: 's', storage, partialize }),
  )
  assert.throws(() => attachAll(ann, 's', store), /persists `theme`/)
  assert.throws(() => ann.attach('s', store, ['note']), /some of theme, notes/)
  ann.attach('s', store, ['notes'])
})

it('Jotai atoms merge and undo', async (t) => {
  const { ann, bob } = await openDocuments(t)
  const atoms = { items: jotai.atom([]), filter: jotai.atom('all') }
  const [mine, theirs] = [ann, bob].map((page) => {
    const store = jotai.createStore()
    page.attach('todos', fromAtoms(atoms, store))
    return store
  })
  await concurrently(ann, bob, () => {
    mine.set(atoms.items, [{ id: 'a' }])
    mine.set(atoms.filter, 'done')
    theirs.set(atoms.items, [{ id: 'b' }])
  })
  const shown = () => [theirs.get(atoms.items), theirs.get(atoms.filter)]
  assert.deepEqual(shown(), [[{ id: 'a' }, { id: 'b' }], 'done'])
  await ann.undo()
  await settle(ann, bob)
  assert.deepEqual(shown(), [[{ id: 'b' }], 'all'])
})

it("the guide's Pinia store is shared", async (t) => {
  const { ann, bob } = await openDocuments(t)
  setActivePinia(createPinia())
  const useTodos = run('fromPinia', { createShared: () => ann, defineStore, fromPinia })
  await useTodos().cards.push({ id: 1 })
  await settle(ann, bob)
  assert.deepEqual(bob.get().todos, { cards: [{ id: 1 }] })
})

const cards = () => [{ id: 'a', text: '', tags: [] }, { id: 'b' }]
const MUTABLE = {
  Pinia(page) {
    const store = defineStore('todos', { state: () => ({ cards: cards() }) })(createPinia())
    attachAll(page, 'todos', fromPinia(store))
    return vue.toRef(store, 'cards')
  },
  "Vue's useShared": (page) => useShared(page, 'cards'),
}
const json = (value) => JSON.parse(JSON.stringify(value))

for (const [name, open] of Object.entries(MUTABLE)) {
  it(`${name}: an item that a component holds follows remote changes, and stays editable`, async (t) => {
    const { ann, bob } = await openDocuments(t, { initial: { cards: cards() } })
    const [mine, theirs] = [ann, bob].map(open)
    const held = vue.ref(mine.value[0])
    const text = vue.computed(() => held.value.text)
    assert.equal(text.value, '')
    await concurrently(bob, ann, async () => {
      theirs.value[0].text = 'from Bob'
      theirs.value.unshift({ id: 'c' })
      mine.value = mine.value.filter(({ id }) => id !== 'b')
    })
    assert.equal(text.value, 'from Bob')
    await held.value.tags.push('urgent')
    await settle(ann, bob)
    const expected = [{ id: 'c' }, { id: 'a', text: 'from Bob', tags: ['urgent'] }]
    assert.deepEqual(json(theirs.value), expected)

    held.value.text = 'undone in the same handler'
    await ann.undo()
    await settle(ann, bob)
    assert.deepEqual(json([mine.value, theirs.value]), [expected, expected])
    assert.deepEqual([ann.rejected, bob.rejected], [[], []])
  })
}

it('a mutable ref behaves like a ref of Vue', async (t) => {
  const data = () => ({ todo: [{ n: 3 }, { n: 1 }, { n: 2 }], done: [], byName: { a: 1 } })
  const { ann, bob } = await openDocuments(t, { initial: { data: data() } })
  const [shared, native] = [useShared(ann, 'data'), vue.ref(data())]
  for (const step of [
    ({ todo }) => todo.sort((a, b) => a.n - b.n),
    ({ todo }) => ([todo[0], todo[2]] = [todo[2], todo[0]]),
    ({ todo }) => [todo.indexOf(todo[1]), todo.includes(todo[2]), Object.keys(todo)],
    ({ todo, done }) => done.push(...todo.splice(1, 1)) && done[0].n++,
    ({ todo, done }, item = todo.pop()) => [(item.n = 9), done.push(item), item.n++],
    ({ done }) => done.forEach((item) => (item.isSeen = true)),
    ({ todo, done }) => [...todo].concat(done.reverse()),
    ({ byName }) => [delete byName.a, Object.assign(byName, { b: 2 }), 'a' in byName],
    (all) => (all.done = all.done.map((item) => ({ ...item, n: 0 }))),
    ({ todo }) => (todo.length = 0),
  ]) {
    assert.deepEqual(json([step(shared.value)]), json([step(native.value)]), `${step}`)
    await settle(ann, bob)
    assert.deepEqual(bob.get().data, json(native.value), `${step}`)
  }
})

it('set takes views, and a held item follows a remote move to another list', async (t) => {
  const initial = { cards: cards(), columns: [cards(), []] }
  const { ann, bob } = await openDocuments(t, { initial })
  ann.set('cards', useShared(ann, 'cards').value.slice(1))
  const [[held]] = useShared(ann, 'columns').value
  bob.set('columns', ([[a, b]]) => [[b], [{ ...a, text: 'moved' }]])
  await settle(ann, bob)
  held.text += '!'
  await settle(ann, bob)
  assert.deepEqual([idsOf(bob), bob.get().columns[1][0].text], [['b'], 'moved!'])
})

it('two mutable refs behave like two refs of Vue', async (t) => {
  const initial = { a: [{ id: 1 }, { id: 2 }], b: [{ id: 3 }] }
  const { ann, bob } = await openDocuments(t, { initial })
  const shared = ['a', 'b'].map((key) => useShared(ann, key))
  const native = Object.values(structuredClone(initial)).map(vue.ref)
  for (const step of [
    (a, b) => ([a.value, b.value] = [b.value, a.value]),
    (a, b, card = b.value.pop()) => [a.value.push(card), (card.isDone = true)],
    (a, b, old = a.value) => [(a.value = []), b.value.push(...old)],
    (a, _, card = { id: 4 }) => [a.value.push(card), (card.text = 'late')],
    (a) => ['x', 'y'].map((tag) => (a.value[0].tags ??= []).push(tag)),
    (a) => (a.value[0].likes ??= []).push('Ann'),
  ]) {
    for (const refs of [shared, native]) await step(...refs)
    await settle(ann, bob)
    assert.deepEqual([bob.get().a, bob.get().b], json(native.map(vue.unref)), `${step}`)
  }
  const before = ann.get()
  shared[0].value.sort()
  assert.equal(ann.get(), before, 'a watcher that sorts would loop')

  shared[0].value.push({ ...shared[0].value[0], id: 5 })
  shared[0].value[1].tags.pop()
  assert.deepEqual(
    ann.get().a.map(({ tags }) => tags),
    [['x', 'y'], ['x']],
    'as in other pages',
  )

  const form = vue.reactive({ text: '' })
  for (form.text of ['one', 'two']) await ann.set('form', form)
  await settle(ann, bob)
  assert.equal(bob.get().form.text, 'two')
})

it('a held item never writes to another one, and warns while it is gone', async (t) => {
  const warned = warnings(t)
  const initial = { rows: [{ n: 1 }, { n: 2 }], cards: [{ key: 'a' }, { key: 'b' }] }
  const { ann, bob } = await openDocuments(t, { initial, merge: { cards: 'key' } })
  const [[row], [card]] = ['rows', 'cards'].map((key) => useShared(ann, key).value)
  const replaced = { rows: [{ n: 2 }, { n: 3 }], cards: [{ key: 'b' }, { key: 'c' }] }
  bob.set(replaced)
  await settle(bob, ann)
  row.text = card.text = 'lost'
  assert.deepEqual([ann.get(), warned.length], [replaced, 2])
  await bob.undo()
  await settle(bob, ann)
  card.text = 'back'
  assert.deepEqual(ann.get().cards, [{ key: 'a', text: 'back' }, { key: 'b' }])
})

it("Pinia: a duplicated item does not revert another user's edit of the original", async (t) => {
  const { ann, bob } = await openDocuments(t)
  const [mine, theirs] = [ann, bob].map(MUTABLE.Pinia)
  await mine.value.push({ ...mine.value[0], id: 'copy' })
  await settle(ann, bob)
  await theirs.value[0].tags.push('x')
  await settle(bob, ann)
  assert.deepEqual(json([mine.value[0].tags, mine.value[2].tags]), [['x'], []])
})

it('a store that moves to another document takes no data with it, in either direction', async (t) => {
  const pages = [(await openDocuments(t)).ann, (await openDocuments(t)).ann]
  const store = defineStore('notes', { state: () => ({ notes: [] }) })(createPinia())
  const [detachFirst] = pages.map((page, i) => {
    const detach = attachAll(page, 'notes', fromPinia(store))
    store.notes.push(`note ${i}`)
    return detach
  })
  await detachFirst()
  assert.deepEqual(
    pages.map((page) => page.get().notes.notes),
    [['note 0'], ['note 1']],
  )
})

it('a mutable ref stores only its own key, also if the defaults change meanwhile', async (t) => {
  const { ann, create } = await openDocuments(t, {
    initial: { cards: [], title: '', color: 'red' },
  })
  const page = create()
  useShared(page, 'cards').value.push({ id: 1 })
  useShared(page, 'title').value = 'Plan'
  await create({ ...page.options, initial: { color: 'blue' } }).ready()
  await settle(page, ann)
  assert.deepEqual(ann.node.getState().doc, { cards: [{ id: 1 }], title: 'Plan' })
})
