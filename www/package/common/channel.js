// What all channels are, and what several of them need.

/** @import { Answer } from '../bindings/request-view.js' */
/** @import { Options, Sealer, Status } from '../types/index.js' */
/** @import { SharedStatus } from '../types/shared.js' */

/** @typedef {(frame: Uint8Array) => void} Receive */
/**
 * @typedef {(code: string, message: string, ends?: boolean, cause?: unknown) => void} Report With
 *   `ends`, the node stops with this error.
 */

/**
 * Carries frames between nodes. It may lose, repeat, delay and reorder them.
 *
 * @typedef {object} Channel
 * @property {(id: string, receive: Receive, changed: () => void, room: string) => void} connect
 *   Starts. From then on the channel calls `receive` with each frame that is addressed to the node
 *   `id` or to everyone in `room`, and `changed` when `connected` may have changed.
 * @property {(id: string, frame: Uint8Array) => void} send
 * @property {(frame: Uint8Array) => void} broadcast
 * @property {() => void} disconnect The last call. The shell sees to it that none follows.
 * @property {() => void} [check] Throws what `connect` would throw because the platform lacks
 *   something.
 * @property {() => number} [now] The relay's clock.
 * @property {(room: string) => Map<string, any> | undefined} [files] The files of a room in memory.
 * @property {() => boolean} [mayJudge] In a memory room.
 * @property {() => Sealer | undefined} [sealer] In a memory room, for a node that may judge.
 * @property {boolean} [connected] Whether frames can travel now.
 * @property {string} [reason] Why they cannot.
 * @property {() => void} [askForCopy] Has the relay copy the room. A greeting brings the answer.
 * @property {() => void} [changeSecret] Replaces the connection at once, for another secret.
 * @property {() => void} [logOut] Ends the connection of a user who has logged out.
 * @property {(isForgotten: boolean) => void} [checkUser] Reconnects if a new token would be another
 *   user's. `isForgotten`: the browser presumes nobody.
 * @property {() => void} [reconnect] See `node.reconnect()`.
 * @property {() => void} [performed] The user has performed something, which ends a backoff.
 * @property {(id: string) => void} [listen] Also receive frames for another node: a tab may run
 *   several.
 * @property {(id: string) => void} [unlisten] No longer receive them.
 * @property {() => void} [pause] Called before a page may be frozen.
 * @property {() => void} [resume] Called afterwards.
 */

/**
 * @callback CreateChannel
 * @param {any} options Each channel declares its own.
 * @param {Platform} platform
 * @param {Report} report
 * @param {boolean} isRoom
 * @param {Relation} relation
 * @returns {Channel}
 */

/**
 * @typedef {{
 *   room?: { offset: number, mirrored?: number, bytes: number },
 *   snapshot?: boolean,
 *   mayJudge?: boolean,
 *   maxRoom?: number,
 *   copy?: { number?: number, failure?: string },
 * }} Greeting
 */

/**
 * What has let a node into its room. A memory room has `claims` and `view` in place of a token.
 * @typedef {object} Admission
 * @property {string} login The `loginStamp` when the connection's first token was requested.
 * @property {string} [token]
 * @property {Record<string, unknown>} [claims]
 * @property {() => Promise<Answer>} [view]
 * @property {boolean} [isRevoked] The relay has revoked the token, and the node is getting another.
 */
/** @typedef {NonNullable<SharedStatus['denial']>} Denial */

/**
 * Lets an add-on keep a room's node without a connection. It sets `isOpen`, and calls `onChange`.
 * @typedef {{ isOpen: boolean, onChange?(): void }} Gate
 */
/** The key of a gate in the options of a `websocket` channel. */
export const GATE = Symbol.for('conflux.gate')

/**
 * What a document has started before its engine: see entries/head-start.js.
 * @typedef {object} HeadStart
 * @property {string} address The URL of the room's socket.
 * @property {unknown} headers The result of `keyOfHeaders`.
 * @property {string} login The `loginStamp` when it began.
 * @property {string} [cookie] The page's cookies then.
 * @property {number} startedAt
 * @property {WebSocket} [socket]
 * @property {Promise<import('./address.js').TokenResponse>} [token] Removed if it rejects.
 * @property {Response} [response] Set when `token` has resolved.
 * @property {number} [epoch] An epoch of the room whose first view the page shows.
 */
/** The key of a head start in the options of a `websocket` channel. */
export const HEAD_START = /* @__PURE__ */ Symbol.for('conflux.headStart')
/** How many sockets a page opens at a time. Chromium delays them by seconds if there are many. */
export const MAX_HANDSHAKES = 4

/**
 * What a channel needs of its node.
 *
 * @typedef {object} Relation
 * @property {(hasTokens: boolean) => any} connection Makes what decides about a connection: see
 *   src/connection.rs.
 * @property {(max: number) => void} limit The relay takes messages of so many bytes at most.
 * @property {(role: Status['access']) => void} access The room has granted this role, or refused
 *   the token.
 * @property {(admission: Admission | null, denial?: Denial) => void} admitted A connection has been
 *   let in, or its token has changed. `null` if the user is denied, with the reason if it is known.
 * @property {() => { node: any, view: Options<any, any>['view'] }} app For a memory room's judge.
 * @property {() => void} outdated The relay does not speak this node's version of Conflux.
 * @property {() => string | undefined} secret The secret for the next connection, if the node has
 *   journals.
 * @property {(token: string | undefined) => boolean} token The next connection is to use this token,
 *   or none. Returns whether it may.
 * @property {(subject?: string) => void} turnedAway The server gives no token to this user, or to a
 *   visitor whom it does not know.
 * @property {() => void} lost A connection has broken, or an attempt has failed.
 * @property {() => void} refused The relay has refused this user.
 * @property {() => number} epoch An epoch of the room that the next connection's pending work was
 *   meant for, or 0.
 * @property {(greeting: Greeting) => void} greeted The relay of a room has sent its first notice.
 * @property {(error: Error, isReplaced: boolean) => Promise<boolean>} deleted The room was deleted.
 *   Resolves with whether the node can go on.
 */

/**
 * What a channel needs of where it runs.
 *
 * @typedef {object} Platform
 * @property {(name: string) => any} [require] Loads an npm package.
 * @property {Record<string, CreateChannel>} [channels] Channels that only this platform has, as
 *   `CHANNELS` has the others.
 * @property {(room: string, meet: (port: MessagePort) => void) => () => void} [introduce] See
 *   tab-page.js.
 * @property {(callback: () => void) => () => void} [onReturn] Calls back when somebody returns to
 *   the page, or the network does.
 * @property {(callback: (isAway: boolean) => void) => () => void} [onAway] See page.js.
 * @property {(channel: BroadcastChannel) => void} [opened] Called with each new BroadcastChannel.
 */

/**
 * Wraps a channel so that it connects only when `open` is called. Until then it is disconnected and
 * drops frames.
 * @param {Channel} channel
 * @returns {Channel & { open: () => void }}
 */
export const deferred = (channel) => {
  /** @type {Parameters<Channel['connect']>} */
  let args
  let isOpen = false
  return {
    now: channel.now,
    files: channel.files,
    mayJudge: channel.mayJudge,
    sealer: channel.sealer,
    get connected() {
      return isOpen && channel.connected
    },
    get reason() {
      return isOpen ? channel.reason : 'waiting for storage, the page or an earlier instance'
    },
    connect(...given) {
      channel.check?.()
      args = given
    },
    open() {
      channel.connect(...args)
      isOpen = true
      const [, , changed] = args
      changed()
    },
    askForCopy: channel.askForCopy,
    changeSecret: () => isOpen && channel.changeSecret?.(),
    logOut: channel.logOut,
    checkUser: (isForgotten) => isOpen && channel.checkUser?.(isForgotten),
    performed: () => isOpen && channel.performed?.(),
    reconnect: () => isOpen && channel.reconnect?.(),
    disconnect: () => isOpen && channel.disconnect(),
    send: (to, frame) => isOpen && channel.send(to, frame),
    broadcast: (frame) => isOpen && channel.broadcast(frame),
  }
}

/**
 * An address for messages: without user, password and query, which may be secrets.
 * @param {string} url
 */
export const place = (url) =>
  String(url)
    .replace(/\/\/[^/?#]*@/, '//')
    .replace(/[?#].*/, '')

/**
 * @param {string} where
 * @param {unknown} why
 */
export const unreachable = (where, why) =>
  `${where} cannot be reached (${why}); Conflux keeps retrying`

/**
 * Converts what arrived to bytes. Anything else becomes an empty frame, which the core rejects and
 * counts. In test runners and other windows the bytes may be of another realm, whose classes are
 * others.
 * @param {any} data
 */
export const bytes = (data) => {
  if (data instanceof Uint8Array) return data
  if (ArrayBuffer.isView(data)) return new Uint8Array(data.buffer, data.byteOffset, data.byteLength)
  return new Uint8Array(Object.prototype.toString.call(data) === '[object ArrayBuffer]' ? data : 0)
}

/** @param {Uint8Array[]} parts */
export const joined = (parts) => {
  if (parts.length === 1) return parts[0]
  const whole = new Uint8Array(parts.reduce((length, part) => length + part.length, 0))
  let at = 0
  for (const part of parts) {
    whole.set(part, at)
    at += part.length
  }
  return whole
}

/** 128 random bits, by which the relay knows a guest again: who has them is taken for it. */
export const drawSecret = () =>
  Array.from(crypto.getRandomValues(new Uint32Array(4)), (part) => part.toString(36)).join('-')

/**
 * The relay's close codes for a guest or service that it does not let in, or not any more.
 * @type {Record<number, string>}
 */
export const REFUSALS = { 4401: 'UNAUTHORIZED', 4403: 'FORBIDDEN', 4419: 'EXPIRED' }
