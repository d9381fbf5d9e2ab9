// `serveRooms` and the current-state route, with real relays.
import assert from 'node:assert/strict'
import { describe, it } from 'node:test'
import WebSocket from 'ws'
import { needs, needsUnix } from '../needs.mjs'
import { until } from '../node/support.mjs'
import { call, judge, secured, sign } from './backend.mjs'
import { postgres, redis } from './servers.mjs'
import { app, idle, serve, serveInChild, serveRooms, user } from './service.mjs'
import { eventually, join, numbers, relay, secret as key } from './support.mjs'

const token = sign({ roomPrefix: '' })
const waiting = (node) => until([node], () => node.status().waitingForJudge)

const get = async (server, route, room, query) => {
  const { status, code, body } = await call(server, `GET /api/rooms/{room}/${route}`, {
    room,
    query,
    token: server.hasKey && sign({ roomPrefix: '', role: 'read' }),
  })
  return { status, code, ...body }
}

describe('serveRooms', { concurrency: 4, timeout: 180_000 }, () => {
  it('joins its rooms for users and HTTP requests, and leaves idle ones', async (t) => {
    const server = await secured(t, ['--idle-timeout', '3', '--ping-interval', '1'])
    const [early, other] = [user(t, server), user(t, server, 'chat')]
    await waiting(early)
    const opened = []
    const service = await serve(t, server, {
      onOpen: ({ room, node }) => opened.push([room, node.status().hasState]),
    })
    assert.deepEqual(await early.perform('whoami'), ['ada', 'string', 'number', 'judge'])
    assert.deepEqual(
      await server.perform({ method: 'append', args: [1] }, { room: 'doc-2', token }),
      [200, 1],
    )
    assert.deepEqual(
      [early.status().waitingForJudge, other.status().waitingForJudge],
      [false, true],
    )
    await eventually(() => !service.rooms.includes('doc-2'))
    assert.deepEqual(service.rooms, ['doc-1'])
    await early.close()
    await idle(service)
    assert.deepEqual((await get(server, 'state', 'doc-2')).state, [1])
    assert.deepEqual([opened[0], service.errors], [['doc-1', true], []])
  })

  it('refuses a relay on which users can judge, a wrong key and bad options', async (t) => {
    const server = await secured(t)
    const keyFile = server.child.spawnargs[server.child.spawnargs.indexOf('--auth-key') + 1]
    for (const args of [[], ['--auth-key', keyFile, '--judges', 'all']])
      await assert.rejects(serve(t, await relay(t, args)), {
        code: 'FORBIDDEN',
        message: /--auth-key, and without --judges all/,
      })
    await assert.rejects(serve(t, server, { key: 'x'.repeat(40) }), { code: 'UNAUTHORIZED' })
    for (const bad of [
      { url: 'http://x' },
      { rooms: 'a*b' },
      { rooms: /a/ },
      { key: 'relay.key' },
      { reduce: 1 },
      { seed: 1 },
      { debounce: '1s' },
      { onChange() {} },
    ]) {
      await assert.rejects(serve(t, server, bad), {
        code: 'INVALID_OPTIONS',
        message: new RegExp(Object.keys(bad)[0]),
      })
    }
  })

  it('is exempt from the limits per address and per room, unlike a user', async (t) => {
    const server = await secured(t, ['--max-per-address', '1', '--max-guests', '1'])
    class Remote extends WebSocket {
      constructor(url) {
        super(url, { headers: { 'x-forwarded-for': '192.0.2.1' } })
      }
    }
    await serve(t, server, { WebSocket: Remote })
    await user(t, server).perform('pid')
    await join(t, server, { room: 'doc-2', token, WebSocket: Remote }).perform('pid')
    await user(t, server, 'doc-3').perform('pid')
    for (const [channel, limit] of [
      [{ room: 'doc-4', WebSocket: Remote }, /--max-per-address/],
      [{ room: 'doc-1' }, /--max-guests/],
    ]) {
      const node = join(t, server, { token, ...channel })
      assert.match((await new Promise((resolve) => node.on('error', resolve))).message, limit)
    }
  })

  it(
    'shares rooms between services and relays, and takes over from a killed one',
    { skip: needs('postgres', 'openssl', 'redis') },
    async (t) => {
      const args = [
        '--database',
        (await (await postgres(t)).database()).url,
        '--bus',
        (await redis(t)).url,
      ]
      const servers = [await secured(t, args), await secured(t, args)]
      const children = [
        await serveInChild(t, servers[0], { debounce: 1e6, maxDebounce: 1e6 }),
        await serveInChild(t, servers[1], { idleTimeout: 0 }),
      ]
      const users = []
      // Until each relay has given rooms to each service.
      for (const pairs = new Set(); pairs.size < 4;) {
        users.push(user(t, servers[users.length % 2], `doc-${users.length}`))
        pairs.add(`${users.length % 2} ${await users.at(-1).perform('pid')}`)
      }
      const abandoned = users.findIndex((node) => node.getState()[0] === children[0].child.pid)
      await users.splice(abandoned, 1)[0].close()
      const performs = users.flatMap((node) =>
        numbers(1, 20).map((n) => node.perform('append', [n])),
      )
      await Promise.race(performs)
      await children[0].stop()
      await Promise.all(performs)
      for (const node of users) {
        await node.perform('pid')
        assert.deepEqual(node.getState().slice(1), [...numbers(1, 20), children[1].child.pid])
      }
      await children[1].logged(
        new RegExp(`mirrored doc-${abandoned} \\[${children[0].child.pid}\\]`),
      )
      for (const server of servers)
        assert.deepEqual((await get(server, 'state', `doc-${abandoned}`)).state, [
          children[0].child.pid,
        ])
      for (const server of servers) assert.doesNotMatch(server.log, /mirror/)
    },
  )

  it(
    'tells users of a frozen judge, and replaces it or continues when it wakes',
    { skip: needsUnix },
    async (t) => {
      const server = await secured(t)
      const { child } = await serveInChild(t, server)
      const nodes = [user(t, server), user(t, server, 'doc-2')]
      for (const node of nodes) await node.perform('pid')
      child.kill('SIGSTOP')
      const performs = nodes.map((node) => node.perform('pid'))
      await Promise.all(nodes.map(waiting))
      await serve(t, server, { rooms: 'doc-1' })
      assert.equal(await performs[0], process.pid)
      child.kill('SIGCONT')
      assert.equal(await performs[1], child.pid)
      for (const node of nodes) await node.read()
      assert.deepEqual(
        nodes.map((node) => node.getState()),
        [
          [child.pid, process.pid],
          [child.pid, child.pid],
        ],
      )
    },
  )

  it('takes a room whose judge has become unfit, and prefers the newest app version', async (t) => {
    const [server, v2] = [await secured(t), { version: 2, migrate: (state) => [...state, 'v2'] }]
    const old = await judge(t, server, 'doc-1')
    const upgrader = join(
      t,
      server,
      { room: 'doc-1', token: sign({ room: 'doc-1', role: 'judge' }) },
      v2,
    )
    await until([old], () => old.status().phase === 'outdated')
    await upgrader.close()
    const outdated = await serve(t, server)
    const node = user(t, server, 'doc-1', v2)
    await eventually(() => outdated.errors.length > 0)
    assert.deepEqual(outdated.errors[0], ['OUTDATED', 'doc-1'])
    const current = await serve(t, server, v2)
    await node.perform('append', [1])
    assert.deepEqual(node.getState(), ['v2', 1])
    for (const n of numbers(2, 9)) await user(t, server, `doc-${n}`, v2).perform('pid')
    assert.equal(current.rooms.length, 9)
  })

  it('says that it cannot connect if the error event has an empty message', async () => {
    class Failing {
      constructor() {
        queueMicrotask(() => this.onerror({ message: '' }))
      }
      close() {}
    }
    let service
    const { message } = await new Promise(
      (onError) =>
        (service = serveRooms({
          ...app,
          url: 'ws://127.0.0.1:1/ws',
          key,
          WebSocket: Failing,
          onError,
        })),
    )
    await service.close()
    assert.match(message, /ws: cannot connect\./)
  })

  it("keeps one room's failing method or hook from the others", async (t) => {
    const server = await secured(t)
    const seeds = {
      'doc-throws': () => assert.fail(),
      'doc-hangs': () => new Promise(() => {}),
      'doc-date': () => [new Date()],
    }
    const mirror = ({ room }) => assert.notEqual(room, 'doc-mirror')
    const service = await serve(t, server, {
      hookTimeout: 50,
      seed: ({ room }) => seeds[room]?.(),
      mirror,
    })
    const [healthy, failing] = ['doc-1', 'doc-mirror', ...Object.keys(seeds)].map((room) =>
      user(t, server, room),
    )
    await assert.rejects(failing.perform('recurse'), { code: 'METHOD_FAILED' })
    await eventually(
      () => new Set(service.errors.map(String)).size === 5,
      () => service.errors,
    )
    assert.deepEqual([...new Set(service.errors.map(String))].sort(), [
      'CANNOT_SAVE,doc-date',
      'HOOK_FAILED,doc-hangs',
      'HOOK_FAILED,doc-mirror',
      'HOOK_FAILED,doc-throws',
      'METHOD_FAILED,doc-mirror',
    ])
    for (const node of [healthy, failing]) assert.equal(await node.perform('append', [1]), 1)
  })

  it('founds, judges and mirrors nothing until a seed succeeds, and commits one of several', async (t) => {
    const [server, calls, mirrored] = [await secured(t), [], []]
    const hooks = {
      seed: () => new Promise((resolve, reject) => calls.push({ resolve, reject })),
      mirror: ({ state }) => mirrored.push(state),
    }
    const services = [await serve(t, server, hooks), await serve(t, server, hooks)]
    const node = user(t, server)
    const perform = node.perform('append', [1])
    const whenReady = node.ready.then(() => node.getState())
    ;(await eventually(() => calls.shift())).reject(new Error('the database is down'))
    await eventually(() => calls.length === 2)
    assert.deepEqual(
      [(await get(server, 'info', 'doc-1')).code, node.status().waitingForJudge, mirrored],
      ['ROOM_NOT_FOUND', true, []],
    )
    calls.forEach(({ resolve }, i) => resolve([`seed ${i}`]))
    await perform
    assert.match(String(await whenReady), /^seed/)
    await node.close()
    for (const service of services) await idle(service)
    assert.match(String(node.getState()), /^seed \d,1$/)
    assert.deepEqual(mirrored.at(-1), node.getState())
    assert.deepEqual(
      [(await get(server, 'state', 'doc-1')).state, calls.length],
      [node.getState(), 2],
    )
  })

  it('seeds a room whose first guest is a plain node with a judge token', async (t) => {
    const [server, rows] = [await secured(t), [{ state: ['seed'] }]]
    await serve(
      t,
      { url: `${server.url}/` },
      {
        // Once the service has left, the script judges, and only the relay's next check mirrors that.
        idleTimeout: 60_000,
        version: 1,
        migratePerform: () => null,
        seed: () => rows[0].state,
        mirror: (row) => rows.push(row),
      },
    )
    const script = join(t, server, { room: 'doc-1', token: sign({ room: 'doc-1', role: 'judge' }) })
    await script.perform('append', ['x'])
    assert.deepEqual(script.getState(), ['seed', 'x'])
    await script.close()
    assert.equal(
      (await eventually(() => rows.find(({ state }) => String(state) === 'seed,x'))).version,
      1,
    )
  })

  it('mirrors the last action of a user who leaves before the service has applied it', async (t) => {
    const [server, rows] = [await secured(t), []]
    await serve(t, server, {
      onOpen: ({ node }) => node.simulate({ latency: 150 }),
      mirror: ({ state }) => rows.push(String(state)),
    })
    const node = user(t, server)
    await node.perform('append', ['a'])
    // After the relay's first search for rooms to mirror, which would hide the fault.
    for (let i = 0; i < 4; i++) await node.perform('append', [i])
    await node.close()
    await eventually(() => rows.includes('a,0,1,2,3'))
  })

  it('survives an onError that rejects', async (t) => {
    const [server, seeds] = [await secured(t), [() => assert.fail(), () => ['seed']]]
    await serve(t, server, {
      seed: () => seeds.shift()(),
      onError: () => Promise.reject(new Error('the logger is down too')),
    })
    assert.equal(await user(t, server).perform('append', [1]), 1)
  })

  it("predicts with the user's claims while the relay is down", async (t) => {
    const server = await secured(t)
    function whoami() {
      return this.performer.claims.sub
    }
    const node = join(
      t,
      server,
      { room: 'doc-1', token: sign({ room: 'doc-1', sub: 'ann' }) },
      { optimistic: true, methods: { whoami } },
    )
    await serve(t, server)
    await node.ready
    await server.stop()
    await until([node], () => !node.status().connected)
    node.perform('whoami').catch(() => {})
    assert.deepEqual(node.getProvisionalState(), ['ann'])
  })

  it('catches up after a reconnect, and seeds again if the relay has lost an open room', async (t) => {
    const [server, rows] = [await secured(t, ['--memory']), [['seed']]]
    await serve(t, server, {
      idleTimeout: 60_000,
      seed: () => rows.at(-1),
      mirror: ({ room, state }) => room === 'doc-1' && rows.push(state),
    })
    const node = user(t, server)
    await node.perform('append', [1])
    await eventually(() => rows.at(-1).length === 2)
    await server.stop()
    const [before, late] = [rows.length, user(t, server, 'doc-2')]
    await secured(t, ['--memory'], { port: server.port })
    await late.perform('pid')
    assert.deepEqual(await eventually(() => rows[before]), ['seed', 1])
  })

  it('debounces the mirror, retries it, and flushes it on close', async (t) => {
    const [server, calls] = [await secured(t), []]
    const service = await serve(t, server, {
      debounce: 1e6,
      maxDebounce: 1e6,
      mirror: (call) => assert.notEqual(calls.push(call), 1),
    })
    const node = user(t, server)
    for (const n of numbers(1, 20)) await node.perform('append', [n])
    assert.equal(calls.length, 0)
    await node.close()
    await eventually(() => calls.length === 2)
    await idle(service)
    assert.deepEqual(
      calls.map(({ state }) => state),
      [numbers(1, 20), numbers(1, 20)],
    )
    const next = user(t, server)
    let committed
    next.on('commit', ({ index, action }) => action === 21 && (committed = index))
    await next.perform('append', [21])
    await service.close()
    assert.deepEqual([calls.length, calls[2].state], [3, numbers(1, 21)])
    // Entries without an action, such as a check of the state, may follow at any time.
    assert.ok(calls[2].index >= committed, `${calls[2].index} is before ${committed}`)
    await eventually(() => next.status().lastApplied >= calls[2].index)
    await serve(t, server, { debounce: 1e6, maxDebounce: 20, mirror: (call) => calls.push(call) })
    while (calls.length < 6) await next.perform('pid')
  })

  it('mirrors after a crash of both service and relay, without a user, and only what was left', async (t) => {
    const server = await secured(t)
    const clean = await serve(t, server, { mirror() {} })
    const visit = async (room) => {
      const node = user(t, server, room)
      await node.perform('append', [room])
      await node.close()
    }
    await visit('doc-1')
    await idle(clean)
    // The user's session may have been closing when the service left. This visit has none.
    await get(server, 'state', 'doc-1')
    await idle(clean)
    await clean.close()
    const child = await serveInChild(t, server, {
      debounce: 1e6,
      maxDebounce: 1e6,
      idleTimeout: 1e6,
    })
    await visit('doc-2')
    await Promise.all([child.stop(), server.stop()])
    const mirrored = []
    await serve(t, await secured(t, [], { cwd: server.cwd }), {
      mirror: ({ state }) => mirrored.push(state),
    })
    // Rooms are checked in the order of their names.
    assert.deepEqual(await eventually(() => mirrored[0]), ['doc-2'])
  })
})

it('GET /api/rooms/NAME/state has every committed action, from any judge', async (t) => {
  const server = await relay(t, ['--memory'])
  assert.equal((await get(server, 'state', 'r')).code, 'ROOM_NOT_FOUND')
  const node = join(t, server)
  for (const n of numbers(1, 5)) {
    await node.perform('append', [n])
    assert.deepEqual(await get(server, 'state', 'r'), {
      status: 200,
      code: undefined,
      state: numbers(1, n),
      index: node.status().lastApplied,
      version: 1,
    })
  }
  // Several chunks for several readers, while the state changes.
  await node.perform('append', ['é'.repeat(400_000)])
  let answers
  Promise.all(numbers(1, 3).map(() => get(server, 'state', 'r'))).then((all) => (answers = all))
  while (!answers) await node.perform('append', [0])
  for (const { state } of answers)
    assert.deepEqual(state, node.getState().slice(0, Math.max(6, state.length)))
  await node.close()
  const { status, code } = await get(server, 'state', 'r', { timeout: 100 })
  assert.deepEqual([status, code], [503, 'NO_JUDGE'])
})
