// Stores with `sync` beside the last release that has patches only.
import assert from 'node:assert/strict'
import { createRequire } from 'node:module'
import path from 'node:path'
import { it } from 'node:test'
import WebSocket from 'ws'
import { createStore } from 'zustand/vanilla'
import { release } from '../releases.mjs'
import { edit, openStore, race, settle, warnings } from './stores.mjs'
import { startRelay } from './support.mjs'

const { skip, packageDir, conflux } = release('d5a1734')
const initial = { customer: { id: 'north', street: '' }, rows: [{ text: 'a' }], title: '' }

/** Returns functions that open an old and a new page in one room. */
const newRoom = async (t) => {
  const relay = await startRelay({ args: ['--memory'] })
  t.after(() => relay.stop())
  const channel = { name: 'websocket', url: `ws://${relay.address}/ws`, room: 'doc', WebSocket }
  const { shared } = createRequire(path.join(packageDir, 'package.json'))('conflux-wasm/zustand')
  const openOld = () => {
    const api = createStore(shared(() => initial, { conflux, sync: Object.keys(initial), channel }))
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
