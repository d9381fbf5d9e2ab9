// A tab in a scenario: what its user and the browser do to it, and what it shows and says. Each
// action takes the time that passes after it, in ms.
import assert from 'node:assert/strict'
import { clone } from '../clone.mjs'
import { tokenOf } from '../saving/relay.mjs'

export const RELAY_URL = 'ws://relay.example/ws'
/** Enough for a few round trips to storage and the relay, in ms. */
export const MOMENT = 400

/** Errors that a node emits while it has no network or no token. */
const OUTAGES = ['RELAY', 'UNAUTHORIZED']

/** The page, and not a node, waits for these to ask for persistent storage. */
const GESTURES = ['pointerdown', 'keydown']

const wordsOf = (state) => state.map(({ word }) => word).join('')

export class Tab {
  /** By word: `pending`, `saved` or an error's code. */
  outcomes = {}
  /** The word of each `rejected` event. */
  rejected = []
  /** The events and warnings that the script has not expected yet. */
  #said = []
  #settledWith = new WeakSet()
  #nodes = []
  #listeners = []
  #timers = new Set()

  constructor(scene, page) {
    Object.assign(this, { scene, page, global: page.global })
    page.global.console.warn = (text) => {
      if (!/the worker .* cannot start/.test(text)) this.#said.push(`warning ${text}`)
    }
    this.#trackListeners(page.global)
    this.#trackListeners(page.global.document)
    this.#trackTimers()
  }

  #trackListeners(target) {
    const { addEventListener, removeEventListener } = target
    target.addEventListener = (name, listener, options) => {
      if (!options?.once && !GESTURES.includes(name)) this.#listeners.push({ name, listener })
      addEventListener(name, listener, options)
    }
    target.removeEventListener = (name, listener) => {
      this.#listeners = this.#listeners.filter((it) => it.name !== name || it.listener !== listener)
      removeEventListener(name, listener)
    }
  }

  listenersOf(event) {
    return this.#listeners.filter(({ name }) => name === event).map(({ listener }) => listener)
  }

  #trackTimers() {
    const { setTimeout, clearTimeout } = this.global
    this.global.setTimeout = (callback, ms) => {
      const id = setTimeout(() => (this.#timers.delete(id), callback()), ms)
      this.#timers.add(id)
      return id
    }
    this.global.clearTimeout = (id) => (this.#timers.delete(id), clearTimeout(id))
  }

  /** Runs code in the page, and lets time pass. Returns the tab. */
  async run(code, ms) {
    this.page.enter(code)
    await this.scene.pass(ms)
    return this
  }

  /** Runs code in the page, and lets time pass until its promise settles. */
  async evaluate(code) {
    let result
    const keep = (promise) => () => void (result = { promise })
    this.page.enter(() => {
      const promise = code()
      promise.then(keep(promise), keep(promise))
    })
    await this.scene.until(() => result, this.page, `never settles ${code}`)
    await this.scene.pass(0)
    return clone(await result.promise)
  }

  #token = async () => {
    const { page, scene } = this
    await scene.fetch(page, 'token')
    if (page.isRemote) return tokenOf('carol')
    if (scene.refusal && !page.isOffline) throw Object.assign(new Error('refused'), scene.refusal)
    if (page.isOffline || !scene.user) throw new Error('no token')
    return tokenOf(scene.user)
  }

  /** Makes a node, and records its events. `channel` is merged with the scenario's. */
  create({ channel, ...options } = {}) {
    const { isRoom, offline, users } = this.scene.conditions
    const token = users === 'none' ? undefined : this.#token
    const place = isRoom
      ? { channel: { name: 'websocket', url: RELAY_URL, room: 'list', token, ...channel }, offline }
      : { channel: { name: 'broadcast' }, cluster: 'list', electionTimeout: { min: 150, max: 300 } }
    const node = this.global.create({ ...place, ...options })
    node.on('error', ({ code, message }) => {
      if (!OUTAGES.includes(code)) this.#said.push(`error ${code}: ${message}`)
    })
    node.on('rejected', ({ name, args, version, error }) => {
      this.rejected.push(args[0])
      const line = `refused ${name}(${args}) v${version} ${error.code} ${error.applied}`
      // After the promise's handlers: `outcomes` has the rejections that a promise reports.
      queueMicrotask(() => this.#settledWith.has(error) || this.#said.push(line))
    })
    this.#nodes.push(node)
    return node
  }

  /** Makes the tab's node. */
  start(options, ms) {
    return this.run(() => (this.page.node = this.node = this.create(options)), ms)
  }

  /** Performs within the current task. */
  perform(method, word, options = {}) {
    this.outcomes[word] = 'pending'
    this.page.enter(() =>
      this.node.perform(method, this.global.Array.of(word), options).then(
        () => (this.outcomes[word] = 'saved'),
        (error) => {
          this.outcomes[word] = error.code
          this.#settledWith.add(error)
        },
      ),
    )
  }

  add(word, options, ms) {
    return this.run(() => this.perform('add', word, options), ms)
  }

  get shown() {
    return wordsOf(this.node.getProvisionalState())
  }

  get saved() {
    return wordsOf(this.node.getState())
  }

  /** The committed words, each after its user. */
  get authors() {
    return Array.from(this.node.getState(), ({ word, by }) => `${by}:${word}`).join(' ')
  }

  /** The page's background nodes (common/finishing.js). */
  get jobs() {
    return this.global[Symbol.for('conflux.jobs')]
  }

  /** The first argument of each perform that the node keeps for its user. */
  get handedBack() {
    return Array.from(this.status.handedBack, ({ args }) => args[0]).join(' ')
  }

  /** Whether the browser would ask before it leaves the page. */
  get asks() {
    return Boolean(this.page.dispatch('window', 'beforeunload').defaultPrevented)
  }

  get status() {
    return this.node.status()
  }

  disconnect(ms) {
    this.page.isOffline = true
    return this.run(() => this.scene.relay.cut((page) => page === this.page), ms)
  }

  connect(ms) {
    this.page.isOffline = false
    return this.run(() => this.page.dispatch('window', 'online'), ms)
  }

  async close(ms) {
    await this.run(() => this.page.leave(false), 0)
    this.scene.kill(this.page, 'is closed')
    await this.scene.pass(ms)
  }

  async crash(ms) {
    this.scene.kill(this.page, 'is killed')
    await this.scene.pass(ms)
  }

  async freeze(ms) {
    await this.run(() => this.page.dispatch('document', 'freeze'), 0)
    return this.stall(ms)
  }

  resume(ms) {
    this.page.thaw()
    return this.run(() => this.page.dispatch('document', 'resume'), ms)
  }

  /** The page goes into the back/forward cache. */
  async cache(ms) {
    await this.run(() => this.page.leave(true), 0)
    return this.stall(ms)
  }

  restore(ms) {
    this.page.thaw()
    return this.run(() => this.page.dispatch('window', 'pageshow', { persisted: true }), ms)
  }

  /** The page stops without an event, and keeps its locks. */
  stall(ms) {
    return this.run(() => this.page.freeze('all'), ms)
  }

  /** A stalled page goes on without an event. */
  wake(ms) {
    return this.run(() => this.page.thaw(), ms)
  }

  /** The user switches to the tab. */
  show(ms) {
    this.page.thaw()
    return this.run(() => this.page.dispatch('document', 'visibilitychange'), ms)
  }

  /** Lets time pass until the node is in its room, and has nothing pending. */
  async settle() {
    const { node } = this
    await this.evaluate(() => node.settled().then(() => node.read()))
  }

  logout() {
    return this.evaluate(() => this.global.background.logout())
  }

  /** Resolves after so many ms of the page's time. */
  sleep(ms) {
    return new this.global.Promise((resolve) => this.global.setTimeout(resolve, ms))
  }

  /** Replaces the page's next request for a journal's lock. `instead` can make the request. */
  interceptLock(instead) {
    const { locks } = this.global.navigator
    const { request } = locks
    locks.request = (name, ...rest) => {
      if (!/^conflux:(journal|queue):/.test(name)) return request(name, ...rest)
      locks.request = request
      return instead(() => request(name, ...rest))
    }
  }

  /** Makes the page's transactions on the journals' database fail, or only those of one `mode`. */
  breakLogs(mode) {
    this.page.onTransaction = (name, asked) => {
      if (name.startsWith('conflux:queue:') && asked === (mode ?? asked))
        throw new DOMException('the disk is broken', 'NotReadableError')
    }
  }

  repairLogs() {
    this.page.onTransaction = undefined
  }

  /** Asserts what the page has emitted or logged since the last call. */
  expectSaid(...patterns) {
    const said = this.#said.splice(0)
    const matches = said.length === patterns.length && patterns.every((it, i) => it.test(said[i]))
    assert.ok(matches, `${this.page.name} says ${JSON.stringify(said)}, and not [${patterns}]`)
  }

  async closeNodes() {
    for (const node of this.#nodes) await this.evaluate(() => node.close())
  }

  /** Asserts that the page has no lock, database connection, listener or timer. */
  expectReleased() {
    assert.deepEqual(
      {
        locks: this.scene.locks.heldBy(this.page),
        databases: [...this.page.connections].map(({ database }) => database.name),
        listeners: [...this.#listeners.map(({ name }) => name), ...(this.jobs?.onLogout ?? [])],
        timers: this.#timers.size,
      },
      { locks: [], databases: [], listeners: [], timers: 0 },
    )
  }
}
