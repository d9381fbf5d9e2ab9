// A first view beside the other state of a page: attached stores, local keys and other documents.
import assert from 'node:assert/strict'
import { it } from 'node:test'
import { createPinia, defineStore } from 'pinia'
import { createStore } from 'zustand/vanilla'
import { attachAll, entry, openDocuments } from './documents.mjs'
import { settle } from './stores.mjs'

const { fromPinia, useShared, withFirstView } = await entry('vue')

/** Only a page adopts a view while it renders. */
const render = (page, first) => {
  globalThis.document = {}
  try {
    return withFirstView(page, first)
  } finally {
    delete globalThis.document
  }
}

/** The room has `state`, and `page` has only just been created. */
const setUp = async (t, options, state) => {
  const { ann, create } = await openDocuments(t, options)
  ann.set(state)
  await ann.settled()
  const page = create()
  const connect = async () => {
    await page.ready()
    await page.settled()
    await settle(page, ann)
  }
  return { ann, page, connect, first: { state, index: ann.node.status().lastApplied } }
}

it('a loop of mutations on a first view is merged with newer changes', async (t) => {
  const todos = Array.from({ length: 50 }, (_, id) => ({ id, done: false }))
  const { ann, page, first, connect } = await setUp(t, { initial: { todos: [] } }, { todos })
  ann.set('todos', todos.slice(1))
  for (const todo of useShared(render(page, first), 'todos').value) todo.done = true
  await connect()
  assert.deepEqual(
    ann.get().todos,
    todos.slice(1).map(({ id }) => ({ id, done: true })),
  )
})

/** Each attaches a store, and returns a function that adds an item to it. */
const STORES = {
  Zustand(page) {
    const store = createStore(() => ({ items: [] }))
    attachAll(page, 'todos', store)
    return (item) => store.setState(({ items }) => ({ items: [...items, item] }))
  },
  Pinia(page) {
    const store = defineStore('todos', { state: () => ({ items: [] }) })(createPinia())
    attachAll(page, 'todos', fromPinia(store))
    return (item) => store.items.push(item)
  },
}

for (const [name, attach] of Object.entries(STORES))
  for (const when of ['now', 'earlier'])
    it(`an edit while the page mounts keeps all items: ${name}, attached ${when}`, async (t) => {
      const { ann, page, first, connect } = await setUp(
        t,
        {},
        { todos: { items: [{ id: 'old' }] } },
      )
      const add = attach(page)
      if (when === 'earlier') await Promise.resolve()
      render(page, first)
      add({ id: 'new' })
      await connect()
      const ids = ann.get().todos.items.map(({ id }) => id)
      assert.deepEqual([ids.sort(), page.rejected], [['new', 'old'], []])
    })

const OPTIONS = { initial: { cards: [], tags: [], tab: 1 }, local: ['tab'] }

it("a handler's edit of the document stays when it also edits through the view", async (t) => {
  const { page, first, connect } = await setUp(t, OPTIONS, { cards: [{ id: 1 }], tags: ['a'] })
  const view = render(page, first)
  page.set({ tab: 2, tags: ['a', 'b'] })
  view.set('cards', [])
  await Promise.resolve()
  const expected = { cards: [], tags: ['a', 'b'], tab: 2 }
  assert.deepEqual(view.get(), expected)
  await connect()
  assert.deepEqual(page.get(), expected)
})

it('a view keeps a local key that the page has set already', async (t) => {
  const options = { ...OPTIONS, local: { tab: 1 } }
  const { page, first, connect } = await setUp(t, options, { cards: [{ id: 1 }] })
  page.set('tab', 2)
  render(page, { ...first, state: { ...first.state, tab: 1 } })
  await connect()
  assert.equal(page.get().tab, 2)
})

it("after a route change, a room's own view replaces that of the previous room", async (t) => {
  const previous = await setUp(t, OPTIONS, { cards: [{ id: 'previous' }] })
  const old = { ...previous.first, index: 100 }
  render(previous.page, old)
  const { page, first } = await setUp(t, OPTIONS, { cards: [{ id: 'next' }] })
  render(page, old)
  assert.deepEqual(render(page, first).get().cards, [{ id: 'next' }])
})
