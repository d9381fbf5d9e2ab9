import type { FirstView, Methods } from './index.js'
import type { PublicProfile, SigningKey, TokenSettings } from './server.js'
import type { Performed, Shared, SharedOptions } from './shared.js'

/** A user of your app. Other properties are ignored. */
export interface Identity {
  /** The user's id, which methods read as `this.performer.claims.sub`. */
  sub: string | number
  /** A display name, which presence and the history show. */
  name?: string | null | undefined
  /** Your own claims for methods. */
  claims?: Record<string, unknown> | undefined
}

/** The options of a backend's `read`. */
export interface ReadOptions {
  /** Adds this user's private `view` to the result. Send that result to nobody else. */
  as?: Identity | null | undefined
  /** How long it retries during an outage, in ms. Default 10,000, at most 60,000. */
  timeout?: number | undefined
}

/** The options of a backend's `perform`. */
export interface BackendPerformOptions {
  /**
   * The user whom the method and the history see. The call still has the server's rights, so never
   * let a request choose the method.
   */
  as?: Identity
  /**
   * A repeated call with the same key, room and user returns the first outcome, for seven days. With
   * a key, `perform` also retries during an outage.
   */
  idempotencyKey?: string | undefined
  /** In ms. Default 10,000, at most 60,000. */
  timeout?: number | undefined
}

/** A file of a room. Times are in ms since 1970. */
export interface StoredFile {
  /** The `id` of its references. */
  id: string
  /** In bytes. */
  size: number
  /** When its upload finished, or `null` if it has not. */
  uploadedAt: number | null
  /** The time since which every call of `removeUnusedFiles` has omitted it, or `null`. */
  unusedSince: number | null
}

/** The result of `listFiles`. */
export interface RoomFiles {
  /** Ordered by `id`. */
  files: StoredFile[]
  /** The total that counts towards the room's limit. */
  bytes: number
}

/** The options of `removeUnusedFiles`. */
export interface CleanupOptions {
  /** Returns the same result, but removes nothing, and does not count as a call. */
  dryRun?: boolean | undefined
  /** How long it retries during an outage, in ms. Default and maximum: 60,000. */
  timeout?: number | undefined
}

/** The result of `removeUnusedFiles`. */
export interface Cleanup {
  /** The files that this call has removed. */
  removed: StoredFile[]
  /** The other files that it has omitted, which stay for now. */
  unused: StoredFile[]
}

/** The options of `deleteRoom` and `revokeAccess`. */
export interface RetryOptions {
  /** How long it retries during an outage, in ms. Default 10,000, at most 60,000. */
  timeout?: number | undefined
}

type Args<F> = F extends (...args: infer A) => unknown ? A : never
type Result<F> = F extends (...args: never[]) => infer R
  ? Exclude<R, Error | null | void> | undefined
  : never

// The servers of all apps are assignable to each other, as they were before they had these calls.
// For that, `read` has an overload that fits any state, and `M` is only a default of `perform`.
/** What a backend can do with rooms. It has full access, so check the user's permissions first. */
export interface Rooms<State = any, M extends Methods = any> {
  /** A token that lets a user's page into one room for ten minutes. Pages renew it by themselves. */
  token(room: string, user: Identity & { role: 'read' | 'write' }): Promise<string>
  /** @hidden */
  read(room: never): Promise<any>
  /**
   * The state, with every action that was committed before the call. A new room is created and
   * seeded first, and one of an older version is migrated. If that fails, it has its old `version`.
   */
  read(room: string, options?: ReadOptions): Promise<FirstView<State>>
  /**
   * Calls a method, which may be `serverOnly`. Resolves with its action once that is committed, and
   * rejects with a `ConfluxError`.
   */
  perform<K extends keyof All & string, All = M>(
    room: string,
    method: K,
    ...rest: [] extends Args<All[K]>
      ? [args?: Args<All[K]>, options?: BackendPerformOptions]
      : [args: Args<All[K]>, options?: BackendPerformOptions]
  ): Promise<Result<All[K]>>
  /** A room's files, and their total size. Rejects with `ROOM_NOT_FOUND` if nobody has opened it. */
  listFiles(room: string, options?: Pick<ReadOptions, 'timeout'>): Promise<RoomFiles>
  /**
   * Takes the ids of all files that a room uses. Removes a file once every call has omitted it for 30
   * days, or for as long as the server keeps the `history` if that is longer. The time starts with the
   * first such call, and starts over if the file is named or added again.
   */
  removeUnusedFiles(
    room: string,
    used: Iterable<string>,
    options?: CleanupOptions,
  ): Promise<Cleanup>
}

/** The options of `connectServer`. `url` and `key` are required, and may come from `process.env`. */
export interface ConnectOptions<State = any> extends Pick<
  TokenSettings,
  'kid' | 'audience' | 'issuer'
> {
  /** The server's address with its `path`, such as `https://rooms.example.org/conflux`. */
  url: string | undefined
  /** The server's `key`. It is first needed by a call, so a build can run without it. */
  key: SigningKey | (() => SigningKey) | undefined
  /** Like the server's option, for the users of `token` and `as`. */
  profile?(
    user: Identity,
    room: string,
  ): PublicProfile | null | undefined | Promise<PublicProfile | null | undefined>
  /** For documents of `createShared`: `read` takes the type and the `initial` values from it. */
  shared?: Shared<State> | SharedOptions<State>
  /** The app's `deserialize`, if it has one. */
  deserialize?(json: any): State
}

/** A client for the documents of `createShared`: `connectServer<State, typeof methods>({ shared, … })`. */
export declare function connectServer<State = any, M extends Methods = any>(
  options: ConnectOptions<State> & { shared: object },
): Rooms<State, Performed<M>>
/**
 * A client for a `createServer` with `allowBackend` in another process:
 * `connectServer<State, typeof methods>({ url, key })`. Each call is one HTTP request, so there is
 * nothing to close. It needs Node.js, but no WebAssembly.
 */
export declare function connectServer<State = any, M extends Methods = any>(
  options: ConnectOptions<State>,
): Rooms<State, M>

/**
 * Deletes a room permanently, with its history and files. Its pages stop with `ROOM_DELETED`, and
 * nobody can use its name until `PUT /api/rooms/NAME` allows it again. It also succeeds if the room is
 * already deleted or has never existed. `server` is the result of `createServer` or `connectServer`.
 */
export declare function deleteRoom(
  server: Rooms,
  room: string,
  options?: RetryOptions,
): Promise<void>

/**
 * Disconnects a user from one room, and invalidates the tokens that they have for it. Their pages
 * ask for a new token at once, so first make `authorize` refuse the user, or return their new role.
 * A page keeps what it has received, and a change that it has already sent may still commit.
 * `server` is the result of `createServer` or `connectServer`, and `sub` is the user's id.
 */
export declare function revokeAccess(
  server: Rooms,
  room: string,
  sub: string | number,
  options?: RetryOptions,
): Promise<void>

export {}
