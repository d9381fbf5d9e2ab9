// Users edit many documents, come and go, while the server's process and its relay are killed in a
// seeded order. CONFLUX_SEEDS says how many seeds.
import assert from 'node:assert/strict'
import { realpathSync } from 'node:fs'
import path from 'node:path'
import { it } from 'node:test'
import { setTimeout as sleep } from 'node:timers/promises'
import WebSocket from 'ws'
import { needsUnix } from '../needs.mjs'
import { createShared } from '../node/documents.mjs'
import { imported as conflux, freePort } from '../node/support.mjs'
import { Random } from '../package-sim/random.mjs'
import { project, relaysOf } from './app-server.mjs'
import { eventually, numbers, start } from './support.mjs'

const board = { initial: { cards: [], count: 0 }, merge: { count: { kind: 'counter' } } }
const ROOMS = 12

const SERVER = `
  import { createServer } from 'conflux-wasm/server'
  const server = await createServer({
    shared: ${JSON.stringify(board)},
    validate: () => true,
    authorize: ({ headers }) => ({ sub: headers.cookie, role: 'write' }),
    data: 'conflux-data',
    idleTimeout: 0,
    onError() {},
  })
  await server.listen(Number(process.argv[2]))
  console.log('ready')`

const play = async (t, seed) => {
  const [random, port] = [new Random(seed), await freePort()]
  const cwd = realpathSync(project({ 'start.js': SERVER }))
  const startServer = () => start(t, process.execPath, ['start.js', port], { cwd })
  let server = startServer()
  const kills = {
    async server() {
      await server.stop('SIGKILL')
      server = startServer()
    },
    async relay() {
      process.kill(await eventually(() => relaysOf(path.join(cwd, 'conflux-data'))[0]), 'SIGKILL')
    },
  }
  t.mock.method(console, 'warn', () => {})
  const rejected = []
  const open = async (room) => {
    const headers = { cookie: 'ann' }
    const channel = { url: `http://127.0.0.1:${port}/conflux`, headers, WebSocket }
    const onRejected = (error) => rejected.push(error)
    const page = createShared({ ...board, conflux, room, channel, onRejected })
    t.after(page.close)
    await page.ready()
    return page
  }

  let [isOver, saved] = [false, 0]
  /** Many visits find their room at rest. Returns how many cards they have added. */
  const visit = async (room) => {
    let count = 0
    while (!isOver) {
      const page = await open(room)
      for (const _ of numbers(1, random.between(1, 12))) {
        const id = ++count
        page.set((it) => ({ cards: [...it.cards, { id }], count: it.count + 1 }))
        await sleep(random.below(20))
      }
      await page.settled()
      saved++
      await page.close()
      await sleep(random.below(600))
    }
    return count
  }
  await server.logged(/ready/)
  const visits = Promise.all(numbers(1, ROOMS).map((n) => visit(`room-${n}`)))
  for (const round of numbers(1, 4)) {
    const before = saved
    await Promise.race([visits, eventually(() => saved >= before + ROOMS)])
    await sleep(random.below(200))
    await kills[(seed + round) % 2 ? 'server' : 'relay']()
  }
  isOver = true

  for (const [i, count] of (await visits).entries()) {
    const cards = numbers(1, count).map((id) => ({ id }))
    assert.deepEqual((await open(`room-${i + 1}`)).get(), { cards, count })
  }
  assert.deepEqual(rejected, [])
  await server.stop('SIGKILL')
}

for (const seed of numbers(1, Number(process.env.CONFLUX_SEEDS ?? 1))) {
  const title = `seed ${seed}: every edit of every room is saved once, in order`
  it(title, { skip: needsUnix, timeout: 180_000 }, (t) => play(t, seed))
}
