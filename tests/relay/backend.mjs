// Uses a relay with tokens as a backend does. Every exchange is checked against the package's
// OpenAPI file.
import assert from 'node:assert/strict'
import { createHmac, randomUUID } from 'node:crypto'
import { once } from 'node:events'
import { createRequire } from 'node:module'
import path from 'node:path'
import { Validator } from '@seriousme/openapi-schema-validator'
import Ajv from 'ajv/dist/2020.js'
import WebSocket from 'ws'
import { packageDir, until } from '../node/support.mjs'
import { folderWith, join, relay, secret } from './support.mjs'

export const openapi = createRequire(path.join(packageDir, 'package.json'))(
  'conflux-wasm/openapi.json',
)
// Clients should tolerate new fields, but here an undocumented one is an error.
const closed = JSON.parse(JSON.stringify(openapi), (_, value) =>
  value?.properties ? { ...value, additionalProperties: false } : value,
)
const { paths, components } = new Validator().resolveRefs({ specification: closed })
const ajv = new Ajv({ allowUnionTypes: true, formats: { double: true } })
const keyFile = path.join(folderWith({ key: secret }), 'key')

export const { schemas } = components
export const conforms = (schema, value) =>
  assert.ok(ajv.validate(schema, value), `${ajv.errorsText()} in ${JSON.stringify(value)}`)

/** Unlike `signToken`, this also signs invalid claims. */
export const sign = (claims, key = secret) => {
  const now = Date.now() / 1000
  const parts = [
    { alg: 'HS256' },
    { sub: 'ada', role: 'write', iat: now, exp: now + 600, ...claims },
  ]
  const text = parts
    .map((part) => Buffer.from(JSON.stringify(part)).toString('base64url'))
    .join('.')
  return `${text}.${createHmac('sha256', key).update(text).digest('base64url')}`
}

export const judgeToken = (claims) =>
  sign({ sub: 'server', role: 'judge', roomPrefix: '', ...claims })

export const secured = (t, args = [], options = {}) =>
  relay(t, ['--auth-key', keyFile, ...args], options)

/** Judges a room until the test ends. */
export const judge = async (t, server, room) => {
  const node = join(t, server, { room, token: server.hasKey ? judgeToken({ room }) : undefined })
  // A read of an empty room can resolve before the relay has stored who its judge is.
  await until([node], () => node.status().leaderId)
  await node.read()
  return node
}

/**
 * Calls a route such as `GET /api/rooms/{room}`. The `body` of an event stream is the unread
 * response.
 */
export const call = async (
  server,
  route,
  { token, room = 'doc-1', id, query = {}, headers = {}, body } = {},
) => {
  const [method, template] = route.split(' ')
  const url = `http://${server.address}${template.replace('{room}', encodeURIComponent(room)).replace('{id}', id)}?${new URLSearchParams(query)}`
  const response = await fetch(url, {
    method,
    headers: { ...headers, ...(token && { authorization: `Bearer ${token}` }) },
    body: body instanceof Uint8Array ? body : JSON.stringify(body),
  })
  const [status, [type]] = [response.status, response.headers.get('content-type').split(';')]
  const { parameters, requestBody, responses } = paths[template][method.toLowerCase()]
  const schema = responses[status]?.content[type]?.schema
  assert.ok(schema, `${route} does not document ${status} as ${type}`)
  if (response.ok) {
    const json = requestBody?.content['application/json']
    if (json) conforms(json.schema, body)
    for (const [name, value] of Object.entries({ ...query, ...headers }))
      conforms(parameters.find((it) => it.name === name).schema, value)
  }
  if (type === 'text/event-stream') return { status, body: response }
  if (type === 'application/octet-stream')
    return { status, headers: response.headers, body: Buffer.from(await response.arrayBuffer()) }
  const received = await (type === 'application/json' ? response.json() : response.text())
  conforms(schema, received)
  const code = received.error?.code
  if (code && status !== 422)
    assert.ok(
      responses[status].description.includes(`\`${code}\``),
      `${route} does not document ${code}`,
    )
  return { status, code, body: received }
}

export const revoke = async (server, body, token = judgeToken()) => {
  const answer = await call(server, 'POST /api/revocations', { token, body })
  assert.equal(answer.status, 200, answer.body.error?.message)
  return answer.body.revokedAt
}

/**
 * Opens a WebSocket. Its `outcome` is 'open' if the relay replies to `hello`, or else the close
 * code or HTTP status.
 */
export const connect = async (t, server, target, hello) => {
  const socket = new WebSocket(`ws://${server.address}${target}`)
  t.after(() => socket.terminate())
  const closed = once(socket, 'close').then(
    ([code]) => code,
    ({ message }) => Number(/response: (\d+)/.exec(message)?.[1]),
  )
  socket.on('message', (_, isBinary) => isBinary || socket.emit('notice'))
  const reply = () =>
    Promise.race([
      closed,
      once(socket, 'notice').then(
        () => 'open',
        () => closed,
      ),
    ])
  const send = (message) => socket.send(JSON.stringify(message))
  socket.on('open', () => send(hello))
  const probe = () => {
    send({})
    return reply()
  }
  return { socket, outcome: await reply(), closed, send, probe }
}

export const enter = (t, server, token, room = 'doc-1') =>
  connect(t, server, `/ws?room=${room}`, { secret: randomUUID(), token, flow: true, epoch: 0 })
