// A change of 4 MiB needs no option, whoever makes it.
import assert from 'node:assert/strict'
import { it } from 'node:test'
import WebSocket from 'ws'
import { createShared } from '../node/documents.mjs'
import { openStore, redux, settle, warnings } from '../node/stores.mjs'
import { imported as conflux } from '../node/support.mjs'
import { entry, listening } from './app-server.mjs'
import { secret as key } from './support.mjs'

const { connectServer } = await entry('backend.js')
const shapesOf = (name) =>
  Array.from({ length: 4096 }, (_, i) => ({ id: `${name}-${i}`, points: name[0].repeat(1000) }))
const channelOf = ({ site }) => ({ url: `${site}/conflux`, headers: { cookie: 'ann' }, WebSocket })
const rules = {
  initial: { shapes: [] },
  methods: { fill: (shapes) => ({ shapes }), generate: () => ({ shapes: shapesOf('generated') }) },
}
const serve = (t, options) => listening(t, { methods: undefined, reduce: undefined, ...options })

it('from a page, its undo, a method and a backend', async (t) => {
  const warned = warnings(t)
  const server = await serve(t, { shared: rules, key, allowBackend: true })
  const backend = connectServer({ url: `${server.site}/conflux`, key })
  const [ann, bob] = [1, 2].map(() =>
    createShared({
      ...rules,
      conflux,
      room: 'r',
      channel: channelOf(server),
      onRejected: assert.fail,
    }),
  )
  t.after(() => Promise.all([ann.close(), bob.close()]))
  await Promise.all([ann.ready(), bob.ready()])
  const clearAndUndo = async () => {
    ann.set('shapes', [])
    await ann.settled()
    await ann.undo()
  }
  assert.ok(JSON.stringify(shapesOf('page')).length > 4 * 2 ** 20)
  for (const [name, change] of [
    ['page', () => ann.set('shapes', shapesOf('page'))],
    ['page', clearAndUndo],
    ['method', () => ann.perform('fill', [shapesOf('method')])],
    ['generated', () => ann.perform('generate')],
    ['server', () => server.perform('r', 'fill', [shapesOf('server')])],
    ['backend', () => backend.perform('r', 'fill', [shapesOf('backend')])],
  ]) {
    await change()
    await ann.settled()
    await bob.node.read()
    assert.ok(JSON.stringify(bob.getState().shapes) === JSON.stringify(shapesOf(name)), name)
  }
  assert.deepEqual([server.errors, warned], [[], []])
})

it('from a store', async (t) => {
  const server = await serve(t, redux.sharedOptions({ sync: ['shapes'] }))
  const channel = { ...channelOf(server), room: 'r' }
  const [ann, bob] = ['redux', 'zustand'].map((it) => openStore(t, it, { shapes: [] }, { channel }))
  await settle(ann, bob)
  ann.set(() => ({ shapes: shapesOf('store') }))
  await settle(ann, bob)
  assert.deepEqual([bob.get().shapes.length, ann.rejected], [4096, []])
})
