// The single HTML file of the quick start, with a server on another origin as its CDN.
import assert from 'node:assert/strict'
import { readFile } from 'node:fs/promises'
import path from 'node:path'
import { it } from 'node:test'
import { packageDir } from '../node/support.mjs'
import { serve } from './static.mjs'
import { launch, openPage } from './support.mjs'

const [, html] = /```html\n([^]*?)```/.exec(await readFile('docs/quick-start.md', 'utf8'))
const [CDN, pinned] = /https:\S+conflux-wasm@([\d.]+)/.exec(html)

/** Chromium refuses such a SharedWorker if its feature DataUrlWorkerOpaqueOrigin is on. */
const allowsDataUrl = (page) =>
  page.evaluate(`new Promise((resolve) => {
    const worker = (window.probe = new SharedWorker('data:text/javascript,onconnect = ({ ports }) => ports[0].postMessage(0)'))
    worker.port.onmessage = () => resolve(true)
    worker.onerror = () => resolve(false)
  })`)

it('names the current version exactly, because a CDN caches each file of a range separately', async () => {
  assert.equal(
    JSON.parse(await readFile(path.join(packageDir, 'package.json'), 'utf8')).version.split('-')[0],
    pinned,
  )
})

it('shares a state between two tabs, and starts the workers that the browser allows', async (t) => {
  const names = [
    'browser.js',
    'conflux.js',
    'conflux_bg.wasm',
    'offline.js',
    'timer.js',
    'ports.js',
  ]
  const cors = (response) => void response.setHeader('access-control-allow-origin', '*')
  const cdn = await serve(
    t,
    packageDir,
    Object.fromEntries(names.map((name) => [`/${name}`, cors])),
  )
  // Records the workers that have answered.
  const spy = `<script>
    answered = new Set()
    for (const name of ['Worker', 'SharedWorker']) {
      window[name] = class extends window[name] {
        constructor(...args) {
          super(...args)
          ;(this.port ?? this).addEventListener('message', () => answered.add(name))
          if (name === 'Worker') this.postMessage({ id: 0, ms: 0 })
        }
      }
    }
    // Only hidden pages use the timer.
    Object.defineProperty(document, 'hidden', { value: true })
  </script>`
  const origin = await serve(t, 'no-files', {
    '/': html.replace(CDN, cdn).replace('<button', `${spy}$&`),
  })
  const browser = await launch()
  const context = await browser.newContext()
  t.after(() => context.close().then(() => browser.close()))
  const tabs = [await openPage(context, origin), await openPage(context, origin)]
  for (const tab of tabs)
    await tab.waitForFunction("document.querySelector('button').onclick !== null")
  await tabs[1].evaluate("document.querySelector('button').click()")
  const workers = (await allowsDataUrl(await openPage(context, cdn))) ? 2 : 1
  const isDone = `document.querySelector('button').textContent === '1' && answered.size === ${workers}`
  for (const tab of tabs) await tab.waitForFunction(isDone, null, { polling: 50 })
})
