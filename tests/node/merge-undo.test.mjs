// Undo with the option `merge`.
import assert from 'node:assert/strict'
import { it } from 'node:test'
import { edit, openRoom, redux, settle, undoEntry } from './stores.mjs'

const open = (t, data, settings) =>
  openRoom(t, data, {
    undo: (node) => undoEntry.createUndo(node, { invert: redux.invertSync, ...settings }),
  })
/** Runs each handler when the last one has reached both pages. */
const inTurn = async ({ ann, bob }, ...handlers) => {
  for (const handler of handlers) {
    await handler()
    await settle(ann, bob)
  }
}

it('undoes all dispatches of a handler as one step, also from within that handler', async (t) => {
  const data = { left: [{ id: 'k' }], right: [] }
  const room = await open(t, data)
  const { ann, bob } = room
  const move = () =>
    edit(
      ann,
      (d) => d.left.pop(),
      (d) => d.right.push({ id: 'k' }),
    )
  await inTurn(room, move, () => edit(bob, (d) => (d.right[0].text = 'bob')), ann.undo.undo)
  const edited = [{ id: 'k', text: 'bob' }]
  assert.deepEqual(bob.get(), { left: edited, right: [] })
  await inTurn(room, ann.undo.redo)
  assert.deepEqual(bob.get(), { left: [], right: edited })
  await inTurn(room, () => (edit(ann, (d) => d.right.pop()), ann.undo.undo()))
  assert.deepEqual(bob.get(), { left: [], right: edited })
})

it('reverts what others have not changed since, and rejects only if that is nothing', async (t) => {
  const shapes = [{ x: 0 }, { x: 0 }]
  for (const pause of [0, 60_000]) {
    const room = await open(t, { stamp: 0, shapes }, { pause })
    const { ann, bob } = room
    const stamp = (store, value) => edit(store, (d) => (d.stamp = value))
    const drag = (store, i) => edit(store, (d) => (d.shapes[i].x = 5))
    // With a pause, the step has two changes, and all of one is overwritten.
    await inTurn(
      room,
      ...(pause
        ? [() => drag(ann, 0), () => stamp(ann, 1)]
        : [() => (drag(ann, 0), stamp(ann, 1))]),
      () => (drag(bob, 1), stamp(bob, 2)),
      ann.undo.undo,
    )
    assert.deepEqual(bob.get(), { stamp: 2, shapes: [{ x: 0 }, { x: 5 }] })
    await inTurn(
      room,
      () => stamp(ann, 3),
      () => stamp(bob, 4),
    )
    await assert.rejects(ann.undo.undo(), { code: 'SYNC_CONFLICT' })
    assert.deepEqual([ann.get().stamp, ann.rejected], [4, []])
  }
})

it('leaves an item that another page has edited or moved since, with its id in `ids`', async (t) => {
  const room = await open(t, { ids: [], entities: {}, lanes: { p: ['k'], q: [], r: [] } })
  const { ann, bob } = room
  const add = (id) => (d) => d.ids.push((d.entities[id] = { id }).id)
  const move = (from, to) => (d) => d.lanes[to].push(d.lanes[from].pop())
  await inTurn(
    room,
    () => edit(ann, add('a'), add('b'), move('p', 'q')),
    () => edit(bob, (d) => (d.entities.a.text = 'bob'), move('q', 'r')),
    ann.undo.undo,
  )
  const entities = { a: { id: 'a', text: 'bob' } }
  assert.deepEqual(bob.get(), { ids: ['a'], entities, lanes: { p: [], q: [], r: ['k'] } })
})

it('brings a row back with its identity, so that an offline edit still finds it', async (t) => {
  const room = await open(t, { rows: [{ lines: ['a'] }] })
  const { judge, ann, bob } = room
  await inTurn(room, () => edit(ann, (d) => d.rows[0].lines.push('b')))
  bob.node.simulate({ isolated: true })
  edit(bob, (d) => (d.rows[0].lines[1] = 'bob'))
  await inTurn({ ann, bob: judge }, () => edit(ann, (d) => d.rows.pop()), ann.undo.undo)
  await inTurn(room, () => bob.node.simulate({ isolated: false }))
  assert.deepEqual(bob.get().rows, [{ lines: ['a', 'bob'] }])
})
