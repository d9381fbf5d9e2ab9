// `createServer` on the app's port: what it takes, what it leaves to the app, and what stays private.
import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { subscribe, unsubscribe } from 'node:diagnostics_channel'
import { once } from 'node:events'
import http from 'node:http'
import { text } from 'node:stream/consumers'
import { describe, it } from 'node:test'
import { setTimeout as sleep } from 'node:timers/promises'
import { pathToFileURL } from 'node:url'
import fastifyWebsocket from '@fastify/websocket'
import express from 'express'
import fastify from 'fastify'
import { Server as SocketIo } from 'socket.io'
import { io } from 'socket.io-client'
import WebSocket, { WebSocketServer } from 'ws'
import { modulesDir } from '../modules.mjs'
import { appServer, entry, listening, requestToken, siteOf, visitor } from './app-server.mjs'
import { eventually } from './support.mjs'

const HANDSHAKE = {
  connection: 'upgrade',
  upgrade: 'websocket',
  'sec-websocket-version': '13',
  'sec-websocket-key': `${'A'.repeat(22)}==`,
}

const echo = (socket) => socket.on('message', (data) => socket.send(data))

const listen = async (t, httpServer) => {
  await once(httpServer.listen(0, '127.0.0.1'), 'listening')
  t.after(() => httpServer.close().closeAllConnections())
  return httpServer
}

/** Unlike `fetch`, this sends the path and the headers as they are written. */
const send = async (site, path, { body, ...options } = {}) => {
  const request = http.request(site, { path, agent: false, ...options }).end(body)
  const [response] = await once(request, 'response')
  return [response.statusCode, await text(response)]
}

/** Each serves "the app" at /, and echoes on a WebSocket at /echo. */
const APPS = {
  async 'node:http and ws'(t, server) {
    const httpServer = http.createServer()
    server.attach(httpServer)
    httpServer.on('request', (_, response) => response.end('the app'))
    new WebSocketServer({ server: httpServer, path: '/echo' }).on('connection', echo)
    return listen(t, httpServer)
  },
  async 'Express and ws'(t, server) {
    const httpServer = http.createServer(express().use((_, response) => response.send('the app')))
    new WebSocketServer({ server: httpServer }).on('connection', echo)
    server.attach(httpServer)
    return listen(t, httpServer)
  },
  async 'Fastify and its WebSocket plugin'(t, server) {
    const app = fastify({ forceCloseConnections: true })
    await app.register(fastifyWebsocket)
    app.get('/', () => 'the app').get('/echo', { websocket: true }, echo)
    server.attach(app.server)
    await app.listen({ port: 0, host: '127.0.0.1' })
    t.after(() => app.close())
    return app.server
  },
}

describe("a server on the app's port", { timeout: 180_000 }, () => {
  for (const [name, start] of Object.entries(APPS)) {
    it(`works with ${name}`, async (t) => {
      const site = siteOf(await start(t, await appServer(t)))
      const socket = new WebSocket(`${site}/echo`)
      await once(socket, 'open')
      assert.equal(await visitor(t, site, 'ann').perform('append', [1]), 1)
      socket.send('hello')
      assert.equal(String(await once(socket, 'message')), 'hello,true')
      socket.terminate()
      assert.deepEqual(await send(site, '/'), [200, 'the app'])
    })
  }

  it('works beside Socket.IO, below another path', async (t) => {
    const httpServer = await listen(t, http.createServer())
    ;(await appServer(t, { path: '/app/live' })).attach(httpServer)
    new SocketIo(httpServer, { destroyUpgradeTimeout: 1 }).on('connection', (it) =>
      it.emit('hello'),
    )
    const client = io(siteOf(httpServer), { transports: ['websocket'] })
    t.after(() => client.close())
    await new Promise((resolve) => client.on('hello', resolve))
    const node = visitor(t, '', 'ann', { url: `${siteOf(httpServer)}/app/live/` })
    assert.equal(await node.perform('append', [1]), 1)
  })

  it('leaves a request that offers HTTP/2 to the app, with its body', async (t) => {
    const handle = async (request, response) => response.end(await text(request))
    const httpServer = await listen(t, http.createServer(handle))
    ;(await appServer(t)).attach(httpServer)
    const headers = { connection: 'Upgrade, HTTP2-Settings', upgrade: 'h2c' }
    const body = 'x'.repeat(300_000)
    const answer = await send(siteOf(httpServer), '/hook', { method: 'POST', headers, body })
    assert.deepEqual(answer, [200, body])
  })

  it("serves a history, and none of the operators' routes", async (t) => {
    const authorize = ({ headers: { cookie: sub } }) => ({
      sub,
      role: 'write',
      claims: { history: sub === 'ann' },
    })
    const server = await listening(t, { authorize, relayArgs: ['--history', '1'] })
    const { site } = server
    const { openHistory } = await entry('history.js')
    const ann = visitor(t, site, 'ann')
    await ann.perform('append', [1])
    const history = await openHistory(ann)
    assert.deepEqual(
      (await history.entries()).map(({ action }) => action),
      [1],
    )
    await assert.rejects(async () => (await openHistory(visitor(t, site, 'bob'))).entries(), {
      code: 'FORBIDDEN',
    })

    const headers = {
      authorization: `Bearer ${(await requestToken(site, { cookie: 'ann' })).text}`,
    }
    const route = '/conflux/api/rooms/-/history'
    for (const path of [
      '/metrics',
      '/healthz',
      '/api/rooms',
      '/api/rooms/r',
      '/ws/judges',
      '/relay.key',
      '/',
    ]) {
      for (const prefix of [
        '',
        '/conflux',
        '/conflux/ws/..',
        `${route}/../../../..`,
        `${route}/%2e%2e`,
      ])
        assert.deepEqual(await send(site, prefix + path, { headers }), [404, ''], prefix + path)
    }
    assert.equal(
      (await send(site, `${route}?name=r&before=9`, { method: 'DELETE', headers }))[0],
      405,
    )
    const [{ message }] = await once(new WebSocket(`${site}/conflux/ws/judges`), 'error')
    assert.match(message, /404/)
    assert.match(await (await server.fetch('/metrics')).text(), /conflux_rooms/)
  })

  it("does not let another site use a user's cookie", async (t) => {
    const friend = 'https://app.example.org'
    const { site } = await listening(t, { allowOrigins: [friend] })
    for (const [headers, status, allowed = null] of [
      [{ origin: site }, 200],
      [{ origin: 'https://behind-a-proxy.example.org', 'sec-fetch-site': 'same-origin' }, 200],
      [{ origin: friend, 'sec-fetch-site': 'same-site' }, 200, friend],
      [{ origin: 'https://user.example.org', 'sec-fetch-site': 'same-site' }, 403],
      [{ origin: 'http://127.0.0.1:1' }, 403],
      [{ origin: 'null' }, 403],
    ]) {
      const answer = await requestToken(site, { ...headers, cookie: 'ann' })
      assert.deepEqual(
        [answer.status, answer.headers.get('access-control-allow-origin')],
        [status, allowed],
        headers.origin,
      )
    }
    assert.equal(
      (await send(site, '/conflux/token?room=r', { headers: { cookie: 'ann' } }))[0],
      405,
    )
    const socket = new WebSocket(`${site}/conflux/ws?room=r`, { headers: { cookie: 'ann' } })
    socket.on('open', () =>
      socket.send(JSON.stringify({ secret: randomUUID(), flow: true, epoch: 0 })),
    )
    assert.equal((await once(socket, 'close'))[0], 4401)
  })

  it("limits connections by the user's address, which the user cannot forge", async (t) => {
    const server = await appServer(t, { relayArgs: ['--max-per-address', '1'] })
    const httpServer = await listen(t, http.createServer())
    server.attach(httpServer)
    let address
    httpServer.on('connection', (socket) =>
      Object.defineProperty(socket, 'remoteAddress', { value: address }),
    )
    const { text: token } = await requestToken(siteOf(httpServer), { cookie: 'ann' })
    const enter = async (from, headers) => {
      address = from
      const socket = new WebSocket(`${siteOf(httpServer)}/conflux/ws?room=r`, { headers })
      t.after(() => socket.terminate())
      socket.on('open', () =>
        socket.send(JSON.stringify({ secret: randomUUID(), token, flow: true, epoch: 0 })),
      )
      return Promise.race([
        once(socket, 'message').then(() => 'in'),
        once(socket, 'close').then(([, why]) => String(why)),
      ])
    }
    const forwarded = (address) => ({ 'x-forwarded-for': address })
    assert.deepEqual([await enter('192.0.2.1'), await enter('192.0.2.2')], ['in', 'in'])
    assert.match(await enter('192.0.2.1', forwarded('192.0.2.3')), /your address has 1 connections/)
    // A proxy on this machine is trusted.
    assert.match(await enter('127.0.0.1', forwarded('192.0.2.2')), /your address has 1 connections/)
  })

  // The sender stands in for the relay: how much fills the kernel's buffers differs by megabytes
  // from run to run, which performs would need minutes for.
  it('buffers little for a user who does not read, and stops the sender instead', async (t) => {
    const { forwardUpgrade } = await import(pathToFileURL(`${modulesDir}/forward.js`))
    const [chunk, total] = [Buffer.alloc(1 << 16), 1 << 28]
    let [sent, toUser] = [0]
    const sender = (await listen(t, http.createServer())).on('upgrade', async (_, socket) => {
      socket.write('HTTP/1.1 101 \r\nconnection: upgrade\r\nupgrade: websocket\r\n\r\n')
      for (; sent < total; sent += chunk.length)
        if (!socket.write(chunk)) await once(socket, 'drain')
      socket.end()
    })
    const gateway = (await listen(t, http.createServer())).on('upgrade', (request, socket, head) =>
      forwardUpgrade(new URL(siteOf(sender)), request, (toUser = socket), head),
    )
    const headers = { connection: 'upgrade', upgrade: 'websocket' }
    const [, user, head] = await once(
      http.get(siteOf(gateway), { headers, agent: false }),
      'upgrade',
    )
    t.after(() => user.destroy())

    await eventually(async () => {
      const before = sent
      await sleep(200)
      return sent === before && toUser.writableLength > 0
    })
    t.diagnostic(`${toUser.writableLength} bytes are buffered after ${sent}`)
    assert.ok(sent < total && toUser.writableLength < 256 << 10, `${toUser.writableLength} bytes`)
    let received = head.length
    for await (const data of user) received += data.length
    assert.equal(received, total)
  })

  for (const [answer, route, headers] of [
    ['response', 'api/rooms/-/history?name=r', {}],
    ['upgrade', 'ws?room=r', HANDSHAKE],
  ]) {
    it(`outlives a user who leaves as the relay's ${answer} arrives`, async (t) => {
      const httpServer = await listen(t, http.createServer())
      const server = await appServer(t)
      server.attach(httpServer)
      const { promise: forwarded, resolve } = Promise.withResolvers()
      let user
      const onStart = ({ response }) => (user = response)
      subscribe('http.server.request.start', onStart)
      t.after(() => unsubscribe('http.server.request.start', onStart))
      httpServer.once('connection', (socket) => (user = socket))
      const onRequest = ({ request }) => {
        if (!request.hasHeader('x-forwarded-for')) return
        unsubscribe('http.client.request.start', onRequest)
        request.prependListener(answer, ({ socket }) => {
          user.destroy()
          resolve(socket)
        })
      }
      subscribe('http.client.request.start', onRequest)

      const site = siteOf(httpServer)
      await once(http.get(`${site}/conflux/${route}`, { headers, agent: false }), 'error')
      const toRelay = await forwarded
      await eventually(() => toRelay.destroyed)
      assert.equal(await visitor(t, site, 'ann').perform('append', [1]), 1)
    })
  }
})
