// One room's fault stays in that room, and somebody hears of it.
import assert from 'node:assert/strict'
import { describe, it } from 'node:test'
import vm from 'node:vm'
import WebSocket from 'ws'
import { reduce } from '../node/support.mjs'
import { judgeToken, secured, sign } from './backend.mjs'
import { app, idle, serve, user } from './service.mjs'
import { carriesStreams } from './streams.mjs'
import { eventually, join, numbers, relay } from './support.mjs'

const loop = () => {
  for (;;);
}

describe('serveRooms', { timeout: 180_000 }, () => {
  it('interrupts a method or a reducer that does not return', async (t) => {
    const server = await secured(t)
    const halfChanged = (state, action) =>
      action === 'loop' ? loop(state.push('half')) : reduce(state, action)
    const service = await serve(t, server, {
      methodTimeout: 1_000,
      methods: { ...app.methods, loop },
      reduce: halfChanged,
    })
    const node = user(t, server)
    // After two timeouts, the first user has to wait.
    const token = sign({ roomPrefix: '', sub: 'peer' })
    const [peer, other] = ['doc-1', 'doc-2'].map((room) =>
      join(t, server, { room, token }, { methods: {}, reduce }),
    )
    await node.perform('append', [1])
    await assert.rejects(node.perform('loop'), {
      code: 'METHOD_FAILED',
      message: /`loop` did not return within 1000 ms/,
    })
    await assert.rejects(node.perform('append', ['loop']), {
      code: 'REDUCER_FAILED',
      message: /did not return/,
    })
    for (const each of [peer, other]) await each.perform('append', [2])
    assert.deepEqual([peer.getState(), other.getState()], [[1, 2], [2]])
    assert.deepEqual(service.errors, [
      ['METHOD_FAILED', 'doc-1'],
      ['REDUCER_FAILED', 'doc-1'],
    ])
  })

  it('gives a method and its reducer each the whole time', async (t) => {
    const server = await secured(t)
    const pause = () => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 1_100)
    await serve(t, server, {
      methodTimeout: 2_000,
      methods: { slow: () => pause() && 'slow' },
      reduce: (state, action) => (action === 'slow' && pause(), reduce(state, action)),
    })
    assert.equal(await user(t, server).perform('slow'), 'slow')
  })

  it('reduces each accepted action once, as JSON, under the timer of its method', async (t) => {
    const [server, reduced] = [await secured(t), []]
    const methods = {
      ...app.methods,
      text: (length) => 'é'.repeat(length),
      sparse: () => ({ kept: 1, dropped: undefined }),
      nan: () => ({ n: NaN }),
      late: async () => 1,
    }
    const record = (state, action) => (action && reduced.push(action), reduce(state, action))
    await serve(t, server, { methods, reduce: record, maxActionBytes: 1_000 })
    const node = user(t, server)
    const timers = t.mock.method(vm.Script.prototype, 'runInContext').mock
    t.mock.method(console, 'warn', () => {})
    for (const n of numbers(1, 50)) await node.perform('append', [n])
    // A method that the system has paused leaves its reducer a timer of its own.
    assert.ok(timers.callCount() < 100, `${timers.callCount()} timers`)
    await assert.rejects(node.perform('text', [500]), { code: 'TOO_LARGE' })
    await assert.rejects(node.perform('nan'), { code: 'NOT_JSON' })
    await assert.rejects(node.perform('late'), { code: 'ASYNC_METHOD' })
    await node.perform('text', [499])
    await node.perform('sparse')
    assert.deepEqual(reduced, [...numbers(1, 50), 'é'.repeat(499), { kept: 1 }])
  })

  it('runs the methods of a turn under one timer, and a hung one fails alone', async (t) => {
    const server = await secured(t)
    const runs = []
    const methods = { append: (value) => (runs.push(value), value === 'hangs' ? loop() : value) }
    // The service gets what has arrived meanwhile in one turn.
    let held
    class Gated extends WebSocket {
      emit(event, ...args) {
        if (event !== 'message' || !held || !carriesStreams(this.url))
          return super.emit(event, ...args)
        return held.push({ data: args[0], deliver: () => super.emit(event, ...args) })
      }
    }
    const service = await serve(t, server, { methods, methodTimeout: 500, WebSocket: Gated })
    const users = numbers(1, 20).map((n) =>
      join(t, server, { room: `doc-${n}`, token: sign({ roomPrefix: '', sub: `user-${n}` }) }),
    )
    await Promise.all(users.map((it) => it.perform('append', ['first'])))
    const timers = t.mock.method(vm.Script.prototype, 'runInContext').mock
    const inOneTurn = async (values) => {
      held = []
      const outcomes = Promise.allSettled(users.map((it, i) => it.perform('append', [values[i]])))
      const arrived = () => Buffer.concat(held.map(({ data }) => Buffer.from(data)))
      await eventually(() => values.every((value) => arrived().includes(`"${value}"`)))
      timers.resetCalls()
      runs.length = 0
      for (const { deliver } of held.splice(0)) deliver()
      held = undefined
      return (await outcomes).map(({ value, reason }) => value ?? reason.code)
    }
    const values = numbers(1, 20).map((n) => `value ${n}`)
    assert.deepEqual(await inOneTurn(values), values)
    // A turn that the system has paused needs another timer.
    assert.ok(timers.callCount() < 10, `${timers.callCount()} timers`)
    assert.deepEqual(await inOneTurn(values.with(7, 'hangs')), values.with(7, 'METHOD_FAILED'))
    assert.deepEqual(runs.toSorted(), values.with(7, 'hangs').toSorted())
    assert.deepEqual(service.errors, [['METHOD_FAILED', 'doc-8']])
  })

  it('agrees with its users about a reducer that mutates', async (t) => {
    t.mock.method(console, 'warn', () => {})
    const rules = {
      productionGuards: false,
      serialize: (state) => state,
      deserialize: (state) => state,
      methods: {
        add: (item) => ({ item }),
        archive() {
          return { items: this.getProvisionalState().items }
        },
      },
      reduce(state = { items: [], archived: [] }, action) {
        if (action?.item) state.items.push(action.item)
        if (action?.items) state.archived.push(...state.items.splice(0, action.items.length))
        return state
      },
    }
    const [server, opened] = [await secured(t), []]
    await serve(t, server, { ...rules, onOpen: ({ node }) => opened.push(node) })
    const node = user(t, server, 'doc-1', rules)
    const judge = await eventually(() => opened[0])
    const optimistic = judge.perform('add', ['a'], { optimistic: true })
    assert.deepEqual(judge.getProvisionalState().items, ['a'])
    await optimistic
    await node.perform('add', ['b'])
    await node.perform('archive')
    const expected = { items: [], archived: ['a', 'b'] }
    assert.deepEqual([node.getState(), judge.getState()], [expected, expected])
  })

  it('reports bugs with their room and stack, at a limited rate, but no rejections', async (t) => {
    const [server, errors] = [await secured(t), []]
    const methods = {
      buggy: (card) => card.title,
      refuse: () => new Error('not your turn'),
      room() {
        return this.room
      },
    }
    await serve(t, server, {
      methods,
      onError: (error, room) => errors.push([room, error.cause.stack]),
    })
    const node = user(t, server)
    await Promise.allSettled(
      numbers(1, 50).flatMap(() => [node.perform('buggy', [null]), node.perform('refuse')]),
    )
    assert.equal(await node.perform('room'), 'doc-1')
    assert.ok(errors.length > 0 && errors.length < 10, `${errors.length} reports`)
    for (const [room, stack] of errors)
      assert.match(`${room} ${stack}`, /^doc-1 TypeError[^]*buggy/)
  })

  it('tells waiting pages that their room cannot be opened, without the reason', async (t) => {
    const server = await secured(t)
    const first = await serve(t, server)
    const old = user(t, server)
    await old.perform('append', [1])
    await Promise.all([old.close(), first.close()])
    const fails = () => assert.fail('secret')
    await serve(t, server, { version: 2, migrate: fails, seed: fails })
    const errors = ['doc-1', 'doc-new'].map(
      (room) =>
        new Promise((resolve) =>
          user(t, server, room, { version: 2, migrate: (state) => state }).on('error', resolve),
        ),
    )
    assert.deepEqual(
      (await Promise.all(errors)).map(({ code, message }) => [code, message.includes('secret')]),
      [
        ['MIGRATION_FAILED', false],
        ['NO_JUDGE', false],
      ],
    )
  })

  it('leaves rooms whose mirror fails, and mirrors them when it works again', async (t) => {
    const [server, rows] = [await secured(t), new Set()]
    let isDown = true
    const service = await serve(t, server, {
      mirror: ({ room }) => (isDown ? assert.fail() : rows.add(room)),
    })
    for (const n of numbers(1, 10))
      await server.perform({ method: 'pid' }, { room: `doc-${n}`, token: judgeToken() })
    await idle(service)
    isDown = false
    await eventually(() => rows.size === 10)
  })

  it('stays the judge when an HTTP perform is too large', async (t) => {
    const [server, opened] = [await secured(t), []]
    const service = await serve(t, server, { onOpen: () => opened.push(1) })
    const node = user(t, server)
    await node.perform('append', [1])
    const { term } = node.status()
    assert.deepEqual(
      await server.perform(
        { method: 'append', args: ['x'.repeat(7e6)] },
        { room: 'doc-1', token: judgeToken() },
      ),
      [422, 'TOO_LARGE'],
    )
    for (const size of [9e6, 30e6]) {
      const [headers, body] = [
        { authorization: `Bearer ${judgeToken()}` },
        JSON.stringify({ method: 'append', args: ['x'.repeat(size)] }),
      ]
      // The relay does not read the rest of the body, so the connection may break before the
      // response is read.
      const outcome = await fetch(`http://${server.address}/api/rooms/doc-1/perform`, {
        method: 'POST',
        headers,
        body,
      }).then(
        ({ status }) => status,
        ({ cause }) => cause.code,
      )
      assert.ok([413, 'EPIPE', 'ECONNRESET'].includes(outcome), String(outcome))
    }
    await node.perform('append', [2])
    assert.deepEqual(
      [node.getState(), node.status().term, opened, service.errors],
      [[1, 2], term, [1], []],
    )
  })
})

it('a clearly faster guest replaces a slow judge', { timeout: 120_000 }, async (t) => {
  const server = await relay(t, ['--memory'])
  class Slow extends WebSocket {
    send(data) {
      setTimeout(() => this.readyState === this.OPEN && super.send(data), 900)
    }
  }
  const slow = join(t, server, { WebSocket: Slow })
  await slow.perform('append', [1])
  const fast = join(t, server)
  await fast.perform('append', [2])
  while (fast.status().role !== 'judge') await fast.perform('append', [3])
  await slow.perform('append', [4])
  assert.equal(fast.status().role, 'judge')
})

it("presence has the name in a guest's token, and no other claim", async (t) => {
  const server = await secured(t)
  await serve(t, server)
  const enter = (claims) =>
    join(t, server, { room: 'doc-1', token: sign({ room: 'doc-1', ...claims }) })
  const ann = enter({ sub: 'ann', name: 'Ann', email: 'ann@example.com' })
  await ann.ready
  ann.presence.set({ name: 'Mallory' })
  const bob = enter({ sub: 'bob' })
  bob.presence.set({})
  const nodes = [ann, bob]
  const people = (node) =>
    node.presence
      .all()
      .map(({ id: _id, isOwn: _isOwn, ...rest }) => rest)
      .sort((a, b) => ('name' in b) - ('name' in a))
  await eventually(() => nodes.every((node) => people(node).length === 2 && people(node)[0].name))
  for (const node of nodes)
    assert.deepEqual(people(node), [{ value: { name: 'Mallory' }, name: 'Ann' }, { value: {} }])
})
