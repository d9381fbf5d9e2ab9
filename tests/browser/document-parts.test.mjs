// A document downloads the code for tabs and for `load` only if it needs that.
import assert from 'node:assert/strict'
import { after, it } from 'node:test'
import { startSite } from './gated-site.mjs'
import { eventually, launch } from './support.mjs'

const browser = await launch()
after(() => browser.close())

const BETWEEN_TABS = {
  before: `reportError = ({ code }) => logged.push(code)
    openBoard = () => (window.board = createShared({ name: 'local', initial: {} }))`,
}

const partsOf = (site) => site.requests.flatMap((url) => /shared(tabs|load)/.exec(url)?.[1] ?? [])

it('a room needs neither, also if the app has nothing left to load', async (t) => {
  const site = await startSite(t, browser)
  const page = await site.visit()
  assert.equal(await page.evaluate('board.load({})'), true)
  await page.evaluate("board.settled(board.set('note', 'saved'))")
  assert.deepEqual(partsOf(site), [])
  assert.equal(await page.evaluate("board.load({ theme: 'dark' })"), true)
  assert.equal((await site.server.read('board')).state.theme, 'dark')
  assert.deepEqual(partsOf(site), ['load'])
})

it('a later visit offers what `load` has left, although the app no longer calls it', async (t) => {
  const site = await startSite(t, browser)
  const options = '{ onUnshared: (it) => (window.offered = it) }'
  const first = await site.visit(options)
  assert.equal(await first.evaluate("board.load({ cards: [{ id: 'mine' }] })"), false)
  await first.close()
  const second = await site.visit(options)
  await eventually(second, 'window.offered')
  assert.equal(await second.evaluate('board.load({})'), false)
  await second.evaluate('offered.add()')
  assert.equal((await site.server.read('board')).state.cards.at(-1).id, 'mine')
})

it('`load` rejects if its code is missing, and the document goes on', async (t) => {
  const site = await startSite(t, browser)
  await site.context.route('**/sharedload.js', (route) => route.abort())
  const page = await site.visit()
  const loading = page.evaluate("board.load({ theme: 'dark' }).catch(({ code }) => code)")
  assert.equal(await loading, 'CANNOT_LOAD')
  await page.evaluate("board.settled(board.set('note', 'saved'))")
  assert.equal((await site.server.read('board')).state.note, 'saved')
})

it('`load` outlasts a page that stands still during its download', async (t) => {
  const site = await startSite(t, browser)
  const page = await site.visit()
  await page.evaluate('board.ready()')
  const requested = new Promise((resolve) => site.context.route('**/sharedload.js', resolve))
  const loading = page.evaluate("board.load({ theme: 'dark' }).catch(({ code }) => code)")
  const route = await requested
  await page.evaluate(() => {
    for (const end = performance.now() + 10_500; performance.now() < end;);
    return new Promise((resolve) => setTimeout(resolve))
  })
  await route.continue()
  assert.equal(await loading, true)
})

it('tabs request their code together with the engine', async (t) => {
  const site = await startSite(t, browser)
  const loadEngine = site.hold('script')
  const page = await site.visit('{}', BETWEEN_TABS)
  await eventually(page, () =>
    performance.getEntriesByType('resource').some(({ name }) => name.includes('sharedtabs')),
  )
  loadEngine()
  await page.evaluate('board.ready()')
  assert.deepEqual(partsOf(site), ['tabs'])
})

it('tabs report that their code is missing', async (t) => {
  const site = await startSite(t, browser)
  await site.context.route('**/sharedtabs.js', (route) => route.abort())
  const page = await site.visit('{}', BETWEEN_TABS)
  await eventually(page, "board.status().error?.code === 'CANNOT_LOAD'")
  assert.deepEqual(await page.evaluate('logged'), ['CANNOT_LOAD'])
})
