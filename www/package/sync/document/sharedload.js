// Imports the data that a device saved locally before the app began to share it. It is a download
// of its own (saved-data.js).
//
// A loaded value is written to its key only if nobody has written that key. What the document still
// lacks after that stays a copy (saved-copies.js), which records the keys that it has written first
// as `won`. Each value is imported only once, so that it cannot bring back what users have deleted.
import { INTERRUPTIONS, fail } from '../../common/errors.js'
import { CHANGE, LOAD, asTypeError } from '../data/change.js'
import { defaultsOf, withDefaults } from '../data/defaults.js'
import { enter, isEqual, toShared } from '../data/scope.js'
import { own, pick } from '../data/values.js'
import { fingerprint } from '../merge/identity.js'
import { canBeSent, childrenOf, firstParts } from '../replica/large-values.js'
import { SavedCopies } from '../replica/saved-copies.js'

/** @import { AnyNode } from '../../api/context.js' */
/** @import { Defaults } from '../data/defaults.js' */
/** @import { Slices } from '../data/values.js' */
/** @import { Copy, DeviceRecord, Stored } from '../replica/device-record.js' */
/** @import { Replica } from '../replica/replica.js' */
/** @import { SharedDocument } from './shared-document.js' */

/** How many loaded values are remembered, by their fingerprints. */
const MAX_LOADS = 1000

export class DocumentLoad {
  #document
  #replica
  #node
  #scope
  copies
  /**
   * Resolves when the copies so far have been shared or offered. Never rejects.
   * @type {Promise<unknown>}
   */
  #reviews

  /**
   * @param {SharedDocument} document
   * @param {Replica} replica
   * @param {DeviceRecord} record
   */
  constructor(document, replica, record) {
    this.#document = document
    this.#replica = replica
    this.#node = /** @type {AnyNode} */ (replica.node)
    this.#scope = replica.model.parts[0].scope
    this.copies = new SavedCopies(replica, record, ['doc'], this.#partOf)
    this.#reviews = this.#reviewEarlier().catch(() => {})
  }

  /** @param {string} name */
  #partOf = (name) => ({
    name,
    path: ['doc', name],
    scope: enter(this.#scope, name),
    isSynced: true,
  })

  async #reviewEarlier() {
    const { record } = this.copies
    await record.reading
    const earlier = record.stored.copies
    // `isMine` needs the user, who is known once the node is ready.
    await this.#node.ready
    for (const copy of earlier.filter(record.isMine)) await this.#review(copy)
  }

  /**
   * Changes the stored record, and picks up what other tabs have written to it. A storage failure
   * is ignored: the app keeps its own copy of the data until `load` resolves with `true`.
   * @param {(stored: Stored) => Stored} change
   */
  async #updateRecord(change) {
    const { record } = this.copies
    let latest = record.stored
    await record.update((stored) => (latest = change(stored)))?.catch(() => {})
    record.stored = latest
  }

  /**
   * Resolves with whether this device has nothing left to offer.
   * @param {Slices} given
   */
  async load(given) {
    const { converter, model } = this.#replica
    const json = asTypeError(() => toShared(converter.toJson({ doc: given }).doc, this.#scope))
    const defaults = withDefaults({ doc: {} }, model.defaults).doc
    const keys = Object.keys(json).filter((key) => !isEqual(json[key], own(defaults, key)))
    const guarded = keys.find((key) => this.#document.options.methodsOnly?.includes(key))
    if (guarded)
      throw fail(
        'INVALID_ARGUMENT',
        `only a method can change \`${guarded}\`: pass its data to one`,
      )

    if (await this.#keep(pick(json, keys))) return false
    await this.#updateRecord((stored) => stored)
    return this.copies.mine.length === 0
  }

  /**
   * Offers the values of an attached store to `onUnshared`. Resolves with whether they are stored.
   * @param {Slices} values
   */
  async offer(values) {
    // The copy must belong to the user who is offered it.
    await this.#node.ready
    await this.#keep(toShared(values, this.#scope), true)
    return this.copies.record.update((stored) => stored)?.then(() => true)
  }

  /**
   * Stores a copy of the values that this device has not loaded before, and reviews it. Resolves with
   * whether it has offered anything.
   * @type {(json: Slices, isOnlyOffered?: boolean) => Promise<boolean | undefined>}
   */
  async #keep(json, isOnlyOffered) {
    const { record } = this.copies
    await record.reading
    const { owner, isMine } = record
    const loads = Object.keys(json).map((name) => ({
      owner,
      name,
      source: fingerprint(json[name]),
    }))
    /** @type {Copy | undefined} */
    let copy
    await this.#updateRecord((stored) => {
      const known = stored.loads.filter(isMine).map(({ name, source }) => name + source)
      const fresh = loads.filter(({ name, source }) => !known.includes(name + source))
      const names = fresh.map(({ name }) => name)
      const origin = isOnlyOffered && { initial: names }
      copy = fresh.length > 0 ? { owner, values: { doc: pick(json, names) }, ...origin } : undefined
      const copies = stored.copies.concat(copy ?? [])
      return { ...stored, loads: [...stored.loads, ...fresh].slice(-MAX_LOADS), copies }
    })
    const review = Promise.all([this.#reviews, this.#node.ready]).then(
      () => copy && this.#review(copy),
    )
    this.#reviews = review.catch(() => {})
    return review
  }

  /**
   * Shares the values of a copy whose keys are unwritten, and offers the rest to `onUnshared`.
   * Resolves with whether it has offered anything.
   * @param {Copy} stored
   */
  async #review(stored) {
    const [copy, { copies }] = [{ ...stored }, this]
    // A store's saved data may be private, and the room may be somebody else's. The app decides.
    if (!copy.initial) await this.#fill(copy)
    await this.#node.settled()
    // A node that has sent an earlier page's changes reconnects, and is `forming` again meanwhile.
    if (!['member', 'forming'].includes(this.#node.status().phase))
      throw fail('CLOSED', 'the document is closed')
    /** @param {Slices} state */
    const lackedBy = (state) =>
      Object.keys(copy.values.doc).filter(
        (key) => !copies.unite(state, copy, this.#partOf(key)).isContained,
      )
    const written = this.#replica.provisional()
    const keys = lackedBy(withDefaults(written, this.#replica.model.defaults))
    // The page shows the data as its store's defaults, until somebody writes that key.
    if (copy.initial && keys.length === 0 && lackedBy(written).length > 0) return false
    // Remove the shared keys from the copy. Otherwise a later visit would offer the items that
    // users have deleted from them since.
    const sent = Object.entries(copy.sent ?? {}).filter(([key]) => keys.includes(key))
    const values = { doc: pick(copy.values.doc, keys) }
    const rest = keys.length > 0 ? { ...copy, values, sent: Object.fromEntries(sent) } : undefined
    await copies.replace(copy, rest)?.catch(() => {})
    if (rest) copies.offer(rest, this.#document.options.onUnshared)
    return Boolean(rest)
  }

  /**
   * Writes each value to its key if that key is unwritten. A value, or its first part, is sent as a
   * change's default, which the judge stores only where there is no value. So one device wins each
   * key, and only that device sends the other parts. Failures are reported, and never thrown.
   * @param {Copy} copy
   */
  async #fill(copy) {
    const [mine, { doc }, { copies }] = [copy.values.doc, this.#replica.provisional(), this]
    const keys = Object.keys(mine).filter(
      (key) => own(doc, key) === undefined && own(copy.sent, key) === undefined,
    )
    if (keys.length === 0 || this.#node.status().access === 'read') return
    if (await this.#claim(copy, pick(mine, keys))) return
    const [scope, { limit }] = [this.#scope, copies]
    const sendable = []
    for (const root of childrenOf({ value: pick(mine, keys), scope })) {
      if (canBeSent(root, limit)) sendable.push(root.key)
      else copies.rejectTooLarge(copy, root.key)
    }
    try {
      for (const parts of firstParts(pick(mine, sendable), scope, limit)) {
        copies.checkOwner(copy)
        if (await this.#claim(copy, parts)) continue
        for (const key of Object.keys(parts)) copies.rejectTooLarge(copy, key)
      }
      const won = keys.filter((key) => copy.won?.includes(key))
      await copies.add(copy, won, LOAD)
    } catch {
      // `onRejected` has the error, and the key stays in the copy.
    }
  }

  /**
   * Sends values as defaults, and records those that the judge has stored. Resolves with whether
   * they fit into one change.
   * @type {(copy: Copy, values: Slices) => Promise<boolean>}
   */
  async #claim(copy, values) {
    const defaults = defaultsOf(values, ['doc'])
    if (!this.copies.mayFit(defaults)) return false
    const change = { type: CHANGE, label: 'load', edits: [], defaults }
    try {
      /** @type {any} */
      const { edits } = await this.#node.perform('dispatch', [change], { optimistic: true })
      /** @type {(edit: Defaults[number]) => boolean} */
      const isOwn = ({ path, value }) => isEqual(value, values[path[1]])
      const won = /** @type {Defaults} */ (edits).filter(isOwn).map(({ path }) => path[1])
      copy.won = [...(copy.won ?? []), ...won]
      this.copies.noteSent(copy, pick(values, won))
    } catch (/** @type {any} */ error) {
      if (error.code === 'TOO_LARGE') return false
      if (!INTERRUPTIONS.includes(error.code))
        this.#document.reject(error, { dropped: defaultsOf(values) })
    }
    return true
  }
}
