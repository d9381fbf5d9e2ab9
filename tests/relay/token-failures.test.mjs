// What a token request's answer means to a page, and what an early request may not do.
import assert from 'node:assert/strict'
import { once } from 'node:events'
import http from 'node:http'
import { it } from 'node:test'
import express from 'express'
import Fastify from 'fastify'
import WebSocket from 'ws'
import { createShared } from '../node/documents.mjs'
import { imported as conflux } from '../node/support.mjs'
import { appServer, siteOf } from './app-server.mjs'
import { eventually } from './support.mjs'

const shared = { initial: { title: '' } }
const start = (t, authorize) =>
  appServer(t, { methods: undefined, reduce: undefined, shared, authorize })

const listen = async (t, web) => {
  await once(web.listen(0, '127.0.0.1'), 'listening')
  t.after(() => web.close().closeAllConnections())
  return siteOf(web)
}

const open = async (t, channel) => {
  const board = createShared({ ...shared, conflux, room: 'r', channel: { WebSocket, ...channel } })
  t.after(board.close)
  ;(await board.loaded()).on('error', () => {})
  return board
}

for (const [status, access] of [
  ...[408, 429, 500, 502, 521, 530].map((status) => [status, null]),
  [404, 'denied'],
])
  it(`a proxy's ${status} is ${access ? 'a denial' : 'an outage'}`, async (t) => {
    const url = await listen(
      t,
      http.createServer((_, response) => response.writeHead(status).end()),
    )
    const token = () => Promise.reject(Object.assign(new Error(`got ${status}`), { status }))
    for (const channel of [{ url }, { url, token }]) {
      const board = await open(t, channel)
      await eventually(() => board.node.status().reason?.includes(`${status}`))
      assert.equal(board.status().access, access)
    }
  })

it('a failure of `authorize` is no outage', async (t) => {
  const server = await appServer(t, {
    methods: undefined,
    reduce: undefined,
    shared,
    authorize: () => Promise.reject(new Error('a bug')),
    onError() {},
  })
  const board = await open(t, { url: `${siteOf(await server.listen(0, '127.0.0.1'))}/conflux` })
  await eventually(() => board.status().access === 'denied')
})

/** Like a session middleware: a request without a cookie gets a new session, also with a 401. */
const cookieFor = ({ cookie }) => `${cookie ?? 'session=new'}; Path=/`
const authorize = ({ headers }) => headers['x-user'] && { sub: headers['x-user'], role: 'write' }

const FRAMEWORKS = {
  Express(t, server) {
    const session = (request, response, next) => {
      // express-session sets its cookie when the headers are written.
      const { writeHead } = response
      response.writeHead = (...all) =>
        writeHead.apply(response.setHeader('set-cookie', cookieFor(request.headers)), all)
      next()
    }
    const web = http.createServer(express().use(session, server.express()))
    server.attach(web)
    return listen(t, web)
  },
  async Fastify(t, server) {
    const app = Fastify({ forceCloseConnections: true })
    app.addHook('onSend', async (request, reply) => {
      reply.header('set-cookie', cookieFor(request.headers))
    })
    await app.register(server.fastify())
    t.after(() => app.close())
    return app.listen({ port: 0, host: '127.0.0.1' })
  },
}

for (const [name, mount] of Object.entries(FRAMEWORKS))
  it(`${name}: an early token request sets no cookie`, async (t) => {
    const site = await mount(t, await start(t, authorize))
    const ask = async (query, headers) => {
      const response = await fetch(`${site}/conflux/token?room=r${query}`, {
        method: 'POST',
        headers,
      })
      return [response.status, response.headers.get('set-cookie')]
    }
    const [ann, session] = [{ 'x-user': 'ann' }, { cookie: 'session=old' }]
    assert.deepEqual(await ask('&early=1'), [401, null])
    assert.deepEqual(await ask('&early=1', { ...ann, ...session }), [200, null])
    assert.deepEqual(await ask('&early=1', ann), [203, null])
    assert.deepEqual(await ask('', ann), [200, 'session=new; Path=/'])
  })
