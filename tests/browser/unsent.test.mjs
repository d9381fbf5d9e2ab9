// Stored work has somebody to send it, and what is said about it is true.
/* global background, conflux, node, start, url */
import assert from 'node:assert/strict'
import { it } from 'node:test'
import { buildSync } from 'esbuild'
import { packageDir } from '../node/support.mjs'
import {
  cache,
  change,
  logIn,
  logOut,
  newContext,
  open,
  setNetwork,
  site,
  stored,
  visit,
  workOffline,
} from './accounts.mjs'
import { engine, openInsecure } from './support.mjs'

const LEAVE = `globalThis.rejected = []
  node.on('rejected', ({ error }) => rejected.push(error.message))
  background.closeInBackground(node, { timeout: 0 })`
const ONLINE = "dispatchEvent(new Event('online'))"
const JOBS = "globalThis[Symbol.for('conflux.jobs')].size"
const list = (page, owner) =>
  page.evaluate((owner) => background.listUnsent(conflux, { url, ...owner }), owner)

/** What Carol sees in a room, on her own device. */
const watch = async (t, room) => {
  const context = await newContext(t)
  await logIn(context, 'carol')
  const page = await open(context, false)
  await page.evaluate((room) => start(room).ready, room)
  return page
}

for (const offline of [true, 'named']) {
  it(`offline: ${offline}: a document that was left offline is sent, and not reported`, async (t) => {
    const [context, room] = [await newContext(t), `left-${offline}`]
    const page = await workOffline(context, offline, room)
    await page.evaluate(LEAVE)
    assert.equal(await page.evaluate('outcome'), 'CLOSED')
    await setNetwork(context, true)
    // The other page gets no event, as when only the relay was down.
    if (offline === true) await page.evaluate(ONLINE)
    await (await watch(t, room)).waitForFunction("node.getState().at(-1) === 'ann:unsent'")
    await page.waitForFunction(`${JOBS} === 0`)
    assert.deepEqual(await page.evaluate('rejected'), [])
  })
}

const ENDINGS = {
  'another `sub`': async (page, context) => {
    await page.evaluate(LEAVE)
    await logIn(context, 'bob')
  },
  'a logout': (page) => page.evaluate(LEAVE).then(() => logOut(page)),
  'a logout before it is left': (page) => logOut(page).then(() => page.evaluate(LEAVE)),
}
for (const [at, [ending, end]] of Object.entries(ENDINGS).entries()) {
  it(`a document that was left is not sent after ${ending}, until its owner asks`, async (t) => {
    const [context, room] = [await newContext(t), `ended-${at}`]
    const page = await workOffline(context, true, room)
    await end(page, context)
    await setNetwork(context, true)
    await page.evaluate(ONLINE)
    await page.waitForFunction(`${JOBS} === 0`)
    const carol = await watch(t, room)
    assert.deepEqual(await carol.evaluate('node.getState()'), ['ann:saved'])
    assert.deepEqual(await list(page, { user: 'bob' }), [])
    assert.deepEqual(await list(page, { user: 'ann' }), [{ room, pending: 1 }])
    // That is the form of `channel.url` for a server on another origin.
    const http = (await page.evaluate('url')).replace(/^ws/, 'http')
    assert.equal((await list(page, { url: http, user: 'ann' })).length, 1)

    await logIn(context, 'ann')
    const send = () => background.sendUnsent(conflux, { url, user: 'ann', open: start })
    assert.deepEqual(await page.evaluate(send), [])
    await carol.waitForFunction("node.getState().join() === 'ann:saved,ann:unsent'")
  })
}

it('sendUnsent() leaves an open room of this page alone', async (t) => {
  const page = await workOffline(await newContext(t), true, 'open')
  const send = () => background.sendUnsent(conflux, { url, open: () => node })
  assert.deepEqual(await page.evaluate(send), [{ room: 'open', pending: 1 }])
  assert.equal(await page.evaluate('node.status().pending'), 1)
})

it("a visitor's work from before any token is the first user's", async (t) => {
  const context = await newContext(t)
  const page = await open(context)
  await page.evaluate("start('visitor').perform('add', ['draft'], () => {})")
  await stored(page)
  await page.evaluate('node.close()')
  await logIn(context, 'ann')
  assert.deepEqual(await visit(context, undefined, 'visitor'), ['ann:draft'])
})

it("a guest's work is counted after the login, and sent once the app adopts it", async (t) => {
  const context = await newContext(t)
  await logIn(context, 'guest-1')
  await setNetwork(context, false)
  const page = await open(context)
  await page.evaluate("start('guest').perform('add', ['draft'], () => {})")
  await stored(page)
  await page.evaluate('node.close()')
  await logIn(context, 'ann')
  await setNetwork(context, true)
  await page.evaluate("start('guest').ready")
  await page.waitForFunction('node.status().unsentByOthers === 1')
  assert.deepEqual(await page.evaluate('node.getProvisionalState()'), [])
  await page.evaluate("background.adoptUnsent(node, 'guest-1').then(() => node.settled())")
  assert.deepEqual(await page.evaluate('node.getState()'), ['ann:draft'])
  await page.waitForFunction('node.status().unsentByOthers === 0')
})

const FAILURES = "errors.filter((code) => code === 'STORAGE_FAILED').length"

it("says once that the site's data was cleared, and keeps later work over a reload", async (t) => {
  const context = await newContext(t)
  const page = await workOffline(context, true, 'cleared')
  // Only Chromium's driver can clear it as the browser's settings do.
  if (engine === 'chromium') {
    const session = await context.newCDPSession(page)
    await session.send('Storage.clearDataForOrigin', {
      origin: site.origin,
      storageTypes: 'indexeddb',
    })
  } else {
    await page.evaluate(async () => {
      const all = await indexedDB.databases()
      indexedDB.deleteDatabase(all.find(({ name }) => name.startsWith('conflux:queue:')).name)
    })
  }
  await page.waitForFunction(`${FAILURES} === 1`)
  await page.evaluate("node.perform('add', ['later'], () => {})")
  await stored(page)
  assert.equal(await page.evaluate(FAILURES), 1)
  await page.reload()
  await setNetwork(context, true)
  await page.waitForFunction("Object.keys(localStorage).some((key) => key.includes(':journal:'))")
  assert.deepEqual(await visit(context, true, 'cleared'), ['ann:saved', 'ann:unsent', 'ann:later'])
})

it('says once that IndexedDB keeps failing, and sends what it has when it resumes', async (t) => {
  const context = await newContext(t)
  const page = await workOffline(context, true, 'failing')
  await page.evaluate(`globalThis.attempts = 0
    IDBDatabase.prototype.transaction = function () {
      if (this.name.startsWith('conflux:queue:')) attempts += 1
      throw new DOMException('the disk is broken', 'NotReadableError')
    }
    document.dispatchEvent(new Event('freeze'))
    document.dispatchEvent(new Event('resume'))
    void (globalThis.later = node.perform('add', ['later']))`)
  await page.waitForFunction(`${FAILURES} === 1`)
  await setNetwork(context, true)
  const before = await page.evaluate('attempts')
  await page.evaluate(`${ONLINE}; later`)
  // The page goes on looking for the journals of other pages.
  await page.waitForFunction(`attempts >= ${before + 2}`)
  assert.deepEqual(await page.evaluate('node.getState()'), ['ann:saved', 'ann:unsent', 'ann:later'])
  assert.equal(await page.evaluate(FAILURES), 1)
})

it('says once on plain HTTP that pending performs are not saved', async (t) => {
  const page = await openInsecure(t, site.origin)
  const warnings = await page.evaluate(async () => {
    const { default: conflux } = await import('/conflux-wasm/browser.js')
    const warnings = []
    console.warn = (text) => warnings.push(text)
    for (const id of 'ab')
      conflux({
        id,
        clusterSize: 2,
        channel: { name: 'broadcast', channel: 'plain' },
        methods: {},
        reduce: () => 0,
      })
    return warnings
  })
  assert.equal(warnings.length, 1)
  assert.match(warnings[0], /pending performs are lost.*https:.*STORAGE_FAILED/)
})

const recreate = async (t, room) => {
  for (const method of ['DELETE', 'PUT']) await change(method, room)
  await (await watch(t, room)).evaluate("node.perform('add', ['new'])")
}

it('a page with the copy of a deleted room opens the new one, and rejects what was done on the copy', async (t) => {
  const context = await newContext(t)
  const page = await cache(context, 'again')
  await page.evaluate(
    "void (globalThis.outcome = node.perform('add', ['old']).catch((error) => error.code))",
  )
  await recreate(t, 'again')
  await setNetwork(context, true)
  assert.deepEqual(
    await page.evaluate(`${ONLINE}; node.ready
      .then(() => node.perform('add', ['more']))
      .then(async () => [await outcome, node.getState(), errors.includes('ROOM_DELETED')])`),
    ['ROOM_DELETED', ['carol:new', 'ann:more'], false],
  )
})

it("a Yjs document that has shown a deleted room's copy stops, and sends nothing of it", async (t) => {
  const contents = `export * as Y from 'yjs'; export * from ${JSON.stringify(`${packageDir}/yjs.js`)}`
  const [{ text }] = buildSync({
    stdin: { contents, resolveDir: import.meta.dirname },
    nodePaths: ['node_modules'],
    bundle: true,
    globalName: 'editor',
    write: false,
  }).outputFiles
  const context = await newContext(t)
  await logIn(context, 'ann')
  const page = await open(context, true)
  await page.addScriptTag({ content: text })
  await page.evaluate(async () => {
    const { ConfluxProvider, Y, yjsOptions } = globalThis.editor
    const { methods, reduce, version, migrate } = yjsOptions({})
    globalThis.edit = () =>
      new ConfluxProvider(start('article', { methods, reduce, version, migrate }), new Y.Doc())
    globalThis.edit().doc.getText().insert(0, 'secret')
    await node.settled()
    await node.close()
  })
  await setNetwork(context, false)
  await page.evaluate('void (globalThis.provider = edit())')
  await page.waitForFunction("provider.doc.getText().toString() === 'secret'")
  for (const method of ['DELETE', 'PUT']) await change(method, 'article')
  await setNetwork(context, true)
  const code = await page.evaluate(
    `${ONLINE}; new Promise((resolve) => provider.on('rejected', ({ code }) => resolve(code)))`,
  )
  assert.equal(code, 'ROOM_DELETED')
  const fresh =
    'node.read().then(() => edit()).then((it) => node.ready.then(() => it.doc.getText().length))'
  assert.equal(await page.evaluate(fresh), 0)
})

it('a room that was created offline shows its performs after a reload, and sends them', async (t) => {
  const context = await newContext(t)
  await logIn(context, 'ann')
  const load = async () => {
    const page = await open(context, true)
    await page.evaluate(`{
      const methods = { add: (word) => word }
      const reduce = (state = [], word) => (word ? [...state, word] : state)
      const cookie = (name) => new RegExp(name + '=([^;]+)').exec(document.cookie)?.[1]
      const token = async () => (cookie('down') ? Promise.reject(new Error('offline')) : cookie('token'))
      const user = cookie('user')
      globalThis.node = conflux({
        channel: { name: 'websocket', url, room: 'created-offline', token },
        offline: user,
        optimistic: true,
        methods,
        reduce,
      })
      void 0 }`)
    return page
  }
  await setNetwork(context, false)
  const page = await load()
  await page.evaluate("void node.perform('add', ['a'], () => {})")
  await stored(page)
  await page.evaluate('node.close()')

  const next = await load()
  await next.waitForFunction("node.getProvisionalState().join() === 'a'")
  assert.equal(await next.evaluate('node.status().hasState'), false)
  await setNetwork(context, true)
  await next.evaluate(`${ONLINE}; node.ready.then(() => node.settled())`)
  assert.deepEqual(await next.evaluate('[node.getState(), node.status().hasState]'), [['a'], true])
})
