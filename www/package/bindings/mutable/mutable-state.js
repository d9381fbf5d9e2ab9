// A document as mutable objects, so that `cards.push(card)`, `v-model="card.title"` and
// `bind:value={card.title}` work. Each mutation is an edit of the document.
//
// All hooks of a document share one tree of branches, and each branch has one proxy.
import { internalsOf, subscribeTo } from '../../common/source.js'
import { forApp, originalOf } from '../../common/tables.js'
import { scopeOf } from '../../sync/data/item-identity.js'
import { ABSENT, MutationWriter } from '../../sync/document/mutation-writer.js'
import { Assignments } from './assignments.js'
import { BranchUpdates } from './branch-updates.js'
import { Branch, KEYS, dataOf } from '../../sync/data/branch.js'
import { trapsOf } from './traps.js'

/** @import { Timing } from '../../common/source.js' */
/** @import { SharedSource } from '../../types/shared.js' */
/**
 * @typedef {object} Reactivity What the tree needs of a framework.
 * @property {(branch: Branch, traps: Record<string, Function>) => ProxyHandler<any>} [traps] Proxy
 *   traps that track reads, for a framework whose `wrap` does not. With them, `trigger` is also
 *   called for the app's own writes.
 * @property {(value: any) => any} wrap Returns an object as the app sees it.
 * @property {(branch: Branch, key: PropertyKey) => void} trigger Reruns whatever has read a key.
 * @property {(branch: Branch, key: any, run: () => void) => void} [afterTrigger] For a
 *   framework that triggers a write only after the trap has returned. Calls `run` once it has.
 * @property {(run: () => void) => void} batch Tracks no reads, and runs no watcher, during `run`.
 * @property {WeakMap<object, MutableState>} states The mutable state of each document.
 */

/** @type {(source: SharedSource<any>, reactivity: Reactivity) => MutableState} */
export const mutableStateOf = (source, reactivity) => {
  const { document = source, rendered } = internalsOf(source) ?? {}
  // On a server, each first view is another request's.
  const owner = rendered && !globalThis.document ? source : document
  const state = reactivity.states.get(owner) ?? new MutableState(source, reactivity)
  reactivity.states.set(owner, state)
  if (rendered) state.source = source
  return state
}

/** @type {(source: SharedSource<any>, state: WeakRef<MutableState>, timing: Timing) => void} */
const subscribeWeakly = (source, state, timing) => {
  const update = () => (state.deref() ? state.deref()?.update() : stop())
  const stop = subscribeTo(source, update, timing)
}

const NOT_SAVED =
  'conflux: an edit was not saved: its item was removed, or has no `id` to find it by'

/** @type {(branch: Branch, key: any) => unknown} */
const partAt = ({ parts }, key) => (key in parts ? parts[key] : ABSENT)

/** @type {(branch: Branch, key: PropertyKey, value: any) => PropertyKey[]} */
const keysAffected = ({ parts, isList }, key, value) => {
  if (!isList) return [key]
  if (key !== 'length') return ['length', key]
  return ['length', ...Object.keys(parts.slice(value)).map((i) => `${Number(value) + Number(i)}`)]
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
   * For each running mutation, the old parts that it has overwritten so far, or `ABSENT`.
   * @type {Map<Branch, Map<any, unknown>>}
   */
  #mutations = new Map()
  #assignments = new Assignments(this)
  #updates = new BranchUpdates()
  #writer

  /**
   * @param {SharedSource<any>} source
   * @param {Reactivity} reactivity
   * @param {Timing} timing With `first`, `computed` values are current after another tree's write.
   */
  constructor(source, reactivity, timing = 'first') {
    this.source = source
    this.reactivity = reactivity
    this.#writer = new MutationWriter(this)
    subscribeWeakly(source, new WeakRef(this), timing)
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
    if (this.#mutations.size > 0 || this.#writer.hasStaged) return
    const state = originalOf(this.source.get())
    if (state === this.#state) return
    this.#state = state
    this.root.ownPlace = { scope: scopeOf(this.source) }
    const { batch, trigger } = this.reactivity
    batch(() => {
      const shown = { ...state, ...this.#pinned }
      for (const [branch, key] of this.#updates.apply(this.root, shown))
        if (branch.proxy) trigger(branch, key)
    })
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
   * A trap also passes the key that the app writes, and its value.
   * @type {<T>(branch: Branch, write: (exposed: any) => T, key?: PropertyKey, value?: unknown) => T}
   */
  mutate(branch, write, key, value) {
    const running = this.#mutations.get(branch)
    if (!running) {
      this.unpin()
      this.#assignments.complete(branch)
    }
    const replaced = running ?? new Map()
    for (const it of key === undefined ? [] : keysAffected(branch, key, value))
      if (!replaced.has(it)) replaced.set(it, partAt(branch, it))
    if (running) return write(branch.exposed)
    this.#mutations.set(branch, replaced)
    try {
      return write(this.expose(branch))
    } finally {
      this.#mutations.delete(branch)
      const { batch, afterTrigger } = this.reactivity
      const commit = () => batch(() => this.#commit(branch, replaced))
      const mustWait = afterTrigger && key !== undefined
      const callListeners = mustWait ? this.#writer.withoutListeners(commit) : commit()
      if (callListeners) afterTrigger?.(branch, key, () => batch(callListeners))
    }
  }

  /** @type {(branch: Branch, replaced: Map<any, unknown>) => void} */
  #commit(branch, replaced) {
    for (const [key, part] of replaced)
      if (Object.is(part, partAt(branch, key))) replaced.delete(key)
    if (replaced.size === 0) return
    const keys = [...replaced.keys()]
    const old = [...replaced.values()].filter((part) => part instanceof Branch)
    for (const part of old) branch.release(part)
    this.#assignments.adopt(branch, keys)
    for (const part of old) if (!part.parent) this.#updates.remove(part, branch)
    /** @param {string} key */
    const isAddedOrDeleted = (key) => replaced.get(key) === ABSENT || !(key in branch.parts)
    if (this.reactivity.traps)
      for (const key of keys.some(isAddedOrDeleted) ? [...keys, KEYS] : keys)
        this.reactivity.trigger(branch, key)

    if (branch.root === this.root) this.#save(branch, keys, replaced)
    else if (branch.root.isGone) console.warn(NOT_SAVED)
    else this.#writer.checkUnsaved(branch)
    this.#assignments.finishMoves(old.length > 0)
  }

  /** @type {(branch: Branch, keys: string[], replaced: Map<any, unknown>) => void} */
  #save(branch, keys, replaced) {
    try {
      this.#writer.save({
        branch,
        keys,
        before: (key) => dataOf(replaced.get(key)),
        after: (key) => dataOf(partAt(branch, key)),
      })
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
    return this.proxyOf(branch) && branch.exposed
  }

  /** @type {(part: unknown) => any} */
  proxyOf(part) {
    if (!(part instanceof Branch)) return forApp(part)
    if (!part.proxy) {
      const traps = trapsOf(this, part)
      part.traps = Object.assign(traps, this.reactivity.traps?.(part, traps))
      part.proxy = new Proxy(part.parts, traps)
      part.exposed = this.reactivity.wrap(part.proxy)
      this.branches.set(part.proxy, part).set(part.exposed, part)
    }
    return part.proxy
  }
}
