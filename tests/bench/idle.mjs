// What an idle cluster of tabs sends.
import { openSite, openTabs, settled } from './site.mjs'

export const compares =
  'Total BroadcastChannel and MessagePort messages per second from three idle Chromium tabs.'

export default async ({ results, rounds, quick }) => {
  const site = await openSite()
  for (const round of rounds(quick ? 1 : 3)) {
    const channel = { name: 'broadcast', channel: `idle-${round}` }
    const kinds = {
      memory: (i) => ({ id: `tab-${i}`, clusterSize: 3, channel }),
      IndexedDB: () => ({ cluster: `idle-${round}`, channel }),
    }
    for (const [kind, options] of Object.entries(kinds)) {
      const { pages, close } = await openTabs(site, 3)
      await Promise.all(pages.map((page, i) => page.evaluate((options) => tab.start(options), options(i))))
      await settled(pages, 3)
      await pages[0].evaluate("tab.latencies('perform', 10, 0)")
      // The cluster gets quiet when all nodes have acknowledged what is committed, and the last performs' sessions have ended.
      await new Promise((resolve) => setTimeout(resolve, 5_000))
      const sent = async () => (await Promise.all(pages.map((page) => page.evaluate('tab.sent()')))).reduce((a, b) => a + b)
      const [before, begin] = [await sent(), performance.now()]
      await new Promise((resolve) => setTimeout(resolve, quick ? 2_000 : 5_000))
      results.add('3 idle tabs', kind, 'messages/s', ((await sent()) - before) / ((performance.now() - begin) / 1000))
      await close()
    }
  }
  await site.close()
}
