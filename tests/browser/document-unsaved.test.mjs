// What an earlier page has written is handed back by the next page.
/* global board, told */
import assert from 'node:assert/strict'
import { after, it } from 'node:test'
import WebSocket from 'ws'
import { createShared } from '../node/documents.mjs'
import { imported as conflux, packageDir } from '../node/support.mjs'
import { appServer, siteOf } from '../relay/app-server.mjs'
import { hasCachedCopy } from './cached-copy.mjs'
import { startConnection } from './connection.mjs'
import { serve } from './static.mjs'
import { launch, openContext, openPage } from './support.mjs'

const browser = await launch()
after(() => browser.close())

const shared = { initial: { cards: [] }, merge: { 'cards.*.text': { kind: 'text' } } }

const setUp = async (t, validate) => {
  let url
  const html = () => `<!doctype html><script type="module">
    import { createShared } from '/shared.js'
    globalThis.told = []
    const onRejected = ({ code }, { dropped }) => told.push([code, dropped])
    const options = { room: 'board', channel: { url: '${url}' }, offline: true, onRejected }
    globalThis.board = createShared({ ...${JSON.stringify(shared)}, ...options })
  </script>`
  const origin = await serve(t, packageDir, { '/': html, '/blank.html': html })
  const server = await appServer(t, {
    methods: undefined,
    reduce: undefined,
    shared: { ...shared, validate },
    allowOrigins: [origin],
    authorize: () => ({ sub: 'ann', role: 'write' }),
  })
  const site = siteOf(await server.listen(0))
  const connection = await startConnection(t, site)
  url = `${connection.origin}/conflux`
  const channel = { url: `${site}/conflux`, WebSocket }
  const bob = createShared({ ...shared, conflux, room: 'board', channel })
  t.after(bob.close)
  await bob.ready()
  bob.set('cards', [{ id: 'a', text: 'Buy' }])
  await bob.settled()
  const page = await openPage(await openContext(t, browser), origin)
  await page.waitForFunction('globalThis.board?.get().cards.length > 0')
  await hasCachedCopy(page)
  return { page, bob, connection }
}

const edit = async (page, source) => {
  await page.evaluate(source)
  await page.evaluate("board.node[Symbol.for('conflux.context')].journals.stored()")
}
const TYPE = "board.set('cards', [{ id: 'a', text: 'Buy milk' }])"
const HANDED_BACK = [['SYNC_CONFLICT', [{ path: ['cards', 'a', 'text'], value: 'Buy milk' }]]]

const reload = async (page, connection) => {
  await page.reload()
  await page.waitForFunction('globalThis.board?.status().pending > 0')
  connection.set('up')
  await page.evaluate(() => board.node.reconnect())
  await page.evaluate(() => board.ready().then(board.settled))
  return page.evaluate(() => told)
}

it('typing in a deleted card is handed back once after a reload', async (t) => {
  const { page, bob, connection } = await setUp(t)
  connection.set('down')
  await edit(page, TYPE)
  bob.set('cards', [])
  await bob.settled()
  assert.deepEqual(await reload(page, connection), HANDED_BACK)
})

it('also if the change was committed before the reload, and arrives in a snapshot', async (t) => {
  let onJudged = () => {}
  const { page, bob, connection } = await setUp(t, () => {
    onJudged()
    return true
  })
  connection.set('down')
  // Only an edit that is made offline carries its whole text, and the page's copy may lose the card.
  await page.waitForFunction('!board.status().connected')
  await edit(page, TYPE)
  bob.set('cards', [])
  await bob.settled()
  const isJudged = new Promise((resolve) => (onJudged = () => resolve(connection.set('down'))))
  connection.set('up')
  await page.evaluate(() => board.node.reconnect())
  await isJudged
  onJudged = () => {}
  for (let i = 0; i < 6; i++) {
    bob.set('filler', `${i}`.repeat(500_000))
    await bob.settled()
  }
  assert.deepEqual(await page.evaluate(() => told), [])
  assert.deepEqual(await reload(page, connection), HANDED_BACK)
})

it("an offline deletion, its undo and a reload keep another user's work", async (t) => {
  const { page, bob, connection } = await setUp(t)
  connection.set('down')
  await edit(page, "board.set('cards', []), void board.undo()")
  const cards = [{ id: 'a', text: 'Buy eggs' }]
  bob.set('cards', cards)
  await bob.settled()
  assert.deepEqual(await reload(page, connection), [])
  assert.deepEqual(await page.evaluate(() => board.get().cards), cards)
})
