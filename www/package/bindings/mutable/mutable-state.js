// A document as mutable objects, so that `cards.push(card)`, `v-model="card.title"` and
// `bind:value={card.title}` work. Each mutation sets a new immutable state.
//
// All hooks of a document share one tree of branches, and each branch has one proxy and one place.
// Assigning an object that has a place copies it. Assigning one that has none moves it.
import { internalsOf } from '../../common/source.js'
import { MAX_DEPTH, isContainer, map } from '../stores/data/values.js'
import { Branch, KEYS } from './branch.js'
import { follow, remember } from './follow.js'
import { DATA } from './without-proxies.js'

/** @import { SharedSource } from '../../types/shared.js' */
/**
 * @typedef {object} Reactivity What the tree needs of a framework.
 * @property {(branch: Branch, traps: Record<string, Function>) => ProxyHandler<any>} [traps]
 *   Tracks reads, if `wrap` does not. Then `trigger` also gets the app's own writes.
 * @property {(value: any) => any} wrap Returns an object as the app sees it.
 * @property {(branch: Branch, key: PropertyKey) => void} trigger Reruns whatever has read a key.
 * @property {(run: () => void) => void} batch Tracks no reads, and runs no watcher, during `run`.
 * @property {WeakMap<object, MutableState>} states By document.
 */

/** Assigning this changes nothing, but makes Vue notify the readers of a key. */
export const TOUCH = {}

const MUTATORS = /^(copyWithin|fill|pop|push|reverse|shift|sort|splice|unshift)$/
const SEARCHES = /^(includes|indexOf|lastIndexOf)$/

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
  #reactivity
  #root = new Branch({})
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
  /** @type {WeakMap<object, Branch>} */ #branches = new WeakMap()
  /**
   * For each running mutation, the old parts that it has overwritten so far.
   * @type {Map<Branch, Map<any, unknown>>}
   */
  #mutations = new Map()
  /**
   * The copies of the app's own objects that the running handler has made, and what those had then.
   * @type {Map<Branch, any>}
   */
  #assigned = new Map()
  /**
   * Its copies of other branches. Each turns into a move if the original loses its place.
   * @type {Set<{ original: Branch, copy: Branch, data: object }>}
   */
  #copies = new Set()

  /**
   * @param {SharedSource<any>} source
   * @param {Reactivity} reactivity
   */
  constructor(source, reactivity) {
    this.source = source
    this.#reactivity = reactivity
    subscribeWeakly(source, new WeakRef(this))
  }

  /** @param {string} key */
  get(key) {
    this.#usedKeys.add(key)
    this.update()
    return this.#expose(this.#root)[key]
  }

  /** @type {(key: string, value: unknown) => void} */
  set(key, value) {
    this.#expose(this.#root)[key] = value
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
    return this.#root.data[key] === value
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
    const { batch, trigger } = this.#reactivity
    batch(() => {
      for (const [branch, key] of follow(this.#root, { ...state, ...this.#pinned }, this.#idOf))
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
   * Runs `write` as one change, so that a `splice` shows no gaps or duplicates to the document.
   * @type {<T>(branch: Branch, write: (replaced: Map<any, unknown>) => T) => T}
   */
  #mutate(branch, write) {
    const running = this.#mutations.get(branch)
    if (running) return write(running)
    this.unpin()
    this.#complete(branch)
    const replaced = new Map()
    this.#mutations.set(branch, replaced)
    try {
      return write(replaced)
    } finally {
      this.#mutations.delete(branch)
      this.#reactivity.batch(() => this.#commit(branch, replaced))
    }
  }

  /** @type {(branch: Branch, key: any, write: () => boolean, length?: any) => boolean} */
  #write(branch, key, write, length) {
    return this.#mutate(branch, (replaced) => {
      const { parts } = branch
      const keys = [key]
      if (Array.isArray(parts)) {
        keys.push('length')
        if (key === 'length') for (let i = length; i < parts.length; i++) keys.push(`${i}`)
      }
      for (const key of keys) if (!replaced.has(key)) replaced.set(key, parts[key])
      return write()
    })
  }

  /** @type {(branch: Branch, replaced: Map<any, unknown>) => void} */
  #commit(branch, replaced) {
    const { parts, data, root } = branch
    /** @param {string} key */
    const isAddedOrDeleted = (key) => key in parts !== key in data
    const keys = [...replaced.keys()].filter(
      (key) => !Object.is(replaced.get(key), parts[key]) || isAddedOrDeleted(key),
    )
    const old = keys.map((key) => replaced.get(key))
    for (const part of old) branch.release(part)
    this.#adopt(branch, keys)
    for (const part of old)
      if (part instanceof Branch && !part.parent) remember(branch, part, this.#idOf)
    if (this.#reactivity.traps)
      for (const key of keys.some(isAddedOrDeleted) ? [...keys, KEYS] : keys)
        this.#reactivity.trigger(branch, key)

    let changed = keys
    for (const step of branch.path) {
      if (!step.rebuild(changed)) break
      if (step === this.#root) this.#save(changed[0])
      else if (step === root && root.isGone)
        console.warn(
          'conflux: an edit was not saved: its item was removed, or has no `id` to find it by',
        )
      changed = [step.key]
    }
    this.#finishMoves()
  }

  /** @param {string} key */
  #save(key) {
    const data = this.#root.data[key]
    try {
      // As a proxy, so that `set` does not search it for proxies.
      this.source.set(key, { [DATA]: () => data })
    } finally {
      // The source may have ignored the edit.
      this.#state = undefined
      this.update()
    }
  }

  /**
   * Turns the values that were assigned to these keys into branches. It goes level by level, so that
   * in `[{ ...card }, card]`, the card keeps its own parts.
   * @type {(branch: Branch, keys: string[]) => void}
   */
  #adopt(branch, keys) {
    const queue = [{ parent: branch, keys }]
    for (const { parent, keys } of queue) {
      for (const key of keys) {
        const part = this.#branchFor(parent.parts[key], parent)
        if (!part) continue
        parent.put(key, part)
        if (!part.hasForeignParts) continue
        part.hasForeignParts = false
        for (const inner of Object.values(part.parts)) part.release(inner)
        queue.push({ parent: part, keys: Object.keys(part.parts) })
      }
    }
    for (const { parent, keys } of queue.slice(1).reverse()) parent.rebuild(keys)
  }

  /** @type {(value: any, parent: Branch) => Branch | undefined} */
  #branchFor(value, parent) {
    const original = value instanceof Branch ? value : this.#branches.get(value)
    if (original && ![this.#root, parent.root].includes(original.root)) return original.takeOut()
    if (!original && !isContainer(value)) return undefined
    if (this.#assigned.size + this.#copies.size === 0) queueMicrotask(() => this.#endHandler())
    if (original) {
      const copy = Object.assign(new Branch(original.data), { origin: this.#expose(original) })
      this.#copies.add({ original, copy, data: copy.data })
      return copy
    }
    const [origin, { path }] = [this.#reactivity.wrap(value), parent]
    // The engine reports a cycle, and data that is too deep.
    if (
      path.length > MAX_DEPTH ||
      path.some((it) => it.origin === origin && this.#assigned.has(it))
    )
      return undefined
    const contents = map(origin, (part) => part)
    const copy = new Branch(
      contents,
      map(contents, (part) => part),
    )
    this.#assigned.set(copy, contents)
    return Object.assign(copy, { origin, hasForeignParts: true })
  }

  /** For `done.push(card)` before `todo.splice(index, 1)`, and for swaps. */
  #finishMoves() {
    for (const entry of this.#copies) {
      const { original, copy, data } = entry
      if (original.root === this.#root || copy.root !== this.#root || copy.data !== data) continue
      this.#copies.delete(entry)
      this.#expose(copy.parent)[copy.key] = this.#expose(original)
      copy.isGone = true
    }
  }

  /**
   * Takes over what the handler has added to an object after assigning it, as in
   * `(card.tags ??= []).push(tag)`. From then on, the copy is independent.
   * @param {Branch} branch
   */
  #complete(branch) {
    const contents = this.#assigned.get(branch)
    if (!this.#assigned.delete(branch)) return
    const { origin } = branch
    const keys = [...Object.keys({ ...contents, ...origin }), 'length'].filter(
      (key) => !Object.is(contents[key], origin[key]),
    )
    if (keys.length === 0) return
    const exposed = this.#expose(branch)
    this.#mutate(branch, () => {
      for (const key of keys)
        if (key in origin) exposed[key] = origin[key]
        else delete exposed[key]
    })
  }

  #endHandler() {
    for (const branch of this.#assigned.keys()) this.#complete(branch)
    this.#copies.clear()
  }

  /** @param {unknown} branch */
  #expose(branch) {
    return this.#reactivity.wrap(this.#proxyOf(branch))
  }

  /** @type {(part: unknown) => any} */
  #proxyOf(part) {
    if (!(part instanceof Branch)) return part
    if (!part.proxy) {
      const traps = this.#trapsOf(part)
      part.proxy = new Proxy(part.parts, { ...traps, ...this.#reactivity.traps?.(part, traps) })
      this.#branches.set(part.proxy, part).set(this.#expose(part), part)
    }
    return part.proxy
  }

  /** @param {Branch} branch */
  #trapsOf(branch) {
    const current = () => {
      this.update()
      this.#complete(branch)
      return branch
    }
    return /** @satisfies {ProxyHandler<any>} */ ({
      get: (parts, key) => {
        if (key === DATA) return () => current().data
        // Frameworks probe each object, which must not count as a use by the app.
        if (typeof key === 'symbol' || key.startsWith('__v_')) return parts[key]
        const part = current().parts[key]
        if (typeof part !== 'function') return this.#proxyOf(part)
        if (MUTATORS.test(key))
          return (/** @type {unknown[]} */ ...args) =>
            this.#mutate(branch, () => part.apply(this.#expose(branch), args))
        if (SEARCHES.test(key))
          return (/** @type {unknown[]} */ ...[item, ...rest]) =>
            part.call(branch.proxy, this.#find(parts, item), ...rest)
        return part
      },
      has: (_, key) => key in current().parts,
      ownKeys: () => Reflect.ownKeys(current().parts),
      getOwnPropertyDescriptor: (parts, key) => {
        const descriptor = Reflect.getOwnPropertyDescriptor(parts, key)
        return descriptor && { ...descriptor, value: this.#proxyOf(parts[key]) }
      },
      set: (parts, key, value) =>
        value === TOUCH ||
        this.#write(
          branch,
          key,
          () => Reflect.set(parts, key, this.#branches.get(value) ?? value),
          value,
        ),
      deleteProperty: (parts, key) => this.#write(branch, key, () => delete parts[key]),
    })
  }

  /**
   * The item of a list that is this object, or else its copy. With an index of -1, `splice` would
   * remove the last item.
   * @type {(parts: unknown[], item: any) => unknown}
   */
  #find(parts, item) {
    if (!isContainer(item)) return item
    const [branch, origin] = [this.#branches.get(item), this.#reactivity.wrap(item)]
    const data = item[DATA]?.() ?? item
    /** @param {unknown} part */
    const isCopy = (part) =>
      part instanceof Branch && (part.origin === origin || part.data === data)
    return this.#proxyOf(branch && parts.includes(branch) ? branch : parts.find(isCopy)) ?? item
  }
}
