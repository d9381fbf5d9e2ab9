// Connects a document to the engine. A page loads this file, and all that it imports, on demand.
import { isDevelopment } from '../../../common/development.js'
import { loginStamp } from '../../../common/login.js'
import { Connection } from '../connection/connection.js'
import { warnOnce } from '../connection/link.js'
import { Converter } from '../data/converter.js'
import { withDefaults } from '../data/defaults.js'
import { isEqual, toShared } from '../data/scope.js'
import { getIn, isContainer, setIn } from '../data/values.js'
import { documentModel } from '../node/document-model.js'
import { OPTIONS, OWN_OPTIONS, optionWarnings, valueChecker } from '../node/document-warnings.js'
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

const DIFFERENT_DEFAULTS =
  'This also happens if `initial` differs between pages, for example by generated ids or dates'

/** @type {(options: SharedOptions<any>) => any} */
const nodeOptionsOf = (given) => {
  const { name, room, channel } = given
  const options = { ...given }
  for (const option of Object.keys(options))
    if (OWN_OPTIONS.includes(option) || !OPTIONS.includes(option))
      Reflect.deleteProperty(options, option)
  if (room !== undefined) return { ...options, channel: { ...channel, room } }
  return { ...options, cluster: name, channel: channel ?? { name: 'broadcast' } }
}

/**
 * What decides who a connection's user is, apart from the values in the document's key.
 * @param {SharedOptions<any>} options
 */
const credentialsOf = ({ channel }) => {
  const { token, headers } = Object(channel)
  const functions = [token, headers].map((it) => typeof it === 'function' && it)
  return [...functions, globalThis.document && loginStamp()]
}

export class DocumentLink {
  #document
  #credentials
  #connection
  #warnOnce = warnOnce()
  /** @type {(message: string, topic?: string) => void} */
  #warn = (message, topic) => this.#warnOnce(withAppPaths(message), topic)
  #checkValues = isDevelopment() ? valueChecker(this.#warn) : undefined
  #converter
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
    this.#credentials = credentialsOf(document.options)
    this.#converter = new Converter(model.parts)
    this.#connection = new Connection(
      model,
      {
        read: () => ({ doc: document.state }),
        defaults: () => ({ doc: {} }),
        changed: () => this.#show(),
        received: notify,
        rejected: (change, error) => this.#reject(change, error),
        warn: this.#warn,
      },
      false,
    )
    this.#readDefinition()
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
    this.#check(after)
    const isOnStartup =
      isDevelopment() && globalThis.navigator?.userActivation?.hasBeenActive === false
    if (isOnStartup && !isEqual(before, after, this.#connection.model.parts[0].scope))
      this.#warn(
        "the page has changed a shared document before any user input, so every page that opens will overwrite everybody's data. Put starting values into `initial`, or into a store before you attach it",
      )
  }

  updateDefaults() {
    this.#connection.flush()
    this.#readDefinition()
    this.#connection.diverge()
  }

  #readDefinition() {
    const { options, defaults, state } = this.#document
    for (const message of optionWarnings(options)) this.#warnOnce(message)
    this.#connection.model.defaults = this.#toJson(defaults)
    this.#check(state)
  }

  /** @param {Slices} doc */
  #check(doc) {
    const [{ scope }] = this.#connection.model.parts
    this.#checkValues?.(this.#converter.toJson({ doc }).doc, scope)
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

  /** Cancels `close()` if the node is still finishing this user's changes, and says whether it is. */
  reopen() {
    const credentials = credentialsOf(this.#document.options)
    return credentials.every((it, i) => it === this.#credentials[i]) && this.#connection.reopen()
  }

  /**
   * Throws `NOT_JSON`.
   * @type {(defaults: Defaults) => Defaults}
   */
  #toJson(defaults) {
    const { parts } = this.#connection.model
    return defaults.flatMap(({ path, value }) => {
      const { doc } = this.#converter.toJson({ doc: setIn({}, path, value) })
      const json = getIn(toShared(doc, parts[0].scope), path)
      return json === undefined ? [] : { path: ['doc', ...path], value: json }
    })
  }

  #show() {
    if (this.#document.hasEditedView && !this.node?.status().hasState) return
    this.#document.hasEditedView = false
    if (!this.#connection.closed) this.#document.show(() => this.#connection.take().doc)
  }

  /**
   * Whether a path leads into a key whose default has items.
   * @param {string[]} path
   */
  #isInDefault([, key, item]) {
    const value = getIn(withDefaults({}, this.#connection.model.defaults), ['doc', key])
    return item !== undefined && isContainer(value) && Object.keys(value).length > 0
  }

  /** @type {(change: Action, error: any) => void} */
  #reject(change, error) {
    /** @type {Dropped[] | undefined} */
    const dropped = change.dropped
    if (error.code !== 'REJECTED') error.message = withAppPaths(error.message)
    if (error.code === 'SYNC_CONFLICT' && dropped?.some(({ path }) => this.#isInDefault(path)))
      error.message += `. ${DIFFERENT_DEFAULTS}`
    this.#document.hasEditedView = false
    this.#show()
    this.#document.reject(error, {
      ...change,
      dropped: dropped?.map(({ path, value }) => ({ path: path.slice(1), value })),
    })
  }
}
