// Large states in real tabs: a perform beside its reducer, the longest task, and a new tab after
// heavy work.
import { BUILDS } from './builds.mjs'
import { openProfile, waitFor } from './profile.mjs'
import { inTurn } from './table.mjs'

export const compares =
  'Three Chromium tabs with IndexedDB, whose state is a map of shapes. The reducer copies the map to move one. A single ' +
  'perform starts on the leader when all tabs are idle; its baseline is the reducer’s own time in it. Performs in a ' +
  'row keep all three tabs busy, so their floor is the reducer running in three tabs at ' +
  'once. A new tab is timed from `conflux(…)` until `read()` resolves, after each series of performs and at rest. The ' +
  'longest task (0 below 50 ms) is measured while a counter changes and the tabs check and store the state.'

const SIZES = [
  { size: '1 MB', shapes: 11_500, singles: 15, series: 60 },
  { size: '9 MB', shapes: 100_000, singles: 9, series: 8 },
]
const ALONE = 'the reducer'
const TOGETHER = 'the reducer in three tabs at once'

const all = (tabs, call) => Promise.all(tabs.map(call))

const measure = async (results, profile, build, { size, shapes, singles, series }, cluster) => {
  const add = (what, who, samples, reference) =>
    results.add(`${size}: ${what}`, who, 'ms', samples, reference)
  const isCurrent = build === BUILDS[0]
  const open = async () => {
    const tab = await profile.open('large')
    await tab.load(build.path)
    return tab
  }
  const tabs = [await open(), await open(), await open()]
  await profile.quiet()
  if (isCurrent)
    add(
      'performs in a row',
      TOGETHER,
      (await all(tabs, (tab) => tab.reducer(shapes, series))).flat(),
      TOGETHER,
    )

  for (const tab of tabs) await tab.join(cluster)
  const hasThreeVoters = ({ members, learners }) => members.length === 3 && learners.length === 0
  const settled = () =>
    waitFor(async () => (await all(tabs, (tab) => tab.status())).every(hasThreeVoters))
  const idle = () => all(tabs, (tab) => tab.read())
  /** A long task can cost the leader its role. */
  const leader = async () => {
    await idle()
    return (
      tabs[(await all(tabs, (tab) => tab.status())).findIndex(({ role }) => role === 'leader')] ??
      leader()
    )
  }
  await settled()
  const counter = await (await leader()).performs(30)
  if (isCurrent) add('a single perform', 'a counter’s perform', counter, ALONE)
  await tabs[0].perform({ fill: shapes })

  for (let i = 0; i < singles; i++) {
    const tab = await leader()
    await profile.quiet()
    const { performTime, reducerTime } = await tab.moveOne(i)
    if (isCurrent) add('a single perform', ALONE, reducerTime, ALONE)
    add('a single perform', build.name, performTime, ALONE)
  }

  /** The tab's page is loaded first, so that the cluster has no time to rest. */
  const joinAfter = async (when, work) => {
    const tab = await open()
    await profile.quiet()
    await work()
    add(`a new tab, ${when}`, build.name, await tab.join(cluster), 'Conflux')
    await tab.close()
    await tab.page.close()
    await settled()
  }
  for (let i = 0; i < 3; i++) {
    await joinAfter('right after performs', async () =>
      add(
        'performs in a row',
        build.name,
        await (await leader()).performs(series + i, true),
        TOGETHER,
      ),
    )
  }

  // Every 1,024 entries the tabs check the state, and then store it.
  await profile.quiet()
  await all(tabs, (tab) => tab.longestTask())
  await (await leader()).performs(1_100)
  await profile.quiet()
  add('longest task', build.name, Math.max(...(await all(tabs, (tab) => tab.longestTask()))))
  for (let i = 0; i < 2; i++) await joinAfter('at rest', idle)
  await profile.closeTabs()
}

export default async ({ results, rounds, quick }) => {
  const profile = await openProfile()
  let runs = 0
  for (const round of rounds(quick ? 1 : 3)) {
    for (const size of SIZES)
      for (const build of inTurn(BUILDS, round))
        await measure(results, profile, build, size, `large-${runs++}`)
  }
  await profile.close()
}
