// What `sync` does with a change or a load that no longer fits.
// tests/browser/sync-device.test.mjs has what needs a browser's storage.
import assert from 'node:assert/strict'
import { it } from 'node:test'
import { edit, openRoom, openStore, race, settle, warnings } from './stores.mjs'

const droppedBy = ({ rejected }) =>
  rejected.map(({ error, action }) => [error.code, ...action.dropped.map(({ value }) => value)])

it('ignores an edit of a removed item, reports what else does not fit, and applies the rest', async (t) => {
  const warned = warnings(t)
  const data = { rows: [{ id: 'a' }], filter: { text: '' }, title: '' }
  const { ann, bob } = await openRoom(t, data)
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
    const { ann, bob } = await openRoom(t, data)
    await race([ann, first], [bob, second])
    assert.deepEqual([ann.get().customer, droppedBy(bob)], [south, dropped])
  }
})

it('tells the app of a load that has lost, and adds it without overwriting', async (t) => {
  warnings(t)
  const initial = { chats: [], settings: { name: '', theme: 'light' } }
  const { judge, ann } = await openRoom(t, initial)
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
      store = openStore(t, library, initial, { channel, onUnshared })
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
  const { judge } = await openRoom(t, { chats: [{ id: 'shared' }] })
  const channel = { name: 'memory', room: judge.node.room }
  const { data } = await new Promise((onUnshared) => {
    const store = openStore(t, 'zustand', { chats: [] }, { channel, onUnshared })
    store.load(() => ({ chats: [{ id: 'mine' }] }))
    edit(store, (d) => (d.chats[0].text = 'typed'))
  })
  assert.deepEqual(data.chats, [{ id: 'mine', text: 'typed' }])
})

it('tells only the loser of two first loads, and nobody of data that is shared', async (t) => {
  const channel = { name: 'memory', room: 'loads' }
  const told = []
  const open = (rows) => {
    const onUnshared = ({ data }) => told.push(data.rows)
    const store = openStore(t, 'zustand', { rows: [] }, { channel, onUnshared })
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

it('converts an unsent change with patches, and reports the parts that no longer fit', async (t) => {
  warnings(t)
  const data = { rows: [{ id: 'a' }, { text: 'no id' }], customer: { id: 'south' }, at: [2, 2] }
  const { judge, ann } = await openRoom(t, data)
  const { dropped } = await ann.node.perform('dispatch', [
    {
      type: '@@conflux/change',
      label: 'stored',
      changes: {
        rows: { items: [['a', { fields: { done: { value: true } } }]], places: [] },
        customer: { fields: { street: { value: 'North' } } },
        at: { value: [1, 3], expects: [[1, 1]] },
      },
      records: [{ path: ['customer'], id: 'north' }],
    },
  ])
  await settle(ann, judge)
  assert.deepEqual(judge.get(), { ...data, rows: [{ id: 'a', done: true }, { text: 'no id' }] })
  assert.deepEqual(dropped, [
    { path: ['customer', 'street'], value: 'North' },
    { path: ['at'], value: [1, 3] },
  ])
})
