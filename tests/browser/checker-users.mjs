// Users in a browser for the checker in tests/checker. They have several tabs, which reload and crash.
/* global user */
import { after } from 'node:test'
import { fileURLToPath } from 'node:url'
import { startServer } from '../checker/server.mjs'
import { SHARED } from '../checker/turn-steps.mjs'
import { NOBODY } from '../checker/viewer.mjs'
import { packageDir } from '../node/support.mjs'
import { bundlePage } from './bundle-page.mjs'
import { createGate } from './gated-site.mjs'
import { serve } from './static.mjs'
import { VISIBLE, crash, launch } from './support.mjs'

const browser = await launch()
after(() => browser.close())

/** Waits for the writes that the page has begun. No crash can be survived before they end. */
const flushStorage = async () => {
  const done = (request) => new Promise((resolve) => (request.onsuccess = resolve))
  for (const { name } of await indexedDB.databases()) {
    const database = (await done(indexedDB.open(name))).target.result
    for (const store of database.objectStoreNames)
      await done(database.transaction(store).objectStore(store).count())
    database.close()
  }
}

const TOKEN_ROUTE = /\/token\?/
const ENGINE_FILES = { script: '**/sharedengine.js', wasm: '**/*.wasm' }

/** Waits until a page shows the first view, if its token has come with one. */
const showsView = async (page, token) => {
  if ((await (await token).text()).includes('\n')) await page.evaluate('user.shows()')
}

const openDevice = async (origin, device, visit) => {
  const context = await browser.newContext(VISIBLE)
  const isShared = device.name === SHARED
  const firstView = Boolean(visit)
  let gate = visit && createGate()
  if (visit)
    await context.route(ENGINE_FILES[visit.holds], async (route) => route.continue(await gate))
  /** A tab that has left the app is used again, which is faster than a new one. */
  const idleTabs = []
  const reports = new Map()
  await context.exposeBinding('report', ({ page }, event) => reports.get(page)(event))
  context.on('weberror', (event) =>
    reports.get(event.page())({ is: 'uncaught', stack: event.error().stack }),
  )

  const open = async (releases, report, presumed) => {
    const page = idleTabs.pop() ?? (await context.newPage())
    const call = (name) => (argument) =>
      page.evaluate(([name, argument]) => user[name](argument), [name, argument])
    reports.set(page, report)
    const query = encodeURIComponent(
      JSON.stringify({ ...device, firstView, isShared, presumed, releases }),
    )
    const token = gate && page.waitForResponse(TOKEN_ROUTE)
    await page.goto(`${origin}/?${query}`)
    await (gate ? showsView(page, token) : call('loaded')())
    if (isShared) await call('asked')()
    const names = await page.evaluate('Object.keys(user)')
    return {
      ...Object.fromEntries(names.map((name) => [name, call(name)])),
      mayClose: () => true,
      close: () => page.goto(`${origin}/elsewhere.html`).then(() => idleTabs.push(page)),
      crash: () => page.evaluate(flushStorage).then(() => crash(page)),
    }
  }
  const setSession = (value) =>
    value === NOBODY
      ? context.clearCookies()
      : context.addCookies([{ name: 'session', value, url: origin, httpOnly: true }])
  const setOffline = async (isOffline) => {
    if (isOffline) await context.route(TOKEN_ROUTE, (route) => route.abort())
    else await context.unroute(TOKEN_ROUTE)
  }
  return {
    open,
    setSession,
    setOffline,
    letLoad: () => (gate = void gate.open()),
    close: () => context.close(),
  }
}

export const startWorld = async (t) => {
  const file = fileURLToPath(new URL('../checker/page.js', import.meta.url))
  // The package's `sideEffects: false` does not apply to clock.mjs.
  const options = {
    external: ['/background.js', '/shared.js', '/text.js'],
    ignoreAnnotations: true,
  }
  const origin = await serve(t, packageDir, {
    '/': '<!doctype html><body><script type="module" src="checker.js"></script>',
    '/elsewhere.html': '<!doctype html>',
    '/checker.js': await bundlePage(file, options),
  })
  const server = await startServer(t, [origin])
  return { server, openDevice: (device, visit) => openDevice(origin, device, visit) }
}
