// A simulated browser in which a script decides what happens. Minutes pass in milliseconds, and a
// page can stop at an exact point, which no driver of a real browser offers.
import assert from 'node:assert/strict'
import { Random } from '../random.mjs'
import { Browser } from '../saving/browser.mjs'
import { MOMENT, Tab } from './tab.mjs'

/** Decides only the delays, on which no scenario should depend. */
const SEED = Number(process.env.CONFLUX_SEED ?? 1)

/** A quick browser without faults. Times are in µs. */
const CONDITIONS = {
  isRoom: true,
  offline: false,
  users: 'none',
  network: 5_000,
  storage: 1_000,
  lock: 500,
  staleness: 200,
  latency: 2_000,
  loss: 0,
  repeats: 0,
  worker: 'works',
  ports: 'refused',
  throttle: 1,
}

export const KINDS = {
  room: {},
  offline: { offline: true },
  elastic: { isRoom: false },
}

class Scene extends Browser {
  /** All tabs that were opened. */
  #tabs = []

  expectsWarning() {
    return false
  }

  async pass(ms = MOMENT) {
    await super.pass(ms)
    assert.equal(this.failure, undefined)
  }

  /** Opens a page that has loaded the package, and has no node yet. */
  async blank(isRemote = false) {
    const page = this.newPage(isRemote)
    const tab = new Tab(this, page)
    this.#tabs.push(tab)
    Object.assign(page.global, this.script.globals)
    await page.enter(() => this.script.page.runInContext(page.global))
    return tab
  }

  /** Opens a page with a node. See `Tab.start`. */
  async open(options, ms) {
    return (await this.blank()).start(options, ms)
  }

  /** Opens a page that has no connection. */
  async openOffline(options, ms) {
    const tab = await this.blank()
    await tab.disconnect(0)
    return tab.start(options, ms)
  }

  /** Opens a page that has saved `a`, and has added `words` without a connection. */
  async workOffline(words = 'b', options = {}, pause = MOMENT) {
    const tab = await this.open(options)
    await tab.add('a', {}, pause)
    await tab.disconnect()
    for (const word of words) await tab.add(word)
    return tab
  }

  /** Opens a page on another device. */
  async remote(options) {
    return (await this.blank(true)).start({ storage: 'memory', offline: false, ...options })
  }

  /** IndexedDB answers nothing for so many ms. */
  delayStorage(ms) {
    this.storage.stalledUntil = this.now + 1000 * ms
  }

  /** Deletes the room, and creates it again with the word `new`. */
  async recreateRoom() {
    assert.ok(this.relay.recreate())
    const remote = await this.remote()
    await remote.add('new')
    await remote.close()
  }

  /** The journals' tails in localStorage. */
  get tails() {
    return [...this.local.items]
      .filter(([key]) => key.startsWith('conflux:journal:'))
      .map(([key, value]) => ({ ...JSON.parse(value), key }))
  }

  /** The keys of all records in the journals' logs. */
  get records() {
    return this.storage
      .existing()
      .filter(({ name }) => name.startsWith('conflux:queue:'))
      .flatMap(({ stores }) => [...stores.get('records').keys()])
  }

  /** The records of the room's cached copy. */
  get copy() {
    const database = this.storage.existing().find(({ name }) => name.startsWith('conflux:room:'))
    return database.stores.get('records')
  }

  /** The names of the journals' locks that any page holds. */
  get journalLocks() {
    return this.locks.names().filter((name) => /^conflux:(journal|queue):/.test(name))
  }

  /** Asserts that no journal is stored, except for the log that an open page writes. */
  expectEmpty() {
    const own = this.tabs().map(({ node }) => node?.[Symbol.for('conflux.context')].journals)
    const logs = this.records.filter(
      ([secret]) => !own.some((journals) => journals?.set.isOwn(secret)),
    )
    assert.deepEqual([this.tails, logs], [[], []])
  }

  /** No page may have said more than the script expects, and a closed node holds nothing. */
  async end() {
    const open = this.#tabs.filter(({ page }) => !page.isDead && page.frozen === 'no')
    for (const tab of this.#tabs) tab.expectSaid()
    for (const tab of open) await tab.closeNodes()
    await this.pass(3_000)
    for (const tab of open) tab.expectReleased()
  }
}

/**
 * Makes a scenario. `play` gets its browser, and throws if something is wrong.
 * @param {string} name
 * @param {object} conditions Those that differ from `CONDITIONS`.
 * @param {(scene: Scene) => Promise<void>} play
 */
export const scenario = (name, conditions, play) => ({
  name,
  async run(script) {
    const scene = new Scene(script, new Random(SEED), { ...CONDITIONS, ...conditions })
    await scene.use(() => play(scene).then(() => scene.end()))
    assert.equal(scene.failure, undefined)
  },
})

/** Makes one scenario for each of some `KINDS`. */
export const inEach = (kinds, name, play, conditions = {}) =>
  kinds.map((kind) =>
    scenario(`${kind}: ${name}`, { ...KINDS[kind], ...conditions }, (scene) => play(scene, kind)),
  )
