// The records under one key of a document, by id, for `useSharedIds` and `useSharedItem`. All rows
// share one index and one subscription, so an edit notifies only the row that shows it.
import { call } from '../common/errors.js'
import { originalOf } from '../common/tables.js'
import { scopeOf } from '../sync/data/item-identity.js'
import { withoutProxies } from '../sync/data/without-proxies.js'
import { originalKeyOf } from './key-source.js'
import { RecordIndex } from './record-index.js'
import { withSetter } from './setter.js'

/** @import { SharedSource } from '../types/shared.js' */
/** @import { Source } from './bindings.js' */

/** Stands for the list of ids among the listeners. */
const IDS = /* @__PURE__ */ Symbol()

class Records {
  #shared
  #key
  #source
  #index
  #first
  /** @type {Map<string | symbol, Set<() => void>>} */
  #listeners = new Map()
  /** @type {(() => void) | undefined} */ #stop

  /**
   * @param {SharedSource<any>} shared
   * @param {string} key
   */
  constructor(shared, key) {
    this.#source = originalKeyOf(key)
    // Throws unless `shared` is a document or a history.
    this.#source.first(shared)
    const scope = scopeOf(shared, [key])
    this.#shared = shared
    this.#key = key
    this.#index = new RecordIndex(scope)
    this.#first = new RecordIndex(scope)
  }

  get current() {
    return this.#index.update(this.#source.read(this.#shared))
  }

  /** What a server has rendered. */
  get first() {
    return this.#first.update(this.#source.first(this.#shared))
  }

  /**
   * Does nothing if the record is gone, because a removal wins over an edit.
   * @type {(id: unknown, update: unknown) => void}
   */
  set(id, update) {
    this.#shared.set((/** @type {any} */ state) => {
      const value = originalOf(state)[this.#key]
      const old = this.#index.update(value).get(id)
      const record = old !== undefined && typeof update === 'function' ? update(old) : update
      if (old === undefined || record === old) return {}
      return { [this.#key]: this.#index.update(value).with(id, withoutProxies(record, old)) }
    })
  }

  /** @type {(topic: string | symbol, callback: () => void) => () => void} */
  watch(topic, callback) {
    if (!this.#stop) {
      this.current.changed = new Set()
      this.#stop = this.#source.watch(this.#shared, () => this.#notify())
    }
    const listeners = this.#listeners.get(topic) ?? new Set()
    this.#listeners.set(topic, listeners.add(callback))
    return () => {
      if (listeners.delete(callback) && listeners.size === 0) this.#listeners.delete(topic)
      if (this.#listeners.size > 0) return
      this.#stop?.()
      this.#stop = undefined
      this.#index.changed = undefined
    }
  }

  #notify() {
    const changed = this.current.changed ?? []
    this.#index.changed = new Set()
    // The ids first, so that Solid disposes of a removed row before that row can see `undefined`.
    for (const topic of [IDS, ...changed]) {
      const listeners = this.#listeners.get(topic)
      for (const callback of [...(listeners ?? [])]) if (listeners?.has(callback)) call(callback)
    }
  }
}

/** @type {WeakMap<object, Map<string, Records>>} */
const all = /* @__PURE__ */ new WeakMap()

/** @type {(shared: SharedSource<any>, key: string) => Records} */
const recordsOf = (shared, key) => {
  const known = all.get(shared)?.get(key)
  if (known) return known
  const records = new Records(shared, key)
  all.set(shared, (all.get(shared) ?? new Map()).set(key, records))
  return records
}

/** @type {(key: string) => Source} */
export const idsOf = (key) => ({
  watch: (shared, callback) => recordsOf(shared, key).watch(IDS, callback),
  read: (shared) => recordsOf(shared, key).current.ids,
  first: (shared) => recordsOf(shared, key).first.ids,
})

/** @type {(key: string, id: unknown) => Source} */
export const itemOf = (key, id) => ({
  watch: (shared, callback) => recordsOf(shared, key).watch(`${id}`, callback),
  read: (shared) => recordsOf(shared, key).current.get(id),
  first: (shared) => recordsOf(shared, key).first.get(id),
})

/** @type {(shared: SharedSource<any>, key: string, id: unknown, update: unknown) => void} */
export const setItem = (shared, key, id, update) => recordsOf(shared, key).set(id, update)

/** @type {(key: string, id: unknown) => ReturnType<typeof withSetter>} */
export const itemWithSetter = (key, id) =>
  withSetter(itemOf(key, id), [key, `${id}`], (shared, update) => setItem(shared, key, id, update))
