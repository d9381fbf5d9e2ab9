// What a server stores beside its rooms' logs: wake-up times, files and the times of unused ones,
// profiles, and the copy from before a replay. They are in `service-data/sqlite`, or with `--database`
// in `service-data/postgres.sql`.
//   node service-formats.mjs --package=FOLDER --relay=PROGRAM --in=FOLDER [--modules=FOLDER] [--database=URL] [--make=yes]
// `database` is an empty PostgreSQL database; `psql` and `pg_dump` must be on the path. Write a
// fixture under `faketime '2025-01-01 00:00:00Z'`, so that its timer is due on any later day.
// Exits with 1 if something is missing.
import { execFileSync } from 'node:child_process'
import { cp, mkdir, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { WebSocket, arguments_, attempt, check, checkSoon, key, load, relay } from './common.mjs'

const { package: folder, relay: program, in: at, database, make } = arguments_
process.env.CONFLUX_RELAY = program
const conflux = await load(folder)
const [{ createServer }, { runEffects }, { openFiles }, { openHistory }] = await Promise.all(
  ['server', 'effects', 'files', 'history'].map(
    (name) => import(pathToFileURL(join(folder, `${name}.js`))),
  ),
)

const work = await mkdtemp(join(tmpdir(), 'conflux-fixtures-'))
const [kept, data] = [
  join(at, 'service-data', database ? 'postgres' : 'sqlite'),
  join(work, 'data'),
]
const storage = database ? ['--database', database] : ['--data', data]
const roomCommand = (...args) => execFileSync(program, ['room', ...args, ...storage])

/** The state is a list of items. One with `due` is a timer. */
const app = {
  version: 2,
  methods: { add: (item) => ({ item }), done: (id) => ({ done: id }) },
  reduce(items = [], action) {
    if (!action) return items
    return action.item ? [...items, action.item] : items.filter(({ id }) => id !== action.done)
  },
  migrate: (items) => items,
}
const [fired, errors, nodes] = [[], [], []]

const start = async () => {
  const server = await createServer({
    ...app,
    data,
    ...(database && { database }),
    key,
    files: '1MB',
    idleTimeout: 0,
    history: '36500d',
    authorize: () => ({ sub: 'ann', name: 'Ann', role: 'write', claims: { history: true } }),
    profile: () => ({ id: 'public-ann' }),
    onError: (error) => errors.push(error),
    onOpen({ node }) {
      const outbox = (items) => items.filter(({ due }) => due)
      runEffects(node, {
        outbox,
        due: ({ due }) => due,
        run: ({ id }) => fired.push(id),
        done: 'done',
      })
    },
  })
  const url = `http://127.0.0.1:${(await server.listen(0)).address().port}/conflux`
  const open = async (room) => {
    const node = conflux({ ...app, channel: { room, url, WebSocket } })
    nodes.push(node)
    await node.read()
    return node
  }
  const stop = () => Promise.all(nodes.map((node) => node.close())).then(() => server.close())
  return { server, open, stop }
}

/** A guest of version 1 of the app, on a relay without a server. */
const oldGuest = (room, Socket = WebSocket) => {
  const channel = { name: 'websocket', url: 'ws://127.0.0.1:24110/ws', room, WebSocket: Socket }
  return conflux({ ...app, version: 1, channel })
}

/** Leaves an action without a saved state, which version 2 must replay. */
const crash = async () => {
  let isDead = false
  class Socket extends WebSocket {
    send(message) {
      if (!isDead) super.send(message)
    }
  }
  const running = await relay(program, 24110, ...storage)
  const guest = oldGuest('replayed', Socket)
  await guest.perform('add', [{ id: 'old' }])
  isDead = true
  await guest.close()
  await running.stop()
}

const texts = ['a used file '.repeat(2000), 'an unused file']
const farTimer = { id: 'far', due: Date.UTC(2200, 0) }

const write = async () => {
  await crash()
  const { server, open, stop } = await start()
  await (await open('replayed')).perform('add', [{ id: 'new' }])
  const copy = /--copy (\d+)/.exec(errors[0].message)[1]
  const board = await open('board')
  const files = openFiles(board)
  for (const text of texts) await board.perform('add', [await files.add(new Blob([text]))])
  await checkSoon('the uploads', files.uploads, [])
  await server.removeUnusedFiles('board', [board.getState()[0].id])
  const listed = await server.listFiles('board')
  await server.perform('timers', 'add', [farTimer])
  await server.perform('timers', 'add', [{ id: 'near', due: Date.now() + 86_400_000 }])
  // The time is stored when the server leaves the room. Without it, the next server opens the room anyway.
  await new Promise((resolve) => setTimeout(resolve, 3000))
  await stop()
  await mkdir(join(at, 'service-data'), { recursive: true })
  await writeFile(`${kept}.json`, `${JSON.stringify({ copy, listed })}\n`)
  const dumping = ['--no-owner', '--no-privileges', '--file', `${kept}.sql`, database]
  if (database) execFileSync('pg_dump', dumping)
  else await cp(data, kept, { recursive: true, filter: (file) => !file.endsWith('.gitignore') })
}

const read = async () => {
  const { copy, listed } = JSON.parse(await readFile(`${kept}.json`, 'utf8'))
  const loading = ['--quiet', '--set=ON_ERROR_STOP=1', '--file', `${kept}.sql`, database]
  if (database) execFileSync('psql', loading)
  else await cp(kept, data, { recursive: true })
  const { server, open, stop } = await start()
  const stateOf = async (room) => (await server.read(room)).state

  await checkSoon('a wake-up time, without a visit', () => fired, ['near'])
  await checkSoon('the other timer waits', () => stateOf('timers'), [farTimer])

  check('the times of files', await server.listFiles('board'), listed)
  const board = await open('board')
  const files = openFiles(board)
  const textOf = async (file) =>
    (await files.get(file, { signal: AbortSignal.timeout(30_000) })).text()
  check('files', await Promise.all(board.getState().map(textOf)), texts)
  const { unused } = await server.removeUnusedFiles('board', [board.getState()[0].id])
  check('the next cleanup', unused, [listed.files.find(({ unusedSince }) => unusedSince)])

  await board.perform('add', [await files.add(new Blob(['more']))])
  const countUploaded = async () =>
    (await server.listFiles('board')).files.filter(({ uploadedAt }) => uploadedAt).length
  await checkSoon('one more file', countUploaded, 3)
  const history = await openHistory(board)
  const authors = async () =>
    (await history.entries()).map(({ performer: { name, profile } }) => ({ name, profile }))
  const ann = { name: 'Ann', profile: { id: 'public-ann' } }
  await checkSoon('profiles', authors, [ann, ann, ann])

  check('a replayed room', await stateOf('replayed'), [{ id: 'old' }, { id: 'new' }])
  await stop()
  check('no errors', errors, [])
  roomCommand('export', 'replayed', join(work, 'old.room'), '--copy', copy)
  roomCommand('import', join(work, 'old.room'), '--replace')
  const running = await relay(program, 24110, ...storage)
  const guest = oldGuest('replayed')
  await attempt('its copy', async () => {
    await guest.perform('add', [{ id: 'more' }])
    check('its copy', guest.getState(), [{ id: 'old' }, { id: 'more' }])
  })
  await guest.close()
  await running.stop()
}

await attempt('service-data', make ? write : read)
await rm(work, { recursive: true, force: true })
process.exit()
