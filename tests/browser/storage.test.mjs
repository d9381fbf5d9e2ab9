// Nodes on the records that pages keep in IndexedDB, which are a storage like any other.
import assert from 'node:assert/strict'
import { readFile } from 'node:fs/promises'
import path from 'node:path'
import { describe, it } from 'node:test'
import { buildSync } from 'esbuild'
import { modulesDir } from '../modules.mjs'
import { SUITE } from '../storage-suite.mjs'
import { openPage, openSite } from './support.mjs'

const { site, browser } = await openSite()
const page = await openPage(browser, `${site.origin}/conflux-wasm/package.json`)

// The package does not export this class.
const { outputFiles } = buildSync({
  entryPoints: [path.join(modulesDir, 'indexeddb.js')],
  bundle: true,
  format: 'esm',
  write: false,
})
const records = `data:text/javascript,${encodeURIComponent(outputFiles[0].text)}`

// Browsers keep large values in separate files, which may still be loading when the transaction
// commits.
it('reads large records whole', async () => {
  const matching = await page.evaluate(async (records) => {
    const { IndexedDbRecords } = await import(records)
    const storage = new IndexedDbRecords('large', 'relaxed')
    const bytes = new Uint8Array(3_000_000).map(() => Math.random() * 256)
    await storage.replace(bytes)
    await storage.append(bytes)
    return (await storage.read()).filter((byte, at) => byte === bytes[at % bytes.length]).length
  }, records)
  assert.equal(matching, 6_000_000)
})

describe('a node on IndexedDB', () => {
  for (const does of Object.keys(SUITE)) {
    it(does, async () => {
      const suite = `data:text/javascript,${encodeURIComponent(await readFile(new URL('../storage-suite.mjs', import.meta.url), 'utf8'))}`
      const { states, expected } = await page.evaluate(
        async ([suite, does, records]) => {
          const { SUITE } = await import(suite)
          const { conflux } = await import('/conflux-wasm/browser.js')
          const { IndexedDbRecords } = await import(records)
          const start = (id, clusterSize, cluster, storage) =>
            conflux({
              id,
              clusterSize,
              cluster,
              channel: { name: 'memory', channel: cluster },
              storage,
              methods: { append: (thing) => thing },
              reduce: (state = [], action) => (action === null ? state : [...state, action]),
            })
          return SUITE[does](start, (name) => () => new IndexedDbRecords(name, 'strict'))
        },
        [suite, does, records],
      )
      for (const state of states) assert.deepEqual(state, expected)
    })
  }
})
