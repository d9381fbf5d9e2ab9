// Removing a user from rooms.
import assert from 'node:assert/strict'
import { once } from 'node:events'
import http from 'node:http'
import { createRequire } from 'node:module'
import { it } from 'node:test'
import { needs } from '../needs.mjs'
import { packageDir, snippets } from '../node/support.mjs'
import { call, enter, judge, judgeToken, revoke, secured, sign } from './backend.mjs'
import { pgDump, postgres, redis } from './servers.mjs'
import { eventually, join, numbers, run, secret } from './support.mjs'

const { signToken } = createRequire(`${packageDir}/package.json`)('conflux-wasm/server')
const now = () => Date.now() / 1000
const user = (sub, claims) => sign({ sub, roomPrefix: '', ...claims })
const read = async (server, token, room) =>
  (await call(server, 'GET /api/rooms/{room}', { token, room })).status
const nextError = (node) => new Promise((resolve) => node.on('error', resolve))

/**
 * Revokes at the first relay while the user has a socket and a stream at each. Returns the revoked
 * token.
 */
const removes = async (t, servers, sub = 'ada') => {
  const [token, ends, unaffected] = [user(sub), [], []]
  for (const server of servers) {
    const [socket, stream] = [
      await enter(t, server, token),
      await call(server, 'GET /api/rooms/{room}/actions', { token }),
    ]
    assert.equal(socket.outcome, 'open')
    ends.push(Promise.all([socket.closed, stream.body.text()]))
    unaffected.push(await enter(t, server, token, 'doc-10'), await enter(t, server, user('other')))
  }
  const started = performance.now()
  await revoke(servers[0], { sub, room: 'doc-1' })
  for (const [code] of await Promise.all(ends)) assert.equal(code, 4401)
  t.diagnostic(`closed after ${Math.round(performance.now() - started)} ms`)
  for (const socket of unaffected) assert.equal(await socket.probe(), 'open')
  for (const server of servers) {
    assert.deepEqual(
      [await read(server, token), (await enter(t, server, token)).outcome],
      [401, 4401],
    )
    assert.deepEqual(
      [await read(server, user(sub)), (await enter(t, server, user(sub))).outcome],
      [200, 'open'],
    )
  }
  return token
}

it('a revocation', async (t) => {
  const server = await secured(t, ['--memory'])

  await t.test(
    'closes the sockets and streams of one user in one room, and is logged',
    async (t) => {
      await removes(t, [server])
      await server.logged(/revoked sub="ada" claim="room" rooms="doc-1"/)
    },
  )

  await t.test("applies to a room, a prefix, or all rooms of the judge's token", async () => {
    for (const [sub, scope, claims, expected] of [
      ['a', {}, { roomPrefix: 'doc-' }, [401, 401, 401, 200]],
      ['b', {}, { room: 'doc-1' }, [401, 200, 200, 200]],
      [42, { roomPrefix: 'doc-1' }, {}, [401, 401, 200, 200]],
      ['d', { room: 'doc-*' }, {}, [200, 200, 401, 200]],
      ['e', {}, {}, [401, 401, 401, 401]],
    ]) {
      const token = user(String(sub))
      await revoke(server, { sub, ...scope }, judgeToken(claims))
      assert.deepEqual(
        await Promise.all(
          ['doc-1', 'doc-10', 'doc-*', 'game'].map((room) => read(server, token, room)),
        ),
        expected,
        `${sub}`,
      )
    }
  })

  await t.test("cannot reach beyond the judge's rooms", async () => {
    const [victim, removed] = [user('victim'), judgeToken({ sub: 'removed' })]
    await revoke(server, { sub: 'removed', room: 'doc-1' })
    for (const [token, scope, status] of [
      [judgeToken({ room: 'doc-1' }), { roomPrefix: 'doc-1' }, 403],
      [judgeToken({ roomPrefix: 'doc-' }), { roomPrefix: 'doc' }, 403],
      [removed, {}, 401],
      [removed, { room: 'doc-2' }, 200],
    ])
      assert.equal(
        (await call(server, 'POST /api/revocations', { token, body: { sub: 'victim', ...scope } }))
          .status,
        status,
      )
    assert.equal(await read(server, victim), 200)
  })

  await t.test('rejects an unclear body instead of applying to all rooms', async () => {
    const [sub, token] = ['typo', user('typo')]
    for (const [body, reason] of [
      [{ sub, rooms: 'doc-1' }, /unknown field "rooms"/],
      [{ sub, room: null }, /`room` must be a string/],
      [{ sub, room: '' }, /`room` must be a string/],
      [{ sub, roomPrefix: 'x'.repeat(256) }, /0 to 255 bytes/],
      [{ sub, room: 'doc-1', roomPrefix: 'doc-' }, /both/],
      [{ user: sub }, /`sub` must be/],
      [[sub], /must be like/],
    ]) {
      const answer = await call(server, 'POST /api/revocations', { token: judgeToken(), body })
      assert.equal(answer.status, 400)
      assert.match(answer.body.error.message, reason)
    }
    assert.equal(await read(server, token), 200)
  })

  await t.test("readmits only a later iat, also if the signer's clock is ahead", async () => {
    const ahead = Math.round(now()) + 30
    assert.equal(await revoke(server, { sub: 'iat' }, judgeToken({ iat: ahead })), ahead)
    await revoke(server, { sub: 'iat' })
    for (const iat of [undefined, now() + 1, ahead, ahead * 1000, ahead + 3600])
      assert.equal(await read(server, user('iat', { iat })), 401, `${iat}`)
    assert.equal(await read(server, user('iat', { iat: ahead + 0.001 })), 200)
  })

  await t.test('applies to the token with which a socket was last renewed', async (t) => {
    const [socket, iat] = [await enter(t, server, user('renewed')), now() + 30]
    socket.send({ token: user('renewed', { iat }) })
    await socket.probe()
    await revoke(server, { sub: 'renewed' })
    assert.equal(await socket.probe(), 'open')
    await revoke(server, { sub: 'renewed' }, judgeToken({ iat }))
    assert.equal(await socket.closed, 4401)
  })

  await t.test('ends a request whose body is still arriving', async () => {
    const headers = { authorization: `Bearer ${user('slow')}`, expect: '100-continue' }
    const request = http.request(`http://${server.address}/api/rooms/doc-1/perform`, {
      method: 'POST',
      headers,
      agent: false,
    })
    await once(request, 'continue')
    const [[response]] = await Promise.all([
      once(request, 'response'),
      revoke(server, { sub: 'slow' }),
    ])
    assert.equal(response.statusCode, 401)
    request.destroy()
  })

  await t.test('drops an HTTP perform that is waiting for a judge', async (t) => {
    const request = {
      token: user('held'),
      room: 'held',
      headers: { 'Idempotency-Key': 'k' },
      body: { method: 'append', args: [1], timeout: 60_000 },
    }
    const twice = [1, 2].map(() => call(server, 'POST /api/rooms/{room}/perform', request))
    assert.equal((await Promise.race(twice)).code, 'RUNNING')
    await revoke(server, { sub: 'held' })
    const node = await judge(t, server, 'held')
    assert.deepEqual((await Promise.all(twice)).map(({ status }) => status).sort(), [401, 409])
    await node.perform('append', [2])
    assert.deepEqual(node.getState(), [2])
  })

  await t.test(
    'stops a page with a fixed token, and pauses one with a token function',
    async (t) => {
      const [room, trusted] = ['pages', await judge(t, server, 'pages')]
      let token = user('page')
      const [fixed, renewing] = [
        join(t, server, { room, token }),
        join(t, server, { room, token: () => token }),
      ]
      await Promise.all([fixed.read(), renewing.read()])
      const errors = [fixed, renewing].map(nextError)
      await revoke(server, { sub: 'page' })
      for (const { code, message } of await Promise.all(errors))
        assert.match(`${code} ${message}`, /^UNAUTHORIZED .*the token was revoked/)
      await assert.rejects(fixed.perform('append', ['never']))
      const pending = renewing.perform('append', ['later'])
      await trusted.perform('append', ['private'])
      assert.deepEqual(renewing.getState(), [])
      token = user('page')
      await pending
      assert.deepEqual(renewing.getState(), ['private', 'later'])
    },
  )

  await t.test(
    'with the documented command demotes a connected page',
    { skip: needs('curl') },
    async (t) => {
      const { code } = (await snippets('docs/authentication.md', 'sh')).find(
        ({ name }) => name === 'Revoking access',
      )
      let role = 'write'
      const page = join(t, server, {
        room: 'doc-1',
        token: () => signToken({ key: secret, room: 'doc-1', sub: 'ada', role }),
      })
      await Promise.all([judge(t, server, 'doc-1'), page.perform('append', [1])])
      role = 'read'
      const env = { PATH: process.env.PATH, JUDGE_TOKEN: judgeToken() }
      await Promise.all([
        nextError(page),
        run('sh', ['-c', code.replace('localhost:8080', server.address)], { env }),
      ])
      await page.read()
      await assert.rejects(page.perform('append', [2]), { code: 'FORBIDDEN' })
    },
  )

  await t.test('of the judge hands the room to another one', async (t) => {
    const first = join(t, server, { room: 'judges', token: judgeToken({ sub: 'leaked' }) })
    await first.perform('append', [1])
    const second = await judge(t, server, 'judges')
    await revoke(server, { sub: 'leaked' })
    await second.perform('append', [2])
    assert.deepEqual([first.getState(), second.getState()], [[1], [1, 2]])
  })
})

it('a revocation in SQLite survives a crash, a backup and the deletion of its room', async (t) => {
  const first = await secured(t)
  await (await judge(t, first, 'doc-1')).close()
  const token = await removes(t, [first])
  await first.command('backup', 'copy')
  await first.stop()
  await first.command('room', 'delete', 'doc-1')
  for (const args of [[], ['--data', 'copy']]) {
    const next = await secured(t, args, { cwd: first.cwd })
    assert.deepEqual(
      [
        (await enter(t, next, token)).outcome,
        await read(next, token),
        await read(next, token, 'doc-10'),
      ],
      [4401, 401, 200],
    )
  }
})

it('a revocation in PostgreSQL', { skip: needs('postgres', 'openssl', 'redis') }, async (t) => {
  const [db, bus] = await Promise.all([postgres(t).then((server) => server.database()), redis(t)])
  const start = (t) => secured(t, ['--database', db.url, '--bus', bus.url])
  await judge(t, await start(t), 'doc-1')
  const [one, two] = await Promise.all([start(t), start(t)])
  const refuses = (server, token) => eventually(async () => (await read(server, token)) === 401)

  await t.test('reaches every relay, including one that starts later', async (t) => {
    const token = await removes(t, [one, two], `\0${numbers(1, 1000)}`)
    assert.equal(await read(await start(t), token), 401)
  })

  await t.test('is not skipped among concurrent ones', async () => {
    const tokens = numbers(0, 19).map((sub) => user(String(sub)))
    await Promise.all(tokens.map((_, sub) => revoke(sub % 2 ? one : two, { sub })))
    for (const token of tokens) await Promise.all([refuses(one, token), refuses(two, token)])
  })

  await t.test('reaches running relays after the database was restored', async (t) => {
    const [kept, lost, later] = ['kept', 'lost', 'later'].map((sub) => user(sub))
    await revoke(one, { sub: 'kept' })
    await pgDump('--data-only', '--table', 'conflux_about', '--file', `${one.cwd}/dump`, db.url)
    for (const sub of ['also lost', 'lost']) await revoke(one, { sub })
    await refuses(two, lost)
    await db.sql('BEGIN', 'TRUNCATE conflux_about', `\\i ${one.cwd}/dump`, 'COMMIT')
    await revoke(one, { sub: 'later' })
    await refuses(two, later)
    assert.deepEqual([await read(two, lost), await read(await start(t), kept)], [401, 401])
  })

  await t.test('is never overlooked by a relay that cannot read it', async (t) => {
    const [token, fresh] = [user('unread'), await start(t)]
    await revoke(one, { sub: 'unread' })
    await db.sql('ALTER TABLE conflux_about RENAME TO away')
    assert.deepEqual(
      [await read(fresh, token), (await enter(t, fresh, token)).outcome],
      [503, 4500],
    )
    await db.sql('ALTER TABLE away RENAME TO conflux_about')
    assert.equal(await read(fresh, token), 401)
  })

  await t.test('does not depend on the bus', async (t) => {
    await bus.stop()
    const socket = await enter(t, two, user('no bus'), 'own')
    await revoke(one, { sub: 'no bus' })
    assert.deepEqual([socket.outcome, await socket.closed], ['open', 4401])
  })
})
