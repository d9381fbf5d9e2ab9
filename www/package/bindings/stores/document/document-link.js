// Connects a document to the engine. A page loads this file, and all that it imports, on demand.
import { isDevelopment } from '../../../common/development.js'
import { Connection } from '../connection/connection.js'
import { warnOnce } from '../connection/link.js'
import { Converter } from '../data/converter.js'
import { isEqual, toShared } from '../data/scope.js'
import { getIn, setIn } from '../data/values.js'
import { documentModel } from '../node/document-model.js'
import { invertSync } from '../node/node-options.js'
import { withAppPaths } from './shared-document.js'

/** @import { AnyNode, Conflux } from '../../../api/context.js' */
/** @import { SharedOptions, SharedStatus } from '../../../types/shared.js' */
/** @import * as undoEntry from '../../../types/undo.js' */
/** @import { Dropped } from '../data/change.js' */
/** @import { Defaults } from '../data/defaults.js' */
/** @import { Action, Slices } from '../data/values.js' */
/** @import { StoreOptions } from '../node/node-options.js' */
/** @import { SharedDocument } from './shared-document.js' */

/** @type {(options: SharedOptions<any>) => any} */
const nodeOptionsOf = ({ name, room, channel, ...options }) => {
  for (const own of ['initial', 'merge', 'local', 'conflux', 'onRejected'])
    Reflect.deleteProperty(options, own)
  if (room !== undefined) return { ...options, channel: { ...channel, room } }
  return { ...options, cluster: name, channel: channel ?? { name: 'broadcast' } }
}

export class DocumentLink {
  #document
  #connection
  #warn = warnOnce()
  /** @type {SharedStatus['error']} */ #error = null
  /** Changes when the node has caught up or is offline, which ends a first view. */
  progress = ''

  /**
   * @param {SharedDocument} document
   * @param {{ conflux: Conflux, createUndo: typeof undoEntry.createUndo }} engine
   */
  constructor(document, { conflux, createUndo }) {
    const [model, rules] = documentModel(
      () => document.options,
      () => document.defaults,
    )
    const notify = () => document.notify()
    this.#document = document
    this.#connection = new Connection(
      model,
      {
        read: () => ({ doc: document.state }),
        defaults: () => ({ doc: {} }),
        changed: () => this.#show(),
        received: notify,
        rejected: (change, error) => this.#reject(change, error),
        warn: (message, topic) => this.#warn(withAppPaths(message), topic),
      },
      false,
    )
    model.defaults = this.#toJson(document.defaults)
    /** @type {StoreOptions['undo']} */
    const undo = (node) => createUndo(node, { invert: invertSync })
    this.#connection.open(conflux, { ...nodeOptionsOf(document.options), ...rules, undo })
    this.node = /** @type {AnyNode} */ (this.#connection.node)
    /** @param {SharedStatus['error']} error */
    const stop = (error) => {
      this.#error ??= error
      notify()
    }
    this.node.ready.catch(stop)
    this.node.on('status', ({ phase, reason }) => {
      this.progress = `${phase} ${reason}`
      // A read rejects with the reason. An `error` listener would silence the node's warnings.
      if (phase === 'refused' && !this.#error) this.node.read().catch(stop)
      notify()
    })
    this.node.on('pending', notify)
    this.#connection.undo?.subscribe(notify)
  }

  /** Sends the edits so far, without waiting for the end of the handler. */
  flush() {
    this.#connection.flush()
  }

  /** @type {(before: Slices, after: Slices) => void} */
  edit(before, after) {
    this.#connection.edit({ doc: before }, { doc: after }, 'set')
    const isOnStartup =
      isDevelopment() && globalThis.navigator?.userActivation?.hasBeenActive === false
    if (isOnStartup && !isEqual(before, after, this.#connection.model.parts[0].scope))
      this.#warn(
        "the page has changed a shared document before any user input, so every page that opens will overwrite everybody's data. Put starting values into `initial`, or into a store before you attach it",
      )
  }

  updateDefaults() {
    this.#connection.flush()
    this.#connection.model.defaults = this.#toJson(this.#document.defaults)
    this.#connection.diverge()
  }

  /** @param {'undo' | 'redo'} direction */
  async reverse(direction) {
    const reversing = this.#connection.undo?.[direction]()
    this.#connection.diverge()
    await reversing?.catch((error) => this.#reject({ type: direction }, error))
  }

  gesture() {
    return this.#connection.gesture()
  }

  /** @returns {Partial<SharedStatus>} */
  status() {
    const { connected, pending } = this.node.status()
    return {
      hasState: this.#connection.freshness !== 'early',
      connected,
      pending,
      ...this.#connection.undo?.status(),
      error: this.#error,
    }
  }

  close() {
    // The node may stay for a while, to finish its pending changes.
    if (this.node.presence.all().some(({ isOwn }) => isOwn)) this.node.presence.set(null)
    return this.#connection.close()
  }

  /**
   * Throws `NOT_JSON`.
   * @type {(defaults: Defaults) => Defaults}
   */
  #toJson(defaults) {
    const { parts } = this.#connection.model
    const converter = new Converter(parts)
    return defaults.flatMap(({ path, value }) => {
      const { doc } = converter.toJson({ doc: setIn({}, path, value) })
      const json = getIn(toShared(doc, parts[0].scope), path)
      return json === undefined ? [] : { path: ['doc', ...path], value: json }
    })
  }

  #show() {
    if (this.#document.hasEditedView && !this.node?.status().hasState) return
    this.#document.hasEditedView = false
    if (!this.#connection.closed) this.#document.show(() => this.#connection.take().doc)
  }

  /** @type {(change: Action, error: any) => void} */
  #reject(change, error) {
    /** @type {Dropped[] | undefined} */
    const dropped = change.dropped
    if (error.code !== 'REJECTED') error.message = withAppPaths(error.message)
    this.#document.hasEditedView = false
    this.#show()
    this.#document.reject(error, {
      ...change,
      dropped: dropped?.map(({ path, value }) => ({ path: path.slice(1), value })),
    })
  }
}
