// Tests of the channels by themselves, without nodes: what they ask of the transport below, and what they pass on. The
// transports are made up, so that a test decides when a connection opens, breaks and comes back.
import assert from 'node:assert/strict'
import path from 'node:path'
import { afterEach, describe, it } from 'node:test'
import { pathToFileURL } from 'node:url'
import vm from 'node:vm'
import { modulesDir } from '../modules.mjs'

const address = pathToFileURL(path.join(modulesDir, 'channels.js')).href
const { CLUSTER_CHANNELS } = await import(new URL('cluster-channels.js', address))
const CHANNELS = { ...(await import(address)).CHANNELS, ...CLUSTER_CHANNELS }
const { redis } = await import(new URL('redis.js', address))

const names = ['setTimeout', 'clearTimeout', 'setImmediate', 'BroadcastChannel', 'MessageChannel', 'WebSocket', 'location', 'io']
const real = Object.fromEntries(names.filter((name) => name in globalThis).map((name) => [name, globalThis[name]]))
const { random } = Math
afterEach(() => {
  Math.random = random
  delete performance.now
  for (const name of names) {
    if (name in real) globalThis[name] = real[name]
    else delete globalThis[name]
  }
})

const turn = () => new Promise((resolve) => real.setImmediate(resolve))
const frame = (...numbers) => Uint8Array.from(numbers)

/** Connects a channel, and keeps what arrives and how often it says that `connected` may have changed. */
const connect = (channel, id, room = 'room') => {
  const own = { channel, received: [], changes: 0 }
  channel.connect(id, (data) => own.received.push([...data]), () => own.changes++, room)
  return own
}

/** Keeps what a channel reports, and with what it ends the node. */
const reporter = () => {
  const [reports, ends] = [[], []]
  return { reports, ends, report: (code, message, isEnd) => (isEnd ? ends : reports).push([code, message]) }
}

describe('frames', () => {
  it('may be of another realm, as in test runners that imitate a page', () => {
    let arrive
    const got = []
    const own = { connect: (id, receive) => (arrive = receive), disconnect() {}, send() {}, broadcast() {} }
    CHANNELS.custom(own, {}, () => {}).connect('a', (frame) => got.push([frame instanceof Uint8Array, ...frame]))
    for (const code of ['new Uint8Array([1, 2])', 'new Uint8Array([0, 1, 2]).subarray(1)', 'new Uint8Array([1, 2]).buffer']) arrive(vm.runInNewContext(code))
    arrive('1,2')
    assert.deepEqual(got, [[true, 1, 2], [true, 1, 2], [true, 1, 2], [true]])
  })
})

describe('memory', () => {
  const join = (id, room) => connect(CHANNELS.memory(), id, room)

  it('carries frames to one node or to all others of the room, in a later turn', async () => {
    const [a, b, c] = ['a', 'b', 'c'].map((id) => join(id, 'one'))
    const elsewhere = join('b', 'other')
    a.channel.send('b', frame(1))
    a.channel.broadcast(frame(2))
    a.channel.send('a', frame(3))
    assert.deepEqual(b.received, [])
    await turn()
    b.channel.broadcast(frame(4))
    await turn()
    assert.deepEqual([a, b, c, elsewhere].map(({ received }) => received), [[[4]], [[1], [2]], [[2], [4]], []])
    for (const { channel } of [a, b, c, elsewhere]) channel.disconnect()
  })

  it('carries nothing to a node that has left, not even what was under way, and the others stay together', async () => {
    const [a, b] = ['a', 'b'].map((id) => join(id, 'left'))
    a.channel.send('b', frame(1))
    b.channel.disconnect()
    await turn()
    assert.deepEqual(b.received, [])
    const c = join('c', 'left')
    a.channel.broadcast(frame(2))
    c.channel.broadcast(frame(3))
    await turn()
    assert.deepEqual([a, b, c].map(({ received }) => received), [[[3]], [], [[2]]])
    for (const { channel } of [a, c]) channel.disconnect()
    const [d, e] = ['d', 'e'].map((id) => join(id, 'left'))
    d.channel.broadcast(frame(4))
    await turn()
    assert.deepEqual([c.received, e.received], [[[2]], [[4]]])
    for (const { channel } of [d, e]) channel.disconnect()
  })

  it('uses a MessageChannel where there is no setImmediate', async () => {
    const { CHANNELS: own } = await import(`${address}?browser`)
    let posted = 0
    globalThis.setImmediate = undefined
    globalThis.MessageChannel = class {
      port1 = {}
      port2 = {
        postMessage: () => {
          posted += 1
          real.setImmediate(() => this.port1.onmessage({}))
        },
      }
    }
    const [a, b] = ['a', 'b'].map((id) => connect(own.memory(), id))
    a.channel.send('b', frame(1))
    a.channel.send('b', frame(2))
    await turn()
    a.channel.send('b', frame(3))
    await turn()
    assert.deepEqual([b.received, posted], [[[1], [2], [3]], 2])
  })
})

describe('broadcast', () => {
  /** A BroadcastChannel that delivers at once, and keeps which are open. */
  const hub = () => {
    const open = []
    globalThis.BroadcastChannel = class {
      onmessage = null

      constructor(name) {
        this.name = name
        open.push(this)
      }

      postMessage(data) {
        for (const other of [...open]) if (other !== this && other.name === this.name) other.onmessage?.({ data })
      }

      close() {
        // One that is closed twice was kept after it was closed.
        assert.ok(open.includes(this), `${this.name} is closed once`)
        open.splice(open.indexOf(this), 1)
      }
    }
    return { open, names: () => open.map(({ name }) => name).sort() }
  }

  it('carries frames to one node, or to everyone in the room', () => {
    const { names } = hub()
    const [a, b, c] = ['a', 'b', 'c'].map((id) => connect(CHANNELS.broadcast(), id))
    const elsewhere = connect(CHANNELS.broadcast(), 'b', 'other')
    a.channel.send('b', frame(1))
    a.channel.broadcast(frame(2))
    assert.deepEqual([a, b, c, elsewhere].map(({ received }) => received), [[], [[1], [2]], [[2]], []])
    for (const { channel } of [a, b, c, elsewhere]) channel.disconnect()
    assert.deepEqual(names(), [])
  })

  it('receives for further nodes as long as it listens for them', () => {
    const { names } = hub()
    const a = connect(CHANNELS.broadcast(), undefined)
    assert.deepEqual(names(), ['conflux:room'])
    const b = connect(CHANNELS.broadcast(), 'b')
    b.channel.send('x', frame(1))
    // The tab had sent to the node before it took it over: it must not keep a channel for that.
    a.channel.send('x', frame(2))
    a.channel.listen('x')
    assert.deepEqual(names(), ['conflux:room', 'conflux:room', 'conflux:room:b', 'conflux:room:x', 'conflux:room:x'])
    b.channel.send('x', frame(3))
    assert.deepEqual(a.received, [[3]])
    a.channel.unlisten('x')
    a.channel.unlisten('nobody')
    b.channel.send('x', frame(4))
    assert.deepEqual(a.received, [[3]])
    a.channel.listen('x')
    b.channel.send('x', frame(5))
    assert.deepEqual(a.received, [[3], [5]])
    // It sends to the node again once it has given it away.
    a.channel.unlisten('x')
    const c = connect(CHANNELS.broadcast(), 'x')
    a.channel.send('x', frame(6))
    assert.deepEqual(c.received, [[6]])
    for (const { channel } of [a, b, c]) channel.disconnect()
    assert.deepEqual(names(), [])
  })

  it('opens one channel for each node to which it sends', () => {
    const { names } = hub()
    const a = connect(CHANNELS.broadcast(), 'a')
    for (let time = 0; time < 3; time++) a.channel.send('b', frame(time))
    assert.deepEqual(names(), ['conflux:room', 'conflux:room:a', 'conflux:room:b'])
    a.channel.disconnect()
  })

  it('keeps the channels of the 64 nodes to which it has sent last', () => {
    const { names } = hub()
    const a = connect(CHANNELS.broadcast(), 'a')
    for (let to = 0; to < 64; to++) a.channel.send(`n${to}`, frame(1))
    assert.equal(names().length, 66)
    a.channel.send('n0', frame(1))
    a.channel.send('n64', frame(1))
    assert.equal(names().length, 66)
    assert.ok(names().includes('conflux:room:n0') && !names().includes('conflux:room:n1'))
    a.channel.disconnect()
  })

  it('has only its own nodes’ channels open while the page may be frozen, and sends nothing', () => {
    const { names } = hub()
    const [a, b] = ['a', 'b'].map((id) => connect(CHANNELS.broadcast(), id))
    a.channel.send('b', frame(1))
    a.channel.pause()
    a.channel.pause()
    assert.deepEqual(names(), ['conflux:room', 'conflux:room:a', 'conflux:room:b'])
    a.channel.send('b', frame(2))
    a.channel.broadcast(frame(3))
    b.channel.broadcast(frame(4))
    assert.deepEqual([a.received, b.received], [[], [[1]]])
    a.channel.resume()
    a.channel.resume()
    assert.equal(names().filter((name) => name === 'conflux:room').length, 2)
    a.channel.send('b', frame(5))
    a.channel.broadcast(frame(6))
    b.channel.broadcast(frame(7))
    assert.deepEqual([a.received, b.received], [[[7]], [[1], [5], [6]]])
    for (const { channel } of [a, b]) channel.disconnect()
  })

  it('passes on nothing that arrives after it was closed', () => {
    const { open } = hub()
    const a = connect(CHANNELS.broadcast(), 'a')
    const [everyone, own] = [...open]
    a.channel.disconnect()
    // Browsers may deliver what was under way.
    for (const one of [everyone, own]) one.onmessage?.({ data: frame(1) })
    assert.deepEqual(a.received, [])
  })

  it('passes what is not bytes on as an empty frame, and bytes however they come', () => {
    hub()
    const a = connect(CHANNELS.broadcast(), 'a')
    const other = new BroadcastChannel('conflux:room:a')
    for (const data of ['text', { a: 1 }, null, 9, frame(1, 2).buffer, frame(3)]) other.postMessage(data)
    assert.deepEqual(a.received, [[], [], [], [], [1, 2], [3]])
    a.channel.disconnect()
  })

  describe('with ports', () => {
    /** One end of a MessageChannel. It delivers at once, and keeps what comes before somebody listens. */
    class Port {
      #early = []
      #onmessage = null
      /** How many frames have come here. */
      frames = 0

      set onmessage(listener) {
        this.#onmessage = listener
        if (listener) for (const data of this.#early.splice(0)) this.take(data)
      }

      take(data) {
        if (this.isClosed || this.isDead) return
        if (!this.#onmessage || this.isFrozen) {
          this.#early.push(data)
          return
        }
        if (data instanceof Uint8Array) this.frames += 1
        this.#onmessage({ data })
      }

      thaw() {
        this.isFrozen = false
        this.onmessage = this.#onmessage
      }

      postMessage(data) {
        assert.ok(!this.isClosed, 'nothing is sent by a closed port')
        this.peer.take(data)
      }

      close() {
        this.isClosed = true
      }
    }

    /** Makes a browser that introduces pages to each other, and returns a function that opens a page with a node. */
    const browser = () => {
      const { open: channels, names } = hub()
      const present = new Set()
      const open = (id, hasPorts = true) => {
        const page = { ports: [] }
        const introduce = (room, meet) => {
          for (const other of present) {
            const [port, peer] = [new Port(), new Port()]
            Object.assign(port, { peer })
            Object.assign(peer, { peer: port })
            page.ports.push(port)
            other.page.ports.push(peer)
            meet(port)
            if (!other.page.isDead) other.meet(peer)
          }
          const own = { page, meet }
          present.add(own)
          return () => present.delete(own)
        }
        const before = channels.length
        Object.assign(page, connect(CHANNELS.broadcast({}, hasPorts ? { introduce } : {}), id))
        page.channels = channels.slice(before)
        return page
      }
      return { open, names, present }
    }
    /** Lets a page die. Its ports say nothing of that. */
    const kill = (page) => {
      page.isDead = true
      for (const port of page.ports) port.isDead = true
      for (const channel of page.channels) channel.onmessage = null
    }
    /** How many frames have come to each page by its ports. */
    const byPort = (...pages) => pages.map(({ ports }) => ports.reduce((sum, { frames }) => sum + frames, 0))
    const received = (...pages) => pages.map((page) => page.received.splice(0).flat())
    const leave = (...pages) => pages.forEach(({ channel }) => channel.disconnect())

    it('sends frames for one node by a port, and those for everyone by BroadcastChannel', () => {
      const { open, names } = browser()
      const [a, b, c] = ['a', 'b', 'c'].map((id) => open(id))
      a.channel.send('b', frame(1))
      b.channel.send('a', frame(2))
      c.channel.send('a', frame(3))
      a.channel.broadcast(frame(4))
      assert.deepEqual(received(a, b, c), [[2, 3], [1, 4], [4]])
      assert.deepEqual(byPort(a, b, c), [2, 1, 0])
      assert.equal(names().length, 6, 'no BroadcastChannel was opened for sending')
      b.channel.unlisten('b')
      a.channel.send('b', frame(5))
      assert.deepEqual(byPort(b), [1], 'a page gets nothing for a node for which it no longer listens')
      leave(a, b, c)
      assert.deepEqual(names(), [])
    })

    it('sends by BroadcastChannel to and from pages without ports', () => {
      const { open } = browser()
      const [a, b, plain] = [open('a'), open('b'), open('plain', false)]
      a.channel.send('plain', frame(1))
      plain.channel.send('a', frame(2))
      plain.channel.send('b', frame(3))
      assert.deepEqual(received(a, b, plain), [[2], [3], [1]])
      assert.deepEqual(byPort(a, b, plain), [0, 0, 0])
      leave(a, b, plain)
    })

    for (const hasPorts of [true, false]) {
      it(`finds a node that a page ${hasPorts ? 'with' : 'without'} ports has taken over from a dead one`, () => {
        const { open } = browser()
        const [a, host, next] = [open('a'), open('x'), open('next', hasPorts)]
        a.channel.send('x', frame(1))
        assert.deepEqual(received(host), [[1]])
        kill(host)
        next.channel.listen('x')
        a.channel.send('x', frame(2))
        const later = open('later')
        later.channel.send('x', frame(3))
        assert.deepEqual([received(next), byPort(next)], [[[2, 3]], [hasPorts ? 2 : 0]])
        leave(a, host, next, later)
      })
    }

    it('gives frames to both pages that listen for one node, until one of them ends that', () => {
      const { open } = browser()
      const [a, first, second] = [open('a'), open('x'), open('x')]
      const later = open('later')
      a.channel.send('x', frame(1))
      later.channel.send('x', frame(2))
      assert.deepEqual(received(first, second), [[1, 2], [1, 2]])
      first.channel.unlisten('x')
      first.channel.listen('y')
      second.channel.unlisten('x')
      second.channel.listen('x')
      a.channel.send('x', frame(3))
      a.channel.send('y', frame(4))
      assert.deepEqual([received(first, second), byPort(first, second)], [[[4], [3]], [1, 1]])
      leave(a, first, second, later)
    })

    it('sends a silent page its frames by BroadcastChannel, until it says by its port that it is there', () => {
      const { open } = browser()
      let now = 5000
      performance.now = () => now
      const [a, b] = [open('a'), open('b')]
      const [port] = b.ports
      /** Sends frames. Returns how many came by the port, and how many in all. */
      const send = (times) => {
        const before = port.frames
        for (let time = 0; time < times; time++) a.channel.send('b', frame(1))
        return [port.frames - before, received(b)[0].length]
      }
      assert.deepEqual(send(100), [100, 100])
      now += 200
      assert.deepEqual(send(100), [100, 100])
      // The page is there: it answers when it is asked. The frame goes both ways, because nobody knows that yet.
      now += 1
      assert.deepEqual(send(1), [1, 2])
      assert.deepEqual(send(1), [1, 1])
      // Now it stands still, and its port keeps what comes.
      port.isFrozen = true
      assert.deepEqual(send(1), [0, 0])
      now += 201
      assert.deepEqual(send(100), [0, 100])
      now += 60_000
      assert.deepEqual(send(100), [0, 100])
      // Some browsers deliver what comes by BroadcastChannel all the same, and the page may react to that.
      b.channel.send('a', frame(2))
      assert.deepEqual(send(100), [0, 100])
      port.thaw()
      assert.deepEqual(received(b), [[1, 1]])
      assert.deepEqual(send(100), [100, 100])
      leave(a, b)
    })

    it('closes its ports while the page may be frozen, and tells the others', () => {
      const { open, present } = browser()
      const [a, b] = [open('a'), open('b')]
      a.channel.pause()
      assert.ok([...a.ports, ...b.ports].every(({ isClosed }) => isClosed))
      assert.equal(present.size, 1)
      b.channel.send('a', frame(1))
      a.channel.resume()
      a.channel.resume()
      assert.equal(present.size, 2)
      a.channel.send('b', frame(2))
      b.channel.send('a', frame(3))
      assert.deepEqual([received(a, b), byPort(a, b)], [[[1, 3], [2]], [1, 1]])
      leave(a, b)
      assert.equal(present.size, 0)
    })
  })

  it('throws where there is none', () => {
    globalThis.BroadcastChannel = undefined
    assert.throws(() => connect(CHANNELS.broadcast(), 'a'), { code: 'UNSUPPORTED', message: /needs BroadcastChannel/ })
  })
})

/** Something with listeners, as the clients of Redis and socket.io are. */
class Emitter {
  listeners = []

  on(name, listener) {
    this.listeners.push([name, listener])
  }

  once(name, listener) {
    const entry = [name, (...args) => {
      this.listeners.splice(this.listeners.indexOf(entry), 1)
      listener(...args)
    }]
    this.listeners.push(entry)
  }

  say(name, ...args) {
    const those = this.listeners.filter(([other]) => other === name)
    if (name === 'error' && those.length === 0) throw args[0]
    for (const [, listener] of those) listener(...args)
  }
}

describe('redis', () => {
  class Client extends Emitter {
    isReady = false
    published = []
    subscribed = []
    /** Why the server refuses, if it does. */
    refusal = undefined

    constructor(options) {
      super()
      this.options = options
    }

    connect() {
      this.isConnecting = true
      return Promise.reject(new Error('not yet'))
    }

    publish(to, data) {
      this.published.push([to, [...data]])
      return Promise.reject(new Error('gone'))
    }

    subscribe(...what) {
      this.subscribed.push(what)
      return this.refusal ? Promise.reject(this.refusal) : Promise.resolve()
    }

    ping() {
      return Promise.resolve()
    }

    destroy() {
      if (!this.isReady) throw new Error('the client is closed')
      this.isDestroyed = true
    }

    ready() {
      this.isReady = true
      this.say('ready')
    }

    fall(error) {
      this.isReady = false
      this.say('error', error)
    }
  }

  // Otherwise their timers keep this process from ending.
  const started = []
  afterEach(() => started.splice(0).forEach((channel) => channel.disconnect()))

  const start = (connectionString) => {
    const clients = []
    const createClient = (options) => clients[clients.push(new Client(options)) - 1]
    const { reports, report } = reporter()
    const channel = redis({ connectionString }, { require: (name) => name === 'redis' && { createClient, RESP_TYPES: {} } }, report)
    const own = connect(channel, 'me')
    started.push(channel)
    const [publisher, subscriber] = clients
    return { own, channel, clients, publisher, subscriber, reports }
  }

  it('connects two clients without a queue, which try again after at most a second', () => {
    const { clients } = start('redis://somewhere:1')
    assert.equal(clients.length, 2)
    for (const { options, isConnecting } of clients) {
      const { url, disableOfflineQueue, socket: { reconnectStrategy } } = options
      assert.ok(isConnecting)
      assert.deepEqual([url, disableOfflineQueue], ['redis://somewhere:1', true])
      assert.deepEqual([0, 1, 3, 20].map(reconnectStrategy), [20, 40, 160, 1000])
    }
  })

  it('is connected while both clients are and the server has confirmed that this node hears the others', async () => {
    const { own, channel, publisher, subscriber } = start()
    assert.equal(channel.connected, false)
    publisher.ready()
    subscriber.ready()
    assert.deepEqual([channel.connected, own.changes], [false, 2])
    await turn()
    assert.deepEqual([channel.connected, own.changes], [true, 3])
    publisher.fall(new Error('broken'))
    assert.deepEqual([channel.connected, own.changes], [false, 4])
  })

  it('keeps connections whose ping waits behind frames, until those stop too', async (t) => {
    t.mock.timers.enable({ apis: ['setInterval'] })
    const { channel, clients, publisher, subscriber } = start()
    publisher.publish = async () => {}
    for (const client of clients) {
      client.ping = () => new Promise(() => {})
      client.ready()
    }
    await turn()
    const [[, hear]] = subscriber.subscribed
    for (let beat = 0; beat < 3; beat++) {
      channel.send('b', Uint8Array.of(1))
      hear(Buffer.of(1))
      await turn()
      t.mock.timers.tick(5_000)
    }
    assert.ok(clients.every((client) => !client.isDestroyed))
    t.mock.timers.tick(5_000)
    assert.ok(clients.every((client) => client.isDestroyed))
  })

  it('asks to hear the others until it may, with pauses that grow, and says what the server refuses', async () => {
    const timers = []
    globalThis.setTimeout = (run, ms) => timers.push([run, ms])
    globalThis.clearTimeout = () => {}
    const { channel, publisher, subscriber, reports } = start('redis://user:secret@host')
    subscriber.refusal = new Error('NOPERM')
    publisher.ready()
    subscriber.ready()
    await turn()
    assert.deepEqual([channel.connected, reports.length, timers.length], [false, 1, 1])
    assert.match(reports[0][1], /^the Redis server at redis:\/\/host refuses a command that this node needs \(NOPERM\)/)
    for (let i = 0; i < 7; i++) await timers.at(-1)[0]()
    assert.deepEqual(timers.map(([, ms]) => ms / 1000), [1, 2, 4, 8, 16, 32, 60, 60])
    subscriber.refusal = undefined
    await timers.at(-1)[0]()
    assert.deepEqual([channel.connected, reports.length], [true, 1])
  })

  it('asks again with the next connection when one was lost before the server had answered', async () => {
    const { channel, publisher, subscriber, reports } = start()
    subscriber.refusal = new Error('the socket has closed')
    publisher.ready()
    subscriber.ready()
    subscriber.isReady = false
    await turn()
    assert.deepEqual([channel.connected, reports], [false, []])
    subscriber.refusal = undefined
    subscriber.ready()
    await turn()
    assert.equal(channel.connected, true)
  })

  it('publishes frames for one node or for everyone while it can, and passes on what it has subscribed to', async () => {
    const { own, channel, publisher, subscriber } = start()
    channel.send('b', frame(1))
    publisher.ready()
    channel.send('b', frame(2))
    channel.broadcast(frame(3))
    assert.deepEqual(publisher.published, [['conflux:room:b', [2]], ['conflux:room', [3]]])
    assert.equal(publisher.subscribed.length, 0)
    subscriber.ready()
    await turn()
    assert.deepEqual(subscriber.subscribed.map(([name, , isBinary]) => [name, isBinary]), [[['conflux:room', 'conflux:room:me'], true]])
    for (const [, receive] of subscriber.subscribed) receive(Buffer.from([4]))
    assert.deepEqual(own.received, [[4]])
    // The client itself subscribes again after a lost connection.
    subscriber.fall(new Error('broken'))
    subscriber.ready()
    await turn()
    assert.equal(subscriber.subscribed.length, 1)
  })

  it('reports once per outage that the server cannot be reached', async () => {
    const { publisher, subscriber, reports } = start()
    publisher.fall(Object.assign(new Error('long words'), { code: 'ECONNREFUSED' }))
    subscriber.fall(new Error('again'))
    assert.equal(reports.length, 1)
    const [[code, message]] = reports
    assert.equal(code, 'REDIS')
    assert.equal(message, 'the Redis server at redis://localhost:6379 cannot be reached (ECONNREFUSED); Conflux keeps retrying')
    publisher.ready()
    subscriber.fall(new Error('the outage goes on'))
    assert.equal(reports.length, 1)
    subscriber.ready()
    await turn()
    subscriber.fall(new Error('another outage'))
    assert.match(reports[1][1], /\(another outage\)/)
    publisher.ready()
    subscriber.ready()
    subscriber.fall('words')
    assert.match(reports[2][1], /\(words\)/)
    assert.match(start('redis://somewhere:1').reports.join(), /^$/)
    const named = start('redis://somewhere:1')
    named.publisher.fall(new Error('x'))
    assert.match(named.reports[0][1], /^the Redis server at redis:\/\/somewhere:1 cannot/)
  })

  it('ends both clients when it is disconnected, and reports nothing more', async () => {
    const { channel, publisher, subscriber, reports } = start()
    subscriber.ready()
    channel.disconnect()
    await turn()
    assert.deepEqual([publisher.isDestroyed, subscriber.isDestroyed], [undefined, true])
    publisher.fall(new Error('closed'))
    assert.deepEqual(reports, [])
  })

  it('refuses a package that is too old, before that connects by itself', () => {
    const make = () => redis({}, { require: () => ({ createClient: assert.fail }) }, () => {})
    assert.throws(make, { code: 'MISSING_PEER', message: /needs redis 5 or newer/ })
  })
})

describe('socket.io', () => {
  const start = () => {
    const made = []
    const io = (...how) => {
      const socket = Object.assign(new Emitter(), {
        connected: false,
        emitted: [],
        how,
        emit: (...what) => socket.emitted.push(what),
        disconnect: () => (socket.isClosed = true),
      })
      made.push(socket)
      return socket
    }
    const { reports, report } = reporter()
    const channel = CHANNELS['socket.io']({ host: 'http://host', io }, {}, report)
    assert.deepEqual([channel.connected, made.length], [false, 0])
    channel.send('b', frame(1))
    channel.disconnect()
    const own = connect(channel, 'me')
    return { io, own, channel, socket: made[0], reports }
  }

  it('joins its room whenever it is connected, and passes frames both ways', () => {
    const { own, channel, socket } = start()
    const [host, options] = socket.how
    assert.deepEqual([host, options.forceNew, options.transports], ['http://host?conflux=1', true, ['websocket']])
    channel.send('b', frame(1))
    assert.deepEqual([channel.connected, socket.emitted], [false, []])
    socket.connected = true
    socket.say('connect')
    assert.deepEqual([channel.connected, own.changes, socket.emitted.splice(0)], [true, 1, [['conflux:join', 'room', 'me']]])
    channel.send('b', frame(2))
    channel.broadcast(frame(3))
    assert.deepEqual(socket.emitted.map(([name, to, data]) => [name, to, [...data]]), [['conflux:frame', 'b', [2]], ['conflux:frame', null, [3]]])
    socket.say('conflux:frame', Buffer.from([4]))
    assert.deepEqual(own.received, [[4]])
    socket.connected = false
    socket.say('disconnect')
    assert.equal(own.changes, 2)
    channel.disconnect()
    assert.ok(socket.isClosed)
  })

  it('reports once per outage that the server cannot be reached', () => {
    const { own, socket, reports } = start()
    socket.say('connect_error', Object.assign(new Error('websocket error'), { description: { message: 'refused' } }))
    socket.say('connect_error', new Error('again'))
    assert.equal(own.changes, 2)
    assert.deepEqual(reports.map(([code]) => code), ['SOCKET_IO'])
    assert.match(reports[0][1], /^the socket.io server at http:\/\/host cannot be reached \(refused\)/)
    socket.say('connect')
    socket.say('connect_error', new Error('another outage'))
    assert.match(reports[1][1], /\(another outage\)/)
  })

  it('takes the `io` of the page, or that of the npm package, or says what is missing', () => {
    const made = []
    globalThis.io = (host) => made.push(`page ${host}`) && new Emitter()
    const make = (platform) => connect(CHANNELS['socket.io']({ host: 'h' }, platform, () => {}), 'me')
    const node = { require: (name) => ({ io: () => made.push(name) && new Emitter() }) }
    make(node)
    delete globalThis.io
    make(node)
    assert.deepEqual(made, ['page h?conflux=1', 'socket.io-client'])
    const missing = {
      require() {
        throw new Error('not found')
      },
    }
    assert.throws(() => make(missing), { code: 'MISSING_PEER', message: /npm install socket\.io-client$/ })
    assert.throws(() => make({}), { code: 'MISSING_PEER', message: /npm install socket\.io-client, and pass its `io` as `channel\.io`$/ })
  })
})

describe('custom', () => {
  it('passes everything on, and reports what throws or is rejected as a lost frame', async () => {
    const calls = []
    let fails
    const fail = (name) => {
      if (fails === 'throws') throw new Error(`no ${name}`)
      return fails === 'rejects' ? Promise.reject(`no ${name}`) : fails
    }
    const user = Object.fromEntries(['connect', 'disconnect', 'send', 'broadcast'].map((name) => [name, (...args) => {
      calls.push([name, args])
      return fail(name)
    }]))
    user.connected = 'perhaps'
    const { reports, report } = reporter()
    const own = connect(CHANNELS.custom(user, {}, report), 'me')
    const [[, [id, receive, changed]]] = calls.splice(0)
    receive(frame(1).buffer)
    changed()
    assert.deepEqual([id, own.received, own.changes, own.channel.connected], ['me', [[1]], 1, 'perhaps'])
    for (fails of [undefined, null, {}, Promise.resolve()]) own.channel.send('b', frame(2))
    await turn()
    assert.deepEqual(reports, [])
    assert.deepEqual(calls.map(([name, args]) => [name, args[0]]), Array(4).fill(['send', 'b']))
    fails = 'throws'
    own.channel.broadcast(frame(3))
    assert.deepEqual(reports, [], 'not while the core runs')
    await turn()
    fails = 'rejects'
    own.channel.disconnect()
    await turn()
    assert.deepEqual(reports, [
      ['CHANNEL_FAILED', "the channel's `broadcast` threw, which counts as a lost frame: no broadcast"],
      ['CHANNEL_FAILED', "the channel's `disconnect` failed, which counts as a lost frame: no disconnect"],
    ])
  })
})
