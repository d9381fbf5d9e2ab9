// A process of server-load.mjs: the server, or with a `port` its users. Without the `folder` of a
// Conflux package, they use Hocuspocus.
import { once } from 'node:events'
import { createRequire } from 'node:module'
import net from 'node:net'
import { setTimeout as sleep } from 'node:timers/promises'
import WebSocket from 'ws'

const { folder, data, options, port, rooms, writers, pause } = JSON.parse(process.argv[2])
const require = createRequire(`${process.env.CONFLUX_COMPETITORS}/`)
const app = {
  methods: { move: (x) => ({ x }) },
  reduce: (state = { x: 0 }, action) => action ?? state,
}
/** After so many changes, the next room has its turn. */
const BURST = 20
globalThis.WebSocket = WebSocket

const listen = async () => {
  if (folder) {
    const server = await require(`${folder}/server.cjs`).createServer({
      ...app,
      ...options,
      data,
      authorize: (_, room) => ({ sub: room, role: 'write' }),
      relayArgs: ['--max-connections', '5000', '--max-rooms', '5000', '--max-per-address', '5000'],
    })
    return server.listen(0)
  }
  const { httpServer } = new (require('@hocuspocus/server').Server)({ quiet: true })
  await once(httpServer.listen(0, '127.0.0.1'), 'listening')
  return httpServer
}

const serve = async () => {
  let writes = 0
  const write = net.Socket.prototype._writeGeneric
  net.Socket.prototype._writeGeneric = function (...args) {
    writes++
    return write.apply(this, args)
  }
  process.on('message', () => {
    const { user, system } = process.cpuUsage()
    process.send({ cpu: user + system, writes })
  })
  process.send((await listen()).address().port)
}

/** `move` resolves when the server has acknowledged it. */
const join = async (room) => {
  if (folder) {
    const channel = { room, url: `http://127.0.0.1:${port}/conflux` }
    const node = require(`${folder}/node.cjs`)({ ...app, channel })
    await node.ready
    return { move: (x) => node.perform('move', [x]), get: () => node.getState().x }
  }
  const { HocuspocusProvider } = require('@hocuspocus/provider')
  const provider = new HocuspocusProvider({
    url: `ws://127.0.0.1:${port}`,
    name: room,
    awareness: null,
  })
  await new Promise((resolve) => provider.on('synced', resolve))
  const map = provider.document.getMap()
  let acknowledge
  provider.on('unsyncedChanges', ({ number }) => number === 0 && acknowledge?.())
  const move = (x) =>
    new Promise((resolve) => {
      acknowledge = resolve
      map.set('x', x)
    })
  return { move, get: () => map.get('x') }
}

const use = async () => {
  const pairs = []
  for (let i = 0; i < rooms; i++) pairs.push(await Promise.all([`${i}`, `${i}`].map(join)))
  let changes = 0
  process.on('message', async (seconds) => {
    const [before, end] = [changes, performance.now() + 1000 * seconds]
    const run = async (_, i) => {
      await sleep((i * pause) / rooms)
      while (performance.now() < end) {
        const [writer, watcher] = pairs.shift()
        for (let n = 0; n < BURST && performance.now() < end; n++)
          await Promise.all([writer.move(++changes), pause && sleep(pause)])
        pairs.push([writer, watcher])
      }
    }
    await Promise.all(Array.from({ length: writers }, run))
    while (pairs.some(([writer, watcher]) => watcher.get() !== writer.get())) await sleep(10)
    process.send(changes - before)
  })
  process.send('ready')
}

process.on('disconnect', () => process.exit())
await (port ? use() : serve())
