// A writer, a watcher or a server of edits.mjs.
import { once } from 'node:events'
import { Session } from 'node:inspector/promises'
import { createRequire } from 'node:module'
import path from 'node:path'
import { setImmediate as nextTask } from 'node:timers/promises'
import { pathToFileURL } from 'node:url'
import WebSocket, { WebSocketServer } from 'ws'

const { role, library, folder, data, size, hasMethod, countsCalls, storage, port } = JSON.parse(
  process.argv[2],
)
const entry = (name) => import(pathToFileURL(path.join(folder, `${name}.js`)).href)

const idOf = (i) => `r${(1e6 + i * 104_729).toString(36)}`
const record = (i) => ({ id: idOf(i), x: i % 900, y: i % 600, w: 40, h: 30, color: 'teal' })
const records = (from = 0) => Array.from({ length: size }, (_, i) => record(from + i))
/** The place of the nth edit. */
const placeOf = (n) => (n * 7919) % size

const SEEDS = {
  list: () => ({ items: records() }),
  local: () => ({ items: records() }),
  dates: () => ({ items: records().map((it, i) => ({ ...it, due: new Date(1.7e12 + i * 1e6) })) }),
  map: () => ({ items: Object.fromEntries(records().map((it) => [it.id, it])) }),
  columns: () => ({ items: records(), done: records(size) }),
}

const update = (items, id, changes) =>
  Array.isArray(items)
    ? items.map((it) => (it.id === id ? { ...it, ...changes } : it))
    : { ...items, [id]: { ...items[id], ...changes } }

/** Each returns the keys that the nth edit changes. */
const EDITS = {
  'one field': ({ items }, n) => ({ items: update(items, idOf(placeOf(n)), { x: 1000 + n }) }),
  'one field with `local`': ({ items }, n) => ({
    items: update(items, idOf(placeOf(n)), { x: 1000 + n, dragging: true }),
  }),
  append: ({ items }, n) => ({ items: [...items, record(size + n)] }),
  remove({ items }, n) {
    const { id } = items[placeOf(n) % items.length]
    return { items: items.filter((it) => it.id !== id) }
  },
  'move within a list'({ items }, n) {
    const moved = [...items]
    moved.splice((placeOf(n) + size / 2) % size, 0, ...moved.splice(placeOf(n), 1))
    return { items: moved }
  },
  'move between lists'(state, n) {
    const [from, to] = n % 2 ? ['items', 'done'] : ['done', 'items']
    const at = placeOf(n) % state[from].length
    return {
      [from]: state[from].toSpliced(at, 1),
      [to]: state[to].toSpliced(at, 0, state[from][at]),
    }
  },
}

const shared = {
  initial: { items: data === 'map' ? {} : [] },
  ...(hasMethod && {
    methods: {
      edit(n) {
        return EDITS['one field'](this.getProvisionalState(), n)
      },
    },
  }),
  ...(data === 'dates' && { merge: { 'items.*.due': { kind: 'date' } } }),
  ...(data === 'local' && {
    local: { 'items.*.measured': { width: 40 }, 'items.*.dragging': false },
  }),
}

const withConflux = {
  async serve() {
    const { createServer } = await entry('server')
    const authorize = () => ({ sub: 'user', role: 'write' })
    const server = await createServer({ shared, seed: SEEDS[data], data: storage, authorize })
    return (await server.listen(0)).address().port
  },
  async join() {
    const [{ createShared }, { default: conflux }] = [
      await entry('sharednode'),
      await entry('node'),
    ]
    const channel = { url: `http://127.0.0.1:${port}/conflux`, WebSocket }
    const onRejected = (error) => {
      console.error(error)
      process.exit(1)
    }
    const board = createShared({ ...shared, conflux, room: 'board', channel, onRejected })
    board.subscribe(() => board.get())
    await board.ready()
    return {
      async edit(name, n) {
        if (hasMethod) await board.perform('edit', [n])
        else board.set((state) => EDITS[name](state, n))
        await nextTask()
        await board.node.settled()
      },
      catchUp: () => board.node.read().then(() => nextTask()),
    }
  },
}

/** A server that applies each change, passes it on and acknowledges it with an empty message. */
const withReplica = (create) => ({
  async serve() {
    const replica = create()
    replica.seed()
    const server = new WebSocketServer({ host: '127.0.0.1', port: 0 })
    server.on('connection', (socket) => {
      socket.send(replica.save())
      socket.on('message', (change) => {
        replica.apply(change)
        for (const client of server.clients) client.send(client === socket ? '' : change)
      })
    })
    await once(server, 'listening')
    return server.address().port
  },
  async join() {
    const [replica, socket] = [create(), new WebSocket(`ws://127.0.0.1:${port}`)]
    replica.load((await once(socket, 'message'))[0])
    socket.on('message', (change) => change.length > 0 && replica.apply(change))
    return {
      edit: (_, n) => (socket.send(replica.edit(n)), once(socket, 'message')),
      catchUp: () => (socket.ping(), once(socket, 'pong')),
    }
  },
})

const LIBRARIES = {
  conflux: withConflux,
  Yjs: withReplica(() => {
    const Y = createRequire(`${process.env.CONFLUX_COMPETITORS}/`)('yjs')
    const doc = new Y.Doc()
    const apply = (bytes) => Y.applyUpdate(doc, bytes)
    return {
      seed: () => doc.getArray().push(records().map((it) => new Y.Map(Object.entries(it)))),
      save: () => Y.encodeStateAsUpdate(doc),
      load: apply,
      apply,
      edit(n) {
        let change
        doc.once('update', (bytes) => (change = bytes))
        doc
          .getArray()
          .get(placeOf(n))
          .set('x', 1000 + n)
        return change
      },
    }
  }),
  'Plain copies': withReplica(() => {
    let state
    const apply = (n) => (state = EDITS['one field'](state, Number(n)))
    return {
      seed: () => (state = SEEDS[data]()),
      save: () => JSON.stringify(state),
      load: (json) => (state = JSON.parse(json)),
      apply,
      edit: (n) => (apply(n), `${n}`),
    }
  }),
}

// V8 counts the calls only of functions that it compiles after this.
const profiler = new Session()
if (countsCalls) {
  profiler.connect()
  await profiler.post('Profiler.enable')
  await profiler.post('Profiler.startPreciseCoverage', { callCount: true })
}

const { serve, join } = LIBRARIES[library]
const user = role === 'server' ? undefined : await join()
let [edits, lastCount] = [0, 0]

const COMMANDS = {
  cpu: () => (process.cpuUsage().user + process.cpuUsage().system) / 1000,
  heap() {
    globalThis.gc()
    const { heapUsed, external } = process.memoryUsage()
    return (heapUsed + external) / 1e6
  },
  /** The calls of the library's functions since this was last asked. */
  async calls() {
    const { result } = await profiler.post('Profiler.takePreciseCoverage')
    const isOwn = ({ url }) => (folder ? url.includes(folder) : /\/(yjs|lib0)\//.test(url))
    const functions = result.filter(isOwn).flatMap((script) => script.functions)
    return functions.reduce((sum, { ranges }) => sum + ranges[0].count, 0)
  },
  async edit(name, { most, ms }) {
    const [first, end] = [edits, performance.now() + ms]
    const isDone = () =>
      name === 'remove'
        ? edits - first === lastCount
        : edits - first === most || performance.now() > end
    while (!isDone()) await user.edit(name, ++edits)
    return (lastCount = edits - first)
  },
  catchUp: () => user.catchUp().then(() => true),
}

process.on('disconnect', () => process.exit())
process.on('message', async ([name, args]) => process.send(await COMMANDS[name](...args)))
process.send({ port: role === 'server' ? await serve() : undefined })
