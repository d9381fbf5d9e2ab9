// A server with default settings holds what docs/production.md says.
import assert from 'node:assert/strict'
import { readdirSync } from 'node:fs'
import path from 'node:path'
import { it } from 'node:test'
import { project, relaysOf, visitor } from './app-server.mjs'
import { eventually, start } from './support.mjs'

/** All users have the same address. */
const [ROOMS, USERS, BATCH] = [1_000, 1_400, 50]
/** For each user, as in the docs. `SPARE` is for files, pipes and idle HTTP connections. */
const DESCRIPTORS = { server: 2, relay: 1 }
const SPARE = 200

const SERVER = `
  import { createServer } from 'conflux-wasm/server'
  import { methods, reduce } from './app.js'
  const authorize = ({ headers }) => ({ sub: headers.cookie, role: 'write' })
  const server = await createServer({ methods, reduce, authorize, data: 'conflux-data' })
  console.log('port', (await server.listen(0)).address().port)`

const options = { timeout: 600_000, skip: process.platform !== 'linux' && 'needs /proc' }

it('1,000 rooms with users work, also after the relay has restarted', options, async (t) => {
  const cwd = project({ 'server.js': SERVER })
  // The usual soft limit. Node.js raises it to the hard limit, and the relay inherits that.
  const command = 'ulimit -Sn 1024 && exec "$0" server.js'
  const server = start(t, 'sh', ['-c', command, process.execPath], { cwd })
  const [, port] = await server.logged(/port (\d+)/)
  const relay = () => relaysOf(path.join(cwd, 'conflux-data'))[0]

  const users = []
  const add = (user) => user.perform('add', ['text'], 120_000)
  while (users.length < USERS) {
    const batch = Array.from({ length: BATCH }, (_, i) => users.length + i).map((i) =>
      visitor(t, `http://127.0.0.1:${port}`, `user-${i}`, { room: `room-${i % ROOMS}` }),
    )
    const refused = new Promise((resolve) => batch.forEach((user) => user.on('error', resolve)))
    const error = await Promise.race([refused, Promise.all(batch.map(add)).then(() => {})])
    assert.ok(!error, `after ${users.length} users: ${error?.message}`)
    users.push(...batch)
  }

  for (const [name, pid] of Object.entries({ server: server.child.pid, relay: relay() })) {
    const needed = DESCRIPTORS[name] * users.length
    const open = () => readdirSync(`/proc/${pid}/fd`).length
    await eventually(
      () => open() >= needed && open() <= needed + SPARE,
      () => `the ${name} has ${open()} file descriptors, and should have about ${needed}`,
    )
    t.diagnostic(`the ${name} has ${open()} file descriptors`)
  }

  process.kill(relay(), 'SIGKILL')
  await Promise.all(users.map(add))
  await Promise.all(users.map((user) => user.read()))
  const actions = users.slice(0, ROOMS).flatMap((user) => user.getState())
  assert.equal(actions.length, 2 * USERS)
})
