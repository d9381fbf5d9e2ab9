// An app adds a `text` or `counter` rule, and keeps its `version`.
import assert from 'node:assert/strict'
import { it } from 'node:test'
import { concurrently, openDocuments } from './documents.mjs'
import { disk, edit, members, openStore, settle, warnings } from './stores.mjs'
import { imported as conflux } from './support.mjs'

const initial = { cards: [], likes: 0 }
const merge = { likes: { kind: 'counter' }, 'cards.**.text': { kind: 'text' } }

it('the data opens, the rules work at once, and a page without them is outdated', async (t) => {
  const warned = warnings(t)
  const { judge, ann: old, open } = await openDocuments(t, { initial })
  old.set({ cards: [{ id: 'a', text: 'Milk' }], likes: 1 })
  await old.settled()
  const [ann, bob] = [await open({ merge }), await open({ merge })]
  await settle(old)
  assert.deepEqual([ann.get(), old.status().outdated], [old.get(), false])
  assert.deepEqual(warned, [])

  const editAs = (page, text) =>
    page.set(({ likes }) => ({ cards: [{ id: 'a', text }], likes: likes + 1 }))
  await concurrently(ann, bob, () => [editAs(ann, 'Buy Milk'), editAs(bob, 'Milk today')])
  await settle(old, judge)
  const state = { cards: [{ id: 'a', text: 'Buy Milk today' }], likes: 3 }
  assert.deepEqual([ann.get(), old.get(), bob.rejected], [state, state, []])
  const late = await open()
  assert.deepEqual(
    [old, late, ann].map((page) => page.status().outdated),
    [true, true, false],
  )

  old.set('likes', 9)
  await old.settled()
  assert.deepEqual(old.rejected, [['OUTDATED', [{ path: ['likes'], value: 9 }]]])
  assert.match(old.messages[0], /a rule for `likes`.*To remove a rule, raise `version`/)
  await bob.undo()
  assert.deepEqual(bob.get(), { cards: [{ id: 'a', text: 'Buy Milk' }], likes: 2 })
  const next = await open({ version: 2 })
  assert.deepEqual([next.get(), next.status().outdated], [bob.get(), false])
})

it('a method stores them too', async (t) => {
  const methods = { like: () => ({ likes: 1 }) }
  const { judge, ann, bob, open } = await openDocuments(t, { initial, methods })
  await Promise.all([judge, ann].map((page) => page.close()))
  const added = await open({ merge })
  await bob.close()
  await added.perform('like')
  assert.equal((await open()).status().outdated, true)
})

it('a store opens its stored data with them, but not with another kind', async (t) => {
  warnings(t)
  const options = { ...members(1)[0], storage: disk() }
  const visit = async (merge) => {
    const store = openStore(t, 'redux', initial, { ...options, merge })
    try {
      await store.node.ready
      edit(store, (state) => state.likes++)
      await settle(store)
      return [store.get().likes, store.rejected]
    } finally {
      await store.disconnect()
    }
  }
  for (const [i, rules] of [{}, merge, merge].entries())
    assert.deepEqual(await visit(rules), [i + 1, []])
  await assert.rejects(
    visit({ ...merge, likes: { kind: 'whole' } }),
    /changed at `likes`: raise `version`/,
  )
})

it('a rule that 0.5.0 has stored with `**` as a plain key is added again, and then merges', async (t) => {
  const { ann, open } = await openDocuments(t, { initial, merge })
  ann.set('cards', [{ id: 'a', text: 'Milk' }])
  await ann.settled()
  const stored = JSON.stringify(ann.node.getState()).replace('cards..text', 'cards.**.text')
  assert.match(stored, /"doc\.cards\.\*\*\.text"/)
  const room = 'of-0.5.0'
  const reduce = (state = JSON.parse(stored)) => state
  const founder = conflux({ channel: { name: 'memory', room }, methods: {}, reduce })
  t.after(() => founder.close())
  await founder.ready
  const pages = [await open({ room }), await open({ room })]
  await founder.close()
  const write = (page, text) => page.set('cards', [{ id: 'a', text }])
  await concurrently(...pages, () => [write(pages[0], 'Buy Milk'), write(pages[1], 'Milk today')])
  assert.deepEqual(pages[0].get().cards, [{ id: 'a', text: 'Buy Milk today' }])
})
