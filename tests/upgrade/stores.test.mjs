// Stores of the previous release beside this build. There, `sync` without `merge` wrote patches, and
// a plain `set` could change Zustand's `keys`.
/* global zustand, store, node, rejected */
import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { cp, writeFile } from 'node:fs/promises'
import { createRequire } from 'node:module'
import path from 'node:path'
import { after, describe, it } from 'node:test'
import { buildSync } from 'esbuild'
import WebSocket from 'ws'
import { createStore } from 'zustand/vanilla'
import { closePage, eventually, launch, openContext, openPage } from '../browser/support.mjs'
import { openStore, warnings } from '../node/stores.mjs'
import { packageDir, startRelay } from '../node/support.mjs'
import { authorize, siteOf } from '../relay/app-server.mjs'
import { folderWith, eventually as until } from '../relay/support.mjs'
import { previous } from './previous.mjs'

const BUILDS = { old: previous.packageDir, new: packageDir }
const NEEDS_VERSION = /earlier Conflux release: increase `version`/

const site = folderWith()
await writeFile(path.join(site, 'blank.html'), '<!doctype html>')
for (const [name, folder] of Object.entries(BUILDS))
  await cp(folder, path.join(site, name), { recursive: true })
const relay = await startRelay({ args: ['--static-dir', site, '--data', folderWith()] })
const browser = await launch()
after(() => browser.close().then(() => relay.stop()))
const [{ text: library }] = buildSync({
  stdin: { contents: "export * from 'zustand/vanilla'", resolveDir: import.meta.dirname },
  bundle: true,
  globalName: 'zustand',
  write: false,
}).outputFiles

/** Runs in the page. `opened` resolves with `ready`, or with the error. */
const startStore = async ({ build, room, isDown, hasMigrate, ...options }) => {
  const { default: conflux } = await import(`/${build}/browser.js`)
  const { shared } = await import(`/${build}/zustand.js`)
  const sockets = []
  class Socket extends WebSocket {
    constructor(address) {
      sockets.push(super(isDown ? address.replace('/ws?', '/nothing?') : address))
    }
  }
  const where = room
    ? { channel: { name: 'websocket', url: `ws://${location.host}/ws`, room, WebSocket: Socket } }
    : { channel: { name: 'broadcast' }, cluster: 'app' }
  const migrate = ({ rows }) => ({ rows: rows.map(({ id, text }) => ({ id, title: text })) })
  globalThis.rejected = []
  globalThis.store = zustand.createStore(
    shared(() => ({ rows: [] }), {
      conflux,
      sync: ['rows'],
      onRejected: ({ code }) => rejected.push(code),
      ...where,
      ...(hasMigrate && { migrate }),
      ...options,
    }),
  )
  globalThis.node = store.conflux.node
  Object.assign(globalThis, {
    opened: node.ready.then(
      () => 'ready',
      ({ code, message }) => `${code}: ${message}`,
    ),
    add: (id) => store.setState(({ rows }) => ({ rows: [...rows, { id, text: id }] })),
    setNetwork(isUp) {
      isDown = !isUp
      if (isUp) node.reconnect()
      else sockets.forEach((socket) => socket.close())
    },
  })
}

/** A browser profile. Returns a function that opens a page of one build. */
const newDevice = async (t, settings) => {
  const context = await openContext(t, browser)
  return async (build, options) => {
    const page = await openPage(context, `http://${relay.address}/blank.html`)
    await page.addScriptTag({ content: library })
    await page.evaluate(startStore, { build, ...settings, ...options })
    return page
  }
}

const opened = (page) => page.evaluate('opened')
const work = async (page, script) => {
  assert.equal(await opened(page), 'ready')
  await page.evaluate(`${script}; Promise.resolve().then(() => node.settled())`)
  return page
}
const leave = async (page) => {
  await page.evaluate('node.close()')
  await closePage(page)
}
const shows = (page, rows) =>
  eventually(page, (json) => JSON.stringify(store.getState().rows) === json, JSON.stringify(rows))
const rowsOf = (ids) => [...ids].map((id) => ({ id, text: id }))
const rejectedIn = (page) => page.evaluate('rejected')

const PLACES = { tabs: () => ({}), 'a room': () => ({ room: randomUUID() }) }

for (const [name, place] of Object.entries(PLACES)) {
  describe(`in ${name}`, () => {
    it('data that was stored without `merge` stays untouched until `version` is higher', async (t) => {
      const visit = await newDevice(t, place())
      await leave(await work(await visit('old'), "add('a')"))

      const forgetful = await visit('new')
      await forgetful.evaluate("add('x')")
      const error = await opened(forgetful)
      assert.match(error, NEEDS_VERSION)
      assert.match(error, /^CANNOT_LOAD/)
      assert.doesNotMatch(error, /merge/)
      await eventually(forgetful, 'rejected.length > 0')
      await leave(forgetful)

      const old = await work(await visit('old'), "add('b')")
      await shows(old, rowsOf('ab'))
      await leave(old)
      await shows(await work(await visit('new', { version: 2 }), "add('c')"), rowsOf('abc'))
    })

    it('an open page without `merge` works beside a new one, until `version` is higher', async (t) => {
      const visit = await newDevice(t, place())
      const old = await work(await visit('old'), "add('a')")
      assert.match(await opened(await visit('new')), NEEDS_VERSION)
      await work(old, "add('b')")

      const page = await work(await visit('new', { version: 2 }), "add('c')")
      await eventually(old, "node.status().phase === 'outdated'")
      await shows(page, rowsOf('abc'))
      await shows(old, rowsOf('ab'))
    })

    it("an old page without `merge` refuses a new page's data of the same `version`", async (t) => {
      const visit = await newDevice(t, place())
      const page = await work(await visit('new'), "add('a')")
      assert.match(await opened(await visit('old')), /^CANNOT_LOAD.*raise `version`/)
      await shows(await work(page, "add('b')"), rowsOf('ab'))
    })

    it('of an old and a new page that start together without data, only one opens', async (t) => {
      const visit = await newDevice(t, place())
      const pages = await Promise.all(['old', 'new'].map((build) => visit(build)))
      const results = await Promise.all(pages.map(opened))
      assert.match(results.toSorted().join('\n'), /^CANNOT_LOAD.*`version`.*\nready$/)
    })

    for (const builds of [
      ['old', 'new'],
      ['new', 'old'],
    ]) {
      it(`\`merge: true\` and a plain \`set\` on \`keys\` are shared, with the ${builds[0]} page first`, async (t) => {
        const [withMerge, withKeys] = [await newDevice(t, place()), await newDevice(t, place())]
        const [merging, keyed] = [{}, {}]
        for (const build of builds) {
          const options = build === 'old' ? { merge: true } : {}
          merging[build] = await work(await withMerge(build, options), `add('${build[0]}')`)
          keyed[build] = await work(await withKeys(build, { sync: undefined, keys: ['rows'] }), '')
        }
        await work(keyed.old, "add('a')")
        for (const build of builds) {
          await shows(merging[build], rowsOf(builds.map(([letter]) => letter)))
          await shows(keyed[build], rowsOf('a'))
        }
      })
    }
  })
}

describe('unsent work in a journal', () => {
  /** The room has row `a`. The old page has edited it and added `b`, without a network. */
  const leaveUnsent = async (t, options) => {
    const settings = { room: randomUUID(), offline: true, ...options }
    const [laptop, phone] = [await newDevice(t, settings), await newDevice(t, settings)]
    const old = await work(await laptop('old'), "add('a')")
    await old.evaluate('setNetwork(false)')
    await eventually(old, '!node.status().connected')
    await old.evaluate("store.setState({ rows: [{ id: 'a', text: 'edited' }] }), add('b')")
    await leave(old)
    return { laptop, phone }
  }
  const UNSENT = [{ id: 'a', text: 'edited' }, ...rowsOf('b')]
  const loadsConversion = (page) =>
    page.evaluate(() => performance.getEntries().some(({ name }) => /sharedmigration/.test(name)))

  it('patches outlive a forgotten `version`, and are sent with a higher one', async (t) => {
    const { laptop, phone } = await leaveUnsent(t)
    const forgetful = await laptop('new')
    assert.match(await opened(forgetful), NEEDS_VERSION)
    await leave(forgetful)

    const other = await work(await phone('new', { version: 2 }), "add('p')")
    const page = await laptop('new', { version: 2, isDown: true })
    await shows(page, UNSENT)
    // Only its own migrated copy and a stored patch have this row.
    await page.evaluate(`store.setState(({ rows: [a, b] }) => ({ rows: [a, { ...b, text: 'new' }] }))
      setNetwork(true)`)
    await shows(other, [UNSENT[0], ...rowsOf('p'), { id: 'b', text: 'new' }])
    assert.deepEqual([await rejectedIn(page), await loadsConversion(page)], [[], false])
  })

  it('patches are converted by `migrate`, with code that loads on demand', async (t) => {
    const { laptop } = await leaveUnsent(t)
    const page = await work(await laptop('new', { version: 2, hasMigrate: true }), '')
    await shows(
      page,
      UNSENT.map(({ id, text }) => ({ id, title: text })),
    )
    assert.deepEqual([await rejectedIn(page), await loadsConversion(page)], [[], true])
  })

  it('a plain `set` on `keys` is sent', async (t) => {
    const { laptop, phone } = await leaveUnsent(t, { sync: undefined, keys: ['rows'] })
    const other = await work(await phone('new'), '')
    const page = await laptop('new')
    await shows(other, UNSENT)
    assert.deepEqual(await rejectedIn(page), [])
  })

  it('a plain `set` is handed back if its key has moved to `sync`', async (t) => {
    const { laptop } = await leaveUnsent(t, { sync: undefined, keys: ['rows'] })
    const page = await laptop('new', { sync: ['rows'], keys: undefined, version: 2 })
    await eventually(page, 'rejected.length > 0')
    await shows(page, rowsOf('a'))
  })
})

it('a server leaves a room without `merge` untouched until `version` is higher', async (t) => {
  warnings(t)
  const [data, errors] = [path.join(folderWith(), 'data'), []]
  const [requireOld, requireNew] = Object.values(BUILDS).map((folder) =>
    createRequire(path.join(folder, 'package.json')),
  )
  const deploy = async (require, options) => {
    const server = await require('conflux-wasm/server').createServer({
      ...require('conflux-wasm/redux').sharedOptions({ sync: ['rows'], ...options }),
      authorize,
      data,
      onError: ({ message }) => errors.push(message),
    })
    t.after(() => server.close())
    const url = `${siteOf(await server.listen(0, '127.0.0.1'))}/conflux`
    return [server, { room: 'r', url, headers: { cookie: 'ann' }, WebSocket }]
  }

  const [first, channel] = await deploy(requireOld)
  const options = { conflux: previous.conflux, sync: ['rows'], channel }
  const old = createStore(requireOld('conflux-wasm/zustand').shared(() => ({ rows: [] }), options))
  await old.conflux.node.ready
  old.setState({ rows: rowsOf('a') })
  await old.conflux.disconnect()
  await first.close()

  const [second, toSecond] = await deploy(requireNew)
  const forgetful = openStore(t, 'redux', { rows: [] }, { channel: toSecond })
  await assert.rejects(forgetful.node.ready, NEEDS_VERSION)
  // A reader alone does not make the server open the room.
  second.read('r').catch(() => {})
  await until(() => errors.some((message) => NEEDS_VERSION.test(message)))
  await second.close()

  const [, toThird] = await deploy(requireNew, { version: 2 })
  const page = openStore(t, 'redux', { rows: [] }, { channel: toThird, version: 2 })
  await page.node.ready
  assert.deepEqual(page.get().rows, rowsOf('a'))
})
