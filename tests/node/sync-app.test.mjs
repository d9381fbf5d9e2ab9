// The rest of an app with `sync`: `derive`, and the states that `validate` sees.
import assert from 'node:assert/strict'
import { it } from 'node:test'
import { createJSONStorage, persist } from 'zustand/middleware'
import { createStore } from 'zustand/vanilla'
import { edit, members, openRoom, openStore, redux, settle, warnings, zustand } from './stores.mjs'
import { imported as conflux } from './support.mjs'

const derive = ({ rows }) => ({ count: rows.length })
const initial = { rows: [], count: 0 }

it('derives local state after remote changes, rollbacks and loads, before subscribers run', async (t) => {
  const validate = (_action, _state, _performer, next) => !next.rows.includes('bad')
  for (const library of ['redux', 'zustand']) {
    const channel = { name: 'memory', room: `derive-${library}` }
    const options = { sync: ['rows'], channel, derive, validate }
    const [store, other] = [0, 1].map(() => openStore(t, library, initial, options))
    const seen = new Set()
    store.subscribe(() => seen.add(`${store.get().rows}: ${store.get().count}`))
    store.load(() => ({ rows: ['a'] }))
    await settle(store, other)
    edit(other, (d) => d.rows.push('b'))
    await settle(store, other)
    // The app's own reducer keeps the copy up to date.
    edit(store, (d) => (d.count = d.rows.push('bad')))
    await settle(store)
    assert.deepEqual([[...seen], store.get().count], [['a: 1', 'a,b: 2', 'a,b,bad: 3'], 2])
  }
})

it('derives from what `persist` has stored, whether it reads at once or later', async (t) => {
  const text = JSON.stringify({ state: { rows: ['a'] }, version: 0 })
  for (const getItem of [() => text, async () => text]) {
    for (const isOutside of [true, false]) {
      const storage = createJSONStorage(() => ({ getItem, setItem() {} }))
      const stored = (creator) => persist(creator, { name: 'app', storage })
      const shared = (creator) =>
        zustand.shared(creator, { conflux, sync: ['rows'], derive, ...members(1)[0] })
      const create = () => initial
      const store = createStore(isOutside ? stored(shared(create)) : shared(stored(create)))
      t.after(() => store.conflux.node.close())
      if (!store.persist.hasHydrated()) await new Promise(store.persist.onFinishHydration)
      assert.deepEqual(store.getState(), { rows: ['a'], count: 1 }, `${getItem}, ${isOutside}`)
      await settle(store)
    }
  }
})

it('gives `derive` the previous state, and lets it change no shared data', async (t) => {
  const warned = warnings(t)
  const derive = (state, { rows, index }) => ({
    index: Math.max(0, state.rows.indexOf(rows[index])),
    title: 'derived',
  })
  const data = { rows: ['a'], title: '', index: 0 }
  const { judge, ann, bob } = await openRoom(t, data, { sync: ['rows', 'title'], derive })
  edit(judge, (d) => d.rows.unshift('x'))
  await settle(judge, ann, bob)
  const expected = { rows: ['x', 'a'], title: '', index: 1 }
  assert.deepEqual([ann.get(), bob.get()], [expected, expected])
  assert.match(warned.join(), /`derive` cannot change `title`/)
})

it('shows `validate` the defaults of unwritten paths, and the released `paths`', async (t) => {
  const initialState = { notes: { items: [], tags: ['all'] } }
  for (const hasJudge of [false, true]) {
    const calls = []
    const validate = ({ paths }, state, _, next) => calls.push([paths, state, next]) > 0
    const channel = { name: 'memory', room: `plain-${hasJudge}` }
    const options = { sync: ['notes.items', 'notes.tags'], channel }
    if (hasJudge) {
      const judge = conflux(redux.sharedOptions({ ...options, validate, initialState }))
      t.after(() => judge.close())
      await judge.ready
    }
    const store = openStore(t, 'redux', initialState, {
      ...options,
      ...(!hasJudge && { validate }),
    })
    edit(store, (d) => d.notes.items.push({ id: 'a' }))
    await settle(store)
    assert.deepEqual(calls, [
      [[['notes', 'items']], initialState, initialState],
      [[['notes', 'items', 'a']], initialState, store.get()],
    ])
  }
})
