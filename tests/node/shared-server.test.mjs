// The channel `socket.io` on an HTTP server where the application has sockets of its own.
import assert from 'node:assert/strict'
import { once } from 'node:events'
import http from 'node:http'
import { createRequire } from 'node:module'
import path from 'node:path'
import { describe, it } from 'node:test'
import { Server } from 'socket.io'
import { io } from 'socket.io-client'
import WebSocket, { WebSocketServer } from 'ws'
import { closeAll, imported as conflux, methods, packageDir, reduce } from './support.mjs'

const { enhanceServerForSocketIOChannel: enhance } = createRequire(
  path.join(packageDir, 'package.json'),
)('conflux-wasm/socket.io')

const listen = async (server) => {
  await once(server.listen(0, '127.0.0.1'), 'listening')
  return `http://127.0.0.1:${server.address().port}`
}

/** Forms a cluster with one node for each of these `io` functions. */
const assertClusterWorks = async (host, clients) => {
  const nodes = clients.map((io, index) =>
    conflux({
      id: `n${index}`,
      clusterSize: clients.length,
      channel: { name: 'socket.io', host, channel: 'app', io },
      methods,
      reduce,
    }),
  )
  assert.equal(await nodes[0].perform('append', ['x'], 60_000).finally(() => closeAll(nodes)), 'x')
}

describe('an application with its own socket.io server', () => {
  for (const order of ['before', 'after']) {
    it(`keeps its clients and sees no nodes, if it is attached ${order} Conflux`, async (t) => {
      const server = http.createServer((_, response) => response.end('the page'))
      const app = new Server()
      if (order === 'before') app.attach(server)
      const close = enhance(server)
      if (order === 'after') app.attach(server)
      t.after(() => Promise.all([app.close(), close()]))
      let connections = 0
      app.on('connection', (socket) => {
        connections++
        socket.on('echo', (text, answer) => answer(text))
      })
      const host = await listen(server)
      await assertClusterWorks(host, [io, io])
      for (const transports of [['websocket'], ['polling'], ['polling', 'websocket']]) {
        const client = io(host, { transports, forceNew: true, reconnection: false })
        if (transports.length === 2) await once(client.io.engine, 'upgrade')
        assert.equal(await client.emitWithAck('echo', 'hello'), 'hello')
        client.close()
      }
      assert.equal(connections, 3)
      assert.equal(await (await fetch(host)).text(), 'the page')
    })
  }

  it('on another path leaves the nodes to Conflux', async (t) => {
    const server = http.createServer()
    new Server(server, { path: '/chat' })
    t.after(enhance(server))
    const host = await listen(server)
    await assertClusterWorks(host, [io, io])
  })
})

it('an application may take its time to accept a WebSocket of its own', async (t) => {
  const server = http.createServer()
  t.after(enhance(server, { destroyUpgradeTimeout: 1 }))
  const sockets = new WebSocketServer({ noServer: true })
  // Timers fire in order, so this one comes after socket.io's.
  server.on('upgrade', (...request) =>
    setTimeout(() => sockets.handleUpgrade(...request, (socket) => socket.close(4000)), 20),
  )
  const [code] = await once(new WebSocket(`${await listen(server)}/live`), 'close')
  assert.equal(code, 4000)
})
