// Users perform and effects run, while the server's process and its relay are killed in a seeded
// order. CONFLUX_SEEDS says how many seeds.
import assert from 'node:assert/strict'
import { readFileSync, realpathSync } from 'node:fs'
import path from 'node:path'
import { it } from 'node:test'
import { setTimeout as sleep } from 'node:timers/promises'
import { needsUnix } from '../needs.mjs'
import { freePort } from '../node/support.mjs'
import { Random } from '../package-sim/random.mjs'
import { project, relaysOf, visitor } from './app-server.mjs'
import { eventually, numbers, start } from './support.mjs'

const reduce = (jobs = [], action) => {
  if (!action) return jobs
  if (!action.end) return [...jobs, action]
  return jobs.map((job) => (job.id === action.id ? { ...job, end: action.end } : job))
}

const SERVER = `
  import { appendFileSync } from 'node:fs'
  import { setTimeout as sleep } from 'node:timers/promises'
  import { runEffects } from 'conflux-wasm/effects'
  import { serverOnly } from 'conflux-wasm/methods'
  import { createServer } from 'conflux-wasm/server'
  const end = (end) => serverOnly((id) => ({ id, end }))
  const server = await createServer({
    methods: { add(job) { return { ...job, due: this.now + job.delay } }, done: end('done'), failed: end('failed') },
    reduce: ${reduce},
    authorize: ({ headers }) => ({ sub: headers.cookie, role: 'write' }),
    data: 'conflux-data',
    idleTimeout: 0,
    onError() {},
    onOpen: ({ node }) => runEffects(node, {
      outbox: (jobs) => jobs.filter(({ end }) => !end),
      due: (job) => job.due,
      async run({ id, takes, fails, due }, signal) {
        const isEarly = node.now() < due
        await sleep(takes, null, { signal })
        if (fails) throw new Error('it fails')
        appendFileSync('ran', id + (isEarly ? ' early' : '') + '\\n')
      },
      done: 'done', attempts: 2, failed: 'failed',
    }),
  })
  await server.listen(Number(process.argv[2]))
  console.log('ready')`

const play = async (t, seed) => {
  const [random, port] = [new Random(seed), await freePort()]
  const cwd = realpathSync(project({ 'start.js': SERVER, ran: '' }))
  const [site, data] = [`http://127.0.0.1:${port}`, path.join(cwd, 'conflux-data')]
  const startServer = () => start(t, process.execPath, ['start.js', port], { cwd })
  let server = startServer()
  const killServer = (signal) => async () => {
    await server.stop(signal)
    server = startServer()
  }
  const killRelay = async () => {
    // It is restarted only once the server is ready.
    await server.logged(/ready/)
    const relays = relaysOf(data)
    if (relays.length === 1) process.kill(relays[0], 'SIGKILL')
  }

  const rooms = ['a', 'b'].map((room) => ({ room, sent: [] }))
  const open = (room) => visitor(t, site, 'ann', { room }, { reduce })
  const nodes = rooms.map(({ room }) => open(room))
  const performs = []
  for (const round of numbers(1, 4)) {
    for (const n of numbers(1, 10)) {
      const i = random.below(rooms.length)
      const [delay, takes] = [random.below(1500), random.below(1500)]
      const job = { id: `${round}-${n}`, delay, takes, fails: random.chance(1, 6) }
      rooms[i].sent.push(job)
      performs.push(nodes[i].perform('add', [job]))
      await sleep(random.below(40))
    }
    await performs.at(-random.between(1, 10))
    await random.pick([killServer('SIGKILL'), killServer('SIGTERM'), killRelay])()
  }
  await Promise.all(performs)
  await Promise.all(nodes.map((node) => node.close()))

  // The effects finish in empty rooms.
  const expected = rooms.flatMap(({ sent }) =>
    sent.filter(({ fails }) => !fails).map(({ id }) => id),
  )
  const ran = () => new Set(readFileSync(path.join(cwd, 'ran'), 'utf8').split('\n').slice(0, -1))
  await eventually(
    () => ran().size >= expected.length,
    () => `${[...ran()]} ${server.log}`,
  )
  assert.deepEqual([...ran()].sort(), expected.sort())
  for (const { room, sent } of rooms) {
    const node = open(room)
    await node.ready
    await eventually(() => node.getState().every(({ end }) => end))
    assert.deepEqual(
      node.getState().map(({ id, end }) => [id, end]),
      sent.map(({ id, fails }) => [id, fails ? 'failed' : 'done']),
    )
  }
  await server.stop('SIGKILL')
  await eventually(() => relaysOf(data).length === 0)
}

for (const seed of numbers(1, Number(process.env.CONFLUX_SEEDS ?? 1))) {
  const title = `seed ${seed}: every perform is applied once, every effect ends, and no process is left`
  it(title, { skip: needsUnix, timeout: 180_000 }, (t) => play(t, seed))
}
