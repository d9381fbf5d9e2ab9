// A writer, a watcher or a server of edits.mjs.
import { createRequire } from 'node:module'
import path from 'node:path'
import { setImmediate as nextTask } from 'node:timers/promises'
import { pathToFileURL } from 'node:url'
import WebSocket from 'ws'

const { role, folder, app, size, storage, port } = JSON.parse(process.argv[2])
const entry = (name) => import(pathToFileURL(path.join(folder, `${name}.js`)).href)

const idOf = (i) => `r${(1e6 + i * 104_729).toString(36)}`
const record = (i) => ({ id: idOf(i), x: i % 900, y: i % 600, w: 40, h: 30, color: 'teal' })
const records = (from = 0) => Array.from({ length: size }, (_, i) => record(from + i))
/** The place of the nth edit. */
const placeOf = (n) => (n * 7919) % size

const entries = () => records().map((it) => [it.id, it])

const withX = (items, n, more) => {
  const changes = { x: 1000 + n, ...more }
  // By place, because other edits remove the first records of a list.
  const id = Array.isArray(items) ? items[placeOf(n)].id : idOf(placeOf(n))
  if (Array.isArray(items)) return items.map((it) => (it.id === id ? { ...it, ...changes } : it))
  if (items instanceof Map) return new Map(items).set(id, { ...items.get(id), ...changes })
  return { ...items, [id]: { ...items[id], ...changes } }
}

/** Each returns the keys that the nth edit changes. */
const UPDATES = {
  'one field': ({ items }, n) => ({ items: withX(items, n) }),
  'a spread': ({ items }, n) => ({ items: withX(items, n) }),
  'one field with `local`': ({ items }, n) => ({ items: withX(items, n, { dragging: true }) }),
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

const LIST = { seed: () => ({ items: records() }), initial: { items: [] } }
const OBJECT = { seed: () => ({ items: Object.fromEntries(entries()) }), initial: { items: {} } }

/** Each has its first data, and the options of its document. */
const APPS = {
  list: LIST,
  local: { ...LIST, local: { 'items.*.measured': { width: 40 }, 'items.*.dragging': false } },
  columns: { ...LIST, seed: () => ({ items: records(), done: records(size) }) },
  object: OBJECT,
  validate: { ...OBJECT, validate: () => true },
  method: {
    ...OBJECT,
    methods: {
      edit(n) {
        return UPDATES['a spread'](this.getProvisionalState(), n)
      },
    },
  },
  map: {
    seed: () => ({ items: new Map(entries()) }),
    initial: { items: new Map() },
    merge: { items: { kind: 'map' } },
  },
  Vue: LIST,
  Pinia: { seed: () => ({ app: LIST.seed() }), initial: { app: LIST.initial } },
}
const { seed, ...shared } = APPS[app]

const serve = async () => {
  const { createServer } = await entry('server')
  const authorize = () => ({ sub: 'user', role: 'write' })
  const server = await createServer({ shared, seed, data: storage, authorize })
  return (await server.listen(0)).address().port
}

const join = async () => {
  const [{ createShared }, { default: conflux }] = [await entry('sharednode'), await entry('node')]
  const channel = { url: `http://127.0.0.1:${port}/conflux`, WebSocket }
  const onRejected = (error) => {
    console.error(error)
    process.exit(1)
  }
  const board = createShared({ ...shared, conflux, room: 'board', channel, onRejected })
  await board.ready()
  return board
}

/** The list in Vue, with each record read as by a render. */
const mutableList = async (board) => {
  const { fromPinia, useShared } = await entry('vue')
  // From the package's folder, so that both have the same Vue.
  const { createPinia, defineStore } = createRequire(path.join(folder, 'vue.js'))('pinia')
  const store = defineStore('app', { state: () => ({ items: [] }) })(createPinia())
  if (app === 'Pinia') board.attach('app', fromPinia(store), ['items'])
  const items = app === 'Pinia' ? store.items : useShared(board, 'items').value
  items.forEach(({ x }) => x)
  return items
}

const board = role === 'server' ? undefined : await join()
const list = board && ['Vue', 'Pinia'].includes(app) && (await mutableList(board))

const isByItem = (name) => name === 'an assignment' || (name.startsWith('`update`') && board.update)

const edit = (name, n) => {
  if (name === 'a method') return board.perform('edit', [n])
  if (name === 'an assignment') return (list[placeOf(n)].x = 1000 + n)
  if (isByItem(name))
    return board.update(({ items }) => void (items[idOf(placeOf(n))].x = 1000 + n))
  return board.set((state) => (UPDATES[name] ?? UPDATES['a spread'])(state, n))
}

let [edits, lastCount] = [0, 0]
let unsubscribe

const COMMANDS = {
  cpu: () => (process.cpuUsage().user + process.cpuUsage().system) / 1000,
  heap() {
    globalThis.gc()
    const { heapUsed, external } = process.memoryUsage()
    return (heapUsed + external) / 1e6
  },
  /** Reads after each change what an app with this edit would read. */
  watch(name) {
    const stop = unsubscribe
    unsubscribe = board.subscribe(() => isByItem(name) || board.get().items)
    stop?.()
    return true
  },
  async edit(name, { most, ms }) {
    const [first, end] = [edits, performance.now() + ms]
    const isDone = () =>
      name === 'remove'
        ? edits - first === lastCount
        : edits - first === most || performance.now() > end
    while (!isDone()) {
      await edit(name, ++edits)
      await nextTask()
      await board.node.settled()
    }
    return (lastCount = edits - first)
  },
  catchUp: () => board.node.read().then(() => nextTask(true)),
}

process.on('disconnect', () => process.exit())
process.on('message', async ([name, args]) => process.send(await COMMANDS[name](...args)))
process.send({ port: role === 'server' ? await serve() : undefined })
