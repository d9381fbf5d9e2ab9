// The limits that `createServer` gives its relay. thousand-rooms.test.mjs fills a server.
import assert from 'node:assert/strict'
import { once } from 'node:events'
import { it } from 'node:test'
import WebSocket from 'ws'
import { listening, visitor } from './app-server.mjs'

/** Opens a socket until the test ends. It counts as a connection even before it sends a token. */
const connect = (t, { site }) => {
  const socket = new WebSocket(`${site.replace('http', 'ws')}/conflux/ws?room=r`)
  t.after(() => socket.terminate())
  return once(socket, 'open')
}

/** Resolves when a new user has performed in a room, and rejects with their first error. */
const enter = (t, { site }, room) =>
  new Promise((resolve, reject) => {
    const user = visitor(t, site, 'ann', { room })
    user.on('error', reject)
    user.perform('append', [1]).then(resolve, reject)
  })

it('a default server takes more connections than a default relay, from one address', async (t) => {
  const server = await listening(t)
  for (let count = 0; count < 1_100; count += 100)
    await Promise.all(Array.from({ length: 100 }, () => connect(t, server)))
  // A limit per address shows only after the handshake.
  await enter(t, server, 'r')
})

for (const relayArgs of [['--max-connections', 3], ['--max-connections=3']])
  it(`${JSON.stringify(relayArgs)} overrides the default`, async (t) => {
    const server = await listening(t, { relayArgs })
    // The server has one connection of its own while no room is open.
    await connect(t, server)
    await connect(t, server)
    await assert.rejects(connect(t, server), /503/)
  })

for (const flag of ['--max-rooms', '--max-per-address'])
  it(`${flag} overrides the default`, async (t) => {
    const server = await listening(t, { relayArgs: [flag, 1] })
    await enter(t, server, 'a')
    await assert.rejects(enter(t, server, 'b'), new RegExp(`see ${flag}`))
  })
