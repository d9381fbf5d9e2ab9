// Counts the work that one edit adds for each record that it does not change, with V8's coverage
// counters. Unlike a time, a count does not depend on the machine.
import assert from 'node:assert/strict'
import { it } from 'node:test'
import { count } from './block-count.mjs'

const { entry, openDocuments } = await import('./documents.mjs')
const { settle } = await import('./stores.mjs')
const { saveChanges } = await entry('shared')
const { sharedSignal } = await entry('angular')

const SIZE = 2000
const record = (i) => ({ id: `r${i}`, title: `Item ${i}`, x: 0, y: 0, at: { row: i, column: 0 } })
const withX = (rows, x) => rows.with(7, { ...rows[7], x })

/** `prepare` gets Ann's page, and returns an edit. The result is its blocks for each record. */
const blocksPerRecord = async (t, prepare) => {
  const { ann, bob } = await openDocuments(t, { initial: { rows: [] } })
  ann.set({ rows: Array.from({ length: SIZE }, (_, i) => record(i)) })
  const edit = await prepare(ann)
  const counts = []
  // The first edit also builds the engine's indexes.
  for (const n of [1, 2, 3]) {
    await ann.settled()
    await settle(ann, bob)
    await count()
    edit(n)
    await ann.settled()
    counts.push(await count())
  }
  await settle(ann, bob)
  assert.deepEqual([bob.get().rows, ann.rejected], [ann.get().rows, []])
  const blocks = Math.min(...counts) / SIZE
  t.diagnostic(`${blocks} blocks`)
  return { blocks, rows: bob.get().rows }
}

it('saving a whole list copies its unchanged records only once', async (t) => {
  const { blocks, rows } = await blocksPerRecord(t, (ann) => (x) => {
    const from = ann.get().rows
    saveChanges(ann, ['rows'], { from, to: withX(from, x) })
  })
  assert.equal(rows[7].x, 3)
  assert.ok(blocks < 700, `${blocks}`)
})

it('the forms that a page remembers share one search of a list that has shifted', async (t) => {
  const { blocks } = await blocksPerRecord(t, (ann) => {
    for (const from of ann.get().rows.slice(-100))
      saveChanges(ann, ['rows', from.id], { from, to: { x: 1 } })
    return (n) => ann.set('rows', (rows) => [record(SIZE + n), ...rows])
  })
  assert.ok(blocks < 200, `${blocks}`)
})

it("Angular's signal does not match the records that are in their places", async (t) => {
  const { blocks, rows } = await blocksPerRecord(t, (ann) => {
    const signal = sharedSignal(ann, 'rows')
    return (x) => {
      const [first] = signal()
      ann.set('rows', (rows) => withX(rows, x))
      assert.ok(signal()[0] === first && signal()[7].x === x)
    }
  })
  assert.equal(rows[7].x, 3)
  assert.ok(blocks < 30, `${blocks}`)
})
