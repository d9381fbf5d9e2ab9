// HTTP requests as backends send them.
import assert from 'node:assert/strict'
import { it } from 'node:test'
import { signWith as sign } from '../node/tokens.mjs'
import { eventually, folderWith, join, numbers, relay, secret, visit } from './support.mjs'

const route = '/api/rooms/r/perform'

it('accepts what is meant, and names the cause of everything else', async (t) => {
  const server = await relay(t, ['--memory'])
  await join(t, server).ready
  const body = '{"method": "append", "args": ["é"]}'
  const deep = `${'['.repeat(200)}${']'.repeat(200)}`
  for (const [path, sent, answer = '{"action":"é"}'] of [
    [route, `\ufeff${body}\r\n`],
    [`${route}/`, body],
    [route, body.replace('{', '{"params": 1, "timeout": 9000.5, ')],
    [route, '{"method": "nothing", "args": null, "traceId": 7, "tags": []}', '{}'],
    [route, body.replace('"é"', deep), `{"action":${deep}}`],
  ])
    assert.equal((await server.request(path, { body: sent })).text, answer)
  for (const [path, options, status, cause] of [
    ...['params', 'arguments', 'Args', 'arg', 'agrs', 'payload'].map((name) => [
      route,
      { body: body.replace('args', name) },
      400,
      `"${name}" and no "args"`,
    ]),
    [route, { body: Buffer.from(body, 'latin1') }, 400, 'UTF-8'],
    [route, { body: Buffer.from('{"method": "nothing"}', 'utf16le') }, 400, 'UTF-8'],
    [route, { body: '{"method": "append", "args": "x"}' }, 400, 'args: expected an array'],
    [route, { body: body + body }, 400, 'trailing'],
    [route, { body, headers: { 'idempotency-key': '' } }, 400, 'is empty'],
    [`/api/rooms/${'r'.repeat(5000)}/perform`, { body }, 400, 'got 5000'],
    ['/api/rooms/%ff', {}, 400, 'UTF-8'],
    ['/api/rooms/r/actions?after=1&after=2', {}, 400, 'after'],
    [route, {}, 405, 'does not support GET'],
    ['/api/rooms/team/board/perform', { body }, 404, '%2F'],
    ...['/api', '/api/', '/api/room/r'].map((path) => [path, {}, 404, 'no such route']),
    ['/api/revocation', { body }, 404, 'POST /api/revocations'],
  ]) {
    const response = await server.request(path, options)
    assert.equal(response.status, status, response.text)
    assert.ok(JSON.parse(response.text).error.message.includes(cause), response.text)
  }
})

it('addresses rooms whose names a URL would change', async (t) => {
  const server = await relay(t, ['--memory'])
  for (const name of ['.', '..', '-']) {
    await visit(t, server, [name], name)
    const { actions } = await (
      await fetch(`http://${server.address}/api/rooms/-?${new URLSearchParams({ name })}`)
    ).json()
    assert.deepEqual(
      actions.map(({ action }) => action),
      [name],
    )
  }
})

it('still serves the static folder `api`, and takes the last of a repeated flag', async (t) => {
  const server = await relay(
    t,
    ['--memory', '--host', '::1', '--host', '127.0.0.1', '--static-dir', '.'],
    { cwd: folderWith({ 'api/menu.json': '[]' }) },
  )
  assert.equal((await server.request('/api/menu.json')).text, '[]')
})

it('limits a request by --max-message alone', async (t) => {
  const server = await relay(t, ['--memory', '--max-message', '4000000'])
  await join(t, server, {}, { maxActionBytes: 8e6 }).ready
  const send = (bytes) =>
    server.perform({ method: 'append', args: ['x'.repeat(bytes)], timeout: 60_000 })
  assert.equal((await send(2.5e6))[1].length, 2.5e6)
  assert.deepEqual(await send(3.5e6), [422, 'TOO_LARGE'])
  assert.deepEqual(await send(4e6), [413, 'TOO_LARGE'])
})

const withTokens = (t, ...args) =>
  relay(t, ['--memory', '--judges', 'all', '--auth-key', 'key', ...args], {
    cwd: folderWith({ key: secret }),
  })
const token = (claims) => sign(secret, { room: 'r', sub: 'backend', role: 'write', ...claims })

it('reads the scheme in any case, and names it in a 401', async (t) => {
  const server = await withTokens(t)
  assert.equal(
    (await server.request('/api/rooms/r', { headers: { authorization: `bearer  ${token()}` } }))
      .status,
    200,
  )
  const { status, headers } = await server.request('/api/rooms/r')
  assert.deepEqual([status, headers['www-authenticate']], [401, 'Bearer'])
})

it('shares a guest between the tokens of a user, and counts it apart from users', async (t) => {
  const server = await withTokens(t, '--max-guests', '2')
  const methods = {
    who() {
      return { ...this.performer }
    },
  }
  await join(t, server, { token: token({ sub: 'ann' }) }, { methods }).ready
  const who = async (claims) =>
    (await server.perform({ method: 'who' }, { token: token(claims) }))[1]
  const [first, ...others] = await Promise.all(
    numbers(1, 5).map((n) => who({ jti: String(n), iat: n, nbf: n })),
  )
  for (const other of others) assert.deepEqual(other, first)
  assert.deepEqual((await who({ admin: true })).claims, { sub: 'backend', admin: true })
  await join(t, server, { token: token({ sub: 'bob' }) }, { methods }).ready
  assert.equal(await server.metric('closed_total{code="4503"}'), 0)
})

it('counts the rooms of requests apart from those of users, and closes them soon', async (t) => {
  const server = await relay(t, ['--memory', '--max-rooms', '2', '--idle-timeout', '3'])
  const request = async (room) => {
    const answer = await server.perform({ method: 'noop', timeout: 1 }, { room })
    assert.deepEqual(answer, [503, 'NO_JUDGE'])
    return server.metric('rooms')
  }
  // A request opens no room if its millisecond has passed before the relay gets to it.
  await eventually(async () => (await request('a')) === 1)
  await eventually(async () => (await request('b')) === 2)
  assert.equal(await request('c'), 2)
  for (const room of 'ax') assert.deepEqual(await visit(t, server, [1], room), [1])
  assert.equal(await server.metric('closed_total{code="4503"}'), 0)
  await eventually(async () => (await server.metric('rooms')) === 1)
})
