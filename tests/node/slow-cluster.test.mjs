// Fixed clusters whose nodes each have a connection with little bandwidth.
import assert from 'node:assert/strict'
import { randomBytes } from 'node:crypto'
import { describe, it } from 'node:test'
import WebSocket from 'ws'
import { needs } from '../needs.mjs'
import { limitedLink } from '../network.mjs'
import { startRedis } from './servers.mjs'
import { closeAll, freePort, imported as conflux, leaderOf, startRelay } from './support.mjs'

const SIZE = 600_000

const kinds = {
  websocket: {
    start: async (port) => (await startRelay({ port })).stop,
    options: (port) => ({ url: `ws://127.0.0.1:${port}/ws`, room: 'slow', WebSocket }),
  },
  redis: {
    skip: needs('redis'),
    start: startRedis,
    options: (port) => ({ connectionString: `redis://127.0.0.1:${port}`, channelName: 'slow' }),
  },
}

describe('a fixed cluster on slow connections', { concurrency: true }, () => {
  for (const [name, { skip, start, options }] of Object.entries(kinds))
    it(`sends a large perform once over ${name}, and keeps its leader`, { skip }, async (t) => {
      const port = await freePort()
      const stop = await start(port)
      const ids = ['a', 'b', 'c']
      const links = await Promise.all(ids.map(() => limitedLink(port, { rtt: 10, up: 20 })))
      const nodes = ids.map((id, at) =>
        conflux({
          id,
          clusterSize: ids.length,
          channel: { name, ...options(links[at].port) },
          // Long enough for a busy test machine, and shorter than the upload.
          electionTimeout: { min: 1000, max: 1200 },
          methods: { add: (text) => ({ type: 'add', text }) },
          reduce: (length, action) => (action ? length + action.text.length : 0),
        }),
      )
      t.after(async () => {
        await closeAll(nodes)
        await Promise.all(links.map((link) => link.stop()))
        await stop()
      })
      await Promise.all(nodes.map((node) => node.perform('add', [''])))
      const leader = nodes.indexOf(await leaderOf(nodes))
      const client = (leader + 1) % ids.length
      const { term } = nodes[leader].status()
      links[client].set({ up: 1.8 })

      await nodes[client].perform('add', [randomBytes(SIZE / 2).toString('hex')])
      // This one waits behind any copies.
      await nodes[client].perform('add', ['x'])
      await Promise.all(nodes.map((node) => node.read()))

      for (const node of nodes) assert.equal(node.getState(), SIZE + 1)
      const copies = links.map((link) => link.bytes.up / SIZE)
      t.diagnostic(`the client sent ${copies[client]} copies, and the leader ${copies[leader]}`)
      assert.ok(copies[client] < 1.2 && copies[leader] < 2 * 1.2)
      assert.equal(nodes[leader].status().term, term)
    })
})
