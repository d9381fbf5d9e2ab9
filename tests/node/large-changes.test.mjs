// An undo that exceeds one change. relay/large-changes.test.mjs has the default limit.
import assert from 'node:assert/strict'
import { it } from 'node:test'
import { openDocuments } from './documents.mjs'
import { settle, warnings } from './stores.mjs'

const maxActionBytes = 20_000
const notesOf = (count, prefix = 'n') =>
  Array.from({ length: count }, (_, i) => ({ id: prefix + i, text: 'x'.repeat(500) }))
const byId = (notes) => Object.fromEntries(notes.map((it) => [it.id, it]))

for (const [shape, data, change] of [
  ['a cleared list', notesOf(200), () => []],
  ['the middle of a list', notesOf(200), (all) => [all[0], all.at(-1)]],
  ['items without ids', notesOf(200).map(({ id, text }) => id + text), () => []],
  ['records by id', byId(notesOf(200)), () => ({})],
  [
    'one large item',
    [{ id: 'a', notes: notesOf(100), more: byId(notesOf(100, 'm')) }, { id: 'b' }],
    (all) => all.slice(1),
  ],
  ['a replaced value', { id: 'a', notes: notesOf(200) }, () => null],
  ['an edit of every item', notesOf(200), (all) => all.map((it) => ({ ...it, text: '' }))],
])
  it(`the undo and redo of ${shape} are one step each`, async (t) => {
    warnings(t)
    const { ann, bob } = await openDocuments(t, { maxActionBytes })
    await bob.load({ data })
    await settle(ann)
    ann.set('data', change)
    await settle(ann, bob)
    for (const [direction, expected] of [
      ['undo', data],
      ['redo', change(data)],
      ['undo', data],
    ]) {
      await ann[direction]()
      await settle(ann, bob)
      assert.equal(JSON.stringify(bob.get().data), JSON.stringify(expected))
      assert.deepEqual([ann.rejected, ann.status().canUndo], [[], direction === 'redo'])
    }
  })

it('a large undo is shown while offline', async (t) => {
  const { ann, bob } = await openDocuments(t, { maxActionBytes })
  const data = notesOf(200)
  await ann.load({ data })
  ann.node.simulate({ isolated: true })
  ann.set('data', [])
  await undefined
  ann.undo()
  assert.deepEqual(ann.get(), { data })
  ann.node.simulate({ isolated: false })
  await settle(ann, bob)
  assert.deepEqual([bob.get(), ann.rejected], [{ data }, []])
})

it('`validate` checks each part, and what it refuses can be undone later', async (t) => {
  let most = Infinity
  const validate = (_change, _state, _performer, { data = [] }) => data.length <= most || 'Too many'
  const { ann, bob } = await openDocuments(t, { maxActionBytes, validate })
  const data = notesOf(200)
  await bob.load({ data })
  await settle(ann)
  ann.set('title', 'First step')
  await ann.settled()
  ann.set('data', [])
  await ann.settled()
  for (most of [0, 36]) {
    await ann.undo()
    await ann.settled()
    assert.deepEqual(
      [ann.get().data.length <= most, ann.get().title, ann.status().canUndo],
      [true, 'First step', true],
    )
  }
  assert.ok(ann.get().data.length > 0 && ann.rejected.includes('REJECTED'))
  most = Infinity
  await ann.undo()
  await settle(ann, bob)
  assert.deepEqual([bob.get().data, bob.get().title], [data, 'First step'])
})
