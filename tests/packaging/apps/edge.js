// A Cloudflare Worker. `workerd test` calls `test`.
import conflux from 'conflux-wasm'
import module from 'conflux-wasm/conflux_bg.wasm'
import { load } from 'conflux-wasm/slim'

const counter = { methods: { add: (n) => n }, reduce: (sum = 1, n) => sum + (n ?? 0) }
const fixed = { ...counter, id: 'a', clusterSize: 1, channel: { name: 'memory' } }
// At the top level, as in apps. workerd allows no timers, requests or random numbers there.
const elastic = conflux({ ...counter, cluster: 'c', channel: { name: 'broadcast' } })

export default {
  async test() {
    const refusal = await Promise.resolve(fixed)
      .then(conflux)
      .catch(({ code }) => code)
    const node = (await load(module))(fixed)
    await node.perform('add', [7])
    await node.close()
    console.log(`rendered ${elastic.getState()}, fixed ${refusal}, slim ${node.getState()}`)
  },
}
