// Pages of an app with `createServer`: the recipes of the guides, and other ways to connect.
import assert from 'node:assert/strict'
import { once } from 'node:events'
import { copyFileSync, readFileSync, writeFileSync } from 'node:fs'
import http from 'node:http'
import path from 'node:path'
import { after, it } from 'node:test'
import { buildSync } from 'esbuild'
import express from 'express'
import { freePort, packageDir, useNodeEnv } from '../node/support.mjs'
import { appServer, block, project, siteOf } from '../relay/app-server.mjs'
import { load, recipeFiles } from '../relay/document-recipes.mjs'
import { eventually, relay, start } from '../relay/support.mjs'
import { pasteImage } from './paste.mjs'
import { serve } from './static.mjs'
import { launch, openContext, openPage } from './support.mjs'

const browser = await launch()
after(() => browser.close())

const HTML = '<!doctype html><body><main></main><script type="module" src="page.js"></script>'
/** A page's query string is its user. */
const PERMISSIONS =
  "export const authorize = ({ headers }) => ({ sub: new URL(headers.referer).search, role: 'write' })"

/** A project whose `page.jsx` is bundled into `dist`. The page keeps its last `alert` in `alerted`. */
const buildProject = (files) => {
  const cwd = project({ 'permissions.js': PERMISSIONS, 'dist/index.html': HTML, ...files })
  buildSync({
    absWorkingDir: cwd,
    entryPoints: ['page.jsx'],
    outdir: 'dist',
    nodePaths: [path.resolve('node_modules')],
    banner: { js: 'globalThis.alert = (text) => (globalThis.alerted = text);' },
    bundle: true,
    format: 'esm',
    jsx: 'automatic',
  })
  for (const name of ['conflux_bg.wasm', 'conflux_room.wasm', 'timer.js', 'ports.js'])
    copyFileSync(path.join(packageDir, name), path.join(cwd, 'dist', name))
  return cwd
}

/** Serves a project's page with a server. Returns a function that opens it on a user's own device. */
const serveProject = async (t, cwd, options) => {
  const server = await appServer(t, { methods: undefined, reduce: undefined, ...options })
  const httpServer = http.createServer(express().use(express.static(path.join(cwd, 'dist'))))
  server.attach(httpServer)
  await once(httpServer.listen(0, '127.0.0.1'), 'listening')
  t.after(() => httpServer.close().closeAllConnections())
  const open = async (user) => {
    const page = await openPage(await openContext(t, browser), `${siteOf(httpServer)}/?${user}`)
    await page.waitForFunction('globalThis.board?.status().hasState')
    return page
  }
  return Object.assign(open, { site: siteOf(httpServer) })
}

/** A `page.jsx` that renders its `App`, and makes `board` global. */
const reactPage = (code) => `${code}
  import { StrictMode } from 'react'
  import { createRoot } from 'react-dom/client'
  createRoot(document.querySelector('main')).render(<StrictMode><App /></StrictMode>)
  globalThis.board = board`

const shows = (page, text) =>
  eventually(
    async () => (await page.evaluate('document.body.textContent')).includes(text),
    () => text,
  )

/** Writes a word every 20 ms, and after the third waits until the file `go` has its question. */
const MODEL = `
  import { readFileSync } from 'node:fs'
  import { setTimeout as sleep } from 'node:timers/promises'
  export async function* generate(question, signal) {
    console.log('started', question)
    signal.addEventListener('abort', () => console.log('aborted', question))
    if (question === 'broken') throw new Error('the model is unavailable')
    for (let i = 1; i <= 6; i++) {
      do await sleep(20, null, { signal })
      while (i > 3 && !readFileSync('go', 'utf8').includes(question))
      yield i + '.'
    }
  }`

it('the chat of docs/effects.md streams, stops, gives up, and survives a killed server', async (t) => {
  const port = await freePort()
  const cwd = buildProject({
    ...(await recipeFiles('effects', ['chat'])),
    'start.js': `import { runEffects } from 'conflux-wasm/effects'
      import { createServer } from 'conflux-wasm/server'
      import express from 'express'
      import { board } from './chat.js'
      import { generate } from './model.js'
      import { authorize } from './permissions.js'
      const onOpen = ({ document }) => { ${await block('effects', 'generate(')} }
      const server = await createServer({ shared: board, authorize, onOpen, data: 'conflux-data' })
      server.attach(express().use(express.static('dist')).listen(${port}, '127.0.0.1', () => console.log('ready')))`,
    'page.jsx': reactPage(`import { useShared } from 'conflux-wasm/react'
      import { board } from './chat.js'
      const App = () => useShared(board, 'messages')[0].map((it) =>
        <p key={it.id}>{it.question} {it.answer} ({it.status})</p>)`),
    'model.js': MODEL,
    go: '',
  })
  const startServer = async () => {
    const server = start(t, process.execPath, ['start.js'], { cwd })
    await server.logged(/ready/)
    return server
  }
  let server = await startServer()
  const context = await openContext(t, browser)
  const open = async (user) => {
    const page = await openPage(context, `http://127.0.0.1:${port}/?${user}`)
    await page.waitForFunction('globalThis.board?.status().connected')
    return page
  }
  const [ann, bob] = [await open('ann'), await open('bob')]
  const ask = (question) =>
    ann.evaluate(`board.perform('ask', ['${question}']).then(() => board.get().messages.at(-1).id)`)

  const id = await ask('long')
  const errorOf = (page, method) =>
    page.evaluate(
      `board.perform('${method}', ['${id}']).then(() => '', (it) => it.code + it.message)`,
    )
  await shows(bob, 'long 1.2.3. (writing)')
  assert.match(await errorOf(bob, 'stop'), /Only its author/)
  assert.match(await errorOf(bob, 'finish'), /^FORBIDDEN/)
  assert.equal(await errorOf(ann, 'stop'), '')
  await Promise.all([shows(bob, 'long 1.2.3. (stopped)'), server.logged(/aborted long/)])

  await ask('broken')
  await shows(bob, 'broken  (failed)')
  assert.equal(server.log.match(/started broken/g).length, 3)
  assert.match(server.log, /conflux in "chat": the effect .* failed: the model is unavailable/)

  await ask('<b>summary')
  await shows(bob, '<b>summary 1.2.3. (writing)')
  await server.stop('SIGKILL')
  writeFileSync(path.join(cwd, 'go'), '<b>summary')
  server = await startServer()
  for (const page of [ann, bob]) await shows(page, '<b>summary 1.2.3.4.5.6. (done)')
  assert.deepEqual(server.log.match(/started .*/g), ['started <b>summary'])
  assert.equal(await bob.evaluate("document.querySelectorAll('p').length"), 3)
  assert.equal(readFileSync(path.join(cwd, 'conflux-data/.gitignore'), 'utf8'), '*\n')
})

it('the gallery of docs/files.md shows a pasted image and its upload, and drops a refused one', async (t) => {
  const files = await recipeFiles('files', ['photos', 'paste', 'photos-server'])
  const cwd = buildProject({
    ...files,
    'photos.js': files['photos.js'].replace('name:', 'room:'),
    'Photo.tsx': await block('files', '// Photo.tsx', 'tsx'),
    'Uploads.jsx': await block('files', 'const Uploads', 'jsx'),
    'page.jsx': reactPage(`import { useShared } from 'conflux-wasm/react'
      import { Photo } from './Photo.tsx'
      import { Uploads } from './Uploads.jsx'
      import { board } from './photos.js'
      const App = () => <>
        {useShared(board, 'photos')[0].map(({ id, image }) => <Photo key={id} image={image} alt="" />)}
        <Uploads />
      </>`),
  })
  const { default: options } = await load(cwd, 'photos-server.js')
  const open = await serveProject(t, cwd, options)
  const [ann, bob] = [await open('ann'), await open('bob')]
  const showsImage = (page) =>
    page.waitForFunction("document.querySelector('img')?.naturalWidth === 33")
  const pasteOffline = async (page) => {
    await page.evaluate('board.node.simulate({ isolated: true })')
    await page.evaluate(pasteImage, ['body', 33])
    await showsImage(page)
    assert.equal(await page.evaluate("document.querySelector('progress').value"), 0)
    assert.equal(await page.evaluate('board.status().pending'), 2, 'the edit and the upload')
    await page.evaluate('board.node.simulate({ isolated: false })')
  }
  await pasteOffline(ann)
  await showsImage(bob)
  await ann.waitForFunction("!document.querySelector('progress')")

  const openWithoutFiles = await serveProject(t, cwd, { ...options, files: undefined })
  const cat = await openWithoutFiles('cat')
  await pasteOffline(cat)
  await cat.waitForFunction('globalThis.alerted && board.status().pending === 0')
  assert.match(await cat.evaluate('alerted'), /^a file was not uploaded/)
  assert.deepEqual(await cat.evaluate('board.getState().photos'), [])
})

it('the component of docs/private-values.md shows each user their own vote', async (t) => {
  useNodeEnv(t, 'development')
  const cwd = buildProject({
    ...(await recipeFiles('private-values', ['poker', 'poker-server'])),
    'MyVote.tsx': await block('private-values', '// MyVote.tsx', 'tsx'),
    'page.jsx': reactPage(`import { MyVote as App } from './MyVote.tsx'
      import { board } from './poker.js'`),
  })
  const open = await serveProject(t, cwd, (await load(cwd, 'poker-server.js')).default)
  const [ann, bob] = [await open('ann'), await open('bob')]
  await shows(ann, 'You have not voted')
  await ann.evaluate("board.perform('vote', [8]).then(() => {})")
  await shows(ann, 'Your vote: 8')
  await shows(bob, 'You have not voted')
  await bob.evaluate("board.perform('next').then(() => {})")
  await shows(ann, 'You have not voted')
})

it('the timeline of docs/history.md restores a version, which the user can undo', async (t) => {
  const cwd = buildProject({
    ...(await recipeFiles('history', ['planner', 'versions'])),
    'page.jsx': `import { board } from './planner.js'
      import { showVersions } from './versions.js'
      Object.assign(globalThis, { board, showVersions })`,
  })
  const page = await (await serveProject(t, cwd, { shared: {} }))('ann')
  const first = [
    { id: 'a', text: 'Kept' },
    { id: 'b', text: 'Deleted' },
  ]
  const second = [{ id: 'c' }, { id: 'a', text: 'Edited' }]
  for (const cards of [first, second])
    await page.evaluate(`board.set('cards', ${JSON.stringify(cards)}), board.settled()`)
  await page.evaluate('showVersions()')
  const has = (cards) => `JSON.stringify(board.getState().cards) === '${JSON.stringify(cards)}'`
  const timeline = "document.querySelector('conflux-timeline').shadowRoot"
  await page.waitForFunction(`${timeline}.querySelector('li')`)
  await page.evaluate(`{
    const slider = ${timeline}.querySelector('input')
    slider.stepDown()
    slider.dispatchEvent(new Event('input'))
  }`)
  // The button restores whichever version the slider has reached.
  await page.waitForFunction(`${timeline}.querySelector('.now button').click(), ${has(first)}`)
  await page.evaluate('board.settled().then(board.undo)')
  await page.waitForFunction(has(second))
})

/** Performs in a new node with this channel. Resolves with the action, or with why there is none. */
const perform = (page, channel, name = 'whoami') =>
  page.evaluate(
    async ([channel, name]) => {
      const { default: conflux } = await import('/browser.js')
      const node = conflux({ channel, methods: { one: () => 1 }, reduce: (state = 0) => state })
      const refused = new Promise((resolve) =>
        node.on(
          'status',
          ({ reason }) => /cannot be reached/.test(reason) && resolve('unreachable'),
        ),
      )
      return Promise.race([node.perform(name), refused]).finally(() => node.close())
    },
    [channel, name],
  )

it("a page of another origin gets a token with the user's cookie only if it is allowed", async (t) => {
  const [friend, other] = [await serve(t, packageDir), await serve(t, packageDir)]
  const asked = []
  const server = await appServer(t, {
    allowOrigins: [friend],
    authorize({ headers: { origin, cookie, authorization = '' } }) {
      asked.push(origin)
      return { sub: /user=(\w+)/.exec(cookie)?.[1], name: authorization, role: 'write' }
    },
  })
  const url = `${siteOf(await server.listen(0))}/conflux`
  const context = await openContext(t, browser)
  // Firefox's driver reports the blocked request as an uncaught error, which `openPage` refuses.
  const [one, two] = [await openPage(context, friend), await context.newPage()]
  await two.goto(other)
  // Cookies belong to a host, whatever its port.
  await one.evaluate("document.cookie = 'user=ann'")
  const channel = { room: 'r', url, headers: { authorization: 'Bearer 1' } }
  assert.deepEqual(await perform(one, channel), { sub: 'ann', name: 'Bearer 1', room: 'r' })
  assert.equal(await perform(two, { room: 'r', url }), 'unreachable')
  assert.deepEqual([...new Set(asked)], [friend])
})

it('a page of another origin learns why a URL is wrong', async (t) => {
  const why = 'this is the room server, whose address ends with /conflux'
  const server = http.createServer((_, response) =>
    response.writeHead(404, { 'access-control-allow-origin': '*' }).end(`conflux: ${why}\n`),
  )
  await once(server.listen(0, '127.0.0.1'), 'listening')
  t.after(() => server.close().closeAllConnections())
  const page = await (await openContext(t, browser)).newPage()
  await page.goto(await serve(t, packageDir))
  const message = await page.evaluate(async (url) => {
    const { default: conflux } = await import('/browser.js')
    const node = conflux({ channel: { room: 'r', url }, methods: {}, reduce: (state = 0) => state })
    return new Promise((resolve) => node.on('error', ({ message }) => resolve(message)))
  }, siteOf(server))
  assert.ok(message.includes(why), message)
})

it('a relative URL works with a relay, with a server, and for unsent work', async (t) => {
  const context = await openContext(t, browser)
  const { address } = await relay(t, ['--static-dir', packageDir])
  const atRelay = await openPage(context, `http://${address}/healthz`)
  assert.equal(await perform(atRelay, { name: 'websocket', url: '/ws', room: 'r' }, 'one'), 1)

  const server = await appServer(t, {
    path: '/app/live',
    authorize: () => ({ sub: 'ann', role: 'write' }),
  })
  const app = express()
    .get('/app/', (_, response) => response.send('<!doctype html>'))
    .use(express.static(packageDir))
  const httpServer = http.createServer(app)
  server.attach(httpServer)
  await once(httpServer.listen(0, '127.0.0.1'), 'listening')
  t.after(() => httpServer.close().closeAllConnections())
  const page = await openPage(context, `${siteOf(httpServer)}/app/`)
  assert.equal((await perform(page, { room: 'r', url: './live' })).sub, 'ann')
  const unsent = await page.evaluate(async () => {
    const [{ default: conflux }, { listUnsent, sendUnsent }] = await Promise.all([
      import('/browser.js'),
      import('/background.js'),
    ])
    const open = (room) =>
      conflux({
        channel: { room, url: './live' },
        methods: {},
        reduce: (state = 0) => state,
        offline: 'ann',
      })
    const node = open('r')
    await node.ready
    node.simulate({ isolated: true })
    node.perform('append', [1]).catch(() => {})
    await node.close()
    const owner = { url: './live/ws', user: 'ann' }
    return [await listUnsent(conflux, owner), await sendUnsent(conflux, { ...owner, open })]
  })
  assert.deepEqual(unsent, [[{ room: 'r', pending: 1 }], []])
})

it('unsent work is found without a URL if the server has the default path', async (t) => {
  const server = await appServer(t, { authorize: () => ({ sub: 'ann', role: 'write' }) })
  const app = express()
    .get('/', (_, response) => response.send('<!doctype html>'))
    .use(express.static(packageDir))
  const httpServer = http.createServer(app)
  server.attach(httpServer)
  await once(httpServer.listen(0, '127.0.0.1'), 'listening')
  t.after(() => httpServer.close().closeAllConnections())
  const page = await openPage(await openContext(t, browser), `${siteOf(httpServer)}/`)
  const unsent = await page.evaluate(async () => {
    const { default: conflux } = await import('/browser.js')
    const { listUnsent, sendUnsent } = await import('/background.js')
    const reduce = (state = 0) => state
    const open = (room) => conflux({ channel: { room }, methods: {}, reduce, offline: 'ann' })
    const node = open('r')
    await node.ready
    node.simulate({ isolated: true })
    node.perform('append', [1]).catch(() => {})
    await node.close()
    const user = 'ann'
    return [await listUnsent(conflux, { user }), await sendUnsent(conflux, { user, open })]
  })
  assert.deepEqual(unsent, [[{ room: 'r', pending: 1 }], []])
})

/**
 * Serves the cards of docs/methods.md, and opens them as Ann on a new device that gets
 * no answer from the server until `connect()`. `verdicts` has what `onPerform` got.
 */
const openUnconnected = async (t, offline) => {
  const cwd = buildProject({
    ...(await recipeFiles('methods', ['cards'])),
    'page.jsx': `import { createShared } from 'conflux-wasm/shared'
      import { cardRules } from './cards.js'
      const { now } = Date
      if (location.hash === '#two-minutes-later') Date.now = () => now() + 120_000
      globalThis.rejected = []
      const onRejected = ({ code }) => rejected.push(code)
      globalThis.board = createShared({ room: 'r', offline: ${offline}, ...cardRules, onRejected })
      globalThis.type = (text) => board.set('cards', ([card]) => [{ ...card, text }])`,
  })
  const verdicts = []
  let connect
  const reachable = new Promise((resolve) => (connect = resolve))
  t.after(connect)
  const open = await serveProject(t, cwd, {
    shared: (await load(cwd, 'cards.js')).cardRules,
    async authorize({ headers }) {
      await reachable
      return { sub: new URL(headers.referer).search.slice(1), role: 'write' }
    },
    onPerform: (verdict) => verdicts.push(verdict),
  })
  const context = await openContext(t, browser)
  const ann = await openPage(context, `${open.site}/?ann`)
  await ann.waitForFunction('globalThis.board?.node')
  await ann.evaluate("void board.perform('addCard', ['a'])")
  await ann.waitForFunction('board.get().cards.length === 1')
  await ann.evaluate("type('Milk')")
  const isHers = "board.get().cards[0].author === (board.status().user ?? 'anonymous')"
  assert.equal(await ann.evaluate(isHers), true)
  return { ann, context, open, verdicts, isHers, connect }
}

it('the author of a card types in it offline, before and after a reload', async (t) => {
  const { ann, open, isHers, connect } = await openUnconnected(t, "'ann'")
  await ann.reload()
  await ann.waitForFunction("globalThis.board?.get().cards[0]?.text === 'Milk'")
  assert.equal(await ann.evaluate(isHers), true)
  await ann.evaluate("type('Milk and tea')")
  connect()
  await ann.evaluate('board.node.reconnect(), board.settled()')
  assert.deepEqual([await ann.evaluate('rejected'), await ann.evaluate(isHers)], [[], true])
  const bob = await open('bob')
  assert.deepEqual(await bob.evaluate('board.get().cards'), [
    { id: 'a', author: 'ann', text: 'Milk and tea' },
  ])
})

it('docs/operations.md: the change of a page that has closed waits in its browser', async (t) => {
  const { ann, context, open, verdicts, connect } = await openUnconnected(t)
  await ann.goto('about:blank')
  connect()
  const next = await openPage(context, `${open.site}/?ann#two-minutes-later`)
  await next.waitForFunction('globalThis.board?.getState().cards.length === 1')
  assert.deepEqual([await next.evaluate('rejected'), verdicts.length > 0], [[], true])
})
