// Keeps a `Y.Doc` equal to a document in a node's state.
//
// The rule: whatever the `Y.Doc` has is stored or pending, or else `error` says why not. A `Y.Doc`
// cannot drop an update again, so it gets only committed ones, and those that this user's earlier
// pages have left.
//
// An edit becomes a perform at once. Content from elsewhere, such as y-indexeddb, is *held* while
// the node connects, because the room usually has it. An edit, an outage or leaving ends that.
import * as Y from 'yjs'
import { fail, report, withApplied } from '../../common/errors.js'
import { hostOf } from '../../common/host-of.js'
import { withoutCopy } from '../../common/listeners.js'
import { DocReader } from './doc-reader.js'
import { DocWriter } from './doc-writer.js'

/** @import { Stamp } from '../../storage/journals/ownership.js' */
/** @import { ConfluxError } from '../../types/index.js' */
/** @import { Field, Outgoing } from './doc-writer.js' */
/**
 * @typedef {object} Owner
 * @property {unknown} origin The origin of the room's updates.
 * @property {((doc: Y.Doc) => void) | undefined} initialContent
 * @property {(isSynced: boolean) => void} onSync
 * @property {(error: ConfluxError) => void} onError
 */

/** How long content is held while the node has no connection, in ms. */
const MAX_HOLD = 3_000
const ROLLBACKS = ['ROOM_ROLLED_BACK', 'ROOM_DELETED']

export class DocSync {
  /**
   * `paused`: the document gets nothing from the node. `stale`: a read has failed, and the next
   * state tries again.
   * @type {'paused' | 'loading' | 'stale' | 'synced'}
   */
  #phase = 'paused'
  /** @type {ConfluxError | null} */
  error = null
  #field
  #doc
  #owner
  #reader
  #writer
  #stops
  /** The document may have content that was never sent, and is not reported. */
  #isAhead = false
  /**
   * Set while that content is held.
   * @type {{ ended: Promise<void>, end(): void } | undefined}
   */
  #hold
  /** The document has got updates while performs were pending. */
  #hasPreviewed = false
  /** @type {Promise<void> | undefined} */
  #initialized
  #isInitializing = false
  /** Identifies the newest `#load`. */
  #loading = {}
  /** Rejections of what was sent before a `retry()` do not count. */
  #attempt = 0
  #isClosed = false
  /**
   * Set from when the node's user has left until they are back. The document cannot drop their text.
   * @type {Stamp | undefined}
   */
  #author

  /**
   * @param {Field} field
   * @param {Y.Doc} doc
   * @param {Owner} owner
   */
  constructor(field, doc, owner) {
    const { node, method } = field
    this.#field = field
    this.#doc = doc
    this.#owner = owner
    this.#reader = new DocReader(field, doc, owner.origin)
    this.#writer = new DocWriter(field, doc.gc)
    /** By the transaction whose update comes next. */
    let deleted = 0
    /** @type {(update: Uint8Array, origin: unknown, doc: Y.Doc, how: Y.Transaction) => void} */
    const send = (update, origin, _doc, { local }) => {
      if (origin !== owner.origin && !this.error) this.#handleUpdate({ update, deleted }, local)
    }
    /** @param {Y.Transaction} transaction */
    const count = (transaction) => void (deleted = this.#writer.compactor.count(transaction))
    doc.on('update', send)
    doc.on('afterTransaction', count)
    this.#stops = [
      () => doc.off('update', send),
      () => doc.off('afterTransaction', count),
      node.subscribe(() => this.#receive()),
      // `provisional` fires inside `perform`, and so inside the editor's own transaction.
      node.on(
        'provisional',
        withoutCopy(() => this.isLoading && queueMicrotask(() => this.#preview())),
      ),
      hostOf(node)?.onStoredRejection(({ name, args, error }) => {
        if (name !== method) return
        const reason = /** @type {Error & { code: string }} */ (error)
        this.#writer.handleRejection(reason, Object(args).at(-1)?.id)
        this.#handleLoss(reason)
      }),
      hostOf(node)?.onEmpty((keepsWork, isRefused) => {
        // A page that has presumed the wrong user may go on, unless it shows too much.
        const showsOthers = !this.#isOnlyTyped && (this.#hasPreviewed || isRefused)
        if (keepsWork ? showsOthers : doc.store.clients.size > 0) this.#waitForAuthor()
      }),
    ]
    if (doc.store.clients.size === 0) return
    this.#initialized = Promise.resolve()
    this.#holdContent()
  }

  get isSynced() {
    return this.#phase === 'synced'
  }

  get isLoading() {
    return this.#phase === 'loading'
  }

  /** Whether all of the document's content was made in it. */
  get #isOnlyTyped() {
    return [...this.#doc.store.clients.keys()].every((client) => client === this.#doc.clientID)
  }

  get #isAuthorBack() {
    const user = hostOf(this.#field.node)?.user
    return Boolean(this.#author && user?.isLoggedIn && user.owns(this.#author))
  }

  /** Resolves when what was sent so far has settled. */
  get sent() {
    return this.#writer.settled
  }

  /**
   * Starts applying the node's state to the document.
   * @param {boolean} isFirst The node's `ready` is recent enough.
   */
  resume(isFirst) {
    this.#load(isFirst)
    this.#receive()
    this.#preview()
  }

  pause() {
    this.#loading = {}
    this.#setPhase('paused')
  }

  /** @param {'paused' | 'loading' | 'stale' | 'synced'} phase */
  #setPhase(phase) {
    const wasSynced = this.isSynced
    this.#phase = phase
    if (wasSynced !== this.isSynced && !this.#isClosed) this.#owner.onSync(this.isSynced)
  }

  #receive() {
    if (this.#phase === 'paused') return
    // A state that has gone back may only be catching up again.
    const hasGoneBack = !this.#reader.receive()
    if (this.#phase === 'stale' || (hasGoneBack && this.isSynced)) this.#load(false)
  }

  #preview() {
    // A judge's provisional state has its initial content, which another page's may still replace.
    if (!this.isLoading || this.#isInitializing || this.#field.node.status().pending === 0) return
    this.#hasPreviewed = true
    this.#reader.receive()
    this.#reader.preview()
  }

  /**
   * Catches up with the room, and compares the document with it.
   * @param {boolean} isFirst
   */
  async #load(isFirst) {
    const { node } = this.#field
    const loading = (this.#loading = {})
    const isCurrent = () => loading === this.#loading
    this.#setPhase('loading')
    try {
      await (isFirst ? node.ready : (hostOf(node)?.catchUp() ?? node.read()))
    } catch {
      return void (isCurrent() && this.#setPhase('stale'))
    }
    if (isCurrent() && this.#owner.initialContent) await (this.#initialized ??= this.#initialize())
    if (!isCurrent()) return
    this.#reader.receive()
    if (this.#reader.hasMissing()) this.#stop(this.#rollbackError())
    else if (this.#isAuthorBack) this.retry(false)
    else if (this.#isAhead) this.#flush(true)
    this.#setPhase('synced')
    if (this.#hasPreviewed) this.#checkPreviewed()
  }

  /** Inserts the initial content if the document is new. */
  async #initialize() {
    const { gc } = this.#doc
    this.#reader.receive()
    // Typing that has begun before the connection does not count as content.
    if (!this.#isOnlyTyped || this.error || this.#field.node.status().access === 'read') return
    const scratch = new Y.Doc({ gc })
    this.#isInitializing = true
    try {
      this.#owner.initialContent?.(scratch)
      if (scratch.store.clients.size > 0)
        await this.#writer.send({ update: Y.encodeStateAsUpdate(scratch), deleted: 0 }, true)
    } catch (error) {
      if (!this.#isClosed) report(error)
    }
    this.#isInitializing = false
  }

  /** If another tab sends an earlier page's update, only that tab learns of a rejection. */
  async #checkPreviewed() {
    this.#hasPreviewed = false
    await this.#field.node.settled()
    await this.sent
    const why = "another tab was sending a closed page's change, and it is not stored: call retry()"
    this.#handleLoss(fail('OUTCOME_UNKNOWN', why))
  }

  /**
   * @param {Outgoing} outgoing
   * @param {boolean} isEdit It was made in this document, and not applied to it.
   */
  #handleUpdate(outgoing, isEdit) {
    if (!isEdit && !this.isSynced) this.#holdContent()
    else if (this.#isAhead) this.#flush(true)
    else this.#send(outgoing, isEdit)
  }

  #holdContent() {
    this.#isAhead = true
    if (this.#hold) return
    const flush = () => this.#flush(false)
    const timer = setInterval(() => this.#field.node.status().connected || flush(), MAX_HOLD)
    globalThis.addEventListener?.('pagehide', flush)
    let resolve = () => {}
    const end = () => {
      clearInterval(timer)
      globalThis.removeEventListener?.('pagehide', flush)
      this.#hold = undefined
      resolve()
    }
    this.#hold = { ended: new Promise((done) => (resolve = done)), end }
  }

  /**
   * Sends what the document has and the node lacks.
   * @param {boolean} isNew See `#send`.
   */
  #flush(isNew) {
    this.#isAhead = false
    this.#hold?.end()
    const outgoing = this.#reader.unsent()
    if (outgoing) this.#send(outgoing, isNew)
  }

  /**
   * @param {Outgoing} outgoing
   * @param {boolean} isNew The room cannot have it. Otherwise a rejection may be of no consequence.
   */
  #send(outgoing, isNew) {
    const attempt = this.#attempt
    /** @param {any} error */
    const handleRejection = (error) => {
      if (attempt !== this.#attempt || this.error) return
      if (isNew) this.#stop(error)
      else if (this.isSynced) this.#handleLoss(error)
      else this.#isAhead = true
    }
    try {
      this.#writer.send(outgoing).then(() => {
        // Otherwise a restore to just before this update would look like no change at all.
        if (this.#isClosed || this.#phase === 'paused') this.#reader.expect(outgoing.update)
      }, handleRejection)
    } catch (error) {
      handleRejection(error)
    }
  }

  /**
   * An update is not stored. That matters only if the document shows it.
   * @param {Error & { code: string }} error
   */
  #handleLoss(error) {
    if (!this.#isClosed && !this.error && !this.#isAhead && this.#reader.unsent()) this.#stop(error)
  }

  #waitForAuthor() {
    if (this.#author) return
    this.#author = hostOf(this.#field.node)?.user?.stamp
    const why = "this Y.Doc's user is no longer logged in: another user needs a new Y.Doc"
    this.#stop(fail('UNAUTHORIZED', why))
    // Once the node has dropped its state.
    queueMicrotask(() => this.#isClosed || this.#phase === 'paused' || this.#load(false))
  }

  #rollbackError() {
    const advice = 'load it into a new Y.Doc, or call retry({ force: true }) to send this one'
    return hostOf(this.#field.node)?.ending.wasDeleted
      ? fail('ROOM_DELETED', `the room was deleted, and a new one has its name: ${advice}`)
      : fail(
          'ROOM_ROLLED_BACK',
          `the stored document has gone back to an earlier version: ${advice}`,
        )
  }

  /** @param {Error & { code: string }} error */
  #stop(error) {
    if (this.#isClosed) return
    this.#isAhead = false
    this.#hold?.end()
    this.error = /** @type {ConfluxError} */ (withApplied(error))
    this.#owner.onError(this.error)
  }

  /** @param {boolean} force Also sends what the room has lost. */
  retry(force) {
    if (this.#isClosed) return
    if (this.#author && !this.#isAuthorBack) throw this.error
    // While the node catches up, the room only seems to lack something.
    const isCertain = this.isSynced || ROLLBACKS.includes(this.error?.code ?? '')
    if (force) this.#reader.forgetMissing()
    else if (isCertain && this.#reader.hasMissing()) throw this.#rollbackError()
    this.#attempt++
    this.error = null
    this.#author = undefined
    this.#writer.cancelFailed()
    this.#flush(true)
  }

  /** Whether `close()` has something to send. */
  get hasWork() {
    return Boolean(this.#hold) || this.#field.node.status().pending > 0
  }

  /** Resolves when nothing is held any more. */
  async close() {
    this.#isClosed = true
    this.#loading = {}
    for (const stop of this.#stops.splice(0)) stop?.()
    this.#writer.compactor.stop()
    if (this.error) this.#writer.cancelFailed()
    if (!this.#hold) return
    await Promise.race([this.#hold.ended, this.#field.node.ready.catch(() => {})])
    if (this.#hold) this.#flush(false)
  }
}
