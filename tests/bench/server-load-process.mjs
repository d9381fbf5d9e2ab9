// A process of server-testbed.mjs: the server, or with a `port` its users. Without the `folder` of a
// Conflux package, they use Hocuspocus.
import { subscribe } from 'node:diagnostics_channel'
import { once } from 'node:events'
import { createRequire } from 'node:module'
import net from 'node:net'
import { setImmediate as nextTask, setTimeout as sleep } from 'node:timers/promises'
import WebSocket from 'ws'

const { folder, app, options, port } = JSON.parse(process.argv[2])
const require = createRequire(`${process.env.CONFLUX_COMPETITORS}/`)
/** How long the users rest while a saturated server works, in ms. */
const REST = 40
globalThis.WebSocket = WebSocket

const shapes = Array.from({ length: 10 }, (_, i) => ({ id: `s${i}`, x: 0, y: i, color: 'teal' }))
const moved = (state, x) => ({ shapes: state.shapes.with(0, { ...state.shapes[0], x }) })

const board = {
  initial: { shapes: [] },
  ...(app === 'methods' && {
    methods: {
      move(x) {
        return moved(this.getProvisionalState(), x)
      },
    },
  }),
}
const reducer = {
  methods: { move: (x) => ({ x }) },
  reduce: (state = { shapes }, action) => (action ? moved(state, action.x) : state),
}

const counts = { writes: 0, sockets: 0 }

const listen = async () => {
  if (folder) {
    const server = await require(`${folder}/server.cjs`).createServer({
      ...(app === 'reducer' ? reducer : { shared: board, seed: () => ({ shapes }) }),
      ...(app === 'validated' && { validate: () => true }),
      ...options,
      authorize: (_, room) => ({ sub: room, role: 'write' }),
      relayArgs: ['--max-connections', '5000', '--max-rooms', '5000', '--max-per-address', '5000'],
    })
    return server.listen(0)
  }
  const { data, sqlite, ...settings } = options
  const { SQLite } = require('@hocuspocus/extension-sqlite')
  counts.commits = 0
  const counter = { afterStoreDocument: async () => void counts.commits++ }
  const extensions = sqlite ? [new SQLite({ database: `${data}/rooms.sqlite` }), counter] : []
  const { Server } = require('@hocuspocus/server')
  const { httpServer } = new Server({ quiet: true, stopOnSignals: false, extensions, ...settings })
  await once(httpServer.listen(0, '127.0.0.1'), 'listening')
  return httpServer
}

const serve = async () => {
  const write = net.Socket.prototype._writeGeneric
  net.Socket.prototype._writeGeneric = function (...args) {
    counts.writes++
    return write.apply(this, args)
  }
  for (const side of ['server', 'client']) subscribe(`net.${side}.socket`, () => counts.sockets++)
  const usage = () => {
    const { user, system } = process.cpuUsage()
    return { cpu: user + system, ...counts }
  }
  return [{ usage }, (await listen()).address().port]
}

// Each of these opens a room. Its `move` resolves when the server has acknowledged it.

const url = `http://127.0.0.1:${port}/conflux`

const withReducer = async (room) => {
  const node = require(`${folder}/node.cjs`)({ ...reducer, channel: { room, url } })
  await node.ready
  return {
    move: (x) => node.perform('move', [x]),
    get: () => node.getState().shapes[0].x,
    close: () => node.close(),
  }
}

let pages = 0
const withDocument = async (room) => {
  const conflux = require(`${folder}/node.cjs`)
  const { createShared } = require(`${folder}/sharednode.cjs`)
  // Calls with equal options would share one connection.
  const channel = { url, headers: { cookie: `page=${++pages}` } }
  const page = createShared({ ...board, conflux, room, channel })
  await page.ready()
  const set = async (x) => {
    page.set((state) => moved(state, x))
    await nextTask()
    await page.node.settled()
  }
  return {
    move: app === 'methods' ? (x) => page.perform('move', [x]) : set,
    get: () => page.get().shapes[0].x,
    close: () => page.close(),
  }
}

const withHocuspocus = async (name) => {
  const { HocuspocusProvider } = require('@hocuspocus/provider')
  const provider = new HocuspocusProvider({ url: `ws://127.0.0.1:${port}`, name, awareness: null })
  await new Promise((resolve) => provider.on('synced', resolve))
  const map = provider.document.getMap()
  let acknowledge
  provider.on('unsyncedChanges', ({ number }) => number === 0 && acknowledge?.())
  const move = (x) =>
    new Promise((resolve) => {
      acknowledge = resolve
      map.set('x', x)
    })
  return { move, get: () => map.get('x'), close: () => provider.destroy() }
}

const use = () => {
  const withConflux = app === 'reducer' ? withReducer : withDocument
  const join = folder ? withConflux : withHocuspocus
  const pairs = []
  let changes = 0

  /** Returns how many changes `work` has made, once all watchers have them. */
  const counted = async (work) => {
    const before = changes
    await work()
    while (pairs.some(([writer, watcher]) => watcher.get() !== writer.get())) await sleep(10)
    return changes - before
  }

  /** Runs `step` so many times, evenly spread over `ms`. */
  const spread = (length, ms, step) =>
    Promise.all(Array.from({ length }, (_, i) => sleep((i * ms) / length).then(() => step(i))))

  const commands = {
    /** From now on so many rooms are open, each with a writer and a watcher. */
    async occupy(rooms) {
      for (const page of pairs.splice(rooms).flat()) await page.close()
      for (let i = pairs.length; i < rooms; i++)
        pairs.push(await Promise.all([`${i}`, `${i}`].map(join)))
    },

    /** Each open room gets `count` changes, `pause` ms apart. */
    edit: (count, pause) =>
      counted(() =>
        spread(pairs.length, pause, async (i) => {
          for (let n = 0; n < count; n++)
            await Promise.all([pairs[i][0].move(++changes), sleep(pause)])
        }),
      ),

    /** Gives each open room `count` changes. Each round arrives while the server's processes are paused. */
    saturate: (pids, count) =>
      counted(async () => {
        for (let n = 0; n < count; n++) {
          for (const pid of pids) process.kill(pid, 'SIGSTOP')
          const acknowledged = Promise.all(pairs.map(([writer]) => writer.move(++changes)))
          await sleep(2)
          for (const pid of pids) process.kill(pid, 'SIGCONT')
          Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, REST)
          await acknowledged
        }
      }),

    /** Opens each of so many other rooms, perhaps changes it, and leaves. Returns the times in ms. */
    visit: (rooms, ms, edits = true) =>
      spread(rooms, ms, async (i) => {
        const begin = performance.now()
        const page = await join(`idle-${i}`)
        const shown = performance.now() - begin
        if (edits) await page.move(Math.random())
        const acknowledged = performance.now() - begin
        await page.close()
        return { shown, acknowledged }
      }),
  }
  return [commands, 'ready']
}

process.on('disconnect', () => process.exit())
const [commands, first] = await (port ? use() : serve())
process.on('message', async ([id, name, ...args]) =>
  process.send([id, await commands[name](...args)]),
)
process.send([0, first])
