// Tabs crash or close under load, and nothing that was acknowledged is lost. elastic.test.mjs has
// the slower faults.
import assert from 'node:assert/strict'
import { it } from 'node:test'
import { progress, random, shuffled } from './load.mjs'
import { ROUNDS, acknowledged, check, crash, openSite, openTab } from './support.mjs'

const { site, browser } = await openSite()

/** Unlike with `openContext`, WebKit's pages are hidden tabs. */
const newContext = async (t) => {
  const context = await browser.newContext()
  t.after(() => context.close())
  return context
}

let tabs = 0
const open = (context, cluster, length) =>
  Promise.all(Array.from({ length }, () => openTab(context, site.origin, cluster, `tab-${++tabs}`)))

it(`goes on when four of five tabs die at once under load, ${ROUNDS} times`, async (t) => {
  const context = await newContext(t)
  for (let round = 1; round <= ROUNDS; round++) {
    const pages = await open(context, `four-of-five-${round}`, 5)
    await Promise.all(pages.map((page) => page.evaluate('tab.run()')))
    await Promise.all(pages.map((page) => progress(page, 5 + Math.floor(random() * 40))))
    const [last, ...victims] = shuffled(pages)
    const known = (await Promise.all(victims.map(acknowledged))).flat()
    const before = (await acknowledged(last)).length
    await Promise.all(victims.map((page) => (random() < 0.5 ? crash(page) : page.close())))
    await progress(last, before + 50)
    await last.evaluate('tab.stop()')
    await check([last], [...known, ...(await acknowledged(last))])
    assert.deepEqual(await last.evaluate('tab.failed'), [])
    assert.deepEqual(await last.evaluate('tab.errors'), [])
    await last.close()
  }
})

it(`has everything that was acknowledged after all tabs have died, ${ROUNDS} times`, async (t) => {
  const context = await newContext(t)
  const known = []
  for (let round = 1; round <= ROUNDS; round++) {
    const pages = await open(context, 'extinct', 1 + Math.floor(random() * 4))
    // The state grows from round to round, and each new tab must reduce it. The tabs that are
    // already open must not perform thousands of actions meanwhile, or each round would take longer
    // than the one before.
    await Promise.all(pages.map((page) => page.evaluate('tab.run(20)')))
    await Promise.all(pages.map((page) => progress(page, 5 + Math.floor(random() * 40))))
    known.push(...(await Promise.all(pages.map(acknowledged))).flat())
    await Promise.all(pages.map((page) => (random() < 0.5 ? crash(page) : page.close())))
    const [page] = await open(context, 'extinct', 1)
    await check([page], known)
    await page.close()
  }
})
