// A hook's setter that is called after an `await`, with a value that was made of an older version.
import assert from 'node:assert/strict'
import { describe, it } from 'node:test'
import { openDocuments } from './documents.mjs'
import { hooks, rendered, window } from './hooks.mjs'
import { settle } from './stores.mjs'

const cardsOf = (ids) => [...ids].map((id) => ({ id, text: '' }))
const idsOf = (page) => page.get().cards.reduce((all, { id }) => all + id, '')
const rules = { initial: { cards: [], spot: {} }, merge: { 'cards.*.text': { kind: 'text' } } }
const append = (page, id) => page.update(({ cards }) => cards.push(...cardsOf(id)))

for (const [name, { mount }] of Object.entries(hooks))
  describe(name, () => {
    /** Ann's hook has rendered these cards. `sync` waits until it shows what both users have done. */
    const begin = async (t, ids, key = 'cards', id = undefined) => {
      const { ann, bob } = await openDocuments(t, rules)
      if (ids) bob.set('cards', cardsOf(ids))
      await settle(bob, ann)
      const hook = mount(ann, key, id)
      t.after(hook.unmount)
      const sync = async () => {
        await settle(ann, bob)
        await rendered(hook, () =>
          id ? ann.get().cards.find((it) => it.id === id) : ann.get()[key],
        )
      }
      return { ann, bob, hook, sync, old: hook.read() }
    }

    for (const ids of ['', 'a'])
      it(`keeps what Bob has added to [${ids}], and reports nothing`, async (t) => {
        const { ann, bob, hook, sync, old } = await begin(t, ids)
        append(bob, 'b')
        await sync()
        hook.set([...old, ...cardsOf('c')])
        await sync()
        assert.deepEqual([idsOf(bob), ann.rejected, hook.setters?.size ?? 1], [`${ids}bc`, [], 1])
      })

    it("keeps Bob's edits and removals, also after many versions and Ann's own edits", async (t) => {
      const { ann, bob, hook, sync, old } = await begin(t, 'abc')
      for (let i = 0; i < 40; i++) {
        bob.update(({ cards }) => (cards[0].text += 'x'))
        await sync()
      }
      bob.update(({ cards }) => cards.pop())
      append(ann, 'd')
      await sync()
      hook.set(old.map((card) => (card.id === 'a' ? { ...card, url: 'a.png' } : card)))
      await sync()
      const first = { id: 'a', text: 'x'.repeat(40), url: 'a.png' }
      assert.deepEqual([bob.get().cards, ann.rejected], [[first, ...cardsOf('bd')], []])
    })

    it('merges one item, also after its component has gone', async (t) => {
      const { ann, bob, hook, sync, old } = await begin(t, 'a', 'cards', 'a')
      bob.update(({ cards }) => (cards[0].text = 'Bob'))
      await sync()
      hook.unmount()
      bob.update(({ cards }) => (cards[0].color = 'red'))
      await settle(bob, ann)
      hook.set({ ...old, url: 'a.png' })
      await settle(ann, bob)
      assert.deepEqual(bob.get().cards, [{ id: 'a', text: 'Bob', color: 'red', url: 'a.png' }])
    })

    it('keeps both of two uploads', async (t) => {
      const { bob, hook, sync, old } = await begin(t, 'a')
      for (const id of 'bc') {
        hook.set([...old, ...cardsOf(id)])
        await sync()
      }
      assert.equal(idsOf(bob), 'abc')
    })

    it('skips and reports a removal that may not be one, and takes it the next time', async (t) => {
      const { ann, bob, hook, sync } = await begin(t, 'ab')
      append(bob, 'c')
      await sync()
      const clear = () => hook.set(hook.read().filter(({ id }) => id === 'b'))
      clear()
      await sync()
      const dropped = [{ path: ['cards', 'c'], value: undefined }]
      assert.deepEqual([idsOf(bob), ann.rejected], ['bc', [['SYNC_CONFLICT', dropped]]])
      clear()
      await sync()
      assert.equal(idsOf(bob), 'b')
    })

    it('a function, an earlier version, `board.set` and a handler still remove', async (t) => {
      const { ann, bob, hook, sync, old } = await begin(t, 'a')
      const inHandler = () => {
        globalThis.event = { type: 'click', target: window.document.body }
        hook.set([...old, ...cardsOf('z')])
        delete globalThis.event
      }
      for (const [remove, expected] of [
        [() => hook.set((cards) => cards.slice(0, 1)), 'a'],
        [() => hook.set(hook.read().filter(({ id }) => id === 'a')), 'a'],
        [() => hook.set(old), 'a'],
        [() => ann.set('cards', [...old, ...cardsOf('y')]), 'ay'],
        [inHandler, 'az'],
      ]) {
        append(bob, 'b')
        await sync()
        remove()
        await sync()
        assert.deepEqual([idsOf(bob), ann.rejected], [expected, []])
      }
    })

    it('fetched data replaces the list, also one that was empty before the load', async (t) => {
      const { bob, create } = await openDocuments(t, rules)
      bob.set('cards', cardsOf('ab'))
      await bob.settled()
      const ann = create()
      const hook = mount(ann, 'cards')
      t.after(hook.unmount)
      await ann.ready()
      hook.set(cardsOf('xyz'))
      await settle(ann, bob)
      assert.deepEqual([idsOf(bob), ann.rejected], ['xyz', []])
    })

    it('an addition that may have begun before the load keeps and reports the stored items', async (t) => {
      const { bob, create } = await openDocuments(t, rules)
      bob.set('cards', cardsOf('ab'))
      await bob.settled()
      const ann = create()
      const hook = mount(ann, 'cards')
      t.after(hook.unmount)
      const old = hook.read()
      await ann.ready()
      hook.set([...old, ...cardsOf('c')])
      await settle(ann, bob)
      const kept = [...'ab'].map((id) => ({ path: ['cards', id], value: undefined }))
      assert.deepEqual([idsOf(bob), ann.rejected], ['abc', [['SYNC_CONFLICT', kept]]])
    })

    it('a value that is only close to the default replaces the stored one', async (t) => {
      for (const [initial, stored, value] of [
        [
          { min: 0, sec: 0 },
          { min: 0, sec: 59 },
          { min: 1, sec: 0 },
        ],
        [{}, { a: true }, { b: true }],
        [
          { round: 1, votes: {} },
          { round: 1, votes: { ann: 3 } },
          { round: 2, votes: {} },
        ],
        [
          [null, null, null],
          ['X', 'O', 'X'],
          [null, 'O', null],
        ],
      ]) {
        const { bob, create } = await openDocuments(t, { initial: { game: initial } })
        bob.set('game', stored)
        await bob.settled()
        const ann = create()
        const hook = mount(ann, 'game')
        t.after(hook.unmount)
        await ann.ready()
        hook.set(value)
        await settle(ann, bob)
        assert.deepEqual([bob.get().game, ann.rejected], [value, []])
      }
    })

    it("repeated values of one function count once, and keep Bob's card", async (t) => {
      const { ann, bob, hook, sync, old } = await begin(t, 'za')
      append(bob, 'b')
      await sync()
      for (const text of ['Hello', 'Hello big', 'Hello big', 'Hello big world']) {
        hook.set([...old.with(1, { id: 'a', text }), { id: 'c', text }])
        await sync()
        const [a, c] = [...'ac'].map((id) => ({ id, text }))
        assert.deepEqual([bob.get().cards, ann.rejected], [[old[0], a, ...cardsOf('b'), c], []])
      }
      hook.set(hook.read().filter(({ id }) => id !== 'b'))
      await sync()
      assert.equal(idsOf(bob), 'zac')
    })

    it("a reply replaces the placeholder of its event's handler", async (t) => {
      const { ann, bob, hook, sync, old } = await begin(t, 'a')
      globalThis.event = { type: 'click', target: window.document.body }
      hook.set([...old, ...cardsOf('p')])
      delete globalThis.event
      await sync()
      hook.set([...old, ...cardsOf('r')])
      await sync()
      assert.deepEqual([idsOf(bob), ann.rejected], ['ar', []])
    })

    it('for a single user, it replaces like `useState`', async (t) => {
      const { ann, hook, sync, old } = await begin(t, 'a')
      const [spot, values] = [mount(ann, 'spot'), []]
      t.after(spot.unmount)
      for (const text of ['He', 'Hello']) values.push([hook, [...old, { text }]])
      values.push([hook, cardsOf('abc')], [hook, cardsOf('b')], [hook, cardsOf('x')])
      for (const [x, y] of ['00', '10', '01', '11', '02']) values.push([spot, { x, y }])
      for (const [{ set }, value] of values) {
        set(value)
        await sync()
        assert.deepEqual(ann.get()[set === hook.set ? 'cards' : 'spot'], value)
      }
      assert.deepEqual(ann.rejected, [])
    })
  })
