// Sends Yjs updates as performs: small ones merged, and large ones in parts.
import * as Y from 'yjs'
import { drawSecret } from '../../common/channel.js'
import { fail } from '../../common/errors.js'
import { maxActionBytes } from '../../common/limits.js'
import { fromBase64, toBase64 } from './base64.js'
import { needsCompaction, progressOf, unfinished } from './compaction.js'
import { MAX_PART, NO_CHANGE, keepsDeleted, logOf } from './stored.js'

/** @import { AnyNode } from '../../api/context.js' */
/** @import { PerformOptions } from '../../types/index.js' */
/** @import { StoredDoc, YjsEdit } from '../../types/yjs.js' */
/**
 * Where a document is stored.
 * @typedef {object} Field
 * @property {AnyNode} node
 * @property {(state: any) => StoredDoc | undefined} select
 * @property {string} method
 * @property {unknown[]} args
 */

/**
 * A node refuses more pending performs than this (`BUSY`), so the first parts of a larger update
 * would be sent in vain.
 */
const MAX_UPDATE = 16_000_000
/** Unsent updates are merged up to this size. Each key merges them again. */
const MAX_MERGED = 2000

export class DocWriter {
  /**
   * Resolves when everything that was sent so far has settled.
   * @type {Promise<unknown>}
   */
  settled = Promise.resolve()
  /** The size of the content that was deleted since the last request for a compaction. */
  deleted = 0
  #field
  /** The document has `gc: false`, which the stored one does not say yet. */
  #mustMark
  /**
   * The ids of uploads of which a part was rejected.
   * @type {string[]}
   */
  #failed = []
  /** @type {'idle' | 'running' | 'stopped'} */
  #compaction = 'idle'

  /**
   * @param {Field} field
   * @param {boolean} gc
   */
  constructor(field, gc) {
    this.#field = field
    this.#mustMark = !gc
  }

  /** @param {unknown} state */
  #log(state) {
    return logOf(this.#field.select(state))
  }

  /**
   * @param {YjsEdit} edit
   * @param {PerformOptions} options
   */
  #perform(edit, options) {
    const { node, method, args } = this.#field
    return node.perform(method, [...args, edit], options)
  }

  /**
   * Resolves when the update is committed, and rejects with the first error of its parts. Throws
   * if it is too large, so that the caller sends nothing that builds on it.
   * @param {Uint8Array} bytes
   * @param {boolean} [isInitial] The judge accepts only the first such update of a document.
   */
  send(bytes, isInitial = false) {
    const update = toBase64(bytes)
    const size = Math.min(MAX_PART, Math.floor(maxActionBytes(this.#field.node) / 2))
    if (update.length > MAX_UPDATE) {
      const why = `this change is ${update.length} bytes, and the limit is ${MAX_UPDATE}: undo it, and call retry()`
      throw fail('TOO_LARGE', why)
    }
    this.#mustMark &&= !keepsDeleted(this.#log(this.#field.node.getState()))
    const sent =
      update.length > size || isInitial || this.#mustMark
        ? this.#sendParts(update, size, isInitial)
        : this.#sendSmall(bytes, update, Math.min(MAX_MERGED, size))
    this.settled = sent.then(
      () => void this.#compact(),
      () => {},
    )
    // Right behind a large deletion, so that it is also stored if the page leaves.
    if (this.deleted > 0) this.#compact()
    return sent
  }

  /**
   * @param {Uint8Array} bytes
   * @param {string} update The same in base64.
   * @param {number} max
   */
  #sendSmall(bytes, update, max) {
    const { args } = this.#field
    /** @param {any[]} earlier */
    const combine = (earlier) => {
      const unsent = earlier[args.length]
      return unsent.length + update.length > max
        ? null
        : [...args, toBase64(Y.mergeUpdates([fromBase64(unsent), bytes]))]
    }
    return this.#perform(update, { optimistic: true, latest: JSON.stringify(args), combine })
  }

  /**
   * @param {string} update
   * @param {number} size
   * @param {boolean} isInitial
   */
  #sendParts(update, size, isInitial) {
    const id = `0${drawSecret().slice(0, 12)}`
    const flags = { ...(isInitial && { isInitial }), ...(this.#mustMark && { gc: false }) }
    const parts = []
    for (let at = 0; at < update.length; at += size) {
      const [isLast, data] = [at + size >= update.length, update.slice(at, at + size)]
      // A document cannot drop initial content again, so no page shows it before the judge agrees.
      parts.push(
        this.#perform({ id, index: at / size, isLast, data, ...flags }, { optimistic: !isInitial }),
      )
    }
    return Promise.all(parts).catch((error) => {
      this.#failed.push(id)
      throw error
    })
  }

  /** Removes from the state what has arrived of rejected updates. Otherwise it stays for days. */
  cancelFailed() {
    const { uploads } = this.#log(this.#field.node.getProvisionalState())
    for (const id of this.#failed.splice(0).filter((id) => id in uploads)) {
      const edit = { id, index: -1, isLast: false, data: '', isCancelled: true }
      this.#perform(edit, { optimistic: true }).catch(() => {})
    }
  }

  /** Asks for one part of a compaction at a time, so that typing never waits behind all of them. */
  async #compact() {
    if (this.#compaction !== 'idle') return
    this.#compaction = 'running'
    const current = () => this.#log(this.#field.node.getState())
    for (let log = current(); needsCompaction(log, this.deleted); log = current()) {
      // One that is under way has begun before these deletions.
      if (!unfinished(log)) this.deleted = 0
      const before = progressOf(log)
      await this.#perform(NO_CHANGE, { optimistic: false }).catch(() => {})
      // The judge has refused.
      if (progressOf(current()) === before && needsCompaction(current(), 0)) this.stop()
      if (this.#compaction !== 'running') return
    }
    this.#compaction = 'idle'
  }

  /** Asks for no more compactions. */
  stop() {
    this.#compaction = 'stopped'
  }
}
