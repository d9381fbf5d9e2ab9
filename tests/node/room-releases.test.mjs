// Presence, token renewal, the shared clock and flow control beside earlier releases. 1d45822 has
// none of them in this form.
import assert from 'node:assert/strict'
import { randomBytes } from 'node:crypto'
import { once } from 'node:events'
import { describe, it } from 'node:test'
import { pathToFileURL } from 'node:url'
import WebSocket from 'ws'
import { z } from 'zod'
import { limitedLink } from '../network.mjs'
import { RELEASES, release } from '../releases.mjs'
import { imported as current, packageDir, until } from './support.mjs'
import { binaryWithTokens, relayWithTokens, sign } from './tokens.mjs'

const { withArgs } = await import(pathToFileURL(`${packageDir}/methods.js`).href)

/** The URL of each relay that is built, by release. */
const oldUrls = {}
for (const { name, relay } of RELEASES)
  oldUrls[name] = relay && (await binaryWithTokens(relay, '--leeway', '0'))
const newUrl = RELEASES.some(({ skip }) => !skip) && (await relayWithTokens('--leeway', '0'))

/** A room for each test and release. */
const rooms = new Map()
const roomOf = (t) => rooms.get(t) ?? rooms.set(t, `room-${rooms.size}`).get(t)

const methods = {
  add: (word) => word,
  show: (...args) => args.map(String),
  parse: withArgs([z.string().optional(), z.string().nullish()], (...args) => args.map(String)),
  plan() {
    return this.performer.claims.plan
  },
  time() {
    return this.now
  },
}
const reduce = (state = [], action) => (action ? [...state, action] : state)

/** Joins the test's room. `node.sockets` has every socket that it opens. */
const join = (t, conflux, url, role, token = () => sign({ room: roomOf(t), role })) => {
  const sockets = []
  class Recorded extends WebSocket {
    constructor(address) {
      super(address)
      sockets.push(this)
    }

    send(data) {
      super.send(data)
      if (String(data).startsWith('{"token"')) this.emit('renewed')
    }
  }
  const node = conflux({
    channel: { name: 'websocket', url, room: roomOf(t), token, WebSocket: Recorded },
    methods,
    reduce,
  })
  t.after(() => node.close())
  return Object.assign(node, { sockets })
}
const shown = (node) =>
  String(
    node.presence
      .all()
      .map(({ value }) => value)
      .sort(),
  )
const sees = (node, ...values) =>
  new Promise((resolve) => {
    const check = () => shown(node) === String(values) && resolve()
    node.on('presence', check)
    check()
  })

/**
 * Lets a writer's token expire. It must get new claims, and lose or repeat nothing. Beside 1d45822
 * it reconnects for that.
 */
const expire = async (t, conflux, url, beside) => {
  const reconnects = beside === '1d45822'
  const judge = join(t, current, url, 'judge')
  let plan = 'free'
  const node = join(t, conflux, url, 'write', () =>
    sign({ room: roomOf(t), role: 'write', plan }, 6),
  )
  await node.perform('plan')
  plan = 'pro'
  await once(node.sockets[0], reconnects ? 'close' : 'renewed')
  await node.perform('plan')
  await judge.read()
  assert.deepEqual([judge.getState(), node.sockets.length], [['free', 'pro'], reconnects ? 2 : 1])
}

for (const { name, skip } of RELEASES) {
  it(
    `a guest's next perform has the claims of its next token, with the relay of ${name}`,
    { timeout: 120_000, skip },
    (t) => expire(t, current, oldUrls[name], name),
  )
}

for (const { name, skip, conflux: released } of RELEASES)
  for (const old of ['relay', 'judge', 'reader'])
    it(`large performs are sent once beside the ${old} of ${name}`, { skip }, async (t) => {
      const { port } = new URL(old === 'relay' ? oldUrls[name] : newUrl)
      const joinSlowly = async (part, role, up) => {
        const link = await limitedLink(Number(port), { rtt: 40, up })
        const node = join(
          t,
          old === part ? released : current,
          `ws://127.0.0.1:${link.port}/ws`,
          role,
        )
        t.after(link.stop)
        await node.ready
        return Object.assign(node, { link })
      }
      const judge = await joinSlowly('judge', 'judge', 50)
      const writer = await joinSlowly('writer', 'write', 2)
      const words = [randomBytes(300_000).toString('base64'), 'next']
      // This judge drops a perform that arrives before its session is open, so that one is resent.
      if (name === '1d45822' && old === 'judge') words.unshift('first')
      for (const word of words) await writer.perform('add', [word])
      assert.ok(writer.link.bytes.up < 1.2 * 400_000, `${writer.link.bytes.up} bytes`)
      const reader = await joinSlowly('reader', 'read', 2)
      await judge.read()
      assert.deepEqual([judge.getState(), reader.getState()], [words, words])
    })

for (const { name, skip, conflux: released } of RELEASES)
  it(`a page of ${name} reads many records from one frame`, { skip }, async (t) => {
    const judge = join(t, current, newUrl, 'judge')
    for (let number = 1; number <= 100; number++) await judge.perform('add', [number])
    const reader = join(t, released, newUrl, 'read')
    await reader.ready
    assert.deepEqual(reader.getState(), judge.getState())
  })

for (const { name, skip, conflux: released } of RELEASES)
  for (const old of ['judge', 'page'])
    it(
      `\`undefined\` arguments arrive as \`null\` with a ${old} of ${name}`,
      { skip },
      async (t) => {
        await join(t, old === 'judge' ? released : current, newUrl, 'judge').ready
        const page = join(t, old === 'page' ? released : current, newUrl, 'write')
        assert.deepEqual(await page.perform('show', [1, undefined]), ['1', 'null'])
        // 802b3c9 is the first release that lets a schema tell them apart.
        const second = ['1d45822', '65ffa68', 'd5a1734', '4dcc88e'].includes(name)
          ? 'null'
          : 'undefined'
        assert.deepEqual(await page.perform('parse', [undefined, undefined]), ['undefined', second])
      },
    )

describe('with the relay of 1d45822', { timeout: 120_000, skip: release('1d45822').skip }, () => {
  const oldUrl = oldUrls['1d45822']

  it('writers have presence, and a reader only receives it', async (t) => {
    const [judge, writer, reader] = ['judge', 'write', 'read'].map((role) =>
      join(t, current, oldUrl, role),
    )
    reader.presence.set('reader')
    await Promise.all([judge.ready, writer.ready, reader.ready])
    writer.presence.set('writer')
    await Promise.all([sees(judge, 'writer'), sees(reader, 'reader', 'writer')])
    await writer.perform('add', ['a'])
    await until([reader], () => reader.getState().length === 1)
    assert.deepEqual([shown(judge), reader.sockets.length], ['writer', 1])
  })

  it('the clock is local', async (t) => {
    const judge = join(t, current, oldUrl, 'judge')
    await judge.ready
    t.mock.method(Date, 'now', () => 1234)
    assert.deepEqual([await judge.perform('time'), judge.now()], [1234, 1234])
  })
})

for (const { name: commit, skip, conflux: released } of RELEASES)
  describe(`with the package of ${commit}`, { concurrency: true, timeout: 120_000, skip }, () => {
    it("its guest's next perform has the claims of its next token", (t) =>
      expire(t, released, newUrl, commit))

    for (const [name, ofJudge, ofReader] of [
      ['judge', released, current],
      ['reader', current, released],
    ]) {
      it(`its ${name} shares presence in both directions`, async (t) => {
        const judge = join(t, ofJudge, newUrl, 'judge')
        judge.presence.set('judge')
        await judge.ready
        const reader = join(t, ofReader, newUrl, 'read')
        reader.presence.set('reader')
        await Promise.all([sees(judge, 'judge', 'reader'), sees(reader, 'judge', 'reader')])
      })
    }

    it('silent guests of both releases leave presence within 20 s by default', async (t) => {
      const judges = [released, current].map((conflux) => join(t, conflux, newUrl, 'judge'))
      // Without a token they cannot reconnect.
      let token = sign({ room: roomOf(t), role: 'write' })
      const writers = [released, current].map((conflux) =>
        join(t, conflux, newUrl, 'write', () => token),
      )
      const allSee = (...values) => Promise.all(judges.map((judge) => sees(judge, ...values)))
      writers.forEach((writer, i) => writer.presence.set(i + 1))
      await Promise.all([allSee(1, 2), ...writers.map((writer) => writer.read())])
      const started = performance.now()
      token = new Promise(() => {})
      for (const {
        sockets: [socket],
      } of writers) {
        // A dead network does not deliver a guest's attempt to close either.
        t.after(socket.terminate.bind(socket))
        Object.assign(socket, { send() {}, close() {}, terminate() {} }).pause()
      }
      await allSee()
      assert.ok(performance.now() - started < 20_000)
    })

    it("its judge runs a guest's first perform once, and sees renewed claims", async (t) => {
      await join(t, released, newUrl, 'judge').ready
      let plan = 'free'
      const node = join(t, current, newUrl, 'write', () =>
        sign({ room: roomOf(t), role: 'write', plan }, 6),
      )
      await node.perform('plan')
      for (plan of ['team', 'pro']) {
        await once(node.sockets[0], 'renewed')
        await node.perform('plan')
      }
      assert.deepEqual([node.getState(), node.sockets.length], [['free', 'team', 'pro'], 1])
    })

    it("its guest's performs get the relay's time", async (t) => {
      await join(t, current, newUrl, 'judge').ready
      const before = Date.now()
      const time = await join(t, released, newUrl, 'write').perform('time')
      assert.ok(time > before - 5000 && time < Date.now() + 5000)
    })
  })
