// Takes over the data that a device has saved before its app was shared.
//
// The rule: a value fills its key if nobody has written that. Whatever the document then lacks stays
// stored in the browser, and is offered on every visit, until the app adds or discards it. Only a
// device's first load of a key counts, because the app's own storage may follow the document since.
import { call, fail } from '../../../common/errors.js'
import { warnOfUnshared } from '../connection/unshared.js'
import { StoreRecord } from '../connection/store-record.js'
import { CHANGE, inAppTerms } from '../data/change.js'
import { Converter } from '../data/converter.js'
import { defaultsOf, withDefaults } from '../data/defaults.js'
import { enter, isEqual, toShared } from '../data/scope.js'
import { own, pick } from '../data/values.js'
import { union } from '../merge/union.js'
import { provisionalOf } from '../node/judge.js'

/** @import { AnyNode } from '../../../api/context.js' */
/** @import { Connection } from '../connection/connection.js' */
/** @import { Stored } from '../connection/store-record.js' */
/** @import { Slices } from '../data/values.js' */
/** @import { SharedDocument } from './shared-document.js' */
/** @typedef {Stored['copies'][number]} Copy */

export class DocumentLoad {
  #document
  #connection
  #node
  #record
  #scope
  #converter
  /** Resolves when the copies so far have been shared or offered. Never rejects. */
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

  get #copies() {
    return this.#record.stored.copies.filter(this.#record.isMine)
  }

  /** @type {(state?: Slices) => Slices} */
  #withDefaults(state = { doc: {} }) {
    return withDefaults(state, this.#connection.model.defaults).doc
  }

  async #reviewEarlier() {
    await this.#record.reading
    const earlier = this.#record.stored.copies
    // Then the user is known.
    await this.#node.ready
    for (const copy of earlier.filter(this.#record.isMine)) await this.#review(copy)
  }

  /**
   * Resolves with whether this device has nothing left to offer.
   * @param {Slices} given
   */
  async load(given) {
    const [record, defaults] = [this.#record, this.#withDefaults()]
    const json = inAppTerms(() => toShared(this.#converter.toJson({ doc: given }).doc, this.#scope))
    /** @param {string} key */
    const hasData = (key) => !isEqual(json[key], own(defaults, key))
    const guarded = this.#document.options.methodsOnly?.find((key) => key in json && hasData(key))
    if (guarded)
      throw fail(
        'INVALID_ARGUMENT',
        `only a method can change \`${guarded}\`: pass its data to one`,
      )

    await record.reading
    const { owner } = record
    const known = record.stored.loads.filter(record.isMine).map(({ name }) => name)
    const keys = Object.keys(json).filter((key) => !known.includes(key))
    const copy = { owner, values: { doc: pick(json, keys.filter(hasData)) } }
    const storing = record.edit((stored) => ({
      ...stored,
      loads: [...stored.loads, ...keys.map((name) => ({ owner, name, source: 'load' }))],
      copies: keys.some(hasData) ? [...stored.copies, copy] : stored.copies,
    }))
    // Without storage, the app still has its own copy until this resolves with `true`.
    await storing?.catch(() => {})
    const review = Promise.all([this.#reviews, this.#node.ready]).then(() => this.#review(copy))
    this.#reviews = review.catch(() => {})
    await review
    return this.#copies.length === 0
  }

  /** @param {Copy} copy */
  async #review(copy) {
    const mine = copy.values.doc
    if (Object.keys(mine).length === 0) return
    await this.#fill(mine)
    await this.#node.settled()
    if (this.#node.status().phase !== 'member') throw fail('CLOSED', 'the document is closed')
    const [shared, defaults] = [this.#withDefaults(provisionalOf(this.#node)), this.#withDefaults()]
    const rest = Object.keys(mine).filter(
      (key) =>
        !union(own(shared, key), mine[key], own(defaults, key), enter(this.#scope, key))
          .isContained,
    )
    const discard = async () => {
      await this.#record.edit((stored) => ({
        ...stored,
        copies: stored.copies.filter((other) => !isEqual(other, copy)),
      }))
    }
    if (rest.length === 0) return discard().catch(() => {})
    const values = pick(mine, rest)
    /** @type {Parameters<Connection['editShared']>[0]} */
    const combine = ({ doc }) => {
      const { value, dropped } = union(pick(doc, rest), values, pick(defaults, rest), this.#scope)
      return [{ doc: { ...doc, ...Object(value) } }, dropped]
    }
    call(this.#document.options.onUnshared ?? warnOfUnshared, {
      data: this.#converter.fromJson({ doc: structuredClone(values) }).doc,
      add: () => this.#connection.editShared(combine).then(discard),
      discard,
    })
  }

  /**
   * The judge stores a change's defaults only where there is no value, so two devices cannot overwrite
   * each other.
   * @param {Slices} values
   */
  async #fill(values) {
    const { doc } = provisionalOf(this.#node)
    const defaults = defaultsOf(values, ['doc']).filter(
      ({ path }) => own(doc, path[1]) === undefined,
    )
    if (defaults.length === 0 || this.#node.status().access === 'read') return
    const change = { type: CHANGE, label: 'load', edits: [], defaults }
    await this.#node
      .perform('dispatch', [change], { optimistic: true })
      .catch((error) => this.#document.reject(error, { dropped: defaultsOf(values) }))
  }

  close() {
    this.#record.close()
  }
}
