// The recipe of docs/effects.md in which one tab keeps a WebSocket, in tabs that hide each other.
import assert from 'node:assert/strict'
import { once } from 'node:events'
import { after, it } from 'node:test'
import { WebSocketServer } from 'ws'
import { snippets } from '../node/support.mjs'
import { eventually, launchHiding, leftOut, openPage, silence, startSite } from './support.mjs'

const { code } = (await snippets('docs/effects.md')).find(
  ({ name }) => name === 'One connection for all tabs',
)
const [site, browser] = [await startSite(), await launchHiding()]
after(async () => {
  await browser.close()
  await site.stop()
})

const BOARDS = {
  'a document': `const { createShared } = await import('/conflux-wasm/shared.js')
    window.board = createShared({
      name,
      initial: { prices: [] },
      methods: { receive(price) { return { prices: [...this.getState().prices, price] } } },
    })
    window.node = await board.loaded()`,
  'a reducer': `const { default: conflux } = await import('/conflux-wasm/browser.js')
    window.board = window.node = conflux({
      cluster: name,
      channel: { name: 'broadcast' },
      methods: { receive: (price) => price },
      reduce: (state = { prices: [] }, price) => (price ? { prices: [...state.prices, price] } : state),
    })`,
}

/** Starts a feed. `sockets` has every connection that it has accepted, with its tab. */
const startFeed = async (t, board = BOARDS['a reducer']) => {
  const server = new WebSocketServer({ host: '127.0.0.1', port: 0 })
  await once(server, 'listening')
  const [tabs, sockets, prices, { port }] = [[], [], [], server.address()]
  server.on('connection', (socket, { url }) =>
    sockets.push(Object.assign(socket, { tab: tabs[url.slice(1)] })),
  )
  t.after(async () => {
    for (const tab of tabs) await tab.close()
    server.close()
  })
  return {
    sockets,
    async open() {
      const tab = await openPage(browser.context, `${site.origin}/blank.html`)
      const recipe = code
        .replace(/^import .*/m, '')
        .replace('wss://example.org/prices', `ws://127.0.0.1:${port}/${tabs.push(tab) - 1}`)
      const connected = sockets.length === 0 && once(server, 'connection')
      await tab.evaluate(`(async () => {
        const name = 'prices-${port}'
        ${board}
        await (window.tab = node).ready
        ${recipe}
      })()`)
      await connected
      return tab
    },
    /** Returns the tab that connects after `step` has ended the connection. */
    async connectsAfter(step) {
      await Promise.all([once(sockets.at(-1), 'close'), once(server, 'connection'), step()])
      return sockets.at(-1).tab
    },
    /** Checks that there is one connection, and that these tabs get each of its messages once. */
    async reaches(...pages) {
      assert.equal(server.clients.size, 1)
      prices.push(prices.length + 1)
      sockets.at(-1).send(`${prices.length}`)
      for (const page of pages) {
        await eventually(page, `board.getState().prices.includes(${prices.length})`)
        assert.deepEqual(await page.evaluate('board.getState().prices'), prices)
      }
    },
  }
}

const TIMEOUT = { timeout: 60_000 }

for (const [name, board] of Object.entries(BOARDS))
  it(`${name}: the connection stays in its tab until that closes`, TIMEOUT, async (t) => {
    const feed = await startFeed(t, board)
    const [a, b, c] = [await feed.open(), await feed.open(), await feed.open()]
    for (const tab of [a, b, c]) {
      await tab.bringToFront()
      await eventually(tab, "node.status().role === 'leader'")
      await feed.reaches(a, b, c)
    }
    assert.ok((await a.evaluate('document.hidden')) && feed.sockets[0].tab === a)
    assert.equal(feed.sockets.length, 1)

    await feed.connectsAfter(() => a.close())
    await feed.reaches(b, c)
    assert.equal(feed.sockets.length, 2)
  })

it('one tab connects again if the server ends the connection', TIMEOUT, async (t) => {
  const feed = await startFeed(t)
  const [a, b] = [await feed.open(), await feed.open()]
  await feed.connectsAfter(() => feed.sockets[0].terminate())
  await feed.reaches(a, b)
})

const IN_CHROMIUM = { ...TIMEOUT, ...leftOut({ others: 'only Chromium freezes a page on demand' }) }

it('frozen tabs are passed over, and take part again when they resume', IN_CHROMIUM, async (t) => {
  const feed = await startFeed(t)
  const [holder, next, last] = [await feed.open(), await feed.open(), await feed.open()]
  const setState = async (tab, state) =>
    (await browser.context.newCDPSession(tab)).send('Page.setWebLifecycleState', { state })
  for (const tab of [holder, next]) await eventually(tab, 'document.hidden')
  // A tab that freezes during a transaction blocks the storage (docs/internals/tabs.md).
  await silence([holder, next, last])
  await next.evaluate("document.addEventListener('freeze', () => console.log('frozen'))")
  const isFrozen = next.waitForEvent('console', (message) => message.text() === 'frozen')
  await Promise.all([isFrozen, setState(next, 'frozen')])
  assert.equal(await feed.connectsAfter(() => setState(holder, 'frozen')), last)
  await feed.reaches(last)

  await setState(holder, 'active')
  await feed.reaches(holder, last)
  // Closing the visible tab shows another one, which resumes it.
  await next.close()
  assert.equal(await feed.connectsAfter(() => last.close()), holder)
  await feed.reaches(holder)
})

it('a page in the back/forward cache gives way, and later takes over', IN_CHROMIUM, async (t) => {
  const feed = await startFeed(t)
  const [leaver, other] = [await feed.open(), await feed.open()]
  await feed.reaches(leaver, other)
  // Chromium evicts a cached page whose last write is under way when another tab needs the storage.
  await silence([leaver, other])
  await leaver.evaluate("addEventListener('pageshow', (it) => (window.persisted = it.persisted))")
  assert.equal(await feed.connectsAfter(() => leaver.goto(`${site.origin}/blank.html?away`)), other)
  await feed.reaches(other)

  await leaver.goBack({ waitUntil: 'commit' })
  const why = 'performance.getEntriesByType("navigation")[0].notRestoredReasons'
  await eventually(leaver, `window.persisted ?? Boolean(${why})`)
  assert.ok(
    await leaver.evaluate('window.persisted'),
    await leaver.evaluate(`JSON.stringify(${why})`),
  )
  await feed.reaches(leaver, other)
  assert.equal(await feed.connectsAfter(() => other.close()), leaver)
  await feed.reaches(leaver)
})
