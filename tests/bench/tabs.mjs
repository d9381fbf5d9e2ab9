// Clusters of tabs in Chromium, against what the browser itself needs, and beside what people use instead.
import { openSite, openTabs, roles, settled } from './site.mjs'
import { inTurn, median } from './table.mjs'

export const compares =
  'Time until a perform is committed and applied, across Chromium tabs. In memory, the baseline is a ' +
  'BroadcastChannel round trip. Redux in a SharedWorker is timed until the new state returns; its state is lost with ' +
  'the worker. Yjs is timed until another tab’s reply arrives; it has no total order or acknowledgement. With ' +
  'IndexedDB, the baseline is one MessagePort round trip plus two puts with `durability: strict`.'

const RAW = 'raw BroadcastChannel'
const PORT_AND_PUTS = 'raw MessagePort + 2 raw puts'

/** Who competes: the name in the table, the way in the tab, and the tab that asks. */
const competitors = ({ leader, follower }, first) => [
  [RAW, 'broadcast', first],
  ['raw MessagePort', 'port', first],
  ['conflux-wasm, leader', 'perform', leader],
  ['conflux-wasm, follower', 'perform', follower],
  ['Redux in a SharedWorker', 'redux', first],
  ['Yjs over BroadcastChannel', 'yjs', first],
]

const memory = async ({ results, quick }, round, pages, name) => {
  const size = pages.length
  const options = (i) => ({ id: `tab-${i}`, clusterSize: size, channel: { name: 'broadcast', channel: name } })
  await Promise.all(pages.map((page, i) => page.evaluate((options) => tab.start(options), options(i))))
  await settled(pages, size)
  const all = inTurn(competitors(await roles(pages), pages[0]), round)
  const [count, warmUp, burst] = quick ? [200, 100, 1_000] : [500, 200, 2_000]
  for (const [who, way, page] of all) {
    const times = await page.evaluate(`tab.latencies('${way}', ${count}, ${warmUp})`)
    results.add(`${size} tabs, memory, 1 in flight`, who, 'ms', times, RAW)
  }
  for (const [who, way, page] of all) {
    const rates = []
    for (let i = 0; i < 3; i++) rates.push(await page.evaluate(`tab.rate('${way}', ${burst}, ${burst})`))
    results.add(`${size} tabs, memory, ${burst.toLocaleString('en')} in flight`, who, 'per s', rates.slice(1), RAW)
  }
  await Promise.all(pages.map((page) => page.evaluate('tab.close()')))
}

const indexedDB = async ({ results, quick }, round, pages, name) => {
  const size = pages.length
  const options = { cluster: name, channel: { name: 'broadcast', channel: name } }
  for (const page of pages) await page.evaluate((options) => tab.start(options), options)
  await settled(pages, size)
  const { leader, follower } = await roles(pages)
  const [count, warmUp, burst] = quick ? [100, 50, 1_000] : [300, 100, 2_000]
  const what = `${size} tabs, IndexedDB`
  const port = median(await pages[0].evaluate(`tab.latencies('port', ${count}, ${warmUp})`))
  const all = [['raw put', 'put', pages[0]], ['conflux-wasm, leader', 'perform', leader], ['conflux-wasm, follower', 'perform', follower]]
  for (const [who, way, page] of inTurn(all, round)) {
    const times = await page.evaluate(`tab.latencies('${way}', ${count}, ${warmUp})`)
    results.add(`${what}, 1 in flight`, who, 'ms', times, PORT_AND_PUTS)
    if (way === 'put') results.add(`${what}, 1 in flight`, PORT_AND_PUTS, 'ms', port + 2 * median(times), PORT_AND_PUTS)
  }
  for (const [who, way, page] of inTurn(all, round)) {
    for (const flight of [32, burst]) {
      const rate = await page.evaluate(`tab.rate('${way}', ${burst}, ${flight})`)
      results.add(`${what}, ${flight.toLocaleString('en')} in flight`, who, 'per s', rate, 'raw put')
    }
  }
  await Promise.all(pages.map((page) => page.evaluate('tab.close()')))
}

export default async (bench) => {
  const site = await openSite()
  for (const round of bench.rounds()) {
    for (const size of bench.quick ? [3, 10] : [3, 5, 10]) {
      const { pages, close } = await openTabs(site, size)
      await pages[0].evaluate('tab.meet()')
      if (size < 10) await memory(bench, round, pages, `memory-${round}`)
      await indexedDB(bench, round, pages, `durable-${round}`)
      await close()
    }
  }
  await site.close()
}
