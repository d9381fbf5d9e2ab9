// Stores with `sync` beside the last release that has patches only, and the last without kinds.
import assert from 'node:assert/strict'
import { createRequire } from 'node:module'
import path from 'node:path'
import { it } from 'node:test'
import WebSocket from 'ws'
import { createStore } from 'zustand/vanilla'
import { release } from '../releases.mjs'
import { edit, missesOf, openStore, race, settle, warnings } from './stores.mjs'
import { startRelay } from './support.mjs'

const [withPatches, withoutKinds] = ['d5a1734', '4dcc88e'].map(release)
const { skip } = withPatches
const initial = { customer: { id: 'north', street: '' }, rows: [{ text: 'a' }], title: '' }

/** Returns functions that open an old and a new page in one room. */
const newRoom = async (t, { packageDir, conflux } = withPatches) => {
  const relay = await startRelay({ args: ['--memory'] })
  t.after(() => relay.stop())
  const channel = { name: 'websocket', url: `ws://${relay.address}/ws`, room: 'doc', WebSocket }
  const { shared } = createRequire(path.join(packageDir, 'package.json'))('conflux-wasm/zustand')
  const openOld = (options) => {
    const api = createStore(
      shared(() => initial, { conflux, sync: Object.keys(initial), channel, ...options }),
    )
    t.after(() => api.conflux.node.close())
    return { ...api.conflux, get: api.getState, set: api.setState }
  }
  return [openOld, (options) => openStore(t, 'redux', initial, { channel, ...options })]
}

for (const isJudgeOld of [true, false]) {
  it(
    `old and new pages agree, with ${isJudgeOld ? 'an old' : 'a new'} judge`,
    { skip },
    async (t) => {
      warnings(t)
      const [openOld, openNew] = await newRoom(t)
      const judge = isJudgeOld ? openOld() : openNew()
      edit(judge, (d) => (d.title = d.customer.street = 'first'))
      await settle(judge)
      const [old, page] = [openOld(), openNew()]
      await settle(old, page)
      await race(
        [old, (d) => (d.customer = { id: 'south', street: 'South' })],
        [page, (d) => (d.title = d.customer.street = 'late')],
      )
      // Only a new judge knows that the street was meant for another customer.
      const customer = { id: 'south', street: isJudgeOld ? 'late' : 'South' }
      const expected = { ...initial, customer, title: 'late' }
      assert.deepEqual(
        [old.get(), page.get(), page.rejected.length],
        [expected, expected, +!isJudgeOld],
      )
    },
  )
}

it('a higher `version` with `merge` stops old pages, and keeps their data', { skip }, async (t) => {
  const [openOld, openNew] = await newRoom(t)
  const old = openOld()
  edit(old, (d) => d.rows.push({ text: 'b' }))
  await settle(old)
  const outdated = new Promise((resolve) => old.node.on('outdated', resolve))
  const page = openNew({ merge: true, version: 2 })
  await page.node.ready
  edit(page, (d) => (d.rows[1].text = 'new'))
  await Promise.all([settle(page), outdated])
  const texts = ({ get }) => get().rows.map(({ text }) => text)
  assert.deepEqual(
    [texts(old), texts(page)],
    [
      ['a', 'b'],
      ['a', 'new'],
    ],
  )
})

it('an old page refuses a room with `merge` if the `version` is the same', { skip }, async (t) => {
  warnings(t)
  const [openOld, openNew] = await newRoom(t)
  await settle(openNew({ merge: true }))
  await assert.rejects(openOld().node.ready, /raise `version`/)
})

for (const isJudgeOld of [true, false]) {
  it(
    `without kinds, ${isJudgeOld ? 'an old' : 'a new'} judge and an old page read slots and gestures`,
    { skip: withoutKinds.skip },
    async (t) => {
      warnings(t)
      const [openOld, openNew] = await newRoom(t, withoutKinds)
      const judge = (isJudgeOld ? openOld : openNew)({ merge: true })
      const points = (scale) => [...Array(20).keys()].map((i) => [scale * i, scale])
      edit(
        judge,
        (d) => (d.customer = { seats: [{ id: 'a' }, null, { id: 'b' }], points: points(1) }),
      )
      await settle(judge)
      const [old, page] = [openOld({ merge: true }), openNew({ merge: true })]
      await settle(old, page)
      page.node.simulate({ isolated: true })
      const misses = missesOf(page)
      const end = page.gesture()
      for (const scale of [2, 3, 4]) await edit(page, (d) => (d.customer.points = points(scale)))
      const seats = [null, { id: 'a' }, { id: 'b', note: '!' }]
      await race(
        [old, (d) => d.rows.pop()],
        [page, (d) => (d.customer.seats = seats), (d) => (d.rows[0].text = 'late')],
      )
      end()
      assert.deepEqual(old.node.getState(), page.node.getState())
      assert.deepEqual(
        [old.get().customer, page.rejected, misses.length],
        [{ seats, points: points(4) }, [], +!isJudgeOld],
      )
    },
  )
}
