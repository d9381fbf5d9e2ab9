// A Yjs provider with the interface of y-websocket. doc-sync.js keeps the document equal to the room.
import { Awareness } from 'y-protocols/awareness'
import * as Y from 'yjs'
import { GATE } from '../../common/channel.js'
import { call, fail, report } from '../../common/errors.js'
import { finish } from '../../common/finishing.js'
import { checkFunction } from '../../common/options.js'
import { peerTooOld } from '../../common/peers.js'
import { followNode, isShared, nodeOf } from '../../common/source.js'
import { shareAwareness } from './awareness.js'
import { hasProvider } from './doc-reader.js'
import { DocSync } from './doc-sync.js'
import { documentNode } from './document-node.js'
import { prepareUpdate } from './prepare.js'
import { storeUpdate } from './stored.js'

/** @import { AnyNode, Conflux, Judge } from '../../api/context.js' */
/** @import { Gate } from '../../common/channel.js' */
/** @import { ConfluxError, Methods, Options } from '../../types/index.js' */
/** @import { Shared } from '../../types/shared.js' */
/** @import { ConfluxProvider as Declared, ProviderEvents } from '../../types/yjs.js' */
/**
 * @import { FieldOptions, ProviderOptions, StoredDoc, YjsChange, YjsEdit }
 *   from '../../types/yjs.js'
 */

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

/**
 * Calls `reject` once for each subdocument that has content and no provider. Returns a function that
 * stops it.
 * @type {(doc: Y.Doc, reject: (error: ConfluxError) => void) => () => void}
 */
const watchSubdocuments = (doc, reject) => {
  /** @type {Set<Y.Doc>} */
  const rejected = new Set()
  /** @param {Y.Doc} subdoc */
  const check = (subdoc) => {
    if (rejected.has(subdoc) || hasProvider(subdoc) || subdoc.store.clients.size === 0) return
    rejected.add(subdoc)
    const message = `the content of the subdocument ${subdoc.guid} is not shared or saved: give it its own ConfluxProvider`
    reject(/** @type {ConfluxError} */ (fail('NOT_SENT', message)))
  }
  // The app's own listener may create the providers.
  /** @type {(update: unknown, origin: unknown, subdoc: Y.Doc) => void} */
  const checkLater = (_, __, subdoc) => queueMicrotask(() => check(subdoc))
  const watch = () =>
    doc.subdocs.forEach((subdoc) => {
      subdoc.on('update', checkLater)
      checkLater(undefined, undefined, subdoc)
    })
  doc.on('subdocs', watch)
  watch()
  return () => {
    doc.off('subdocs', watch)
    for (const subdoc of doc.subdocs) subdoc.off('update', checkLater)
  }
}

/** @implements {Declared<any, any>} */
export class ConfluxProvider {
  /** A document has none until its engine has loaded, which the declared type expresses. */
  node
  /**
   * The node, or the adapter for a document.
   * @type {AnyNode}
   */
  #node
  #sync
  #key
  /**
   * Lets the provider's own node connect. The app's node has none.
   * @type {Gate | undefined}
   */
  #gate
  /** @type {Map<string, Set<(...args: any[]) => void>>} */
  #listeners = new Map()
  #stops
  /**
   * Set between `connect()` and `disconnect()`.
   * @type {(() => void) | undefined}
   */
  #stopAwareness
  /** As the last `status` event has said. */
  #wasConnected = false
  #hasSynced = false
  #disconnects = 0
  /** @type {Promise<void> | undefined} */
  #destroyed

  /**
   * @param {Conflux | AnyNode | Shared<any>} source The function `conflux`, a node or a document.
   * @param {Y.Doc} doc
   * @param {Partial<ProviderOptions & FieldOptions<any, any>>} options
   */
  constructor(source, doc, options = {}) {
    if (!Y.Skip) throw peerTooOld('yjs', '13.6.15')
    const { select = (state) => state, method = 'edit', args = [], ...rest } = options
    const { awareness, connect = true, initialContent, ...forNode } = rest
    if (!(doc instanceof Y.Doc))
      throw fail(
        'INVALID_ARGUMENT',
        'ConfluxProvider expects a Y.Doc as its second argument. If it is one, the app has two copies of yjs',
      )
    if (initialContent !== undefined) checkFunction('initialContent', initialContent)
    const target =
      typeof source === 'function' ? this.#createNode(source, forNode, connect) : source
    const node = (this.#node = isShared(target) ? documentNode(target) : target)
    if (typeof node?.perform !== 'function' || (isShared(target) && !target.presence))
      throw fail(
        'INVALID_ARGUMENT',
        'ConfluxProvider expects the function `conflux`, or the result of createShared() or conflux(), as its first argument',
      )
    this.node = /** @type {AnyNode} */ (nodeOf(target))
    const stopFollowing = followNode(target, (current) => void (this.node = current))
    this.doc = doc
    /** @type {Awareness} */
    this.awareness = awareness ?? new Awareness(doc)
    this.#key = `yjs:${JSON.stringify([method, ...args])}`
    this.#sync = new DocSync({ node, select, method, args }, doc, {
      origin: this,
      initialContent,
      onSync: (isSynced) => this.#handleSync(isSynced),
      onError: (error) => this.#handleError(error),
    })
    const destroy = () => this.destroy()
    doc.on('destroy', destroy)
    this.#stops = [
      stopFollowing,
      () => doc.off('destroy', destroy),
      node.on('status', () => this.#emitStatus()),
      watchSubdocuments(doc, (error) => this.#handleError(error)),
      () => awareness ?? this.awareness.destroy(),
    ]
    if (connect) this.#start()
  }

  /**
   * @param {Conflux} create
   * @param {Partial<ProviderOptions>} options
   * @param {boolean} isOpen
   */
  #createNode(create, options, isOpen) {
    this.#gate = { isOpen }
    // Without a name, it is the app's own server.
    const { name = 'websocket' } = options.channel ?? {}
    const hasSocket = name === 'websocket' && options.channel && 'room' in options.channel
    const channel = hasSocket ? { ...options.channel, [GATE]: this.#gate } : options.channel
    return create(/** @type {Options<any, any>} */ (yjsOptions({ ...options, channel })))
  }

  get synced() {
    return this.#sync.isSynced
  }

  get error() {
    return this.#sync.error
  }

  get shouldConnect() {
    return Boolean(this.#stopAwareness)
  }

  get wsconnected() {
    return this.shouldConnect && this.#node.status().connected
  }

  get wsconnecting() {
    return this.shouldConnect && !this.#node.status().connected
  }

  connect() {
    if (this.shouldConnect || this.#destroyed) return
    this.#start()
    this.#emit('status', { status: 'connecting' })
    this.#emitStatus()
  }

  #start() {
    this.#setGate(true)
    this.#stopAwareness = shareAwareness(this.#node, this.awareness, this.#key)
    this.#sync.resume(!this.#hasSynced)
  }

  disconnect() {
    if (!this.shouldConnect) return
    this.#stopAwareness?.()
    this.#stopAwareness = undefined
    // An editor disconnects when it unmounts, and its last keys must still arrive.
    const turn = ++this.#disconnects
    const close = () => {
      if (turn === this.#disconnects && !this.shouldConnect && !this.#destroyed)
        this.#setGate(false)
    }
    if (this.#node.status().pending === 0) close()
    else this.#sync.sent.then(close)
    this.#sync.pause()
    this.#emitStatus()
  }

  /** @param {boolean} isOpen */
  #setGate(isOpen) {
    if (!this.#gate || this.#gate.isOpen === isOpen) return
    this.#gate.isOpen = isOpen
    this.#gate.onChange?.()
  }

  #emitStatus() {
    const isConnected = this.wsconnected
    if (isConnected === this.#wasConnected) return
    this.#wasConnected = isConnected
    if (!isConnected) this.#emit('connection-close', null, this)
    this.#emit('status', { status: isConnected ? 'connected' : 'disconnected' })
  }

  /** @param {boolean} isSynced */
  #handleSync(isSynced) {
    this.#hasSynced = true
    call(() => this.doc.emit('sync', [isSynced, this.doc]))
    this.#emit('sync', isSynced)
    if (isSynced) this.#emit('synced', true)
  }

  /** @param {ConfluxError} error */
  #handleError(error) {
    // Not inside the editor's own transaction.
    queueMicrotask(() =>
      this.#listeners.get('rejected')?.size ? this.#emit('rejected', error) : report(error),
    )
  }

  /** @param {{ force?: boolean }} [options] */
  retry(options) {
    this.#sync.retry(options?.force === true)
  }

  /**
   * @param {keyof ProviderEvents} event
   * @param {(...args: any[]) => void} listener
   */
  on(event, listener) {
    // Not earlier, because a node with a listener stops logging its errors.
    if (event === 'connection-error' && !this.#listeners.has(event) && !this.#destroyed)
      this.#stops.push(this.#node.on('error', (error) => this.#emit(event, error, this)))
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
    /** @param {unknown[]} values */
    const once = (...values) => {
      this.off(event, once)
      listener(...values)
    }
    this.on(event, once)
  }

  /**
   * @param {keyof ProviderEvents} event
   * @param {unknown[]} values
   */
  #emit(event, ...values) {
    for (const listener of [...(this.#listeners.get(event) ?? [])]) call(listener, ...values)
  }

  destroy() {
    if (this.#destroyed) return this.#destroyed
    this.#stopAwareness?.()
    this.#stopAwareness = undefined
    for (const stop of this.#stops.splice(0)) stop()
    if (this.#sync.hasWork) this.#setGate(true)
    const closed = this.#sync.close()
    const done = () => closed.then(() => this.#node.settled())
    return (this.#destroyed = this.#gate ? finish(this.#node, done(), CLOSE_DELAY) : closed)
  }
}
