// Changes that the previous release cannot follow, and rules that it has read differently.
import assert from 'node:assert/strict'
import path from 'node:path'
import { it } from 'node:test'
import { pathToFileURL } from 'node:url'
import WebSocket from 'ws'
import { concurrently } from '../node/documents.mjs'
import { settle, warnings } from '../node/stores.mjs'
import { imported, packageDir, startRelay } from '../node/support.mjs'
import { eventually } from '../relay/support.mjs'
import { previous } from './previous.mjs'

const current = { packageDir, conflux: imported }

/** Returns a function that opens a page of a build. The first one judges. */
const openRoom = async (t, common) => {
  warnings(t)
  const relay = await startRelay({ args: ['--memory'] })
  const channel = { name: 'websocket', url: `ws://${relay.address}/ws`, WebSocket }
  const pages = []
  t.after(() => Promise.all(pages.map((it) => it.close())).then(() => relay.stop()))
  return async ({ packageDir, conflux }, options) => {
    const { createShared } = await import(pathToFileURL(path.join(packageDir, 'sharednode.js')))
    const [name, problems] = [`${pages.length}`, []]
    const onRejected = ({ code }) => problems.push(code)
    const page = createShared({
      ...common,
      ...options,
      conflux,
      name,
      room: 'r',
      channel,
      onRejected,
    })
    pages.push(page)
    await page.ready()
    page.node.on('divergence', () => problems.push('divergence'))
    return Object.assign(page, { problems })
  }
}

const initial = { shapes: { a: 1, b: 2 }, likes: 0 }

for (const [what, options, change] of [
  ['an order of keys', {}, { shapes: { b: 2, a: 1 } }],
  ['a run of sets', {}, { shapes: { a: 1, b: 2, ...Array(40).fill(0) } }],
  ['an added rule', { merge: { likes: { kind: 'counter' } } }, { likes: 1 }],
])
  it(`${what} makes its page outdated`, async (t) => {
    const open = await openRoom(t, { initial })
    const judge = await open(current)
    const old = await open(previous)
    old.set('title', 'Plan')
    await settle(old, judge)
    const page = await open(current, options)
    page.set(change)
    await eventually(() => old.status().outdated)
    await settle(page, judge)
    assert.deepEqual(
      [JSON.stringify(old.get()), old.problems],
      [JSON.stringify({ ...initial, title: 'Plan' }), []],
    )
    assert.equal(
      JSON.stringify(judge.get()),
      JSON.stringify({ ...initial, title: 'Plan', ...change }),
    )
  })

it('its judge hands an order of keys back', async (t) => {
  const open = await openRoom(t, { initial })
  const [old, page] = [await open(previous), await open(current)]
  page.set('shapes', { b: 2, a: 1 })
  await settle(page, old)
  assert.deepEqual(
    [Object.keys(page.get().shapes), page.problems, old.problems],
    [['a', 'b'], ['REJECTED'], []],
  )
})

it('its edits keep their results under a `**`, which merges from then on', async (t) => {
  const open = await openRoom(t, {
    initial: { tree: {} },
    merge: { 'tree.**.text': { kind: 'text' } },
  })
  const old = [await open(previous), await open(previous)]
  const write = (page, text) => page.set('tree', { a: { b: { text } } })
  // With the kind `text`, the first of two new texts would stay.
  await concurrently(...old, () => [write(old[0], 'first'), write(old[1], 'last')])
  write(old[0], 'the last')
  await settle(...old)
  const stored = JSON.stringify(old[0].node.getState())
  const [ann, bob] = [await open(current), await open(current)]
  assert.equal(JSON.stringify(ann.node.getState()), stored)
  await Promise.all(old.map((page) => page.close()))
  await concurrently(ann, bob, () => [write(ann, 'at the last'), write(bob, 'the last word')])
  assert.deepEqual(
    [ann.get().tree.a.b.text, ann.problems, bob.problems],
    ['at the last word', [], []],
  )
})
