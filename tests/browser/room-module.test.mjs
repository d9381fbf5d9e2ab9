// A room's document runs on the WebAssembly module without Raft. Only an optimized build has that
// module: the others have the full one under its name.
import assert from 'node:assert/strict'
import { after, it } from 'node:test'
import { startSite } from './gated-site.mjs'
import { eventually, launch } from './support.mjs'

const browser = await launch()
after(() => browser.close())

const LOCAL = "createShared({ name: 'local', initial: { count: 0 } })"

const modulesOf = (site) => site.requests.flatMap((url) => /(\w+)\.wasm/.exec(url)?.[1] ?? [])

const savesInRoom = async (site, page, id) => {
  await page.evaluate(`board.ready().then(() => board.perform('add', ['${id}']))`)
  assert.equal((await site.server.read('board')).state.cards.at(-1).id, id)
}

const savesBetweenTabs = async (page) => {
  await page.evaluate("local.ready().then(() => local.settled(local.set('count', 1)))")
  assert.equal(await page.evaluate('local.getState().count'), 1)
}

it('is the only one that rooms download, and only once', async (t) => {
  const site = await startSite(t, browser)
  const page = await site.visit()
  await savesInRoom(site, page, 'c')
  await page.evaluate("createShared({ ...options, room: 'other' }).ready()")
  assert.deepEqual([modulesOf(site), await page.evaluate('logged')], [['conflux_room'], []])
})

it('keeps running beside a later document between tabs, and a later node of the room', async (t) => {
  const site = await startSite(t, browser)
  const page = await site.visit()
  await savesInRoom(site, page, 'c')
  await page.evaluate(`void (window.local = ${LOCAL})`)
  await savesBetweenTabs(page)
  await page.evaluate(async () => {
    const { conflux } = await import('/conflux-wasm/browser.js')
    window.other = window.createShared({
      ...window.options,
      channel: { url: './conflux' },
      conflux,
    })
  })
  await savesInRoom(site, page, 'd')
  await eventually(page, "other.node !== board.node && other.get().cards.at(-1)?.id === 'd'")
  assert.deepEqual(modulesOf(site), ['conflux_room', 'conflux_bg'])
  assert.deepEqual(await page.evaluate('logged'), [])
})

it('is not downloaded beside a document between tabs from the same task', async (t) => {
  const site = await startSite(t, browser)
  const before = `const open = openBoard; openBoard = (it) => { open(it); window.local = ${LOCAL} }`
  const page = await site.visit('{}', { before })
  await savesInRoom(site, page, 'c')
  await savesBetweenTabs(page)
  assert.deepEqual(modulesOf(site), ['conflux_bg'])
})

it('is not used for a fixed cluster that meets in a room', async (t) => {
  const site = await startSite(t, browser)
  const page = await site.visit("{ id: 'a', clusterSize: 1 }")
  await page.evaluate('board.loaded().then(() => {})')
  assert.deepEqual(modulesOf(site), ['conflux_bg'])
  assert.equal(await page.evaluate('board.node.status().clusterSize'), 1)
})

for (const [what, respond] of Object.entries({
  missing: (route) => route.fulfill({ status: 404 }),
  "the app's HTML": (route) => route.fulfill({ contentType: 'text/html', body: '<!doctype html>' }),
  unreachable: (route) => route.abort(),
}))
  it(`is replaced by the full one if it is ${what}, with the edits made meanwhile`, async (t) => {
    const site = await startSite(t, browser)
    await site.context.route('**/conflux_room.wasm', respond)
    const loadModule = site.hold('wasm')
    const page = await site.visit()
    await page.evaluate("board.set('early', 'edit')")
    loadModule()
    await savesInRoom(site, page, 'c')
    assert.equal((await site.server.read('board')).state.early, 'edit')
    assert.deepEqual(modulesOf(site), ['conflux_bg'])
  })
