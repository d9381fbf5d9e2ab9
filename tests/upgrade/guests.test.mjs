// A guest of the previous release in a room of this build's relay, beside guests of this build.
import assert from 'node:assert/strict'
import { randomBytes } from 'node:crypto'
import { once } from 'node:events'
import { describe, it } from 'node:test'
import { pathToFileURL } from 'node:url'
import WebSocket from 'ws'
import { z } from 'zod'
import { limitedLink } from '../network.mjs'
import { imported as current, packageDir } from '../node/support.mjs'
import { relayWithTokens, sign } from '../node/tokens.mjs'
import { previous } from './previous.mjs'

const { withArgs } = await import(pathToFileURL(`${packageDir}/methods.js`).href)

const released = previous.conflux
const url = await relayWithTokens('--leeway', '0')

/** A room for each test. */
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
const join = (t, conflux, role, channel) => {
  const token = () => sign({ room: roomOf(t), role })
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
    channel: { name: 'websocket', url, room: roomOf(t), token, WebSocket: Recorded, ...channel },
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

it('a reader gets many records from one frame', async (t) => {
  const judge = join(t, current, 'judge')
  for (let number = 1; number <= 100; number++) await judge.perform('add', [number])
  const reader = join(t, released, 'read')
  await reader.ready
  assert.deepEqual(reader.getState(), judge.getState())
})

for (const [old, ofJudge, ofGuest] of [
  ['judge', released, current],
  ['guest', current, released],
])
  describe(`the ${old} is of the previous release`, { concurrency: true, timeout: 120_000 }, () => {
    it('a perform has the claims of a renewed token, without a new connection', async (t) => {
      await join(t, ofJudge, 'judge').ready
      let plan = 'free'
      const token = () => sign({ room: roomOf(t), role: 'write', plan }, 6)
      const node = join(t, ofGuest, 'write', { token })
      await node.perform('plan')
      plan = 'pro'
      await once(node.sockets[0], 'renewed')
      await node.perform('plan')
      assert.deepEqual([node.getState(), node.sockets.length], [['free', 'pro'], 1])
    })

    it('large performs are sent once on a slow connection', async (t) => {
      const joinSlowly = async (conflux, role, up) => {
        const link = await limitedLink(Number(new URL(url).port), { rtt: 40, up })
        const node = join(t, conflux, role, { url: `ws://127.0.0.1:${link.port}/ws` })
        t.after(link.stop)
        await node.ready
        return Object.assign(node, { link })
      }
      const judge = await joinSlowly(ofJudge, 'judge', 50)
      const writer = await joinSlowly(ofGuest, 'write', 2)
      const words = [randomBytes(300_000).toString('base64'), 'next']
      for (const word of words) await writer.perform('add', [word])
      assert.ok(writer.link.bytes.up < 1.2 * 400_000, `${writer.link.bytes.up} bytes`)
      const reader = await joinSlowly(ofGuest, 'read', 2)
      await judge.read()
      assert.deepEqual([judge.getState(), reader.getState()], [words, words])
    })

    it('only a schema can tell an `undefined` argument from `null`', async (t) => {
      await join(t, ofJudge, 'judge').ready
      const page = join(t, ofGuest, 'write')
      assert.deepEqual(await page.perform('show', [1, undefined]), ['1', 'null'])
      assert.deepEqual(await page.perform('parse', [undefined, null]), ['undefined', 'null'])
    })

    it('presence and broadcasts arrive in both directions', async (t) => {
      const judge = join(t, ofJudge, 'judge')
      await judge.ready
      const guest = join(t, ofGuest, 'write')
      judge.presence.set('judge')
      guest.presence.set('guest')
      await Promise.all([judge, guest].map((node) => sees(node, 'guest', 'judge')))
      for (const [sender, receiver] of [
        [judge, guest],
        [guest, judge],
      ]) {
        const heard = new Promise((resolve) => receiver.on('broadcast', resolve))
        sender.broadcast(sender.status().role)
        assert.equal((await heard).value, sender.status().role)
      }
    })

    it("a method has the relay's time", async (t) => {
      await join(t, ofJudge, 'judge').ready
      const before = Date.now()
      const time = await join(t, ofGuest, 'write').perform('time')
      assert.ok(time > before - 5000 && time < Date.now() + 5000)
    })
  })
