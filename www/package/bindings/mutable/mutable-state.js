// A document as mutable objects, so that `cards.push(card)`, `v-model="card.title"` and
// `bind:value={card.title}` work. Each mutation sets a new immutable state.
//
// All hooks of a document share one tree of branches, and each branch has one proxy.
import { internalsOf } from '../../common/source.js'
import { Assignments } from './assignments.js'
import { Branch, KEYS } from './branch.js'
import { follow } from './follow.js'
import { RemovedItems } from './removed-items.js'
import { trapsOf } from './traps.js'
import { DATA } from '../../sync/data/without-proxies.js'

/** @import { SharedSource } from '../../types/shared.js' */
/**
 * @typedef {object} Reactivity What the tree needs of a framework.
 * @property {(branch: Branch, traps: Record<string, Function>) => ProxyHandler<any>} [traps] Proxy
 *   traps that track reads, for a framework whose `wrap` does not. With them, `trigger` is also
 *   called for the app's own writes.
 * @property {(value: any) => any} wrap Returns an object as the app sees it.
 * @property {(value: object) => void} [markRaw] Excludes a `Map` or `Set` from `wrap`. Otherwise
 *   the framework would render mutations of it, although they are not shared.
 * @property {(branch: Branch, key: PropertyKey) => void} trigger Reruns whatever has read a key.
 * @property {(run: () => void) => void} batch Tracks no reads, and runs no watcher, during `run`.
 * @property {WeakMap<object, MutableState>} states The mutable state of each document.
 */

/** @type {(source: SharedSource<any>, reactivity: Reactivity) => MutableState} */
export const mutableStateOf = (source, reactivity) => {
  const { document = source, rendered } = internalsOf(source) ?? {}
  // On a server, each first view belongs to another request.
  const owner = rendered && !globalThis.document ? source : document
  const state = reactivity.states.get(owner) ?? new MutableState(source, reactivity)
  reactivity.states.set(owner, state)
  if (rendered) state.source = source
  return state
}

/** @type {(source: SharedSource<any>, state: WeakRef<MutableState>) => void} */
const subscribeWeakly = (source, state) => {
  const stop = source.subscribe(() => (state.deref() ? state.deref()?.update() : stop()))
}

export class MutableState {
  root = new Branch({})
  /**
   * The source's state at the last update.
   * @type {object | undefined}
   */
  #state
  /**
   * What a server has rendered for the keys that are hydrating.
   * @type {Record<string, unknown> | undefined}
   */
  #pinned
  /** @type {Set<string>} */ #usedKeys = new Set()
  /**
   * The branch behind each proxy.
   * @type {WeakMap<object, Branch>}
   */
  branches = new WeakMap()
  /**
   * For each running mutation, the old parts that it has overwritten so far.
   * @type {Map<Branch, Map<any, unknown>>}
   */
  #mutations = new Map()
  #assignments = new Assignments(this)
  #removed = new RemovedItems()

  /**
   * @param {SharedSource<any>} source
   * @param {Reactivity} reactivity
   */
  constructor(source, reactivity) {
    this.source = source
    this.reactivity = reactivity
    subscribeWeakly(source, new WeakRef(this))
  }

  /** @param {string} key */
  get(key) {
    this.#usedKeys.add(key)
    this.update()
    return this.expose(this.root)[key]
  }

  /** @type {(key: string, value: unknown) => void} */
  set(key, value) {
    this.expose(this.root)[key] = value
  }

  /**
   * Shows this value until `unpin` or the first write, unless the app already uses the key. Returns
   * whether the key has that value.
   * @type {(key: string, value: unknown) => boolean}
   */
  pin(key, value) {
    if (!this.#usedKeys.has(key)) {
      this.#pinned = { ...this.#pinned, [key]: value }
      this.#state = undefined
    }
    this.update()
    return this.root.data[key] === value
  }

  unpin() {
    if (this.#pinned) this.#pinned = this.#state = undefined
    this.update()
  }

  /** Takes over the source's state. */
  update() {
    const state = this.source.get()
    if (state === this.#state || this.#mutations.size > 0) return
    this.#state = state
    const { batch, trigger } = this.reactivity
    batch(() => {
      const shown = { ...state, ...this.#pinned }
      for (const [branch, key] of follow(this.root, shown, this.#idOf, this.#removed))
        if (branch.proxy) trigger(branch, key)
    })
  }

  /** @returns {(item: any) => unknown} */
  get #idOf() {
    const rules = Object.values(internalsOf(this.source)?.options.merge ?? {})
    const names = ['id', ...rules.filter((rule) => typeof rule === 'string')]
    return (item) => item?.[names.find((name) => item[name] !== undefined) ?? 'id']
  }

  /**
   * Brings a branch up to date, because the app is about to use it.
   * @param {Branch} branch
   */
  current(branch) {
    this.update()
    this.#assignments.complete(branch)
    return branch
  }

  /**
   * Runs `write` as one change, so that a `splice` shows no gaps or duplicates to the document.
   * @type {<T>(branch: Branch, write: (exposed: any, willChange: (key: any) => void) => T) => T}
   */
  mutate(branch, write) {
    const running = this.#mutations.get(branch)
    const replaced = running ?? new Map()
    const run = () =>
      write(this.expose(branch), (key) => replaced.has(key) || replaced.set(key, branch.parts[key]))
    if (running) return run()
    this.unpin()
    this.#assignments.complete(branch)
    this.#mutations.set(branch, replaced)
    try {
      return run()
    } finally {
      this.#mutations.delete(branch)
      this.reactivity.batch(() => this.#commit(branch, replaced))
    }
  }

  /** @type {(branch: Branch, replaced: Map<any, unknown>) => void} */
  #commit(branch, replaced) {
    const { parts, data, root } = branch
    /** @param {string} key */
    const isAddedOrDeleted = (key) => key in parts !== key in data
    const keys = [...replaced.keys()].filter(
      (key) => !Object.is(replaced.get(key), parts[key]) || isAddedOrDeleted(key),
    )
    const old = keys.map((key) => replaced.get(key)).filter((part) => part instanceof Branch)
    for (const part of old) branch.release(part)
    this.#assignments.adopt(branch, keys)
    for (const part of old) if (!part.parent) this.#removed.add(part, this.#idOf)
    if (this.reactivity.traps)
      for (const key of keys.some(isAddedOrDeleted) ? [...keys, KEYS] : keys)
        this.reactivity.trigger(branch, key)

    let changed = keys
    for (const step of branch.path) {
      if (!step.rebuild(changed)) break
      if (step === this.root) this.#save(changed[0])
      else if (step === root && root.isGone)
        console.warn(
          'conflux: an edit was not saved: its item was removed, or has no `id` to find it by',
        )
      changed = [step.key]
    }
    if (old.length > 0 || Array.isArray(parts)) this.#assignments.finishMoves()
  }

  /** @param {string} key */
  #save(key) {
    const data = this.root.data[key]
    try {
      // Pass the data in the form of a proxy, so that `set` does not search it for proxies.
      this.source.set(key, { [DATA]: () => data })
    } finally {
      // The source may have ignored the edit.
      this.#state = undefined
      this.update()
    }
  }

  /**
   * A branch as the app sees it.
   * @param {Branch} branch
   */
  expose(branch) {
    return this.reactivity.wrap(this.proxyOf(branch))
  }

  /** @type {(part: unknown) => any} */
  proxyOf(part) {
    if (part instanceof Map || part instanceof Set) this.reactivity.markRaw?.(part)
    if (!(part instanceof Branch)) return part
    if (!part.proxy) {
      const traps = trapsOf(this, part)
      part.traps = Object.assign(traps, this.reactivity.traps?.(part, traps))
      part.proxy = new Proxy(part.parts, traps)
      this.branches.set(part.proxy, part).set(this.expose(part), part)
    }
    return part.proxy
  }
}
