// The channel `broadcast`, between the tabs of one browser.
import { bytes } from '../common/channel.js'
import { fail } from '../common/errors.js'

/** @import { Channel, Platform, Receive } from '../common/channel.js' */

/**
 * How many other nodes a tab keeps a BroadcastChannel open for. Nodes come and go, and their ids
 * never come back.
 */
const MAX_PEERS = 64
/** After this time without a message from a page its port is not relied on any more, in ms. */
const MAX_SILENCE = 200
/** Asks a page by its port for which nodes it listens. */
const ASK = 1

/**
 * Connects the tabs of one browser: a BroadcastChannel for everyone, and one for each node, so that
 * a tab does not receive the frames that are addressed to other tabs.
 *
 * Where the platform can introduce pages to each other, frames for one node go by a MessagePort,
 * which takes half the time. Each page tells the others by their ports for which nodes it listens.
 * A page that begins to listen for a node also says so by BroadcastChannel, because it may have no
 * ports: then the others forget where the node was before, such as in a tab that is dead or frozen.
 * If a node has two pages that listen for it, both must get its frames, so that the core finds out
 * which of them has it. Then both no longer name the node to others, and its frames go by
 * BroadcastChannel.
 *
 * A port does not tell that its other end is dead or frozen, and what is sent there may gather for
 * hours. So a page that is silent is asked whether it is there, and gets its frames by
 * BroadcastChannel until it says so.
 *
 * @param {unknown} _options
 * @param {Platform} platform
 * @returns {Channel & Required<Pick<Channel, 'listen' | 'unlisten' | 'pause' | 'resume'>>}
 */
export const broadcast = (_options, platform) => {
  /**
   * @typedef {{
   *   port: MessagePort,
   *   ids: Set<unknown>,
   *   silentSince?: number,
   *   isAsked?: boolean,
   * }} Page
   */
  /** @type {string} */
  let name
  /** @type {BroadcastChannel | undefined} */
  let everyone
  /** @type {Receive} */
  let receive
  /** @type {(() => void) | undefined} */
  let leave
  /** @type {Map<string, BroadcastChannel>} */
  const own = new Map()
  /** The own nodes for which another page listens as well. */
  const shared = new Set()
  /** @type {Map<string, BroadcastChannel>} */
  const peers = new Map()
  /**
   * The pages to which there is a port. `ids` has their nodes and, to tell pages apart, their
   * random number.
   * @type {Set<Page>}
   */
  const pages = new Set()
  const me = Math.random()
  /** @param {string} name */
  const make = (name) => {
    const channel = new BroadcastChannel(name)
    platform?.opened?.(channel)
    return channel
  }
  /**
   * @param {string} name
   * @param {(data: unknown) => void} [hear]
   */
  const open = (name, hear = (data) => receive(bytes(data))) => {
    const channel = make(name)
    channel.onmessage = ({ data }) => hear(data)
    return channel
  }
  /** @param {BroadcastChannel | MessagePort} channel */
  const close = (channel) => {
    channel.onmessage = null
    channel.close()
  }
  /** @param {Page} page */
  const tell = ({ port }) => port.postMessage([me, ...own.keys()].filter((id) => !shared.has(id)))
  /** @param {string} id */
  const claim = (id) => {
    everyone?.postMessage([me, id])
    pages.forEach(tell)
  }
  /** @param {unknown} data */
  const hear = (data) => {
    if (!Array.isArray(data)) return receive(bytes(data))
    const [from, id] = data
    for (const { ids } of pages) if (!ids.has(from)) ids.delete(id)
    if (!own.has(id) || shared.has(id)) return undefined
    shared.add(id)
    return claim(id)
  }
  /** @param {MessagePort} port */
  const meet = (port) => {
    /** @type {Page} */
    const page = { port, ids: new Set() }
    pages.add(page)
    port.onmessage = ({ data }) => {
      page.silentSince = undefined
      if (ArrayBuffer.isView(data)) return receive(bytes(data))
      if (data === ASK) return tell(page)
      if (data) return Object.assign(page, { ids: new Set(data), isAsked: false })
      // The other page leaves.
      pages.delete(page)
      return close(port)
    }
    tell(page)
  }
  /**
   * Sends a frame by the ports of all pages that listen for the node. Returns whether one of them
   * answers.
   * @param {string} to
   * @param {Uint8Array} frame
   */
  const post = (to, frame) => {
    let answers = false
    for (const page of pages) {
      if (page.isAsked || !page.ids.has(to)) continue
      const now = performance.now()
      page.silentSince ??= now
      page.port.postMessage(frame)
      page.isAsked = now > page.silentSince + MAX_SILENCE
      if (page.isAsked) page.port.postMessage(ASK)
      else answers = true
    }
    return answers
  }
  /** @type {ReturnType<typeof broadcast>} */
  const channel = {
    connect(id, sink, changed, room) {
      receive = sink
      name = `conflux:${room}`
      try {
        channel.resume()
      } catch (error) {
        throw fail(
          'UNSUPPORTED',
          `the channel \`broadcast\` needs BroadcastChannel (${error}): are cookies blocked?`,
        )
      }
      if (id) channel.listen(id)
    },
    disconnect() {
      channel.pause()
      for (const id of own.keys()) channel.unlisten(id)
    },
    send(to, frame) {
      // The channel is paused: the frame is lost.
      if (!everyone || post(to, frame)) return
      const peer = peers.get(to) ?? make(`${name}:${to}`)
      // The map is in the order of use, so the first one is the one that was unused for longest.
      peers.delete(to)
      peers.set(to, peer)
      peer.postMessage(frame)
      if (peers.size > MAX_PEERS) {
        const [[oldest, unused]] = peers
        peers.delete(oldest)
        unused.close()
      }
    },
    broadcast: (frame) => everyone?.postMessage(frame),
    listen(id) {
      own.set(id, open(`${name}:${id}`))
      // A BroadcastChannel that was opened for sending to this node would receive the node's frames
      // as well.
      peers.get(id)?.close()
      peers.delete(id)
      claim(id)
    },
    unlisten(id) {
      const channel = own.get(id)
      if (channel) close(channel)
      own.delete(id)
      shared.delete(id)
      pages.forEach(tell)
    },
    pause() {
      leave?.()
      leave = undefined
      for (const { port } of pages) {
        port.postMessage(0)
        close(port)
      }
      pages.clear()
      if (everyone) close(everyone)
      everyone = undefined
      // What is opened for sending receives, too.
      for (const peer of peers.values()) peer.close()
      peers.clear()
    },
    resume() {
      everyone ??= open(name, hear)
      leave ??= platform?.introduce?.(name, meet)
    },
  }
  return channel
}
