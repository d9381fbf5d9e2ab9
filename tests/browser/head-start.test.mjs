// A document starts its `.wasm` file, token and socket before its engine's script has arrived.
import assert from 'node:assert/strict'
import { after, it } from 'node:test'
import { eventually as until } from '../relay/support.mjs'
import { RULES, startSite } from './gated-site.mjs'
import { eventually, launch } from './support.mjs'

const browser = await launch()
after(() => browser.close())

/** Opens a page whose engine waits, once the page has its first token response and a socket. */
const startLoading = async (t, { user, server, options } = {}) => {
  const site = await startSite(t, browser, server)
  if (user !== undefined) site.user = user
  const loadEngine = site.hold('script')
  const page = await site.visit(options)
  await site.hasToken(page)
  await until(() => site.sockets.length === 1)
  return { site, page, loadEngine }
}

const connectsQuietly = async (page) => {
  await page.evaluate('board.ready()')
  assert.deepEqual(await page.evaluate('[seen, statuses, logged, rejected]'), [
    ['', 'a,b'],
    [null, 'write'],
    [],
    [],
  ])
}

it('requests each of them once, and shows `initial` until `hasState`', async (t) => {
  const { site, page, loadEngine } = await startLoading(t)
  await until(() => site.count(/\.wasm/) === 1)
  assert.deepEqual(await page.evaluate('[seen, board.status().hasState]'), [[''], false])
  loadEngine()
  await connectsQuietly(page)
  const counts = [site.authorized, site.sockets.length, site.count(/\.wasm/)]
  assert.deepEqual([...counts, site.count(/sharedfirstview/)], [1, 1, 1, 0])
})

it('does not download the `.wasm` file again after the main entry', async (t) => {
  const site = await startSite(t, browser)
  await connectsQuietly(
    await site.visit('{}', { before: "await import('/conflux-wasm/browser.js')" }),
  )
  assert.equal(site.count(/\.wasm/), 1)
})

it('replaces a socket that the relay has closed for its silence, and keeps the token', async (t) => {
  const server = { relayArgs: ['--idle-timeout', '2s', '--ping-interval', '500ms'] }
  const { site, page, loadEngine } = await startLoading(t, { server })
  await until(() => site.sockets[0].destroyed)
  loadEngine()
  await connectsQuietly(page)
  assert.deepEqual([site.authorized, site.sockets.length], [1, 2])
})

it('reports nothing if the relay closes that socket while its first message is on the way', async (t) => {
  const site = await startSite(t, browser)
  let sockets = 0
  await site.context.routeWebSocket(/\/ws/, (socket) => {
    const reason = 'the client did not identify itself in time'
    if (sockets++ === 0) socket.onMessage(() => socket.close({ code: 4400, reason }))
    else socket.connectToServer()
  })
  await connectsQuietly(await site.visit())
  assert.equal(sockets, 2)
})

it('does not report a refusal from before a login that the app makes meanwhile', async (t) => {
  const { site, page, loadEngine } = await startLoading(t, { user: null })
  site.user = { sub: 'ann', role: 'write' }
  loadEngine()
  await connectsQuietly(page)
})

it('reports a refusal that lasts', async (t) => {
  const { page, loadEngine } = await startLoading(t, { user: null })
  loadEngine()
  await eventually(page, "board.status().denial === 'login'")
})

it('does not report a token that was revoked while the engine was loading', async (t) => {
  const { site, page, loadEngine } = await startLoading(t)
  await site.revoke('ann')
  loadEngine()
  await connectsQuietly(page)
  assert.equal(site.authorized, 2)
})

it('never uses a token from before a logout', async (t) => {
  const { site, page, loadEngine } = await startLoading(t)
  await page.evaluate("import('/conflux-wasm/background.js').then(({ logout }) => logout())")
  site.user = { sub: 'bob', role: 'write' }
  loadEngine()
  await connectsQuietly(page)
  assert.equal(await page.evaluate('board.status().user'), 'bob')
})

it('does not use a token from before the app has set a cookie', async (t) => {
  const authorize = ({ headers }) => ({ sub: headers.cookie ?? 'guest', role: 'write' })
  const { page, loadEngine } = await startLoading(t, { server: { authorize } })
  await page.evaluate("document.cookie = 'user=bob'")
  loadEngine()
  await connectsQuietly(page)
  assert.equal(await page.evaluate('board.status().user'), 'user=bob')
})

it('does not use a token from before `board.node?.reconnect()`', async (t) => {
  const { site, page, loadEngine } = await startLoading(t, { user: { sub: 'guest', role: 'read' } })
  site.user = { sub: 'ann', role: 'write' }
  await page.evaluate('board.node?.reconnect()')
  loadEngine()
  await connectsQuietly(page)
})

it('keeps its token while add-ons wait for the node', async (t) => {
  const { site, page, loadEngine } = await startLoading(t)
  await page.evaluate(async () => {
    const names = ['shared', 'files', 'text']
    const modules = await Promise.all(names.map((name) => import(`/conflux-wasm/${name}.js`)))
    const { avatars, cursors, openFiles, bindText } = Object.assign({}, ...modules)
    const add = (tag) => document.body.appendChild(document.createElement(tag))
    const { board } = globalThis
    avatars(add('div'), { of: board })
    cursors(add('div'), { of: board })
    bindText(add('textarea'), board, 'title')
    openFiles(board).uploads()
    board.set('tab', 'open')
  })
  loadEngine()
  await connectsQuietly(page)
  assert.equal(site.authorized, 1)
})

it("calls the app's `token` and `headers` functions only once the engine has loaded", async (t) => {
  const token =
    "() => fetch('/conflux/token?room=board', { method: 'POST' }).then((it) => it.text())"
  for (const channel of [`{ token: ${token} }`, '{ headers: () => ({}) }']) {
    const site = await startSite(t, browser)
    const loadEngine = site.hold('script')
    const page = await site.visit(`{ channel: ${channel} }`)
    await until(() => site.sockets.length === 1 && site.count(/\.wasm/) === 1)
    assert.equal(site.authorized, 0)
    loadEngine()
    await connectsQuietly(page)
    assert.deepEqual([site.authorized, site.sockets.length], [1, 1])
  }
})

it('connects a prerendered page only when the user opens it', async (t) => {
  const site = await startSite(t, browser)
  const before = "Object.defineProperty(document, 'prerendering', { value: true })"
  const page = await site.visit('{ firstView: true }', { before })
  await page.evaluate('board.loaded().then(() => {})')
  assert.deepEqual([site.authorized, site.sockets.length], [0, 0])
  await page.evaluate("document.dispatchEvent(new Event('prerenderingchange'))")
  await connectsQuietly(page)
})

it('closes its socket if the document is closed, or its engine cannot be loaded', async (t) => {
  const before = `
    window.reportError = () => {}
    window.WebSocket = class extends WebSocket {
      close() { window.isClosed = true }
    }`
  for (const isBroken of [false, true]) {
    const site = await startSite(t, browser)
    const loadEngine = site.hold('script')
    const page = await site.visit('{}', { before })
    await until(() => site.sockets.length === 1)
    if (isBroken) await page.route('**/conflux.js', (route) => route.abort())
    else await page.evaluate('void board.close()')
    loadEngine()
    await eventually(page, 'window.isClosed')
  }
})

it('uses the `token` or `headers` function of a later `createShared`', async (t) => {
  const authorize = ({ headers }) => ({ sub: headers['x-user'] ?? 'guest', role: 'write' })
  for (const name of ['token', 'headers']) {
    const options = `{ channel: { ${name}: undefined } }`
    const { site, page, loadEngine } = await startLoading(t, { server: { authorize }, options })
    const token = await site.server.token('board', { sub: 'bob', role: 'write' })
    const value = JSON.stringify(name === 'token' ? token : { 'x-user': 'bob' })
    await page.evaluate(`void createShared({ ...options, channel: { ${name}: () => (${value}) } })`)
    loadEngine()
    await connectsQuietly(page)
    assert.equal(await page.evaluate('board.status().user'), 'bob')
  }
})

it("connects to the URL that the app's own `conflux` function chooses", async (t) => {
  const [site, other] = [await startSite(t, browser), await startSite(t, browser)]
  const token = await other.server.token('board', other.user)
  const url = `http://127.0.0.1:${other.web.address().port}/conflux`
  const before = "window.main = await import('/conflux-wasm/browser.js')"
  const channel = `{ ...it.channel, url: '${url}', token: '${token}' }`
  const options = `{ conflux: (it) => main.default({ ...it, channel: ${channel} }) }`
  await connectsQuietly(await site.visit(options, { before }))
  assert.equal(other.sockets.length, 1)
})

it('opens one socket in a worker', async (t) => {
  const site = await startSite(t, browser)
  const page = await site.visit("{ room: 'other' }")
  await page.evaluate('board.ready()')
  const origin = new URL(page.url()).origin
  const code = `
    import conflux from '${origin}/conflux-wasm/browser.js'
    import { createShared } from '${origin}/conflux-wasm/shared.js'
    const channel = { url: '${origin}/conflux' }
    await createShared({ room: 'board', channel, conflux, ...${RULES} }).ready()
    postMessage('ready')`
  await page.evaluate((code) => {
    const url = URL.createObjectURL(new Blob([code], { type: 'text/javascript' }))
    const worker = new Worker(url, { type: 'module' })
    return new Promise((onmessage, onerror) => Object.assign(worker, { onmessage, onerror }))
  }, code)
  assert.deepEqual([site.authorized, site.sockets.length], [2, 2])
})

it('reports a server that is down behind its proxy', async (t) => {
  const site = await startSite(t, browser)
  await site.context.clock.install()
  site.server.gateway.close()
  const loadEngine = site.hold('script')
  const before = `
    const { text } = Response.prototype
    Response.prototype.text = function () {
      return text.call(this).finally(() => (window.hasResponse = true))
    }`
  const page = await site.visit('{}', { before })
  await until(() => page.evaluate('window.hasResponse'))
  loadEngine()
  await page.evaluate('board.loaded().then(() => {})')
  await until(async () => {
    await site.context.clock.runFor(2000)
    return page.evaluate('/cannot be reached/.test(logged)')
  })
})

it('asks again if the answer would have set a cookie, so that a guest keeps one id', async (t) => {
  let guests = 0
  const site = await startSite(t, browser, {
    authorize({ headers, res }) {
      const sub = headers.cookie ?? `guest=${++guests}`
      res.setHeader('set-cookie', `${sub}; Path=/`)
      return { sub, role: 'write' }
    },
    isMounted: true,
  })
  const page = await site.visit()
  await connectsQuietly(page)
  const ids = await page.evaluate('[board.status().user, document.cookie]')
  assert.deepEqual(ids, ['guest=2', 'guest=2'])
})
