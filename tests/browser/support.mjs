// Helpers that the browser tests share: browsers, a relay that serves the test page, and tabs.
import assert from 'node:assert/strict'
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { cp, mkdtemp, rm, writeFile } from 'node:fs/promises'
import os from 'node:os'
import path from 'node:path'
import { after } from 'node:test'
import { setTimeout as sleep } from 'node:timers/promises'
import { fileURLToPath } from 'node:url'
import * as esbuild from 'esbuild'
import { chromium, firefox } from 'playwright-core'
import { packageDir, startRelay } from '../node/support.mjs'
import { launchFirefox, launchWebKit } from './webdriver.mjs'

export const executablePath = process.env.CHROMIUM ?? '/usr/bin/chromium'
/** The same without a user interface, where that suffices and is there: pages start three times as fast. */
const headless = process.env.CHROMIUM_HEADLESS ?? executablePath
export const args = [
  '--no-sandbox',
  '--disable-gpu',
  '--disable-quic',
  '--no-first-run',
  '--disable-background-networking',
  '--disable-component-update',
  '--disable-sync',
]

export const firefoxPath = process.env.FIREFOX ?? '/usr/bin/firefox-esr'

/** The engine under test: `chromium`, `firefox` or `webkit`. */
export const engine = process.env.CONFLUX_ENGINE ?? 'chromium'

/** How often tests repeat what must always work. `CONFLUX_ROUNDS=20` runs the long versions. */
export const ROUNDS = Number(process.env.CONFLUX_ROUNDS ?? 1)

/** Test options that skip a test, with a reason, in engines other than Chromium for which a reason is given. */
export const leftOut = (reasons) => ({ skip: engine === 'chromium' ? false : (reasons[engine] ?? reasons.others ?? false) })

export const launch = (which = engine, chromiumArgs = []) => {
  switch (which) {
    case 'chromium':
      return chromium.launch({ executablePath: headless, args: [...args, ...chromiumArgs] })
    case 'firefox':
      return firefox.launch({ channel: 'moz-firefox', executablePath: firefoxPath })
    case 'webkit':
      return launchWebKit()
    default:
      throw new Error(`there is no engine ${which}`)
  }
}

/**
 * Launches Chromium as users run it: without Playwright's own settings, under which no page is ever frozen, hidden or
 * kept in the back/forward cache. `within` may change the command that starts it.
 */
export const launchPlain = async (more, within = (profile, command) => command) => {
  const profile = await mkdtemp(path.join(os.tmpdir(), 'conflux-profile-'))
  // Start with a blank page. The page for new tabs is replaced while it loads, and a client that connects at that
  // moment waits for ever.
  const options = [...args, ...more, '--remote-debugging-port=0', `--user-data-dir=${profile}`, 'about:blank']
  const [program, ...rest] = within(profile, [executablePath, ...options])
  const chrome = spawn(program, rest, { stdio: ['ignore', 'ignore', 'pipe'] })
  const url = await new Promise((resolve, reject) => {
    let text = ''
    chrome.stderr.on('data', (data) => {
      text += data
      const found = /ws:\/\/\S+/.exec(text)
      if (found) resolve(found[0])
    })
    chrome.once('exit', () => reject(new Error(`Chromium ended: ${text}`)))
  })
  const browser = await chromium.connectOverCDP(url, { noDefaults: true }).catch((error) => {
    chrome.kill()
    throw error
  })
  return {
    context: browser.contexts()[0],
    close: async () => {
      const ended = once(chrome, 'exit')
      await browser.close()
      chrome.kill()
      await ended
      await rm(profile, { recursive: true, force: true, maxRetries: 20 })
    },
  }
}

/** Launches a browser whose tabs really hide each other, with one context. */
export const launchHiding = async () => {
  switch (engine) {
    case 'chromium':
      return launchPlain(['--headless'])
    case 'firefox':
      return launchFirefox(firefoxPath)
    default: {
      const browser = await launch()
      const context = await browser.newContext()
      return { context, close: () => context.close().then(() => browser.close()) }
    }
  }
}

/** Starts a relay that serves the test page, a blank page and the package. */
export const startSite = async () => {
  const folder = await mkdtemp(path.join(os.tmpdir(), 'conflux-site-'))
  await cp(new URL('page.html', import.meta.url), path.join(folder, 'page.html'))
  await writeFile(path.join(folder, 'blank.html'), '<!doctype html>')
  await cp(packageDir, path.join(folder, 'conflux-wasm'), { recursive: true })
  // In one file, as most apps are: hundreds of pages start here, and each would fetch twenty.
  await esbuild.build({
    entryPoints: [fileURLToPath(new URL('tab.js', import.meta.url))],
    // Beside the module and the workers, which it looks for there.
    outfile: path.join(folder, 'conflux-wasm/tab.js'),
    alias: { 'conflux-wasm': packageDir },
    bundle: true,
    format: 'esm',
  })
  const rooms = await mkdtemp(path.join(os.tmpdir(), 'conflux-rooms-'))
  const start = (port) => startRelay({ port, args: ['--static-dir', folder, '--data', rooms] })
  let relay = await start(0)
  const { port } = relay
  return {
    origin: `http://127.0.0.1:${port}`,
    /** Stops the relay and starts it again; `meanwhile` is called while it is away. */
    restart: async (signal, meanwhile) => {
      await relay.stop(signal)
      await meanwhile?.()
      relay = await start(port)
    },
    stop: async () => {
      await relay.stop()
      await rm(folder, { recursive: true })
      await rm(rooms, { recursive: true })
    },
  }
}

/** The site and a browser, for all tests of a file. */
export const openSite = async () => {
  const site = await startSite()
  const browser = await launch()
  after(async () => {
    await browser.close()
    await site.stop()
  })
  return { site, browser }
}

/** Options for a context whose pages are visible. Playwright's always are, but WebKit's are hidden tabs by default. */
export const VISIBLE = engine === 'webkit' ? { windows: true } : {}

/** Opens a browser profile with visible pages, until the end of the test. */
export const openContext = async (t, browser) => {
  const context = await browser.newContext(VISIBLE)
  t.after(() => context.close())
  return context
}

/** Opens a page. An uncaught error in the page fails the test. */
export const openPage = async (context, address) => {
  const page = await context.newPage()
  // Firefox logs these when a WebSocket or a request cannot connect or a navigation closes it, and its driver reports them as exceptions.
  const notices = /^Firefox can’t establish a connection to the server at ws|was interrupted while the page was loading\.$|^The Same Origin Policy disallows .*CORS request did not succeed/
  const isNotice = ({ message }) => engine === 'firefox' && notices.test(message)
  page.on('pageerror', (error) => assert.ok(isNotice(error), `the page threw: ${error.stack || error}`))
  await page.goto(address)
  return page
}

/** Opens a site's blank page under a name that is no secure context, unlike 127.0.0.1. */
export const openInsecure = async (t, origin) => {
  const firefoxUserPrefs = { 'network.dns.localDomains': 'app.test' }
  const browser = await {
    chromium: () => chromium.launch({ executablePath, args: [...args, '--host-resolver-rules=MAP app.test 127.0.0.1'] }),
    firefox: () => firefox.launch({ channel: 'moz-firefox', executablePath: firefoxPath, firefoxUserPrefs }),
    webkit: () => launchWebKit([`--proxy=${origin}`]),
  }[engine]()
  t.after(() => browser.close())
  return openPage(await browser.newContext(VISIBLE), `${origin.replace('127.0.0.1', 'app.test')}/blank.html`)
}

/** Opens one tab of an elastic cluster. `id` becomes part of the values that the tab performs. */
export const openTab = async (context, origin, name, id, more = {}) => {
  const page = await openPage(context, `${origin}/page.html?${new URLSearchParams({ name, id, ...more })}`)
  // Poll with a timer: by default Playwright waits for animation frames, which hidden pages do not have.
  await page.waitForFunction('window.tab !== undefined', null, { polling: 50 })
  return page
}

/** Waits until an expression is truthy in a page. Unlike `waitForFunction`, this awaits a promise before it tests the result. */
export const eventually = async (page, source, arg) => {
  const deadline = Date.now() + 30_000
  while (!(await page.evaluate(source, arg))) {
    assert.ok(Date.now() < deadline, `still false after 30 s: ${source}`)
    await sleep(20)
  }
}

/** Waits until no Web Lock with `part` in its name is held. Browsers release a page's locks some time after it has closed. */
export const unlocked = (page, part = '') =>
  eventually(page, async (part) => !(await navigator.locks.query()).held.some(({ name }) => name.includes(part)), part)

/** Closes a tab as a user does. In Firefox, `page.close()` alone skips `beforeunload`. */
export const closePage = async (page) => {
  if (engine !== 'firefox') return page.close()
  await Promise.all([page.waitForEvent('close'), page.close({ runBeforeUnload: true })])
}

/** Kills a tab without any event in the page, as the system would. In engines where that is impossible, closes it. */
export const crash = async (page) => {
  if (engine !== 'chromium') return page.close()
  const session = await page.context().newCDPSession(page)
  const crashed = new Promise((resolve) => page.once('crash', resolve))
  // This call is never answered, because the tab crashes.
  session.send('Page.crash').catch(() => {})
  await crashed
  await page.close()
}

/** Opens the tabs of a fixed cluster all at once, spread over the browser profiles in `contexts`. */
export const openTabs = async (contexts, origin, { name, size, channel = 'broadcast', ...more }) => {
  const pages = await Promise.all(
    Array.from({ length: size }, (_, i) => contexts[i % contexts.length].newPage()),
  )
  await Promise.all(
    pages.map(async (page, i) => {
      page.on('pageerror', (error) => assert.fail(`the page threw: ${error.stack || error}`))
      const query = new URLSearchParams({ name, size, channel, id: `tab-${i + 1}`, ...more })
      await page.goto(`${origin}/page.html?${query}`)
      await page.waitForFunction('window.tab !== undefined')
    }),
  )
  return pages
}

/** Waits until the tabs have sent no frame for a second. Returns a function that counts the frames sent so far. */
export const silence = async (pages) => {
  const sent = async () => {
    const counts = pages.map((page) => page.evaluate('tab.status().counters.framesSent'))
    return (await Promise.all(counts)).reduce((sum, count) => sum + count)
  }
  for (let before, now = await sent(); before !== now; ) {
    await pages[0].evaluate('new Promise((done) => setTimeout(done, 1000))')
    before = now
    now = await sent()
  }
  return sent
}

export const state = (page) => page.evaluate('tab.state()')
export const acknowledged = (page) => page.evaluate('tab.acknowledged')

/** Waits for a leader; returns its tab. */
export const leader = async (pages) => {
  // Not a poll in each page, which would keep running in the followers and slow them down.
  const deadline = Date.now() + 30_000
  for (;;) {
    const roles = await Promise.all(pages.map((page) => page.evaluate('tab.status().role')))
    if (roles.includes('leader')) return pages[roles.indexOf('leader')]
    assert.ok(Date.now() < deadline, `no leader after 30 s: ${roles}`)
    await sleep(50)
  }
}

/** Checks that all tabs have the same state, with every acknowledged value in it and no value twice. Returns it. */
export const check = async (pages, values) => {
  await Promise.all(pages.map((page) => page.evaluate('tab.node.read()')))
  const states = await Promise.all(pages.map(state))
  for (const other of states) assert.deepEqual(other, states[0])
  const counts = new Map()
  for (const value of states[0]) counts.set(value, (counts.get(value) ?? 0) + 1)
  for (const value of values) assert.equal(counts.get(value), 1, `${value} is there once`)
  for (const [value, count] of counts) assert.equal(count, 1, `${value} is there ${count} times`)
  return states[0]
}
