// `status().hasState` while a node replays its log over several tasks.
import assert from 'node:assert/strict'
import { it } from 'node:test'
import { setImmediate as nextTask } from 'node:timers/promises'
import { imported as conflux, methods, reduce } from './support.mjs'

/** Each action takes longer than a turn. */
const slowReduce = (state, action) => {
  for (const end = performance.now() + 15; performance.now() < end;);
  return reduce(state, action)
}
const join = (t, role, options) => {
  const node = conflux({
    channel: { name: 'memory', room: t.name, role },
    methods,
    reduce,
    ...options,
  })
  t.after(() => node.close())
  return node
}
const firstState = (node) =>
  new Promise((resolve) =>
    node.on('status', ({ hasState }) => hasState && resolve(node.getState())),
  )
const append = (node, ...items) => Promise.all(items.map((item) => node.perform('append', [item])))

it('turns true only behind the actions that follow a snapshot', async (t) => {
  const judge = join(t, 'judge')
  // Several snapshots, so that the relay drops the first entries.
  for (const size of [300_000, 900_000]) {
    await append(judge, 'x'.repeat(size))
    for (const { lastApplied } = judge.status(); judge.status().snapshotIndex < lastApplied;)
      await nextTask()
    await judge.read()
  }
  await append(judge, 'a', 'b', 'c')
  const state = await firstState(join(t, 'read', { reduce: slowReduce }))
  assert.deepEqual(state.slice(2), ['a', 'b', 'c'])
})

it("stays true when the room's migration replaces a local one", async (t) => {
  const v2 = { version: 2, migrate: (state) => state }
  await append(join(t, 'judge'), 'a')
  const reader = join(t, 'read', { ...v2, reduce: slowReduce })
  await firstState(reader)
  reader.simulate({ isolated: true })
  await append(join(t, 'judge', v2), 'b', 'c')
  const seen = new Set()
  reader.on('status', ({ hasState }) => seen.add(hasState))
  reader.simulate({ isolated: false })
  await reader.read()
  assert.deepEqual([reader.getState(), [...seen]], [['a', 'b', 'c'], [true]])
})

it('`ready` rejects if the first state arrives late and cannot be loaded', async (t) => {
  const deserialize = () => {
    throw new Error('another format')
  }
  const judge = join(t, 'judge')
  judge.simulate({ latency: 100 })
  while (judge.status().role !== 'judge') await nextTask()
  const node = join(t, 'write', { serialize: (state) => state, deserialize })
  node.on('error', () => {})
  await assert.rejects(node.ready, { code: 'CANNOT_LOAD' })
})

it('the status keeps any character of an id', async (t) => {
  const id = 'a "b" \\ \t ü 😀'
  const node = conflux({
    id,
    clusterSize: 1,
    channel: { name: 'memory', channel: 'ids' },
    methods: {},
    reduce: () => 0,
  })
  t.after(() => node.close())
  await node.ready
  const { leaderId, members } = node.status()
  assert.deepEqual([leaderId, members], [id, [id]])
})
