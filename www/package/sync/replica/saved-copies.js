// Keeps the data that a device had before it was shared, because the device may have the only copy.
//
// A copy has values by name: the paths of a store, or the keys of a document. It stays in the
// browser until the shared data contains it, or until the app adds or discards it in `onUnshared`.
// Values that do not fit into one change are added in parts (large-values.js), and the copy records
// the committed part of each as `sent`.
import { call, fail } from '../../common/errors.js'
import { maxActionBytes } from '../../common/limits.js'
import { ADD, CHANGE, jsonBytes } from '../data/change.js'
import { withDefaults } from '../data/defaults.js'
import { readParts, writeParts } from '../data/parts.js'
import { isEqual, scopeAt, toStorable } from '../data/scope.js'
import { clone, getIn, map, own, pick, setIn } from '../data/values.js'
import { UNKNOWN_DEFAULTS, union } from '../merge/union.js'
import { bySendingOrder, sendInParts } from './large-values.js'

/** @import { AnyNode } from '../../api/context.js' */
/** @import { Unshared } from '../../types/stores.js' */
/** @import { Dropped } from '../data/change.js' */
/** @import { Part } from '../data/parts.js' */
/** @import { Slices } from '../data/values.js' */
/** @import { Copy, DeviceRecord } from './device-record.js' */
/** @import { Replica } from './replica.js' */

/** @param {Unshared<Slices>} unshared */
const warnOfUnshared = (unshared) =>
  console.warn(
    'conflux: the shared state has replaced data that this device had loaded, and lacks some of it. Handle `onUnshared` to add or discard it',
    unshared,
  )

export class SavedCopies {
  #replica
  #node
  #root
  #partOf

  /**
   * @param {Replica} replica
   * @param {DeviceRecord} record
   * @param {string[]} root Where a stored copy has its values.
   * @param {(name: string) => Part | undefined} partOf Nothing for a path that only an older version
   *   of the app has synced.
   */
  constructor(replica, record, root, partOf) {
    this.#replica = replica
    this.#node = /** @type {AnyNode} */ (replica.node)
    this.#root = root
    this.#partOf = partOf
    this.record = record
  }

  get mine() {
    return this.record.stored.copies.filter(this.record.isMine)
  }

  /** @type {(copy: Pick<Copy, 'values'>) => Slices} */
  valuesOf({ values }) {
    return getIn(values, this.#root)
  }

  /** @type {(copy: Copy, next?: Copy) => Promise<void> | undefined} */
  replace(copy, next) {
    /** @param {Copy} other */
    const isSame = (other) => isEqual(other.owner, copy.owner) && isEqual(other.values, copy.values)
    return this.record.update((stored) => ({
      ...stored,
      copies: stored.copies.flatMap((other) => (isSame(other) ? (next ?? []) : other)),
    }))
  }

  /**
   * Adds a value of a copy to the shared one. A key that the copy has won never had its default, so
   * it must get the default rows too.
   * @type {(state: Slices, copy: Omit<Copy, 'owner'>, part: Part, value?: unknown) => ReturnType<typeof union>}
   */
  unite(state, copy, { name, path, scope }, value = this.valuesOf(copy)[name]) {
    const defaults = withDefaults(this.#replica.defaults(), this.#replica.model.defaults)
    const known = copy.won?.includes(name) ? undefined : getIn(defaults, path)
    const initial = copy.initial?.includes(name)
      ? UNKNOWN_DEFAULTS
      : known && toStorable(known, scope)
    return union(getIn(state, path), value, initial, scope, own(copy.sent, name))
  }

  /** @type {(copy: Copy, tell?: typeof warnOfUnshared, onRemove?: () => void) => void} */
  offer(copy, tell = warnOfUnshared, onRemove) {
    const values = this.valuesOf(copy)
    const names = Object.keys(values)
    const places = names.map((name) => ({ name, path: this.#pathOf(name) }))
    const state = this.#replica.converter.stateFromJson(writeParts(places, {}, clone(values)))
    const discard = async () => {
      onRemove?.()
      await this.replace(copy)
    }
    call(tell, {
      data: getIn(state, this.#root),
      add: () => this.add(copy, names).then(discard),
      discard,
    })
  }

  /** @param {string} name */
  #pathOf(name) {
    return this.#partOf(name)?.path ?? name.split('.')
  }

  get limit() {
    return maxActionBytes(this.#node)
  }

  /**
   * Whether a change with this data may fit. Only the node knows the exact size, so it can still
   * answer `TOO_LARGE`.
   * @param {unknown} data
   */
  mayFit = (data) => jsonBytes(data) <= this.limit

  /**
   * Records committed values. The next part does not wait for the write, or the page would show
   * "Saved" meanwhile. If the write is lost, `union` still leaves out what the shared data has.
   * @type {(copy: Copy, values: Slices) => void}
   */
  noteSent(copy, values) {
    copy.sent = { ...copy.sent, ...values }
    this.replace(copy, { ...copy })?.catch(() => {})
  }

  /**
   * Reports a value that cannot be sent, and returns the error.
   * @type {(copy: Copy, name: string) => Error}
   */
  rejectTooLarge(copy, name) {
    const error = fail(
      'TOO_LARGE',
      `\`${name}\` cannot be shared, because one of its values does not fit into a change of ${this.limit} bytes and cannot be split: store that value as a file, or raise \`maxActionBytes\``,
    )
    const dropped = [{ path: this.#pathOf(name), value: this.valuesOf(copy)[name] }]
    this.#replica.reject({ type: CHANGE, label: ADD, dropped }, error)
    return error
  }

  /** @param {Copy} copy */
  checkOwner(copy) {
    if (!this.record.isMine(copy)) throw fail('NOT_SENT', 'the user has changed during the import')
  }

  /**
   * Adds what the shared data lacks of these values. One that fails does not stop the others.
   * @type {(copy: Copy, names: string[], label?: string) => Promise<void>}
   */
  async add(copy, names, label = ADD) {
    const values = pick(this.valuesOf(copy), names)
    if (await this.#send(copy, values, label)) return
    const errors = []
    const pieces = names.map((key) => ({
      key,
      value: values[key],
      scope: this.#partOf(key)?.scope ?? scopeAt([]),
    }))
    for (const piece of pieces.sort(bySendingOrder)) {
      const { key } = piece
      /** @param {unknown} part */
      const send = (part) => {
        this.checkOwner(copy)
        return this.#send(copy, { [key]: part }, label)
      }
      try {
        if (!(await sendInParts(piece, own(copy.sent, key), this.limit, send)))
          throw this.rejectTooLarge(copy, key)
      } catch (error) {
        errors.push(error)
      }
    }
    if (errors.length > 0) throw errors[0]
  }

  /**
   * Adds values in one change, directly in the node, and then updates the page. Resolves with
   * `false` if they do not fit into one.
   * @type {(copy: Copy, values: Slices, label: string) => Promise<boolean>}
   */
  async #send(copy, values, label) {
    const replica = this.#replica
    const { model, sender } = replica
    replica.queue.flush()
    if (replica.closed) throw fail('CLOSED', 'the store is disconnected')
    const stored = withDefaults(replica.provisional(), model.defaults)
    const parts = model.parts.filter(({ isSynced }) => isSynced)
    const before = map(readParts(parts, stored), (it, name) =>
      sender.first.choose(name, stored, it),
    )
    sender.writer.show(stored, before)
    let state = writeParts(parts, stored, before)
    /** @type {Dropped[]} */
    const dropped = Object.entries(values).flatMap(([name, value]) => {
      const part = this.#partOf(name)
      if (!part) return { path: this.#pathOf(name), value }
      const united = this.unite(state, copy, part, value)
      state = setIn(state, part.path, united.value)
      return united.dropped
    })
    const edit = { before, after: readParts(parts, state), label, isImport: true }
    const sending = sender.write(edit, this.mayFit)
    replica.resync()
    const fits = await sending?.then(
      () => true,
      (error) => error.code !== 'TOO_LARGE' && Promise.reject(error),
    )
    if (!fits) return false
    replica.reports.dropped({ type: CHANGE, label }, dropped)
    this.noteSent(copy, values)
    return true
  }
}
