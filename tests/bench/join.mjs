// A new tab in a cluster of tabs: how long until it shows the state.
import { openSite, openTab, openTabs, settled } from './site.mjs'

export const compares =
  'Time from `conflux(…)` in a new tab until it has the state of one other tab, with IndexedDB. Each size is ' +
  'measured at rest, after the state’s check. The baseline sends the state ' +
  'as text and parses it. The small state is one number; its rows show how history affects join time, the first ' +
  'tab’s core memory and disk usage.'

const optionsOf = (name) => ({ cluster: name, channel: { name: 'broadcast', channel: name } })

/** Opens a tab, lets it join, and closes it when `also` has run in it. */
const join = async (site, { context, pages: [first] }, name, goal, also) => {
  const page = await openTab(context, site.origin, 2)
  const took = await page.evaluate(([options, goal]) => tab.join(options, goal), [optionsOf(name), goal])
  await also?.(page)
  await page.close()
  await settled([first], 1)
  return took
}

/** Waits for the check that follows the action at `index`. It has two entries. */
const rested = (page, index) => page.waitForFunction((index) => tab.status().commitIndex >= index + 2, index, { polling: 100 })

const bySize = async ({ results, quick }, round, site) => {
  const sizes = quick ? { '1 KB': 1e3, '1 MB': 1e6 } : { '1 KB': 1e3, '100 KB': 1e5, '1 MB': 1e6, '10 MB': 1e7 }
  for (const [text, bytes] of Object.entries(sizes)) {
    const tabs = await openTabs(site, 1)
    const name = `size-${round}-${bytes}`
    await tabs.pages[0].evaluate((options) => tab.start(options), optionsOf(name))
    await rested(tabs.pages[0], await tabs.pages[0].evaluate(`tab.fill(${bytes})`))
    const what = `state of ${text}`
    for (let i = 0; i < 3; i++) {
      const took = await join(site, tabs, name, 1, async (page) => {
        const times = []
        for (let i = 0; i < 5; i++) times.push(await page.evaluate('tab.fetched()'))
        results.add(what, 'transfer and JSON.parse', 'ms', times.slice(1), 'transfer and JSON.parse')
      })
      results.add(what, 'conflux-wasm', 'ms', took, 'transfer and JSON.parse')
    }
    await tabs.close()
  }
}

const byHistory = async ({ results, quick }, round, site) => {
  const tabs = await openTabs(site, 1)
  const [first] = tabs.pages
  const name = `history-${round}`
  await first.evaluate((options) => tab.start(options), optionsOf(name))
  let done = 0
  for (const goal of quick ? [1_000, 10_000] : [1_000, 10_000, 100_000]) {
    await first.evaluate(`tab.rate('perform', ${goal - done}, 1000)`)
    done = goal
    const add = (what, unit, samples) =>
      results.add(`small state, ${what}`, `after ${goal.toLocaleString('en')} actions`, unit, samples, 'after 1,000 actions')
    const times = []
    for (let i = 0; i < 5; i++) times.push(await join(site, tabs, name, goal))
    add('join', 'ms', times)
    const { memory, stored } = await first.evaluate('tab.space()')
    add('core memory', 'KB', memory / 1000)
    add('stored', 'KB', stored / 1000)
  }
  await tabs.close()
}

export default async (bench) => {
  const site = await openSite()
  for (const round of bench.rounds(5)) {
    await bySize(bench, round, site)
    await byHistory(bench, round, site)
  }
  await site.close()
}
