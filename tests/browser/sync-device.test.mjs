// What a store with `sync` keeps on a device: persisted data, the room's copy, and unsent work.
/* global conflux, zustand, node, store, told, rejected */
import assert from 'node:assert/strict'
import { it } from 'node:test'
import { buildSync } from 'esbuild'
import { snippets } from '../node/support.mjs'
import { relayWithTokens, sign } from '../node/tokens.mjs'
import { closePage, eventually, openContext, openPage, openSite } from './support.mjs'

const { site, browser } = await openSite()
const url = await relayWithTokens('--allow-origin', site.origin)
const [{ text: library }] = buildSync({
  stdin: {
    contents: "export * from 'zustand/vanilla'; export * from 'zustand/middleware'",
    resolveDir: import.meta.dirname,
  },
  bundle: true,
  globalName: 'zustand',
  write: false,
}).outputFiles

/** A browser profile. `visit` opens a page with a store, which can be without a network. */
const newDevice = async (t, room, settings = {}) => {
  const context = await openContext(t, browser)
  const visit = async ({ user = 'ann', ...options } = {}) => {
    const page = await openPage(context, `${site.origin}/blank.html`)
    await page.addScriptTag({ content: library })
    const token = sign({ sub: user, role: 'judge', roomPrefix: '' })
    await page.evaluate(startStore, { url, room, token, ...settings, ...options })
    return page
  }
  return { visit }
}

/** Runs in the page. */
const startStore = async ({
  url,
  room,
  token,
  isDown,
  isPersisted,
  stored,
  prepare,
  answer,
  ...options
}) => {
  globalThis.conflux = (await import('/conflux-wasm/browser.js')).default
  const { shared } = await import('/conflux-wasm/zustand.js')
  if (stored) localStorage.setItem('app', JSON.stringify({ state: stored, version: 0 }))
  if (prepare) (0, eval)(prepare)
  const sockets = []
  class Socket extends WebSocket {
    constructor(address) {
      sockets.push(super(isDown ? address.replace('/ws?', '/nothing?') : address))
    }
  }
  Object.assign(globalThis, { told: [], rejected: [] })
  const channel = { name: 'websocket', url, room, token: async () => token, WebSocket: Socket }
  const creator = shared(
    () => ({ rows: JSON.parse(localStorage.getItem('rows')) ?? [], at: [0, 0], title: '' }),
    {
      conflux,
      sync: ['rows', 'at', 'title'],
      channel,
      onUnshared: (unshared) => told.push({ ...unshared, answer: unshared[answer]?.() }),
      onRejected: (error, action) => rejected.push([error.code, action.dropped]),
      ...options,
    },
  )
  const store = zustand.createStore(
    isPersisted ? zustand.persist(creator, { name: 'app' }) : creator,
  )
  Object.assign(globalThis, {
    store,
    channel,
    node: store.conflux.node,
    add: (row) => store.setState(({ rows }) => ({ rows: [...rows, row] })),
    setNetwork(isUp) {
      isDown = !isUp
      if (isUp) node.reconnect()
      else sockets.forEach((socket) => socket.close())
    },
  })
}

const settled = (page) => page.evaluate('node.ready.then(() => node.settled())')
const rowsOf = (page) => page.evaluate('store.getState().rows')
const showsRows = (page, rows) =>
  page.waitForFunction(
    (json) => JSON.stringify(store.getState().rows) === json,
    JSON.stringify(rows),
  )
const leave = async (page) => {
  await page.evaluate('node.close()')
  await closePage(page)
}
/** A page that has run `script` and saved the result. */
const work = async (device, script, options) => {
  const page = await device.visit(options)
  await settled(page)
  await page.evaluate(script)
  await settled(page)
  return page
}
const toldOf = (page) => page.evaluate(() => told.map(({ data }) => data.rows))

it("keeps a second device's persisted data until the app adds it", async (t) => {
  const [room, settings] = ['second', { isPersisted: true }]
  const [phone, laptop] = [await newDevice(t, room, settings), await newDevice(t, room, settings)]
  const [onPhone, year] = [{ id: 'p' }, { id: 'l', text: 'a year of work' }]
  const first = await work(phone, "add({ id: 'p' })")

  let page = await laptop.visit({ stored: { rows: [year] } })
  assert.deepEqual(await page.evaluate('node.ready.then(() => store.getState().rows)'), [onPhone])
  assert.doesNotMatch(await page.evaluate("localStorage.getItem('app')"), /a year/)
  await closePage(page)
  page = await laptop.visit()
  await page.waitForFunction('told.length > 0')
  assert.deepEqual(await toldOf(page), [[year]])
  await page.evaluate('told[0].add()')
  await showsRows(first, [onPhone, year])
  await leave(page)

  // Both devices now have a stale cache, with an item that has been deleted since.
  await leave(first)
  await work(await newDevice(t, room), "store.setState({ rows: [{ id: 'p' }] })")
  for (const device of [laptop, phone]) {
    page = await work(device, "store.setState({ title: 'back' + Math.random() })")
    assert.deepEqual([await rowsOf(page), await toldOf(page)], [[onPhone], []])
  }
})

it('an edit of the cached copy overwrites no newer list, and the rest applies', async (t) => {
  const room = 'cached'
  const [laptop, phone] = [await newDevice(t, room), await newDevice(t, room)]
  await leave(await work(laptop, "store.setState({ at: [1, 1], rows: [{ id: 'a' }] })"))
  const other = await work(phone, "store.setState({ at: [2, 2] }), add({ id: 'b' })")
  const page = await laptop.visit({ isDown: true })
  await showsRows(page, [{ id: 'a' }])
  await page.evaluate(`
      store.setState(({ at, rows }) => ({ at: [at[0], 3], rows: [...rows, { id: 'c' }] }))
      setNetwork(true)`)
  await showsRows(
    other,
    [...'abc'].map((id) => ({ id })),
  )
  await page.waitForFunction('rejected.length > 0')
  assert.deepEqual(await page.evaluate('[store.getState().at, rejected]'), [
    [2, 2],
    [['SYNC_CONFLICT', [{ path: ['at'], value: [1, 3] }]]],
  ])
})

it('keeps an initial state from localStorage before the app overwrites it, at the first join only', async (t) => {
  const phone = await work(await newDevice(t, 'initial'), "add('phone')")
  // Without a cached copy of the room, which would show that its data has been shared.
  const laptop = await newDevice(t, 'initial', { storage: 'memory' })
  const save = "localStorage.setItem('rows', JSON.stringify(store.getState().rows))"
  await closePage(await work(laptop, save, { prepare: `localStorage.setItem('rows', '["mine"]')` }))
  let page = await laptop.visit()
  await page.waitForFunction('told.length > 0')
  assert.deepEqual([await rowsOf(page), await toldOf(page)], [['phone'], [['mine']]])
  await page.evaluate(`told[0].add().then(() => ${save})`)
  await showsRows(phone, ['phone', 'mine'])
  await leave(page)

  await phone.evaluate('store.setState({ rows: [] }), node.settled()')
  page = await work(laptop, 'node.read()')
  assert.deepEqual([await rowsOf(page), await toldOf(page)], [[], []])
})

it('stores an offline gesture as one change, without queueing a write for each move', async (t) => {
  const device = await newDevice(t, 'gesture', { offline: true })
  const first = await work(device, 'store.setState({ at: [0, 1] })')
  await first.evaluate('setNetwork(false)')
  await first.waitForFunction('!node.status().connected')
  const writes = await first.evaluate(async () => {
    let count = 0
    const { add } = IDBObjectStore.prototype
    IDBObjectStore.prototype.add = function (...args) {
      count++
      return add.apply(this, args)
    }
    store.conflux.gesture()
    // Only microtasks pass, so no write can finish meanwhile.
    for (let x = 1; x <= 100; x++) {
      store.setState({ at: [x, x] })
      for (let i = 0; i < 5; i++) await undefined
    }
    await node.close()
    return count
  })
  await closePage(first)
  const page = await device.visit({ isDown: true })
  await page.waitForFunction('store.getState().at[0] === 100')
  assert.equal(await page.evaluate('node.status().pending'), 1)
  await page.evaluate('setNetwork(true), node.settled()')
  assert.deepEqual(await page.evaluate('node.getState().at'), [100, 100])
  assert.ok(writes < 10, `${writes} writes`)
})

it('shows a lost load only to its owner, until it is discarded', async (t) => {
  const device = await newDevice(t, 'discard', { isPersisted: true })
  await work(await newDevice(t, 'discard'), "add('shared')")
  const reports = async (options, script = '') => {
    const page = await work(device, "store.setState({ title: 'x' + Math.random() })", options)
    await page.evaluate('node.read()')
    const rows = await toldOf(page)
    await page.evaluate(script)
    await leave(page)
    return rows
  }
  const first = await device.visit({ stored: { rows: ['mine'] } })
  await first.waitForFunction('told.length > 0')
  await leave(first)
  assert.deepEqual(await reports({ user: 'bob' }), [])
  assert.deepEqual(await reports({}, 'told[0].discard()'), [['mine']])
  assert.deepEqual(await reports(), [])

  // The app may answer before the copy has been written.
  const quick = await newDevice(t, 'discard', { isPersisted: true })
  const page = await quick.visit({ stored: { rows: ['mine'] }, answer: 'discard' })
  await page.waitForFunction('told.length > 0')
  await page.evaluate('told[0].answer')
  const next = await work(quick, 'node.read()')
  assert.deepEqual(await toldOf(next), [])
})

it('keeps a load that the room has refused, when it loses on a later visit', async (t) => {
  const settings = { maxActionBytes: 2000 }
  const laptop = await newDevice(t, 'refused', { ...settings, isPersisted: true })
  const rows = ['x'.repeat(3000)]
  const first = await laptop.visit({ stored: { rows } })
  await first.waitForFunction('rejected.length > 0')
  await leave(first)
  await work(await newDevice(t, 'refused', settings), "add('phone')")
  const page = await laptop.visit()
  await page.waitForFunction('told.length > 0')
  assert.deepEqual([await toldOf(page), await rowsOf(page)], [[rows], ['phone']])
})

it('takes a later `load` for a stale cache, on the device whose first one was shared', async (t) => {
  const device = await newDevice(t, 'uploader', { storage: 'memory' })
  const load = (rows) => `store.load(() => store.setState({ rows: ${JSON.stringify(rows)} }))`
  const first = await work(device, load(['a']))
  await first.evaluate("store.setState({ rows: ['b'] }), node.settled().then(() => node.read())")
  const page = await work(device, load(['a', 'stale']))
  await page.evaluate('node.read()')
  assert.deepEqual([await rowsOf(page), await toldOf(page)], [['b'], []])
})

it('keeps showing a lost load that cannot be stored, until the app decides', async (t) => {
  await work(await newDevice(t, 'full'), "add('shared')")
  const prepare = `{
    const { put } = IDBObjectStore.prototype
    IDBObjectStore.prototype.put = function (value, key) {
      if (value.copies?.length) queueMicrotask(() => this.transaction.abort())
      return put.call(this, value, key)
    }
    delete IDBTransaction.prototype.commit
  }`
  const device = await newDevice(t, 'full', { isPersisted: true })
  const page = await device.visit({ stored: { rows: ['mine'] }, prepare })
  await page.waitForEvent('console', (message) => message.text().includes('STORAGE_FAILED'))
  await page.waitForFunction('told.length > 0')
  assert.match(await page.evaluate("localStorage.getItem('app')"), /mine/)
  await page.evaluate('told[0].add()')
  await showsRows(page, ['shared', 'mine'])
})

it("reports what no longer fits of an earlier page's stored change", async (t) => {
  const settings = { offline: true }
  const [laptop, phone] = await Promise.all([0, 1].map(() => newDevice(t, 'stored', settings)))
  const first = await work(laptop, "add('a')")
  await first.evaluate("setNetwork(false), add('b'), node.close()")
  await closePage(first)
  await work(phone, 'store.setState({ rows: null })')
  const page = await laptop.visit()
  await page.waitForFunction('rejected.length > 0')
  assert.deepEqual(await page.evaluate('rejected'), [
    ['SYNC_CONFLICT', [{ path: ['rows'], value: ['b'] }]],
  ])
})

/** Whether the browser has a copy of a room. */
const hasCopy = (page, room) =>
  page.evaluate(async (name) => {
    const { platform } = node[Symbol.for('conflux.context')]
    const database = platform.database(name)
    const [keys] = await database.read(['keys']).finally(() => database.close())
    return keys.length > 0
  }, `conflux:room:${url}:${room}`)

for (const offline of [false, true]) {
  it(`offline: ${offline}: a store's logout clears its rooms, and its unsent work waits for its owner`, async (t) => {
    const [room, earlier, other] = ['logout', 'earlier', 'other'].map(
      (name) => `${name}-${offline}`,
    )
    const device = await newDevice(t, room, { offline })
    await leave(await work(device, "add('private')", { room: earlier }))
    const page = await work(device, "add('saved')")
    await page.evaluate((room) => {
      const app = { methods: { add: (n) => n }, reduce: (sum = 0, n) => sum + (n ?? 0) }
      const channel = { ...globalThis.channel, room, WebSocket }
      return (globalThis.plain = conflux({ ...app, channel })).perform('add', [1])
    }, other)
    for (const name of [room, earlier, other]) while (!(await hasCopy(page, name)));
    await page.evaluate('setNetwork(false)')
    await page.waitForFunction('!node.status().connected')
    await page.evaluate(`add('unsent')
      store.logout(() => store.setState(store.getInitialState(), true))
      store.conflux.disconnect()`)
    const copies = await Promise.all([room, earlier, other].map((name) => hasCopy(page, name)))
    assert.deepEqual([copies, await rowsOf(page)], [[false, false, true], []])
    assert.equal(await page.evaluate("plain.perform('add', [2]).then(() => plain.getState())"), 3)
    await closePage(page)

    const bob = await work(device, "add('bob')", { user: 'bob' })
    assert.deepEqual(await rowsOf(bob), ['saved', 'bob'])
    await bob.evaluate('store.logout(() => {}), store.conflux.disconnect()')
    await closePage(bob)
    await eventually(await device.visit(), "store.getState().rows.join() === 'saved,bob,unsent'")
  })
}

it("a logout clears the store's rooms in a page that has not connected", async (t) => {
  const device = await newDevice(t, 'dashboard')
  const page = await work(device, "add('private')")
  await page.evaluate('node.close()')
  assert.equal(await hasCopy(page, 'dashboard'), true)
  const dashboard = await device.visit({ autoConnect: false })
  await dashboard.evaluate('store.logout(() => {}), store.conflux.disconnect()')
  assert.equal(await hasCopy(page, 'dashboard'), false)
})

it('docs/life-of-a-change.md: a logout resets the store, and empties the copies of all rooms', async (t) => {
  const { code } = (await snippets('docs/life-of-a-change.md')).find(({ code }) =>
    code.includes('signOut'),
  )
  const [room, other] = ['recipe', 'recipe-other']
  const device = await newDevice(t, room)
  const page = await work(device, "add('private')")
  // The store's own logout does not cover this room.
  await page.evaluate((room) => {
    const app = { methods: { add: (n) => n }, reduce: (sum = 0, n) => sum + (n ?? 0) }
    const plain = conflux({ ...app, channel: { ...globalThis.channel, room, WebSocket } })
    return plain.perform('add', [1]).then(() => plain.close())
  }, other)
  const copies = () => Promise.all([room, other].map((name) => hasCopy(page, name)))
  while ((await copies()).includes(false));

  await page.evaluate(`(async (fetch) => {
    const { logout } = await import('/conflux-wasm/background.js')
    store.logout(() => store.setState(store.getInitialState(), true))
    ${code.replace(/^import .*|^export /gm, '')}
    await signOut()
  })(() => ({ ok: true }))`)
  assert.deepEqual([await rowsOf(page), await copies()], [[], [false, false]])

  const elsewhere = await newDevice(t, room)
  assert.deepEqual(await rowsOf(await work(elsewhere, "add('bob')", { user: 'bob' })), [
    'private',
    'bob',
  ])
})
