// Every route and socket against every credential.
import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { it } from 'node:test'
import { call, connect, enter, judge, openapi, revoke, secured, sign } from './backend.mjs'
import { FILES, idOf } from './files.mjs'
import { join, relay } from './support.mjs'

const token = (claims, key) => sign({ role: 'judge', roomPrefix: 'doc-', ...claims }, key)
const ROLES = ['read', 'write', 'judge']

/**
 * The table's columns. Requests are for the room `doc-1` or the prefix `doc-`. Each invalid token
 * is a judge's, with one flaw.
 */
const CREDENTIALS = {
  none: undefined,
  'other key': token({}, 'x'.repeat(40)),
  expired: token({ exp: Date.now() / 1000 - 61 }),
  revoked: token({ sub: 'revoked' }),
  'other room': token({ room: 'doc-*', roomPrefix: undefined }),
  'other prefix': token({ roomPrefix: 'doc-2' }),
  ...Object.fromEntries(
    ROLES.map((role) => [`room ${role}`, token({ role, room: 'doc-1', roomPrefix: undefined })]),
  ),
  ...Object.fromEntries(ROLES.map((role) => [`prefix ${role}`, token({ role })])),
  'open relay': undefined,
}

/** An HTTP status or a close code. */
const TABLE = {
  //                                      other               other other  room              prefix            open
  //                                 none key   expir. revok. room  prefix read write judge  read write judge  relay
  'GET /healthz': '200  200   200    200    200   200    200  200   200    200  200   200    200',
  'GET /readyz': '200  200   200    200    200   200    200  200   200    200  200   200    200',
  'GET /metrics': '200  200   200    200    200   200    200  200   200    200  200   200    200',
  'GET /api/rooms': '401  401   401    401    403   403    403  403   403    200  200   200    403',
  'GET /api/rooms/{room}':
    '401  401   401    401    403   403    200  200   200    200  200   200    200',
  'GET /api/rooms/{room}/info':
    '401  401   401    401    403   403    200  200   200    200  200   200    200',
  'GET /api/rooms/{room}/state':
    '401  401   401    401    403   403    200  200   200    200  200   200    200',
  'GET /api/rooms/{room}/actions':
    '401  401   401    401    403   403    200  200   200    200  200   200    200',
  // The tokens lack the claim, and the open relay keeps none. history.test.mjs has the other cases.
  ...Object.fromEntries(
    ['', '/actions', '/state'].map((path) => [
      `GET /api/rooms/{room}/history${path}`,
      '401  401   401    401    403   403    403  403   403    403  403   403    404',
    ]),
  ),
  'DELETE /api/rooms/{room}/history':
    '401 401  401    401    403   403    403  403   403    403  403   403    403',
  'PUT /api/rooms/{room}/history/state':
    '401 401  401    401    403   403    403  403   403    403  403   403    403',
  'GET /api/rooms/{room}/files':
    '401  401   401    401    403   403    403  403   200    403  403   200    403',
  'POST /api/rooms/{room}/files/cleanup':
    '401  401   401    401    403   403    403  403   200    403  403   200    403',
  'POST /api/rooms/{room}/files/states':
    '401  401   401    401    403   403    200  200   200    200  200   200    404',
  'PUT /api/rooms/{room}/files/{id}':
    '401  401   401    401    403   403    403  200   200    403  200   200    404',
  'GET /api/rooms/{room}/files/{id}':
    '401  401   401    401    403   403    200  200   200    200  200   200    404',
  'DELETE /api/rooms/{room}/files/{id}':
    '401  401   401    401    403   403    403  403   200    403  403   200    404',
  'POST /api/rooms/{room}/perform':
    '401  401   401    401    403   403    403  200   200    403  200   200    200',
  'DELETE /api/rooms/{room}':
    '401  401   401    401    403   403    403  403   403    403  403   200    403',
  'PUT /api/rooms/{room}':
    '401  401   401    401    403   403    403  403   200    403  403   200    403',
  'POST /api/revocations':
    '401  401   401    401    403   403    403  403   200    403  403   200    403',
  'room socket': '4401 4401  4419   4401   4403  4403   open open  open   open open  open   open',
  'perform on a socket':
    'no   no    no     no     no    no     no   yes   yes    no   yes   yes    yes',
  'token renewal': 'no   no    no     no     no    no     yes  yes   yes    yes  yes   yes    no',
  'announcement socket':
    '4401 4401  4419   4401   4403  4403   4403 4403  open   4403 4403  open   4403',
  // Each stream has a token of its own.
  'socket for streams':
    '4401 4401  4419   4401   open  open   4403 4403  open   4403 4403  open   4403',
  'cluster socket':
    '403  403   403    403    403   403    403  403   403    403  403   403    open',
}

/** A token for the test's own requests, which the open relay would refuse. */
const tokenFor = (server, claims) => (server.hasKey ? token(claims) : undefined)

/** Whether a unique action is in the room's log. */
const isCommitted = async (server, id) =>
  (await call(server, 'GET /api/rooms/{room}', { token: tokenFor(server) })).body.actions.some(
    ({ action }) => action === id,
  )

const SOCKETS = {
  'room socket': async (t, server, credential) => (await enter(t, server, credential)).outcome,
  async 'perform on a socket'(t, server, credential) {
    const id = randomUUID()
    await Promise.allSettled([
      join(t, server, { room: 'doc-1', token: credential }).perform('append', [id]),
    ])
    return (await isCommitted(server, id)) ? 'yes' : 'no'
  },
  /**
   * The relay ignores a bad token. It acts on a valid one of another user by asking for a
   * reconnect.
   */
  async 'token renewal'(t, server, credential) {
    const socket = await enter(t, server, tokenFor(server, { sub: 'previous' }))
    socket.send({ token: credential ?? '' })
    return { open: 'no', 1001: 'yes' }[await socket.probe()]
  },
  'announcement socket': async (t, server, credential) =>
    (await connect(t, server, '/ws/judges', { token: credential, room: 'doc-1' })).outcome,
  'socket for streams': async (t, server, credential) =>
    (await connect(t, server, '/ws/judges?streams', { token: credential })).outcome,
  'cluster socket': async (t, server, credential) =>
    (await connect(t, server, '/ws?room=doc-1&id=a&notices=1', { token: credential })).outcome,
}

/** Returns the status, and checks that the request has had an effect only if it was allowed. */
const request = async (route, server, credential) => {
  const id = randomUUID()
  const victim = tokenFor(server, { sub: id })
  const isRevoked = async () =>
    (await call(server, 'GET /api/rooms/{room}', { token: victim })).status === 401
  const isDeleted = async () =>
    (await call(server, 'GET /api/rooms/{room}', { token: tokenFor(server), room: `doc-x${id}` }))
      .status === 410
  const file = { id: idOf(id), body: Buffer.from(id) }
  const onFile = (method, body) =>
    call(server, `${method} /api/rooms/{room}/files/{id}`, {
      token: tokenFor(server),
      id: file.id,
      body,
    })
  if (/^(GET|DELETE) .*files/.test(route)) await onFile('PUT', file.body)
  const fileHas = (status) => async () => (await onFile('GET')).status === status
  const { hasEffect, ...input } =
    {
      'PUT /api/rooms/{room}/files/{id}': { ...file, hasEffect: fileHas(200) },
      'GET /api/rooms/{room}/files/{id}': { id: file.id },
      'DELETE /api/rooms/{room}/files/{id}': { id: file.id, hasEffect: fileHas(410) },
      'POST /api/rooms/{room}/files/cleanup': { body: { used: [] } },
      'POST /api/rooms/{room}/files/states': { body: { ids: [file.id] } },
      'GET /api/rooms/{room}/history/state': { query: { index: 1 } },
      'DELETE /api/rooms/{room}/history': { query: { before: 1 } },
      'GET /api/rooms': { query: { prefix: 'doc-' } },
      'POST /api/rooms/{room}/perform': {
        body: { method: 'append', args: [id] },
        hasEffect: () => isCommitted(server, id),
      },
      // Another room, which only the tokens with the prefix cover.
      'DELETE /api/rooms/{room}': { room: `doc-x${id}`, hasEffect: isDeleted },
      'POST /api/revocations': { body: { sub: id, room: 'doc-1' }, hasEffect: isRevoked },
    }[route] ?? {}
  const { status, body } = await call(server, route, { token: credential, ...input })
  if (body instanceof Response) await body.body.cancel()
  if (hasEffect) assert.equal(await hasEffect(), status === 200)
  return status
}

it('the table has every route of the OpenAPI file', () => {
  const routes = Object.entries(openapi.paths).flatMap(([path, methods]) =>
    Object.keys(methods).map((method) => `${method.toUpperCase()} ${path}`),
  )
  assert.deepEqual(Object.keys(TABLE).sort(), [...routes, ...Object.keys(SOCKETS)].sort())
})

it('each credential gets exactly its access', async (t) => {
  const [closed, open] = await Promise.all([secured(t, FILES), relay(t, ['--memory'])])
  await Promise.all([
    judge(t, closed, 'doc-1'),
    judge(t, open, 'doc-1'),
    revoke(closed, { sub: 'revoked' }, token()),
  ])
  for (const [route, row] of Object.entries(TABLE)) {
    await t.test(route, async (t) => {
      const [cells, actual, expected] = [row.split(/ +/), {}, {}]
      for (const [name, credential] of Object.entries(CREDENTIALS)) {
        const server = name === 'open relay' ? open : closed
        actual[name] = String(
          await (SOCKETS[route]?.(t, server, credential) ?? request(route, server, credential)),
        )
        expected[name] = cells.shift()
      }
      assert.deepEqual(actual, expected)
    })
  }
})
