import type { conflux } from './index.js'

/** Selects one user's offline queues on one relay. */
export interface Owner {
  /**
   * The address of the rooms' socket. The default, `/conflux/ws`, is that of `channel: { room }`. For
   * a server at another path, add `/ws` to `channel.url`. For your own relay, pass `channel.url`.
   */
  url?: string
  /**
   * The user name passed as `offline`. With `offline: true` it is the token's `sub`, and by default
   * that of the last login.
   */
  user?: string
  /**
   * Selects the queues of `offline: true` instead: that user's, and those from before the first
   * login.
   */
  offline?: boolean
}

/** A room with stored performs. */
export interface Unsent {
  room: string
  /** The number of performs that are not confirmed yet. */
  pending: number
}

/** The settings of `sendUnsent`. */
export interface SendSettings extends Owner {
  /**
   * Creates a room's node as the app usually does, with the owner's `offline` value and a
   * `rejected` listener.
   */
  open(room: string): { close(): unknown }
  /** The time limit per room, in ms. Default 30,000. */
  timeout?: number
}

/**
 * Closes a node once its pending performs have settled, as `useNode` does. After `timeout` ms
 * (default 30,000), it emits `rejected` for those that are not stored. Those that are stored with
 * `offline` are sent when the connection returns. A new node of the same room or cluster waits for
 * this one.
 *
 * In the background, the node loses its presence, its subscribers, and its `provisional`, `commit`,
 * `presence` and `broadcast` listeners.
 */
export declare function closeInBackground(
  node: { close(): unknown },
  options?: { timeout?: number },
): Promise<void>

/** The number of pending performs of this page's background nodes. */
export declare function pendingInBackground(): number

/**
 * Lists the rooms in which a user has stored performs in this browser, including open rooms. Needs
 * no connection.
 */
export declare function listUnsent(create: typeof conflux, owner: Owner): Promise<Unsent[]>

/**
 * Sends a user's stored performs, one room at a time, and resolves with what remains. Skips rooms
 * that are open in this page.
 */
export declare function sendUnsent(
  create: typeof conflux,
  settings: SendSettings,
): Promise<Unsent[]>

/**
 * Call this when the user logs out, before their session ends. It empties the cached copies of all
 * rooms, and deletes their downloaded files. Stored performs are kept for that user's next login.
 *
 * It also closes all background nodes and stops `sendUnsent`, also in other tabs that have loaded
 * this entry. Nodes that are still mounted will close without waiting. Resolves when the copies are
 * empty and this page's background nodes have closed.
 */
export declare function logout(): Promise<void>
