// Edits that random ones rarely include. A judge of 0.6.0 puts a barrier before them.
import assert from 'node:assert/strict'
import path from 'node:path'
import { it } from 'node:test'
import { pathToFileURL } from 'node:url'
import WebSocket from 'ws'
import { settle, warnings } from '../node/stores.mjs'
import { imported, packageDir, startRelay } from '../node/support.mjs'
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
const merge = { likes: { kind: 'counter' } }

for (const [name, ...builds] of [
  ['current', current, previous],
  ['previous', previous, current],
])
  for (const [what, options, change] of [
    ['an order of keys', {}, { shapes: { b: 2, a: 1 } }],
    ['a run of sets', {}, { shapes: { a: 1, b: 2, ...Array(40).fill(0) } }],
    ['an added rule', { merge }, { likes: 1 }],
  ])
    it(`both builds follow ${what}, with the ${name} one judging`, async (t) => {
      const open = await openRoom(t, { initial })
      const founder = await open(previous)
      founder.set('shapes', { a: 0, b: 2 })
      await settle(founder)
      await founder.close()
      const [judge, page] = [await open(builds[0], options), await open(builds[1], options)]
      page.set({ ...initial, ...change })
      await settle(page, judge)
      const expected = [JSON.stringify({ ...initial, ...change }), []]
      for (const it of [judge, page])
        assert.deepEqual([JSON.stringify(it.get()), it.problems], expected)
      assert.equal(judge.node.status().role, 'judge')
    })
