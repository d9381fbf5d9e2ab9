// The relay reopens a room to delete it, so a page learns of a deletion only when it reconnects.
import assert from 'node:assert/strict'
import { it } from 'node:test'
import WebSocket from 'ws'
import { entry, listening, visitor } from './app-server.mjs'
import { eventually } from './support.mjs'

const { deleteRoom } = await entry('server.js')

it('an open page learns of a deletion, although `authorize` refuses deleted rooms', async (t) => {
  let role = 'write'
  const server = await listening(t, { authorize: () => ({ sub: 'ann', role }) })
  const page = visitor(t, server.site, 'ann')
  await page.perform('append', [1])
  role = null
  await deleteRoom(server, 'r')
  await eventually(() => page.errors.length > 0)
  assert.equal(page.errors[0].code, 'ROOM_DELETED')
})

it('a page reconnects with the token that it has last renewed', async (t) => {
  const server = await listening(t)
  const [sockets, sent] = [[], []]
  class Watched extends WebSocket {
    constructor(...args) {
      super(...args)
      sockets.push(this)
    }
    send(message) {
      if (typeof message === 'string') sent.push(...[JSON.parse(message).token ?? []].flat())
      super.send(message)
    }
  }
  const issue = (name) => server.token('r', { sub: 'ann', role: 'write', name })
  const [first, renewed] = [await issue('First'), await issue('Renewed')]
  const unused = [first, renewed]
  const channel = { WebSocket: Watched, token: () => unused.shift() }
  const page = visitor(t, server.site, undefined, channel)
  await page.perform('append', [1])
  // The relay sends this shortly before a token expires.
  sockets[0].emit('message', '{"renew":true}', false)
  await eventually(() => sent.length === 2)
  await deleteRoom(server, 'r')
  await eventually(() => page.errors.length > 0)
  assert.deepEqual(sent, [first, renewed, renewed])
})

it('`reconnect()` asks for a new token, also just after the room was reopened', async (t) => {
  const server = await listening(t)
  const sockets = []
  class Watched extends WebSocket {
    constructor(...args) {
      super(...args)
      sockets.push(this)
    }
  }
  let role = 'read'
  const token = () => server.token('r', { sub: 'ann', role })
  const page = visitor(t, server.site, undefined, { WebSocket: Watched, token })
  await page.ready
  sockets[0].emit('close', 1012, Buffer.from('reopened'))
  sockets[0].removeAllListeners('close').terminate()
  role = 'write'
  page.reconnect()
  await eventually(() => sockets.length === 2 && page.status().connected)
  await page.perform('append', [1])
})
