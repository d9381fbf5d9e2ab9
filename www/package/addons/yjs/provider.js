// Keeps a `Y.Doc` equal to a document in a node's state.
//
// The rule: whatever the `Y.Doc` has is stored or pending, or else `error` says why not. A `Y.Doc`
// cannot drop an update again, so it gets only committed ones, and those that this user's earlier
// pages have left.
import { Awareness } from 'y-protocols/awareness'
import * as Y from 'yjs'
import { drawSecret } from '../../common/channel.js'
import { call, fail, report, withApplied } from '../../common/errors.js'
import { finish } from '../../common/finishing.js'
import { maxActionBytes } from '../../common/limits.js'
import { shareAwareness } from './awareness.js'
import { fromBase64, toBase64 } from './base64.js'
import { load, logOf, prepareUpdate, storeUpdate, toDoc } from './stored.js'

/** @import { AnyNode, Conflux, Judge } from '../../api/context.js' */
/** @import { ConfluxError, Methods, Options, PerformOptions } from '../../types/index.js' */
/** @import { ConfluxProvider as Declared, ProviderEvents } from '../../types/yjs.js' */
/**
 * @import { FieldOptions, ProviderOptions, StoredDoc, YjsChange, YjsEdit }
 *   from '../../types/yjs.js'
 */
/** @import { Log } from './stored.js' */

/** A larger update travels in parts, in characters. */
const MAX_PART = 64_000
/**
 * A node refuses more pending performs than this (`BUSY`), so the first parts of a larger update
 * would be sent in vain.
 */
const MAX_UPDATE = 16_000_000
/** Unsent updates are merged up to this size. Each key merges them again. */
const MAX_MERGED = 2000
/** How long a destroyed provider's node may take to finish its pending updates, in ms. */
const CLOSE_DELAY = 10_000

/**
 * The options of a node whose whole state is one document.
 * @template {object} Given
 * @param {Given & { methods?: Methods }} [options]
 */
export const yjsOptions = (options) => ({
  // Version 1 is the recipe that the docs once had. Its state and actions are valid here, but its
  // reducer is another.
  version: 2,
  /** @param {StoredDoc} stored */
  migrate: (stored) => stored,
  .../** @type {Given} */ (options),
  methods: {
    /**
     * @this {Judge}
     * @param {YjsEdit} edit
     */
    edit(edit) {
      return prepareUpdate(this, this.getProvisionalState(), edit)
    },
    ...options?.methods,
  },
  /**
   * @param {StoredDoc} stored
   * @param {YjsChange | null} change
   */
  reduce: (stored = '', change) => (change ? storeUpdate(stored, change) : stored),
})

/** @implements {Declared<any, any>} */
export class ConfluxProvider {
  /** The document has had everything that the room or cluster had when the provider started. */
  synced = false
  /**
   * Why the document has changes that others cannot get. Nothing is sent until `retry()`.
   * @type {ConfluxError | null}
   */
  error = null
  /** @type {AnyNode} */
  node
  #select
  #method
  #args
  #ownsNode
  /** @type {Map<string, Set<(...args: any[]) => void>>} */
  #listeners = new Map()
  #stops
  /** The stored updates that the document has. */
  #applied = logOf('')
  /**
   * The document may have changes that were never sent. They are found once the stored ones are
   * known.
   */
  #isAhead
  /** The document has got updates while performs were pending. */
  #hasPreviewed = false
  /** The node has dropped a cached copy that the document has got. */
  #hasLostCopy = false
  /**
   * Resolves when the last perform has settled, and its rejection is handled.
   * @type {Promise<unknown> | undefined}
   */
  #sending
  /** Rejections of what was sent before a `retry()` do not count. */
  #attempt = 0
  /** @type {Promise<void> | undefined} */
  #destroyed

  /**
   * @param {Conflux | AnyNode} source The function `conflux`, or a node.
   * @param {Y.Doc} doc
   * @param {Partial<ProviderOptions & FieldOptions<any, any>>} options
   */
  constructor(
    source,
    doc,
    { select = (state) => state, method = 'edit', args = [], awareness, ...options } = {},
  ) {
    if (!(doc instanceof Y.Doc))
      throw fail(
        'INVALID_ARGUMENT',
        'ConfluxProvider expects a Y.Doc as its second argument. If it is one, the app has two copies of yjs',
      )
    this.#ownsNode = typeof source === 'function'
    const node = (this.node =
      typeof source === 'function'
        ? source(/** @type {Options<any, any>} */ (yjsOptions(options)))
        : source)
    if (typeof node?.perform !== 'function')
      throw fail(
        'INVALID_ARGUMENT',
        'ConfluxProvider expects the function `conflux` or a node as its first argument',
      )
    this.doc = doc
    /** @type {Awareness} */
    this.awareness = awareness ?? new Awareness(doc)
    this.#select = select
    this.#method = method
    this.#args = args
    this.#isAhead = doc.store.clients.size > 0

    /**
     * @param {Uint8Array} update
     * @param {unknown} origin
     */
    const send = (update, origin) => origin !== this && !this.#isAhead && this.#send(update)
    const destroy = () => this.destroy()
    doc.on('update', send)
    doc.on('destroy', destroy)
    // `provisional` fires inside `perform`, and so inside the editor's own transaction.
    const stopPreview = node.on('provisional', () =>
      queueMicrotask(() => this.synced || this.#preview()),
    )
    let isConnected = false
    this.#stops = [
      () => doc.off('update', send),
      () => doc.off('destroy', destroy),
      stopPreview,
      node.subscribe(() => this.#receive(node.getState())),
      node.on('status', ({ connected }) => {
        if (connected === isConnected) return
        isConnected = connected
        this.#emit('status', { status: connected ? 'connected' : 'disconnected' })
      }),
      node.on('refused', ({ name, error }) => name === method && this.#handleLoss(error)),
      shareAwareness(node, this.awareness, `yjs:${JSON.stringify([method, ...args])}`),
      () => awareness ?? this.awareness.destroy(),
    ]
    this.#receive(node.getState())
    node.ready.then(
      () => {
        stopPreview()
        this.#handleReady()
      },
      () => {},
    )
  }

  #preview() {
    this.#hasPreviewed ||= this.node.status().pending > 0
    this.#receive(this.node.getProvisionalState())
  }

  /**
   * An earlier page's update is not stored. That matters only if the document has shown it.
   * @param {Error & { code: string }} error
   */
  #handleLoss(error) {
    if (!this.#destroyed && !this.#isAhead && this.#unsent()) this.#stop(error)
  }

  #handleReady() {
    if (this.#destroyed) return
    this.#receive(this.node.getState())
    this.synced = true
    // A document cannot forget updates, and `retry()` would bring deleted content back.
    const deleted = 'the document has the content of a deleted room: reload the page'
    if (this.#hasLostCopy && this.#unsent()) this.#stop(fail('ROOM_DELETED', deleted))
    if (this.#isAhead && !this.error) this.retry()
    // If another tab sends an earlier page's update, only that tab learns of a rejection.
    const lost = fail(
      'OUTCOME_UNKNOWN',
      "another tab was sending a closed page's change, and it is not stored: call retry()",
    )
    if (this.#hasPreviewed)
      this.node
        .settled()
        .then(() => this.#sending)
        .then(() => this.#handleLoss(lost))
    this.#emit('sync', true)
    this.#emit('synced', true)
  }

  /**
   * Applies the updates that are new in a state.
   * @param {unknown} state
   */
  #receive(state) {
    const [before, log] = [this.#applied, logOf(this.#select(state))]
    if (this.#destroyed || log.updates === before.updates) return
    this.#applied = log
    this.#hasLostCopy ||= !this.synced && log.count < before.count && !this.node.status().hasState
    const known = log.updates.length - (log.count - before.count)
    // Otherwise they were compacted, or the log is another. Applying an update twice does nothing.
    const continues = known > 0 && log.updates[known - 1] === before.updates.at(-1)
    const updates = continues ? log.updates.slice(known) : log.updates
    if (updates.length > 0) load(updates, this.doc, this)
  }

  /** What the document has that is neither stored nor pending. */
  #unsent() {
    const stored = toDoc(this.#select(this.node.getProvisionalState()))
    /** @type {Uint8Array | undefined} */
    let update
    // A copy drops deleted content, which an editor's undo history keeps in the document itself.
    stored.on('update', (missing) => (update = missing))
    Y.applyUpdate(stored, Y.encodeStateAsUpdate(this.doc))
    return update
  }

  /** @param {Uint8Array} bytes */
  #send(bytes) {
    const [args, attempt, update] = [this.#args, this.#attempt, toBase64(bytes)]
    /**
     * @param {YjsEdit} edit
     * @param {PerformOptions} options
     */
    const perform = (edit, options = {}) =>
      (this.#sending = this.node
        .perform(this.#method, [...args, edit], { optimistic: true, ...options })
        .catch((error) => attempt === this.#attempt && this.#stop(error)))
    const size = Math.min(MAX_PART, Math.floor(maxActionBytes(this.node) / 2))
    if (update.length > MAX_UPDATE) {
      this.#stop(
        fail(
          'TOO_LARGE',
          `this change is ${update.length} bytes, and the limit is ${MAX_UPDATE}: undo it, and call retry()`,
        ),
      )
    } else if (update.length > size) {
      const id = `0${drawSecret().slice(0, 12)}`
      for (let at = 0; at < update.length; at += size)
        perform({
          id,
          index: at / size,
          isLast: at + size >= update.length,
          data: update.slice(at, at + size),
        })
    } else {
      /** @param {any[]} earlier */
      const combine = (earlier) => {
        const unsent = earlier[args.length]
        return unsent.length + update.length > Math.min(MAX_MERGED, size)
          ? null
          : [...args, toBase64(Y.mergeUpdates([fromBase64(unsent), bytes]))]
      }
      perform(update, { latest: JSON.stringify(args), combine })
    }
  }

  /** @param {Error & { code: string }} error */
  #stop(error) {
    if (this.error || this.#destroyed) return
    this.error = /** @type {ConfluxError} */ (withApplied(error))
    this.#isAhead = true
    // Not inside the editor's own transaction.
    queueMicrotask(() =>
      this.#listeners.get('rejected')?.size ? this.#emit('rejected', error) : report(error),
    )
  }

  /** Sends everything that the document has and the others lack, and goes on. */
  retry() {
    this.#attempt++
    this.error = null
    if (this.#destroyed || !this.synced) return
    this.#isAhead = false
    const update = this.#unsent()
    if (update) this.#send(update)
  }

  /**
   * @param {keyof ProviderEvents} event
   * @param {(...args: any[]) => void} listener
   */
  on(event, listener) {
    this.#listeners.set(event, (this.#listeners.get(event) ?? new Set()).add(listener))
  }

  /**
   * @param {keyof ProviderEvents} event
   * @param {(...args: any[]) => void} listener
   */
  off(event, listener) {
    this.#listeners.get(event)?.delete(listener)
  }

  /**
   * @param {keyof ProviderEvents} event
   * @param {(...args: any[]) => void} listener
   */
  once(event, listener) {
    /** @param {unknown} value */
    const once = (value) => {
      this.off(event, once)
      listener(value)
    }
    this.on(event, once)
  }

  /**
   * @param {keyof ProviderEvents} event
   * @param {unknown} value
   */
  #emit(event, value) {
    for (const listener of [...(this.#listeners.get(event) ?? [])]) call(listener, value)
  }

  destroy() {
    if (!this.#destroyed) for (const stop of this.#stops.splice(0)) stop()
    return (this.#destroyed ??= this.#ownsNode
      ? finish(this.node, this.node.settled(), CLOSE_DELAY)
      : Promise.resolve())
  }
}
