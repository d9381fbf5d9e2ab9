// Keeps some keys of an app's own store equal to one key of a document.
import { call, fail } from '../../common/errors.js'
import { badArgument, invalidArgument } from '../../common/options.js'
import { HAS_NAMED_KEYS, RESET } from '../../common/source.js'
import { forApp } from '../../common/tables.js'
import { defaultsOf } from '../data/defaults.js'
import { isReset, resetError } from '../data/store-reset.js'
import { map, own, pick } from '../data/values.js'
import { AttachedKey } from './attached-key.js'
import { StorageEvents, setAside } from './persisted-stores.js'

/** @import { AttachableStore, RejectedChange } from '../../types/shared.js' */
/** @import { Slices } from '../data/values.js' */
/** @import { SharedDocument } from './shared-document.js' */

/**
 * The keys to share. Throws if the arguments of `attach` are invalid.
 * @type {(name: unknown, store: any, keys: unknown, initial?: Slices) => string[]}
 */
const checkedKeys = (name, store, keys, initial) => {
  if (typeof name !== 'string' || !/^[^.]+$/.test(name))
    throw badArgument('attach', 'a name without a dot', name)
  if (['getState', 'setState', 'subscribe'].some((method) => typeof store?.[method] !== 'function'))
    throw badArgument('attach', 'a store with getState, setState and subscribe', store)
  const state = store.getState()
  const values = Object.keys(state).filter((key) => typeof state[key] !== 'function')
  const named = store[HAS_NAMED_KEYS]
    ? values
    : values.filter((key) => key in Object(own(initial, name)))
  if (!keys && named.length === 0)
    throw invalidArgument(
      `attach() shares only what you name: pass a list with some of ${values.join(', ')}, or put their defaults into \`initial.${name}\``,
    )
  const shared = keys ?? named
  if (!Array.isArray(shared) || shared.some((key) => !values.includes(key)))
    throw badArgument('attach', `a list with some of ${values.join(', ')}`, `${keys}`)
  const saved = store.persist?.getOptions?.().partialize(state) ?? {}
  const persisted = shared.find((key) => key in saved)
  if (persisted)
    throw fail(
      'INVALID_ARGUMENT',
      `the store \`${name}\` persists \`${persisted}\`, so sharing would overwrite what this device has saved: remove \`persist\`, or use conflux-wasm/zustand, which imports saved data`,
    )
  return shared
}

/**
 * The latest attachment of each store, by name.
 * @type {WeakMap<object, Map<string, Attachment>>}
 */
const attached = new WeakMap()

export class Attachment {
  #document
  #name
  #store
  /** @type {Record<string, AttachedKey>} */ #keys
  #original
  /**
   * While Conflux calls `subscribe` or `setState`, the states that the store has had.
   * @type {Slices[] | undefined}
   */
  #states
  #unsubscribe
  #storageEvents
  /** @type {Slices} The store's whole state, as last seen. */
  #last

  /**
   * @param {SharedDocument} document
   * @param {string} name
   * @param {AttachableStore<any>} store
   * @param {unknown} [keys]
   */
  constructor(document, name, store, keys) {
    const shared = checkedKeys(name, store, keys, document.options.initial)
    // Hot reloading attaches a new store under the same name.
    document.attachments.get(name)?.detach()
    // A store in two documents would copy the data of each into the other.
    const { source = store } = store
    const byName = attached.get(source) ?? new Map()
    byName.get(name)?.detach()
    attached.set(source, byName.set(name, this))
    this.#document = document
    this.#name = name
    this.#store = store
    // What a store loads when it gets a subscriber is no edit, so read its defaults after that.
    this.#states = []
    this.#unsubscribe = store.subscribe((/** @type {any[]} */ ...states) => {
      // An earlier subscriber may have replaced the state already. Zustand passes the previous one.
      if (states[0] === RESET) this.#handleReset()
      else if (this.#states) this.#states.push(...states, store.getState())
      else this.share()
    })
    this.#states = undefined
    this.#last = store.getState()
    this.#original = pick(this.#last, shared)
    try {
      setAside(document.options, name, this.#original)
    } catch (error) {
      this.#unsubscribe()
      throw error
    }
    this.#storageEvents = new StorageEvents(() =>
      this.#write(pick(forApp(document.state[name]) ?? {}, this.keys)),
    )
    this.#keys = map(this.#original, (value) => new AttachedKey(value))
    const value = own(document.options.initial, name) ?? {}
    document.addDefaults([{ path: [name], value }, ...defaultsOf(this.#original, [name])])
    document.attachments.set(name, this)
    document.listeners.add(this.#show)
    this.#show()
  }

  get keys() {
    return Object.keys(this.#keys)
  }

  /** Sends the store's edits, and hands back those that it has made from an old value. */
  share() {
    if (this.#states) return
    const name = this.#name
    /** @type {(() => void) | undefined} */
    let instead
    /** @type {Slices} */
    const dropped = {}
    this.#document.set((state) => {
      const values = this.#store.getState()
      instead = this.#unlessEdit(values)
      if (instead) return {}
      /** @type {Slices | undefined} */
      let changes
      const given = map(this.#keys, (it) => it.given)
      for (const [key, it] of Object.entries(this.#keys)) {
        const outcome = it.take(values[key])
        if (outcome === 'edit') changes = { ...changes, [key]: values[key] }
        if (outcome === 'dropped') dropped[key] = values[key]
      }
      if (!changes) return {}
      const base = { ...state[name], ...pick(given, Object.keys(changes)) }
      // The store gets a first view only after the render that has brought it.
      const view = this.#document.firstView
      if (view && Object.keys(changes).some((key) => base[key] !== forApp(state[name]?.[key])))
        this.#document.showFirst(view, { [name]: base })
      return { [name]: { ...base, ...changes } }
    })
    const keys = Object.keys(dropped)
    if (keys.length === 0) return instead?.()
    this.#show(keys.filter((key) => this.#keys[key].shouldRetry))
    this.#tell(keys, { dropped: keys.map((key) => ({ path: [name, key], value: dropped[key] })) })
  }

  /**
   * What to do if the store's new state has come from its storage or from a reset.
   * @param {Slices} values
   */
  #unlessEdit(values) {
    const last = this.#last
    this.#last = values
    const changed = this.keys.filter((key) => !Object.is(values[key], last[key]))
    if (changed.length === 0) return undefined
    if (this.#storageEvents.brings(changed)) {
      for (const key of changed) this.#keys[key].ignore(values[key])
      return this.#storageEvents.correct
    }
    // Only Zustand's stores tell their initial state.
    const initial = Object(this.#store).getInitialState?.() ?? {}
    const paths = this.keys.map((key) => [key])
    return isReset({ before: last, after: values, initial }, paths)
      ? () => this.#handleReset(true)
      : undefined
  }

  #handleReset(isDone = false) {
    if (!this.#isAttached) return
    this.detach(isDone)
    this.#document.reject(resetError('Attach it again after a login'), {})
  }

  /** @param {string[]} [again] Keys to give to the store even if the document has not changed. */
  #show = (again = []) => {
    if (this.#states || !this.#isAttached) return
    // A first view arrives during a render, when the store's edits cannot be collected.
    if (this.#document.firstView) this.share()
    const before = this.#document.state
    const state = forApp(before[this.#name]) ?? {}
    const keys = this.keys.filter(
      (key) => again.includes(key) || !Object.is(state[key], this.#keys[key].given),
    )
    if (keys.length === 0) return
    this.#write(pick(state, keys))
    this.#storageEvents.resume()
    // The store's own subscribers may have changed the store or the document during `setState`.
    if (this.#isAttached) this.share()
    if (this.#document.state !== before) this.#show()
  }

  /** @param {Slices} changes */
  #write(changes) {
    const store = this.#store
    /** @type {Slices[]} */
    const states = (this.#states = [])
    const read = () => call(() => states.push({ ...store.getState() }))
    let hasReturned = false
    read()
    call(() => {
      store.setState({ ...changes })
      hasReturned = true
    })
    read()
    this.#states = undefined
    const [before, after] = [states[0], states.at(-1)]
    if (after) this.#last = after
    const behind = Object.keys(changes).filter((key) => {
      const wasShown = states.some((state) => own(state, key) === changes[key])
      return this.#keys[key].give(changes[key], before?.[key], after?.[key], !hasReturned, wasShown)
    })
    if (behind.length > 0) this.#tell(behind, {})
  }

  /** @type {(keys: string[], change: RejectedChange) => void} */
  #tell(keys, change) {
    const message = `the store \`${this.#name}\` did not take \`${keys}\`, so its edits are not saved: fix its \`setState\``
    this.#document.reject(fail('NOT_SHOWN', message), change)
  }

  get #isAttached() {
    return this.#document.attachments.get(this.#name) === this
  }

  /**
   * Also resets the store. Otherwise this document's data would become the defaults of the next
   * document that the store is attached to.
   * @param {boolean} [isReset] The app has done that already.
   */
  detach(isReset) {
    if (this.#isAttached && !isReset) call(() => this.share())
    if (!this.#isAttached) return
    this.#document.attachments.delete(this.#name)
    this.#document.listeners.delete(this.#show)
    this.#unsubscribe()
    this.#storageEvents.close()
    if (!isReset) this.#write(this.#original)
  }
}
