// Tests of the channels `redis`, `socket.io` and `websocket`, with real servers. The original documents the first two in
// its library, gaggle.
import assert from 'node:assert/strict'
import { once } from 'node:events'
import http from 'node:http'
import { createRequire } from 'node:module'
import path from 'node:path'
import { after, afterEach, before, describe, it } from 'node:test'
import { WebSocket } from 'ws'
import { needs } from '../needs.mjs'
import { startRedis, startSocketIo } from './servers.mjs'
import { closeAll, freePort, imported as conflux, leaderOf, methods, packageDir, reduce, startRelay, until } from './support.mjs'

const require = createRequire(path.join(packageDir, 'package.json'))
const { enhanceServerForSocketIOChannel } = require('conflux-wasm/socket.io')

const kinds = {
  redis: {
    skip: needs('redis'),
    start: startRedis,
    channel: (port, name) => ({ name: 'redis', channelName: name, connectionString: `redis://127.0.0.1:${port}` }),
    down: 'REDIS',
  },
  'socket.io': {
    start: startSocketIo,
    channel: (port, name) => ({ name: 'socket.io', host: `http://127.0.0.1:${port}`, channel: name }),
    down: 'SOCKET_IO',
  },
}

for (const [kind, { skip, start, channel, down }] of Object.entries(kinds)) {
  describe(`the channel ${kind}`, () => {
    let port, stop
    before(async () => {
      if (skip) return
      port = await freePort()
      stop = await start(port)
    })
    after(() => stop?.())

    const cluster = (name, more = {}) =>
      ['a', 'b', 'c'].map((id) =>
        conflux({ id, clusterSize: 3, channel: channel(port, name), methods, reduce, ...more }),
      )

    it('carries a cluster, and keeps channels apart', { skip }, async () => {
      const [one, other] = [cluster('one'), cluster('other')]
      await Promise.all([one, other].map(async (nodes, nth) => {
        await Promise.all(nodes.map((node) => node.perform('append', [`${nth}-${node.status().id}`])))
        await Promise.all(nodes.map((node) => node.read()))
        for (const node of nodes) {
          assert.equal(node.getState().length, 3)
          assert.ok(node.getState().every((value) => value.startsWith(`${nth}-`)), 'nothing of the other channel')
          assert.deepEqual(node.getState(), nodes[0].getState())
          assert.equal(node.status().counters.foreignFrames, 0)
          assert.ok(node.status().connected)
        }
      }))
      // An action that is too large for one message arrives, too.
      await one[1].perform('append', ['x'.repeat(700_000)])
      await closeAll([...one, ...other])
    })

    it('loses nothing that was acknowledged when its server is killed and restarted, under load', { skip }, async () => {
      const nodes = cluster('restart', { electionTimeout: { min: 300, max: 500 } })
      await Promise.all(nodes.map((node) => node.perform('append', [`first-${node.status().id}`])))
      const known = ['first-a', 'first-b', 'first-c']
      let running = true
      let next = 0
      const load = nodes.map(async (node) => {
        while (running) {
          const value = `${node.status().id}-${next++}`
          await node.perform('append', [value])
          known.push(value)
        }
      })
      const more = (count) => until(nodes, () => known.length >= count, `${count} performs`)
      await more(100)
      const errors = nodes.map((node) => new Promise((resolve) => node.on('error', resolve)))
      await stop()
      for (const error of await Promise.all(errors)) {
        assert.equal(error.code, down)
        assert.match(error.message, /cannot be reached .* keeps retrying/)
      }
      assert.ok(nodes.every((node) => !node.status().connected))
      stop = await start(port)
      await more(known.length + 100)
      running = false
      await Promise.all(load)
      await Promise.all(nodes.map((node) => node.read()))
      const counts = new Map()
      for (const value of nodes[0].getState()) counts.set(value, (counts.get(value) ?? 0) + 1)
      for (const value of known) assert.equal(counts.get(value), 1, `${value} is there once`)
      for (const node of nodes) assert.deepEqual(node.getState(), nodes[0].getState())
      await closeAll(nodes)
    })

    it('connects to a server that starts later', { skip }, async () => {
      const late = await freePort()
      const nodes = ['a', 'b', 'c'].map((id) =>
        conflux({ id, clusterSize: 3, channel: channel(late, 'late'), methods, reduce }),
      )
      const error = await new Promise((resolve) => nodes[0].on('error', resolve))
      assert.equal(error.code, down)
      const stop = await start(late)
      await nodes[0].perform('append', ['x'])
      await leaderOf(nodes)
      await closeAll(nodes)
      await stop()
    })
  })
}

describe('the channel websocket', () => {
  let relay
  before(async () => {
    relay = await startRelay()
  })
  after(() => relay.stop())
  const made = []
  afterEach(() => closeAll(made.splice(0)))

  /** Makes a node, which keeps its errors in `errors` and is closed after the test. */
  const make = (id, room, more = {}) => {
    const channel = { name: 'websocket', url: `ws://${relay.address}/ws`, room, WebSocket, ...more }
    const node = conflux({ id, clusterSize: 3, channel, methods, reduce })
    made.push(node)
    node.errors = []
    node.on('error', (error) => node.errors.push(error))
    return node
  }
  const errorOf = async (node) => node.errors[0] ?? new Promise((resolve) => node.on('error', resolve))
  const codes = (nodes) => nodes.map(({ errors }) => errors.map(({ code }) => code))

  /** A WebSocket class whose connections break, and cannot be made, while the line is cut. */
  const line = () => {
    const sockets = new Set()
    let isCut = false
    class Line extends WebSocket {
      constructor(address) {
        super(isCut ? 'ws://127.0.0.1:9' : address)
        sockets.add(this)
      }
    }
    const cut = (now) => {
      isCut = now
      if (now) for (const socket of sockets) socket.terminate()
    }
    return { Line, cut }
  }

  it('stops the earlier of two living nodes with one id, with one error, and the later one works', async () => {
    const [a, b, carl] = ['a', 'b', 'carl'].map((id) => make(id, 'twice'))
    await carl.perform('append', ['first'])
    const second = make('carl', 'twice')
    await second.perform('append', ['second'])
    assert.deepEqual(second.getState(), ['first', 'second'])
    const error = await errorOf(carl)
    assert.equal(error.code, 'DUPLICATE_ID')
    assert.match(error.message, /id `carl` .* give every node an id of its own/)
    const { phase, connected } = carl.status()
    assert.deepEqual({ phase, connected }, { phase: 'refused', connected: false })
    await assert.rejects(carl.perform('append', ['x']), { code: 'DUPLICATE_ID' })
    // The one that was stopped can take its place back when it starts anew.
    await carl.close()
    const third = make('carl', 'twice')
    await third.perform('append', ['third'])
    assert.deepEqual(codes([a, b, carl, second, third]), [[], [], ['DUPLICATE_ID'], ['DUPLICATE_ID'], []])
  })

  it('says nothing when the next node with an id connects while the last one is closing', async () => {
    const three = ['a', 'b', 'c'].map((id) => make(id, 'next'))
    // A leader needs longest to close, because it hands leadership over.
    const leader = await leaderOf(three)
    await leader.perform('append', ['x'])
    leader.close()
    const next = make(leader.status().id, 'next')
    await next.perform('append', ['y'])
    assert.deepEqual(codes([...three, next]), [[], [], [], []])
  })

  it('does not let a node that was away throw off the one that came in its place', async () => {
    const { Line, cut } = line()
    const [a, b] = ['a', 'b'].map((id) => make(id, 'away'))
    const carl = make('carl', 'away', { WebSocket: Line })
    await carl.perform('append', ['first'])
    cut(true)
    const second = make('carl', 'away')
    await second.perform('append', ['second'])
    cut(false)
    assert.equal((await errorOf(carl)).code, 'DUPLICATE_ID')
    await second.perform('append', ['third'])
    assert.deepEqual(codes([a, b, carl, second]), [[], [], ['DUPLICATE_ID'], []])
  })

  it('reports a relay that cannot be reached or refuses the page, and connects once it can', async () => {
    const port = await freePort()
    const url = `ws://127.0.0.1:${port}/ws`
    class Page extends WebSocket {
      constructor(address) {
        super(address, { origin: 'https://example.org' })
      }
    }
    const [early, page] = [make('a', 'late', { url }), make('a', 'page', { WebSocket: Page })]
    const [missing, refused] = await Promise.all([early, page].map(errorOf))
    assert.deepEqual([missing.code, refused.code], ['RELAY', 'RELAY'])
    assert.ok(missing.message.includes(`the relay at ${url} cannot be reached (`), missing.message)
    assert.match(refused.message, /403/)
    const late = await startRelay({ port })
    await until([early], () => early.status().connected, 'the connection')
    assert.deepEqual(codes([early, page]), [['RELAY'], ['RELAY']])
    await late.stop()
  })
})

describe('wrong options of a channel', () => {
  const make = (channel) => () => conflux({ id: 'a', clusterSize: 1, channel, methods, reduce })

  it('are named in the error', () => {
    assert.throws(make({ name: 'socket.io', channel: 'x' }), /`channel.host` is required/)
    assert.throws(make({ name: 'socket.io', host: 'localhost', channel: 'x' }), /must begin with http:\/\/ or https:\/\//)
    assert.throws(make({ name: 'socket.io', host: 'http://127.0.0.1:1' }), /`channel.channel` is required/)
    assert.throws(make({ name: 'redis', channelName: 7 }), /`channel.channelName` must be a name that is not empty, and is 7/)
  })
})

describe('a Redis server', () => {
  it('that refuses what a node needs is named without its password, and asked again until it allows it', { skip: needs('redis') }, async () => {
    const port = await freePort()
    const stop = await startRedis(port)
    const admin = await require('redis').createClient({ url: `redis://127.0.0.1:${port}` }).connect()
    await admin.sendCommand(['ACL', 'SETUSER', 'ada', 'on', '>secret', '~*', '+@all', 'resetchannels'])
    const channel = { name: 'redis', channelName: 'acl', connectionString: `redis://ada:secret@127.0.0.1:${port}` }
    const node = conflux({ id: 'a', clusterSize: 2, channel, methods, reduce })
    const error = await new Promise((resolve) => node.on('error', resolve))
    assert.equal(error.code, 'REDIS')
    assert.match(error.message, /^the Redis server at redis:\/\/127\.0\.0\.1:\d+ refuses a command that this node needs \(.*NOPERM/)
    assert.equal(node.status().connected, false)
    await admin.sendCommand(['ACL', 'SETUSER', 'ada', 'allchannels'])
    await until([node], () => node.status().connected, 'the connection')
    await node.close()
    await admin.close()
    await stop()
  })
})

describe('a socket.io server', () => {
  it('lets in pages that it has served, and those that `cors` names, and no others', async () => {
    const port = await freePort()
    const server = http.createServer()
    const close = enhanceServerForSocketIOChannel(server, { cors: { origin: ['https://good.example', /\.better\.example$/] } })
    server.listen(port, '127.0.0.1')
    await once(server, 'listening')
    const status = async (origin, host = `127.0.0.1:${port}`) => {
      const headers = { host, ...(origin && { origin }) }
      const request = http.get({ port, host: '127.0.0.1', path: '/socket.io/?EIO=4&transport=polling', headers })
      const [response] = await once(request, 'response')
      response.resume()
      return response.statusCode
    }
    for (const origin of [undefined, `http://127.0.0.1:${port}`, 'https://good.example', 'https://a.better.example']) {
      assert.equal(await status(origin), 200, origin)
    }
    assert.equal(await status('https://evil.example'), 403)
    assert.equal(await status('http://evil.example', 'evil.example'), 403, 'a name that leads to this machine')
    await close()
  })

  it("checks the origin before the app's own `allowRequest`", async (t) => {
    t.mock.method(console, 'warn', () => {})
    const server = http.createServer()
    const allowRequest = ({ headers }, answer) => answer(null, headers.cookie === 'user=ann')
    const cors = { origin: 'https://good.example' }
    t.after(enhanceServerForSocketIOChannel(server, { cors, allowRequest }))
    await once(server.listen(0, '127.0.0.1'), 'listening')
    const status = async (headers) => {
      const url = `http://127.0.0.1:${server.address().port}/socket.io/?EIO=4&transport=polling`
      const [response] = await once(http.get(url, { headers }), 'response')
      return response.resume().statusCode
    }
    assert.equal(await status({ origin: cors.origin, cookie: 'user=ann' }), 200)
    assert.equal(await status({ cookie: 'user=ann' }), 200)
    assert.equal(await status({ origin: cors.origin }), 403)
    assert.equal(await status({ origin: 'https://other.example', cookie: 'user=ann' }), 403)
  })

  it('ends the connection of a receiver that reads nothing, and keeps no more for it than eight mebibytes', async () => {
    const port = await freePort()
    const stop = await startSocketIo(port)
    const { io } = require('socket.io-client')
    const [sender, receiver] = await Promise.all(['a', 'b'].map(async (id) => {
      const socket = io(`http://127.0.0.1:${port}`, { forceNew: true, reconnection: false, transports: ['websocket'] })
      await once(socket, 'connect')
      socket.emit('conflux:join', 'slow', id)
      return socket
    }))
    const greeting = once(sender, 'conflux:frame')
    receiver.emit('conflux:frame', null, Buffer.alloc(1))
    await greeting
    const line = receiver.io.engine.transport.ws._socket
    line.pause()
    for (let i = 0; i < 60; i++) sender.emit('conflux:frame', 'b', Buffer.alloc(1 << 20))
    // The server has handled all of it when it does what comes next.
    sender.emit('conflux:join', 'again', 'x')
    await once(sender, 'disconnect')
    let received = 0
    receiver.on('conflux:frame', () => received++)
    const gone = once(receiver, 'disconnect')
    line.resume()
    await gone
    assert.ok(received < 40, `${received} of 60 frames were kept`)
    await stop()
  })

  it('disconnects clients that send malformed events', async () => {
    const port = await freePort()
    const stop = await startSocketIo(port)
    const { io } = require('socket.io-client')
    for (const words of [
      [['conflux:frame', null, Buffer.from('x')]],
      [['conflux:join', 7, 'a']],
      [['conflux:join', 'x', 'a'], ['conflux:join', 'y', 'a']],
      [['conflux:join', 'x', 'a'], ['conflux:frame', 'b', 'no bytes']],
      [['conflux:join', 'x', 'a'], ['conflux:frame', {}, Buffer.from('x')]],
    ]) {
      const socket = io(`http://127.0.0.1:${port}`, { forceNew: true, reconnection: false, transports: ['websocket'] })
      const gone = once(socket, 'disconnect')
      await once(socket, 'connect')
      for (const word of words) socket.emit(...word)
      await gone
    }
    await stop()
  })
  it('takes names of up to 256 bytes and frames of up to a mebibyte, and passes them on within a channel', async () => {
    const port = await freePort()
    const stop = await startSocketIo(port)
    const { io } = require('socket.io-client')
    const connect = async () => {
      const socket = io(`http://127.0.0.1:${port}`, { forceNew: true, reconnection: false, transports: ['websocket'] })
      await once(socket, 'connect')
      return socket
    }
    const join = async (channel, id) => {
      const socket = await connect()
      socket.emit('conflux:join', channel, id)
      return socket
    }
    const long = 'é'.repeat(128)
    const a = await join(long, 'a')
    // Each of the others says that it is there: the server has then done what it was asked before.
    const greet = async (socket) => {
      const heard = once(a, 'conflux:frame')
      socket.emit('conflux:frame', null, Buffer.alloc(1))
      await heard
      return socket
    }
    const [b, c] = [await greet(await join(long, long)), await greet(await join(long, 'c'))]
    const other = await join('other', 'a')
    const lengths = [b, c, other].map((socket) => {
      const list = []
      socket.on('conflux:frame', (frame) => list.push(frame.length))
      return list
    })
    const last = (socket) => new Promise((resolve) => socket.on('conflux:frame', (frame) => frame.length === 3 && resolve()))
    const all = [last(b), last(c)]
    a.emit('conflux:frame', long, Buffer.alloc(1 << 20))
    a.emit('conflux:frame', null, Buffer.alloc(3))
    await Promise.all(all)
    assert.deepEqual(lengths, [[1 << 20, 3], [3], []])
    for (const words of [
      [['conflux:join', `${long}x`, 'a']],
      [['conflux:join', 'x', '']],
      [['conflux:join', '', 'x']],
      [['conflux:join', 'x', 'a'], ['conflux:frame', '', Buffer.from('x')]],
      [['conflux:join', 'x', 'a'], ['conflux:frame', null, Buffer.alloc((1 << 20) + 1)]],
    ]) {
      const socket = await connect()
      const gone = once(socket, 'disconnect')
      for (const word of words) socket.emit(...word)
      await gone
    }
    await stop()
  })
})
