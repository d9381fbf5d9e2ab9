import type { conflux } from './index.js'

/** Selects one user's unsent work on one relay. */
export interface Owner {
  /**
   * The address of the rooms' socket. The default, `/conflux/ws`, is that of `channel: { room }`. For
   * a server at another path, add `/ws` to `channel.url`. For your own relay, pass `channel.url`.
   */
  url?: string
  /** The token's `sub`, or the id that is passed as `offline`. Default: the browser's last user. */
  user?: string
}

/** A room with stored performs. */
export interface Unsent {
  room: string
  /** The number of performs that are not confirmed yet. */
  pending: number
}

/** The settings of `sendUnsent`. */
export interface SendSettings extends Owner {
  /** Creates a room's node as the app usually does, with a `rejected` listener. */
  open(room: string): { close(): unknown }
  /** The time limit per room, in ms. Default 30,000. */
  timeout?: number
}

/**
 * Closes a node once its pending performs have settled, as `useNode` does. After `timeout` ms
 * (default 30,000), it emits `rejected` for those that are not stored. In a room they are stored, and
 * are sent when the connection returns. A new node of the same room or cluster waits for this one.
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
export declare function listUnsent(create: typeof conflux, owner?: Owner): Promise<Unsent[]>

/**
 * Sends a user's stored performs, one room at a time, and resolves with what remains. Skips rooms
 * that are open in this page.
 */
export declare function sendUnsent(
  create: typeof conflux,
  settings: SendSettings,
): Promise<Unsent[]>

/**
 * Gives a guest's stored work in all rooms to the user who is logged in now: unsent changes, files,
 * and what was handed back. `source` is any open document or node of a room, and reconnects. `from`
 * is the guest's `sub`, or a function that says whether an id is a guest's. Work that was stored
 * without tokens has the id `''`.
 *
 * Waits for a connection, and resolves when the work is the user's. Each room's work is then sent
 * like the user's own.
 */
export declare function adoptUnsent(
  source: { close(): unknown },
  from: string | ((user: string) => boolean),
): Promise<void>

/**
 * Call this when the user logs out. In every window, it empties and disconnects the open rooms. It
 * also empties the cached copies of all rooms, deletes their downloaded files, closes the background
 * nodes, and stops `sendUnsent`. Unsent work is kept for that user's next login.
 *
 * Resolves when the copies are empty and this page's background nodes have closed.
 */
export declare function logout(): Promise<void>
