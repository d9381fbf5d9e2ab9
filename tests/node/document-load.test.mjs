// `load` takes over the data that a device has saved. tests/browser/document-sources.test.mjs reloads.
import assert from 'node:assert/strict'
import { it } from 'node:test'
import { add, idsOf, openDocuments } from './documents.mjs'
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
    page.attach('app', store)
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
