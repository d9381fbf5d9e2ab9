// A new tab in a cluster whose reducer is slow.
/* global make, node, reduced */
import assert from 'node:assert/strict'
import { it } from 'node:test'
import { packageDir } from '../node/support.mjs'
import { counterApp, importApp, serve } from './static.mjs'
import { launch, openPage } from './support.mjs'

/** Runs in the page. Slow code moves the clock, so the machine's speed does not matter. */
const start = () => {
  const realNow = performance.now.bind(performance)
  let offset = 0
  performance.now = () => realNow() + offset
  globalThis.reduced = []
  globalThis.node = make({
    reduce(sum = 0, action) {
      if (action) reduced.push(action)
      if (action === 'slow') offset += 1_500
      return action ? sum + 1 : sum
    },
    // A state that is slow to save gets a snapshot only after seconds of reducing.
    serialize(sum) {
      if (sum === 1 && reduced.length > 0) offset += 300
      return sum
    },
    deserialize: (sum) => sum,
  })
  return node.ready
}

it('a new tab gets a fresh snapshot instead of replaying a slow action', async (t) => {
  const browser = await launch()
  t.after(() => browser.close())
  const [context, origin] = [
    await browser.newContext(),
    await serve(t, packageDir, { '/app.js': counterApp() }),
  ]
  const open = async () => {
    const page = await openPage(context, origin)
    await importApp(page)
    await page.evaluate(start)
    return page
  }
  const first = await open()
  await first.evaluate(() => node.perform('add', ['x'.repeat(500_000)]))
  await first.waitForFunction(() => node.status().snapshotIndex > 0)
  await first.evaluate(() => node.perform('add', ['slow']))
  // The leader lets a new tab wait for only two seconds of its clock.
  await first.evaluate(() => {
    const [now, begin] = [performance.now, performance.now()]
    performance.now = () => begin + (now() - begin) / 15
  })
  const second = await open()
  assert.deepEqual(await second.evaluate(() => [node.getState(), reduced]), [2, []])
})
