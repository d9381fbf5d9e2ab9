// Applies a stored document's updates to a `Y.Doc`, and notices when the room has lost some of them.
//
// That is decided from the updates alone, so one rule covers a restore, an old backup, a room that
// was created again, and an app that resets its own field.
import * as Y from 'yjs'
import { hostOf } from '../../common/host-of.js'
import { toBase64 } from './base64.js'
import { deletedBy, sizeOfItems } from './compactor.js'
import { load, logOf, updatesAfter } from './stored.js'

/** @import { Field, Outgoing } from './doc-writer.js' */
/** @import { Log } from './stored.js' */
/**
 * What a `Y.Doc` has got from one stored document.
 * @typedef {object} Received
 * @property {Log} log The last committed state.
 * @property {string[]} missing Earlier updates that are not known to be in it.
 */

/**
 * By document and place. A later provider must not take this content for unsent work.
 * @type {WeakMap<Y.Doc, Map<string, Received>>}
 */
const received = new WeakMap()

/** @param {Y.Doc} doc */
export const hasProvider = (doc) => received.has(doc)

/**
 * The update that `fill` adds to a document, if any.
 * @type {(doc: Y.Doc, fill: () => unknown) => Uint8Array | undefined}
 */
const addedTo = (doc, fill) => {
  /** @type {Uint8Array | undefined} */
  let added
  doc.on('update', (update) => (added = update))
  fill()
  return added
}

export class DocReader {
  #field
  #doc
  #origin
  #received
  /** The last provisional state that the document has got. */
  #previewed = logOf('')

  /**
   * @param {Field} field
   * @param {Y.Doc} doc
   * @param {unknown} origin The origin of its transactions.
   */
  constructor(field, doc, origin) {
    const { cluster, channel } = hostOf(field.node)?.options ?? {}
    const place = JSON.stringify([cluster, channel?.url, channel?.room, field.method, field.args])
    /** @type {Map<string, Received>} */
    const places = received.get(doc) ?? new Map()
    this.#received = places.get(place) ?? { log: logOf(''), missing: [] }
    received.set(doc, places.set(place, this.#received))
    this.#field = field
    this.#doc = doc
    this.#origin = origin
  }

  /** Applies what is new in the committed state. Returns `false` if that state has gone back. */
  receive() {
    const { node, select } = this.#field
    const stored = select(node.getState())
    const [before, log] = [this.#received.log, logOf(stored)]
    // The app has removed the document's item, and so knows.
    if (log.updates === before.updates || (stored === undefined && node.status().hasState))
      return true
    const updates = updatesAfter(before, log)
    this.#received.log = log
    if (!updates) this.#received.missing = [...this.#received.missing, ...before.updates]
    this.#apply(updates ?? log.updates)
    return updates !== undefined || !this.hasMissing()
  }

  /** Applies the pending updates, which include those of this user's earlier pages. */
  preview() {
    const log = logOf(this.#field.select(this.#field.node.getProvisionalState()))
    const updates = updatesAfter(this.#received.log, log) ?? log.updates
    const unseen = updatesAfter(this.#previewed, log) ?? updates
    this.#previewed = log
    this.#apply(unseen.length < updates.length ? unseen : updates)
  }

  /** @param {string[]} updates */
  #apply(updates) {
    if (updates.length > 0) load(updates, this.#doc, this.#origin)
  }

  /**
   * The room has stored this update, although the document has not got it from there.
   * @param {Uint8Array} update
   */
  expect(update) {
    this.#received.missing.push(toBase64(update))
  }

  /** Whether the document has got something from the room that the room now lacks. */
  hasMissing() {
    const { log, missing } = this.#received
    if (missing.length === 0) return false
    const stored = new Set(log.updates)
    const others = missing.filter((update) => !stored.has(update))
    const copy = others.length > 0 && load(log.updates)
    if (copy && addedTo(copy, () => load(others, copy))) return true
    this.forgetMissing()
    return false
  }

  /** From now on, what the room has lost counts as unsent. */
  forgetMissing() {
    this.#received.missing = []
  }

  /**
   * What the document has that is not pending, and has never come from the room.
   * @returns {Outgoing | undefined}
   */
  unsent() {
    const { log, missing } = this.#received
    const pending = logOf(this.#field.select(this.#field.node.getProvisionalState()))
    const known = new Set([...missing, ...log.updates, ...pending.updates])
    // A copy drops deleted content, which an editor's undo history keeps in the document itself.
    const copy = load([...known], new Y.Doc({ gc: this.#doc.gc }))
    let deleted = 0
    copy.on('afterTransaction', (transaction) => {
      /** @param {Y.Item} item */
      const isStored = ({ id }) => id.clock < (transaction.beforeState.get(id.client) ?? 0)
      deleted += sizeOfItems(deletedBy(transaction).filter(isStored))
    })
    const update = addedTo(copy, () => Y.applyUpdate(copy, Y.encodeStateAsUpdate(this.#doc)))
    return update && { update, deleted }
  }
}
