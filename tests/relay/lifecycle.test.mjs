// Deleting, replacing and waking rooms, with real relays and `serveRooms`.
import assert from 'node:assert/strict'
import { describe, it } from 'node:test'
import { needs } from '../needs.mjs'
import { until } from '../node/support.mjs'
import { call, judgeToken, secured } from './backend.mjs'
import { postgres, redis } from './servers.mjs'
import { idle, serve, serveInChild, timers, user } from './service.mjs'
import { eventually, join, relay, visit } from './support.mjs'

const change = (server, method, room = 'doc-1') =>
  call(server, `${method} /api/rooms/{room}`, { room, token: judgeToken() })
const failure = (node) =>
  new Promise((resolve) => node.on('error', ({ code }) => code !== 'RELAY' && resolve(code)))
const state = async (server, room = 'doc-1') => {
  const { body } = await call(server, 'GET /api/rooms/{room}/state', { room, token: judgeToken() })
  return body.error ?? body.state
}
const leave = async (t, server, method, args, room) => {
  const node = user(t, server, room)
  await node.perform(method, args)
  await node.close()
}
const twoRelays = async (t) => {
  const args = [
    '--database',
    (await (await postgres(t)).database()).url,
    '--bus',
    (await redis(t)).url,
  ]
  return Object.assign([await secured(t, args), await secured(t, args)], {
    database: args.slice(0, 2),
  })
}

describe('a deleted room', { concurrency: 3, timeout: 180_000 }, () => {
  it(
    'stops its guests at every relay, and is refused until it is created again',
    { skip: needs('postgres', 'openssl', 'redis') },
    async (t) => {
      const [servers, calls] = [await twoRelays(t), []]
      const service = await serve(t, servers[0], {
        seed: () => ['seed'],
        mirror: ({ index }) => calls.push(index),
        onDelete: ({ index }) => calls.push(-index),
      })
      const nodes = servers.map((server) => user(t, server))
      for (const node of nodes) await node.perform('append', ['old'])
      const failures = Promise.all(nodes.map(failure))
      const {
        body: { index },
      } = await change(servers[1], 'DELETE')
      assert.deepEqual(await failures, ['ROOM_DELETED', 'ROOM_DELETED'])
      await eventually(() => calls.includes(-index))
      for (const server of servers) {
        await assert.rejects(user(t, server).perform('append', ['late']), { code: 'ROOM_DELETED' })
        assert.deepEqual(
          await server.perform(
            { method: 'append', args: [1] },
            { room: 'doc-1', token: judgeToken() },
          ),
          [410, 'ROOM_DELETED'],
        )
        for (const route of ['', '/info', '/state'])
          assert.equal(
            (await call(server, `GET /api/rooms/{room}${route}`, { token: judgeToken() })).code,
            'ROOM_DELETED',
          )
        assert.deepEqual(
          (await call(server, 'GET /api/rooms', { token: judgeToken() })).body.rooms,
          [],
        )
      }
      assert.deepEqual((await change(servers[0], 'DELETE')).body, { index })
      assert.ok(Math.max(...calls) < index)

      assert.deepEqual((await change(servers[0], 'PUT')).body, { wasDeleted: true })
      await leave(t, servers[0], 'append', ['new'])
      assert.deepEqual(await state(servers[1]), ['seed', 'new'])
      await eventually(() => calls.at(-1) > index)
      assert.deepEqual(
        service.errors.filter(([code]) => code !== 'RELAY'),
        [],
      )
    },
  )

  it(
    'admits guests at another relay as soon as it is created again',
    { skip: needs('postgres', 'openssl', 'redis') },
    async (t) => {
      const [first, second] = await twoRelays(t)
      await serve(t, first)
      // Relays poll for changes, so one round can pass by chance.
      for (const room of ['doc-1', 'doc-2', 'doc-3']) {
        await change(second, 'DELETE', room)
        await assert.rejects(leave(t, second, 'append', ['late'], room), { code: 'ROOM_DELETED' })
        await change(first, 'PUT', room)
        await leave(t, second, 'append', ['new'], room)
        assert.deepEqual(await state(second, room), ['new'])
      }
    },
  )

  it('takes the answers of its idempotency keys with it', async (t) => {
    const server = await secured(t)
    const service = await serve(t, server)
    const add = (key) =>
      server.perform({ method: 'append', args: [key] }, { room: 'doc-1', key, token: judgeToken() })
    assert.deepEqual(await add('old'), [200, 'old'])
    await change(server, 'DELETE')
    await change(server, 'PUT')
    assert.deepEqual(
      [await add('old'), await add('new')],
      [
        [410, 'ROOM_DELETED'],
        [200, 'new'],
      ],
    )
    assert.deepEqual([await state(server), service.errors], [['new'], []])
  })

  it(
    'answers a request for its state that was waiting for a judge while it was replaced',
    { skip: needs('postgres', 'openssl', 'redis') },
    async (t) => {
      const servers = await twoRelays(t)
      const service = await serve(t, servers[0])
      await leave(t, servers[0], 'append', ['kept'])
      await service.close()
      await servers[0].command('room', 'export', ...servers.database, 'doc-1', 'backup')
      const waiting = Promise.all(servers.map((server) => state(server)))
      const guest = user(t, servers[1])
      await until([guest], () => guest.status().connected)
      await Promise.all([
        until([guest], () => !guest.status().connected),
        servers[0].command('room', 'import', ...servers.database, '--replace', 'backup'),
      ])
      await serve(t, servers[0])
      assert.deepEqual(await waiting, [['kept'], ['kept']])
    },
  )

  it('reaches `onDelete` of a service that starts later, until that succeeds', async (t) => {
    const server = await secured(t)
    const first = await serve(t, server)
    await leave(t, server, 'append', [1])
    await first.close()
    const {
      body: { index },
    } = await change(server, 'DELETE')
    await server.stop()
    const calls = []
    const onDelete = ({ room, index }) => assert.notEqual(calls.push([room, index]), 1)
    const service = await serve(t, await secured(t, [], { cwd: server.cwd }), { onDelete })
    await eventually(() => calls.length === 2)
    assert.deepEqual(
      [calls, service.errors],
      [
        [
          ['doc-1', index],
          ['doc-1', index],
        ],
        [['HOOK_FAILED', 'doc-1']],
      ],
    )
  })

  it('is up to the operator on a relay without tokens', async (t) => {
    const server = await relay(t)
    const node = join(t, server)
    await node.perform('append', [1])
    assert.equal((await call(server, 'DELETE /api/rooms/{room}', { room: 'r' })).code, 'FORBIDDEN')
    await assert.rejects(
      server.command('room', 'delete', '--permanent', 'typo'),
      /there is no room/,
    )
    const stopped = failure(node)
    await server.command('room', 'delete', '--permanent', 'r')
    assert.equal(await stopped, 'ROOM_DELETED')
    await server.command('room', 'create', 'r')
    await eventually(() => visit(t, server).catch(() => {}))
    assert.deepEqual(await visit(t, server, [2]), [2])
  })
})

describe('a mirror', { concurrency: 2, timeout: 180_000 }, () => {
  it('follows a room that is replaced and reset while a user types, with an index that only increases', async (t) => {
    const [server, rows] = [await secured(t), []]
    await serve(t, server, {
      mirror: ({ state, index }) => rows.push({ state: String(state), index }),
    })
    const node = user(t, server)
    await node.perform('append', ['kept'])
    await server.command('room', 'export', 'doc-1', 'backup')
    let isTyping = true
    const typing = (async () => {
      while (isTyping) await node.perform('append', ['typed']).catch(() => {})
    })()
    await node.perform('append', ['gone'])
    await eventually(() => rows.some(({ state }) => state.includes('gone')))
    await assert.rejects(server.command('room', 'import', 'backup'), /--replace/)
    await server.command('room', 'import', '--replace', 'backup')
    await until([node], () => node.getState()[0] === 'kept' && !node.getState().includes('gone'))
    isTyping = false
    await typing
    await node.perform('append', ['last'])
    await eventually(() => rows.at(-1).state === String(node.getState()))
    await node.close()
    await server.command('room', 'delete', 'doc-1')
    await leave(t, server, 'append', ['reset'])
    await eventually(() => rows.at(-1).state === 'reset')
    const changes = rows.filter((row, i) => row.state !== rows[i - 1]?.state)
    assert.ok(
      changes.every((row, i) => i === 0 || row.index > changes[i - 1].index),
      JSON.stringify(changes.map(({ index }) => index)),
    )
  })

  it('is not called for a visit that changes nothing', async (t) => {
    const [server, rows] = [await secured(t), []]
    const service = await serve(t, server, {
      mirror: ({ room, state }) => room === 'doc-1' && rows.push(state),
    })
    await leave(t, server, 'append', [1])
    await idle(service)
    // The end of the user's session may be stored after the service's report, which costs one more
    // call. This visit has no session.
    await state(server)
    await idle(service)
    // The relay may wake a room again until its report is stored. Reports are stored in order, so
    // only the second room can be woken.
    await leave(t, server, 'append', [1], 'doc-2')
    await idle(service)
    assert.deepEqual(rows.splice(0).at(-1), [1])
    await state(server)
    await idle(service)
    assert.deepEqual(rows, [])
  })
})

describe('a sleeping room', { concurrency: 3, timeout: 180_000 }, () => {
  it('sleeps if its effect is due at the largest number', async (t) => {
    const [server, ran] = [await secured(t), []]
    const service = await serve(
      t,
      server,
      timers(({ id }) => ran.push(id)),
    )
    await leave(t, server, 'append', [{ id: 'never', due: Number.MAX_VALUE }])
    await idle(service)
    // This room wakes only if the relay has accepted the service's earlier reports.
    await leave(t, server, 'append', [{ id: 'soon', due: Date.now() + 1500 }], 'doc-2')
    await eventually(() => ran.length > 0)
    assert.deepEqual([ran, service.errors], [['soon'], []])
  })

  it('holds no socket until its effect is due, and then runs it', async (t) => {
    const [server, runs] = [await secured(t), []]
    const service = await serve(
      t,
      server,
      timers((item, now) => runs.push([item.id, now >= item.due])),
    )
    await leave(t, server, 'append', [{ id: 'tomorrow', due: Date.now() + 86_400_000 }])
    await idle(service)
    await leave(t, server, 'append', [{ id: 'soon', due: Date.now() + 4_000 }])
    await eventually(() => runs.length > 0)
    await idle(service)
    assert.deepEqual(
      [runs, (await state(server)).map(({ id }) => id), service.errors],
      [[['soon', true]], ['tomorrow'], []],
    )
  })

  it('wakes after both its service and its relay were killed', async (t) => {
    const server = await secured(t)
    const child = await serveInChild(t, server, { hangs: true, idleTimeout: 1e6 })
    await leave(t, server, 'append', [{ id: 'mail' }])
    await child.logged(/running mail/)
    await Promise.all([child.stop(), server.stop()])
    const runs = []
    await serve(
      t,
      await secured(t, [], { cwd: server.cwd }),
      timers(({ id }) => runs.push(id)),
    )
    assert.equal(await eventually(() => runs[0]), 'mail')
  })

  it('is opened again for an effect that has failed', async (t) => {
    const [server, rooms] = [await secured(t), []]
    t.mock.method(console, 'error', () => {})
    const { onOpen, ...app } = timers(() => assert.ok(rooms.length > 1))
    await serve(t, server, {
      ...app,
      onOpen: (context) => onOpen(context, rooms.push(context.room)),
    })
    await leave(t, server, 'append', [{ id: 'mail' }])
    await eventually(() => rooms.length > 1)
    await eventually(async () => (await state(server)).length === 0)
  })
})
