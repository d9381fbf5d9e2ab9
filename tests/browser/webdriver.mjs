// The part of Playwright's page API that the tests need, over WebDriver, for browsers that Playwright cannot drive
// here. A WebDriver session does one thing at a time, in one tab, so commands are queued.
import { spawn } from 'node:child_process'
import { EventEmitter, once } from 'node:events'
import { readdirSync } from 'node:fs'
import { setTimeout as sleep } from 'node:timers/promises'
import { Script } from 'node:vm'
import { freePort } from '../node/support.mjs'
import { recordEvents, toEvent } from './page-events.mjs'

const TIMEOUT = 60_000
/** WebDriver's codes for the keys that the tests press. */
const KEYS = {
  Backspace: '\uE003', Enter: '\uE006', Shift: '\uE008', Control: '\uE009', End: '\uE010', Home: '\uE011',
  ArrowLeft: '\uE012', ArrowUp: '\uE013', ArrowRight: '\uE014', ArrowDown: '\uE015', Delete: '\uE017', Escape: '\uE00C',
}

/** Runs in the page: reports the result of `run`, or its error, and the recorded events. */
const report = `(run, resolve) => {
  const takeEvents = (${recordEvents})()
  const done = (result) => resolve({ ...result, events: takeEvents() })
  run().then((value) => done({ value }), (error) => done({ error: String(error) + (error?.stack ?? '') }))
}`

const isExpression = (source) => {
  try {
    // In parentheses, a block that starts a script would be read as an object.
    return !source.trimStart().startsWith('{') && Boolean(new Script(`(${source}\n)`))
  } catch {
    return false
  }
}

/** The script for `evaluate`. A page's Content Security Policy may forbid `eval`, so only statements use it. */
const scriptOf = (source) => {
  const code = isExpression(String(source)) ? `(${source}\n)` : `(0, eval)(${JSON.stringify(String(source))})`
  return `(${report})(async () => ${code}${typeof source === 'function' ? '(arguments[0])' : ''}, arguments[1])`
}

/** Calls `attempt` until its result is truthy, and returns that. */
const poll = async (what, attempt) => {
  const until = performance.now() + TIMEOUT
  for (;;) {
    const result = await attempt()
    if (result) return result
    if (performance.now() > until) throw new Error(`Timeout ${TIMEOUT} ms: ${what}`)
    await sleep(20)
  }
}

class Session {
  #url
  #last = Promise.resolve()
  #current

  constructor(url) {
    this.#url = url
  }

  /** Runs one command; with a `handle`, in that tab. */
  command(method, path, body, handle) {
    const run = async () => {
      if (handle && handle !== this.#current) {
        await this.#send('POST', '/window', { handle })
        this.#current = handle
      }
      return this.#send(method, path, body)
    }
    const result = this.#last.then(run)
    this.#last = result.catch(() => {})
    return result
  }

  /** Closes the browser without waiting for queued commands. */
  end() {
    return this.#send('DELETE', '').catch(() => {})
  }

  forget() {
    this.#current = undefined
  }

  async #send(method, path, body) {
    const response = await fetch(`${this.#url}${path}`, {
      method,
      body: body && JSON.stringify(body),
      headers: { 'content-type': 'application/json' },
    })
    const { value } = await response.json()
    if (!response.ok) throw new Error(`${method} ${path}: ${value?.error}: ${value?.message}`)
    return value
  }
}

class Page extends EventEmitter {
  #session
  #handle
  #context
  #isClosed = false

  constructor(session, handle, context) {
    super()
    this.#session = session
    this.#handle = handle
    this.#context = context
  }

  #command(method, path, body) {
    return this.#session.command(method, path, body, this.#handle)
  }

  context() {
    return this.#context
  }

  isClosed() {
    return this.#isClosed
  }

  /** Waits for `popup`, `close`, or one of the events in page-events.mjs. */
  async waitForEvent(name, matches = () => true) {
    const handles = () => this.#session.command('GET', '/window/handles')
    if (name === 'popup') {
      const known = await handles()
      const handle = await poll(name, async () => (await handles()).find((it) => !known.includes(it)))
      return this.#context.adopt(handle)
    }
    if (name === 'close') {
      await poll(name, async () => !(await handles()).includes(this.#handle))
      this.#isClosed = true
      return this
    }
    let found
    const listener = (event) => (found ??= matches(event) ? event : undefined)
    this.on(name, listener)
    return poll(name, () => this.evaluate('0').then(() => found)).finally(() => this.off(name, listener))
  }

  waitForURL(url) {
    return poll(url, async () => (await this.#command('GET', '/url')) === url)
  }

  waitForTimeout(ms) {
    return sleep(ms)
  }

  /** Unlike a classic script, a module may not have run yet when this resolves. */
  addScriptTag({ content, type = '' }) {
    const add = (fields) => void document.head.append(Object.assign(document.createElement('script'), fields))
    return this.evaluate(add, { text: content, type })
  }

  goto(url) {
    return this.#command('POST', '/url', { url })
  }

  reload() {
    return this.#command('POST', '/refresh', {})
  }

  goBack() {
    return this.#command('POST', '/back', {})
  }

  async click(selector) {
    const element = await this.#command('POST', '/element', { using: 'css selector', value: selector })
    await this.#command('POST', `/element/${Object.values(element)[0]}/click`, {})
  }

  #point(...actions) {
    return this.#command('POST', '/actions', { actions: [{ type: 'pointer', id: 'mouse', actions }] })
  }

  mouse = {
    move: (x, y) => this.#point({ type: 'pointerMove', x, y }),
    down: () => this.#point({ type: 'pointerDown', button: 0 }),
    up: () => this.#point({ type: 'pointerUp', button: 0 }),
    click: (x, y) => this.#point({ type: 'pointerMove', x, y }, { type: 'pointerDown', button: 0 }, { type: 'pointerUp', button: 0 }),
  }

  keyboard = {
    type: (text) => {
      const actions = [...text].flatMap((value) => [{ type: 'keyDown', value }, { type: 'keyUp', value }])
      return this.#command('POST', '/actions', { actions: [{ type: 'key', id: 'keyboard', actions }] })
    },
    press: (chord) => {
      const keys = chord.split('+').map((key) => KEYS[key] ?? key)
      const actions = [...keys.map((value) => ({ type: 'keyDown', value })), ...keys.toReversed().map((value) => ({ type: 'keyUp', value }))]
      return this.#command('POST', '/actions', { actions: [{ type: 'key', id: 'keyboard', actions }] })
    },
  }

  async bringToFront() {
    await this.#command('GET', '/title')
  }

  async evaluate(source, arg) {
    const [script, args] = [scriptOf(source), [arg ?? null]]
    const { value, error, events } = await this.#command('POST', '/execute/async', { script, args })
    // As in Playwright, what a listener throws is uncaught. `waitForFunction` would swallow it.
    for (const event of events.map(toEvent)) {
      for (const target of [this, this.#context]) queueMicrotask(() => target.emit(...event))
    }
    if (error) throw new Error(error)
    return value
  }

  async waitForFunction(source, arg, { timeout = TIMEOUT, polling = 50 } = {}) {
    const until = performance.now() + timeout
    for (;;) {
      // In a page that has just been reloaded, what the source refers to may not exist yet.
      const value = await this.evaluate(source, arg).catch(() => undefined)
      if (value) return value
      if (performance.now() > until) throw new Error(`Timeout ${timeout} ms: ${source}`)
      await new Promise((resolve) => setTimeout(resolve, polling))
    }
  }

  /** Emits the events that the page has recorded since the last `evaluate`. */
  async flushEvents() {
    if (this.listenerCount('pageerror') > 0) await this.evaluate('0').catch(() => {})
  }

  async close() {
    await this.flushEvents()
    this.#isClosed = true
    await this.#command('DELETE', '/window')
    this.#session.forget()
  }
}

class Context extends EventEmitter {
  #session
  #spare
  #type
  #stopDriver
  #pages = []

  constructor(session, spare, type, stopDriver) {
    super()
    this.#session = session
    this.#type = type
    this.#stopDriver = stopDriver
    // Keep the window with which the browser starts, so that closing all pages does not end the browser.
    this.#spare = spare
  }

  async newPage() {
    const { handle } = await this.#session.command('POST', '/window/new', { type: this.#type }, this.#spare)
    this.#session.forget()
    return this.adopt(handle)
  }

  /** Returns a page for a new window of this browser. */
  adopt(handle) {
    this.#pages.push(new Page(this.#session, handle, this))
    return this.#pages.at(-1)
  }

  pages() {
    return this.#pages.filter((page) => !page.isClosed())
  }

  /** Sets cookies from a script in the first window, because the driver's own command rejects empty values. */
  async addCookies(cookies) {
    const page = this.front()
    for (const { url, name, value } of cookies) {
      const blank = new URL('/blank.html', url).href
      if ((await page.evaluate('location.href')) !== blank) await page.goto(blank)
      // Reading the cookies back waits until the network process, which all pages ask, has the new one.
      await page.evaluate((cookie) => ((document.cookie = cookie), document.cookie), `${name}=${value}`)
    }
  }

  /** The window with which the browser started, the only visible one. */
  front() {
    return new Page(this.#session, this.#spare, this)
  }

  async close() {
    for (const page of this.pages()) await page.flushEvents()
    await this.#session.command('DELETE', '').finally(this.#stopDriver)
  }
}

/** Starts a WebKitWebDriver, which serves one session at a time. */
const startDriver = async () => {
  const port = await freePort()
  // docs/internals/verification.md explains why the baseline compiler for WebAssembly is off.
  const env = { ...process.env, WEBKIT_DISABLE_DMABUF_RENDERER: '1', JSC_useBBQJIT: '0' }
  const driver = spawn('WebKitWebDriver', [`--port=${port}`], { env, stdio: 'ignore' })
  const ended = once(driver, 'exit')
  const url = `http://127.0.0.1:${port}`
  for (let tries = 0; ; tries++) {
    try {
      await fetch(`${url}/status`)
      break
    } catch (error) {
      if (tries > 100) throw error
      await new Promise((resolve) => setTimeout(resolve, 50))
    }
  }
  const stop = async () => {
    driver.kill()
    await ended
  }
  return { url, stop }
}

/**
 * Launches WebKitGTK's MiniBrowser. Each context is a separate browser. Its pages are hidden tabs, or with
 * `newContext({ windows: true })` visible windows, like Playwright's pages. Only a visible page can open a popup.
 */
export const launchWebKit = async (more = []) => {
  const folders = readdirSync('/usr/lib').filter((name) => name.endsWith('-linux-gnu'))
  const binary = `/usr/lib/${folders[0]}/webkit2gtk-4.1/MiniBrowser`
  const args = ['--automation', '--javascript-can-open-windows-automatically=true', ...more]
  const open = new Map()
  return {
    newContext: async ({ windows = false } = {}) => {
      const driver = await startDriver()
      const { url } = driver
      open.set(driver, undefined)
      const capabilities = { alwaysMatch: { 'webkitgtk:browserOptions': { binary, args } } }
      const response = await fetch(`${url}/session`, { method: 'POST', body: JSON.stringify({ capabilities }) })
      const { value } = await response.json()
      if (!response.ok) throw new Error(`WebKit does not start: ${value?.message}`)
      const session = new Session(`${url}/session/${value.sessionId}`)
      open.set(driver, session)
      await session.command('POST', '/timeouts', { script: TIMEOUT, pageLoad: TIMEOUT })
      const spare = await session.command('GET', '/window')
      return new Context(session, spare, windows ? 'window' : 'tab', () => open.delete(driver) && driver.stop())
    },
    close: async () => {
      // A test that fails may leave its context open, and the browser would outlive its driver.
      for (const [driver, session] of open) {
        if (session) await Promise.race([session.end(), sleep(5000, null, { ref: false })])
        await driver.stop()
      }
    },
  }
}

/** A Puppeteer page with Playwright's interface. Unlike Playwright, Puppeteer lets Firefox really hide its tabs. */
class PuppeteerPage {
  #page

  constructor(page) {
    this.#page = page
    for (const name of ['on', 'goto', 'evaluate', 'bringToFront', 'reload', 'close']) this[name] = page[name].bind(page)
  }

  waitForFunction(source, arg, { timeout = TIMEOUT, polling = 50 } = {}) {
    return this.#page.waitForFunction(source, { timeout, polling }, ...(arg === undefined ? [] : [arg]))
  }
}

/** Launches a Firefox whose tabs really hide each other. */
export const launchFirefox = async (executablePath) => {
  const { default: puppeteer } = await import('puppeteer-core')
  const options = { browser: 'firefox', protocol: 'webDriverBiDi', executablePath, headless: true }
  const browser = await puppeteer.launch(options)
  const context = browser.defaultBrowserContext()
  return {
    context: { newPage: async () => new PuppeteerPage(await context.newPage()) },
    close: () => browser.close(),
  }
}
