// A document's state is frozen in every build, so a mutation throws instead of being lost.
import assert from 'node:assert/strict'
import { it } from 'node:test'
import { createStore as createSolidStore } from 'solid-js/store/dist/store.js'
import { proxy as svelteState } from 'svelte/internal/client'
import { reactive } from 'vue'
import { createShared, openDocuments } from './documents.mjs'
import { inDevelopment, settle, warnings } from './stores.mjs'
import { useNodeEnv } from './support.mjs'

const RULES = {
  initial: { cards: [], defaults: { list: [] } },
  merge: { tags: { kind: 'set' }, due: { kind: 'date' }, byId: { kind: 'map' } },
  local: ['cards.*.menu'],
}
const data = () => ({
  cards: Array.from({ length: 100 }, (_, id) => ({ id, done: false })),
  tags: new Set(['a']),
  due: new Date(1),
  byId: new Map([['a', { n: 1 }]]),
})

const MUTATIONS = {
  'an item': ({ cards }) => (cards[0].done = true),
  'a list': ({ cards }) => cards.push({ id: 'new' }),
  'an order': ({ cards }) => cards.reverse(),
  'a default': ({ defaults }) => defaults.list.push(1),
  'a top-level key': (state) => delete state.cards,
  'a set': ({ tags }) => tags.add('b'),
  'a date': ({ due }) => due.setFullYear(2030),
  'a map': ({ byId }) => byId.clear(),
  "a map's value": ({ byId }) => byId.get('a').n++,
}

for (const NODE_ENV of ['production', 'development'])
  it(`each mutation throws in ${NODE_ENV}, in the author's page and in others`, async (t) => {
    useNodeEnv(t, NODE_ENV)
    const { ann, bob } = await openDocuments(t, RULES)
    ann.set(data())
    await settle(ann, bob)
    for (const [name, mutate] of Object.entries(MUTATIONS))
      for (const page of [ann, bob]) {
        for (const state of [page.get(), page.getState()])
          assert.throws(() => mutate(state), TypeError, name)
        assert.throws(() => page.set(mutate), TypeError, name)
      }
    assert.deepEqual([ann.get(), bob.get()], Array(2).fill({ ...RULES.initial, ...data() }))
  })

it('what the app passes to `set` keeps its identity, and is frozen before the engine has loaded', () => {
  globalThis.document = {}
  const board = createShared({ name: 'frozen', ...RULES })
  delete globalThis.document
  const card = Object.freeze({ id: 1, tags: [], menu: { items: [] } })
  board.set('cards', [card])
  assert.equal(board.get().cards[0], card)
  for (const list of [card.tags, card.menu.items]) assert.throws(() => list.push(1), TypeError)
})

for (const [framework, create] of Object.entries({
  Vue: (value) => [reactive(value)],
  Svelte: (value) => [svelteState(value)],
  Solid: createSolidStore,
}))
  it(`${framework}'s own state is copied, and stays writable`, async (t) => {
    const { ann, bob } = await openDocuments(t, RULES)
    const [draft, setDraft] = create({ id: 1, tags: [] })
    ann.set('cards', [draft, { ...draft, id: 2 }])
    if (setDraft) setDraft('tags', 0, 'later')
    else draft.tags.push('later')
    await settle(ann, bob)
    assert.deepEqual([...draft.tags], ['later'])
    const cards = [1, 2].map((id) => ({ id, tags: [] }))
    assert.deepEqual([ann.get().cards, bob.get().cards], [cards, cards])
  })

it("an edit after the page's own perform is not taken for a watcher's", async (t) => {
  inDevelopment(t)
  const warned = warnings(t)
  const { ann } = await openDocuments(t, { methods: { roll: () => ({ dice: Math.random() }) } })
  await ann.perform('roll')
  ann.set('hasRolled', true)
  assert.deepEqual(warned, [])
})
