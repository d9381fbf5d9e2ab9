import type { ConfluxError, Inferred, InferredOptions, Methods, Node } from './index.js'

/**
 * The contents of the relay's secret file (HS256), or a private key as PEM, JWK or `KeyObject`:
 * Ed25519 (EdDSA), RSA (RS256) or P-256 (ES256). Whitespace around a secret is ignored, as in the
 * relay.
 */
export type SigningKey =
  | string
  | Uint8Array
  | { kty?: string }
  | { keys: object[] }
  | { readonly type: 'secret' | 'private' | 'public' }

/** The options of `signToken`, apart from the rooms. */
export interface TokenSettings {
  /** The key, which also determines the algorithm. */
  key: SigningKey
  /** The user's id. A number is converted to a string. */
  sub: string | number
  /** `read` receives the state, `write` can also perform, and `judge` can also run methods. */
  role: 'read' | 'write' | 'judge'
  /** A display name, which all guests see. */
  name?: string
  /** The token's lifetime in seconds. Default 600. */
  expiresIn?: number
  /** The key's id in the relay's JWKS. Defaults to the `kid` of a JWK. */
  kid?: string
  /** The `aud` claim, for a relay with `--auth-audience`. */
  audience?: string | string[]
  /** The `iss` claim, for a relay with `--auth-issuer`. */
  issuer?: string
  /** Your own claims, which methods read from `this.performer.claims`. */
  claims?: Record<string, unknown>
}

/**
 * A token is valid for one `room`, or for every room whose name starts with `roomPrefix`. Neither
 * has wildcards.
 */
export type TokenOptions = TokenSettings &
  ({ room: string; roomPrefix?: undefined } | { roomPrefix: string; room?: undefined })

/**
 * Signs a room token (a JWT), with `iat` set to the current time. Throws `INVALID_OPTIONS` for a
 * bad option or key.
 */
export declare function signToken(options: TokenOptions): string

/** What every hook of `serveRooms` receives. */
export interface HookContext {
  /** The room's name. */
  room: string
  /** Aborted after `hookTimeout`. */
  signal: AbortSignal
}

/** The options of `serveRooms`, apart from those that it passes to each room's node. */
export interface ServiceOptions<State, M extends Methods> extends Pick<
  TokenSettings,
  'kid' | 'audience' | 'issuer'
> {
  /** The relay's URL, as in `channel.url`. */
  url: string
  /**
   * Signs the service's `judge` tokens. A function is called for each token, so the key can change
   * without a restart.
   */
  key: SigningKey | (() => SigningKey)
  /** A room's name, or a prefix followed by `*`. Services with different rules must not overlap. */
  rooms: string
  /** The WebSocket class, such as that of the package `ws`. Required before Node.js 22. */
  WebSocket?: new (url: string) => unknown
  /**
   * Returns a new room's first state, or nothing for the reducer's. It may run more than once, but
   * only one result is committed.
   */
  seed?(context: HookContext): State | null | void | Promise<State | null | void>
  /**
   * Stores the committed state elsewhere, at least once. A later state of the room has a higher
   * `index`. `version` is the app version of `state`.
   */
  mirror?(context: HookContext & { state: State; index: number; version: number }): unknown
  /**
   * Called when the service has joined a room and has its state, for example to start `runEffects`.
   */
  onOpen?(context: HookContext & { node: Node<State, M> }): unknown
  /**
   * Called at least once for each deleted room, also if no service was running at the time. `index`
   * is above all that `mirror` has got for the room.
   */
  onDelete?(context: HookContext & { index: number }): unknown
  /**
   * Receives the errors of hooks, rooms and the connection, which the service then retries, and the
   * bugs of methods and the reducer. Default: `console.error`.
   */
  onError?(error: ConfluxError, room?: string): void
  /** How long the service stays in a room without users, in ms. Default 10,000. */
  idleTimeout?: number
  /** `mirror` runs when the state has not changed for this long, in ms. Default 2,000. */
  debounce?: number
  /** The longest delay of `mirror` while the state keeps changing, in ms. Default 10,000. */
  maxDebounce?: number
  /** After this long a hook counts as failed, in ms. Default 30,000. */
  hookTimeout?: number
  /**
   * After this long a method or the reducer is interrupted, and its perform is rejected, in ms. 0
   * turns that off. Default 10,000.
   */
  methodTimeout?: number
}

/** A running service. */
export interface Service {
  /**
   * Resolves when the relay has accepted the service, and rejects if it refuses. An unreachable
   * relay is retried.
   */
  readonly ready: Promise<void>
  /** The names of the rooms that are open in this service. */
  readonly rooms: string[]
  /** Mirrors and leaves all rooms, so that other services take them over. */
  close(): Promise<void>
}

/**
 * Judges rooms on demand. The relay needs `--auth-key` and `--judges role`. Throws
 * `INVALID_OPTIONS` for a bad option.
 */
export declare function serveRooms<
  State,
  M extends Methods = {},
  Declared = State,
  This = Declared,
>(
  options: Pick<
    InferredOptions<State, M, Declared, This>,
    | 'methods'
    | 'reduce'
    | 'version'
    | 'migrate'
    | 'migrateAction'
    | 'serialize'
    | 'deserialize'
    | 'maxActionBytes'
  > &
    ServiceOptions<Inferred<State, Declared>, M>,
): Service
