// The scripts of late-engine/scripts.mjs, in a page with a server and IndexedDB.
import assert from 'node:assert/strict'
import { after, it } from 'node:test'
import { RULES, randomScript } from '../late-engine/scripts.mjs'
import { modulesDir } from '../modules.mjs'
import { appServer, siteOf } from '../relay/app-server.mjs'
import { openModule } from './framework-page.mjs'
import { launch } from './support.mjs'

const { CONFLUX_SEED = 1, CONFLUX_SEEDS = 2 } = process.env
const browser = await launch()
after(() => browser.close())

const page = await openModule(
  { after },
  browser,
  `import conflux from 'conflux-wasm'
  import { connector } from 'conflux-wasm/connector.js'
  import { createHandle } from 'conflux-wasm/create-shared.js'
  import { saveChanges } from 'conflux-wasm/save-changes.js'
  export { play } from '../late-engine/scripts.mjs'

  let time = performance.now()
  performance.now = () => time
  export const world = { conflux, connector, createHandle, saveChanges, pause: () => (time += 1001) }`,
  { 'conflux-wasm': modulesDir },
)
const server = await appServer(
  { after },
  {
    methods: undefined,
    reduce: undefined,
    shared: RULES,
    allowOrigins: [new URL(page.url()).origin],
    authorize: () => ({ sub: 'ann', role: 'write' }),
  },
)
const channel = { url: `${siteOf(await server.listen(0))}/conflux` }

let rooms = 0
const play = async (script, how) => {
  const args = [{ room: `late-${++rooms}`, channel }, script, how]
  const outcome = await page.evaluate(`play(world, ...${JSON.stringify(args)})`)
  assert.deepEqual(outcome.shown, outcome.saved)
  return outcome
}

for (const isOnline of [false, true])
  for (let seed = Number(CONFLUX_SEED); seed < +CONFLUX_SEED + +CONFLUX_SEEDS; seed++) {
    const { script, loadsAfter } = randomScript(seed, isOnline)
    it(`seed ${seed}, ${isOnline ? 'online' : 'offline'}`, async (t) => {
      t.diagnostic(`${script.join(' / ')}, loaded after ${loadsAfter}`)
      const loaded = await play(script, { isOnline })
      assert.deepEqual(await play(script, { isOnline, loadsAfter }), loaded)
    })
  }
