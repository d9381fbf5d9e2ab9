// Decides which data that a store has loaded must be kept as a copy (saved-copies.js).
//
// The app's own storage mirrors the store, so it loses the loaded data as soon as the store shows
// something else. The first load of each path on a device is therefore saved before that happens.
// Later loads need no copy, because they only return what the store has shown before.
//
// The initial state counts as a load too, because many apps read their storage into it.
import { isEqual, toStorable } from '../data/scope.js'
import { META, getIn } from '../data/values.js'
import { isOrigin } from '../merge/merge-state.js'
import { DeviceRecord } from '../replica/device-record.js'
import { SavedCopies } from '../replica/saved-copies.js'

/** @import { AnyNode } from '../../api/context.js' */
/** @import { Part } from '../data/parts.js' */
/** @import { Slices } from '../data/values.js' */
/** @import { StoreOptions } from '../node/node-options.js' */
/** @import { Copy, Stored } from '../replica/device-record.js' */
/** @import { Replica } from '../replica/replica.js' */
/**
 * @typedef {'initial' | 'preload' | 'hydration' | 'load'} Source Where loaded data came from. Each
 *   source may read a different storage.
 */
/** @typedef {{ name: string, source: Source, value?: unknown, isShared?: boolean }} Load */

/** @type {(state: Slices, name: string) => boolean} */
const isWritten = (state, name) => !state[META].unused.includes(name)

/**
 * Appends an entry unless the list has an equal one, which another tab may have stored.
 * @type {<T>(list: T[], entry: T) => T[]}
 */
const including = (list, entry) =>
  list.some((other) => isEqual(other, entry)) ? list : [...list, entry]

export class StoreLoads {
  #replica
  /** @type {SavedCopies | undefined} */ copies
  /** @type {StoreOptions['onUnshared']} */ #tell
  /**
   * The loads that have not been compared with shared data yet.
   * @type {Load[]}
   */
  #loads = []
  /**
   * The loads of earlier pages, and those of this page that had a value.
   * @type {Stored['loads']}
   */
  #earlier = []
  /**
   * The node's first state. After a reload it is the cached state, which is as old as the data in
   * the app's own storage.
   * @type {Slices | undefined}
   */
  #firstState
  /**
   * The writes of the copies that are not stored yet, by their values. Meanwhile the store keeps
   * what it shows.
   * @type {Map<Slices, Promise<void>>}
   */
  #holds = new Map()
  /**
   * The values of the copies that `#review` is checking, or has offered to the app.
   * @type {WeakSet<object>}
   */
  #reviewed = new WeakSet()

  /** @param {Replica} replica */
  constructor(replica) {
    this.#replica = replica
  }

  /** @param {StoreOptions['onUnshared']} tell */
  open(tell) {
    const partOf = (/** @type {string} */ name) => this.#partsOf({ [name]: true })[0]
    const { node, model } = this.#replica
    const record = new DeviceRecord(/** @type {AnyNode} */ (node), model)
    this.copies = new SavedCopies(this.#replica, record, [], partOf)
    this.#tell = tell
    record.reading?.then(() => {
      this.#earlier = [...record.stored.loads]
      this.#replica.update()
    })
  }

  /** @param {Load} load Without a value, the source has nothing for this path. */
  note(load) {
    for (const other of this.#loads) {
      const isSameData = other.source === 'initial' && isEqual(other.value, load.value)
      if (other.name === load.name && load.value !== undefined && !isSameData)
        other.value = undefined
    }
    this.#loads.push(load)
  }

  /**
   * @param {Part[]} parts Parts whose initial values are only defaults, because a persistence
   *   middleware loads their saved data separately.
   */
  ignoreInitial(parts) {
    const names = parts.map(({ name }) => name)
    this.#loads = this.#loads.filter(
      ({ name, source }) => source !== 'initial' || !names.includes(name),
    )
  }

  /**
   * @param {Slices} values The values that the judge has accepted as the first values of their
   *   paths.
   */
  accept(values) {
    for (const load of this.#loads) {
      if (load.value !== undefined && load.value === values[load.name])
        Object.assign(load, { value: undefined, isShared: true })
    }
    for (const copy of this.copies?.mine ?? [])
      if (this.#all(copy, ({ name, scope }) => isEqual(copy.values[name], values[name], scope)))
        this.#remove(copy)
  }

  get isHolding() {
    const hasLoaded = this.#loads.some(({ value }) => value !== undefined)
    return this.#holds.size > 0 || (hasLoaded && this.copies?.record.reading !== undefined)
  }

  /**
   * Resolves when storage no longer delays the store.
   * @param {() => void} update Compares the store with the node.
   */
  async settle(update) {
    if (this.isHolding) await this.copies?.record.reading
    update()
    if (this.isHolding) await Promise.allSettled(this.#holds.values())
  }

  /**
   * Returns whether the store may take over this state. If not, `update` is called later.
   * @type {(state: Slices, shown: Slices) => boolean}
   */
  allows(state, shown) {
    const { hasState, host, model } = this.#replica
    if (hasState) this.#firstState ??= state
    if (!this.copies) return true
    const { record } = this.copies
    if (this.#loads.length > 0) {
      const committed = /** @type {Slices} */ (host?.committed())
      /** @param {Part} part */
      const isReplaced = ({ name, path, scope }) =>
        isWritten(committed, name) ||
        (isWritten(state, name) && !isEqual(getIn(state, path), shown[name], scope))
      const loaded = this.#loads.filter(({ value }) => value !== undefined).map(({ name }) => name)
      // The loaded paths that shared data has not replaced yet. They are not recorded as loaded, so
      // that the next page checks them if this one closes first.
      const unchecked = model.parts
        .filter((part) => loaded.includes(part.name) && !isReplaced(part))
        .map(({ name }) => name)
      const due = this.#loads.filter(
        ({ name, value }) => (hasState || value !== undefined) && !unchecked.includes(name),
      )
      if (record.reading) return due.every(({ value }) => value === undefined)
      this.#keep(due, shown, record, committed)
    }
    for (const copy of this.copies.mine) {
      const isDue = Object.keys(copy.values).every((name) => isWritten(state, name))
      if (isDue && !this.#reviewed.has(copy.values)) this.#review(copy)
    }
    return this.#holds.size === 0
  }

  /** @param {Slices} values */
  #partsOf(values) {
    return this.#replica.model.parts.filter(({ name, isSynced }) => isSynced && name in values)
  }

  /**
   * Whether `test` passes for every path of a copy. A path that only an older version of the app
   * has synced counts as a failure.
   * @type {(copy: Copy, test: (part: Part) => boolean) => boolean}
   */
  #all({ values }, test) {
    return this.#partsOf(values).filter(test).length === Object.keys(values).length
  }

  /** @type {(part: Part, copy: Omit<Copy, 'owner'>, state: Slices) => boolean} */
  #isShared(part, copy, state) {
    const { name } = part
    const { merge } = state[META]
    if (!isWritten(state, name)) return false
    if (isOrigin(merge, name, copy.values[name])) return true
    return Boolean(this.copies?.unite(state, copy, part).isContained)
  }

  /** @type {(loads: Load[], shown: Slices, record: DeviceRecord, committed: Slices) => void} */
  #keep(loads, shown, record, committed) {
    const { owner } = record
    const known = this.#earlier.filter(record.isMine)
    const first = loads.filter(
      (load) =>
        (load.source !== 'initial' || record.stored.tracksInitial) &&
        !known.some(({ name, source }) => name === load.name && source === load.source),
    )
    const initial = first.flatMap(({ name, source, value }) =>
      source === 'initial' && value !== undefined ? name : [],
    )
    this.#loads = this.#loads.filter((load) => !loads.includes(load))
    if (first.length === 0) return
    /** @type {Slices} */
    const values = {}
    for (const { name, source, value, isShared } of first) {
      if (value !== undefined) values[name] = value
      if (value !== undefined || isShared) this.#earlier.push({ owner, name, source })
    }
    for (const { name, scope } of this.#partsOf(values))
      values[name] = toStorable(values[name], scope)
    // Leave known defaults out of the copy, or `add()` would bring back example data that users
    // have deleted.
    const { merge } = committed[META]
    for (const name of initial) if (isOrigin(merge, name, values[name])) delete values[name]
    const parts = this.#partsOf(values)
    const isShared = [committed, this.#firstState ?? committed].some((state) =>
      parts.every((part) => this.#isShared(part, { values, initial }, state)),
    )
    // The copy includes the user's edits since the load. An initial value of an unwritten path is
    // kept unedited, because it may still turn out to equal the path's first value.
    /** @param {string} name */
    const isUndecided = (name) => initial.includes(name) && !isWritten(committed, name)
    const edited = parts.map(({ name, scope }) => [
      name,
      isUndecided(name) ? values[name] : toStorable(shown[name] ?? values[name], scope),
    ])
    const copy = {
      owner,
      values: Object.fromEntries(edited),
      ...(initial.length > 0 && { initial }),
    }
    const storing = record.update((stored) => ({
      ...stored,
      loads: first.reduce(
        (all, { name, source }) => including(all, { owner, name, source }),
        stored.loads,
      ),
      copies: isShared ? stored.copies : including(stored.copies, copy),
    }))
    if (isShared || !storing) return void storing?.catch(() => {})
    this.#holds.set(copy.values, storing)
    storing.then(
      () => this.#release(copy),
      (error) =>
        console.warn(
          `conflux: the data that this device has loaded cannot be stored (${error}), so the store keeps showing it until \`onUnshared\` has added or discarded it (STORAGE_FAILED)`,
        ),
    )
  }

  /** @param {Copy} copy */
  #release({ values }) {
    if (this.#holds.delete(values)) this.#replica.update()
  }

  /** @param {Copy} copy */
  #remove(copy) {
    this.copies?.replace(copy)?.catch(() => {})
    queueMicrotask(() => this.#release(copy))
  }

  /**
   * Offers a copy to the app, unless the shared data contains all of it once this page's pending
   * changes have settled.
   * @param {Copy} copy
   */
  async #review(copy) {
    const [{ node }, { values }] = [this.#replica, copy]
    this.#reviewed.add(values)
    const isReady = await node?.ready.then(
      () => node.settled().then(() => node.status().phase === 'member'),
      () => false,
    )
    if (!isReady || !this.copies?.mine.includes(copy)) return
    const state = this.#replica.provisional()
    if (this.#all(copy, (part) => this.#isShared(part, copy, state))) this.#remove(copy)
    else if (Object.keys(values).every((name) => isWritten(state, name)))
      this.copies.offer(copy, this.#tell, () => queueMicrotask(() => this.#release(copy)))
    else this.#reviewed.delete(values)
  }
}
