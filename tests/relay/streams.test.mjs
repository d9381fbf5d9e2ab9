// All judges of a server share one connection to the relay, and one room's fate is its own.
import assert from 'node:assert/strict'
import { randomBytes, randomUUID } from 'node:crypto'
import { once } from 'node:events'
import net from 'node:net'
import path from 'node:path'
import { describe, it } from 'node:test'
import { pathToFileURL } from 'node:url'
import WebSocket from 'ws'
import { modulesDir } from '../modules.mjs'
import { listening, visitor } from './app-server.mjs'
import { call, connect, judgeToken, revoke, secured, sign } from './backend.mjs'
import { idle, serve, user } from './service.mjs'
import { KINDS, carriesStreams, recordsOf, toRecord } from './streams.mjs'
import { eventually, join, numbers } from './support.mjs'

const { Streams } = await import(pathToFileURL(path.join(modulesDir, 'streams.js')).href)

const WINDOW = 256 << 10
const SMALL_QUEUE = ['--max-queue', '1000000']

const noise = (length) => randomBytes(length / 2).toString('hex')
const sizeOf = (text) => text.length

/** A WebSocket class, and each of its connections for streams with the records of each message. */
const tap = () => {
  const connections = []
  class Socket extends WebSocket {
    sent = []
    received = []

    constructor(url) {
      super(url)
      if (!carriesStreams(url)) return
      connections.push(this)
      this.on('message', (data, isBinary) => {
        if (isBinary) this.received.push([...recordsOf(Buffer.from(data))])
      })
    }

    send(data) {
      if (typeof data !== 'string') this.sent.push([...recordsOf(Buffer.from(data))])
      super.send(data)
    }
  }
  return { Socket, connections }
}

/** Keeps back the credit that a tapped connection gives to the relay, until `release`. */
const withholdCredit = (connection) => {
  const [send, withheld] = [connection.send, []]
  connection.send = (data) => {
    if (typeof data === 'string') return send.call(connection, data)
    for (const { kind, id, content } of recordsOf(data)) {
      const record = toRecord(kind, id, content)
      if (kind === KINDS.credit) withheld.push(record)
      else send.call(connection, record)
    }
  }
  const release = () => {
    connection.send = send
    for (const record of withheld) connection.send(record)
  }
  return { withheld, release }
}

const closeCodes = ({ received }) =>
  received
    .flat()
    .flatMap(({ kind, content }) => (kind === KINDS.close ? content.readUInt16BE() : []))

const idsIn = (message) => new Set(message.map(({ id }) => id))

/** A connection for streams, without a server. */
const connectByHand = async (t, relay) => {
  const { socket, outcome, probe } = await connect(t, relay, '/ws/judges?streams', {
    token: judgeToken(),
  })
  assert.equal(outcome, 'open')
  const records = []
  socket.on('message', (data, isBinary) => isBinary && records.push(...recordsOf(data)))
  const send = (kind, id, content) => socket.send(toRecord(KINDS[kind], id, content))
  const first = (kind, id) =>
    eventually(() => records.find((it) => it.id === id && it.kind === KINDS[kind])?.content)
  const open = (id, room, token) => {
    send('open', id, room)
    send('text', id, JSON.stringify({ secret: randomUUID(), token, flow: true, epoch: 0 }))
  }
  const closeCode = async (id) => (await first('close', id)).readUInt16BE()
  return { socket, probe, send, first, open, closeCode }
}

describe("a server's connection to its relay", { timeout: 120_000, concurrency: 2 }, () => {
  it('carries the rooms of all its services, with the work of a turn in one message', async (t) => {
    const { Socket, connections } = tap()
    const options = { rooms: { 'a-*': {}, 'b-*': {} }, WebSocket: Socket }
    const { site, errors } = await listening(t, options)
    const rooms = numbers(1, 10).flatMap((n) => [`a-${n}`, `b-${n}`])
    const users = rooms.map((room) => visitor(t, site, 'ann', { room }))
    for (const n of numbers(1, 10)) await Promise.all(users.map((it) => it.perform('append', [n])))
    assert.deepEqual([connections.length, errors], [1, []])
    const [{ sent, received }] = connections
    assert.equal(idsIn(sent.flat()).size, rooms.length)
    for (const messages of [sent, received]) assert.ok(messages.some((it) => idsIn(it).size > 1))
  })

  it('stays open when a stream is refused, revoked, deleted, malformed or over a limit', async (t) => {
    const relay = await secured(t, ['--max-rooms', '4'])
    const { probe, send, first, open, closeCode } = await connectByHand(t, relay)
    for (const id of numbers(1, 4)) {
      open(id, `doc-${id}`, judgeToken({ sub: `judge-${id}` }))
      assert.equal(JSON.parse(await first('text', id)).access, 'judge')
    }
    open(5, 'doc-5', judgeToken())
    assert.equal(await closeCode(5), 4503)
    open(6, 'doc-1', 'no token')
    open(7, 'doc-1', sign({ room: 'other' }))
    open(8, 'x'.repeat(1_000), judgeToken())
    open(9, 'doc-1', judgeToken({ exp: Date.now() / 1000 - 3_600 }))
    await revoke(relay, { sub: 'judge-1' })
    await call(relay, 'DELETE /api/rooms/{room}', { token: judgeToken(), room: 'doc-2' })
    send('binary', 3, 'not a frame')
    const codes = await Promise.all([6, 7, 8, 9, 1, 2, 3].map(closeCode))
    assert.deepEqual(codes, [4401, 4403, 4403, 4419, 4401, 1012, 4400])
    assert.equal(await probe(), 'open')
  })

  it('closes only the stream that ignores its window while its rate holds it back', async (t) => {
    const relay = await secured(t, ['--message-rate', '1'])
    const { probe, send, first, open, closeCode } = await connectByHand(t, relay)
    open(1, 'doc-1', judgeToken())
    const renewal = JSON.stringify({ token: 'x'.repeat(WINDOW / 8) })
    for (const _ of numbers(1, 32)) send('text', 1, renewal)
    open(2, 'doc-2', judgeToken())
    assert.equal(await closeCode(1), 4429)
    assert.equal(JSON.parse(await first('text', 2)).access, 'judge')
    assert.equal(await probe(), 'open')
  })

  it('closes for a message that is no list of records', async (t) => {
    const { socket } = await connectByHand(t, await secured(t))
    socket.send(toRecord(KINDS.binary, 1, 'cut short').subarray(0, 12))
    assert.equal((await once(socket, 'close'))[0], 4400)
  })

  it('has only one window of a large snapshot ahead of another room', async (t) => {
    const [relay, { Socket, connections }] = [await secured(t), tap()]
    const service = await serve(t, relay, { WebSocket: Socket })
    const filler = user(t, relay, 'doc-large')
    for (const _ of numbers(1, 4)) await filler.perform('append', [noise(900_000)])
    await filler.close()
    await idle(service)

    const small = user(t, relay, 'doc-small')
    await small.perform('append', [1])
    const [connection] = connections
    // Without credit, the large room's download stops.
    const { withheld, release } = withholdCredit(connection)
    connection.received.length = 0
    const appended = user(t, relay, 'doc-large').perform('append', ['last'])
    await eventually(() => withheld.length > 0)
    for (const n of numbers(2, 20)) await small.perform('append', [n])
    const bytes = connection.received.flat().reduce((sum, it) => sum + it.content.length, 0)
    assert.ok(bytes < 1.5 * WINDOW, `${bytes} bytes`)

    release()
    assert.equal(await appended, 'last')
    assert.deepEqual([connections.length, service.errors], [1, []])
  })

  it('keeps the stream of a judge that reads more slowly than its users upload', async (t) => {
    const [relay, { Socket, connections }] = [await secured(t, SMALL_QUEUE), tap()]
    const service = await serve(t, relay, { WebSocket: Socket, methods: { size: sizeOf } })
    const writers = numbers(1, 8).map(() => user(t, relay))
    await Promise.all(writers.map((it) => it.perform('size', ['a'])))
    const { release } = withholdCredit(connections[0])
    const performed = Promise.all(writers.map((it) => it.perform('size', [noise(300_000)])))
    // Presence follows the performs, so the relay then has them all.
    await new Promise(setImmediate)
    for (const each of writers) each.presence.set({ hasSent: true })
    await eventually(() => writers[0].presence.all().length === writers.length)
    release()
    await performed
    await writers[0].read()
    const sizes = [1, 300_000].flatMap((size) => writers.map(() => size))
    assert.deepEqual([writers[0].getState(), closeCodes(connections[0])], [sizes, []])
    assert.deepEqual(service.errors, [])
  })

  it('closes only the stream whose queue overflows', async (t) => {
    const [relay, { Socket, connections }] = [await secured(t, SMALL_QUEUE), tap()]
    await serve(t, relay)
    const writer = user(t, relay)
    await writer.perform('append', [0])
    const streams = new Streams({ url: relay.url, WebSocket: Socket, token: judgeToken })
    t.after(() => streams.close())
    const [slow, other] = ['doc-1', 'doc-2'].map((room) =>
      join(t, relay, { room, token: judgeToken(), WebSocket: streams.WebSocket }),
    )
    slow.on('error', () => {})
    await Promise.all([slow.ready, other.ready])
    const { release } = withholdCredit(connections[0])
    for (const _ of numbers(1, 8)) await writer.perform('append', [noise(300_000)])
    await relay.logged(/code=4408/)
    release()
    await Promise.all([slow.read(), other.perform('append', [1])])
    assert.equal(slow.getState().length, 9)
    assert.deepEqual([connections.length, closeCodes(connections[0]).length], [1, 1])
  })

  it('is replaced when it goes silent, and its rooms go on', async (t) => {
    const [relay, links] = [await secured(t), []]
    const proxy = net.createServer((near) => {
      const far = net.connect(Number(relay.address.split(':')[1]), '127.0.0.1')
      near.once('data', (request) => request.includes('streams') && links.push([near, far]))
      for (const end of [near, far]) t.after(() => end.destroy())
      near.on('error', () => {}).pipe(far)
      far.on('error', () => {}).pipe(near)
    })
    await once(proxy.listen(0, '127.0.0.1'), 'listening')
    await serve(t, { url: `ws://127.0.0.1:${proxy.address().port}/ws` })
    t.after(() => proxy.close())
    const users = ['doc-1', 'doc-2'].map((room) => user(t, relay, room))
    await Promise.all(users.map((it) => it.perform('append', [1])))
    for (const end of links[0]) end.unpipe()
    await Promise.all(users.map((it) => it.perform('append', [2])))
    for (const each of users) assert.deepEqual(each.getState(), [1, 2])
    assert.equal(links.length, 2)
  })
})
