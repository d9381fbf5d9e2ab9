// The first examples of docs/reducers.md, docs/methods.md and docs/errors.md, and what the
// guides say about a document's mutations and conflicts.
import assert from 'node:assert/strict'
import { it } from 'node:test'
import { transformSync } from 'esbuild'
import { concurrently, openDocuments } from './documents.mjs'
import { settle } from './stores.mjs'
import { imported as conflux, snippets } from './support.mjs'

const AsyncFunction = (async () => {}).constructor

/** Runs the first example of a page or of its section, with these variables in place of its imports. */
const runFirst = async (page, result, variables, section) => {
  const blocks = await snippets(`docs/${page}.md`, 'js|ts')
  const { code } = section ? blocks.find(({ name }) => name === section) : blocks[0]
  const body = transformSync(code.replace(/^import .*|^export /gm, ''), { loader: 'ts' }).code
  const run = new AsyncFunction(...Object.keys(variables), `${body}\nreturn ${result}`)
  return run(...Object.values(variables))
}

it('the shopping list logs an item, and rejects it the second time', async (t) => {
  const logged = []
  const node = await runFirst('reducers', 'node', {
    conflux: (options) =>
      conflux({ ...options, id: 'a', clusterSize: 1, channel: { name: 'memory' } }),
    console: { log: (state) => logged.push(state) },
  })
  t.after(() => node.close())
  await assert.rejects(node.perform('add', ['milk']), /It is on the list/)
  assert.deepEqual(logged.at(-1), ['milk'])
  assert.throws(() => node.getState().push('bread'), TypeError)
})

it('the typed document picks a winner', async (t) => {
  const options = await runFirst(
    'methods',
    'board',
    { createShared: (options) => options },
    'TypeScript',
  )
  const { ann } = await openDocuments(t, options)
  await ann.perform('pick', ['a'])
  assert.deepEqual(ann.get(), { cards: [], winner: 'a' })
})

it('a document shows the message of a rejected change', async (t) => {
  const { create } = await openDocuments(t, { validate: () => 'The board is closed' })
  const shown = []
  const board = await runFirst('errors', 'board', {
    createShared: create,
    show: (text) => shown.push(text),
  })
  await board.ready()
  board.set('title', 'New')
  await board.settled()
  assert.deepEqual([shown, board.get()], [['The board is closed'], {}])
})

it('a mutation in a setter throws, and changes nothing', async (t) => {
  const { ann, bob } = await openDocuments(t, { initial: { cards: [] } })
  bob.set('cards', [{ id: 1 }])
  await settle(bob, ann)
  assert.throws(() => ann.set('cards', (cards) => (cards.push({ id: 2 }), cards)), TypeError)
  await settle(ann, bob)
  assert.deepEqual([ann.get().cards.length, bob.get().cards.length], [1, 1])
})

it('a move to a slot reports the value that it overwrites', async (t) => {
  const { ann, bob } = await openDocuments(t, { initial: { seats: [] } })
  ann.set('seats', ['Carla', null])
  await settle(ann, bob)
  await concurrently(ann, bob, () => {
    ann.set('seats', ['Carla', 'Dan'])
    bob.set('seats', [null, 'Carla'])
  })
  const [[code, [{ value }]]] = bob.rejected
  assert.deepEqual([bob.get().seats, code, value], [[null, 'Carla'], 'SYNC_CONFLICT', 'Dan'])
})
