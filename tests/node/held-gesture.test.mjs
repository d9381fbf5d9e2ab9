// A document's `gesture({ hold: true })`. tests/browser/drag-and-drop.test.mjs has the real libraries.
import assert from 'node:assert/strict'
import { it } from 'node:test'
import { create as createStore } from 'zustand'
import { add, attachAll, idsOf, openDocuments } from './documents.mjs'
import { settle, warnings } from './stores.mjs'

const initial = { cards: [...'abc'].map((id) => ({ id })), done: [], title: '' }
const open = (t, options) => openDocuments(t, { initial, ...options })
const hold = (page) => page.gesture({ hold: true })
const moveToDone = (page, index) =>
  page.set(({ cards, done }) => ({
    cards: cards.toSpliced(index, 1),
    done: [...done, cards[index]],
  }))

it('neither sends nor shows changes, and then merges one change, which is one undo step', async (t) => {
  const { ann, bob } = await open(t)
  const end = hold(ann)
  add(ann, 'placeholder')
  bob.set('cards', ([, b, c]) => [{ ...b, text: 'Bob' }, c])
  await settle(bob, ann)
  assert.deepEqual(
    [idsOf(ann), idsOf(bob)],
    [
      ['a', 'b', 'c', 'placeholder'],
      ['b', 'c'],
    ],
  )
  assert.equal(ann.status().pending, 1)

  const commits = []
  bob.node.on('commit', ({ action }) => action && commits.push(action))
  await ann.set('cards', (cards) => cards.slice(0, -1))
  await moveToDone(ann, 1)
  end()
  const expected = { cards: [{ id: 'c' }], done: [{ id: 'b', text: 'Bob' }], title: '' }
  assert.deepEqual(ann.get(), expected)
  await settle(ann, bob)
  assert.deepEqual([bob.get(), commits.length, ann.rejected], [expected, 1, []])
  await ann.undo()
  assert.deepEqual([idsOf(ann), ann.status().canUndo], [['b', 'c'], false])
})

it('merges items without ids, and counters', async (t) => {
  const rows = [{ text: 'a' }, { text: 'b' }, { text: 'c' }]
  const { ann, bob } = await open(t, { initial: { rows, n: 0 }, merge: { n: { kind: 'counter' } } })
  const end = hold(ann)
  await bob.set('rows', ([a, b]) => [a, b, { text: 'new' }])
  bob.set(({ rows, n }) => ({ rows: rows.slice(1), n: n + 1 }))
  await settle(bob, ann)
  ann.set(({ rows: [a, b, c], n }) => ({ rows: [c, a, b], n: n + 1 }))
  end()
  await settle(ann, bob)
  assert.deepEqual(bob.get(), { rows: [{ text: 'new' }, { text: 'b' }], n: 2 })
})

it('cancel discards its edits, also in attached stores, and keeps earlier ones', async (t) => {
  const { ann, bob } = await open(t)
  const store = createStore(() => ({ x: 0 }))
  attachAll(ann, 'store', store)
  add(ann, 'd')
  const end = hold(ann)
  moveToDone(ann, 0)
  store.setState({ x: 1 })
  bob.set('title', 'Bob')
  await settle(bob, ann)
  end.cancel()
  end()
  assert.deepEqual([idsOf(ann), ann.get().title, store.getState()], [[...'abcd'], 'Bob', { x: 0 }])
  await settle(ann, bob)
  assert.deepEqual([idsOf(bob), ann.rejected], [[...'abcd'], []])
})

it('a second call joins it, and an old end does not end the next one', async (t) => {
  const { ann, bob } = await open(t)
  const end = hold(ann)
  assert.equal(hold(ann), end)
  end()
  hold(ann)
  add(ann, 'placeholder')
  end()
  await settle(ann, bob)
  assert.deepEqual(idsOf(bob), [...'abc'])
})

it('meanwhile, a perform runs without its edits, and undo does nothing', async (t) => {
  const methods = {
    count() {
      return { title: `${this.getProvisionalState().cards.length} cards` }
    },
  }
  const { ann, bob } = await open(t, { methods })
  add(ann, 'd')
  const end = hold(ann)
  moveToDone(ann, 0)
  await ann.undo()
  await ann.perform('count')
  await settle(ann, bob)
  assert.deepEqual([bob.get().title, ann.get().title, ann.status().canUndo], ['4 cards', '', false])
  end()
  assert.deepEqual(
    [ann.get().title, idsOf(ann), ann.status().canUndo],
    ['4 cards', [...'bcd'], true],
  )
})

it('an earlier change that is rejected meanwhile is rolled back at the end', async (t) => {
  const { ann } = await open(t, { validate: (_, __, ___, next) => next?.title !== 'bad' })
  ann.set('title', 'bad')
  const end = hold(ann)
  moveToDone(ann, 0)
  await ann.settled()
  assert.deepEqual([ann.rejected, idsOf(ann)], [['REJECTED'], ['b', 'c']])
  end()
  await ann.settled()
  assert.deepEqual([ann.get().title, ann.getState().done], ['', [{ id: 'a' }]])
})

it('closing drops its edits, and reports that', async (t) => {
  const { ann, bob } = await open(t)
  const end = hold(ann)
  ann.set('title', 'held')
  await ann.close()
  end()
  await settle(bob)
  assert.deepEqual(bob.get(), initial)
  assert.deepEqual(ann.rejected, [['CLOSED', [{ path: ['title'], value: 'held' }]]])
})

for (const endsEarly of [true, false]) {
  it(`one from before the data overwrites nothing, if it ends ${endsEarly ? 'before' : 'after'} that`, async (t) => {
    const { bob, create } = await open(t)
    bob.set('title', 'Stored')
    await settle(bob)
    const page = create()
    add(page, 'd')
    const end = hold(page)
    add(page, 'e')
    page.set('title', 'blind')
    if (!endsEarly) await page.ready()
    assert.deepEqual([page.get().title, page.status().hasState], ['blind', false])
    end()
    await page.settled()
    await settle(bob)
    for (const it of [page, bob])
      assert.deepEqual([it.get().title, idsOf(it)], ['Stored', [...'abcde']])
    assert.equal(page.rejected[0][0], 'SYNC_CONFLICT')
  })
}

it('warns if the app does not end it', async (t) => {
  const { ann } = await open(t)
  const warned = warnings(t)
  t.mock.timers.enable({ apis: ['setTimeout'] })
  hold(ann)()
  t.mock.timers.tick(30_000)
  assert.deepEqual(warned, [])
  hold(ann)
  t.mock.timers.tick(30_000)
  t.mock.timers.reset()
  assert.match(warned.join(), /has held the document for 30 s/)
})
