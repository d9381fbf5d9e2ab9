// Following a step in CHANGELOG.md works. These are the steps of 0.6.0 that need a server, and that no
// other test follows.
import assert from 'node:assert/strict'
import { renameSync } from 'node:fs'
import path from 'node:path'
import { it } from 'node:test'
import { createShared } from '../node/documents.mjs'
import { imported as conflux } from '../node/support.mjs'
import { secured } from './backend.mjs'
import { serve, text, visit } from './filling.mjs'
import { serveInProcess } from './server-process.mjs'
import { serve as serveRooms, user } from './service.mjs'
import { folderWith } from './support.mjs'

it('if pages call a method that only the server has, an empty declaration admits them', async (t) => {
  const shared = { initial: { title: '' }, methods: { rename() {} } }
  const server = await serve(t, { shared, methods: { rename: (title) => ({ title }) } })
  const channel = { url: `${server.site}/conflux`, headers: { cookie: 'ann' } }
  const page = createShared({ ...shared, conflux, room: 'r', channel })
  t.after(page.close)
  await page.perform('rename', ['Plan'])
  assert.deepEqual((await server.read('r')).state, { title: 'Plan' })
})

it('if you move the data folder, naming it in `data` keeps the rooms', async (t) => {
  const [inside, outside] = ['conflux-data', 'rooms'].map((name) => path.join(folderWith(), name))
  const old = await serve(t, { data: inside })
  const ann = await visit(t, old)
  await ann.add('kept')
  await ann.page.close()
  await old.close()
  renameSync(inside, outside)
  const { state } = await (await serve(t, { data: outside })).read('r')
  assert.equal(state.other[0].content, 'kept')
})

it('if users should read a message from `serveRooms`, a returned `Error` has it', async (t) => {
  const server = await secured(t)
  await serveRooms(t, server, { methods: { buy: () => new Error('Sold out') } })
  await assert.rejects(user(t, server).perform('buy'), { message: 'Sold out' })
})

it('if a room may grow beyond its limit, a higher `maxStateBytes` lets it', async (t) => {
  const data = path.join(folderWith(), 'data')
  const old = await serve(t, { data, maxStateBytes: 1e5 })
  const ann = await visit(t, old)
  assert.equal((await ann.fill(text(3e4))).code, 'TOO_LARGE')
  await ann.page.close()
  await old.close()
  const bob = await visit(t, await serve(t, { data, maxStateBytes: 1e6 }))
  assert.equal(await bob.add(text(5e5)(0)), undefined)
  assert.ok(bob.bytes() > 5e5)
})

it('if your server has a small heap, a higher `--max-old-space-size` lets a room grow', async (t) => {
  const objects = () => [0, Array.from({ length: 300_000 }, () => ({}))]
  const small = await serveInProcess(t, { heap: 96 })
  const ann = await visit(t, small)
  assert.match((await ann.fill(objects)).message, /--max-old-space-size/)
  await ann.page.close()
  await small.stop('SIGTERM')
  const bob = await visit(t, await serveInProcess(t, { heap: 1024, data: small.data }))
  assert.equal(await bob.add(objects()), undefined)
})
