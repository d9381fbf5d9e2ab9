// The checker in tests/checker, with users whose pages have `offline`, and also reload and crash.
/* global user */
import { after, it } from 'node:test'
import { fileURLToPath } from 'node:url'
import { checkSeeds } from '../checker/check.mjs'
import { startServer } from '../checker/server.mjs'
import { packageDir } from '../node/support.mjs'
import { bundlePage } from './bundle-page.mjs'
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

const openUser = async (origin, { report, ...query }) => {
  const context = await browser.newContext(VISIBLE)
  await context.exposeFunction('report', report)
  context.on('weberror', (event) => report({ is: 'uncaught', stack: event.error().stack }))
  let page = await context.newPage()
  const call = (name) => (argument) =>
    page.evaluate(([name, argument]) => user[name](argument), [name, argument])
  const load = async () => {
    await page.goto(`${origin}/?${new URLSearchParams(query)}`)
    await call('loaded')()
  }
  await load()
  const names = ['ready', 'view', 'take', 'save', 'catchUp']
  return {
    ...Object.fromEntries(names.map((name) => [name, call(name)])),
    reload: load,
    async crash() {
      await page.evaluate(flushStorage)
      await crash(page)
      page = await context.newPage()
      await load()
    },
    close: () => context.close(),
  }
}

it('what users write is saved or handed back, also through reloads and crashes', async (t) => {
  const file = fileURLToPath(new URL('../checker/page.js', import.meta.url))
  // The package's `sideEffects: false` does not apply to clock.mjs.
  const options = { external: ['/shared.js', '/text.js'], ignoreAnnotations: true }
  const origin = await serve(t, packageDir, {
    '/': '<!doctype html><body><script type="module" src="checker.js"></script>',
    '/checker.js': await bundlePage(file, options),
  })
  const server = await startServer(t, [origin])
  await checkSeeds(t, { server, openUser: (user) => openUser(origin, user) }, { turns: 30 })
})
