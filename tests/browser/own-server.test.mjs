// Pages of an app with `createServer`: the chat of docs/effects.md, and other ways to connect.
import assert from 'node:assert/strict'
import { once } from 'node:events'
import { copyFileSync, readFileSync, writeFileSync } from 'node:fs'
import http from 'node:http'
import path from 'node:path'
import { after, it } from 'node:test'
import { pathToFileURL } from 'node:url'
import { buildSync } from 'esbuild'
import express from 'express'
import { freePort, packageDir } from '../node/support.mjs'
import { appServer, block, project, siteOf, toJs } from '../relay/app-server.mjs'
import { eventually, relay, start } from '../relay/support.mjs'
import { serve } from './static.mjs'
import { launch, openContext, openPage } from './support.mjs'

const browser = await launch()
after(() => browser.close())

const recipe = async (text) => toJs(await block('effects', text))

/** Bundles a project's `page.js` into `dist`. */
const buildPage = (cwd) => {
  buildSync({
    absWorkingDir: cwd,
    entryPoints: ['page.js'],
    outdir: 'dist',
    bundle: true,
    format: 'esm',
  })
  for (const name of ['conflux_bg.wasm', 'timer.js', 'ports.js'])
    copyFileSync(path.join(packageDir, name), path.join(cwd, 'dist', name))
}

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
  const listen = `import express from 'express'
    server.attach(express().use(express.static('dist')).listen(${port}, '127.0.0.1', () => console.log('ready')))`
  const cwd = project({
    'chat.js': await recipe('chat.ts'),
    'start.js': (await recipe('createServer')).replace(/await server\.listen.*/, listen),
    'page.js': `${await recipe("'Stop'")}; Object.assign(globalThis, { node, alert: (text) => (globalThis.alerted = text) })`,
    'model.js': MODEL,
    'permissions.js':
      "export const authorize = ({ headers }) => ({ sub: new URL(headers.referer).search, role: 'write' })",
    'dist/index.html': '<!doctype html><body><script type="module" src="page.js"></script>',
    go: '',
  })
  buildPage(cwd)
  const startServer = async () => {
    const server = start(t, process.execPath, ['start.js'], { cwd })
    await server.logged(/ready/)
    return server
  }
  let server = await startServer()
  const context = await openContext(t, browser)
  const open = async (user) => {
    const page = await openPage(context, `http://127.0.0.1:${port}/?${user}`)
    await page.waitForFunction('globalThis.node?.status().connected')
    return page
  }
  const shows = (page, text) =>
    eventually(
      async () => (await page.evaluate('document.body.textContent')).includes(text),
      () => text,
    )
  const [ann, bob] = [await open('ann'), await open('bob')]
  const ask = (question) =>
    ann.evaluate(`node.perform('ask', ['${question}']).then(({ id }) => id)`)
  const stop = (page) => page.evaluate("document.querySelector('button').click()")

  const id = await ask('long')
  await shows(bob, 'long 1.2.3. (writing)')
  await stop(bob)
  await eventually(async () => /Only its author/.test(await bob.evaluate('globalThis.alerted')))
  assert.equal(
    await bob.evaluate(`node.perform('finish', ['${id}']).catch(({ code }) => code)`),
    'FORBIDDEN',
  )
  await stop(ann)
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

it('the page of docs/files.md drops an image that the server refuses', async (t) => {
  const cwd = project({
    'photos.js': toJs(await block('files', '// photos.ts')),
    'page.js': `${toJs(await block('files', "'drop'"))}
      import { openFiles } from 'conflux-wasm/files'
      Object.assign(globalThis, { node, files: openFiles(node), alert: (text) => (globalThis.alerted = text) })`,
    'dist/index.html': '<!doctype html><body><script type="module" src="page.js"></script>',
  })
  buildPage(cwd)
  const { methods, reduce } = await import(pathToFileURL(path.join(cwd, 'photos.js')).href)
  // This server stores no files.
  const authorize = () => ({ sub: 'ann', role: 'write' })
  const server = await appServer(t, { methods, reduce, authorize })
  const httpServer = http.createServer(express().use(express.static(path.join(cwd, 'dist'))))
  server.attach(httpServer)
  await once(httpServer.listen(0, '127.0.0.1'), 'listening')
  t.after(() => httpServer.close().closeAllConnections())
  const page = await openPage(await openContext(t, browser), `${siteOf(httpServer)}/`)
  await page.waitForFunction('globalThis.node?.status().hasState')
  const placed = await page.evaluate(async () => {
    const { node, files } = globalThis
    const image = await files.add(new Blob(['pixels'], { type: 'image/png' }))
    return (await node.perform('place', [image])).type
  })
  assert.equal(placed, 'PLACE')
  await page.waitForFunction('globalThis.alerted && node.getState().length === 0')
  assert.match(await page.evaluate('alerted'), /^a file was not uploaded/)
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
