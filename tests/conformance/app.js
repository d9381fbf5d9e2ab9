// One page's app, around any adapter. It runs in Node.js and in browsers, so its methods take and
// return JSON.
import { createAdapters } from './adapters.js'

export class App {
  #lib
  #adapter
  #mounted
  #files
  /** Also those that are finishing in the background. */
  #nodes = new Set()
  #ready = new WeakSet()
  #isOutdated = false
  /** The codes of the errors that the app has got. */
  #told = []

  constructor(lib, { adapter, channel, content, ...options }) {
    this.#lib = lib
    this.#adapter = createAdapters(lib)[adapter]
    this.#mounted = this.#adapter.mount(
      { channel: { ...channel, WebSocket: lib.WebSocket }, migrate: (state) => state, ...options },
      { content, tell: ({ code }) => this.#told.push(code) },
    )
    this.started = this.#watch()
  }

  get #source() {
    return this.#mounted.source?.() ?? this.#mounted.node
  }

  async #watch() {
    if (this.#mounted.loaded) await this.#mounted.loaded()
    const { node } = this.#mounted
    this.#nodes.add(node)
    this.#files = this.#lib.files.openFiles(this.#source)
    node.ready.then(
      () => this.#ready.add(node),
      () => {},
    )
    node.on('error', ({ code }) => code === 'RELAY' || this.#told.push(code))
    node.on('outdated', () => {
      this.#isOutdated = true
      this.#told.push('OUTDATED')
    })
  }

  view() {
    const { node, shown, isStopped, isLoading } = this.#mounted
    const { connected, hasState, pending, phase } = node.status()
    return {
      words: shown().toSorted(),
      pending,
      connected,
      hasState,
      isLoaded: this.#ready.has(node) && hasState && !isLoading?.(),
      /** The docs tell such an app to start again. */
      mustReload: phase === 'refused' || this.#isOutdated || Boolean(isStopped?.()),
      told: this.#told,
    }
  }

  /** `+word` adds a word, and `-word` removes one. */
  edit(edit) {
    this.#mounted[edit[0] === '+' ? 'add' : 'remove'](edit.slice(1))
  }

  /** Adds a file with this text. Once that has resolved, the file's id becomes a word. */
  attach(text) {
    this.#files.add(new Blob([text])).then(
      ({ id }) => this.edit(`+${id}`),
      ({ code }) => this.#told.push(code),
    )
  }

  /** The text of the file with this id, or why there is none. */
  read(id, timeout = 60_000) {
    return this.#files.get({ id }, { signal: AbortSignal.timeout(timeout) }).then(
      (blob) => blob.text(),
      ({ code, name }) => (name === 'Error' ? code : name),
    )
  }

  reconnect() {
    for (const node of this.#nodes) node.reconnect()
  }

  async remount() {
    await this.#mounted.remount()
    await this.#watch()
  }

  async logout() {
    this.#mounted.logout?.()
    await this.#lib.background.logout()
  }

  /** The words at the history's first moment and after each action. With `keep`, forgets all but so many actions first. */
  async past(keep) {
    const history = await this.#lib.history.openHistory(this.#source)
    if (keep) await history.forget((await history.entries()).at(-keep).index)
    const moments = []
    for (const { index } of [(await history.range()).first, ...(await history.entries())]) {
      await history.goTo(index)
      moments.push(this.#adapter.read(history.getState()).toSorted())
    }
    return moments
  }

  /** Like a closed tab, it does not wait for pending work. */
  async close() {
    this.#mounted.unmount()
    await Promise.all([...this.#nodes].map((node) => node.close()))
  }
}
