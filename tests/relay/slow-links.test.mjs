// Rooms behind a proxy with a bandwidth. These tests check bytes and order; `cargo xtask bench
// network` measures time.
import assert from 'node:assert/strict'
import { createHash } from 'node:crypto'
import { describe, it } from 'node:test'
import { gzipSync } from 'node:zlib'
import WebSocket from 'ws'
import { limitedLink } from '../network.mjs'
import { eventually, join, numbers, relay } from './support.mjs'

/** Text that compresses only to three quarters, like an image. */
const noise = (length, seed = 0) =>
  createHash('shake256', { outputLength: length })
    .update(String(seed))
    .digest('base64')
    .slice(0, length)

const app = {
  methods: { put: (key, value) => ({ key, value }) },
  reduce: (state = {}, action) => (action ? { ...state, [action.key]: action.value } : state),
}

/** Joins the room through a link of its own. The first guest judges. */
const guest = async (t, server, limits, channel) => {
  const link = await limitedLink(server.port, limits)
  const node = join(t, { url: `ws://127.0.0.1:${link.port}/ws` }, channel, app)
  t.after(link.stop)
  await node.ready
  return Object.assign(node, { link })
}

describe('on a slow link', { concurrency: true }, () => {
  it('a large perform and a burst are uploaded once', async (t) => {
    const server = await relay(t, ['--memory'])
    await guest(t, server)
    const node = await guest(t, server, { rtt: 150, up: 1, down: 5 })
    await node.perform('put', ['large', noise(200_000)])
    await Promise.all(numbers(1, 200).map((i) => node.perform('put', [i, noise(1_000, i)])))
    await node.perform('put', ['next', 1])
    assert.ok(node.link.bytes.up < 400_000, `${node.link.bytes.up} bytes`)
  })

  for (const direction of ['up', 'down'])
    it(`a judge keeps its role and connection during a long ${direction}load`, async (t) => {
      const server = await relay(t, ['--memory'])
      const judge = await guest(t, server, { rtt: 20, [direction]: 0.15 })
      const other = await guest(t, server)
      const { term } = judge.status()
      await other.perform('put', ['large', noise(200_000)])
      assert.deepEqual([other.status().term, judge.link.connections], [term, 1])
    })

  it("a perform overtakes the judge's snapshot", async (t) => {
    const server = await relay(t, ['--memory'])
    const judge = await guest(t, server, { rtt: 20, up: 0.2 })
    // In one perform: a busy machine also takes snapshots because of the time that actions take.
    await judge.perform('put', ['large', noise(270_000)])
    await eventually(() => judge.status().snapshotIndex > 0)
    const before = judge.link.bytes.up
    await judge.perform('put', ['small', 1])
    assert.ok(judge.link.bytes.up - before < 100_000)
    judge.link.set({ up: 20 })
    await eventually(() => judge.link.bytes.up - before > 150_000)
  })

  for (const slowSide of ['sender', 'receiver'])
    it(`a slow ${slowSide} skips old presence, but not the last value or a leave`, async (t) => {
      const server = await relay(t, ['--memory'])
      const [fast, slow] = [await guest(t, server), await guest(t, server, { up: 0.1, down: 0.1 })]
      const [sender, receiver] = slowSide === 'sender' ? [slow, fast] : [fast, slow]
      const seen = () => receiver.presence.all()[0]?.value.move
      seen()
      for (const move of numbers(1, 50)) {
        const { framesSent } = sender.status().counters
        sender.presence.set({ move, selection: noise(12_000) })
        await eventually(() => sender.status().counters.framesSent > framesSent)
      }
      await eventually(() => seen() === 50)
      const { up, down } = slow.link.bytes
      assert.ok(up + down < 25 * 12_000, `${up + down} bytes`)
      await sender.link.stop()
      await eventually(() => seen() === undefined)
    })

  it('a board opens with little more than its gzipped size', async (t) => {
    const server = await relay(t, ['--memory'])
    const owner = await guest(t, server)
    const shape = (i) => ({ id: noise(10, i), type: 'note', x: i % 997, text: `Card ${i}` })
    // In parts: a snapshot also has the result of a perform that its page has not confirmed yet.
    for (const page of numbers(0, 39)) {
      const shapes = numbers(1, 200).map((i) => shape(200 * page + i))
      await owner.perform('put', [`page ${page}`, shapes])
    }
    await eventually(() => owner.status().snapshotIndex > 0)
    for (const i of numbers(1, 100)) await owner.perform('put', ['moved', shape(i)])
    const node = await guest(t, server, { rtt: 40, down: 5 })
    assert.deepEqual(node.getState(), owner.getState())
    const ratio = node.link.bytes.down / gzipSync(JSON.stringify(node.getState())).length
    assert.ok(ratio < 1.5, `${ratio} times`)
  })
})

it('a guest reconnects after a damaged segment, and loses nothing', async (t) => {
  let isDamaging = false
  class Damaging extends WebSocket {
    emit(event, data, isBinary) {
      if (!isDamaging || event !== 'message' || !isBinary) return super.emit(...arguments)
      isDamaging = false
      return super.emit(event, Uint8Array.of(9, 9).buffer, true)
    }
  }
  const node = await guest(t, await relay(t, ['--memory']), {}, { WebSocket: Damaging })
  const codes = []
  node.on('error', ({ code }) => codes.push(code))
  isDamaging = true
  await node.perform('put', ['a', 1])
  assert.deepEqual([node.getState(), codes, node.link.connections], [{ a: 1 }, ['RELAY'], 2])
})
