// `useView` in React, Vue, Svelte and Solid, on a page that `createServer`'s app has rendered.
import assert from 'node:assert/strict'
import { once } from 'node:events'
import { it } from 'node:test'
import express from 'express'
import { packageDir } from '../node/support.mjs'
import { methods, reduce, view } from '../private-app.mjs'
import { appServer, siteOf } from '../relay/app-server.mjs'
import { eventually } from '../relay/support.mjs'
import { bundlePage } from './bundle-page.mjs'
import { openContext, openPage, openSite } from './support.mjs'

const flags = ['OPTIONS_API', 'PROD_DEVTOOLS', 'PROD_HYDRATION_MISMATCH_DETAILS']
const define = Object.fromEntries(flags.map((it) => [`__VUE_${it}__`, 'false']))
const script = await bundlePage('tests/browser/private/page.js', { define })
const { site, browser } = await openSite()

const MARKUP = {
  react: (text) => `<p>${text}</p>`,
  vue: (text) => `<p>${text}</p>`,
  svelte: (text) => `<!--[--><p>${text}</p><!--]-->`,
  solid: (text) => `<p data-hk="0">${text}</p>`,
}
const ann = { sub: 'ann' }

for (const [library, markup] of Object.entries(MARKUP)) {
  it(`${library} keeps a view current without flicker, until a revocation or a logout`, async (t) => {
    const seen = { views: 0, role: 'write' }
    const server = await appServer(t, {
      methods,
      reduce,
      sealKeys: ['a key that only this test uses to seal'],
      authorize: () => ({ ...ann, role: seen.role }),
      view: (...args) => (seen.views++, view(...args)),
    })
    const hide = (value, as = ann) => server.perform('r', 'hide', [value], { as })
    const app = express()
      .get('/', async (request, response) => {
        const first = await server.read('r', { as: ann })
        // The page must not stop at what the server has rendered.
        await hide('second')
        response.send(`<!doctype html><main>${markup(first.view)}</main>
          <script>rendered = { ...${JSON.stringify({ library, room: 'r', first })}, reduce: ${reduce} }</script>
          <script type="module" src="page.js"></script>`)
      })
      .get('/blank', (request, response) => response.send('<!doctype html>'))
      .get('/favicon.ico', (request, response) => response.end())
      .get('/page.js', (request, response) => response.type('js').send(script))
      .use('/conflux-wasm', express.static(packageDir))
    const httpServer = app.listen(0, '127.0.0.1')
    server.attach(httpServer)
    await once(httpServer, 'listening')
    t.after(() => httpServer.close().closeAllConnections())
    await hide('first')

    const context = await openContext(t, browser)
    const otherTab = await openPage(context, `${siteOf(httpServer)}/blank`)
    const page = await openPage(context, `${siteOf(httpServer)}/blank`)
    const complaints = []
    page.on('console', (it) => {
      const isComplaint = ['error', 'warning'].includes(it.type()) && /hydrat|warn/i.test(it.text())
      if (isComplaint) complaints.push(it.text())
    })
    await page.goto(siteOf(httpServer))
    const shows = (text) =>
      eventually(async () => (await page.evaluate('globalThis.texts?.at(-1)')) === text)
    await shows('second')
    await page.evaluate('node.ready')

    for (let i = 0; i < 10; i++) {
      await hide(i, { sub: 'bob' })
      await page.evaluate(`globalThis.rerender?.(${i})`)
    }
    await hide('third')
    await shows('third')
    assert.equal(seen.views, 3, 'one for the HTML, and one for each of two notes')

    await page.evaluate('node.reconnect()')
    await eventually(() => seen.views === 4)
    seen.role = undefined
    await server.fetch('/api/revocations', { method: 'POST', body: JSON.stringify(ann) })
    await shows('none')
    seen.role = 'write'
    await page.evaluate('node.reconnect()')
    await shows('third')

    // This page has not loaded that entry, and leaves the room all the same.
    await otherTab.evaluate(`import('/conflux-wasm/background.js')
      .then(({ logout }) => logout()).then(() => localStorage.clear())`)
    await shows('none')
    await eventually(() => page.evaluate('!node.status().connected'))

    // The rendered view does not come back while the next user's node connects, or without a node.
    assert.deepEqual(await page.evaluate('readWithoutAdmission()'), [null, null])
    const texts = ['first', 'second', 'third', 'none', 'third', 'none']
    assert.deepEqual([await page.evaluate('texts'), complaints], [texts, []])
  })
}

it('between tabs, sealing and views are a clear error', async (t) => {
  const page = await openPage(await openContext(t, browser), `${site.origin}/blank.html`)
  const errors = await page.evaluate(async () => {
    const { default: conflux } = await import('/conflux-wasm/browser.js')
    const { watchView } = await import('/conflux-wasm/view.js')
    const methods = {
      vote() {
        return this.seal(1, 'vote')
      },
    }
    const options = { cluster: 'poker', channel: { name: 'broadcast' }, optimistic: true }
    const node = conflux({ ...options, methods, reduce: (state, action) => action })
    const attempts = [node.perform('vote'), (async () => watchView(node, String, String))()]
    const results = await Promise.allSettled(attempts)
    return results.map(({ reason }) => `${reason?.code}: ${reason?.message}`)
  })
  for (const error of errors) assert.match(error, /^UNSUPPORTED: .*createServer/)
})
