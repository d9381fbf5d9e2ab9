// Storage permissions, with the real settings of Chromium or Firefox.
/* global make, errors */
import assert from 'node:assert/strict'
import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises'
import os from 'node:os'
import path from 'node:path'
import { it } from 'node:test'
import puppeteer from 'puppeteer-core'
import { packageDir, startRelay } from '../node/support.mjs'
import { counterApp, importApp, serve } from './static.mjs'
import { args, engine, executablePath, firefoxPath } from './support.mjs'

const isFirefox = engine === 'firefox'
/** The value of both browsers' cookie setting that blocks all cookies. */
const BLOCK = 2

/**
 * Launches a browser, and returns a function that loads the app in its tab. Uncaught errors are
 * added to `errors`.
 */
const launch = async (t, cookies) => {
  const userDataDir = await mkdtemp(path.join(os.tmpdir(), 'conflux-profile-'))
  await mkdir(path.join(userDataDir, 'Default'))
  await writeFile(
    path.join(userDataDir, 'Default/Preferences'),
    JSON.stringify({ profile: { default_content_setting_values: { cookies } } }),
  )
  const firefox = {
    browser: 'firefox',
    executablePath: firefoxPath,
    extraPrefsFirefox: { 'network.cookie.cookieBehavior': cookies ?? 0 },
  }
  const browser = await puppeteer.launch({
    userDataDir,
    timeout: 0,
    ...(isFirefox ? firefox : { executablePath, args }),
  })
  t.after(() => browser.close().then(() => rm(userDataDir, { recursive: true, maxRetries: 20 })))
  const app = `${counterApp()}
    for (const name of ['error', 'unhandledrejection']) addEventListener(name, (event) => errors.push('uncaught ' + (event.error ?? event.reason)))`
  const origin = await serve(t, packageDir, { '/app.js': app })
  const page = await browser.newPage()
  return async () => {
    await page.goto(origin)
    await importApp(page)
    return page
  }
}

it('with cookies blocked', async (t) => {
  const load = await launch(t, BLOCK)
  const run = async (...script) => (await load()).evaluate(...script)

  await t.test(
    "an elastic cluster's node shows the initial state and rejects with the reason",
    async () => {
      const outcome = await run(async () => {
        const node = make()
        const rejections = await Promise.all(
          [node.ready, node.perform('add', [7])].map((call) =>
            call.catch(({ code, message }) => `${code}: ${message}`),
          ),
        )
        const { phase } = node.status()
        await node.close()
        return [node.getState(), phase, ...rejections, ...errors]
      })
      assert.deepEqual(outcome, [
        0,
        'refused',
        ...Array(3).fill(
          'UNSUPPORTED: the browser denies storage to this page: are cookies blocked?',
        ),
      ])
    },
  )

  await t.test(
    'a fixed cluster works, or names the reason if BroadcastChannel is denied too',
    async () => {
      const outcome = await run(async () => {
        try {
          return String(
            await make({
              id: 'a',
              clusterSize: 1,
              channel: { name: 'broadcast', channel: 'c' },
            }).perform('add', [7]),
          )
        } catch ({ code, message }) {
          return `${code}: ${message}`
        }
      })
      assert.match(outcome, isFirefox ? /^UNSUPPORTED: .*SecurityError.*cookies/ : /^7$/)
    },
  )

  await t.test('a room works, without storing anything', async (t) => {
    const relay = await startRelay({ args: ['--memory', '--allow-origin', '*'] })
    t.after(() => relay.stop())
    for (const offline of [false, true]) {
      const channel = { name: 'websocket', url: `ws://127.0.0.1:${relay.port}/ws`, room: 'r' }
      const outcome = await run(
        async (options) => [await make(options).perform('add', [7]), ...errors].join('\n'),
        { channel, offline },
      )
      assert.equal(outcome, '7')
    }
  })
})

it('persistent storage is requested on each visit, only once where that prompts, and never if the app opts out', async (t) => {
  const load = await launch(t)
  const visit = async (options) => {
    const page = await load()
    await page.evaluate((options) => {
      const persist = navigator.storage.persist.bind(navigator.storage)
      globalThis.requests = 0
      navigator.storage.persist = () => ++globalThis.requests && persist()
      return make(options).ready
    }, options)
    await page.mouse.click(10, 10)
    return page.evaluate('requests')
  }
  assert.deepEqual(
    [await visit({ persistentStorage: false }), await visit({}), await visit({})],
    [0, 1, isFirefox ? 0 : 1],
  )
  await assert.rejects(
    visit({ persistentStorage: 'no' }),
    /`persistentStorage` must be true or false, and is "no"/,
  )
})
