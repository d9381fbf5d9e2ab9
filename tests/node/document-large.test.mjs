// Lists and objects that are large enough for Conflux to visit only what has changed.
import assert from 'node:assert/strict'
import { it } from 'node:test'
import { concurrently, entry, openDocuments } from './documents.mjs'
import { members, redux, settle, warnings } from './stores.mjs'
import { imported as conflux } from './support.mjs'
import { legacy_createStore as createStore, combineReducers } from 'redux'

const { useShared } = await entry('vue')

const rows = (length = 100) => Array.from({ length }, (_, id) => ({ id, n: 0 }))
const byId = () => Object.fromEntries(rows().map((row) => [`k${row.id}`, row]))
const withN = (list, at, n) => list.with(at, { ...list[at], n })

/** A room in which each page has seen an edit, and so remembers these values. */
const openEdited = async (t, options) => {
  const room = await openDocuments(t, { initial: { list: [], map: {} }, ...options })
  room.ann.set({ list: rows(), map: byId() })
  await settle(room.ann, room.bob)
  room.bob.set(({ list, map }) => ({ list: withN(list, 0, 1), map: { ...map, k0: { n: 1 } } }))
  await settle(room.bob, room.ann, room.judge)
  return room
}

it('a remote edit replaces only the objects on its path, and those are frozen', async (t) => {
  const { ann, bob } = await openEdited(t)
  const before = ann.get()
  bob.set(({ list, map }) => ({ list: withN(list, 50, 2).slice(1), map: { ...map, k9: { n: 2 } } }))
  await settle(bob, ann)
  const { list, map } = ann.get()
  assert.deepEqual(
    list.filter((row) => !before.list.includes(row)),
    [{ id: 50, n: 2 }],
  )
  assert.deepEqual(
    Object.keys(map).filter((key) => map[key] !== before.map[key]),
    ['k9'],
  )
  assert.deepEqual(structuredClone(ann.get()), bob.get())
  assert.ok([list, list[49], map, map.k9].every(Object.isFrozen))
})

it('validate, methods and the node give the app frozen values after an edit', async (t) => {
  const seen = []
  const note = ({ list, map }) =>
    void (list.length > 0 && seen.push(list, list[0], list[7], map, map.k0))
  const methods = {
    look() {
      note(this.getState())
      note(this.getProvisionalState())
    },
  }
  const { ann, judge } = await openEdited(t, {
    methods,
    validate: (_, state) => note(state) ?? true,
  })
  await ann.perform('look')
  for (const state of [ann.node.getState(), judge.node.getProvisionalState()]) note(state.doc)
  assert.ok(seen.length >= 25)
  assert.ok(seen.every(Object.isFrozen))
})

it('a view of a row without an id follows a remote edit beside a pending one', async (t) => {
  const { ann, bob } = await openDocuments(t, { initial: { list: [] } })
  ann.set(
    'list',
    rows().map(({ id }) => ({ title: `row ${id}` })),
  )
  await settle(ann, bob)
  const view = useShared(ann, 'list')
  const held = view.value[5]
  await concurrently(bob, ann, () => {
    view.value[3].n = 1
    view.value.length
    bob.set('list', (list) => withN(list, 5, 2))
  })
  held.title = 'edited'
  await settle(ann, bob)
  assert.deepEqual(bob.get().list[5], { title: 'edited', n: 2 })
})

it('a concurrent edit stays with the original if a handler also adds a copy of it', async (t) => {
  const { ann, bob } = await openEdited(t)
  await concurrently(ann, bob, () => {
    ann.set('list', (list) => [...withN(list, 1, 1), { ...list[90] }])
    bob.set('list', (list) => withN(list, 90, 2))
  })
  assert.deepEqual([ann.get().list[90].n, ann.get().list[100]], [2, { id: 90, n: 0 }])
})

it('a cycle beside a moved item is reported as NOT_JSON', async (t) => {
  const { ann } = await openEdited(t)
  ann.set(({ list }) => ({ list: list.slice(1), done: [] }))
  ann.set(({ list }) => ({ list: list.slice(1), done: [list[0]] }))
  await ann.settled()
  const cycle = {}
  Object.assign(cycle, { left: cycle, right: cycle })
  ann.set(({ done }) => ({ done: [...done, { id: 'new' }], other: cycle }))
  await ann.settled()
  assert.deepEqual(ann.rejected, ['NOT_JSON'])
})

it('other stores see what a shared reducer mutates in a large object', async (t) => {
  warnings(t)
  const slice = (state = { list: [{ map: byId() }] }, { type, n }) => {
    if (type !== 'slice/set') return state
    state.list[0].map.k1 = n
    return { list: [...state.list] }
  }
  const stores = members(2).map((member) =>
    createStore(
      combineReducers({ slice }),
      redux.confluxEnhancer(conflux, { shared: { slice }, ...member }),
    ),
  )
  for (const store of stores) t.after(() => store.node.close())
  await settle(...stores)
  for (const n of [1, 2, 3]) {
    stores[0].dispatch({ type: 'slice/set', n })
    await settle(...stores)
    assert.equal(stores[1].getState().slice.list[0].map.k1, n)
  }
})
