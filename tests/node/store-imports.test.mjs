// `load`, hydration and `importState` for data that is shared by actions: Redux's `shared` slices
// and Zustand's `keys`.
import assert from 'node:assert/strict'
import { it } from 'node:test'
import { combineReducers, legacy_createStore } from 'redux'
import { REHYDRATE, persistReducer, persistStore } from 'redux-persist'
import { createJSONStorage, persist } from 'zustand/middleware'
import { createStore } from 'zustand/vanilla'
import { redux, settle, warnings, zustand } from './stores.mjs'
import { imported as conflux } from './support.mjs'

const votes = (count = 0, { type, payload }) =>
  type === 'loaded' ? payload : count + Number(type === 'votes/added')
const optionsOf = (t) => ({ allowImport: true, channel: { name: 'memory', room: t.name } })

/** Each opens a store in the test's room. With `stored`, it hydrates that many votes. */
const LIBRARIES = {
  async Redux(t, stored, load = 'loaded') {
    const storage = {
      getItem: async () => stored && JSON.stringify({ votes: `${stored}` }),
      setItem: async () => {},
    }
    const store = legacy_createStore(
      persistReducer({ key: 'poll', storage, timeout: 0 }, combineReducers({ votes })),
      redux.confluxEnhancer(conflux, { shared: { votes }, load, ...optionsOf(t) }),
    )
    t.after(() => store.node.close())
    await new Promise((resolve) => persistStore(store, null, resolve))
    return {
      ...store,
      load: (payload) => store.dispatch({ type: 'loaded', payload }),
      vote: () => store.dispatch({ type: 'votes/added' }),
    }
  },
  async Zustand(t, stored) {
    const storage = createJSONStorage(() => ({
      getItem: () => (stored ? JSON.stringify({ state: { votes: stored }, version: 0 }) : null),
      setItem() {},
    }))
    const creator = (set, get, { operation }) => ({
      votes: 0,
      vote: operation((state) => ({ votes: state.votes + 1 })),
    })
    const store = createStore(
      zustand.shared(persist(creator, { name: 'poll', storage }), {
        conflux,
        keys: ['votes'],
        ...optionsOf(t),
      }),
    )
    t.after(() => store.conflux.node.close())
    return {
      ...store,
      ...store.conflux,
      load: (votes) => store.load(() => store.setState({ votes })),
      vote: store.getState().vote,
    }
  },
}

const votesOf = async (...stores) => {
  for (const store of stores) await settle(store)
  await settle(...stores)
  return stores.map((store) => store.getState().votes)
}

for (const [library, open] of Object.entries(LIBRARIES)) {
  it(`${library}: the first load is shared, and a second one is dropped`, async (t) => {
    const [warned, ann, bob] = [warnings(t), await open(t), await open(t)]
    ann.load(5)
    assert.deepEqual(await votesOf(ann, bob), [5, 5])
    bob.load(7)
    assert.deepEqual([await votesOf(bob, ann), warned], [[5, 5], []])
  })

  it(`${library}: importState says whether the data was used`, async (t) => {
    const [ann, bob] = [await open(t), await open(t)]
    assert.deepEqual(await ann.importState({ votes: 5 }), ['votes'])
    assert.deepEqual(await bob.importState({ votes: 7 }), [])
  })

  it(`${library}: an action during a slow load wins over it`, async (t) => {
    const ann = await open(t)
    ann.vote()
    ann.load(await Promise.resolve(5))
    assert.deepEqual(await votesOf(ann), [1])
  })

  it(`${library}: an action during a slow importState waits for it`, async (t) => {
    const ann = await open(t)
    const importing = ann.importState(settle(ann).then(() => ({ votes: 5 })))
    ann.vote()
    await importing
    assert.deepEqual(await votesOf(ann), [6])
  })
}

it('Redux: hydration does not fill a shared slice', async (t) => {
  const warned = warnings(t)
  const [ann, bob] = [await LIBRARIES.Redux(t, 5), await LIBRARIES.Redux(t)]
  assert.deepEqual(await votesOf(ann, bob), [0, 0])
  assert.match(warned[0], /persist\/REHYDRATE is not shared/)
})

it('Redux: hydration fills a shared slice if it is named in `load`', async (t) => {
  const [ann, bob] = [await LIBRARIES.Redux(t, 5, REHYDRATE), await LIBRARIES.Redux(t)]
  assert.deepEqual(await votesOf(ann, bob), [5, 5])
})

for (const [who, expected] of [
  ['that page', 6],
  ['another page', 1],
]) {
  it(`Zustand: a hydrated key stays in its page until ${who} changes it`, async (t) => {
    const [ann, bob] = [await LIBRARIES.Zustand(t, 5), await LIBRARIES.Zustand(t)]
    assert.deepEqual(await votesOf(ann, bob), [5, 0])
    const voter = who === 'that page' ? ann : bob
    voter.vote()
    assert.deepEqual(await votesOf(ann, bob), [expected, expected])
  })
}
