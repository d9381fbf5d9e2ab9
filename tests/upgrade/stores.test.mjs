// Stores of the previous release beside this build.
/* global zustand, store, node, rejected */
import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { cp, writeFile } from 'node:fs/promises'
import path from 'node:path'
import { after, describe, it } from 'node:test'
import { buildSync } from 'esbuild'
import { closePage, eventually, launch, openContext, openPage } from '../browser/support.mjs'
import { packageDir, startRelay } from '../node/support.mjs'
import { folderWith } from '../relay/support.mjs'
import { previous } from './previous.mjs'

const BUILDS = { old: previous.packageDir, new: packageDir }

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

/** Runs in the page. */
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

const work = async (page, script) => {
  await page.evaluate('node.ready.then(() => {})')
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

for (const [name, place] of Object.entries(PLACES))
  for (const builds of [
    ['old', 'new'],
    ['new', 'old'],
  ])
    it(`in ${name}, both builds share a store, with the ${builds[0]} page first`, async (t) => {
      const [visit, pages] = [await newDevice(t, place()), []]
      for (const build of builds) pages.push(await work(await visit(build), `add('${build[0]}')`))
      await work(pages[0], "add('a')")
      for (const page of pages) await shows(page, rowsOf([builds[0][0], builds[1][0], 'a']))
    })

describe('unsent work in a journal', () => {
  /** The room has row `a`. The old page has edited it and added `b`, without a network. */
  const leaveUnsent = async (t) => {
    const settings = { room: randomUUID() }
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

  it('shows offline, and is sent with a higher `version`', async (t) => {
    const { laptop, phone } = await leaveUnsent(t)
    const other = await work(await phone('new', { version: 2 }), "add('p')")
    const page = await laptop('new', { version: 2, isDown: true })
    await shows(page, UNSENT)
    // Only its own migrated copy and a stored change have this row.
    await page.evaluate(`store.setState(({ rows: [a, b] }) => ({ rows: [a, { ...b, text: 'new' }] }))
      setNetwork(true)`)
    await shows(other, [UNSENT[0], ...rowsOf('p'), { id: 'b', text: 'new' }])
    assert.deepEqual([await rejectedIn(page), await loadsConversion(page)], [[], false])
  })

  it('is converted by `migrate`, with code that loads on demand', async (t) => {
    const { laptop } = await leaveUnsent(t)
    const page = await work(await laptop('new', { version: 2, hasMigrate: true }), '')
    await shows(
      page,
      UNSENT.map(({ id, text }) => ({ id, title: text })),
    )
    assert.deepEqual([await rejectedIn(page), await loadsConversion(page)], [[], true])
  })
})
