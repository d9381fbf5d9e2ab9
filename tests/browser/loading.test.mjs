// Loading the package in Chromium: failed requests, strict policies, service workers and
// prerendering.
/* global make, errors */
import assert from 'node:assert/strict'
import { spawn } from 'node:child_process'
import { EventEmitter, once } from 'node:events'
import { mkdtemp, rm } from 'node:fs/promises'
import os from 'node:os'
import path from 'node:path'
import { json } from 'node:stream/consumers'
import { after, describe, it } from 'node:test'
import { packageDir, startRelay } from '../node/support.mjs'
import { counterApp, importApp, serve } from './static.mjs'
import { args, executablePath, launch, openPage } from './support.mjs'

const browser = await launch()
const relay = await startRelay({ args: ['--memory', '--allow-origin', '*'] })
after(() => Promise.all([browser.close(), relay.stop()]))

const room = (name) =>
  JSON.stringify({ name: 'websocket', url: `ws://127.0.0.1:${relay.port}/ws`, room: name })
const open = async (t, routes) => {
  const context = await browser.newContext()
  t.after(() => context.close())
  return openPage(context, await serve(t, packageDir, { '/app.js': counterApp(), ...routes }))
}
/** Runs in the page. Returns 7, or the error. */
const add = async (options) => {
  try {
    return await make(options).perform('add', [7])
  } catch ({ code, message }) {
    return `${code}: ${message}`
  }
}

describe('the WebAssembly module', () => {
  it('is requested again after a broken download and a cached wrong file', async (t) => {
    const faults = [
      (response) => new Promise(() => response.write('\0asm', () => response.destroy())),
      (response) => response.setHeader('cache-control', 'max-age=3600') && 'not a module',
    ]
    const page = await open(t, { '/conflux_bg.wasm': (response) => faults.shift()?.(response) })
    await importApp(page)
    assert.deepEqual([await page.evaluate(add), faults], [7, []])
  })

  it('may stay unavailable: the import succeeds, conflux() names the cause, and recovers', async (t) => {
    let requests = 0
    const page = await open(t, {
      '/conflux_bg.wasm': (response) => void (response.statusCode = ++requests > 3 ? 200 : 503),
    })
    await importApp(page)
    assert.match(await page.evaluate(add), /^CANNOT_LOAD: .*503.*conflux_bg\.wasm/)
    await page.waitForFunction('try { Boolean(make()) } catch { false }')
    assert.deepEqual([await page.evaluate(add), requests], [7, 4])
  })

  for (const entry of ['browser', 'inline']) {
    it(`is not needed to import ${entry}.js in a browser without WebAssembly`, async (t) => {
      const page = await open(t, { '/app.js': counterApp(entry) })
      await page.evaluate('delete globalThis.WebAssembly')
      await importApp(page)
      assert.match(
        await page.evaluate(add),
        /^CANNOT_LOAD: .*WebAssembly is disabled in this browser$/,
      )
    })
  }
})

describe('the workers', () => {
  const trusted = (name) => [
    'content-security-policy',
    `require-trusted-types-for 'script'; trusted-types ${name}`,
  ]
  const COEP = ['cross-origin-embedder-policy', 'require-corp']

  /**
   * Starts a node in a page with this header. The page claims to be hidden, so that the node needs
   * both workers.
   */
  const start = async (t, header, { routes, script = '' } = {}) => {
    const html = `<script>
      ${script}
      Object.defineProperty(document, 'hidden', { value: true })
      var warnings = []
      console.warn = (text) => warnings.push(text)
      var outcome = new Promise((resolve) => {
        Worker = class extends Worker {
          constructor(...args) {
            try { super(...args) } catch (error) { resolve('error'); throw error }
            for (const event of ['message', 'error']) this.addEventListener(event, () => resolve(event))
          }
        }
      })</script>`
    const page = await open(t, {
      '/': (response) => response.setHeader(...header) && html,
      ...routes,
    })
    await importApp(page)
    assert.equal(await page.evaluate(add), 7)
    // A node that looks for its peer sets short timers.
    await page.evaluate(() => void make({ id: 'a', clusterSize: 2, channel: { name: 'memory' } }))
    return [await page.evaluate('outcome'), await page.evaluate('warnings')]
  }

  it('run under Trusted Types', async (t) =>
    assert.deepEqual(await start(t, trusted('conflux')), ['message', []]))

  it("run with only the page's default policy", async (t) => {
    const script = "trustedTypes.createPolicy('default', { createScriptURL: String })"
    assert.deepEqual(await start(t, trusted('default'), { script }), ['message', []])
  })

  it('run under COEP if their files have the header too', async (t) => {
    const route = (response) => void response.setHeader(...COEP)
    assert.deepEqual(await start(t, COEP, { routes: { '/timer.js': route, '/ports.js': route } }), [
      'message',
      [],
    ])
  })

  for (const [name, header] of [
    ['Trusted Types', trusted('other')],
    ['COEP', COEP],
  ]) {
    it(`cause one warning when refused by ${name}`, async (t) => {
      const [outcome, warnings] = await start(t, header)
      assert.deepEqual([outcome, warnings.length], ['error', 1])
      assert.match(warnings[0], /the worker .*(timer|ports)\.js cannot start/)
    })
  }
})

it('a service worker joins a room with the inline entry', async (t) => {
  const worker = `${counterApp('inline')}
    onmessage = (event) => event.waitUntil(make({ channel: ${room('worker')} }).perform('add', [7]).then((n) => event.source.postMessage(n)))`
  const page = await open(t, { '/worker.js': worker })
  const answer = await page.evaluate(async () => {
    await navigator.serviceWorker.register('/worker.js', { type: 'module' })
    const { active } = await navigator.serviceWorker.ready
    active.postMessage(0)
    return new Promise(
      (resolve) => (navigator.serviceWorker.onmessage = ({ data }) => resolve(data)),
    )
  })
  assert.equal(answer, 7)
})

it('a release that adds a nested field without a new version is reported', async (t) => {
  const page = await open(t)
  const release = async (initial, version) => {
    await page.reload()
    await importApp(page)
    return page.evaluate(
      async ([initial, version]) => {
        await make({ version, migrate: () => initial, reduce: (state = initial) => state }).ready
        return errors.join()
      },
      [initial, version],
    )
  }
  assert.equal(await release({ view: { font: {} }, days: { '2026-01-01': 0 }, user: null }), '')
  assert.equal(
    await release({ view: { font: {} }, days: { '2026-01-02': 0 }, user: { name: '' } }),
    '',
    'data is not shape',
  )
  assert.match(
    await release({ view: { font: { size: 1 } }, days: {}, user: null }),
    /^VERSION_FORGOTTEN: the initial state has changed its shape/,
  )
  assert.equal(
    await release({ view: { font: { size: 1, bold: true } }, days: {}, user: null }, 2),
    '',
  )
})

it('a prerendered page connects only when it is opened', async (t) => {
  const events = new EventEmitter()
  const [prerendered, opened] = ['prerendered', 'opened'].map((name) => once(events, name))
  const origin = await serve(t, packageDir, {
    '/': `<script type="speculationrules">{ "prerender": [{ "urls": ["/next"] }] }</script>
      <script>fetch('/wait').then(() => (location.href = '/next'))</script>`,
    '/wait': () => prerendered.then(() => ''),
    '/emit': async (_, request) => String(events.emit(...(await json(request)))),
    '/next': `<script type="module">${counterApp()}
      const emit = (...event) => fetch('/emit', { method: 'POST', body: JSON.stringify(event) })
      let sockets = 0
      WebSocket = class extends WebSocket { number = ++sockets }
      const nodes = [make(), make({ channel: ${room('plain')} }), make({ channel: ${room('offline')}, offline: true })]
      const performs = nodes.map((node) => node.perform('add', [7]))
      await make({ channel: ${room('closed')} }).close()
      emit('prerendered', document.prerendering, sockets)
      emit('opened', await Promise.all(performs), sockets, errors)</script>`,
  })
  // Without Playwright, because an attached debugger disables prerendering.
  const profile = await mkdtemp(path.join(os.tmpdir(), 'conflux-profile-'))
  const flags = [
    '--headless',
    '--remote-debugging-port=0',
    '--disable-features=Prerender2MemoryControls',
    `--user-data-dir=${profile}`,
  ]
  const chrome = spawn(executablePath, [...args, ...flags, origin], { stdio: 'ignore' })
  t.after(async () => {
    if (chrome.kill()) await once(chrome, 'exit')
    await rm(profile, { recursive: true, force: true, maxRetries: 20 })
  })
  assert.deepEqual(await prerendered, [true, 0])
  assert.deepEqual(await opened, [[7, 7, 7], 2, []])
})
