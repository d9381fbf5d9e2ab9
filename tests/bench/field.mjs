// The part of the contest `editor` that types in a <textarea>.
import { openPage } from '../browser/support.mjs'
import { BUILDS } from './builds.mjs'
import { inTurn } from './table.mjs'

const KEYS = 'some more words '.repeat(2)
const [SHORT, LONG] = [1000, 100_000]
const TYPISTS = [
  { name: 'a bound field', binding: 'bound' },
  { name: 'a bound field, not Latin-1', binding: 'bound', isWide: true },
  { name: 'an ordinary field', binding: 'ordinary' },
]

let rooms = 0

const openUser = async ({ browser, origin }, setup) => {
  const context = await browser.newContext()
  const page = await openPage(context, `${origin}/app.html`)
  const call = (name, arg) =>
    page.evaluate(async ([name, arg]) => (await import('/field.js'))[name](arg), [name, arg])
  await call('join', setup)
  return { context, page, call }
}

const openField = async (site, setup) => {
  const room = `field-${++rooms}`
  const judge = await openUser(site, { ...setup, room })
  const { context, page, call } = await openUser(site, { ...setup, room })
  const session = await context.newCDPSession(page)
  await session.send('Performance.enable', { timeDomain: 'threadTicks' })
  const metrics = async () => {
    const { metrics } = await session.send('Performance.getMetrics')
    const all = Object.fromEntries(metrics.map(({ name, value }) => [name, value]))
    return { ms: 1000 * all.ScriptDuration, layouts: all.LayoutCount }
  }
  /** Returns a metric for each key. */
  const measure = async (metric, type) => {
    const samples = []
    for (const key of KEYS) {
      const before = await metrics()
      await type(key)
      samples.push((await metrics())[metric] - before[metric])
    }
    return samples
  }
  await call('show', setup)
  await Promise.all([judge.call('catchUp'), call('catchUp')])
  return {
    own: () => measure('ms', (key) => page.keyboard.press(key).then(() => call('settle'))),
    remote: () =>
      measure('layouts', (key) => judge.call('typeAbove', key).then(() => call('catchUp'))),
    close: () => Promise.all([context.close(), judge.context.close()]),
  }
}

const mean = (values) => values.reduce((sum, value) => sum + value) / values.length

export const measureFields = async (results, site, url) => {
  for (const { name: who, path } of inTurn(BUILDS, results.round)) {
    for (const { name, ...setup } of TYPISTS) {
      const times = []
      for (const length of [SHORT, LONG]) {
        const field = await openField(site, { ...setup, url, path, length })
        // The first keys warm up the JavaScript engine.
        await field.own()
        times.push(mean(await field.own()))
        results.add(
          `own key in ${name}, text of ${length.toLocaleString('en')}`,
          who,
          'ms',
          times.at(-1),
        )
        await field.close()
      }
      results.add(`own key in ${name}, text of 100,000 vs. 1,000`, who, '×', times[1] / times[0])
    }
    const field = await openField(site, { url, path, binding: 'bound', length: 30_000 })
    results.add('remote key in a scrolled field', who, 'layouts', await field.remote())
    await field.close()
  }
}
