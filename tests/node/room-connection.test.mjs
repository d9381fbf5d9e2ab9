// What a room's connection provides besides the log: presence, token renewal and the relay's clock.
import assert from 'node:assert/strict'
import { describe, it } from 'node:test'
import WebSocket from 'ws'
import { imported as conflux, until } from './support.mjs'
import { relayWithTokens, sign } from './tokens.mjs'

// Connections never time out here, so only silence can end a guest's presence.
const url = await relayWithTokens('--leeway', '0', '--ping-interval', '1', '--idle-timeout', '3600')

const methods = {
  claims() {
    return this.performer.claims
  },
  time() {
    return [this.now, this.now]
  },
}

/** Joins the test's room. `node.sockets` has every socket that it opens. */
const join = (t, role, token = () => sign({ room: t.name, role }), Socket = WebSocket) => {
  const sockets = []
  class Recorded extends Socket {
    constructor(address) {
      super(address)
      sockets.push(this)
    }

    send(data) {
      if (this.isPaused) return
      super.send(data)
      if (String(data).startsWith('{"token"')) this.emit('renewed')
    }
  }
  const node = conflux({
    channel: { name: 'websocket', url, room: t.name, token, WebSocket: Recorded },
    methods,
    reduce: (state = 0) => state,
  })
  t.after(() => node.close())
  return Object.assign(node, { sockets })
}
const renewed = (node) => new Promise((resolve) => node.sockets.at(-1).once('renewed', resolve))
const sees = (node, ...values) =>
  new Promise((resolve) => {
    const check = () =>
      String(
        node.presence
          .all()
          .map(({ value }) => value)
          .sort(),
      ) === String(values) && resolve()
    node.on('presence', check)
    check()
  })

describe('a guest', { concurrency: true }, () => {
  it('has presence in both directions with the read role', async (t) => {
    const judge = join(t, 'judge')
    judge.presence.set('judge')
    await judge.perform('time')
    const reader = join(t, 'read')
    reader.presence.set('reader')
    await Promise.all([sees(judge, 'judge', 'reader'), sees(reader, 'judge', 'reader')])
    await sees(join(t, 'write'), 'judge', 'reader')
    await reader.close()
    await sees(judge, 'judge')
  })

  it('leaves presence while its network is silent, and returns on the same connection', async (t) => {
    const [judge, writer] = [join(t, 'judge'), join(t, 'write')]
    writer.presence.set('writer')
    await Promise.all([writer.ready, sees(judge, 'writer')])
    await writer.read()
    writer.sockets[0].pause()
    await sees(judge)
    writer.sockets[0].resume()
    await sees(judge, 'writer')
    assert.equal(writer.sockets.length, 1)
  })

  for (const role of ['write', 'judge']) {
    it(`renews its token without a disconnect, and methods see the new claims (${role})`, async (t) => {
      if (role === 'write') join(t, 'judge')
      let plan = 'free'
      const node = join(t, role, () => sign({ room: t.name, role, plan }, 6))
      assert.deepEqual(await node.perform('claims'), { sub: 'user', plan })
      // The third renewal comes after the first token has expired.
      for (plan of ['team', 'pro', 'max']) {
        await renewed(node)
        // A judge runs its own performs without the relay, so it first needs the relay's answer.
        if (role === 'judge') await node.read()
        assert.equal((await node.perform('claims')).plan, plan)
      }
      assert.equal(node.sockets.length, 1)
    })
  }

  for (const [what, answer] of [
    ['fails', () => Promise.reject(new Error('down'))],
    ['returns no token', () => '<html>'],
    ['returns a cached token', (first) => first],
  ]) {
    it(`is asked again if the token function ${what}`, async (t) => {
      const first = sign({ room: t.name, role: 'judge' }, 12)
      let calls = 0
      const answers = [
        () => first,
        answer,
        () => sign({ room: t.name, role: 'judge', fresh: true }),
      ]
      const node = join(t, 'judge', () => answers[calls++](first))
      await node.ready
      while (calls < 3) await renewed(node)
      await node.read()
      assert.deepEqual([(await node.perform('claims')).fresh, node.sockets.length], [true, 1])
    })
  }

  for (const change of [{ sub: 'other' }, { role: 'read' }]) {
    it(`reconnects with another ${Object.keys(change)}`, async (t) => {
      join(t, 'judge')
      let token = sign({ room: t.name, role: 'write' }, 6)
      const node = join(t, 'write', () => token)
      await node.ready
      token = sign({ room: t.name, role: 'write', ...change })
      await until([node], () => node.sockets.length === 2 && node.status().phase === 'member')
      assert.equal(
        await node.perform('claims').then(
          ({ sub }) => sub,
          ({ code }) => code,
        ),
        change.sub ?? 'FORBIDDEN',
      )
    })
  }
})

describe('the shared clock', () => {
  const real = Date.now

  it("is the relay's, whatever the judge's device says", async (t) => {
    let skew = 45_000
    t.mock.method(Date, 'now', () => real() + skew)
    const started = real()
    const judge = join(t, 'judge')
    await judge.ready
    // The round trip was part of this time. Rounding adds up to 2 ms.
    const error = (real() - started) / 2 + 2
    for (skew of [45_000, -3_600_000]) {
      const before = real()
      const times = [...(await judge.perform('time')), judge.now()]
      assert.equal(times[0], times[1])
      for (const time of times)
        assert.ok(time >= before - error && time <= real() + error, `off by ${time - before} ms`)
    }
  })

  it('is local in a cluster', async (t) => {
    const member = conflux({
      id: 'a',
      clusterSize: 1,
      channel: { name: 'memory' },
      methods,
      reduce: () => 0,
    })
    t.after(() => member.close())
    t.mock.method(Date, 'now', () => 1234)
    assert.deepEqual([...(await member.perform('time')), member.now()], [1234, 1234, 1234])
  })
})
