// A cluster whose nodes talk through the relay, and a room, whose log the relay keeps.
import fs from 'node:fs/promises'
import os from 'node:os'
import path from 'node:path'
import { WebSocket } from 'ws'
import { closeAll, imported as conflux, leaderOf, startRelay } from '../node/support.mjs'

export const compares =
  'Time until a perform is committed and applied, through a local relay. The cluster has three nodes and the room ' +
  'has two guests, one of them the judge; all run in one Node.js process with a WebSocket each. The baseline sends ' +
  '100 bytes through the relay to another client and back. Room actions wait for the relay’s disk, so a 4 KB ' +
  '`fdatasync` is measured too.'

const RAW = 'raw round trip'

/** Two clients in a room of their own; returns a function that sends 100 bytes to the other one and waits for them. */
const pingPong = async (url) => {
  const sockets = ['ping', 'pong'].map((id) => new WebSocket(`${url}?room=raw&id=${id}&client=${id.length}&notices=1`))
  // The first message is the relay's greeting.
  await Promise.all(sockets.map((socket) => new Promise((resolve) => socket.once('message', resolve))))
  const [ping, pong] = sockets
  // The relay's envelope: the length of the receiver's id, the id, and the frame.
  const to = (id) => Buffer.concat([Buffer.from([id.length]), Buffer.from(id), Buffer.alloc(100)])
  const [there, back] = [to('pong'), to('ping')]
  pong.on('message', () => pong.send(back))
  const waiting = []
  ping.on('message', () => waiting.shift()())
  const ask = () => new Promise((resolve) => (waiting.push(resolve), ping.send(there)))
  return { ask, close: () => sockets.forEach((socket) => socket.close()) }
}

const latencies = async (once, count, warmUp) => {
  const times = []
  for (let i = -warmUp; i < count; i++) {
    const begin = performance.now()
    await once()
    if (i >= 0) times.push(performance.now() - begin)
  }
  return times
}

const rate = async (once, count) => {
  const begin = performance.now()
  await Promise.all(Array.from({ length: count }, once))
  return (count / (performance.now() - begin)) * 1000
}

/** A function that appends 4 KB to a file and waits until they are on the disk. */
const writer = async (folder) => {
  const file = await fs.open(path.join(folder, 'raw'), 'a')
  const page = Buffer.alloc(4096)
  const write = async () => {
    await file.write(page)
    await file.datasync()
  }
  return { write, close: () => file.close() }
}

export default async ({ results, rounds, quick }) => {
  const folder = await fs.mkdtemp(path.join(os.tmpdir(), 'conflux-bench-rooms-'))
  const relay = await startRelay({ args: ['--data', folder] })
  const url = `ws://${relay.address}/ws`
  const raw = await pingPong(url)
  const disk = await writer(folder)
  const node = (room, options) =>
    conflux({
      channel: { name: 'websocket', url, room, WebSocket },
      methods: { add: (n) => n },
      reduce: (state = 0, action) => state + (action ?? 0),
      ...options,
    })
  const nodes = ['a', 'b', 'c'].map((id) => node('bench', { id, clusterSize: 3 }))
  const judge = node('room')
  await judge.ready
  const guest = node('room')
  await guest.ready
  const leader = await leaderOf(nodes)
  const follower = nodes.find((node) => node !== leader)
  const performs = { leader, follower, 'room, judge': judge, 'room, guest': guest }
  const all = [
    [RAW, raw.ask],
    ['fdatasync', disk.write],
    ...Object.entries(performs).map(([who, node]) => [who, () => node.perform('add', [1])]),
  ]
  const [count, warmUp, burst] = quick ? [300, 100, 2_000] : [1_000, 300, 5_000]
  for (const round of rounds()) {
    const inTurn = round % 2 ? all.toReversed() : all
    for (const [who, once] of inTurn) results.add('1 in flight', who, 'ms', await latencies(once, count, warmUp), RAW)
    for (const [who, once] of inTurn.filter(([who]) => who !== 'fdatasync')) {
      const rates = [await rate(once, burst), await rate(once, burst), await rate(once, burst)]
      results.add(`${burst.toLocaleString('en')} in flight`, who, 'per s', rates.slice(1), RAW)
    }
  }
  raw.close()
  await disk.close()
  await closeAll([...nodes, judge, guest])
  await relay.stop()
  await fs.rm(folder, { recursive: true })
}
