// Requests that are retried with their Idempotency-Key.
import assert from 'node:assert/strict'
import { it } from 'node:test'
import WebSocket from 'ws'
import { needs } from '../needs.mjs'
import { methods, until } from '../node/support.mjs'
import { postgres, redis } from './servers.mjs'
import { eventually, join, numbers, relay, run, visit } from './support.mjs'

const order = (server, key, timeout = 60_000) =>
  server.perform({ method: 'append', args: [key], timeout }, { key })
const sql = ({ cwd }, statement) =>
  run('sqlite3', ['-cmd', '.timeout 10000', 'conflux-data/rooms.sqlite', statement], { cwd })

/** A judge whose outgoing messages are held back from the first order on, until it is released. */
const stallingJudge = async (t, server) => {
  let held, stalled
  const stall = new Promise((resolve) => (stalled = resolve))
  class Stalling extends WebSocket {
    send(data) {
      const copy = data.slice()
      if (held) held.push(() => super.send(copy))
      else super.send(data)
    }
  }
  const runs = []
  const append = (key) => {
    if (runs.push(key) === 1) held = []
    stalled()
    return key
  }
  const node = join(t, server, { WebSocket: Stalling }, { methods: { ...methods, append } })
  // The session is open before the short timeouts begin.
  assert.equal((await server.perform({ method: 'noop' }))[0], 200)
  const release = () => {
    held.forEach((send) => send())
    held = undefined
  }
  return { node, runs, stall, release }
}

it('answers a retry with the outcome that came after the timeout', async (t) => {
  const server = await relay(t)
  const judge = await stallingJudge(t, server)
  assert.deepEqual(await order(server, 'a', 50), [504, 'TIMEOUT'])
  await judge.stall
  assert.deepEqual(await order(server, 'a', 50), [504, 'TIMEOUT'])
  judge.release()
  assert.deepEqual(await order(server, 'a'), [200, 'a'])
  assert.deepEqual(await visit(t, server), ['a'])
})

it(
  'runs a retry once when the first attempt was lost with the relay and the judge',
  { skip: needs('sqlite3') },
  async (t) => {
    const first = await relay(t)
    const judge = await stallingJudge(t, first)
    for (const key of 'ab') assert.deepEqual(await order(first, key, 50), [504, 'TIMEOUT'])
    await eventually(() => judge.runs.length === 2)
    await first.stop()
    const second = await relay(t, [], { cwd: first.cwd })
    assert.deepEqual(
      await order(second, 'a', 50),
      [504, 'TIMEOUT'],
      'without a judge, it stays open',
    )
    const node = join(t, second)
    assert.deepEqual(await order(second, 'a'), [200, 'a'])
    // Snapshots replace the part of the log in which the first session was closed.
    await eventually(async () => {
      await node.perform('append', ['x'.repeat(200_000)])
      return (await sql(second, 'SELECT start_index FROM conflux_rooms')) > 0
    })
    for (const key of 'bab') assert.deepEqual(await order(second, key), [200, key])
    await node.read()
    assert.deepEqual(
      node.getState().filter(({ length }) => length === 1),
      ['a', 'b'],
    )
  },
)

it(
  'finds an action that was committed just before the relay was killed',
  { skip: needs('sqlite3') },
  async (t) => {
    const first = await relay(t)
    const node = join(t, first)
    assert.equal((await first.perform({ method: 'noop' }))[0], 200)
    await sql(
      first,
      "CREATE TRIGGER stop BEFORE UPDATE ON conflux_requests BEGIN SELECT raise(ABORT, 'no answer is stored'); END",
    )
    assert.deepEqual(await order(first, 'a', 50), [504, 'TIMEOUT'])
    await until([node], () => node.getState().length)
    await first.stop()
    await node.close()
    await sql(first, 'DROP TRIGGER stop')
    const second = await relay(t, [], { cwd: first.cwd })
    assert.deepEqual(await order(second, 'a'), [200, 'a'], 'this needs no judge')
    assert.deepEqual(await visit(t, second), ['a'])
  },
)

it('runs a retry whose first attempt never ran, and keeps a rejection', async (t) => {
  const server = await relay(t)
  assert.deepEqual(await order(server, 'a', 1), [503, 'NO_JUDGE'])
  const old = join(t, server, {}, { methods: { once: () => new Error('sold out') } })
  assert.deepEqual(await order(server, 'a'), [422, 'UNKNOWN_METHOD'])
  const buy = () => server.perform({ method: 'once', args: ['b'] }, { key: 'b' })
  const rejection = await buy()
  await old.close()
  await join(t, server).ready
  assert.deepEqual([await order(server, 'a'), await buy()], [[200, 'a'], rejection])
  assert.deepEqual(await visit(t, server), ['a'])
})

it('rejects the same key with another method or other arguments', async (t) => {
  const server = await relay(t)
  await join(t, server).ready
  const send = (method, arg, timeout) =>
    server.perform({ method, args: [arg], timeout }, { key: 'k' })
  assert.deepEqual(await send('append', { a: 1, b: 2 }), [200, { a: 1, b: 2 }])
  assert.deepEqual(await send('append', { b: 2, a: 1 }, 5), [200, { a: 1, b: 2 }])
  assert.deepEqual(await send('append', { a: 1 }), [422, 'IDEMPOTENCY_KEY_REUSED'])
  assert.deepEqual(await send('once', { a: 1, b: 2 }), [422, 'IDEMPOTENCY_KEY_REUSED'])
})

it('reads what released relays have stored', { skip: needs('sqlite3') }, async (t) => {
  const server = await relay(t)
  await join(t, server).ready
  await order(server, 'a')
  for (const [stored, answer] of [
    ['[200,{"action":"old"}]', [200, 'old']],
    ['[504,{"error":{"code":"TIMEOUT","message":""}}]', [409, 'OUTCOME_UNKNOWN']],
    ['', [409, 'OUTCOME_UNKNOWN']],
    ['[422,{"error":{"code":"UNKNOWN_METHOD","message":""}}]', [200, 'a']],
  ]) {
    await sql(server, `UPDATE conflux_requests SET answer = '${stored}', begun = unixepoch() - 100`)
    assert.deepEqual(await order(server, 'a'), answer)
  }
  assert.deepEqual(await visit(t, server), ['a', 'a'])
})

it('sends nothing until its key is stored', { skip: needs('sqlite3') }, async (t) => {
  const first = await relay(t)
  const node = join(t, first)
  assert.equal((await first.perform({ method: 'noop' }))[0], 200)
  await sql(
    first,
    "CREATE TRIGGER stop BEFORE INSERT ON conflux_requests BEGIN SELECT raise(ABORT, 'no key is stored'); END",
  )
  assert.deepEqual(await order(first, 'a', 500), [504, 'TIMEOUT'])
  await first.stop()
  await node.close()
  await sql(first, 'DROP TRIGGER stop')
  const second = await relay(t, [], { cwd: first.cwd })
  join(t, second)
  assert.deepEqual(await order(second, 'a'), [200, 'a'])
  assert.deepEqual(await visit(t, second), ['a'])
})

it(
  'performs once when two relays get the same requests at the same time',
  { skip: needs('postgres', 'openssl', 'redis') },
  async (t) => {
    const args = [
      '--database',
      (await (await postgres(t)).database()).url,
      '--bus',
      (await redis(t)).url,
    ]
    const relays = [await relay(t, args), await relay(t, args)]
    await join(t, relays[0]).ready
    const keys = numbers(10, 39).map(String)
    await Promise.all(
      keys.flatMap((key) =>
        relays.map(async (each) => assert.deepEqual(await order(each, key), [200, key])),
      ),
    )
    assert.deepEqual((await visit(t, relays[1])).toSorted(), keys)
  },
)

it(
  'deletes no room and no key because the clock is wrong at boot',
  { skip: needs('faketime', 'sqlite3') },
  async (t) => {
    const LD_PRELOAD = await run('faketime', ['-m', '-f', '+0', 'printenv', 'LD_PRELOAD'])
    let server
    for (const [boot, FAKETIME] of [
      '@1970-01-02 00:00:00',
      '+0',
      '+100d',
      '-100d',
      '+0',
    ].entries()) {
      // The sweep reaches this room last, and deletes it unless the clock is in 1970.
      if (server)
        await sql(
          server,
          "INSERT INTO conflux_rooms VALUES ('zz', 0, 0, 0, 0, unixepoch('2025-01-02'))",
        )
      if (boot === 1)
        await sql(server, "UPDATE conflux_about SET value = unixepoch() WHERE what = 'clock'")
      server = await relay(t, ['--forget-after', '90'], {
        cwd: server?.cwd,
        env: { LD_PRELOAD, FAKETIME, FAKETIME_DONT_FAKE_MONOTONIC: '1' },
      })
      if (boot) await server.logged(/deleted by --forget-after.*"zz"/)
      const node = join(t, server)
      assert.deepEqual(await order(server, 'a'), [200, 'a'])
      await node.read()
      assert.deepEqual(node.getState(), ['a'], FAKETIME)
      await visit(t, server, [1], `boot${boot}`)
      await node.close()
      await server.stop()
    }
    assert.equal(await sql(server, 'SELECT count(*) FROM conflux_rooms'), '6')
  },
)
