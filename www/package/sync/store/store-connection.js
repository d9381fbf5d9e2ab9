// The layout of an app's own store. The store reduces its own actions as always. Its replica sends
// what they have changed in `sync` paths, and shared-slices.js sends the actions of other slices.
import { withApplied } from '../../common/errors.js'
import { invalid, isMissing } from '../../common/options.js'
import { readParts } from '../data/parts.js'
import { isEqual } from '../data/scope.js'
import { isEmpty, pick } from '../data/values.js'
import { decodeAction } from '../node/node-options.js'
import { Replica, isIdentical } from '../replica/replica.js'
import { WorkQueue } from '../replica/work-queue.js'
import { SharedSlices } from './shared-slices.js'
import { StoreLoads } from './store-loads.js'

/** @import { Conflux } from '../../api/context.js' */
/** @import { Undo } from '../../types/undo.js' */
/** @import { Action, Slices } from '../data/values.js' */
/** @import { Model, StoreOptions } from '../node/node-options.js' */
/** @import { Comparison, Layout } from '../replica/replica.js' */
/** @import { Source } from './store-loads.js' */
/**
 * @typedef {Pick<Layout, 'read' | 'defaults' | 'changed' | 'rejected' | 'warn'>} StoreAdapter The
 *   parts of a Redux slice that is not injected yet are absent from `read`.
 */

export class StoreConnection {
  #store
  #queue = new WorkQueue()
  #slices
  #loads
  #synced
  /** True while the store may show preloaded slices. They stay until the cluster's state arrives. */
  #isPreloaded
  #hasClasses = false
  /**
   * The undo history for the app, with the option `undo`.
   * @type {Undo<any> | undefined}
   */
  undo

  /**
   * @param {Model} model
   * @param {StoreAdapter} store
   * @param {boolean} isPreloaded
   */
  constructor(model, store, isPreloaded) {
    this.model = model
    this.#store = store
    this.#isPreloaded = isPreloaded
    this.#synced = model.parts.filter(({ isSynced }) => isSynced)
    /** @type {Layout} */
    const layout = {
      ...store,
      appPath: (path) => path,
      compare: (shown) => this.#compare(shown),
      context: () => (this.#loads.isHolding ? { freshness: 'early' } : {}),
      compared: (shown, values) => this.#handleComparison(shown, values),
      rejected: (action, error) => this.#reject(action, error),
      // The arguments are withheld if they may belong to another user.
      storedAction: (name, [action = { type: name }]) => decodeAction(action),
      ready: (receive) => this.#loads.settle(receive),
      received: (update) => {
        this.#isPreloaded = false
        update()
      },
      accepted: (values) => this.#loads.accept(values),
    }
    this.replica = new Replica(model, layout, this.#queue)
    this.#slices = new SharedSlices(this.replica)
    this.#loads = new StoreLoads(this.replica)
  }

  /** @type {(conflux: Conflux, options: StoreOptions) => void} */
  open(conflux, { onUnshared, ...options }) {
    const { replica } = this
    // A document's `undo` is an object.
    if (typeof options.undo !== 'function' && !isMissing(options.undo))
      throw invalid('`undo` must be a function, such as `(node) => createUndo(node, …)`')
    replica.open(conflux, options)
    this.#hasClasses = Boolean(options.deserialize)
    this.undo = replica.undo && this.#flushing(replica.undo)
    this.#loads.open(onUnshared)
    this.#queue.send = replica.sender.send
    this.#queue.flush()
  }

  /**
   * Wraps an undo history so that each call first sends the changes of the running handler.
   * @type {(undo: Undo<any>) => Undo<any>}
   */
  #flushing(undo) {
    /** @type {<F extends (...args: any[]) => any>(run: F) => (...args: any[]) => ReturnType<F>} */
    const afterFlush =
      (run) =>
      (...args) => {
        this.#queue.flush()
        return run.apply(undo, args)
      }
    return {
      ...undo,
      perform: afterFlush(undo.perform),
      undo: afterFlush(undo.undo),
      redo: afterFlush(undo.redo),
      group: afterFlush(() => afterFlush(undo.group())),
    }
  }

  /** @param {() => void} run */
  #inTurn(run) {
    this.#queue.flush()
    this.#queue.addTask({ run })
  }

  /** Starts a gesture, and returns a function that ends it. */
  gesture() {
    let end = () => {}
    this.#inTurn(() => (end = this.replica.sender.gesture()))
    return () => this.#inTurn(() => end())
  }

  /**
   * Sends what the store has just done.
   * @param {Slices} before The store's parts.
   * @param {Slices} after
   * @param {string} label
   * @param {Action} [action] The action, if it has changed a slice that is shared by actions.
   */
  share(before, after, label, action) {
    if (action) this.#slices.share(before, after, action)
    /** @param {{ name: string }} part */
    const isChanged = ({ name }) =>
      name in before && name in after && !Object.is(before[name], after[name])
    if (!this.#synced.some(isChanged)) return
    // If a slice was injected since the last edit, the two have different parts, and cannot be sent
    // as one change.
    const last = this.#queue.open?.edits.at(-1)
    if (last && Object.keys(last.after).length !== Object.keys(before).length) this.#queue.flush()
    this.replica.addEdit({ before, after, label })
  }

  /** @type {(shown: Slices) => Comparison} */
  #compare(shown) {
    const { replica, model } = this
    this.#isPreloaded &&= !isEqual(pick(shown, model.keys), model.initial)
    if (this.#isPreloaded || !(replica.node || replica.closed)) return [shown]
    const state = replica.closed ? undefined : replica.provisional()
    if (state && !this.#loads.allows(state, shown)) return [shown]
    const values = model.parts
      .filter(({ name }) => name in shown)
      .map((part) => {
        const way = part.isSynced ? replica : this.#slices
        return [part.name, way.reconcile(part, shown[part.name], state)]
      })
    return [Object.fromEntries(values), state]
  }

  /**
   * What the store should show instead of these parts.
   * @param {Slices} shown
   */
  current(shown) {
    const { converter } = this.replica
    return converter.fromJson(this.#compare(converter.toJson(shown))[0], shown)
  }

  /** @type {(shown: Slices, values: Slices) => void} */
  #handleComparison(shown, values) {
    if (!isIdentical(shown, values)) this.#explainDifference(shown, values)
    if (!this.replica.hasState) return
    this.replica.onlyOwn = undefined
    this.#sendLoaded(false)
  }

  /** @param {boolean} isClosed */
  #sendLoaded(isClosed) {
    for (const { first } of [this.#slices, this.replica.sender]) first.sendLoaded(isClosed)
  }

  /**
   * Warns if only the store's own action can have made the store differ from the node. It compares
   * by content, because equal rows may only have swapped places. It is skipped with `deserialize`,
   * because class instances always differ.
   * @type {(shown: Slices, values: Slices) => void}
   */
  #explainDifference(shown, values) {
    const { onlyOwn: action, host } = this.replica
    if (!action || this.#hasClasses || host?.provisional() !== host?.announced) return
    if (this.model.parts.every(({ name, scope }) => isEqual(shown[name], values[name], scope)))
      return
    this.#store.warn(
      `${action.label ?? action.type} had a different result in the store than in the shared state, so the store was corrected. A shared ` +
        'reducer must be pure and store only JSON, and no root reducer may change its slice. Name a logout in `logout`, or use `sync`',
    )
  }

  /**
   * Makes the store match the node again, at once or with the next update. Call it if they may
   * differ for a reason other than a shared action, so that no warning blames the reducer.
   * @param {boolean} isImmediate
   */
  resync(isImmediate) {
    this.replica.onlyOwn = null
    if (isImmediate) this.replica.update()
  }

  /**
   * The app has loaded these parts from its own server or storage. They are shown only while nobody
   * has written them.
   * @param {Slices} loaded
   * @param {Source} source
   * @param {string[]} fills The parts that are sent without waiting for an edit.
   */
  load(loaded, source, fills = Object.keys(loaded)) {
    const { replica } = this
    const values = replica.converter.toJson(loaded)
    const parts = this.model.parts.filter(({ name }) => name in values)
    this.#inTurn(() => {
      for (const { name, isSynced } of parts)
        (isSynced ? replica.sender : this.#slices).first.load(
          name,
          values[name],
          fills.includes(name),
        )
      if (replica.closed) this.#sendLoaded(true)
    })
    for (const { name, isSynced } of parts)
      if (isSynced) this.#loads.note({ name, source, value: values[name] })
    // Until the node has a state, there is nothing to correct the store with. So a server that only
    // renders keeps what it has loaded.
    this.resync(replica.hasState)
  }

  /**
   * Notes that the app has read a source for the whole store, such as its preloaded or persisted
   * state. `values` are the source's data. Omit them if they go through `load`.
   * @type {(source: Source, values?: Slices) => void}
   */
  hasRead(source, values) {
    const [shown, { converter }] = [this.#store.read(), this.replica]
    const parts = this.#synced.filter(({ name }) => name in shown)
    const defaults = values && parts.length > 0 ? readParts(parts, this.#store.defaults()) : {}
    const [json, initial] = [values ?? {}, defaults].map((it) => converter.toJson(it))
    for (const { name, scope } of parts) {
      const isDefault = isEqual(json[name], initial[name], scope)
      this.#loads.note({ name, source, value: isDefault ? undefined : json[name] })
    }
  }

  /**
   * Notes the store's initial values, which may be data from the user's storage.
   * @param {Slices} values
   */
  startsWith(values) {
    const json = this.replica.converter.toJson(values)
    for (const { name } of this.#synced.filter(({ name }) => name in json)) {
      const value = isEmpty(json[name]) ? undefined : json[name]
      this.#loads.note({ name, source: 'initial', value })
    }
  }

  ignoreInitial(parts = this.model.parts) {
    this.#loads.ignoreInitial(parts)
  }

  /** @type {(action: Action, error: any) => void} */
  #reject(action, error) {
    this.#isPreloaded = false
    const { dropped, estimated } = action
    const work = dropped ? { dropped } : { method: 'dispatch', args: [action] }
    if (!estimated) this.replica.host?.handedBack.add(withApplied(error), work)
    this.#store.rejected(action, error)
  }

  /** @param {Slices | Promise<Slices> | undefined} loading */
  import(loading) {
    return this.#slices.import(loading)
  }

  /** @param {Promise<void>} [cleanup] Other work that closing must wait for. */
  async close(cleanup) {
    const closing = this.replica.close()
    this.#isPreloaded = false
    await (this.replica.closed = Promise.all([closing, cleanup]))
    this.#loads.copies?.record.close()
  }
}
