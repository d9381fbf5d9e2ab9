// Every binding gives the same answer to "which item is which", from the rule of the item's list.
import assert from 'node:assert/strict'
import { describe, it } from 'node:test'
import { createPinia, defineStore } from 'pinia'
import { attachAll, entry, openDocuments } from './documents.mjs'
import { inDevelopment, settle, warnings } from './stores.mjs'

const [vue, svelte] = await Promise.all(['vue', 'svelte'].map(entry))
const json = (value) => JSON.parse(JSON.stringify(value))

/** Each returns a function that reads the key `app` as mutable objects. */
const BINDINGS = {
  Vue(page) {
    const app = vue.useShared(page, 'app')
    return () => app.value
  },
  Svelte(page) {
    const app = svelte.useShared(page, 'app')
    return () => app.current
  },
  Pinia(page) {
    const store = defineStore('app', { state: () => json(page.get().app) })(createPinia())
    attachAll(page, 'app', vue.fromPinia(store))
    return () => store
  },
}

const named = (...names) => names.map((name) => ({ name, n: 0 }))
const edited = (item) => ({ ...item, n: item.n + 1 })

// The app holds `a[0]`. `is` gives its list and index after the change, or nothing if it is gone.
const CASES = {
  'an item is edited and moved': {
    a: [1, 2].map((id) => ({ id, n: 0 })),
    change: ({ a }) => ({ a: a.map(edited).reverse() }),
    is: ['a', 1],
  },
  "the list's rule names the id, and `id` repeats": {
    merge: { 'app.a': 'name' },
    a: named('x', 'y').map((item) => ({ ...item, id: 0 })),
    change: ({ a }) => ({ a: a.map(edited).reverse() }),
    is: ['a', 1],
  },
  "the list's rule names the id, and `id` changes": {
    merge: { 'app.*': 'name' },
    a: [{ name: 'x', id: null }],
    change: ({ a }) => ({ a: [{ ...a[0], id: 7 }] }),
    is: ['a', 0],
  },
  'an item with another named id takes its place': {
    merge: { 'app.a': 'name' },
    a: named('x'),
    change: () => ({ a: named('y') }),
  },
  "an item is renamed, and only another list's id is its name": {
    merge: { 'app.b': 'name' },
    a: named('x'),
    change: () => ({ a: named('y') }),
    is: ['a', 0],
  },
  'an item with a named id is edited and moved to another list': {
    merge: { 'app.*': 'name' },
    a: named('x', 'y'),
    change: ({ a }) => ({ a: [a[1]], b: [edited(a[0])] }),
    is: ['b', 0],
  },
  'each list numbers its items, and one moves': {
    a: [{ id: 1, name: 'x' }],
    b: [{ id: 1, name: 'y' }],
    change: ({ a }) => ({ a: [], c: a }),
    is: ['c', 0],
  },
  'another kind of record gets its id': {
    a: [{ id: 1, name: 'x' }],
    change: () => ({ a: [], b: [{ id: 1, width: 5 }] }),
  },
  'an item is copied with its id': {
    a: [{ id: 1, name: 'x' }],
    change: ({ a }) => ({ b: json(a) }),
    is: ['a', 0],
  },
  'all items without an id are edited': {
    a: [{ n: 10 }, { n: 20 }],
    change: ({ a }) => ({ a: a.map(edited) }),
    is: ['a', 0],
  },
  'items without an id are copied and sorted': {
    a: named('x', 'y', 'z'),
    change: ({ a }) => ({ a: json(a).reverse() }),
    is: ['a', 2],
  },
  'an item without an id is edited, and another is put before it': {
    a: named('x'),
    change: ({ a }) => ({ a: [...named('y'), edited(a[0])] }),
    is: ['a', 1],
  },
  'an item without an id is removed, and its neighbor is edited': {
    a: named('x', 'y'),
    change: ({ a }) => ({ a: [edited(a[1])] }),
  },
  'a feed drops its oldest item': {
    a: named('x', 'y'),
    change: ({ a }) => ({ a: [a[1], ...named('z')] }),
  },
  'an item without an id moves to another list': {
    a: named('x', 'y'),
    change: ({ a }) => ({ a: [a[1]], b: [a[0]] }),
    is: ['b', 0],
  },
  'a slot of a positional list is edited, and the list grows': {
    merge: { 'app.a': { kind: 'positional' } },
    a: [{ n: 0 }],
    change: ({ a }) => ({ a: [edited(a[0]), { n: 0 }] }),
    is: ['a', 0],
  },
}

for (const [binding, bind] of Object.entries(BINDINGS))
  for (const author of ['ann', 'bob'])
    describe(`${binding}, after ${author === 'ann' ? 'its own `set`' : 'a remote change'}`, () => {
      for (const [name, { merge, a, b = [], change, is }] of Object.entries(CASES))
        it(name, async (t) => {
          const pages = await openDocuments(t, { initial: { app: { a: [], b: [], c: [] } }, merge })
          const { ann, bob } = pages
          const read = bind(ann)
          bob.set('app', { a, b, c: [] })
          await settle(bob, ann)
          const [held] = read().a
          pages[author].set('app', (app) => ({ ...app, ...change(app) }))
          await settle(ann, bob)
          const places = ['a', 'b', 'c'].flatMap((key) => {
            assert.deepEqual(json(read()[key]), bob.get().app[key])
            return read()[key].flatMap((item, index) => (item === held ? [key, index] : []))
          })
          assert.deepEqual(places, is ?? [])
        })
    })

for (const binding of ['Vue', 'Svelte'])
  describe(`${binding}: a write to an item that the app has taken out`, () => {
    const open = async (t) => {
      const cards = [1, 2].map((id) => ({ id, text: 'old', at: { x: 0 } }))
      const initial = { app: { cards, form: { text: 'old' } } }
      const { ann } = await openDocuments(t, { initial })
      return { ann, app: BINDINGS[binding](ann)(), warned: warnings(t) }
    }
    const copyCards = (app) => (app.cards = app.cards.map((card) => json(card)))

    for (const [name, hold, replace] of [
      ['an item', (app) => app.cards[0], copyCards],
      ['an object in an item', (app) => app.cards[0].at, copyCards],
      ['an object without an id', (app) => app.form, (app) => (app.form = { ...app.form })],
    ])
      it(`warns in development if ${name} was replaced by a copy`, async (t) => {
        inDevelopment(t)
        const { ann, app, warned } = await open(t)
        const held = hold(app)
        replace(app)
        const before = ann.get()
        held.text = 'typed'
        await settle(ann)
        assert.deepEqual([ann.get(), held.text], [before, 'typed'])
        assert.match(warned.join(), /an edit was not saved, because its object was replaced/)
      })

    it('does not warn if the item is deleted, or is put back', async (t) => {
      inDevelopment(t)
      const { ann, app, warned } = await open(t)
      const [deleted, moved] = app.cards.splice(0)
      deleted.text = moved.text = 'typed'
      app.cards.push(moved)
      await settle(ann)
      assert.deepEqual([ann.get().app.cards.map(({ text }) => text), warned], [['typed'], []])
    })

    it('is saved after an undo, also if two assignments have removed it', async (t) => {
      const { ann, app } = await open(t)
      const [card] = app.cards
      app.cards = [card]
      app.cards = []
      await ann.undo()
      card.text = 'typed'
      assert.equal(ann.get().app.cards[0].text, 'typed')
    })
  })
