// Keeps some keys of an app's own store equal to one key of a document.
import { fail } from '../../common/errors.js'
import { badArgument } from '../../common/options.js'
import { defaultsOf } from '../data/defaults.js'
import { own, pick } from '../data/values.js'

/** @import { AttachableStore } from '../../types/shared.js' */
/** @import { Slices } from '../data/values.js' */
/** @import { SharedDocument } from './shared-document.js' */

/**
 * The keys to share. Throws if the arguments of `attach` are invalid.
 * @type {(name: unknown, store: any, keys: unknown) => string[]}
 */
const checkedKeys = (name, store, keys) => {
  if (typeof name !== 'string' || !/^[^.]+$/.test(name))
    throw badArgument('attach', 'a name without a dot', name)
  if (['getState', 'setState', 'subscribe'].some((method) => typeof store?.[method] !== 'function'))
    throw badArgument('attach', 'a store with getState, setState and subscribe', store)
  const state = store.getState()
  const values = Object.keys(state).filter((key) => typeof state[key] !== 'function')
  const shared = keys ?? values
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
  #keys
  #original
  /** The values on which the store and the document last agreed. */
  #agreed
  #isWriting = false
  #unsubscribe

  /**
   * @param {SharedDocument} document
   * @param {string} name
   * @param {AttachableStore<any>} store
   * @param {unknown} [keys]
   */
  constructor(document, name, store, keys) {
    this.#keys = checkedKeys(name, store, keys)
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
    this.#original = this.#agreed = pick(store.getState(), this.#keys)
    const value = own(document.options.initial, name) ?? {}
    document.addDefaults([{ path: [name], value }, ...defaultsOf(this.#original, [name])])
    document.attachments.set(name, this)
    document.listeners.add(this.#show)
    this.#unsubscribe = store.subscribe(() => this.share())
    this.#show()
  }

  /**
   * Returns the shared keys of `state` that have changed since the store and the document last
   * agreed. `state` comes from one of the two, and the caller must write the result to the other.
   * @param {Slices} state
   */
  #takeChanges(state) {
    const changed = this.#keys.filter((key) => !Object.is(state[key], this.#agreed[key]))
    this.#agreed = pick(state, this.#keys)
    return changed.length > 0 ? pick(state, changed) : undefined
  }

  share() {
    if (this.#isWriting) return
    const name = this.#name
    this.#document.edit((state) => {
      const changes = this.#takeChanges(this.#store.getState())
      return changes ? { [name]: { ...state[name], ...changes } } : {}
    })
  }

  #show = () => {
    const changes = this.#takeChanges(this.#document.state[this.#name] ?? {})
    if (!changes) return
    this.#isWriting = true
    try {
      this.#store.setState(changes)
    } finally {
      this.#isWriting = false
    }
    // The store's own subscribers may have changed the store during `setState`.
    this.share()
  }

  /**
   * Also resets the store. Otherwise this document's data would become the defaults of the next
   * document that the store is attached to.
   */
  detach() {
    if (this.#document.attachments.get(this.#name) !== this) return
    this.share()
    this.#document.attachments.delete(this.#name)
    this.#document.listeners.delete(this.#show)
    this.#unsubscribe()
    this.#store.setState(this.#original)
  }
}
