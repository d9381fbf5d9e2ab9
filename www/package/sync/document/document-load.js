// Imports the data that a device saved locally before the app began to share it.
//
// A loaded value is written to its key only if nobody has written that key. Data that the document
// still lacks after that stays in the browser as a "copy". `onUnshared` offers the copy on every
// visit, until the app adds or discards it. Each value is imported only once, so that it cannot
// bring back what users have deleted since.
import { INTERRUPTIONS, call, fail } from '../../common/errors.js'
import { StoreRecord } from '../connection/store-record.js'
import { warnOfUnshared } from '../connection/unshared.js'
import { CHANGE, inAppTerms } from '../data/change.js'
import { Converter } from '../data/converter.js'
import { defaultsOf, withDefaults } from '../data/defaults.js'
import { enter, isEqual, toShared } from '../data/scope.js'
import { clone, own, pick } from '../data/values.js'
import { fingerprint } from '../merge/identity.js'
import { union } from '../merge/union.js'
import { provisionalOf } from '../node/judge.js'

/** @import { AnyNode } from '../../api/context.js' */
/** @import { Connection } from '../connection/connection.js' */
/** @import { Stored } from '../connection/store-record.js' */
/** @import { Defaults } from '../data/defaults.js' */
/** @import { Slices } from '../data/values.js' */
/** @import { SharedDocument } from './shared-document.js' */
/** @typedef {Stored['copies'][number]} Copy */

/** How many loaded values are remembered, by their fingerprints. */
const MAX_LOADS = 1000

export class DocumentLoad {
  #document
  #connection
  #node
  #record
  #scope
  #converter
  /**
   * Resolves when the copies so far have been shared or offered. Never rejects.
   * @type {Promise<unknown>}
   */
  #reviews

  /**
   * @param {SharedDocument} document
   * @param {Connection} connection
   * @param {AnyNode} node
   */
  constructor(document, connection, node) {
    this.#document = document
    this.#connection = connection
    this.#node = node
    this.#record = new StoreRecord(node, connection.model)
    this.#scope = connection.model.parts[0].scope
    this.#converter = new Converter(connection.model.parts)
    this.#reviews = this.#reviewEarlier().catch(() => {})
  }

  /** @type {(state?: Slices) => Slices} */
  #withDefaults(state = { doc: {} }) {
    return withDefaults(state, this.#connection.model.defaults).doc
  }

  async #reviewEarlier() {
    await this.#record.reading
    const earlier = this.#record.stored.copies
    // `isMine` needs the user, who is known once the node is ready.
    await this.#node.ready
    for (const copy of earlier.filter(this.#record.isMine)) await this.#review(copy)
  }

  /**
   * Changes the stored record, and picks up what other tabs have written to it. A storage failure
   * is ignored: the app keeps its own copy of the data until `load` resolves with `true`.
   * @param {(stored: Stored) => Stored} change
   */
  async #edit(change) {
    let latest = this.#record.stored
    await this.#record.edit((stored) => (latest = change(stored)))?.catch(() => {})
    this.#record.stored = latest
  }

  /** @type {(copy: Copy, next?: Copy) => Promise<void>} */
  #replace(copy, next) {
    return this.#edit((stored) => ({
      ...stored,
      copies: stored.copies.flatMap((other) => (isEqual(other, copy) ? (next ?? []) : other)),
    }))
  }

  /**
   * Resolves with whether this device has nothing left to offer.
   * @param {Slices} given
   */
  async load(given) {
    const json = inAppTerms(() => toShared(this.#converter.toJson({ doc: given }).doc, this.#scope))
    const defaults = this.#withDefaults()
    const keys = Object.keys(json).filter((key) => !isEqual(json[key], own(defaults, key)))
    const guarded = keys.find((key) => this.#document.options.methodsOnly?.includes(key))
    if (guarded)
      throw fail(
        'INVALID_ARGUMENT',
        `only a method can change \`${guarded}\`: pass its data to one`,
      )

    await this.#record.reading
    const { owner, isMine } = this.#record
    const loads = keys.map((name) => ({ owner, name, source: fingerprint(json[name]) }))
    /** @type {Copy | undefined} */
    let copy
    await this.#edit((stored) => {
      const known = stored.loads.filter(isMine).map(({ name, source }) => name + source)
      const fresh = loads.filter(({ name, source }) => !known.includes(name + source))
      const values = {
        doc: pick(
          json,
          fresh.map(({ name }) => name),
        ),
      }
      copy = fresh.length > 0 ? { owner, values } : undefined
      const copies = stored.copies.concat(copy ?? [])
      return { ...stored, loads: [...stored.loads, ...fresh].slice(-MAX_LOADS), copies }
    })
    const review = Promise.all([this.#reviews, this.#node.ready]).then(
      () => copy && this.#review(copy),
    )
    this.#reviews = review.catch(() => {})
    return !(await review) && !this.#record.stored.copies.some(isMine)
  }

  /**
   * Shares the values of a copy whose keys are unwritten, and offers the rest to `onUnshared`.
   * Resolves with whether it has offered anything.
   * @param {Copy} copy
   */
  async #review(copy) {
    const mine = copy.values.doc
    const filled = await this.#fill(mine)
    await this.#node.settled()
    if (this.#node.status().phase !== 'member') throw fail('CLOSED', 'the document is closed')
    const [shared, defaults] = [this.#withDefaults(provisionalOf(this.#node)), this.#withDefaults()]
    /** @param {string} key */
    const isShared = (key) =>
      filled.includes(key) ||
      union(own(shared, key), mine[key], own(defaults, key), enter(this.#scope, key)).isContained
    const keys = Object.keys(mine).filter((key) => !isShared(key))
    const values = pick(mine, keys)
    // Remove the shared keys from the copy. Otherwise a later visit would offer the items that
    // users have deleted from them since.
    const rest = keys.length > 0 ? { ...copy, values: { doc: values } } : undefined
    await this.#replace(copy, rest)
    if (!rest) return false

    /** @type {Parameters<Connection['editShared']>[0]} */
    const combine = ({ doc }) => {
      const { value, dropped } = union(pick(doc, keys), values, pick(defaults, keys), this.#scope)
      return [{ doc: { ...doc, ...Object(value) } }, dropped]
    }
    const discard = () => this.#replace(rest)
    call(this.#document.options.onUnshared ?? warnOfUnshared, {
      data: this.#converter.fromJson({ doc: clone(values) }).doc,
      add: () => this.#connection.editShared(combine).then(discard),
      discard,
    })
    return true
  }

  /**
   * Writes each value to its key if that key is unwritten, and resolves with the keys that it has
   * written. The values are sent as a change's defaults, which the judge stores only where there is
   * no value, so two devices cannot overwrite each other.
   * @type {(values: Slices) => Promise<string[]>}
   */
  async #fill(values) {
    const { doc } = provisionalOf(this.#node)
    const defaults = defaultsOf(values, ['doc']).filter(
      ({ path }) => own(doc, path[1]) === undefined,
    )
    if (defaults.length === 0 || this.#node.status().access === 'read') return []
    const change = { type: CHANGE, label: 'load', edits: [], defaults }
    try {
      /** @type {any} */
      const { edits } = await this.#node.perform('dispatch', [change], { optimistic: true })
      /** @type {(edit: Defaults[number]) => boolean} */
      const isOwn = ({ path, value }) => isEqual(value, values[path[1]])
      return /** @type {Defaults} */ (edits).filter(isOwn).map(({ path }) => path[1])
    } catch (/** @type {any} */ error) {
      if (!INTERRUPTIONS.includes(error.code))
        this.#document.reject(error, { dropped: defaultsOf(values) })
      return []
    }
  }

  close() {
    this.#record.close()
  }
}
