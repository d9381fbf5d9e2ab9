// Lines as people have them: they fall silent, break, and pass on no large messages. A proxy of the
// test's own stands between the nodes and the relay.
import assert from 'node:assert/strict'
import { once } from 'node:events'
import net from 'node:net'
import { after, before, describe, it } from 'node:test'
import WebSocket, { WebSocketServer } from 'ws'
import { needs } from '../needs.mjs'
import { startRedis, startSocketIo } from './servers.mjs'
import {
  closeAll,
  freePort,
  imported as conflux,
  methods,
  reduce,
  startRelay,
  until,
} from './support.mjs'

/**
 * A proxy that passes bytes on until it is muted: then all sockets stay open, and nothing travels.
 */
const lines = async (port) => {
  const [pairs, sockets] = [new Set(), new Set()]
  let connections = 0
  const server = net.createServer((near) => {
    connections += 1
    const far = net.connect(port, '127.0.0.1')
    const pair = [near, far]
    pairs.add(pair)
    pair.forEach((socket) => sockets.add(socket))
    const end = () => {
      pairs.delete(pair)
      pair.forEach((socket) => socket.destroy())
    }
    for (const [from, to] of [pair, [far, near]]) {
      from
        .on('data', (bytes) => pairs.has(pair) && to.write(bytes))
        .on('error', end)
        .on('close', end)
    }
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  return {
    port: server.address().port,
    get connections() {
      return connections
    },
    /** The connections that there are now fall silent. Later ones work. */
    mute: () => pairs.clear(),
    /** Something happens to one connection; `draw` decides what, and to which. */
    disturb(draw) {
      const pair = [...pairs][draw(pairs.size)]
      if (!pair) return
      const what = draw(3)
      if (what === 0) pairs.delete(pair)
      else if (what === 1) pair.forEach((socket) => socket.destroy())
      else {
        pair.forEach((socket) => socket.pause())
        setTimeout(() => pair.forEach((socket) => socket.resume()), draw(4_000))
      }
    },
    stop() {
      sockets.forEach((socket) => socket.destroy())
      server.close()
    },
  }
}

/**
 * A proxy that closes a connection on which a message of more than `max` bytes comes, as many do.
 */
const narrow = async (port, max) => {
  const server = new WebSocketServer({ port: 0, host: '127.0.0.1', maxPayload: max })
  server.on('connection', (near, { url }) => {
    const far = new WebSocket(`ws://127.0.0.1:${port}${url}`, { maxPayload: max })
    const early = []
    const pass = (to) => (data, isBinary) =>
      to.readyState === 1 && to.send(data, { binary: isBinary })
    near.on('message', (data, isBinary) =>
      far.readyState === 1 ? pass(far)(data, isBinary) : early.push([data, isBinary]),
    )
    far.on('open', () => early.splice(0).forEach((message) => pass(far)(...message)))
    far.on('message', pass(near))
    for (const [one, other] of [
      [near, far],
      [far, near],
    ])
      one.on('error', () => other.terminate()).on('close', () => other.close())
  })
  await once(server, 'listening')
  return { port: server.address().port, stop: () => server.close() }
}

describe('a line', () => {
  let relay
  before(async () => {
    relay = await startRelay({ args: ['--memory'] })
  })
  after(() => relay.stop())

  it('that falls silent is noticed, in a room and in a fixed cluster, and nothing waits for ever', async () => {
    const proxy = await lines(relay.port)
    const channel = (room, port) => ({
      name: 'websocket',
      url: `ws://127.0.0.1:${port}/ws`,
      room,
      WebSocket,
    })
    const guests = [proxy.port, relay.port].map((port) =>
      conflux({ channel: channel('mute', port), methods, reduce }),
    )
    const members = ['a', 'b', 'c'].map((id) =>
      conflux({
        id,
        clusterSize: 3,
        channel: channel('muted', id === 'a' ? proxy.port : relay.port),
        methods,
        reduce,
      }),
    )
    const nodes = [...guests, ...members]
    await Promise.all(nodes.map((node) => node.perform('append', ['before'])))
    proxy.mute()
    // The judge is behind the proxy, so that both guests wait.
    await Promise.all([...guests, members[0]].map((node) => node.perform('append', ['behind'])))
    assert.deepEqual([...guests[0].getState()].sort(), ['before', 'before', 'behind', 'behind'])
    await closeAll(nodes)
    proxy.stop()
  })

  const others = {
    redis: [
      startRedis,
      (port) => ({
        name: 'redis',
        channelName: 'mute',
        connectionString: `redis://127.0.0.1:${port}`,
      }),
    ],
    'socket.io': [
      startSocketIo,
      (port) => ({ name: 'socket.io', channel: 'mute', host: `http://127.0.0.1:${port}` }),
    ],
  }
  for (const [name, [start, channel]] of Object.entries(others))
    it(
      `that falls silent is noticed on the channel ${name}, too`,
      { skip: name === 'redis' && needs('redis') },
      async () => {
        const port = await freePort()
        const stop = await start(port)
        const proxy = await lines(port)
        const join = (id, at) =>
          conflux({ id, clusterSize: 3, channel: channel(at), methods, reduce })
        const nodes = [join('a', proxy.port), join('b', port), join('c', port)]
        await Promise.all(nodes.map((node) => node.perform('append', ['before'])))
        proxy.mute()
        await nodes[0].perform('append', ['behind'])
        await closeAll(nodes)
        proxy.stop()
        await stop()
      },
    )

  it('on socket.io comes back after the device has slept', { timeout: 60_000 }, async (t) => {
    const port = await freePort()
    t.after(await startSocketIo(port))
    const channel = { name: 'socket.io', channel: 'sleep', host: `http://127.0.0.1:${port}` }
    const nodes = [...'ab'].map((id) => conflux({ id, clusterSize: 2, channel, methods, reduce }))
    t.after(() => closeAll(nodes))
    await nodes[0].perform('append', ['before'])
    // The clock has passed the heartbeat's deadline, but its timer has not fired.
    const { now } = Date
    t.mock.method(Date, 'now', () => now() + 30_000)
    await nodes[0].perform('append', ['after'])
    assert.deepEqual(nodes[0].getState(), ['before', 'after'])
  })

  it('that carries no message of more than 128 KB carries a state of 600 KB to a newcomer, and large actions', async () => {
    const proxy = await narrow(relay.port, 128_000)
    const join = (port) =>
      conflux({
        channel: { name: 'websocket', url: `ws://127.0.0.1:${port}/ws`, room: 'narrow', WebSocket },
        methods,
        reduce,
      })
    const writer = join(relay.port)
    for (const letter of 'abcdef') await writer.perform('append', [letter.repeat(100_000)])
    const newcomer = join(proxy.port)
    await newcomer.perform('append', ['x'.repeat(300_000)])
    assert.deepEqual(
      newcomer.getState().map((text) => text.length),
      [100_000, 100_000, 100_000, 100_000, 100_000, 100_000, 300_000],
    )
    await closeAll([writer, newcomer])
    proxy.stop()
  })
})

describe('a room whose lines are cut, muted and delayed at random', () => {
  // CI has a short version. The long one: CONFLUX_SOAK=200,600
  const [guests, seconds] = (process.env.CONFLUX_SOAK ?? '8,8').split(',').map(Number)

  it(
    `loses and doubles nothing that was acknowledged: ${guests} guests, ${seconds} s`,
    { timeout: (seconds + 120) * 1000 },
    async (t) => {
      const relay = await startRelay({ args: ['--memory'] })
      const proxy = await lines(relay.port)
      // The same numbers each time.
      let state = 1
      const draw = (below) => {
        state = (state * 48_271) % 0x7fffffff
        return state % Math.max(below, 1)
      }
      const join = () =>
        conflux({
          channel: {
            name: 'websocket',
            url: `ws://127.0.0.1:${proxy.port}/ws`,
            room: 'soak',
            WebSocket,
          },
          methods,
          reduce,
        })
      const nodes = Array.from({ length: guests }, join)
      const end = performance.now() + seconds * 1000
      const [done, unsure] = [[], []]
      const work = async (node, who) => {
        // Ten in a second, whoever they come from: all guests run in this process.
        for (let i = 0; performance.now() < end; i++) {
          const what = `${who}/${i}`
          await node.perform('append', [what]).then(
            () => done.push(what),
            // Three judges fell silent over it. It may have happened.
            ({ code }) => (assert.equal(code, 'OUTCOME_UNKNOWN'), unsure.push(what)),
          )
          await new Promise((resolve) =>
            setTimeout(resolve, Math.min(guests * 100, end - performance.now())),
          )
        }
      }
      const faults = setInterval(() => proxy.disturb(draw), Math.max(20_000 / guests, 300))
      const works = Promise.all(nodes.map(work))
      await new Promise((resolve) => setTimeout(resolve, seconds * 1000))
      clearInterval(faults)
      const stopped = performance.now()
      await works
      await Promise.all(nodes.map((node) => node.read()))
      const back = (performance.now() - stopped) / 1000
      t.diagnostic(
        `${done.length} performs, ${unsure.length} of unknown outcome, ${proxy.connections} connections; all were back after ${back.toFixed(1)} s`,
      )
      const all = nodes[0].getState()
      assert.equal(new Set(all).size, all.length, 'nothing is there twice')
      assert.deepEqual(all.filter((what) => !unsure.includes(what)).toSorted(), done.toSorted())
      for (const node of nodes) assert.deepEqual(node.getState(), all)
      assert.ok(done.length > guests && proxy.connections > guests, 'something has happened')
      await closeAll(nodes)
      proxy.stop()
      await relay.stop()
    },
  )
})

describe('a relay that takes small messages only', () => {
  it('is never sent a larger one: who performs is told, and so is who calls a method that makes one', async () => {
    const relay = await startRelay({ args: ['--memory', '--max-message', '100000'] })
    const proxy = await lines(relay.port)
    const grow = (size) => 'y'.repeat(size)
    const join = () =>
      conflux({
        channel: {
          name: 'websocket',
          url: `ws://127.0.0.1:${proxy.port}/ws`,
          room: 'small',
          WebSocket,
        },
        methods: { ...methods, grow },
        reduce,
      })
    const nodes = [join(), join()]
    await Promise.all(nodes.map((node) => node.ready))
    for (const node of nodes) {
      const wrong = node.perform('append', ['x'.repeat(200_000)])
      await assert.rejects(wrong, {
        code: 'TOO_LARGE',
        message:
          /^`append` sends 2000\d\d bytes, and the relay's limit \(--max-message\) is 75000$/,
      })
      await assert.rejects(node.perform('grow', [200_000]), {
        code: 'TOO_LARGE',
        message: /^`grow` would store 2000\d\d bytes, and the relay's limit/,
      })
    }
    // What is together larger than a message arrives, also in a snapshot.
    for (let i = 0; i < 12; i++) await nodes[i % 2].perform('append', [String(i).repeat(30_000)])
    const newcomer = join()
    await until([newcomer], () => newcomer.getState().length === 12, 'the state')
    assert.equal(proxy.connections, 3, 'nobody had to connect again')
    await closeAll([...nodes, newcomer])
    proxy.stop()
    await relay.stop()
  })
})
