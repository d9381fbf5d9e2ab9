// A page opens a few sockets at a time, and those that wait for their turn do not time out.
import assert from 'node:assert/strict'
import { once } from 'node:events'
import { after, it } from 'node:test'
import { startSite } from './gated-site.mjs'
import { eventually, launch } from './support.mjs'

const browser = await launch()
after(() => browser.close())

const DOCUMENTS = 50
const OPEN_ALL = `window.boards = Array.from({ length: ${DOCUMENTS} }, (_, i) =>
  i === 0 ? board : createShared({ ...options, room: 'board-' + i }))`

it('fifty documents make fifty sockets and token requests, a few handshakes at a time', async (t) => {
  const site = await startSite(t, browser)
  const before = `
    const all = []
    window.mostOpening = 0
    window.WebSocket = class extends WebSocket {
      constructor(url) {
        all.push(super(url))
        mostOpening = Math.max(mostOpening, all.filter((it) => it.readyState === 0).length)
      }
    }`
  const page = await site.visit('{}', { before })
  await page.evaluate(`${OPEN_ALL}; Promise.all(boards.map((it) => it.ready())).then(() => {})`)
  assert.deepEqual([site.sockets.length, site.authorized], [DOCUMENTS, DOCUMENTS])
  assert.ok((await page.evaluate('mostOpening')) <= 8)
  assert.deepEqual(await page.evaluate('logged'), [])
})

/** The page's sockets open only when the test says so, and the test moves its clock. */
const openWithFakeSockets = async (t) => {
  const site = await startSite(t, browser)
  await site.context.clock.install()
  const before = `
    window.sockets = []
    window.WebSocket = class {
      readyState = 0
      constructor() { sockets.push(this) }
      open() { this.readyState = 1; this.onopen() }
      send() { queueMicrotask(() => this.onmessage({ data: '{}' })) }
      close() { this.readyState = 3 }
    }`
  const page = await site.visit("{ channel: { token: 'fixed' } }", { before })
  await page.evaluate(`${OPEN_ALL}; Promise.all(boards.map((it) => it.loaded())).then(() => {})`)
  return { page, clock: site.context.clock }
}

it('on a slow link, the last of them waits for a minute without a retry or an error', async (t) => {
  const { page, clock } = await openWithFakeSockets(t)
  for (let i = 0; i < DOCUMENTS; i++) {
    await page.evaluate('sockets.find((it) => it.readyState === 0).open()')
    await clock.runFor(1200)
  }
  const result = '[sockets.length, sockets.every((it) => it.readyState === 1), logged]'
  assert.deepEqual(await page.evaluate(result), [DOCUMENTS, true, []])
})

it('if no socket opens, all of them time out and say so after ten seconds', async (t) => {
  const { page, clock } = await openWithFakeSockets(t)
  await clock.runFor(10_100)
  await eventually(page, 'boards.every((it) => /timed out/.test(it.node.status().reason))')
  await eventually(
    page,
    `logged.filter((it) => /cannot be reached/.test(it)).length >= ${DOCUMENTS}`,
  )
})

it('sends nothing on a socket that is closing, which Chromium would log', async (t) => {
  const site = await startSite(t, browser)
  const page = await site.visit()
  await page.evaluate('board.ready()')
  const logged = []
  page.on('console', (message) => logged.push(message.text()))
  // A close frame, from a proxy that keeps the TCP connection open.
  const [socket] = site.sockets
  socket.unpipe().write(Uint8Array.of(0x88, 2, 3, 0xe8))
  socket.write = () => true
  await once(socket.resume(), 'data')
  await page.evaluate("board.set('likes', 4), board.settled()")
  assert.deepEqual(logged, [])
})

it('a socket that fails without a `close` event makes way for the next', async (t) => {
  const { page } = await openWithFakeSockets(t)
  const FAIL = 'count = sockets.length; [...sockets].forEach((it) => it.onerror({}))'
  assert.equal(await page.evaluate(`${FAIL}; sockets.length - count`), 4)
})
