// An attached store that does not show what its document gives it.
import assert from 'node:assert/strict'
import { describe, it } from 'node:test'
import * as jotai from 'jotai'
import { createPinia, defineStore } from 'pinia'
import { watch } from 'vue'
import { createStore } from 'zustand/vanilla'
import { attachAll, entry, openDocuments } from './documents.mjs'
import { settle, warnings } from './stores.mjs'

const { fromPinia } = await entry('vue')

const initial = () => ({ cards: [], title: '' })
const cardsOf = (ids) => [...ids].map((id) => ({ id }))
const idsOf = ({ cards }) => cards.map(({ id }) => id).join('')
const add = (store, id) => store.setState({ cards: [...store.getState().cards, { id }] })
const droppedCards = (ids) => ['NOT_SHOWN', [{ path: ['app', 'cards'], value: cardsOf(ids) }]]

/** A Zustand store, and a wrapper through whose `setState` Conflux writes to it. */
const wrapped = (setState) => {
  const store = createStore(initial)
  return [store, { ...store, setState: (changes) => setState(store, changes) }]
}

/** Ann has an ordinary store. `sync` waits for both pages, and returns the saved cards. */
const open = async (t, attachable, options) => {
  const { ann, bob, create } = await openDocuments(t, options)
  const hers = createStore(initial)
  attachAll(ann, 'app', hers)
  const detach = attachable && attachAll(bob, 'app', attachable)
  const sync = async () => {
    await Promise.all([ann.settled(), bob.settled()])
    await settle(ann, bob)
    await bob.settled()
    await settle(ann)
    return idsOf(hers.getState())
  }
  return { bob, hers, sync, detach, create }
}

/** Each makes a store that fails to take `cards` while `isBroken()`. */
const FAULTS = {
  throws: (isBroken) =>
    wrapped((store, { cards, ...rest }) => {
      store.setState(rest)
      if (cards && isBroken()) throw new Error('broken')
      if (cards) store.setState({ cards })
    }),
  'ignores a key': (isBroken) =>
    wrapped((store, { cards, ...rest }) =>
      store.setState({ ...rest, ...(cards && !isBroken() && { cards }) }),
    ),
  'ignores a key, and copies its state': (isBroken) =>
    wrapped((store, { cards, ...rest }) => {
      const taken = { ...rest, ...(cards && !isBroken() && { cards }) }
      store.setState((state) => structuredClone({ ...state, ...taken }))
    }),
  'is a Jotai atom that refuses the value'(isBroken) {
    const [atoms, state] = [jotai.createStore(), jotai.atom(initial())]
    const checked = jotai.atom(null, (get, set, changes) => {
      const isRefused = isBroken() && changes.cards?.some(({ id }) => id === 'a')
      set(state, { ...get(state), ...changes, ...(isRefused && { cards: get(state).cards }) })
    })
    const store = {
      getState: () => atoms.get(state),
      setState: (changes) => atoms.set(checked, changes),
      subscribe: (listener) => atoms.sub(state, listener),
    }
    return [store, store]
  },
  'is a Pinia store whose watcher reverts the value'(isBroken) {
    const store = defineStore('app', { state: initial })(createPinia())
    const revert = (ids, oldIds) => {
      if (isBroken() && ids.includes('a')) store.cards = cardsOf(oldIds)
    }
    watch(() => idsOf(store), revert, { flush: 'sync' })
    const getState = () => store.$state
    return [{ getState, setState: (changes) => Object.assign(store, changes) }, fromPinia(store)]
  },
}

for (const [name, create] of Object.entries(FAULTS))
  describe(`a store that ${name}`, () => {
    const begin = async (t) => {
      t.mock.method(console, 'error', () => {})
      let isBroken = true
      const [store, attachable] = create(() => isBroken)
      const pages = await open(t)
      pages.hers.setState({ cards: cardsOf('a'), title: 'Plan' })
      await pages.sync()
      const detach = attachAll(pages.bob, 'app', attachable)
      return { ...pages, store, detach, repair: () => (isBroken = false) }
    }

    it('erases nothing, is reported once, and shares its other keys', async (t) => {
      const { bob, hers, store, sync, detach } = await begin(t)
      assert.deepEqual([await sync(), bob.rejected], ['a', ['NOT_SHOWN']])
      assert.match(bob.messages[0], /store `app` .*`cards`.*`setState`/)
      store.setState({ title: `${store.getState().title} B` })
      assert.deepEqual([await sync(), hers.getState().title], ['a', 'Plan B'])
      detach()
      assert.deepEqual([await sync(), bob.rejected], ['a', ['NOT_SHOWN']])
    })

    it('gets an edit of its old value back, and recovers with the next change', async (t) => {
      const { bob, hers, store, sync, repair } = await begin(t)
      add(store, 'x')
      assert.deepEqual([await sync(), bob.rejected], ['a', ['NOT_SHOWN', droppedCards('x')]])
      repair()
      add(hers, 'b')
      assert.deepEqual([await sync(), idsOf(store.getState())], ['ab', 'ab'])
      add(store, 'y')
      assert.deepEqual([await sync(), bob.rejected.length], ['aby', 2])
    })

    it('recovers in a quiet room, after a dropped edit', async (t) => {
      const { bob, store, sync, repair } = await begin(t)
      repair()
      add(store, 'x')
      assert.deepEqual([await sync(), idsOf(store.getState())], ['a', 'a'])
      add(store, 'y')
      assert.deepEqual([await sync(), bob.rejected], ['ay', ['NOT_SHOWN', droppedCards('x')]])
    })

    it('can be edited again when the document returns to its value', async (t) => {
      const { bob, hers, store, sync } = await begin(t)
      hers.setState({ cards: [] })
      await sync()
      add(store, 'x')
      assert.deepEqual([await sync(), bob.rejected], ['x', ['NOT_SHOWN']])
    })
  })

for (const [name, copy] of [
  ['values', (changes) => changes],
  ['copies', structuredClone],
])
  describe(`a store that applies ${name} later`, () => {
    const begin = async (t) => {
      const queue = []
      const [store, attachable] = wrapped((_, changes) => queue.push(copy(changes)))
      const pages = await open(t, attachable)
      const give = async (...lists) => {
        for (const ids of lists) {
          pages.hers.setState({ cards: cardsOf(ids) })
          assert.equal(await pages.sync(), ids)
        }
      }
      /** Applies the queue, and checks after each step that the saved cards stay the same. */
      const catchUp = async (saved) => {
        while (queue.length > 0) {
          store.setState(queue.shift())
          assert.equal(await pages.sync(), saved)
        }
        assert.equal(idsOf(store.getState()), saved)
      }
      return { ...pages, store, give, catchUp }
    }

    it('sends none of them back, and can be edited once it has caught up', async (t) => {
      const { bob, store, sync, give, catchUp } = await begin(t)
      await give('a', 'ab', 'abc')
      await catchUp('abc')
      add(store, 'x')
      assert.deepEqual([await sync(), bob.rejected], ['abcx', ['NOT_SHOWN']])
    })

    it('does not bring back an item that was added and deleted meanwhile', async (t) => {
      const { give, catchUp } = await begin(t)
      await give('a', '')
      await catchUp('')
    })

    it('gets an edit back that was made in between', async (t) => {
      const { bob, store, give, catchUp } = await begin(t)
      await give('a')
      add(store, 'x')
      await catchUp('a')
      assert.deepEqual(bob.rejected, ['NOT_SHOWN', droppedCards('x')])
    })
  })

it('a store that answers each value with another one later does not loop', async (t) => {
  const queue = []
  const [store, attachable] = wrapped((_, changes) => queue.push(changes))
  const { hers, sync } = await open(t, attachable)
  add(hers, 'a')
  await sync()
  for (let round = 0; queue.length > 0; round++) {
    assert.ok(round < 10, 'the attempts end')
    store.setState({ cards: queue.shift().cards.map((card) => ({ ...card, round })) })
  }
  await sync()
  assert.deepEqual(hers.getState().cards, cardsOf('a'))
})

it('the half of a value that a store took before it threw is no edit', async (t) => {
  t.mock.method(console, 'error', () => {})
  const [, attachable] = wrapped((store, { cards }) => {
    store.setState({ cards: cards.slice(0, 1) })
    throw new Error('broken')
  })
  const { bob, hers, sync } = await open(t, attachable)
  hers.setState({ cards: cardsOf('ab') })
  assert.deepEqual([await sync(), bob.rejected], ['ab', ['NOT_SHOWN']])
})

it('a store that throws disturbs no other store or listener, nor close', async (t) => {
  const logged = t.mock.method(console, 'error', () => {})
  const { bob, hers, sync } = await open(t)
  const [broken, working] = [createStore(initial), createStore(initial)]
  let isBroken = false
  const guarded = (method) => (value) => (isBroken ? assert.fail('broken') : method(value))
  const [getState, setState] = [broken.getState, broken.setState].map(guarded)
  attachAll(bob, 'other', { ...broken, getState, setState })
  attachAll(bob, 'app', working)
  let heard
  bob.subscribe(() => (heard = idsOf(bob.get().app)))
  isBroken = true
  bob.set('other', { cards: cardsOf('o'), title: '' })
  add(hers, 'a')
  await sync()
  assert.deepEqual([idsOf(working.getState()), heard], ['a', 'a'])
  isBroken = false
  assert.deepEqual([await sync(), idsOf(bob.get().other)], ['a', 'o'])
  isBroken = true
  await bob.close()
  assert.deepEqual([working.getState(), bob.rejected[0]], [initial(), 'NOT_SHOWN'])
  assert.equal(logged.mock.calls[0].arguments[0].message, 'broken')
})

it("a closed document and a store that copies do not loop over the store's edit", async (t) => {
  const [store, attachable] = wrapped((store, changes) => store.setState(structuredClone(changes)))
  const { bob } = await open(t)
  await bob.close()
  attachAll(bob, 'app', attachable)
  add(store, 'x')
  // New defaults notify the listeners.
  attachAll(bob, 'other', createStore(initial))
  await bob.settled()
  assert.deepEqual(store.getState(), initial())
  assert.ok(bob.rejected.length <= 2, `${bob.rejected.length} rejections`)
})

it('without onRejected, a warning names the store', async (t) => {
  const warned = warnings(t)
  const page = (await open(t)).create({ onRejected: undefined })
  attachAll(page, 'app', wrapped(() => {})[1])
  page.set('app', { cards: cardsOf('a') })
  assert.match(warned.join(), /^conflux: a change was not shown: the store `app` did not take/)
})

describe('a store that does show its values is not reported', () => {
  it("if its subscribers change the store or the document, and that's shared", async (t) => {
    const store = createStore(initial)
    const { bob, hers, sync } = await open(t, store)
    store.subscribe(({ cards, title }) => {
      const sorted = [...idsOf({ cards })].sort().join('')
      if (sorted !== idsOf({ cards })) store.setState({ cards: cardsOf(sorted) })
      else if (title !== sorted) bob.set('app', (app) => ({ ...app, title: sorted }))
    })
    hers.setState({ cards: cardsOf('ba') })
    assert.deepEqual([await sync(), bob.rejected], ['ab', []])
    assert.deepEqual([hers.getState().title, store.getState().title], ['ab', 'ab'])
  })

  it("if a subscriber's correction happens to restore its previous value", async (t) => {
    const store = createStore(() => ({ cards: cardsOf('a'), title: 'Plan' }))
    store.subscribe(({ cards, title }) => {
      if (cards.length > 1) store.setState({ cards: cards.slice(0, 1) })
      else if (title.length > 4) store.setState({ title: title.slice(0, 4) })
    })
    const { bob, hers, sync } = await open(t)
    hers.setState({ cards: cardsOf('a'), title: 'Plan' })
    await sync()
    attachAll(bob, 'app', store)
    hers.setState({ cards: cardsOf('ab'), title: 'Plans' })
    assert.deepEqual([await sync(), hers.getState().title], ['a', 'Plan'])
    store.setState({ cards: cardsOf('c') })
    assert.deepEqual([await sync(), bob.rejected], ['c', []])
  })

  it('if it copies them, with dates, maps and sets', async (t) => {
    const merge = Object.fromEntries(['date', 'map', 'set'].map((kind) => [`v.${kind}`, { kind }]))
    const valuesOf = (n) => ({ date: new Date(n), map: new Map([[1, { n }]]), set: new Set([n]) })
    const { ann, bob } = await openDocuments(t, { merge })
    const [hers, his] = [ann, bob].map((page) => {
      const store = createStore(() => valuesOf(0))
      attachAll(page, 'v', {
        ...store,
        setState: (values) => store.setState(structuredClone(values)),
      })
      return store
    })
    for (const [n, store] of [hers, his, hers].entries()) {
      store.setState(valuesOf(n + 1))
      await settle(ann, bob)
      assert.deepEqual([hers.getState(), his.getState()], [valuesOf(n + 1), valuesOf(n + 1)])
    }
    assert.deepEqual([ann.rejected, bob.rejected], [[], []])
  })

  it('if one of its subscribers throws', async (t) => {
    t.mock.method(console, 'error', () => {})
    const store = createStore(initial)
    const { bob, hers, sync } = await open(t, store)
    const stop = store.subscribe(() => assert.fail('broken'))
    add(hers, 'a')
    await sync()
    stop()
    add(store, 'b')
    assert.deepEqual([await sync(), bob.rejected], ['ab', []])
  })
})
