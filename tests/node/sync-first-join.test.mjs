// What happens to a store's initial state when it joins a room that has other data.
import assert from 'node:assert/strict'
import { it } from 'node:test'
import { edit, openRoom, openStore, redux, settle, warnings } from './stores.mjs'
import { imported as conflux } from './support.mjs'

/** Joins the room of another store, and returns what `onUnshared` has got, if anything. */
const join = async (t, other, library, initial, { loaded, ...options } = {}) => {
  let offer
  const channel = { name: 'memory', room: other.node.room }
  const onUnshared = (unshared) => (offer = unshared)
  const store = openStore(t, library, initial, { channel, onUnshared, ...options })
  if (loaded) store.load(() => loaded)
  await settle(store)
  await settle(store)
  return { store, offer }
}

for (const library of ['redux', 'zustand']) {
  it(`${library}: offers an initial state that the room lacks, and adds it`, async (t) => {
    const { ann } = await openRoom(t, { doc: { forms: [{ id: 'new' }], title: 'Ours' } })
    const stored = { doc: { forms: [{ id: 'a year of work' }], title: '' } }
    const loading = await join(t, ann, library, stored, { loaded: structuredClone(stored) })
    const { store, offer } = await join(t, ann, library, stored)
    assert.deepEqual([offer.data, loading.offer.data, store.get()], [stored, stored, ann.get()])
    await offer.add()
    await settle(store, ann)
    const forms = [{ id: 'new' }, ...stored.doc.forms]
    assert.deepEqual([ann.get().doc, store.rejected], [{ forms, title: 'Ours' }, []])
    assert.equal((await join(t, ann, library, stored)).offer, undefined)
  })

  it(`${library}: asks nothing about constant or empty defaults, also after a migration`, async (t) => {
    warnings(t)
    const defaults = { title: 'Untitled', rows: [{ text: 'An example' }] }
    const { ann } = await openRoom(t, defaults)
    edit(ann, (d) => Object.assign(d, { title: 'Plan', rows: [] }))
    await settle(ann)
    for (const [initial, options] of [
      [defaults],
      [{ title: '', rows: [] }],
      [defaults, { version: 2, merge: { rows: '_id' } }],
      [defaults, { version: 3 }],
    ]) {
      const { store, offer } = await join(t, ann, library, initial, options)
      assert.deepEqual([store.get().title, offer], ['Plan', undefined])
    }
  })
}

it("asks nothing about the server's `initialState` in a room that began with a load", async (t) => {
  const initialState = { title: 'Untitled' }
  const channel = { name: 'memory', room: 'loaded', role: 'judge' }
  const node = conflux(redux.sharedOptions({ sync: ['title'], initialState, channel }))
  t.after(() => node.close())
  await node.ready
  await join(t, { node }, 'redux', initialState, { loaded: { title: 'Plan' } })
  const { store, offer } = await join(t, { node }, 'redux', initialState)
  assert.deepEqual([store.get().title, offer], ['Plan', undefined])
})

it("learns the server's `initialState` in an existing room with the next version", async (t) => {
  warnings(t)
  const { ann } = await openRoom(t, { rows: ['loaded'] })
  const initialState = { rows: ['example'] }
  assert.deepEqual((await join(t, ann, 'redux', initialState)).offer.data, initialState)
  const options = {
    sync: ['rows'],
    version: 2,
    channel: { name: 'memory', room: ann.node.room },
  }
  const node = conflux(redux.sharedOptions({ ...options, initialState }))
  t.after(() => node.close())
  await settle({ node })
  assert.equal((await join(t, ann, 'redux', initialState, options)).offer, undefined)
})

it('adds the slots of an initial state', async (t) => {
  const { ann } = await openRoom(t, { steps: [true, false, false] })
  const { store, offer } = await join(t, ann, 'zustand', { steps: [false, true, false] })
  await offer.add()
  await settle(store, ann)
  assert.deepEqual([ann.get().steps, store.rejected], [[true, true, false], []])
})

const track = (name, steps, volume = 5) => ({
  name,
  steps: [...steps].map((step) => step === 'x'),
  volume,
})

for (const [name, initial, shared, mine, expected, dropped = []] of [
  [
    'merges the rows that both sides have from the initial state',
    [track('kick', '...'), track('snare', '...')],
    [track('kick', 'x..'), track('snare', '...'), track('hat', 'xxx')],
    [track('kick', '.x.'), track('snare', '..x'), track('tom', '...')],
    [track('kick', 'xx.'), track('snare', '..x'), track('hat', 'xxx'), track('tom', '...')],
  ],
  [
    'reports a conflict in such a row',
    [track('kick', '.')],
    [track('kick', '.', 1)],
    [track('kick', 'x', 9)],
    [track('kick', 'x', 1)],
    [9],
  ],
  [
    'keeps an example that only the device has replaced',
    ['General'],
    ['General', 'Work'],
    ['Mine'],
    ['General', 'Work', 'Mine'],
  ],
  [
    'keeps both texts of a row with a default color',
    [{ text: '', color: 'red' }],
    [{ text: 'a', color: 'red' }],
    [{ text: 'b', color: 'red' }],
    [
      { text: 'a', color: 'red' },
      { text: 'b', color: 'red' },
    ],
  ],
  ['brings back no deleted example', ['example'], [], ['example', 'mine'], ['mine']],
  [
    'keeps both versions of a blank row',
    [{ text: '' }],
    [{ text: 'a' }],
    [{ text: 'b' }],
    [{ text: 'a' }, { text: 'b' }],
  ],
]) {
  it(`add() ${name}`, async (t) => {
    warnings(t)
    const { ann } = await openRoom(t, { rows: initial })
    ann.set(() => ({ rows: shared }))
    await settle(ann)
    const { store, offer } = await join(
      t,
      ann,
      'zustand',
      { rows: initial },
      { loaded: { rows: mine } },
    )
    await offer.add()
    await settle(store, ann)
    const reported = store.rejected.flatMap(({ action }) =>
      action.dropped.map(({ value }) => value),
    )
    assert.deepEqual([ann.get().rows, reported], [expected, dropped])
  })
}
