// `fromAtoms` with Jotai's stored and derived atoms. browser/store-recipes.test.mjs has the guide.
import assert from 'node:assert/strict'
import { it } from 'node:test'
import { atom, createStore } from 'jotai'
import { RESET, atomWithStorage, createJSONStorage, splitAtom } from 'jotai/utils'
import { entry, openDocuments } from './documents.mjs'
import { settle } from './stores.mjs'

const { fromAtoms } = await entry('react')

const itemsOf = (...ids) => ids.map((id) => ({ id }))
const OLD = itemsOf('deleted', 'kept')
const initial = { todos: { items: [] } }

/** A storage that has `OLD`. `saveElsewhere` is a write of another tab. */
const createStorage = (isAsync) => {
  const [data, listeners] = [new Map([['items', JSON.stringify(OLD)]]), new Set()]
  const answer = (value) => (isAsync ? Promise.resolve(value) : value)
  const strings = {
    getItem: (key) => answer(data.get(key) ?? null),
    setItem: (key, value) => answer(void data.set(key, value)),
    removeItem: (key) => answer(void data.delete(key)),
  }
  return Object.assign(
    createJSONStorage(() => strings),
    {
      subscribe(_, listener) {
        listeners.add(listener)
        return () => listeners.delete(listener)
      },
      saved: () => JSON.parse(data.get('items') ?? 'null'),
      saveElsewhere(value) {
        data.set('items', JSON.stringify(value))
        for (const listener of listeners) listener(structuredClone(value))
      },
    },
  )
}

const setUp = async (t, { isAsync, getOnInit, isMounted } = {}) => {
  const { ann, create } = await openDocuments(t, { initial })
  ann.set('todos', { items: itemsOf('kept') })
  await settle(ann)
  const [storage, store] = [createStorage(isAsync), createStore()]
  const items = atomWithStorage('items', [], storage, { getOnInit })
  if (isMounted) store.sub(items, () => {})
  const bob = create(getOnInit ? {} : { initial: {} })
  const both = async (expected) => {
    await bob.ready()
    await settle(bob, ann)
    assert.deepEqual(
      [store.get(items), ann.get().todos.items, bob.rejected],
      [expected, expected, []],
    )
  }
  return { ann, bob, storage, store, items, both }
}

for (const isAsync of [false, true])
  for (const getOnInit of [false, true])
    for (const isMounted of [false, true]) {
      const kind = { isAsync, getOnInit, isMounted }
      it(`what an atom loads is no edit: ${JSON.stringify(kind)}`, async (t) => {
        const { bob, storage, store, items, both } = await setUp(t, kind)
        const detach = bob.attach('todos', fromAtoms({ items }, store))
        assert.deepEqual([store.get(items), bob.status().pending], [[], 0])
        await both(itemsOf('kept'))
        assert.deepEqual(storage.saved(), OLD)

        storage.saveElsewhere(itemsOf('stale'))
        await both(itemsOf('kept'))
        store.set(items, (all) => [...all, { id: 'a' }])
        await store.set(items, async (all) => [...(await all), { id: 'b' }])
        await both(itemsOf('kept', 'a', 'b'))

        detach()
        assert.deepEqual(await store.get(items), getOnInit ? OLD : [])
        assert.deepEqual([storage.saved(), bob.rejected], [itemsOf('kept', 'a', 'b'), []])
      })
    }

it('RESET is an edit, which can be undone', async (t) => {
  const { bob, storage, store, items, both } = await setUp(t)
  bob.attach('todos', fromAtoms({ items }, store))
  await both(itemsOf('kept'))
  store.set(items, RESET)
  await both([])
  assert.equal(storage.saved(), null)
  await bob.undo()
  await both(itemsOf('kept'))
})

it('a stored atom may be shared and edited through derived atoms', async (t) => {
  const { bob, storage, store, items, both } = await setUp(t)
  const derived = atom(
    (get) => get(items),
    (_, set, next) => set(items, next),
  )
  bob.attach('todos', fromAtoms({ items: derived }, store))
  await both(itemsOf('kept'))
  assert.deepEqual(storage.saved(), OLD)
  storage.saveElsewhere(itemsOf('stale'))
  store.set(store.get(splitAtom(items))[0], (item) => ({ ...item, done: true }))
  await both([{ id: 'kept', done: true }])
})

it('an atom loads as usual in another store, and after it is detached', async (t) => {
  const { bob, storage, store, items, both } = await setUp(t, { isMounted: true })
  const [other, adapter] = [createStore(), fromAtoms({ items }, store)]
  bob.attach('todos', adapter)
  await both(itemsOf('kept'))
  // As in hot reloading.
  const detach = bob.attach('todos', adapter)
  other.sub(items, () => {})
  assert.deepEqual(other.get(items), OLD)
  await both(itemsOf('kept'))
  detach()
  storage.saveElsewhere(itemsOf('new'))
  assert.deepEqual([store.get(items), other.get(items)], [itemsOf('new'), itemsOf('new')])
})

it('what any store loads for its first subscriber is no edit', async (t) => {
  const { bob, store, items, both } = await setUp(t)
  bob.attach(
    'todos',
    {
      getState: () => ({ items: store.get(items) }),
      setState: (changes) => store.set(items, changes.items),
      subscribe: (listener) => store.sub(items, listener),
    },
    ['items'],
  )
  await both(itemsOf('kept'))
})

it('a promise that the app stores in an atom is rejected, and deletes nothing', async (t) => {
  const { ann, bob, store } = await setUp(t)
  const items = atom([])
  bob.attach('todos', fromAtoms({ items }, store))
  await bob.ready()
  await settle(bob, ann)
  store.set(items, async (all) => [...all, { id: 'a' }])
  await bob.settled()
  await settle(bob, ann)
  assert.deepEqual(
    [store.get(items), ann.get().todos.items, bob.rejected],
    [itemsOf('kept'), itemsOf('kept'), ['NOT_JSON']],
  )
})

it('fromAtoms refuses a bare atom, a read-only one and a missing store', () => {
  for (const atoms of [atom([]), { count: atom(() => 1) }, {}, undefined])
    assert.throws(() => fromAtoms(atoms, createStore()), /an object of writable atoms/)
  assert.throws(() => fromAtoms({ items: atom([]) }), /getDefaultStore\(\) or useStore\(\)/)
})
