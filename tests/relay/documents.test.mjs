// The option `shared` of `createServer`.
import assert from 'node:assert/strict'
import { it } from 'node:test'
import WebSocket from 'ws'
import { createShared } from '../node/documents.mjs'
import { imported as conflux } from '../node/support.mjs'
import { listening } from './app-server.mjs'
import { eventually } from './support.mjs'

const board = { room: 'r', initial: { owner: 'ann', title: '' } }
const serve = (t, options) => listening(t, { methods: undefined, reduce: undefined, ...options })

it('validate sees the user and the defaults, and a deleted room shows in the status', async (t) => {
  t.mock.method(console, 'warn', () => {})
  const validate = ({ paths }, { owner }, { claims }) =>
    claims.sub === owner || `${paths} is locked`
  const server = await serve(t, { shared: createShared(board), validate })
  const rejected = []
  const [ann, bob] = ['ann', 'bob'].map((cookie) => {
    const channel = { url: `${server.site}/conflux`, headers: { cookie }, WebSocket }
    const page = createShared({
      ...board,
      conflux,
      channel,
      onRejected: (it) => rejected.push(it.message),
    })
    t.after(page.close)
    return page
  })
  ann.set('title', 'Plan')
  await eventually(() => bob.get().title === 'Plan')
  bob.set('title', 'Mine')
  await eventually(() => rejected.length > 0)
  assert.deepEqual([bob.get().title, rejected], ['Plan', ['title is locked']])
  await server.fetch('/api/rooms/r', { method: 'DELETE' })
  await eventually(() => ann.status().error?.code === 'ROOM_DELETED')
})

it('refuses options that it would ignore', async (t) => {
  for (const options of [{ reduce() {} }, { validate() {} }, { shared: true }])
    await assert.rejects(serve(t, { shared: { validate() {} }, ...options }), {
      code: 'INVALID_OPTIONS',
    })
})
