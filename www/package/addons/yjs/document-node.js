// Gives a document of `createShared` the part of a node's interface that a provider uses. A document
// without a node looks like a node that is still connecting, so the provider needs no further states.
import { hostOf } from '../../common/host-of.js'
import { followNode, internalsOf, nodeOf, watchNode } from '../../common/source.js'

/** @import { AnyNode } from '../../api/context.js' */
/** @import { Shared } from '../../types/shared.js' */

/** These also fire, without arguments, when the document gets or loses its node. */
const STATE_EVENTS = ['status', 'presence', 'provisional']

/**
 * Waits for the document's node, and starts again if that is replaced meanwhile. Otherwise the new
 * node's empty state would look like a restored room.
 * @type {(document: Shared<any>, wait: (node: AnyNode) => unknown) => Promise<void>}
 */
const untilCurrent = async (document, wait) => {
  const node = await document.loaded()
  try {
    await wait(node)
  } catch (error) {
    if (node === document.node) throw error
  }
  if (node !== document.node) await untilCurrent(document, wait)
}

/** @param {Shared<any>} document */
const hostFor = (document) => {
  const { name, room, channel, maxActionBytes } = internalsOf(document)?.options ?? {}
  return {
    options: { cluster: name, channel: { ...channel, room }, maxActionBytes },
    get maxMessage() {
      return hostOf(nodeOf(document))?.maxMessage
    },
    get ending() {
      return hostOf(nodeOf(document))?.ending ?? {}
    },
    get user() {
      return hostOf(nodeOf(document))?.user
    },
    /** @param {() => void} listener */
    onEmpty: (listener) => followNode(document, (node) => hostOf(node)?.onEmpty(listener)),
    now: () => hostOf(nodeOf(document))?.now(),
    catchUp: () => untilCurrent(document, (node) => hostOf(node)?.catchUp()),
    /** @param {(refusal: unknown) => void} listener */
    onStoredRejection: (listener) =>
      followNode(document, (node) => hostOf(node)?.onStoredRejection(listener)),
  }
}

/** @type {(document: Shared<any>) => AnyNode} */
export const documentNode = (document) => {
  const adapter = {
    [Symbol.for('conflux.context')]: { host: hostFor(document) },
    presence: document.presence,
    settled: document.settled,
    getState: document.getState,
    // Not `get()`, which lags behind the node, for example during a held gesture.
    getProvisionalState() {
      const node = nodeOf(document)
      return hostOf(node)?.machine.hooks.plain?.(node?.getProvisionalState()) ?? document.getState()
    },
    status: () => nodeOf(document)?.status() ?? { ...document.status(), hasState: false },
    get ready() {
      return untilCurrent(document, (node) => node.ready)
    },
    /**
     * The document queues performs until the engine has loaded. Later ones bypass it, because it
     * would call `onRejected` for each pending keystroke, where the provider emits one `rejected`.
     * @type {(method: string, args: unknown[], options: object) => Promise<unknown>}
     */
    perform: (method, args, options) =>
      (nodeOf(document) ?? document).perform(method, args, options),
    /** @param {() => void} listener */
    subscribe: (listener) => watchNode(document, (node) => node.subscribe(listener), listener),
    /** @type {(event: any, listener: () => void) => () => void} */
    on(event, listener) {
      /** @param {AnyNode} node */
      const listen = (node) => node.on(event, listener)
      return STATE_EVENTS.includes(event)
        ? watchNode(document, listen, listener)
        : followNode(document, listen)
    },
  }
  return /** @type {AnyNode} */ (/** @type {unknown} */ (adapter))
}
