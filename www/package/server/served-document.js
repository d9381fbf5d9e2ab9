// The document that `onOpen` gets: a room's node, with the app's state. It has no `set`, because a
// server edits through methods.
import { jobs } from '../common/finishing.js'
import { hostOf } from '../common/host-of.js'
import { INTERNALS } from '../common/source.js'

/** @import { AnyNode } from '../api/context.js' */

/**
 * Returns nothing for a room with a reducer of its own.
 * @param {AnyNode} node
 */
export const servedDocument = (node) => {
  const { isDocument, plain } = hostOf(node)?.machine.hooks ?? {}
  if (!isDocument || !plain) return undefined
  /** @type {{ stored: unknown, state: unknown } | undefined} */
  let last
  const document = {
    node,
    loaded: async () => node,
    perform: node.perform.bind(node),
    subscribe: node.subscribe.bind(node),
    getState() {
      jobs().onRead?.()
      const stored = node.getState()
      if (!last || last.stored !== stored) last = { stored, state: plain(stored) }
      return last.state
    },
  }
  return Object.assign(document, { [INTERNALS]: { document: { reject() {} } } })
}
