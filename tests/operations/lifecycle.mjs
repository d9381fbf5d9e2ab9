// One run of the operations test with `serveRooms`: rooms are written, replaced and deleted, and
// effects are scheduled, while relays and services are killed. The services run the hooks of
// docs/backend.md, with its PostgreSQL mirror.
import assert from 'node:assert/strict'
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import { transformSync } from 'esbuild'
import pg from 'pg'
import { startPostgres } from '../node/postgres.mjs'
import { packageDir, snippets } from '../node/support.mjs'
import { judgeToken } from '../relay/backend.mjs'
import { secret } from '../relay/support.mjs'
import { Deployment } from './deployment.mjs'
import { eventually, randomOf, request } from './support.mjs'

const ROOMS = ['doc-1', 'doc-2', 'doc-3']
const STEPS = 30

/** Adding is idempotent, so that a request can be repeated. */
const APP = `
  export const methods = { add: (id, due) => ({ id, due }), done: (id) => ({ done: id }) }
  export const reduce = (state = { ids: [], outbox: [] }, action) => {
    if (action?.done) return { ...state, outbox: state.outbox.filter(({ id }) => id !== action.done) }
    return !action?.id || state.ids.includes(action.id) ? state : { ids: [...state.ids, action.id], outbox: [...state.outbox, action] }
  }`
const serviceFor = (port) => `
  import { readFileSync } from 'node:fs'
  import { runEffects } from 'conflux-wasm/effects'
  import { serveRooms } from 'conflux-wasm/server'
  import WebSocket from 'ws'
  import { methods, reduce } from './app.js'
  import { database, hooks } from './database.js'

  serveRooms({
    url: 'ws://127.0.0.1:${port}/ws',
    key: readFileSync('relay.key'),
    rooms: 'doc-*',
    WebSocket,
    methods,
    reduce,
    ...hooks,
    idleTimeout: 200,
    debounce: 100,
    onOpen: ({ node }) => runEffects(node, {
      outbox: (state) => state.outbox,
      due: (item) => item.due,
      run: ({ id, due }) => database.query('INSERT INTO effects VALUES ($1, $2)', [id, Math.floor(node.now() - due)]),
      done: 'done',
    }),
  })`

const options = JSON.parse(process.argv[2])
const random = randomOf(options.seed, 'life cycle')
const deployment = new Deployment()
const services = []
/** The ids in each room; `null` if it is empty after a deletion. */
const expected = new Map()
const [deleted, exported] = [new Set(), new Map()]
let postgres, database

const stop = async () => {
  await Promise.all(services.map((service) => service.kill()))
  await database?.end()
  if (postgres !== deployment.postgres) await postgres?.stop()
  await deployment.stop()
}
const fail = (error) => {
  for (const { log } of [...deployment.relays, ...services])
    console.log(`---\n${log.split('\n').slice(-25).join('\n')}`)
  console.log(`FAILED: ${error.message ?? error}`)
  stop().finally(() => process.exit(1))
}
for (const event of ['uncaughtException', 'SIGINT', 'SIGTERM']) process.once(event, fail)

const cwd = deployment.newPath('service')
const startService = () => {
  const child = spawn(process.execPath, ['server.mjs'], {
    cwd,
    env: { ...process.env, DATABASE_URL: postgres.url },
  })
  const exited = once(child, 'close')
  const service = { log: '', kill: () => (child.kill('SIGKILL'), exited) }
  child.stderr.on('data', (text) => (service.log += text))
  return service
}

const setUp = async () => {
  mkdirSync(path.join(cwd, 'node_modules'), { recursive: true })
  writeFileSync(path.join(cwd, 'relay.key'), secret)
  await deployment.start({
    ...options,
    flags: ['--auth-key', path.join(cwd, 'relay.key')],
  })
  postgres = deployment.postgres ?? (await startPostgres())
  database = new pg.Pool({ connectionString: postgres.url })
  const [[table], recipes] = await Promise.all(
    ['sql', 'ts'].map((language) => snippets('docs/backend.md', language)),
  )
  const { code } = recipes.find((it) => it.code.startsWith('// src/database.ts'))
  await database.query(`${table.code} CREATE TABLE effects (id text, lateness bigint)`)
  writeFileSync(path.join(cwd, 'database.js'), transformSync(code, { loader: 'ts' }).code)
  writeFileSync(path.join(cwd, 'server.mjs'), serviceFor(deployment.balancer.port))
  writeFileSync(path.join(cwd, 'app.js'), APP)
  writeFileSync(path.join(cwd, 'package.json'), '{"type": "module"}')
  symlinkSync(packageDir, path.join(cwd, 'node_modules/conflux-wasm'))
  for (const name of ['pg', 'ws'])
    symlinkSync(path.resolve('node_modules', name), path.join(cwd, 'node_modules', name))
  services.push(startService(), startService())
}

/** Repeats a request until it gets this status. */
const call = async (status, method, route, body) => {
  let last
  await eventually(
    () => `${method} ${route}: ${last?.text}`,
    async () => {
      const headers = { authorization: `Bearer ${judgeToken()}` }
      last = await request(deployment.balancer.port, `/api/rooms/${route}`, {
        method,
        headers,
        body: JSON.stringify(body),
      }).catch(() => {})
      return last?.status === status
    },
  )
  return JSON.parse(last.text)
}

const add = async (room, step) => {
  if (deleted.has(room))
    return call(410, 'POST', `${room}/perform`, { method: 'add', args: ['late'] })
  await call(200, 'POST', `${room}/perform`, {
    method: 'add',
    args: [`step ${step}`, Date.now() + random.pick([0, 1_000, 4_000])],
  })
  return expected.set(room, [...(expected.get(room) ?? []), `step ${step}`])
}
const ACTIONS = {
  add,
  async exportOrReplace(room) {
    if (!expected.get(room)) return
    const backup = exported.get(room) ?? {
      file: deployment.newPath('export'),
      ids: expected.get(room),
    }
    if (exported.delete(room)) {
      await deployment.command('room', 'import', '--replace', backup.file)
      expected.set(room, backup.ids)
    } else {
      await deployment.command('room', 'export', room, backup.file)
      exported.set(room, backup)
    }
  },
  async deleteOrCreate(room) {
    if (deleted.delete(room)) return call(200, 'PUT', room)
    await call(200, 'DELETE', room)
    deleted.add(room)
    return expected.set(room, null)
  },
  killRelay: () => random.pick(deployment.relays).restart('SIGKILL'),
  async killService() {
    await services.splice(random.below(2), 1)[0].kill()
    services.push(startService())
  },
}

await setUp()
for (let step = 1; step <= STEPS; step++) {
  const [name, room] = [
    random.pick(['add', 'add', 'add', 'exportOrReplace', ...Object.keys(ACTIONS)]),
    random.pick(ROOMS),
  ]
  console.log(`${(performance.now() / 1000).toFixed(1)} s: ${step} ${name} ${room}`)
  await ACTIONS[name](room, step)
}

// Nobody opens a room here, so the rooms must wake by themselves.
const rows = new Map([...expected].map(([room, ids]) => [room, ids && { ids, outbox: [] }]))
let mirror
await eventually(
  () => `the mirror ${JSON.stringify([...mirror])} to be ${JSON.stringify([...rows])}`,
  async () => {
    mirror = new Map(
      (await database.query('SELECT room, state FROM documents')).rows.map(({ room, state }) => [
        room,
        state,
      ]),
    )
    return isDeepStrictEqual(mirror, rows)
  },
)
const effects = (await database.query('SELECT * FROM effects')).rows
assert.deepEqual(
  effects.filter(({ lateness }) => lateness < 0),
  [],
)
for (const [room, state] of rows) {
  assert.deepEqual(state?.ids.filter((id) => !effects.some((effect) => effect.id === id)) ?? [], [])
  assert.deepEqual(
    (await call(state ? 200 : deleted.has(room) ? 410 : 404, 'GET', `${room}/state`)).state ?? null,
    state,
  )
}
console.log(`${effects.length} effects, ${deleted.size} deleted rooms`)
await stop()
process.exit(0)
