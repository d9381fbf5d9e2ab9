// When the leadership moves between tabs, and when it stays.
/* global make, node, runs, finish, stopEffects */
import assert from 'node:assert/strict'
import { after, before, it } from 'node:test'
import { setTimeout as sleep } from 'node:timers/promises'
import { packageDir } from '../node/support.mjs'
import { counterApp, importApp, serve } from './static.mjs'
import { eventually, launch, openContext, openPage } from './support.mjs'

let browser
before(async () => (browser = await launch()))
after(() => browser.close())

/** Opens tabs of a counter until all are voters. The first one leads. */
const openTabs = async (t, count, options = {}) => {
  const origin = await serve(t, packageDir, {
    '/app.js': counterApp(),
    '/block': async (response, { url }) => {
      response.setHeader('cache-control', 'no-store')
      return sleep(Number(url.split('?')[1]), '')
    },
  })
  const [context, pages] = [await openContext(t, browser), []]
  while (pages.length < count) {
    const page = await openPage(context, origin)
    await importApp(page)
    await page.evaluate((options) => (globalThis.node = make(options)).ready, options)
    pages.push(page)
  }
  const isFormed = `node.status().members.length === ${count} && !node.status().learners.length`
  for (const page of pages) await eventually(page, isFormed)
  return pages
}

const inAll = (pages, ...call) => Promise.all(pages.map((page) => page.evaluate(...call)))

/** Runs in the page. A synchronous request blocks it like a long task, but takes no CPU time. */
const startLongTasks = ([shortest, longest]) => {
  const block = () => {
    const request = new XMLHttpRequest()
    request.open('GET', `/block?${shortest + Math.random() * (longest - shortest)}`, false)
    request.send()
    setTimeout(block, Math.random() * 200)
  }
  setTimeout(block)
}

const setHidden = (page, isHidden) =>
  page.evaluate((value) => {
    Object.defineProperty(document, 'hidden', { value, configurable: true })
    document.dispatchEvent(new Event('visibilitychange'))
  }, isHidden)

it('slow tabs keep their leader', async (t) => {
  const pages = await openTabs(t, 3)
  const add = async (count) => {
    while (count-- > 0) await node.perform('add', [1])
    return node.status().term
  }
  await inAll(pages, startLongTasks, [400, 1200])
  // From here on, each tab has seen a long task of its own.
  await inAll(pages, add, 1)
  const terms = await inAll(pages, add, 1)
  assert.deepEqual(await inAll(pages, add, 5), terms)
  assert.deepEqual(await inAll(pages, () => node.read().then(() => node.getState())), [21, 21, 21])
})

it('a slow tab takes over the node of a frozen one', async (t) => {
  const [frozen, slow] = await openTabs(t, 2)
  await frozen.evaluate(() => node.simulate({ paused: true }))
  await slow.evaluate(startLongTasks, [1600, 1700])
  await slow.evaluate(() => node.perform('add', [1]))
  assert.equal(await slow.evaluate(() => node.getState()), 1)
})

/** Runs in the page. The sums 1 and 2 are jobs, and a finished job adds its id. */
const startEffects = async () => {
  const { runEffects } = await import('/effects.js')
  globalThis.runs = []
  globalThis.stopEffects = runEffects(node, {
    outbox: (sum) => (sum === 1 || sum === 2 ? [{ id: sum }] : []),
    run: ({ id }, signal) => {
      runs.push({ id, signal })
      return new Promise((resolve) => (globalThis.finish = resolve))
    },
    done: 'add',
  })
}
const runsIn = (pages) => inAll(pages, () => runs.map(({ id, signal }) => [id, signal.aborted]))
// A busy machine must not cause a real election.
const PATIENT = { electionTimeout: { min: 20_000, max: 30_000 } }

it('a tab finishes its effects before the leadership moves to the visible tab', async (t) => {
  const [first, second] = await openTabs(t, 2, PATIENT)
  await inAll([first, second], startEffects)
  await first.evaluate(() => node.perform('add', [1]))
  await eventually(first, () => runs.length === 1)
  await setHidden(first, true)
  await eventually(second, () => node.status().hidden.length === 1)
  // A transfer would have been asked for before this message, and would be over after the next.
  await second.evaluate(() => node.read().then(() => node.read()))
  assert.equal(await first.evaluate(() => node.status().role), 'leader')

  await first.evaluate(() => finish())
  await eventually(first, () => runs.length === 2)
  await first.evaluate(() => finish())
  await eventually(second, () => node.status().role === 'leader')
  await second.evaluate(() => node.read())
  assert.deepEqual(await runsIn([first, second]), [
    [
      [1, false],
      [2, false],
    ],
    [],
  ])
})

it('the next leader does not repeat an effect whose result it has yet to apply', async (t) => {
  const SWITCHES = 40
  let [shown, hidden] = await openTabs(t, 2, PATIENT)
  await inAll([shown, hidden], startEffects)
  await setHidden(hidden, true)
  for (let round = 0; round < SWITCHES; round++) {
    const before = await shown.evaluate(() => runs.length)
    await shown.evaluate(() => node.perform('add', [2 - node.getState()]))
    await eventually(shown, (before) => runs.length > before, before)
    await setHidden(shown, true)
    await setHidden(hidden, false)
    await shown.evaluate(() => finish())
    ;[shown, hidden] = [hidden, shown]
    await eventually(shown, () => node.status().role === 'leader' && node.getState() === 4)
  }
  assert.equal((await runsIn([shown, hidden])).flat().length, SWITCHES)
})

it('an effect that is stopped and never ends does not keep the leadership', async (t) => {
  const [first, second] = await openTabs(t, 2, PATIENT)
  await first.evaluate(startEffects)
  await first.evaluate(() => node.perform('add', [1]))
  await eventually(first, () => runs.length === 1)
  await setHidden(first, true)
  await first.evaluate(() => stopEffects())
  await eventually(second, () => node.status().role === 'leader')
})

it('an effect that is due during a handover starts only in the next leader', async (t) => {
  const [first, second] = await openTabs(t, 2, PATIENT)
  await first.evaluate(() => node.perform('add', [1]))
  await second.evaluate(() => node.read().then(() => node.simulate({ paused: true })))
  await setHidden(first, true)
  await inAll([first, second], startEffects)
  await second.evaluate(() => node.simulate({ paused: false }))
  await eventually(second, () => runs.length === 1)
  assert.deepEqual(await runsIn([first, second]), [[], [[1, false]]])
})
