// What the nodes of an elastic cluster need of a browser: storage and locks. The core decides what
// to do; this file does it, in order, and reports the result to the core.
//
// The generation grows each time that the page releases everything: results of an earlier
// generation are ignored.
import { fail } from '../common/errors.js'
import {
  OVER,
  databaseNames,
  deleteDatabase,
  describeError,
  historyName,
} from '../storage/database.js'
import { clearFiles } from '../storage/file-database.js'
import { Locks } from './locks.js'
import { NodeStore, isNode, mergeBatches } from '../storage/nodes.js'
import { MIGRATE_OR_START_OVER, explain } from '../storage/owner.js'
import { joinedClusters } from './page.js'
import { keepData } from './tab-page.js'
import { Registry } from '../storage/registry.js'

/** @import { Answers, Asks, Core, Report } from '../types/asks.js' */
/** @import { App } from '../storage/owner.js' */

/**
 * What a user can do about storage that fails, by the name of its error.
 * @type {Record<string, string>}
 */
const ADVICE = {
  QuotaExceededError: 'free up storage for this site',
  SecurityError: 'let this site store data, in the settings of the browser',
  TimeoutError: 'close other tabs of this site, one of which may be frozen, or restart the browser',
}

/**
 * How long a page that has its node waits before it looks for what earlier ones have left, in ms.
 */
const TIDY_AFTER = 5_000

export class Tabs {
  #cluster
  #name
  #durability
  #app
  #core
  #report
  #registry
  #locks
  /** @type {Map<string, NodeStore>} */
  #nodes = new Map()
  #generation = 0
  #closed = false
  #isBlocked = false
  /**
   * Tells other tabs that the state has another shape here.
   * @type {BroadcastChannel | undefined}
   */
  #others
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #tidying

  /** @type {() => void} */
  #destroyed = () => {}
  /** @type {(error: Error) => void} */
  #notDestroyed = () => {}

  /**
   * Which cluster of this name the page has joined.
   * @type {string | undefined}
   */
  incarnation

  /**
   * Resolves when everything that the cluster had stored is deleted.
   * @type {Promise<void>}
   */
  destroyed = new Promise((resolve, reject) => {
    this.#destroyed = resolve
    this.#notDestroyed = reject
  })

  /**
   * @param {{
   *   cluster: string,
   *   durability?: 'strict' | 'relaxed',
   *   persistentStorage?: boolean,
   *   app?: App,
   * }} options
   * @param {Core} core
   * @param {Report} report
   */
  constructor({ cluster, durability = 'strict', persistentStorage, app }, core, report) {
    this.#cluster = cluster
    this.#name = `conflux:${cluster}`
    this.#durability = durability
    this.#app = app
    this.#core = core
    this.#report = report
    this.#registry = new Registry(this.#name, this.#blocked)
    this.#locks = new Locks(this.#name, (...answer) => this.#answer(...answer))
    if (persistentStorage !== false) keepData()
    // Nobody may be there who wants to know.
    this.destroyed.catch(() => {})
  }

  #blocked = () => {
    if (this.#isBlocked || this.#closed) return
    this.#isBlocked = true
    this.#report(
      'STORAGE_BLOCKED',
      'storage has not responded for three seconds: resume or close frozen tabs',
    )
  }

  /**
   * Called when the page's node has ended: releases everything, and reports nothing to the core any
   * more.
   */
  close() {
    this.#closed = true
    this.#release(this.#generation)
  }

  /**
   * @param {keyof Answers} what
   * @param {number} generation
   * @param {string} node
   * @param {unknown} [value]
   */
  #answer(what, generation, node, value) {
    if (!this.#closed) this.#core.answer(what, generation, node, value)
  }

  /** @param {string} node */
  #node(node) {
    let store = this.#nodes.get(node)
    if (!store) {
      const made = new NodeStore(`${this.#name}:${node}`, this.#durability, this.#blocked)
      made.database.onLost = () => this.#check(node, made)
      this.#nodes.set(node, made)
      store = made
    }
    return store
  }

  /**
   * What was known of a node is not true any more.
   * @param {string} node
   */
  #forget(node) {
    this.#nodes.get(node)?.database.end()
    this.#nodes.delete(node)
  }

  /**
   * Lets go of everything, because the page may be frozen or closed next, or storage does not work.
   * @param {number} generation
   */
  #release(generation) {
    clearTimeout(this.#tidying)
    this.#others?.close()
    this.#others = undefined
    this.#registry.close()
    for (const node of [...this.#nodes.keys()]) this.#forget(node)
    this.#locks.releaseAll(generation)
  }

  /**
   * Does what the core asks of storage and locks; the core's `answer` gets the result.
   * @template {keyof Asks} What
   * @param {What} what
   * @param {number} generation
   * @param {string} node
   * @param {any} [value] of the type `Asks[What]`
   */
  ask(what, generation, node, value) {
    this.#generation = generation
    switch (what) {
      case 'try':
      case 'await':
      case 'steal':
        return this.#locks.ask(what, generation, node, value)
      case 'unlock':
        // A write that has failed must not be followed by others. Whoever has the lock next reads
        // anew.
        this.#forget(node)
        return this.#locks.release(node)
      case 'unlockAll':
        return this.#release(generation)
      default:
        return void this.#store(what, node, value).then(
          ([answer, result]) => {
            if (answer === 'registry' && result)
              this.incarnation = /** @type {{ incarnation: string }} */ (result).incarnation
            this.#answer(answer, generation, node, result)
          },
          (error) => this.#fail(generation, node, error),
        )
    }
  }

  /**
   * @param {number} generation
   * @param {string} node
   * @param {any} error
   */
  #fail(generation, node, error) {
    if (error === OVER) return
    const advice = ADVICE[error?.name]
    // With a VersionError the database has a higher number: another release has written it.
    this.#answer(
      error?.name === 'VersionError' ? 'unreadable' : 'failed',
      generation,
      node,
      describeError(error) + (advice ? `; ${advice}` : ''),
    )
  }

  /**
   * Does one storage operation. Resolves with the name of the answer and its value, for the core.
   * @param {keyof Asks} what
   * @param {string} node
   * @param {any} value
   * @returns {Promise<[keyof Answers, unknown]>}
   */
  async #store(what, node, value) {
    switch (what) {
      case 'read':
        return this.#join()
      case 'found': {
        const isOver = this.#isOver()
        const founded = await this.#registry.found(value, node)
        if (founded?.incarnation === value) {
          if (this.#app) await this.#registry.claim(this.#app, true)
          this.#joined(isOver)
        }
        return ['registry', founded]
      }
      case 'register': {
        if ((await this.#registry.add(value, node)) === value) return ['registered', undefined]
        // The cluster for which the node was made is over, and perhaps another one was founded.
        // Nobody will look for the node's database.
        const why = this.#whyGone(this.#node(node))
        this.#forget(node)
        return [(await why) ?? 'lost', undefined]
      }
      case 'create':
        await this.#node(node).create(value)
        return ['created', undefined]
      case 'load': {
        const store = this.#node(node)
        const record = await store.load()
        return [(!record && (await this.#whyGone(store))) || 'loaded', record]
      }
      case 'delete': {
        const store = this.#node(node)
        const isDone = await store.erase(true)
        if (isDone) store.database.remove()
        this.#forget(node)
        if (isDone) await this.#registry.remove(node)
        return ['deleted', undefined]
      }
      case 'deleteAll':
        await this.#deleteAll(value).then(this.#destroyed, (error) => {
          // The core has stopped and does not report this any more.
          this.#notDestroyed(
            fail(
              'STORAGE_FAILED',
              `the data cannot be deleted from storage (${describeError(error)}). The rest is deleted when a page next opens it`,
            ),
          )
          throw error
        })
        return ['deleted', undefined]
      default:
        throw new TypeError(`unknown storage request \`${what}\``)
    }
  }

  /**
   * Reads which cluster is there, for a page that wants to join it: is it this application's?
   * @returns {Promise<[keyof Answers, unknown]>}
   */
  async #join() {
    const cluster = await this.#registry.read()
    if (!cluster && this.#others)
      return [(await this.#registry.whyGone()) ?? 'destroyed', undefined]
    // It has joined already, and looks whether the cluster is still there.
    if (!this.#app || !cluster || this.#others) return ['registry', cluster]
    const isOver = this.#isOver()
    const { relation, theirs } = await this.#registry.claim(
      this.#app,
      joinedClusters.has(this.#name),
    )
    if (relation === 'foreign' && theirs)
      return ['foreign', explain(this.#cluster, this.#app, theirs)]
    const others = this.#joined(isOver)
    if (relation === 'doubtful') {
      console.warn(
        `conflux: \`${this.#cluster}\` was opened by an application that shares no methods with this one: if they are different applications, give each its own name`,
      )
    }
    if (relation === 'changed') {
      others?.postMessage(0)
      this.#tellOfChange()
    }
    return ['registry', cluster]
  }

  /**
   * Makes a function that says whether the page has let go of everything since, and must not open
   * anything.
   */
  #isOver() {
    const generation = this.#generation
    return () => this.#closed || generation !== this.#generation
  }

  /**
   * This page takes part in the cluster from now on.
   * @param {() => boolean} isOver
   */
  #joined(isOver) {
    joinedClusters.add(this.#name)
    if (isOver()) return undefined
    // The core may have asked a second time before storage had answered the first.
    if (!this.#others) {
      this.#others = new BroadcastChannel(`${this.#name}:app`)
      this.#others.onmessage = () => this.#tellOfChange()
      this.#tidying = setTimeout(() => this.#tidy(isOver).catch(() => {}), TIDY_AFTER)
    }
    return this.#others
  }

  /**
   * Whether this page's cluster still exists. A page that was frozen learns of `destroy()` later.
   */
  isCurrent() {
    return this.#registry.has(this.incarnation)
  }

  /** What the nodes of this page's cluster have stored. It writes nothing, and takes none over. */
  async readNodes() {
    const stores = (await this.#registry.nodesOf(this.#app)).map(
      (node) => new NodeStore(`${this.#name}:${node}`, this.#durability, this.#blocked),
    )
    return Promise.all(stores.map((store) => store.read().finally(() => store.database.end())))
  }

  /** Deletes the cluster of this name, even if it is another application's. */
  deleteAny() {
    return this.#deleteAll(undefined)
  }

  #tellOfChange() {
    const message = 'the initial state has changed its shape, but `version` has not'
    this.#report('VERSION_FORGOTTEN', `${message}: ${MIGRATE_OR_START_OVER}; then reload all tabs`)
  }

  /**
   * Ends the cluster and deletes what it has stored. What a page that stands still holds is empty
   * by then.
   * @param {string | undefined} incarnation
   */
  async #deleteAll(incarnation) {
    const nodes = await this.#registry.end(incarnation)
    nodes.forEach((node) => this.#forget(node))
    // With connections of their own, because the core lets go of all others at once.
    const deleted = await Promise.allSettled(
      nodes.map(async (node) => {
        const store = new NodeStore(`${this.#name}:${node}`, this.#durability, this.#blocked)
        await store.erase()
        store.database.remove()
        return node
      }),
    )
    // The registry's database stays. To delete it would be a later task of this page: if the page
    // stood still in between, it would delete the registry of the next cluster, and a second one
    // could be founded beside it.
    if (nodes.length > 0)
      await this.#registry.left(
        deleted.flatMap((one) => (one.status === 'fulfilled' ? [one.value] : [])),
      )
    this.#registry.close()
    if (nodes.length > 0) {
      await deleteDatabase(historyName(this.#cluster))
      await clearFiles(['tabs', this.#cluster])
    }
    for (const one of deleted) if (one.status === 'rejected') throw one.reason
  }

  /**
   * Deletes what pages have left that died while they made or deleted a node, or ended a cluster.
   * Only under the node's lock, and only if the database is that of a node: the cluster `a:5` has
   * its registry where node 5 of `a` would be.
   * @param {() => boolean} isOver
   */
  async #tidy(isOver) {
    const left = await this.#registry.left()
    const nodes = await this.#registry.nodes()
    const begin = `${this.#name}:`
    const found = await databaseNames(begin)
    const unused = new Set([...left, ...found.filter((node) => /^[0-9a-z]{8}$/.test(node))])
    for (const node of nodes ?? []) unused.delete(node)
    for (const node of unused) {
      if (isOver()) return
      await navigator.locks.request(begin + node, { ifAvailable: true }, async (lock) => {
        const now = lock && (await this.#registry.nodes())
        // It may have been registered since.
        if (!now || now.includes(node)) return
        if (left.includes(node) || (await isNode(begin + node))) await deleteDatabase(begin + node)
        if (left.includes(node)) await this.#registry.left([node])
      })
    }
  }

  /**
   * Writes a batch, together with all others that arrived while the previous transaction ran.
   * @param {number} generation
   * @param {string} node
   * @param {number} epoch
   * @param {number} seq
   * @param {Uint8Array} [hard]
   * @param {Uint8Array} [snapshot]
   * @param {Uint8Array} [entries]
   */
  write(generation, node, epoch, seq, hard, snapshot, entries) {
    const store = this.#node(node)
    store.queue.push({ generation, epoch, seq, hard, snapshot, entries })
    if (!store.busy) this.#drain(node, store)
  }

  /**
   * @param {string} node
   * @param {NodeStore} store
   */
  async #drain(node, store) {
    store.busy = true
    while (store.queue.length > 0) {
      const batches = store.queue.splice(0)
      const { generation, epoch, seq } = /** @type {typeof batches[0]} */ (batches.at(-1))
      try {
        const outcome = await store.write(epoch, mergeBatches(batches, this.#core))
        if (outcome === 'written') {
          this.#answer('persisted', generation, node, seq)
        } else {
          // What waits is of the same owner or an earlier one.
          store.queue.length = 0
          this.#answer(
            (outcome === 'missing' && (await this.#whyGone(store))) || 'lost',
            generation,
            node,
          )
        }
      } catch (error) {
        // Batches that wait build on this one: without it the log would have a gap. So nothing more
        // is written.
        this.#fail(generation, node, error)
        return
      }
    }
    store.busy = false
  }

  /**
   * Looks whether a node's storage is still there. Without this, a node that has no majority would
   * never find out that it was deleted: it has nothing to write.
   * @param {string} node
   * @param {NodeStore} store
   */
  async #check(node, store) {
    const generation = this.#generation
    try {
      if ((await store.record()) === undefined)
        this.#answer((await this.#whyGone(store)) ?? 'lost', generation, node)
    } catch {
      // Storage does not answer now. The next write reports that, if it lasts.
    }
  }

  /**
   * Called when a node's record is missing. Resolves with the reason if the whole cluster is gone,
   * not only this node.
   * @param {NodeStore} store
   */
  #whyGone(store) {
    // Looking for the record has created an empty database.
    store.database.remove()
    return this.#registry.whyGone()
  }
}
