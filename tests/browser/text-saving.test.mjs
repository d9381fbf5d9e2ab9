// Typing in a document that cannot be sent yet: while the page loads, offline, and across a release.
// This runs in all three engines.
import assert from 'node:assert/strict'
import { once } from 'node:events'
import path from 'node:path'
import { after, it } from 'node:test'
import express from 'express'
import { createElement } from 'react'
import { renderToString } from 'react-dom/server'
import WebSocket from 'ws'
import { imported as conflux, packageDir } from '../node/support.mjs'
import { click, valueOf } from '../packaging/pages.mjs'
import { appServer, entry, siteOf } from '../relay/app-server.mjs'
import { folderWith } from '../relay/support.mjs'
import { bundlePage } from './bundle-page.mjs'
import { hasCachedCopy } from './cached-copy.mjs'
import { startConnection } from './connection.mjs'
import { closePage, eventually, launch, openContext, openPage, unlocked } from './support.mjs'

const { createShared } = await entry('sharednode.js')
const browser = await launch()
after(() => browser.close())

const TEXT = { kind: 'text' }
const PLAIN = { initial: { title: '', note: '', filler: '' } }
const MERGED = { ...PLAIN, version: 2, merge: { title: TEXT, note: TEXT } }
const STORED = { title: 'the harbour wall', note: 'A long note. '.repeat(400) }

const contents = `import { createRoot, hydrateRoot } from 'react-dom/client'
  import { useShared, withFirstView } from 'conflux-wasm/react'
  import { textRef } from 'conflux-wasm/text'
  import { createShared } from '/conflux-wasm/shared.js'
  globalThis.told = []
  const onRejected = ({ code }, { estimated }) => told.push([code, estimated])
  globalThis.board = createShared({ room: 'board', offline: true, onRejected, ...options })
  const Bound = () => {
    const view = first ? withFirstView(board, first) : board
    return <input ref={textRef(view, 'title')} defaultValue={first?.state.title} />
  }
  const Controlled = () => {
    const [title, setTitle] = useShared(board, 'title')
    return <input value={title} onChange={(event) => setTitle(event.target.value)} />
  }
  const app = <p ref={() => void (globalThis.isMounted = true)}>{options.merge ? <Bound /> : <Controlled />}</p>
  if (first) hydrateRoot(root, app)
  else createRoot(root).render(app)`
const script = await bundlePage(undefined, {
  entryPoints: undefined,
  stdin: { contents, loader: 'jsx', resolveDir: import.meta.dirname },
  jsx: 'automatic',
})

const htmlOf = (options, first) => {
  const field = first && createElement('input', { defaultValue: first.state.title })
  return `<!doctype html><div id="root">${renderToString(field && createElement('p', null, field))}</div>
    <script>
      var [options, first] = ${JSON.stringify([options, first])}
      // A request that the test holds back must not delay the load event.
      onload = () => setTimeout(() => import('/page.js'))
    </script>`
}

/** Serves the page and its room. `release(options)` restarts the server with another version. */
const startApp = async (t, firstOptions = MERGED) => {
  const context = await openContext(t, browser)
  const data = path.join(folderWith(), 'data')
  let [server, options, gate, scriptGate] = []
  const web = express()
    .get('/conflux-wasm/sharedengine.js', async (_, __, next) => next(await gate))
    .use('/conflux-wasm', express.static(packageDir))
    .get('/page.js', async (_, __, next) => next(await scriptGate))
    .get('/page.js', (_, response) => response.type('js').send(script))
    .get('/blank', (_, response) => response.send('<!doctype html>'))
    .get('/rendered', async (_, response) =>
      response.send(htmlOf(options, await server.read('board'))),
    )
    .get('/', (_, response) => response.send(htmlOf(options)))
    .listen(0, '127.0.0.1')
  await once(web, 'listening')
  t.after(() => web.close().closeAllConnections())
  const release = async (shared) => {
    await server?.close()
    options = shared
    const authorize = () => ({ sub: 'guest', role: 'write' })
    const rules = { methods: undefined, reduce: undefined, shared, seed: () => STORED }
    server = await appServer(t, { ...rules, authorize, data })
    server.attach(web)
  }
  await release(firstOptions)
  const connection = await startConnection(t, siteOf(web))
  return {
    connection,
    release,
    read: async () => (await server.read('board')).state,
    open: (route = '') => openPage(context, `${connection.origin}/${route}`),
    /** Returns a function that lets the engine load. */
    holdEngine() {
      let resume
      gate = new Promise((resolve) => (resume = resolve))
      return resume
    },
    /** Returns a function that lets the page's script load. */
    holdScript() {
      const { promise, resolve } = Promise.withResolvers()
      scriptGate = promise
      return resolve
    },
    async asOtherUser(edit) {
      const channel = { url: `${siteOf(web)}/conflux`, WebSocket }
      const board = createShared({ conflux, room: 'board', channel, ...options })
      try {
        await board.ready()
        const result = await edit(board)
        await board.settled()
        return result
      } finally {
        await board.close()
      }
    },
  }
}

const typeAt = async (page, offset, text) => {
  await eventually(page, 'globalThis.isMounted')
  await click(page, 'input')
  await page.keyboard.press('Home')
  for (let i = 0; i < offset; i++) await page.keyboard.press('ArrowRight')
  await page.keyboard.type(text)
}

const isSaved = async (app, page, title) => {
  await eventually(page, 'globalThis.board?.status().connected')
  await page.evaluate('board.ready().then(() => board.settled()).then(() => board.node.read())')
  assert.deepEqual([await valueOf(page, 'input'), (await app.read()).title], [title, title])
}

const typeOffline = async (app) => {
  const page = await app.open()
  await isSaved(app, page, STORED.title)
  await hasCachedCopy(page)
  app.connection.set('down')
  await eventually(page, '!board.status().connected')
  await typeAt(page, 4, 'old ')
  return page
}

const leave = async (app, page) => {
  const blank = await app.open('blank')
  await closePage(page)
  await unlocked(blank)
}

const prepend = async (board, count) => {
  for (let i = 0; i < count; i++) {
    board.set('title', (title) => `>${title}`)
    await board.settled()
  }
}

for (const [name, route, offset, edits, title] of [
  ['an empty field', '', 0, 0, 'old grey the harbour wall'],
  ['a server-rendered field', 'rendered', 4, 0, 'the old grey harbour wall'],
  ['a server-rendered field that is out of date', 'rendered', 4, 3, '>>>the old grey harbour wall'],
])
  it(`typing in ${name} goes on while the engine loads`, async (t) => {
    const app = await startApp(t)
    const resume = app.holdEngine()
    const page = await app.open(route)
    await typeAt(page, offset, 'old ')
    assert.ok(await page.evaluate('!board.node'))
    await app.asOtherUser((board) => prepend(board, edits))
    app.connection.set('down')
    resume()
    await page.evaluate('board.loaded().then(() => {})')
    await page.keyboard.type('gr')
    app.connection.set('up')
    await isSaved(app, page, title.replace('ey ', ''))
    await page.keyboard.type('ey ')
    await isSaved(app, page, title)
    // The seeded title has never been empty, so typing in an empty field has no exact place.
    const codes = await page.evaluate('[...new Set(told.map(([code]) => code))]')
    assert.deepEqual(codes, route ? [] : ['TEXT_CONFLICT'])
  })

it('typing in a server-rendered field before hydration is saved, and can be undone', async (t) => {
  const app = await startApp(t)
  const resume = app.holdScript()
  const page = await app.open('rendered')
  await click(page, 'input')
  for (const key of ['Home', ...Array(4).fill('ArrowRight')]) await page.keyboard.press(key)
  await page.keyboard.type('old ')
  assert.ok(await page.evaluate('!globalThis.board'))
  await app.asOtherUser((board) => prepend(board, 3))
  resume()
  await isSaved(app, page, '>>>the old harbour wall')
  await page.keyboard.type('grey ')
  await isSaved(app, page, '>>>the old grey harbour wall')
  // Each pause in the typing starts another step.
  while (await page.evaluate('board.status().canUndo'))
    await page.evaluate('board.undo().then(() => {})')
  await isSaved(app, page, '>>>the harbour wall')
  assert.deepEqual(await page.evaluate('told'), [])
})

/** Fills the log until the room saves a snapshot, which a newcomer then gets. */
const forceSnapshot = async (app) => {
  const statusOfNewcomer = () => app.asOtherUser((board) => board.node.status())
  const { lastApplied } = await statusOfNewcomer()
  while ((await statusOfNewcomer()).snapshotIndex <= lastApplied)
    await app.asOtherUser(async (board) => {
      for (const letter of 'abcdefgh') {
        board.set('filler', letter.repeat(100_000))
        await board.settled()
      }
    })
}

for (const action of ['reload', 'closed page'])
  for (const [edits, hasSnapshot] of [
    [5, true],
    [210, false],
    [210, true],
  ])
    it(`offline typing merges after a ${action} and ${edits} edits${hasSnapshot ? ' in a snapshot' : ''}`, async (t) => {
      const app = await startApp(t)
      let page = await typeOffline(app)
      if (action === 'reload') {
        await page.reload()
        await eventually(page, "document.querySelector('input')?.value === 'the old harbour wall'")
        await typeAt(page, 8, 'grey ')
      } else await page.keyboard.type('grey ').then(() => leave(app, page))
      await app.asOtherUser((board) => prepend(board, edits))
      if (hasSnapshot) await forceSnapshot(app)
      app.connection.set('up')
      if (action !== 'reload') page = await app.open()
      await isSaved(app, page, `${'>'.repeat(edits)}the old grey harbour wall`)

      const told = await page.evaluate('told')
      if (edits < 200) return assert.deepEqual(told, [])
      // Each pause in the typing starts another change.
      for (const [code, [{ path }]] of told)
        assert.deepEqual([code, path], ['TEXT_CONFLICT', ['title']])
      assert.equal(told.map(([, [{ value }]]) => value).join(''), 'old grey ')
    })

it('unsent edits from before the rule apply without `migrate`', async (t) => {
  const app = await startApp(t, PLAIN)
  const old = await typeOffline(app)
  await old.evaluate("board.set('note', (note) => note + 'The end.')")
  await leave(app, old)
  await app.release(MERGED)
  app.connection.set('up')
  const page = await app.open()
  await isSaved(app, page, 'the old harbour wall')
  assert.equal((await app.read()).note, `${STORED.note}The end.`)
  await typeAt(page, 20, '!')
  await isSaved(app, page, 'the old harbour wall!')
  assert.deepEqual(await page.evaluate('told'), [])
})
