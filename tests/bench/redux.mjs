// What the Redux enhancer adds to a dispatch, and whether tabs agree afterwards.
import { openSite, openTabs } from './site.mjs'

export const compares =
  'A production build of one Redux Toolkit app in three Chromium tabs: plain, with redux-state-sync, and with the ' +
  'enhancer (IndexedDB). The shared action updates one of 10,000 entities; with `shared` the node reuses the store’s ' +
  'result, and with `sync` the enhancer compares the states after the dispatch has returned. ' +
  'Another action updates one of 10,000 rows without ids. For the last rows, the tabs concurrently append 1,000 items to one list.'

const PLAIN = 'Redux Toolkit'
const WAYS = [
  [PLAIN, 'plain'],
  ['redux-state-sync', 'sync'],
  ['conflux-wasm', 'conflux'],
  ['conflux-wasm, `sync`', 'changes'],
]

const call = (page, name, ...args) =>
  page.evaluate(async ([name, args]) => (await import('/redux.js'))[name](...args), [name, args])

export default async ({ results, rounds, quick }) => {
  const site = await openSite()
  for (const round of rounds()) {
    for (const [who, way] of round % 2 ? WAYS.toReversed() : WAYS) {
      const { pages, close } = await openTabs(site, 3)
      for (const page of pages) await call(page, 'start', way, `redux-${way}-${round}`)
      const times = await call(pages[0], 'shared', quick ? 10 : 30)
      results.add('a local dispatch', who, 'µs', await call(pages[0], 'local'), PLAIN)
      results.add(
        'a shared dispatch, 10,000 entities',
        who,
        'ms',
        times.map(({ returned }) => returned),
        PLAIN,
      )
      if (['conflux', 'changes'].includes(way))
        results.add(
          'a shared dispatch, until committed',
          who,
          'ms',
          times.map(({ committed }) => committed),
        )
      if (way !== 'plain') {
        const states = await Promise.all(pages.map((page, tab) => call(page, 'race', tab)))
        results.add(
          'different states in 3 tabs after 1,000 actions',
          who,
          'states',
          new Set(states).size,
        )
      }
      if (['plain', 'changes'].includes(way)) {
        const { times, bytes } = await call(pages[0], 'withoutIds', quick ? 10 : 30)
        const scenario = 'one of 10,000 rows without ids'
        const [returned, committed] = ['returned', 'committed'].map((key) =>
          times.map((time) => time[key]),
        )
        results.add(`${scenario}: dispatch`, who, 'ms', returned, PLAIN)
        if (bytes) results.add(`${scenario}: until committed`, who, 'ms', committed)
        if (bytes) results.add(`${scenario}: the action`, who, 'bytes', bytes)
      }
      await close()
    }
  }
  await site.close()
}
