// The leader's tab is killed while another tab performs: how long nothing is committed.
import { crash } from '../browser/support.mjs'
import { openSite, openTab, openTabs, roles, settled } from './site.mjs'

export const compares =
  'The longest gap between commits after the leader’s tab is killed. Three Chromium tabs use IndexedDB, and one ' +
  'follower performs sequentially.'

const options = { cluster: 'killed', channel: { name: 'broadcast', channel: 'killed' } }

export default async ({ results, rounds, quick }) => {
  const site = await openSite()
  let { pages, context } = await openTabs(site, 3)
  for (const page of pages) await page.evaluate((options) => tab.start(options), options)
  let tabs = pages.length
  for (const _ of rounds(quick ? 5 : 60)) {
    await settled(pages, 3)
    const { leader, follower } = await roles(pages)
    await follower.evaluate('tab.perform()')
    await follower.waitForFunction('tab.commits.length > 50', null, { polling: 20 })
    const killed = Date.now()
    await crash(leader)
    // The tab may commit for a moment before it is really dead, so wait for some commits behind the kill.
    await follower.waitForFunction((time) => tab.commits.at(-1) > time + 100, killed, { polling: 20 })
    const commits = await follower.evaluate('tab.stop()')
    const gaps = commits.slice(1).map((time, i) => (time > killed ? time - commits[i] : 0))
    // All kills count as one round: each gives one value, and their quantiles are what is asked for.
    results.round = 0
    results.add('the leader’s tab is killed', 'another tab', 'ms without a commit', Math.max(...gaps))
    pages = pages.filter((page) => page !== leader)
    const page = await openTab(context, site.origin, tabs++)
    await page.evaluate((options) => tab.start(options), options)
    pages.push(page)
  }
  await site.close()
}
