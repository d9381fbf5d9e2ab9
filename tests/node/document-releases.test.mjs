// A document with methods beside the last release that has none.
import assert from 'node:assert/strict'
import path from 'node:path'
import { it } from 'node:test'
import { pathToFileURL } from 'node:url'
import WebSocket from 'ws'
import { release } from '../releases.mjs'
import { createShared } from './documents.mjs'
import { settle } from './stores.mjs'
import { imported as conflux, startRelay } from './support.mjs'

const old = release('802b3c9')
const initial = { cards: [], text: '' }
const methods = {
  add(id) {
    const { cards, text } = this.getProvisionalState()
    return { cards: [...cards, { id }], text: text + id.repeat(300) }
  },
}

/** Returns functions that open an old and a new page. The first page is the judge. */
const newRoom = async (t) => {
  const relay = await startRelay({ args: ['--memory'] })
  t.after(() => relay.stop())
  const channel = { name: 'websocket', url: `ws://${relay.address}/ws`, WebSocket }
  const earlier = await import(pathToFileURL(path.join(old.packageDir, 'sharednode.js')).href)
  const open = async (create, options) => {
    const page = create({ room: 'r', channel, initial, ...options })
    t.after(page.close)
    await page.ready()
    return page
  }
  return [
    (id) => open(earlier.createShared, { conflux: old.conflux, name: id }),
    () => open(createShared, { conflux, methods }),
  ]
}

it("an old page shows a method's result, and edits it", { skip: old.skip }, async (t) => {
  const [openOld, openNew] = await newRoom(t)
  const [judge, page] = [await openNew(), await openOld('guest')]
  for (const id of 'ab') await judge.perform('add', [id])
  await settle(page)
  page.set('cards', (cards) => cards.toReversed())
  await settle(page, judge)
  const state = { cards: [{ id: 'b' }, { id: 'a' }], text: 'a'.repeat(300) + 'b'.repeat(300) }
  assert.deepEqual([page.get(), judge.get()], [state, state])
})

it('an old judge rejects a method, and the page rolls it back', { skip: old.skip }, async (t) => {
  const [openOld, openNew] = await newRoom(t)
  await openOld('judge')
  const page = await openNew()
  await assert.rejects(page.perform('add', ['a']), { code: 'UNKNOWN_METHOD' })
  assert.deepEqual(page.get(), initial)
})
