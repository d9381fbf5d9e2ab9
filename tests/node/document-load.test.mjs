// `load` takes over the data that a device has saved. tests/browser/document-sources.test.mjs reloads.
import assert from 'node:assert/strict'
import { describe, it } from 'node:test'
import { add, attachAll, idsOf, openDocuments } from './documents.mjs'
import { settle, warnings } from './stores.mjs'

const initial = { title: '', cards: [], due: null }
const merge = { due: { kind: 'date' } }
const cardsOf = (ids) => [...ids].map((id) => ({ id }))

const begin = async (t, options) => {
  const offers = []
  const onUnshared = (offer) => offers.push(offer)
  return { offers, ...(await openDocuments(t, { initial, merge, onUnshared, ...options })) }
}

it('fills the keys that nobody has written, also before the engine has loaded', async (t) => {
  const { bob, create, offers } = await begin(t)
  bob.set('title', 'Plan')
  await bob.settled()
  const ann = create()
  assert.equal(await ann.load({ title: '', cards: cardsOf('ab'), due: new Date(5) }), true)
  await settle(bob)
  const state = { title: 'Plan', cards: cardsOf('ab'), due: new Date(5) }
  assert.deepEqual([ann.get(), bob.get(), offers, ann.status().canUndo], [state, state, [], false])
})

it('sends nothing for defaults, or for data that the document has', async (t) => {
  const { ann, bob, offers } = await begin(t)
  bob.set('cards', cardsOf('ab'))
  await settle(bob, ann)
  const { lastApplied } = ann.node.status()
  for (const values of [null, { title: '', due: null }, { cards: cardsOf('b') }])
    assert.equal(await ann.load(values), true)
  assert.deepEqual([ann.node.status().lastApplied, offers], [lastApplied, []])
})

it('offers the rest, and add() keeps the data of both devices', async (t) => {
  const { ann, bob, offers } = await begin(t)
  const results = await Promise.all([
    ann.load({ cards: cardsOf('ab') }),
    bob.load({ cards: cardsOf('bc'), title: 'Only here' }),
  ])
  assert.deepEqual(
    [results, offers.map(({ data }) => data)],
    [[true, false], [{ cards: cardsOf('bc') }]],
  )
  await offers[0].add()
  await settle(ann)
  assert.deepEqual([idsOf(ann), idsOf(bob), ann.get().title], [[...'abc'], [...'abc'], 'Only here'])
  assert.equal(await bob.load({ cards: cardsOf('bc') }), true)
})

it('add() overwrites nothing, and reports what it leaves out', async (t) => {
  const { ann, bob, offers } = await begin(t)
  await ann.load({ title: 'Shared' })
  await bob.load({ title: 'Mine' })
  await offers[0].add()
  await bob.settled()
  const dropped = [{ path: ['title'], value: 'Mine' }]
  assert.deepEqual([bob.get().title, bob.rejected], ['Shared', [['SYNC_CONFLICT', dropped]]])
})

it('a later load of the same data brings back nothing that was deleted', async (t) => {
  const { ann, offers } = await begin(t)
  await ann.load({ cards: cardsOf('ab') })
  ann.set('cards', cardsOf('a'))
  assert.equal(await ann.load({ cards: cardsOf('ab') }), true)
  assert.deepEqual([idsOf(ann), offers], [['a'], []])
})

it('a later load of other data counts', async (t) => {
  const { ann, offers } = await begin(t)
  for (const ids of ['', 'a']) assert.equal(await ann.load({ cards: cardsOf(ids) }), true)
  assert.equal(await ann.load({ cards: cardsOf('b') }), false)
  assert.deepEqual([idsOf(ann), offers[0].data], [['a'], { cards: cardsOf('b') }])
})

it('keeps what validate refuses, or a reader cannot write, until it is discarded', async (t) => {
  const { ann, open, offers } = await begin(t, { validate: () => false })
  const reader = await open({ channel: { name: 'memory', role: 'read' } })
  for (const page of [ann, reader]) {
    assert.equal(await page.load({ cards: cardsOf('a') }), false)
    await assert.rejects(offers.at(-1).add())
    assert.deepEqual([await page.load({}), idsOf(page)], [false, []])
    await offers.at(-1).discard()
    assert.equal(await page.load({}), true)
  }
  assert.equal(ann.messages[0], 'the change was rejected')
})

it('warns without onUnshared', async (t) => {
  const warned = warnings(t)
  const { ann } = await begin(t, { onUnshared: undefined })
  add(ann, 'a')
  assert.equal(await ann.load({ cards: cardsOf('b') }), false)
  assert.match(warned[0], /Handle `onUnshared`/)
})

it('rejects what it cannot share', async (t) => {
  const { ann } = await begin(t, { methodsOnly: ['cards'] })
  await assert.rejects(ann.load([]), { code: 'INVALID_ARGUMENT' })
  await assert.rejects(ann.load({ cards: cardsOf('a') }), /only a method can change `cards`/)
  await assert.rejects(ann.load({ title: NaN }), { code: 'NOT_JSON', message: /^`title` is NaN/ })
  assert.equal(await ann.load({ cards: [], title: 'Plan' }), true)
})

it("an attached store's values stay defaults, and load shares them", async (t) => {
  const { createStore } = await import('zustand/vanilla')
  const { ann, bob, offers } = await begin(t)
  const stores = [ann, bob].map((page) => {
    const store = createStore(() => ({ notes: [], volume: 5 }))
    attachAll(page, 'app', store)
    return store
  })
  await settle(ann, bob)
  assert.deepEqual(ann.node.getState().doc, {})
  await ann.load({ app: { notes: cardsOf('a') } })
  await bob.load({ app: { notes: cardsOf('b'), volume: 5 } })
  await offers[0].add()
  await settle(bob, ann)
  for (const store of stores)
    assert.deepEqual(store.getState(), { notes: cardsOf('ab'), volume: 5 })
})

describe('data that exceeds one change', () => {
  const notesOf = (count, prefix = 'n', length = 1000) =>
    Array.from({ length: count }, (_, i) => ({ id: prefix + i, text: 'ü'.repeat(length / 2) }))
  const maxActionBytes = 20_000

  it('is loaded at the default limit, and is no undo step', async (t) => {
    const { ann, bob, offers } = await begin(t)
    const data = { title: 'Mine', cards: notesOf(300, 'n', 5000), due: new Date(5) }
    assert.equal(await ann.load(data), true)
    await settle(bob)
    assert.deepEqual([bob.get(), offers, ann.rejected, ann.status().canUndo], [data, [], [], false])
  })

  const texts = notesOf(60).map(({ id, text }) => id + text)
  for (const [shape, cards, merge] of [
    ['items without ids, some of them equal', texts.map((text) => ({ text: text.slice(2) }))],
    ['strings', texts],
    ['a positional list', texts.map((text) => text.slice(2)), { cards: { kind: 'positional' } }],
    ['many tiny properties', Object.fromEntries(notesOf(3000).map(({ id }, i) => [id, i]))],
    ['a few long properties', Object.fromEntries(notesOf(4, 'n', 15_000).map(Object.values))],
    ['items near the limit', [...notesOf(5), ...notesOf(3, 'long', 18_000), ...notesOf(5, 'm')]],
    ['lists in items', [...'ab'].map((id) => ({ list: notesOf(40, id), id, name: id }))],
    ['items with another id', [{ list: notesOf(40), key: 1 }], { cards: 'key' }],
  ])
    it(`arrives unchanged as ${shape}`, async (t) => {
      const initial = { cards: Array.isArray(cards) ? [] : {} }
      const { ann, bob } = await begin(t, { initial, merge, maxActionBytes })
      assert.equal(await ann.load({ cards }), true)
      await settle(bob)
      assert.deepEqual([JSON.stringify(bob.get().cards), ann.rejected], [JSON.stringify(cards), []])
    })

  it('has complete records in every part', async (t) => {
    const isComplete = ({ name, open, done }) => Boolean(name && open && done)
    const validate = (_change, _state, _performer, { cards }) => cards.every(isComplete)
    const { ann } = await begin(t, { validate, maxActionBytes })
    const cards = [{ id: 1, open: notesOf(30), done: notesOf(30, 'd'), name: 'Week 1' }]
    assert.deepEqual([await ann.load({ cards }), ann.get().cards], [true, cards])
  })

  it('comes from one device, and add() brings that of the other', async (t) => {
    const { ann, bob, offers } = await begin(t, { maxActionBytes })
    const [first, second] = [notesOf(60, 'a'), notesOf(60, 'b')]
    const results = await Promise.all([ann.load({ cards: first }), bob.load({ cards: second })])
    await settle(ann, bob)
    assert.deepEqual([results, bob.get().cards], [[true, false], first])
    await offers[0].add()
    await settle(ann)
    assert.deepEqual([ann.get().cards, bob.rejected], [[...first, ...second], []])
    assert.equal(await bob.load({}), true)
  })

  it('resumes after a refusal without what is committed, even if that was deleted', async (t) => {
    let most = 30
    const validate = (_change, _state, _performer, { cards }) => cards.length <= most
    const { ann, bob, offers } = await begin(t, { validate, maxActionBytes })
    const cards = notesOf(60)
    assert.equal(await ann.load({ cards }), false)
    await settle(bob)
    bob.set('cards', (cards) => cards.slice(1))
    await settle(bob, ann)
    most = Infinity
    const adding = offers[0].add()
    await ann.settled()
    assert.deepEqual([ann.getState().cards, ann.rejected.length], [cards.slice(1), 1])
    await adding
  })

  it('arrives once if two devices load it, and the second calls add()', async (t) => {
    const adding = []
    const onUnshared = ({ add }) => adding.push(add())
    const { ann, bob } = await begin(t, { onUnshared, maxActionBytes })
    const cards = texts.map((text) => ({ text: text.slice(2) }))
    await Promise.all([ann.load({ cards }), bob.load({ cards })])
    await Promise.all(adding)
    await settle(ann, bob)
    assert.deepEqual([adding.length, bob.get().cards, bob.rejected], [1, cards, []])
  })

  for (const [what, data, remove, path] of [
    ['an item', [{ id: 'col', items: notesOf(60) }], [], ['cards', 'col']],
    ['a property', { col: { items: notesOf(60) } }, {}, ['cards', 'col']],
  ])
    it(`does not bring back ${what} that was deleted halfway, and reports it`, async (t) => {
      let most = 30
      const validate = (_change, _state, _performer, { cards }) =>
        Object.values(cards).every(({ items }) => items.length <= most)
      const options = { initial: { cards: remove }, merge: {}, validate, maxActionBytes }
      const { ann, bob, offers } = await begin(t, options)
      assert.equal(await ann.load({ cards: data }), false)
      await settle(bob)
      bob.set('cards', remove)
      await settle(bob, ann)
      most = Infinity
      await offers[0].add()
      await settle(ann, bob)
      const dropped = [{ path, value: Object.values(data)[0] }]
      assert.deepEqual(
        [bob.get().cards, ann.rejected, await ann.load({})],
        [remove, ['REJECTED', ['SYNC_CONFLICT', dropped]], true],
      )
    })

  it('does not refill a positional list that was emptied halfway', async (t) => {
    let most = 30
    const validate = (_change, _state, _performer, { cards }) => cards.length <= most
    const merge = { cards: { kind: 'positional' } }
    const { ann, offers } = await begin(t, { merge, validate, maxActionBytes })
    await ann.load({ cards: texts })
    ann.set('cards', [])
    most = Infinity
    await offers[0].add()
    const dropped = [{ path: ['cards'], value: texts }]
    assert.deepEqual([ann.get().cards, ann.rejected.at(-1)], [[], ['SYNC_CONFLICT', dropped]])
  })

  const tableOf = (prefix) => {
    const notes = notesOf(100, prefix)
    const entities = Object.fromEntries(notes.map((note) => [note.id, note]))
    return { ids: Object.keys(entities), entities }
  }

  it('comes from the same device for all keys', async (t) => {
    const initial = { ids: [], entities: {}, one: '', two: '' }
    const { ann, bob } = await begin(t, { initial, merge: {}, maxActionBytes })
    const [first, second] = [tableOf('a'), tableOf('b')]
    const strings = { one: '1'.repeat(15_000), two: '2'.repeat(15_000) }
    const results = await Promise.all([ann.load({ ...first, ...strings }), bob.load(second)])
    await settle(ann, bob)
    assert.deepEqual([results, bob.get()], [[true, false], { ...first, ...strings }])
  })

  it('has no id without its record in any part', async (t) => {
    const isWhole = ({ ids, entities }) => ids.every((id) => id in entities)
    const validate = (_change, _state, _performer, next) => isWhole(next) && isWhole(next.inner)
    const initial = { ids: [], entities: {}, inner: { ids: [], entities: {} } }
    const { ann } = await begin(t, { initial, merge: {}, validate, maxActionBytes })
    const data = { ...tableOf('a'), inner: tableOf('b') }
    assert.deepEqual([await ann.load(data), ann.get()], [true, data])
  })

  const example = { id: 'example', text: 'Welcome' }
  const withExample = { initial: { cards: [example] }, merge: {}, maxActionBytes }

  it('keeps a default row when it fills a key', async (t) => {
    const { ann } = await begin(t, withExample)
    const cards = [...notesOf(60), example]
    assert.deepEqual([await ann.load({ cards }), ann.get().cards], [true, cards])
  })

  it('does not bring back a deleted default row with add()', async (t) => {
    const { ann, bob, offers } = await begin(t, withExample)
    bob.set('cards', cardsOf('b'))
    await settle(bob, ann)
    await ann.load({ cards: [...notesOf(60), example] })
    await offers[0].add()
    assert.deepEqual(ann.get().cards, [{ id: 'b' }, ...notesOf(60)])
  })

  it('is not split or refused just under the limit', async (t) => {
    const { ann, bob, offers } = await begin(t)
    const text = 'x'.repeat(2 ** 20 - 300)
    assert.equal(await ann.load({ title: text }), true)
    add(ann, 'a')
    await settle(ann, bob)
    await bob.load({ cards: [{ id: 'b', text }] })
    await offers[0].add()
    assert.deepEqual([idsOf(bob), ann.rejected, bob.rejected], [['a', 'b'], [], []])
  })

  it('arrives at every size around the limit', async (t) => {
    for (let length = 9800; length <= 10_000; length += 20) {
      const { ann, bob, offers } = await begin(t, { maxActionBytes })
      const [first, second] = [notesOf(2, 'a', length), notesOf(2, 'b', length)]
      assert.deepEqual([await ann.load({ cards: first }), ann.rejected], [true, []])
      await settle(bob)
      await bob.load({ cards: second })
      await offers[0].add()
      assert.deepEqual([bob.get().cards, bob.rejected], [[...first, ...second], []])
    }
  })

  it('names a key once if only the node finds its change too large', async (t) => {
    const { ann, offers } = await begin(t, { maxActionBytes })
    add(ann, 'a')
    await ann.load({ cards: [{ id: 'b', text: 'x'.repeat(maxActionBytes - 150) }] })
    await assert.rejects(offers[0].add(), { code: 'TOO_LARGE', message: /^`cards` cannot/ })
    assert.deepEqual([idsOf(ann), ann.rejected], [['a'], ['TOO_LARGE']])
  })

  for (const [what, cards] of [
    ['a long string', [...notesOf(5), ...notesOf(1, 'long', 30_000)]],
    ['a list of repeated strings', Array(60).fill(texts[0])],
  ])
    it(`names a key with ${what}, and shares the other keys`, async (t) => {
      const { ann, offers } = await begin(t, { maxActionBytes })
      assert.equal(await ann.load({ cards, title: 'Mine' }), false)
      await assert.rejects(offers[0].add(), { code: 'TOO_LARGE', message: /^`cards` cannot/ })
      const report = [{ path: ['cards'], value: cards }]
      assert.deepEqual(
        [
          ann.get().title,
          ann.get().cards,
          offers[0].data,
          ann.rejected,
          ann.changes.map((it) => it.dropped),
        ],
        ['Mine', [], { cards }, ['TOO_LARGE', 'TOO_LARGE'], [report, report]],
      )
    })
})
