// The demo on a slow device.
/* global node */
import assert from 'node:assert/strict'
import { it } from 'node:test'
import { allCount, allSee, draw, startDemo } from './demo-page.mjs'

const demo = await startDemo(process.env.CONFLUX_SITE)
const STROKES = 4

it('keeps its leader while three tabs draw with the CPU slowed 20 times', async (t) => {
  const pages = await demo.tabs(t, 3)
  await allSee(pages, 'node.status().members.length === 3 && !node.status().learners.length')
  const terms = () => Promise.all(pages.map((page) => page.evaluate(() => node.status().term)))
  const before = await terms()
  for (const page of pages) {
    page.setDefaultTimeout(120_000)
    const session = await page.context().newCDPSession(page)
    await session.send('Emulation.setCPUThrottlingRate', { rate: 20 })
  }
  await Promise.all(
    pages.map(async (page, tab) => {
      for (let x = 100; x <= 100 * STROKES; x += 100)
        await draw(page, [x, 100 + 150 * tab], [x + 60, 200 + 150 * tab])
    }),
  )
  await allCount(pages, 3 * STROKES)
  assert.deepEqual(await terms(), before)
})
