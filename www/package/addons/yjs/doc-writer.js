// Sends Yjs updates as performs: small ones merged, and large ones in parts.
import * as Y from 'yjs'
import { drawSecret } from '../../common/channel.js'
import { fail } from '../../common/errors.js'
import { hostOf } from '../../common/host-of.js'
import { maxActionBytes } from '../../common/limits.js'
import { fromBase64, toBase64 } from './base64.js'
import { uploadsOfCompaction } from './compaction-steps.js'
import { Compactor } from './compactor.js'
import { hasContent } from './rewrite.js'
import { MAX_PART, keepsDeleted, logOf } from './stored.js'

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
 * @typedef {object} Outgoing
 * @property {Uint8Array} update
 * @property {number} deleted About how many characters of the log it deletes.
 */

/**
 * A node refuses more pending performs than this (`BUSY`), so the first parts of a larger update
 * would be sent in vain.
 */
const MAX_UPDATE = 16_000_000
/** Unsent updates are merged up to this size. Each key merges them again. */
const MAX_MERGED = 2000
/** In a full room, an upload counts as abandoned after this time without a part, in ms. */
const MAX_PAUSE = 60_000
/**
 * There, a deletion may also add this share more than it removes. An editor joins two paragraphs by
 * deleting the second one and inserting its text again.
 */
const TOLERANCE = 0.25

export class DocWriter {
  /**
   * Resolves when everything that was sent so far has settled.
   * @type {Promise<unknown>}
   */
  settled = Promise.resolve()
  compactor
  #field
  /** The document has `gc: false`, which the stored one does not say yet. */
  #mustMark
  /**
   * The ids of uploads that are to be removed.
   * @type {string[]}
   */
  #failed = []
  /** How much may be added to a full room, because the running compaction will free that much. */
  #credit = 0

  /**
   * @param {Field} field
   * @param {boolean} gc
   */
  constructor(field, gc) {
    this.#field = field
    this.#mustMark = !gc
    this.compactor = new Compactor(
      () => this.#log(field.node.getState()),
      (edit) => this.#perform(edit, { optimistic: false }),
    )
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
   * @param {Outgoing} outgoing
   * @param {boolean} [isInitial] The judge accepts only the first such update of a document.
   */
  send({ update: bytes, deleted }, isInitial = false) {
    const update = toBase64(bytes)
    const size = Math.min(MAX_PART, Math.floor(maxActionBytes(this.#field.node) / 2))
    if (update.length > MAX_UPDATE) {
      const why = `this change is ${update.length} bytes, and the limit is ${MAX_UPDATE}: undo it, and call retry()`
      throw fail('TOO_LARGE', why)
    }
    this.#mustMark &&= !keepsDeleted(this.#log(this.#field.node.getState()))
    const added = Y.decodeUpdate(bytes).structs.some(hasContent) ? update.length : 0
    const isRemoval = this.#isRemoval(added, deleted)
    const flags = {
      ...(isInitial && { isInitial }),
      ...(this.#mustMark && { gc: false }),
      // The judge can see that an update adds nothing, but not from its first part.
      ...(isRemoval && (added > 0 || update.length > size) && { isRemoval }),
    }
    const sent =
      update.length > size || Object.keys(flags).length > 0
        ? this.#sendParts(update, size, flags)
        : this.#sendSmall(bytes, update, Math.min(MAX_MERGED, size))
    this.settled = sent.then(
      () => void this.compactor.runIfDue(),
      (error) => this.handleRejection(error),
    )
    if (deleted > 0) this.compactor.handleDeletion(deleted)
    return sent
  }

  /**
   * Whether an update will leave the room smaller, together with the deletions just before it.
   * @param {number} added
   * @param {number} deleted
   */
  #isRemoval(added, deleted) {
    const { isRoomFull, isRunning } = this.compactor
    const extra = isRoomFull ? TOLERANCE * deleted + (isRunning ? this.#credit : 0) : 0
    const left = deleted + extra - added
    this.#credit = Math.max(0, left)
    return left >= 0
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
   * @param {{ isInitial?: boolean, gc?: boolean, isRemoval?: boolean }} flags
   */
  #sendParts(update, size, flags) {
    const id = `0${drawSecret().slice(0, 12)}`
    // A document cannot drop initial content again, so no page shows it before the judge agrees.
    const options = { optimistic: !flags.isInitial }
    const parts = []
    for (let at = 0; at < update.length; at += size) {
      const [isLast, data] = [at + size >= update.length, update.slice(at, at + size)]
      parts.push(this.#perform({ id, index: at / size, isLast, data, ...flags }, options))
    }
    return Promise.all(parts).catch((error) => {
      this.#failed.push(id)
      throw error
    })
  }

  /**
   * Frees the space that a rejected update takes. In a full room, it frees whatever it can.
   * @param {{ code?: string }} error
   * @param {string} [id] Its upload, if an earlier page has sent it.
   */
  handleRejection({ code }, id) {
    if (id !== undefined) this.#failed.push(id)
    if (code === 'TOO_LARGE') {
      const log = this.#log(this.#field.node.getState())
      const kept = uploadsOfCompaction(log)
      // The judge has dated the parts, and this device's clock may be minutes ahead.
      const now = hostOf(this.#field.node)?.now() ?? 0
      for (const [id, { time }] of Object.entries(log.uploads))
        if (now - time > MAX_PAUSE && !kept.includes(id)) this.#failed.push(id)
    }
    this.cancelFailed()
    if (code === 'TOO_LARGE') this.compactor.handleFullRoom()
  }

  /** Removes from the state what has arrived of rejected updates. Otherwise it stays for days. */
  cancelFailed() {
    const { uploads } = this.#log(this.#field.node.getProvisionalState())
    for (const id of new Set(this.#failed.splice(0).filter((id) => id in uploads))) {
      const edit = { id, index: -1, isLast: false, data: '', isCancelled: true }
      this.#perform(edit, { optimistic: true }).catch(() => this.#failed.push(id))
    }
  }
}
