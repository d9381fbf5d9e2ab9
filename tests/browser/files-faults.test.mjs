// A seeded run that cuts uploads, and kills pages and relays. The rule: every added file arrives
// whole or is reported, and no partial file is served or kept.
// `CONFLUX_SEEDS` says how many runs there are.
import assert from 'node:assert/strict'
import path from 'node:path'
import { it } from 'node:test'
import { needs } from '../needs.mjs'
import { Random } from '../package-sim/random.mjs'
import { judgeToken } from '../relay/backend.mjs'
import { idOf } from '../relay/files.mjs'
import { eventually as until, run } from '../relay/support.mjs'
import { add, device, reported, startRelay } from './files.mjs'
import { closePage, crash, eventually } from './support.mjs'

const ROUNDS = 8
/** Some of each run's files do not fit. */
const QUOTA = ['--max-room-files', '4500000']

/** Runs in a page. The request is synchronous, so a crash cannot lose what the app was told. */
const startReporting = (url) =>
  void globalThis.start({ url, room: 'r' }).on('rejected', ({ args }) => {
    const request = new XMLHttpRequest()
    request.open('GET', `/report?${args[0].id}`, false)
    request.send()
  })

const FAULTS = {
  'cut the link': ({ ann }) => ann.link.cut(),
  'crash the page': (world) => world.replacePage(crash),
  'close the page': (world) => world.replacePage(closePage),
  async 'kill the relay'(world) {
    const { cwd, port } = world.server
    await world.server.stop('SIGKILL')
    world.server = await startRelay(world.t, QUOTA, { cwd, port })
  },
}

for (let seed = 1; seed <= Number(process.env.CONFLUX_SEEDS ?? 1); seed++)
  it(
    `every added file arrives whole or is reported, seed ${seed}`,
    { skip: needs('sqlite3') },
    async (t) => {
      const random = new Random(seed)
      const server = await startRelay(t, QUOTA)
      const ann = await device(t, server, 'ann', { rtt: 20, up: 8 })
      const open = async () => {
        const page = await ann.blank()
        await page.evaluate(startReporting, ann.url)
        return page
      }
      const [added, pages] = [[], [await open(), await open()]]
      const world = {
        t,
        ann,
        server,
        async replacePage(end) {
          await end(pages.shift())
          pages.push(await open())
        },
      }
      /** Whether the relay serves the file. If it does, the content must be whole. */
      const isServed = async ({ id }) => {
        const headers = { authorization: `Bearer ${judgeToken()}`, connection: 'close' }
        const response = await fetch(`http://${server.address}/api/rooms/r/files/${id}`, {
          headers,
        })
        const bytes = Buffer.from(await response.arrayBuffer())
        assert.equal(response.ok ? idOf(bytes) : response.status, response.ok ? id : 404)
        return response.ok
      }

      const deck = []
      let interrupted = 0
      for (let round = 0; round < ROUNDS; round++) {
        const size = random.between(500_000, 900_000)
        const cutAt = ann.link.bytes.up + random.between(20_000, size / 2)
        const file = await add(pages[0], 100 * seed + round, size)
        added.push(file)
        await until(() => reported.has(file.id) || ann.link.bytes.up > cutAt)
        if (deck.length === 0) deck.push(...Object.keys(FAULTS))
        const [fault] = deck.splice(random.below(deck.length), 1)
        t.diagnostic(`${size} bytes, and then: ${fault}`)
        await FAULTS[fault](world)
        const served = await Promise.all(added.map(isServed))
        interrupted += Number(!served.at(-1) && !reported.has(file.id))
      }
      // A new page looks for what the others have left at once.
      await world.replacePage(closePage)
      await eventually(pages[1], "stored().then((kinds) => !kinds.includes('unsent'))")

      const arrived = []
      for (const file of added) {
        if (await isServed(file)) arrived.push(file)
        assert.equal(arrived.includes(file), !reported.has(file.id), `file ${added.indexOf(file)}`)
      }
      assert.ok(interrupted > 0 && arrived.length >= 5, `${interrupted} faults have hit an upload`)
      const query = 'SELECT count(*) FROM conflux_files; SELECT sum(size) FROM conflux_file_chunks'
      const kept = await run('sqlite3', [path.join(server.cwd, 'conflux-data/rooms.sqlite'), query])
      assert.equal(kept, `${arrived.length}\n${arrived.reduce((sum, { size }) => sum + size, 0)}`)
    },
  )
