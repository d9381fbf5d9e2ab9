// Getting into a room: after a failing token function, after a login, and from a crowded office.
import assert from 'node:assert/strict'
import { EventEmitter, once } from 'node:events'
import { describe, it } from 'node:test'
import WebSocket from 'ws'
import { example, openBoard, optionsIn } from './deploy-pages.mjs'
import { cluster, imported as conflux, methods, reduce, until } from './support.mjs'
import { relayWithTokens, sign } from './tokens.mjs'

const url = await relayWithTokens()

const join = (t, token, channel) => {
  const node = conflux({
    channel: { name: 'websocket', url, room: t.name, token, WebSocket, ...channel },
    methods,
    reduce,
  })
  t.after(() => node.close())
  return node
}
const nextError = (node) => new Promise((resolve) => node.on('error', resolve))

describe('reconnect()', { concurrency: true }, () => {
  it('gets a new token for an open connection, and keeps pending performs', async (t) => {
    let role = 'write'
    const node = join(t, () => sign({ room: t.name, role }))
    await until([node], () => node.status().waitingForJudge)
    const pending = node.perform('append', ['a'])
    role = 'judge'
    node.reconnect()
    await pending
    assert.deepEqual([node.status().access, node.getState()], ['judge', ['a']])
  })

  it('does not use a token that was requested before the login', async (t) => {
    let respond
    const late = new Promise((resolve) => (respond = resolve))
    const token = t.mock.fn(() => sign({ room: t.name, role: 'judge' }))
    token.mock.mockImplementationOnce(() => late)
    const node = join(t, token)
    assert.equal(token.mock.callCount(), 1)
    node.reconnect()
    respond(sign({ room: t.name, role: 'read' }))
    await node.perform('append', ['a'])
  })

  // Nine attempts take 8 s, and the backoff after them is at least 32 s.
  it('ends a backoff, and so does a perform', { timeout: 39_000 }, async (t) => {
    const endpoint = new EventEmitter()
    let attempts = 0
    const node = join(t, () => {
      if (++attempts > 9) return sign({ room: t.name, role: 'judge' })
      setImmediate(() => endpoint.emit('failed'))
      throw new Error('down')
    })
    node.on('error', () => {})
    while ((await once(endpoint, 'failed')) && attempts < 9) node.reconnect()
    await node.perform('append', ['a'])
    assert.deepEqual([node.getState(), attempts], [['a'], 10])
  })

  it('does nothing on another channel, or after close()', async (t) => {
    const token = t.mock.fn(() => sign({ room: t.name, role: 'judge' }))
    for (const node of [join(t, token), ...cluster(conflux, 1)]) {
      await node.ready
      node.reconnect()
      await node.close()
      node.reconnect()
    }
    assert.equal(token.mock.callCount(), 1)
  })
})

it('the `cause` of an error tells an outage from a refusal', async (t) => {
  let respond = () => Promise.reject(new TypeError('Failed to fetch'))
  const page = await example('authentication', 'Connect the page')
  const options = optionsIn(page, { fetch: () => respond() })
  const channel = { ...options.channel, url, WebSocket }
  const node = await openBoard(t, { ...options, room: t.name, channel }).loaded()
  const causes = []
  node.on('error', ({ cause }) => causes.push(cause?.status ?? cause?.name))
  for (const [body, status] of [
    ['', 401],
    ['', 503],
    ['not.a.token', 200],
    [sign({ room: t.name, role: 'judge' }), 200],
  ]) {
    assert.equal((await nextError(node)).code, 'UNAUTHORIZED')
    respond = () => new Response(body, { status })
    node.reconnect()
  }
  await node.ready
  assert.deepEqual(causes, ['TypeError', 401, 503, undefined])
})

it('the default limits admit ten users with 40 rooms each behind one address', async (t) => {
  class InOffice extends WebSocket {
    constructor(address) {
      super(address, { headers: { 'x-forwarded-for': '198.51.100.1' } })
    }
  }
  for (let user = 0; user < 10; user++) {
    const opened = Array.from({ length: 40 }, (_, i) => {
      const room = `doc-${user}-${i}`
      const token = sign({ room, sub: `user-${user}`, role: 'judge' })
      const node = join(t, token, { room, WebSocket: InOffice })
      return Promise.race([node.ready, nextError(node).then(assert.ifError)])
    })
    await Promise.all(opened)
  }
})
