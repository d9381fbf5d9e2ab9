// A document's `pending` counts what `settled()` waits for.
import assert from 'node:assert/strict'
import { it } from 'node:test'
import { openDocuments } from './documents.mjs'

const initial = { color: 'white' }

it('is 0 once a rejected edit and its undo have settled', async (t) => {
  const validate = (_change, _state, _performer, next) => next.color !== 'pink'
  const { ann } = await openDocuments(t, { initial, validate })
  ann.node.simulate({ isolated: true })
  await ann.set('color', 'pink')
  ann.undo()
  ann.node.simulate({ isolated: false, latency: 20 })
  await ann.settled()
  assert.deepEqual([ann.status().pending, ann.get().color], [0, 'white'])
})

it('counts neither a perform that has timed out, nor a read', async (t) => {
  const methods = { paint: (color) => ({ color }) }
  const { ann } = await openDocuments(t, { initial, methods })
  ann.node.simulate({ isolated: true })
  ann.node.read().catch(() => {})
  const seen = new Set()
  ann.subscribe(() => seen.add(ann.status().pending))
  await assert.rejects(ann.perform('paint', ['red'], { timeout: 10 }), { code: 'TIMEOUT' })
  await ann.settled()
  assert.deepEqual([...seen, ann.status().pending], [1, 0, 0])
})

it('counts an edit as soon as the page shows it', async (t) => {
  const { ann } = await openDocuments(t, { initial })
  const shown = new Set()
  ann.subscribe(() => shown.add(`${ann.get().color} ${ann.status().pending}`))
  ann.set('color', 'red')
  assert.equal(ann.status().pending, 1)
  await ann.settled()
  assert.deepEqual([...shown], ['red 1', 'red 0'])
})

it('returns to 0 after edits that send nothing', async (t) => {
  const { ann } = await openDocuments(t, { initial })
  for (const color of ['red', 'white']) ann.set('color', color)
  await ann.settled()
  assert.equal(ann.status().pending, 0)
})
