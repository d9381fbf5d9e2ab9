// What two users add at once is kept or handed back, and a counter can be reset.
import assert from 'node:assert/strict'
import { it } from 'node:test'
import { concurrently, openDocuments } from './documents.mjs'
import { settle } from './stores.mjs'

const counter = { kind: 'counter' }
const rules = {
  initial: { todos: [], byId: {}, scores: [7], likes: 10, text: '' },
  merge: {
    likes: counter,
    'todos.*.count': counter,
    'byId.*.count': counter,
    text: { kind: 'text' },
  },
}
const conflict = (path, value) => [['SYNC_CONFLICT', [{ path, value }]]]

/** Both users run `recipe` with their name, and Ann's change is the first. */
const both = async (t, recipe, options) => {
  const { ann, bob } = await openDocuments(t, { ...rules, ...options })
  await concurrently(ann, bob, () => {
    ann.update((draft) => void recipe(draft, 'Ann'))
    bob.update((draft) => void recipe(draft, 'Bob'))
  })
  assert.deepEqual([bob.get(), ann.rejected], [ann.get(), []])
  return { ann, bob, ...ann.get() }
}

it('the second item with one id is handed back, and only that one', async (t) => {
  const { todos, bob } = await both(t, ({ todos }, by) => todos.push({ id: 1, by }, { id: by }))
  assert.deepEqual(todos, [{ id: 1, by: 'Ann' }, { id: 'Ann' }, { id: 'Bob' }])
  assert.deepEqual(bob.rejected, conflict(['todos'], [{ id: 1, by: 'Bob' }]))
})

it('the same holds for records by id, and for a positional list of them', async (t) => {
  const { byId, bob } = await both(t, ({ byId }, by) => (byId[1] = { by }))
  assert.deepEqual(
    [byId, bob.rejected],
    [{ 1: { by: 'Ann' } }, conflict(['byId', '1'], { by: 'Bob' })],
  )
  const steps = await both(t, ({ todos }, by) => todos.push({ by }), {
    merge: { todos: { kind: 'positional' } },
  })
  assert.deepEqual(
    [steps.todos, steps.bob.rejected],
    [[{ by: 'Ann' }], conflict(['todos'], [{ by: 'Bob' }])],
  )
})

it('equal items become one, and the last position wins, without a report', async (t) => {
  const { todos, byId, bob } = await both(t, ({ todos, byId }, by) => {
    const x = by === 'Ann' ? 1 : 2
    todos.push({ id: 1, text: 'Milk' })
    Object.assign(byId, { at: { x, y: 0 }, point: [x, 0] })
  })
  assert.deepEqual(
    [todos.length, byId, bob.rejected],
    [1, { at: { x: 2, y: 0 }, point: [2, 0] }, []],
  )
})

it('the second append to a list of numbers is handed back, unless the list is `whole`', async (t) => {
  const append = ({ scores, byId }, by) =>
    [scores, (byId.first ??= [])].forEach((it) => it.push(by.charCodeAt(0)))
  const { scores, byId, bob } = await both(t, append)
  const dropped = [
    { path: ['byId', 'first'], value: [66] },
    { path: ['scores'], value: [7, 66] },
  ]
  assert.deepEqual(
    [scores, byId.first, bob.rejected],
    [[7, 65], [65], [['SYNC_CONFLICT', dropped]]],
  )
  const whole = await both(t, append, { merge: { scores: { kind: 'whole' }, 'byId.*': false } })
  assert.deepEqual([whole.scores, whole.bob.rejected], [[7, 66], []])
})

it('the clicks on an item that both create add up, and an undo takes back its own', async (t) => {
  const { ann, bob, todos, byId } = await both(t, ({ todos, byId }, by) => {
    const count = by === 'Ann' ? 5 : 1
    todos.push({ id: 'milk', count })
    byId.milk = { count }
  })
  assert.deepEqual([todos[0].count, byId.milk.count, bob.rejected], [6, 6, []])
  await bob.undo()
  await settle(ann)
  assert.deepEqual([ann.get().todos[0].count, ann.get().byId.milk.count], [5, 5])
})

it('an item that two devices import does not count twice', async (t) => {
  const offers = []
  const { judge, ann, bob } = await openDocuments(t, {
    ...rules,
    onUnshared: (it) => offers.push(it),
  })
  judge.set('todos', [{ id: 'tea' }])
  await settle(judge, ann, bob)
  for (const page of [ann, bob]) await page.load({ todos: [{ id: 'milk', count: 2 }] })
  await concurrently(ann, bob, () => offers.forEach(({ add }) => add()))
  assert.deepEqual(ann.get().todos, [{ id: 'tea' }, { id: 'milk', count: 2 }])
})

it('`undefined` resets a counter to its default, and a number stays a difference', async (t) => {
  const { ann, bob } = await openDocuments(t, rules)
  const inGesture = (options) => (page) => {
    const end = page.gesture(options)
    page.set('likes', 18)
    page.set('likes', undefined)
    end()
  }
  for (const [reset, expected] of [
    [(page) => page.set('likes', undefined), 10],
    [(page) => page.update((draft) => delete draft.likes), 10],
    [inGesture(), 10],
    [inGesture({ hold: true }), 10],
    [(page) => page.set('likes', 10), 3],
  ]) {
    ann.set('likes', 17)
    await settle(ann, bob)
    await concurrently(ann, bob, () => [ann, bob].forEach(reset))
    assert.deepEqual([ann.get().likes, bob.rejected], [expected, []])
  }
  await concurrently(ann, bob, () => [
    ann.set('likes', undefined),
    bob.set('likes', (it) => it + 1),
  ])
  assert.equal(ann.get().likes, 11)
})

/** Inserts 3,000 capital letters at random places. */
const peppered = (text, letter) => {
  for (let i = 0; i < 3000; i++) {
    const at = (i * 7919) % (text.length + 1)
    text = text.slice(0, at) + letter + text.slice(at)
  }
  return text
}

for (const [kind, start, codes] of [
  ['one long word is kept once', 'abcdefghij'.repeat(10), []],
  ['prose counts as rewritten, which is reported', 'some words '.repeat(10), ['TEXT_CONFLICT']],
])
  it(`with 3,000 insertions by each user, ${kind}`, async (t) => {
    const { ann, bob } = await openDocuments(t, rules)
    ann.set('text', start)
    await settle(ann, bob)
    await concurrently(ann, bob, () => [
      ann.set('text', peppered(start, 'A')),
      bob.set('text', peppered(start, 'B')),
    ])
    const { text } = ann.get()
    assert.deepEqual(
      [text.split('A').length, text.split('B').length, bob.rejected],
      [3001, 3001, codes],
    )
    if (codes.length === 0) assert.equal(text.replace(/[AB]/g, ''), start)
  })
