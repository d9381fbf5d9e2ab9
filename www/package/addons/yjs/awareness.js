// Carries a Yjs `Awareness`, which has the editors' carets and names, in a node's presence.
import {
  applyAwarenessUpdate,
  encodeAwarenessUpdate,
  removeAwarenessStates,
} from 'y-protocols/awareness'
import { call } from '../../common/errors.js'
import { fromBase64, toBase64 } from './base64.js'

/** @import { AnyNode } from '../../api/context.js' */
/** @import { Awareness } from 'y-protocols/awareness' */

/**
 * Returns a function that stops it.
 * @param {AnyNode} node
 * @param {Awareness} awareness
 * @param {string} key The field of the presence value, which the app and other documents share.
 */
export const shareAwareness = (node, awareness, key) => {
  /**
   * The last entry of each other node.
   * @type {Map<string, { client: number, update: string }>}
   */
  let entries = new Map()

  const receive = () => {
    const before = entries
    entries = new Map()
    for (const { id, isOwn, value } of node.presence.all())
      if (!isOwn && typeof value?.[key]?.update === 'string') entries.set(id, value[key])
    // An earlier provider of this document may still be leaving.
    for (const [id, { client }] of entries) if (client === awareness.clientID) entries.delete(id)
    const clients = new Set([...entries.values()].map(({ client }) => client))
    const gone = [...before.values()]
      .map(({ client }) => client)
      .filter((client) => !clients.has(client))
    removeAwarenessStates(awareness, gone, node)
    // Otherwise `Awareness` would ignore a page that comes back with the same clock.
    for (const client of gone) awareness.meta.delete(client)
    for (const [id, { client, update }] of entries) {
      if (update === before.get(id)?.update) continue
      // Presence arrives in order, and a new `Awareness` of the same document restarts its clock.
      const meta = awareness.meta.get(client)
      if (meta) awareness.meta.set(client, { ...meta, clock: -1 })
      try {
        applyAwarenessUpdate(awareness, fromBase64(update), node)
      } catch {
        // In an open room anybody may send anything.
      }
    }
  }
  /**
   * @param {unknown} _changes
   * @param {unknown} origin
   */
  const send = (_changes, origin) => {
    if (origin === node) return
    const client = awareness.clientID
    // A state that is too large for presence must not break the editor.
    call(() =>
      node.presence.update({
        [key]: { client, update: toBase64(encodeAwarenessUpdate(awareness, [client])) },
      }),
    )
  }

  const stop = node.on('presence', receive)
  awareness.on('update', send)
  receive()
  send(undefined, undefined)
  return () => {
    stop()
    awareness.off('update', send)
    // With `null`, each closed editor would leave its key behind, until the presence is full.
    node.presence.update({ [key]: undefined })
    const clients = [...entries.values()].map(({ client }) => client)
    removeAwarenessStates(awareness, clients, node)
    for (const client of clients) awareness.meta.delete(client)
  }
}
