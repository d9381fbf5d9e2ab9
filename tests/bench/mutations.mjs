// What a handler costs that mutates a large list in Vue or Svelte.
import { launch, openPage } from '../browser/support.mjs'
import { BUILDS } from './builds.mjs'
import { servePage } from './page-server.mjs'
import { inTurn } from './table.mjs'

export const compares =
  'A production build of a list that renders every todo, in one Chromium tab with IndexedDB. One handler toggles every todo, or removes five ' +
  'with `splice`, and then reads the document. The time until the paint includes rendering, and comparing and applying the change. The ' +
  'baseline is the framework’s own state. Each page runs the handler five times, and the first two are not counted.'

const NATIVE = 'Native state'
const [TURNS, WARM_UP] = [5, 2]
const WHAT = { tick: 'toggle all of', splice: 'five splices in' }
const SCENARIOS = [
  ...['Vue', 'Svelte'].flatMap((app) => [
    { app, handler: 'tick', length: 10_000 },
    { app, handler: 'splice', length: 10_000 },
  ]),
  { app: 'Pinia', handler: 'tick', length: 10_000 },
]

export default async ({ results, rounds }) => {
  const serve = ({ folder }) => servePage("export * from './mutations/mutations.js'", folder)
  const [browser, ...servers] = await Promise.all([launch(), ...BUILDS.map(serve)])
  const subjects = [
    { who: NATIVE, server: servers[0] },
    ...BUILDS.map(({ name }, i) => ({ who: name, server: servers[i], isShared: true })),
  ]
  for (const round of rounds(3))
    for (const scenario of SCENARIOS)
      for (const { who, server, isShared } of inTurn(subjects, round)) {
        const context = await browser.newContext()
        const page = await openPage(context, server.origin)
        const run = async (setup) => (await import('/app.js')).measure(setup)
        const all = await page.evaluate(run, { ...scenario, isShared, turns: TURNS })
        const { app, handler, length } = scenario
        const what = `${app}, ${WHAT[handler]} ${length.toLocaleString('en')}`
        for (const [key, until] of Object.entries({ returned: 'handler', painted: 'paint' })) {
          const times = all.slice(WARM_UP).map((time) => time[key])
          results.add(`${what}: ${until}`, who, 'ms', times, NATIVE)
        }
        await context.close()
      }
  await browser.close()
  for (const server of servers) server.close()
}
