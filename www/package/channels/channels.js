// The transports that carry frames between nodes, by channel name. What they are is in channel.js.
// This file has `memory` and `custom`.
import { bytes } from '../common/channel.js'
import { afterOthers } from '../common/schedule.js'
import { websocket } from './websocket.js'

/**
 * @import { Channel, CreateChannel, Platform, Receive, Report } from '../common/channel.js'
 */

/**
 * @typedef {{ id?: string, receive?: Receive, leave?: () => void }} Member A node of this process.
 */

/**
 * The nodes of this process, by room.
 * @type {Map<string, Set<Member>>}
 */
const rooms = new Map()
/**
 * The frames to deliver in the next turn of the event loop.
 * @type {[Member, Uint8Array][]}
 */
let inFlight = []

const deliver = () => {
  const now = inFlight
  inFlight = []
  for (const [node, frame] of now) node.receive?.(frame)
}

/**
 * Connects the nodes of one JavaScript process: in Node.js, in tests, and in pages with several
 * nodes.
 * @returns {Channel}
 */
const memory = () => {
  /** @type {Member} */
  const node = {}
  /** @type {Set<Member>} */
  let room
  /**
   * @param {Uint8Array} frame
   * @param {(other: Member) => boolean} isFor
   */
  const carry = (frame, isFor) => {
    for (const other of room) {
      if (other === node || !isFor(other)) continue
      if (inFlight.push([other, frame]) === 1) afterOthers(deliver)
    }
  }
  return {
    connect(id, receive, changed, name) {
      room = rooms.get(name) ?? new Set()
      rooms.set(name, room.add(Object.assign(node, { id, receive })))
      node.leave = () => {
        room.delete(node)
        if (room.size === 0) rooms.delete(name)
      }
    },
    disconnect() {
      node.receive = undefined
      node.leave?.()
    },
    send: (to, frame) => carry(frame, (other) => other.id === to),
    broadcast: (frame) => carry(frame, () => true),
  }
}

/**
 * Wraps the user's own channel, whose functions may be asynchronous and may fail.
 * @param {any} own
 * @param {Platform} _platform
 * @param {Report} report
 * @returns {Channel}
 */
const custom = (own, _platform, report) => {
  /**
   * @param {string} name
   * @param {string} how
   * @param {any} error
   */
  const failed = (name, how, error) =>
    report(
      'CHANNEL_FAILED',
      `the channel's \`${name}\` ${how}, which counts as a lost frame: ${error?.message ?? error}`,
    )
  /**
   * @param {string} name
   * @param {unknown[]} args
   */
  const call = (name, ...args) => {
    const result = own[name](...args)
    if (typeof result?.then === 'function')
      /** @type {PromiseLike<unknown>} */ (result).then(undefined, (error) =>
        failed(name, 'failed', error),
      )
  }
  /** @type {(name: string) => (...args: unknown[]) => void} */
  const guard =
    (name) =>
    (...args) => {
      try {
        call(name, ...args)
      } catch (error) {
        // Reported later, because the core is still running here and must not be called back.
        queueMicrotask(() => failed(name, 'threw', error))
      }
    }
  return {
    connect: (id, receive, changed) => {
      /** @param {unknown} frame */
      const onFrame = (frame) => receive(bytes(frame))
      call('connect', id, onFrame, changed)
    },
    disconnect: guard('disconnect'),
    send: guard('send'),
    broadcast: guard('broadcast'),
    get connected() {
      return own.connected
    },
  }
}

/**
 * By channel name, the function that makes a channel from its options, the platform, and `report`.
 * `platform.channels` has the others, which a room's document does not download.
 * @type {Record<string, CreateChannel>}
 */
export const CHANNELS = { memory, websocket, custom }
