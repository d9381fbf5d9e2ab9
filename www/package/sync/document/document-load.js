// Imports the data that a device saved locally before the app began to share it.
//
// A loaded value is written to its key only if nobody has written that key. Data that the document
// still lacks after that stays in the browser as a "copy". `onUnshared` offers the copy on every
// visit, until the app adds or discards it. Each value is imported only once, so that it cannot
// bring back what users have deleted since.
//
// Data that fits into one change is sent as one, and other data in parts (large-values.js). The copy
// records the committed part of each key as `sent`, and the keys that it has written first as `won`.
import { INTERRUPTIONS, call, fail } from '../../common/errors.js'
import { maxActionBytes } from '../../common/limits.js'
import { StoreRecord } from '../connection/store-record.js'
import { warnOfUnshared } from '../connection/unshared.js'
import { CHANGE, LOAD, inAppTerms, jsonBytes } from '../data/change.js'
import { Converter } from '../data/converter.js'
import { defaultsOf, withDefaults } from '../data/defaults.js'
import { isEqual, toShared } from '../data/scope.js'
import { clone, own, pick } from '../data/values.js'
import { fingerprint } from '../merge/identity.js'
import { union } from '../merge/union.js'
import { provisionalOf } from '../node/judge.js'
import { canBeSent, childrenOf, firstParts, sendNextPart } from './large-values.js'

/** @import { AnyNode } from '../../api/context.js' */
/** @import { Connection } from '../connection/connection.js' */
/** @import { Stored } from '../connection/store-record.js' */
/** @import { Defaults } from '../data/defaults.js' */
/** @import { Slices } from '../data/values.js' */
/** @import { SharedDocument } from './shared-document.js' */
/** @typedef {Stored['copies'][number]} Copy */
/**
 * @typedef {(values: Slices) => Promise<boolean>} Send Sends one change. Resolves with `false` if
 *   the values do not fit into one.
 */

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
    /** @param {Copy} other */
    const isSame = (other) => isEqual(other.owner, copy.owner) && isEqual(other.values, copy.values)
    return this.#edit((stored) => ({
      ...stored,
      copies: stored.copies.flatMap((other) => (isSame(other) ? (next ?? []) : other)),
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
   * @param {Copy} stored
   */
  async #review(stored) {
    const copy = { ...stored }
    const mine = copy.values.doc
    await this.#fill(copy)
    await this.#node.settled()
    // A node that has sent an earlier page's changes reconnects, and is `forming` again meanwhile.
    if (!['member', 'forming'].includes(this.#node.status().phase))
      throw fail('CLOSED', 'the document is closed')
    const shared = this.#withDefaults(provisionalOf(this.#node))
    const keys = Object.keys(mine).filter(
      (key) => !this.#union(shared, pick(mine, [key]), copy).isContained,
    )
    if (keys.length === 0) return this.#replace(copy).then(() => false)
    // Remove the shared keys from the copy. Otherwise a later visit would offer the items that
    // users have deleted from them since.
    const begun = Object.entries(copy.sent ?? {}).filter(([key]) => keys.includes(key))
    const rest = { ...copy, values: { doc: pick(mine, keys) }, sent: Object.fromEntries(begun) }
    await this.#replace(copy, rest)

    const discard = () => this.#replace(rest)
    call(this.#document.options.onUnshared ?? warnOfUnshared, {
      data: this.#converter.fromJson(clone(rest.values)).doc,
      add: () => this.#add(rest, keys).then(discard),
      discard,
    })
    return true
  }

  /**
   * Adds values of a copy to the shared ones. A key that the copy has won never had its default, so
   * it must get the default rows too.
   * @type {(shared: Slices, values: Slices, copy: Copy) => ReturnType<typeof union>}
   */
  #union(shared, values, { sent, won }) {
    const keys = Object.keys(values)
    const others = keys.filter((key) => !won?.includes(key))
    return union(pick(shared, keys), values, pick(this.#withDefaults(), others), this.#scope, sent)
  }

  get #limit() {
    return maxActionBytes(this.#node)
  }

  /**
   * Records committed values. The next part does not wait for the write, or the page would show
   * "Saved" meanwhile. If the write is lost, `union` still leaves out what the document has.
   * @type {(copy: Copy, values: Slices) => void}
   */
  #noteSent(copy, values) {
    copy.sent = { ...copy.sent, ...values }
    this.#replace(copy, { ...copy })
  }

  /**
   * Reports a key that cannot be sent, and returns the error.
   * @type {(copy: Copy, key: string) => Error}
   */
  #rejectKey(copy, key) {
    const error = fail(
      'TOO_LARGE',
      `\`${key}\` cannot be shared, because one of its values does not fit into a change of ${this.#limit} bytes and cannot be split: store that value as a file, or raise \`maxActionBytes\``,
    )
    this.#document.reject(error, { dropped: [{ path: [key], value: copy.values.doc[key] }] })
    return error
  }

  /** @param {Copy} copy */
  #checkOwner(copy) {
    if (!this.#record.isMine(copy)) throw fail('NOT_SENT', 'the user has changed during the import')
  }

  /**
   * Whether a change with this data may fit. Only the node knows the exact size, so it can still
   * answer `TOO_LARGE`.
   * @param {unknown} data
   */
  #mayFit = (data) => jsonBytes(data) <= this.#limit

  /**
   * Adds what the document lacks of these keys. A key that fails does not stop the others.
   * @type {(copy: Copy, keys: string[], label?: string) => Promise<void>}
   */
  async #add(copy, keys, label) {
    const mine = pick(copy.values.doc, keys)
    /** @type {Send} */
    const send = async (values) => {
      /** @type {Parameters<Connection['editShared']>[0]} */
      const combine = ({ doc }) => {
        const { value, dropped } = this.#union(doc, values, copy)
        return [{ doc: { ...doc, ...Object(value) } }, dropped]
      }
      const isSent = await this.#connection
        .editShared(combine, { label, fits: this.#mayFit })
        .catch((error) => error.code !== 'TOO_LARGE' && Promise.reject(error))
      if (isSent) this.#noteSent(copy, values)
      return isSent
    }
    if (await send(mine)) return
    const errors = []
    for (const root of childrenOf({ value: mine, scope: this.#scope })) {
      const { key, value } = root
      /** @param {unknown} part */
      const sendPart = (part) => send({ [key]: part })
      try {
        while (!isEqual(own(copy.sent, key), value)) {
          this.#checkOwner(copy)
          if (!(await sendNextPart(root, own(copy.sent, key), this.#limit, sendPart)))
            throw this.#rejectKey(copy, key)
        }
      } catch (error) {
        errors.push(error)
      }
    }
    if (errors.length > 0) throw errors[0]
  }

  /**
   * Writes each value to its key if that key is unwritten. A value, or its first part, is sent as a
   * change's default, which the judge stores only where there is no value. So one device wins each
   * key, and only that device sends the other parts. Failures are reported, and never thrown.
   * @param {Copy} copy
   */
  async #fill(copy) {
    const [mine, { doc }] = [copy.values.doc, provisionalOf(this.#node)]
    const keys = Object.keys(mine).filter(
      (key) => own(doc, key) === undefined && own(copy.sent, key) === undefined,
    )
    if (keys.length === 0 || this.#node.status().access === 'read') return
    if (await this.#claim(copy, pick(mine, keys))) return
    const [scope, limit] = [this.#scope, this.#limit]
    const sendable = []
    for (const root of childrenOf({ value: pick(mine, keys), scope })) {
      if (canBeSent(root, limit)) sendable.push(root.key)
      else this.#rejectKey(copy, root.key)
    }
    try {
      for (const parts of firstParts(pick(mine, sendable), scope, limit)) {
        this.#checkOwner(copy)
        if (await this.#claim(copy, parts)) continue
        for (const key of Object.keys(parts)) this.#rejectKey(copy, key)
      }
      const won = keys.filter((key) => copy.won?.includes(key))
      await this.#add(copy, won, LOAD)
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
    if (!this.#mayFit(defaults)) return false
    const change = { type: CHANGE, label: 'load', edits: [], defaults }
    try {
      /** @type {any} */
      const { edits } = await this.#node.perform('dispatch', [change], { optimistic: true })
      /** @type {(edit: Defaults[number]) => boolean} */
      const isOwn = ({ path, value }) => isEqual(value, values[path[1]])
      const won = /** @type {Defaults} */ (edits).filter(isOwn).map(({ path }) => path[1])
      copy.won = [...(copy.won ?? []), ...won]
      this.#noteSent(copy, pick(values, won))
    } catch (/** @type {any} */ error) {
      if (error.code === 'TOO_LARGE') return false
      if (!INTERRUPTIONS.includes(error.code))
        this.#document.reject(error, { dropped: defaultsOf(values) })
    }
    return true
  }

  close() {
    this.#record.close()
  }
}
