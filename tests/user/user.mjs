// One person's tab and network connection.
import assert from 'node:assert/strict'
import { setTimeout as sleep } from 'node:timers/promises'
import { readDatabases } from '../browser/databases.mjs'
import { startBalancer } from '../operations/balancer.mjs'

/** Longer than the 30 s after which an open page sends a closed page's queue. */
const PATIENCE = 45_000

/** Polls until `check` stops throwing. */
export const eventually = async (check) => {
  const deadline = performance.now() + PATIENCE
  for (let pause = 5; ; pause = Math.min(pause * 1.3, 500)) {
    try {
      return await check()
    } catch (error) {
      if (performance.now() > deadline) throw error
      await sleep(pause)
    }
  }
}

export class User {
  document = 'a'
  /** Counts page loads. Order is guaranteed within each. */
  visit = 0
  /** The documents that this browser has shown, and so can show offline. */
  #seen = new Set()
  #upstream = {}
  #network

  constructor(name, kind, site) {
    Object.assign(this, { name, kind, site })
  }

  async start(context) {
    this.#upstream.port = this.site.port
    this.#network = await startBalancer([this.#upstream])
    this.page = await context.newPage()
    const query = new URLSearchParams({
      user: this.name,
      url: `ws://127.0.0.1:${this.#network.port}/ws`,
    })
    await this.page.goto(`http://127.0.0.1:${this.site.port}/index.html?${query}#a`)
    await this.waitForEditor()
  }

  stop() {
    this.#network?.close()
  }

  until(expression) {
    return eventually(async () =>
      assert.ok(
        await this.page.evaluate(`Boolean(${expression})`),
        `${this.name} waits for ${expression}`,
      ),
    )
  }

  disconnect() {
    this.#upstream.port = undefined
    this.#network.drop(1)
  }

  async reconnect() {
    if (this.#upstream.port) return
    this.#upstream.port = this.site.port
    await this.page.evaluate("dispatchEvent(new Event('online'))")
  }

  /** Waits until the document is shown, and reloads if the app asks for it. */
  async waitForEditor() {
    await this.until(
      `app.isOutdated || (app.name === '${this.document}' && app.hasState() && document.querySelector('main#${this.document}'))`,
    )
    if (await this.page.evaluate('app.isOutdated')) await this.reload()
    this.#seen.add(this.document)
  }

  /**
   * The user does not wait for pending performs. Without `offline`, the next page needs the network
   * to show the document.
   */
  async prepareToLeave() {
    this.visit += 1
    if (this.kind !== 'offline-room') await this.reconnect()
  }

  async reload() {
    await this.prepareToLeave()
    await this.page.reload()
    await this.waitForEditor()
  }

  async switchDocument() {
    await this.page.click('#switch')
    this.document = this.document === 'a' ? 'b' : 'a'
    await this.until(`app.name === '${this.document}'`)
  }

  async switchBack() {
    await this.page.evaluate('history.back()')
    this.document = this.document === 'a' ? 'b' : 'a'
  }

  /** Ends an outage if the document cannot be shown without a connection. */
  async reconnectIfNeeded() {
    if (this.kind !== 'offline-room' || !this.#seen.has(this.document)) await this.reconnect()
  }

  /**
   * A second window can show the document offline only after the first one has stored it, a second
   * after it was first opened.
   */
  async waitForCopy() {
    if (this.kind !== 'offline-room' || this.#upstream.port) return
    await eventually(async () =>
      assert.ok(
        (await readDatabases(this.page, 'conflux:room:')).some(({ name }) =>
          name.endsWith(this.document),
        ),
        `${this.name} waits for a stored copy`,
      ),
    )
  }

  /** Types at the end of a field, with real key events. */
  async type(selector, text) {
    await this.page.evaluate((selector) => {
      const field = document.querySelector(selector)
      field.focus()
      field.setSelectionRange(field.value.length, field.value.length)
    }, selector)
    await this.page.keyboard.type(text)
  }

  async notices() {
    return JSON.parse(await this.page.evaluate("sessionStorage.notices ?? '[]'"))
  }
}
