// A judge service for tests. As a program it takes its options as JSON, and prints what it mirrors.
import path from 'node:path'
import { pathToFileURL } from 'node:url'
import WebSocket from 'ws'
import { packageDir, reduce } from '../node/support.mjs'
import { sign } from './backend.mjs'
import { eventually, join, secret as key, start } from './support.mjs'

const entry = (name) => import(pathToFileURL(path.join(packageDir, name)).href)
export const [{ serveRooms }, { runEffects }] = await Promise.all([
  entry('server.js'),
  entry('effects.js'),
])

const methods = {
  append: (value) => value,
  pid: () => process.pid,
  whoami() {
    return [this.performer.claims.sub, typeof this.performId, typeof this.now, this.status().role]
  },
  recurse() {
    const dive = () =>
      this.getProvisionalState().length + this.getState().length + this.performer.id + dive()
    return dive()
  },
}
export const app = { rooms: 'doc-*', methods, reduce, WebSocket }

/**
 * The options of an app whose state is a list of effects, each with an `id` and perhaps a `due`
 * time.
 */
export const timers = (run) => ({
  methods: { ...methods, done: (id) => ({ done: id }) },
  reduce: reduceTimers,
  onOpen: ({ node }) =>
    runEffects(node, {
      outbox: (state) => state,
      due: (item) => item.due,
      run: (item) => run(item, node.now()),
      done: 'done',
    }),
})
const reduceTimers = (state, action) =>
  action?.done ? state.filter(({ id }) => id !== action.done) : reduce(state, action)

export const user = (t, server, room = 'doc-1', options = {}) =>
  join(
    t,
    server,
    { room, token: sign({ roomPrefix: '' }) },
    { methods: {}, reduce: reduceTimers, ...options },
  )
export const idle = (service) => eventually(() => service.rooms.length === 0)

/**
 * Serves rooms until the test ends. `errors` has the code and the room of each call of `onError`.
 */
export const serve = async (t, { url }, options) => {
  const errors = []
  const service = serveRooms({
    ...app,
    url,
    key,
    idleTimeout: 0,
    debounce: 0,
    onError: (error, room) => errors.push([error.code, room]),
    ...options,
  })
  t.after(() => service.close())
  await service.ready
  return Object.assign(service, { errors })
}

/** With `hangs`, the service starts effects and never finishes them. */
export const serveInChild = async (t, { url }, options) => {
  const child = start(t, process.execPath, [
    import.meta.filename,
    JSON.stringify({ url, key, ...options }),
  ])
  await child.logged(/ready/)
  return child
}

if (import.meta.filename === process.argv[1]) {
  const mirror = ({ room, state }) => console.log(`mirrored ${room} ${JSON.stringify(state)}`)
  const { hangs, ...options } = JSON.parse(process.argv[2])
  await serveRooms({
    ...app,
    ...(hangs ? timers(({ id }) => new Promise(() => console.log(`running ${id}`))) : { mirror }),
    ...options,
  }).ready
  console.log('ready')
}
