// A room on a real relay, its users' pages, and the suite's oracle.
import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { startConnection } from '../browser/connection.mjs'
import { call, judgeToken, sign } from '../relay/backend.mjs'
import { FILES } from '../relay/files.mjs'
import { eventually, folderWith, relay, secret } from '../relay/support.mjs'

export const startRelay = (t, driver, args = [], options = {}) =>
  relay(
    t,
    [
      '--judges',
      'all',
      '--auth-key',
      'key',
      '--history',
      '7',
      ...FILES,
      ...driver.relayArgs,
      ...args,
    ],
    {
      cwd: folderWith({ key: secret }),
      ...options,
    },
  )

const isEqual = (a, b) => String(a) === String(b.toSorted())

/** A user's page. `device` keeps what a browser keeps between pages. */
class Page {
  /** The codes of the errors that its earlier pages have got. */
  #toldBefore = []
  #app

  constructor(room, device, link, settings) {
    Object.assign(this, { room, device, link, settings })
  }

  async open(changes) {
    const { room, link } = this
    const { user, role = 'write', content } = Object.assign(this.settings, changes)
    const token = sign({ room: room.name, sub: user, role, history: true })
    const url = `${link.origin.replace('http', 'ws')}/ws`
    const channel = { name: 'websocket', url, room: room.name, token }
    const { adapter, version } = room
    this.#app = await this.device.open({ adapter, channel, content, version })
    return this
  }

  async close() {
    this.#toldBefore = (await this.view()).told
    await this.#app.close()
  }

  reload = (changes) => this.close().then(() => this.open(changes))
  call = (method, ...args) => this.#app.call(method, ...args)

  async view() {
    const view = await this.call('view')
    return { ...view, told: [...this.#toldBefore, ...view.told] }
  }

  /** Resolves with the first view that passes the test. */
  async until(test) {
    let view
    await eventually(
      async () => test((view = await this.view())),
      () => `${this.settings.user}: ${test} in ${JSON.stringify(view)}`,
    )
    return view
  }

  loaded = () => this.until(({ isLoaded }) => isLoaded).then(() => this)
  shows = (words) => this.until((view) => isEqual(view.words, words))
  /** Waits for an error, beyond the first `count`. */
  isTold = (count = 0) => this.until(({ told }) => told.length > count)

  async edit(...edits) {
    for (const edit of edits) await this.call('edit', edit)
  }

  /** Edits, and waits until that has settled. */
  async save(...edits) {
    await this.edit(...edits)
    await this.until(({ pending }) => pending === 0)
  }

  async goOffline() {
    this.link.set('down')
    await this.until(({ connected }) => !connected)
  }

  async goOnline() {
    this.link.set('up')
    await this.call('reconnect')
  }

  /**
   * The oracle: the page comes to show these words with nothing pending, or its app is told to start
   * again. Once it has, there is no such excuse.
   */
  async agrees(words) {
    const hasThem = (view) => view.isLoaded && view.pending === 0 && isEqual(view.words, words)
    const { mustReload, told } = await this.until((view) => view.mustReload || hasThem(view))
    if (!mustReload) return
    assert.notDeepEqual(told, [])
    await this.reload()
    assert.equal((await this.until(hasThem)).mustReload, false)
  }
}

export class Room {
  name = `doc-${randomUUID()}`
  version = 2

  /** `driver` opens the users' pages, and `visitors` those that only read the room. */
  constructor(t, { driver, visitors, adapter, server }) {
    Object.assign(this, { t, driver, visitors, adapter, server })
  }

  /** A new device, which has not opened a page yet. */
  async device(user, settings, driver = this.driver) {
    const link = await startConnection(this.t, `http://${this.server.address}`)
    return new Page(this, await driver.device(this.t), link, { user, ...settings })
  }

  open = (...args) => this.device(...args).then((page) => page.open().then(page.loaded))

  /** What a new visitor sees. */
  async words() {
    const page = await this.open('visitor', { role: 'read' }, this.visitors)
    const { words } = await page.view()
    await page.close()
    return words
  }

  /** The pages and then a new visitor have exactly these words. */
  async has(words, ...pages) {
    await Promise.all(pages.map((page) => page.agrees(words)))
    assert.deepEqual(await this.words(), words.toSorted())
  }

  async countActions() {
    const [token, query] = [judgeToken({ history: true }), { limit: 1000 }]
    const route = 'GET /api/rooms/{room}/history/actions'
    return (await call(this.server, route, { token, room: this.name, query })).body.length
  }

  /** Returns a function that restores this moment as docs/history.md teaches. */
  async checkpoint() {
    const time = Date.now()
    await eventually(() => Date.now() > time)
    return async () => {
      const [at, file] = [new Date(time).toISOString(), `${randomUUID()}.room`]
      await this.server.command('room', 'export', '--at', at, this.name, file)
      await this.server.command('room', 'import', '--replace', file)
    }
  }

  async recreate() {
    for (const method of ['DELETE', 'PUT']) {
      const options = { token: judgeToken(), room: this.name }
      assert.equal((await call(this.server, `${method} /api/rooms/{room}`, options)).status, 200)
    }
  }
}
