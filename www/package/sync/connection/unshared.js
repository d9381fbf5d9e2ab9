// Keeps the data that a device has loaded when the shared data replaces it, because the device may
// have the only copy.
//
// The app's own storage mirrors the store, so it loses the loaded data as soon as the store shows
// something else. The first load of each path on a device is therefore saved as a "copy" before
// that happens. The copy stays until the shared data turns out to contain it, or the app adds or
// discards it. Later loads need no copy, because they only return what the store has shown before.
//
// The initial state counts as a load too, because many apps read their storage into it.
import { call } from '../../common/errors.js'
import { hostOf } from '../../common/host-of.js'
import { writeParts } from '../data/parts.js'
import { isEqual, toStorable } from '../data/scope.js'
import { META, getIn } from '../data/values.js'
import { isOrigin } from '../merge/merge-state.js'
import { UNKNOWN_DEFAULTS, union } from '../merge/union.js'
import { provisionalOf } from '../node/judge.js'
import { StoreRecord } from './store-record.js'

/** @import { AnyNode } from '../../api/context.js' */
/** @import { Unshared } from '../../types/stores.js' */
/** @import { Dropped } from '../data/change.js' */
/** @import { Part } from '../data/parts.js' */
/** @import { Slices } from '../data/values.js' */
/** @import { Union } from '../merge/union.js' */
/** @import { Model } from '../node/node-options.js' */
/** @import { Stored } from './store-record.js' */
/** @typedef {Stored['copies'][number]} Copy */
/**
 * @typedef {'initial' | 'preload' | 'hydration' | 'load'} Source Where loaded data came from. Each
 *   source may read a different storage.
 */
/** @typedef {{ name: string, source: Source, value?: unknown, isShared?: boolean }} Load */
/**
 * @typedef {object} Page
 * @property {() => Slices} defaults
 * @property {(json: Slices) => Slices} toState Converts JSON to the store's dates, maps and sets.
 * @property {() => void} update The store may take over the shared data now.
 * @property {(change: (shown: Slices) => [Slices, Dropped[]]) => Promise<unknown>} edit Changes the
 *   shared data, and reports what is left out.
 */

/** @type {(state: Slices, name: string) => boolean} */
const isWritten = (state, name) => !state[META].unused.includes(name)

/**
 * Appends an entry unless the list has an equal one, which another tab may have stored.
 * @type {<T>(list: T[], entry: T) => T[]}
 */
const including = (list, entry) =>
  list.some((other) => isEqual(other, entry)) ? list : [...list, entry]

/** @param {Unshared<Slices>} unshared */
export const warnOfUnshared = (unshared) =>
  console.warn(
    'conflux: the shared state has replaced data that this device had loaded, and lacks some of it. Handle `onUnshared` to add or discard it',
    unshared,
  )

export class UnsharedData {
  #model
  #page
  /** @type {{ node: AnyNode, record: StoreRecord, tell: typeof warnOfUnshared } | undefined} */
  #opened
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
   * The copies that are not stored yet, with their writes. Meanwhile the store keeps its values.
   * @type {Map<Copy, Promise<void>>}
   */
  #holds = new Map()
  /**
   * The copies that `#review` is checking, or has reported to the app.
   * @type {WeakSet<object>}
   */
  #reviewed = new WeakSet()

  /**
   * @param {Model} model
   * @param {Page} page
   */
  constructor(model, page) {
    this.#model = model
    this.#page = page
  }

  /** @type {(node: AnyNode, onUnshared?: typeof warnOfUnshared) => void} */
  open(node, tell = warnOfUnshared) {
    const record = new StoreRecord(node, this.#model)
    this.#opened = { node, record, tell }
    record.reading?.then(() => {
      this.#earlier = [...record.stored.loads]
      this.#page.update()
    })
  }

  close() {
    this.#opened?.record.close()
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
    const equal = this.#copies.filter((copy) =>
      this.#all(copy, ({ name, scope }) => isEqual(copy.values[name], values[name], scope)),
    )
    for (const copy of equal) this.#remove(copy)?.catch(() => {})
  }

  get isHolding() {
    const hasLoaded = this.#loads.some(({ value }) => value !== undefined)
    return this.#holds.size > 0 || (hasLoaded && this.#opened?.record.reading !== undefined)
  }

  /**
   * Resolves when storage no longer delays the store.
   * @param {() => void} update Compares the store with the node.
   */
  async settle(update) {
    if (this.isHolding) await this.#opened?.record.reading
    update()
    if (this.isHolding) await Promise.allSettled(this.#holds.values())
  }

  /**
   * Returns whether the store may take over this state. If not, `update` is called later.
   * @type {(state: Slices, shown: Slices, hasState: boolean) => boolean}
   */
  allows(state, shown, hasState) {
    if (hasState) this.#firstState ??= state
    if (!this.#opened) return true
    const { node, record } = this.#opened
    if (this.#loads.length > 0) {
      const committed = /** @type {Slices} */ (hostOf(node)?.committed())
      /** @param {Part} part */
      const isReplaced = ({ name, path, scope }) =>
        isWritten(committed, name) ||
        (isWritten(state, name) && !isEqual(getIn(state, path), shown[name], scope))
      const loaded = this.#loads.filter(({ value }) => value !== undefined).map(({ name }) => name)
      // The loaded paths that shared data has not replaced yet. They are not recorded as loaded, so
      // that the next page checks them if this one closes first.
      const unchecked = this.#model.parts
        .filter((part) => loaded.includes(part.name) && !isReplaced(part))
        .map(({ name }) => name)
      const due = this.#loads.filter(
        ({ name, value }) => (hasState || value !== undefined) && !unchecked.includes(name),
      )
      if (record.reading) return due.every(({ value }) => value === undefined)
      this.#keep(due, shown, record, committed)
    }
    for (const copy of this.#copies) {
      const isDue = Object.keys(copy.values).every((name) => isWritten(state, name))
      if (isDue && !this.#reviewed.has(copy)) this.#review(copy)
    }
    return this.#holds.size === 0
  }

  get #copies() {
    const record = this.#opened?.record
    return record?.stored.copies.filter(record.isMine) ?? []
  }

  /** @param {Slices} values */
  #partsOf(values) {
    return this.#model.parts.filter(({ name, isSynced }) => isSynced && name in values)
  }

  /**
   * Whether `test` passes for every path of a copy. A path that only an older version of the app
   * has synced counts as a failure.
   * @type {(copy: Copy, test: (part: Part) => boolean) => boolean}
   */
  #all({ values }, test) {
    return this.#partsOf(values).filter(test).length === Object.keys(values).length
  }

  /** @type {(part: Part, shared: unknown, copy: Omit<Copy, 'owner'>) => Union} */
  #union({ name, path, scope }, shared, { values, initial }) {
    if (initial?.includes(name)) return union(shared, values[name], UNKNOWN_DEFAULTS, scope)
    const defaults = getIn(this.#page.defaults(), path)
    return union(shared, values[name], defaults && toStorable(defaults, scope), scope)
  }

  /** @type {(part: Part, copy: Omit<Copy, 'owner'>, state: Slices) => boolean} */
  #isShared(part, copy, state) {
    const { name, path } = part
    const { merge } = state[META]
    if (!isWritten(state, name)) return false
    if (isOrigin(merge, name, copy.values[name])) return true
    return this.#union(part, getIn(state, path), copy).isContained
  }

  /** @type {(loads: Load[], shown: Slices, record: StoreRecord, committed: Slices) => void} */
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
    const storing = record.edit((stored) => ({
      ...stored,
      loads: first.reduce(
        (all, { name, source }) => including(all, { owner, name, source }),
        stored.loads,
      ),
      copies: isShared ? stored.copies : including(stored.copies, copy),
    }))
    if (isShared || !storing) return void storing?.catch(() => {})
    this.#holds.set(copy, storing)
    storing.then(
      () => this.#release(copy),
      (error) =>
        console.warn(
          `conflux: the data that this device has loaded cannot be stored (${error}), so the store keeps showing it until \`onUnshared\` has added or discarded it (STORAGE_FAILED)`,
        ),
    )
  }

  /** @param {Copy} copy */
  #release(copy) {
    if (this.#holds.delete(copy)) this.#page.update()
  }

  /** @param {Copy} copy */
  #remove(copy) {
    const removing = this.#opened?.record.edit((stored) => ({
      ...stored,
      copies: stored.copies.filter((other) => !isEqual(other, copy)),
    }))
    queueMicrotask(() => this.#release(copy))
    return removing
  }

  /**
   * Reports a copy to the app, unless the shared data contains all of it once this page's pending
   * changes have settled.
   * @param {Copy} copy
   */
  async #review(copy) {
    if (!this.#opened) return
    const { node, tell } = this.#opened
    this.#reviewed.add(copy)
    const isReady = await node.ready.then(
      () => node.settled().then(() => node.status().phase === 'member'),
      () => false,
    )
    if (!isReady || !this.#copies.includes(copy)) return
    const { values } = copy
    const state = provisionalOf(node)
    if (this.#all(copy, (part) => this.#isShared(part, copy, state)))
      return void this.#remove(copy)?.catch(() => {})
    const names = Object.keys(values)
    if (!names.every((name) => isWritten(state, name))) return void this.#reviewed.delete(copy)
    const paths = names.map((name) => ({ name, path: name.split('.') }))
    const discard = async () => void (await this.#remove(copy))
    const add = () => this.#page.edit((shared) => this.#combine(shared, copy)).then(discard)
    call(tell, { data: this.#page.toState(writeParts(paths, {}, values)), add, discard })
  }

  /** @type {(shared: Slices, copy: Copy) => [Slices, Dropped[]]} */
  #combine(shared, copy) {
    const { values } = copy
    const parts = this.#partsOf(values)
    const results = Object.entries(values).map(([name, value]) => {
      const part = parts.find((part) => part.name === name)
      const dropped = [{ path: name.split('.'), value }]
      return part
        ? { name, ...this.#union(part, shared[name], copy) }
        : { name, value: undefined, dropped }
    })
    return [
      Object.fromEntries(results.map(({ name, value }) => [name, value])),
      results.flatMap(({ dropped }) => dropped),
    ]
  }
}
