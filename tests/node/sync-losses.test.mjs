// What `sync` does with a change or a load that no longer fits, with and without `merge`.
// tests/browser/sync-device.test.mjs has what needs a browser's storage.
import assert from 'node:assert/strict'
import { describe, it } from 'node:test'
import { edit, openRoom, openStore, race, settle, warnings } from './stores.mjs'

const droppedBy = ({ rejected }) =>
  rejected.map(({ error, action }) => [error.code, ...action.dropped.map(({ value }) => value)])

for (const merge of [false, true]) {
  describe(`merge: ${merge}`, () => {
    it('ignores an edit of a removed item, reports what else does not fit, and applies the rest', async (t) => {
      const warned = warnings(t)
      const data = { rows: [{ id: 'a' }], filter: { text: '' }, title: '' }
      const { ann, bob } = await openRoom(t, data, { merge })
      await race(
        [ann, (d) => Object.assign(d, { rows: [], filter: 'all' })],
        [bob, (d) => (d.rows[0].text = d.filter.text = d.title = 'bob')],
      )
      assert.deepEqual(
        [bob.get(), droppedBy(bob), bob.rejected[0].action.dropped[0].path],
        [{ rows: [], filter: 'all', title: 'bob' }, [['SYNC_CONFLICT', 'bob']], ['filter', 'text']],
      )
      assert.match(warned.join(), /`filter.text` \("bob"\) no longer fits/)
    })

    it('never lets an edit land on the record that has replaced its own', async (t) => {
      warnings(t)
      const data = { customer: { id: 'north', street: 'North', address: { country: 'UK' } } }
      const south = { id: 'south', street: 'South', address: { country: 'UK' } }
      const replace = (d) => (d.customer = south)
      const correct = ({ customer }) => (customer.address.country = customer.note = 'FR')
      for (const [first, second, dropped] of [
        [replace, correct, [['SYNC_CONFLICT', 'FR', 'FR']]],
        [correct, replace, []],
      ]) {
        const { ann, bob } = await openRoom(t, data, { merge })
        await race([ann, first], [bob, second])
        assert.deepEqual([ann.get().customer, droppedBy(bob)], [south, dropped])
      }
    })

    it('tells the app of a load that has lost, and adds it without overwriting', async (t) => {
      warnings(t)
      const initial = { chats: [], settings: { name: '', theme: 'light' } }
      const { judge, ann } = await openRoom(t, initial, { merge })
      edit(ann, (d) => d.chats.push({ id: 'p', lines: ['hi'] }, { text: 'same' }))
      edit(ann, (d) => (d.settings.theme = 'blue'))
      await settle(ann)
      const loaded = {
        chats: [{ id: 'l' }, { id: 'p', lines: ['hi', 'ho'] }, { text: 'same' }],
        settings: { name: 'Ann', theme: 'dark' },
      }
      const open = (library) => {
        const channel = { name: 'memory', room: judge.node.room }
        let store
        const told = new Promise((onUnshared) => {
          store = openStore(t, library, initial, { merge, channel, onUnshared })
        })
        store.load(() => loaded)
        return Object.assign(store, { told })
      }
      const [laptop, tablet] = [open('redux'), open('zustand')]
      const [first, second] = await Promise.all([laptop.told, tablet.told])
      assert.deepEqual([first.data, second.data, laptop.get()], [loaded, loaded, ann.get()])
      await first.add()
      await settle(tablet)
      await second.add()
      await settle(ann, laptop)
      const all = {
        chats: [{ id: 'p', lines: ['hi', 'ho'] }, { text: 'same' }, { id: 'l' }],
        settings: { name: 'Ann', theme: 'blue' },
      }
      assert.deepEqual([ann.get(), laptop.get(), tablet.get()], [all, all, all])
      assert.deepEqual(droppedBy(laptop), [['SYNC_CONFLICT', 'dark']])
    })

    it('keeps the edits of a load that has lost with it', async (t) => {
      warnings(t)
      const { judge } = await openRoom(t, { chats: [{ id: 'shared' }] }, { merge })
      const channel = { name: 'memory', room: judge.node.room }
      const { data } = await new Promise((onUnshared) => {
        const store = openStore(t, 'zustand', { chats: [] }, { merge, channel, onUnshared })
        store.load(() => ({ chats: [{ id: 'mine' }] }))
        edit(store, (d) => (d.chats[0].text = 'typed'))
      })
      assert.deepEqual(data.chats, [{ id: 'mine', text: 'typed' }])
    })

    it('tells only the loser of two first loads, and nobody of data that is shared', async (t) => {
      const channel = { name: 'memory', room: `loads-${merge}` }
      const told = []
      const open = (rows) => {
        const onUnshared = ({ data }) => told.push(data.rows)
        const store = openStore(t, 'zustand', { rows: [] }, { merge, channel, onUnshared })
        return Object.assign(store, { loadRows: () => store.load(() => ({ rows })) })
      }
      const [first, second] = [open(['a', 'b']), open(['x'])]
      await settle(first, second)
      second.node.simulate({ isolated: true })
      for (const store of [second, first]) store.loadRows()
      edit(first, (d) => d.rows.pop())
      await settle(first)
      second.node.simulate({ isolated: false })
      const third = open(['a'])
      third.loadRows()
      await settle(first, second, third)
      await settle(first, second, third)
      assert.deepEqual([second.get().rows, told], [['a'], [['x']]])
    })
  })
}

it('without `merge`, reports the rows that a list without ids cannot take', async (t) => {
  warnings(t)
  const { ann, bob } = await openRoom(t, { rows: [{ id: 'first' }] })
  await race([ann, (d) => d.rows.push({ id: null })], [bob, (d) => d.rows.push({ id: 'bob' })])
  assert.deepEqual(droppedBy(bob), [['SYNC_CONFLICT', { id: 'bob' }]])
})

it('without `merge`, warns once in development that a list of objects is replaced whole', async (t) => {
  const { env } = process
  t.after(() => (process.env = env))
  for (const [NODE_ENV, merge, count] of [
    ['production', false, 0],
    ['development', true, 0],
    ['development', false, 1],
  ]) {
    process.env = { ...env, NODE_ENV }
    const warned = warnings(t)
    const { ann } = await openRoom(t, { rows: [], tags: [] }, { merge })
    edit(ann, (d) => d.tags.push('a'), ...[1, 2].map((n) => (d) => d.rows.push({ n })))
    await settle(ann)
    assert.deepEqual(
      warned.map((text) => /`rows` is replaced whole.*`merge: true`/.test(text)),
      Array(count).fill(true),
    )
  }
})
