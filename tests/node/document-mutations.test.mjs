// Development reports a mutation of a document's immutable state, and freezes nothing.
import assert from 'node:assert/strict'
import { it } from 'node:test'
import { openDocuments } from './documents.mjs'
import { inDevelopment, settle, warnings } from './stores.mjs'

/** Returns the paths that are reported after `mutate`. */
const reportsOf = async (t, mutate) => {
  const warned = warnings(t)
  const { ann, bob } = await openDocuments(t, {
    initial: { cards: [], title: '', tags: new Set(), due: new Date(0) },
    merge: { tags: { kind: 'set' }, due: { kind: 'date' } },
    local: ['cards.*.isOpen'],
  })
  bob.set({ cards: [{ id: 'b', lane: 1 }, { id: 'a' }], tags: new Set(['a']), due: new Date(1) })
  await settle(bob, ann)
  mutate(ann, bob)
  await settle(ann, bob)
  return warned.map((it) => /`(.*)` was mutated/.exec(it)?.[1] ?? it)
}
const inSetter = (ann) => ann.set('cards', (cards) => (cards[0].lane++, [...cards]))

for (const [name, expected, mutate] of [
  ['an item in a setter', ['cards.0.lane'], inSetter],
  ['a list that is set again', ['cards'], (ann) => ann.set('cards', (all) => (all.pop(), all))],
  ['a list that is then copied', ['cards'], (ann) => ann.set('cards', (all) => [...all.reverse()])],
  [
    'get(), before a remote change',
    ['cards.0.lane'],
    (ann, bob) => bob.set('title', `${delete ann.get().cards[0].lane}`),
  ],
  ['a Set', ['tags'], (ann) => ann.set('tags', (tags) => tags.add('b'))],
  ['a Date', ['due'], (ann) => ann.set('due', (due) => (due.setTime(5), due))],
  ['a local property', [], (ann) => ann.set('cards', (all) => ((all[0].isOpen = true), all))],
  [
    'a new value in the handler that sets it',
    [],
    (ann, _, list = []) => [ann.set('cards', list), list.push({ id: 1 })],
  ],
]) {
  it(`mutating ${name} reports ${expected[0] ?? 'nothing'}`, async (t) => {
    inDevelopment(t)
    assert.deepEqual(await reportsOf(t, mutate), expected)
  })
}

it('other builds do not look for mutations', async (t) => {
  assert.deepEqual(await reportsOf(t, inSetter), [])
})

it("an edit after the page's own perform is not taken for a watcher's", async (t) => {
  inDevelopment(t)
  const warned = warnings(t)
  const { ann } = await openDocuments(t, { methods: { roll: () => ({ dice: Math.random() }) } })
  await ann.perform('roll')
  ann.set('hasRolled', true)
  assert.deepEqual(warned, [])
})
