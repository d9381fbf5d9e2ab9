// @ts-ignore: `signToken` and `serveRooms` work without the types of Node.js.
import type { IncomingMessage, Server as HttpServer, ServerResponse } from 'node:http'
import type { Rooms } from './backend.js'
import type {
  ConfluxError,
  Inferred,
  InferredMethods,
  InferredOptions,
  Json,
  Methods,
  Node,
  Options,
  Sealer,
  Serving,
  ViewContext,
  Viewer,
} from './index.js'
import type { DocumentSource, InlineMethods, Performed, Shared, SharedOptions } from './shared.js'

export { deleteRoom, revokeAccess } from './backend.js'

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

/** What all users of a room may know about a user: at most 1,024 bytes of JSON. */
export interface PublicProfile {
  /** Tells users apart, and is stored with their actions. A number is converted to a string. */
  id: string | number
  /** The URL of a picture, which avatars show. */
  picture?: string | undefined
  [key: string]: unknown
}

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
  /** A profile, which all guests see. */
  profile?: PublicProfile | undefined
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

/** What every hook of `createServer` and `serveRooms` receives. */
export interface HookContext {
  /** The room's name. */
  room: string
  /** Aborted after `hookTimeout`. */
  signal: AbortSignal
}

/**
 * `seed` can use the functions of a `Sealer`, and a test that calls it need not pass them: `Keys` is
 * never inferred, so it has its default there.
 */
export type SeedContext<Keys = Sealer> = HookContext & [Keys][Keys extends unknown ? 0 : never]

/** Which perform a verdict or an error belongs to. Its arguments are left out: they may be private. */
export interface PerformDetails {
  /** The room's name. */
  room: string
  /** The user's id (`sub`). The server's own is `conflux-service`. */
  user: string
  /** The method's name, as the caller has sent it. */
  method: string
  /** What the method reads as `this.performId`. */
  performId: string
}

/** What `onPerform` receives. */
export interface Verdict extends PerformDetails {
  /** Why the perform was rejected, or `undefined` if it was accepted. */
  error: (Error & { code: string }) | undefined
  /**
   * What a change to a document or to a store's `sync` paths edits, or tried to edit, such as
   * `[['cards', 'a7', 'text']]`. A move between lists has both of the item's paths. An item is `*`
   * if it has no id, or was moved to another list and then deleted. An edit that adds, removes or
   * reorders over 100 items has only their list, and a malformed change may have no paths.
   *
   * A document's method has `paths` if it returns a change. A reducer's action has none.
   */
  paths?: string[][]
}

/**
 * The options of `serveRooms`, apart from those that it passes to each room's node. `createServer`
 * takes the same hooks and timeouts.
 */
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
  /**
   * The keys for private values: secrets of at least 32 characters that differ from `key`. The first
   * one seals, and all unseal. Back them up apart from the rooms. With `NODE_ENV=development`,
   * `createServer` creates one in its `data` folder.
   */
  sealKeys?: readonly string[] | undefined
  /** A room's name, or a prefix followed by `*`. Services with different rules must not overlap. */
  rooms: string
  /** A class to use instead of the global `WebSocket`, or of the bundled `ws` in Node.js. */
  WebSocket?: new (url: string) => unknown
  /**
   * Returns the first state of a room that has no log yet, or nothing for the reducer's initial
   * state. It may run more than once, but only one result is committed. Until then, no method and no
   * `mirror` runs, and a page's `ready` waits.
   */
  seed?<Keys extends Sealer = any>(
    context: SeedContext<Keys>,
  ): State | null | void | Promise<State | null | void>
  /**
   * Saves the committed state elsewhere. The newest state is mirrored at least once, even after a
   * crash. A later state of the room has a higher `index`, even if the room was replaced, reset or
   * deleted in between. `version` is the app version of `state`.
   */
  mirror?(context: HookContext & { state: State; index: number; version: number }): unknown
  /**
   * Called each time the server has opened a room and has its state, for example to start
   * `runEffects`. If it fails, `onError` gets the error and the room stays open.
   */
  onOpen?(context: HookContext & { node: Node<State, M> }): unknown
  /**
   * Called at least once for each deleted room, even if no server was running at the time, and before
   * `seed` runs for a new room of that name. `index` is higher than any that `mirror` has received
   * for the room.
   */
  onDelete?(context: HookContext & { index: number }): unknown
  /**
   * Called for each perform that the server has accepted or rejected, for your logs and metrics. Its
   * action is not stored yet: after a crash, the perform is judged again with the same id.
   */
  onPerform?(verdict: Verdict): unknown
  /**
   * Receives the errors of hooks, effects, rooms and the connection to the relay. Default:
   * `console.error`.
   *
   * It also receives bugs in methods and the reducer, with the original error as `cause`, and at most
   * 20 of them in 10 s. These count as bugs: a `TypeError`, `ReferenceError`, `RangeError`,
   * `SyntaxError` or `URIError`, a failed assertion or system call, a thrown value that is not an
   * Error, an error from the reducer that has no `code`, and a result that is a Promise or not JSON.
   * Such an error has the details of its perform. Other errors only reject their perform.
   */
  onError?(error: ConfluxError & Partial<PerformDetails>, room?: string): void
  /** How long the service stays in a room without users, in ms. Default 10,000. */
  idleTimeout?: number
  /** `mirror` runs when the state has not changed for this long, in ms. Default 2,000. */
  debounce?: number
  /** The longest delay of `mirror` while the state keeps changing, in ms. Default 10,000. */
  maxDebounce?: number
  /** After this long a hook counts as failed, in ms. Default 30,000. */
  hookTimeout?: number
  /**
   * How long an attempt of an effect keeps a room open after its last user has left, in ms. It then
   * counts as failed. Default 15 minutes.
   */
  effectTimeout?: number
  /**
   * After this long a method or the reducer is interrupted, and its perform is rejected, in ms. 0
   * turns that off. After it has interrupted the reducer, the server reloads the room. Default 10,000.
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
  /**
   * Saves the state of each room that an earlier release of Conflux has left without one. Run it once
   * before your reducer next changes. It does not postpone a room's expiry.
   */
  saveRooms(): Promise<SavedRooms>
  /** Mirrors, saves and leaves all rooms, so that other services take them over. */
  close(): Promise<void>
}

/** What `saveRooms` has done. Rooms that needed nothing are in neither list. */
export interface SavedRooms {
  saved: string[]
  /** Rooms that it has left unchanged, such as those with another version or stored hash. */
  skipped: { room: string; reason: string }[]
}

/** The options that each room's node gets, besides `methods`. */
type Rules =
  | 'reduce'
  | 'version'
  | 'migrate'
  | 'migrateAction'
  | 'migratePerform'
  | 'serialize'
  | 'deserialize'
  | 'maxActionBytes'
  | 'maxStateBytes'
  | 'productionGuards'

type InferredRules<State, M extends Methods, Declared, This> = {
  methods: InferredMethods<M, Serving<Inferred<any, This>>, Serving<any>>
} & Pick<InferredOptions<State, M, Declared, This>, Rules>

/** Serves the documents of `createShared` on a relay that you run yourself. */
export declare function serveRooms<State = any, M extends Methods = any, Own extends Methods = {}>(
  options: DocumentOptions<State, M, Own> & Omit<ServiceOptions<State, any>, 'onOpen'>,
): Service
/** The same for settings that have the type `ServiceOptions`. Their `onOpen` gets the stored form. */
export declare function serveRooms<State = any, M extends Methods = any, Own extends Methods = {}>(
  options: Omit<DocumentOptions<State, M, Own>, 'onOpen'> & ServiceOptions<State, any>,
): Service
/**
 * Runs the methods of rooms on a relay that you run yourself. An app whose backend is Node.js can use
 * `createServer` instead. The relay needs `--auth-key`. Throws `INVALID_OPTIONS`
 * for a bad option.
 */
export declare function serveRooms<
  State,
  M extends Methods = {},
  Declared = State,
  This = Declared,
>(
  options: InferredRules<State, M, Declared, This> & ServiceOptions<Inferred<State, Declared>, M>,
): Service

/** What `authorize` returns. Other properties are ignored. */
export interface User {
  /**
   * The user's id, which methods read as `this.performer.claims.sub`. Without one, the user counts as
   * not logged in.
   */
  sub: string | number | null | undefined
  /** `read` receives the state, and `write` can also perform. Without a role, access is denied. */
  role: 'read' | 'write' | false | null | undefined
  /** A display name, which all users of the room see. */
  name?: string | null | undefined
  /** Your own claims for methods. `history: true` lets the user read the room's history. */
  claims?: Record<string, unknown> | undefined
}

type MaybeUser = User | false | null | undefined

/**
 * Decides who may enter a room. It runs when a page connects, and about every ten minutes after
 * that. Under `vite dev` and `conflux dev`, `devUser` is the name of a window that was opened with
 * `?conflux-user=NAME`, and otherwise `guest`. Anywhere else it is `undefined`.
 */
export type Authorize<Request = IncomingMessage> = {
  // With method syntax, `request` can be annotated with the type of your framework.
  authorize(
    request: Request,
    room: string,
    devUser: string | undefined,
  ): MaybeUser | Promise<MaybeUser>
}['authorize']

/** A middleware of Express or Connect. */
export type Middleware = {
  handle(request: IncomingMessage, response: ServerResponse, next: (error?: any) => void): unknown
}['handle']

/** Milliseconds, or a text with one of the units `ms`, `s`, `m`, `h` and `d`, such as `'30s'`. */
export type Duration = number | string

/** The options that `createServer` adds to those of `serveRooms`. */
export interface ServerSettings {
  /** Decides who may enter a room. Leave it out if only your backend issues tokens. */
  authorize: Authorize
  /**
   * Accepts the requests of `connectServer` from another process, including `deleteRoom` and
   * `revokeAccess`. Needs `key`. Default `false`.
   */
  allowBackend?: boolean
  /**
   * Returns the public profile of a user whom `authorize` has let in. Presence and broadcasts show it,
   * and the history shows its `id`. Default: users see only each other's `name`.
   */
  profile?(
    user: User & { sub: string | number },
    room: string,
  ): PublicProfile | null | undefined | Promise<PublicProfile | null | undefined>
  /** Other origins whose pages may connect with their user's cookies. Default: none. */
  allowOrigins?: string[]
  /** The URL path under which the server has its routes. Default `/conflux`. */
  path?: string
  /**
   * The folder for the rooms and the key. Default: `conflux-data` if `NODE_ENV` is `production`, and
   * otherwise a folder in `~/.local/state/conflux`. Like `database`, `bus` and `url`, it must not be
   * `undefined` or empty.
   */
  data?: string | undefined
  /**
   * For deployments that start the new server before they stop the old one, such as `pm2 reload`. If
   * another server still has `data`, `createServer` resolves at once, and pages wait. After this many
   * ms, `onError` gets `RELAY` and the server closes. By default, it rejects after six seconds.
   */
  waitForData?: number | undefined
  /** Stores users' files, up to this size for all rooms: bytes, or a text such as `'5GB'`. */
  files?: number | string | undefined
  /** Keeps each room's history for so many days, such as `'30d'`. */
  history?: string | undefined
  /** More flags for the relay, such as `['--max-file', '50MB']`. */
  relayArgs?: string[]
  /** A PostgreSQL connection string. The rooms are then stored there instead of in `data`. */
  database?: string | undefined
  /** The URL of a Redis server, which connects servers that share a `database`. Needs `key`. */
  bus?: string | undefined
  /** Uses the relay at this URL instead of starting one. Needs its `key`. */
  url?: string | undefined
  /**
   * A secret of at least 32 bytes that signs the tokens. With `url`, any key that `serveRooms`
   * takes. Default: a random secret, which is kept in `data`.
   */
  key?: SigningKey | (() => SigningKey) | undefined
}

type Hooks<State, M extends Methods> = Omit<ServiceOptions<State, M>, 'url' | 'key' | 'rooms'> & {
  /**
   * Returns what only this user may see of the committed state, as a JSON value. Pages get it from
   * `useView`. It is never stored or sent to anyone else.
   */
  view?(state: State, user: Viewer, context: ViewContext): unknown
}
type Timeouts = 'debounce' | 'maxDebounce' | `${'idle' | 'hook' | 'effect' | 'method'}Timeout`
/** `createServer` also takes its timeouts with a unit. */
type ServerHooks<State, M extends Methods> = Omit<Hooks<State, M>, Timeouts> &
  Partial<Record<Timeouts, Duration>>
type RoomKind<State = any, M extends Methods = any> = ServerHooks<State, M> &
  Pick<Options<State, M>, Rules> & { methods: M & ThisType<Serving<State>> }
type DocumentKind<State = any, M extends Methods = any, Own extends Methods = any> = Omit<
  ServerHooks<State, any>,
  'onOpen'
> &
  Pick<DocumentOptions<State, M, Own>, 'shared' | 'methods' | 'validate' | 'onOpen'>
type AnySettings<Request> = Omit<ServerSettings, 'authorize' | 'waitForData'> & {
  waitForData?: Duration | undefined
  authorize?: Authorize<Request>
} & ({ authorize: unknown } | { allowBackend: true })

/** The methods, the reducer and the hooks of one kind of room. */
export type RoomOptions<State = any, M extends Methods = any> = Hooks<State, M> &
  Pick<Options<State, M>, Rules> & { methods: M & ThisType<Serving<State>> }

/** One kind of room, whose pages use `createShared`. */
export interface DocumentOptions<State = any, M extends Methods = any, Own extends Methods = any>
  extends Omit<Hooks<State, any>, 'onOpen'>, Pick<SharedOptions<State>, 'validate'> {
  /** The result of `createShared`, or its options. `merge` and `version` must be those of the pages. */
  shared: Shared<State, M> | SharedOptions<State, M>
  /**
   * More methods, which pages never download. They replace those of `shared` with the same name.
   * Only your backend and effects can call one that `shared` does not declare.
   */
  methods?: Own & InlineMethods<State>
  /**
   * Called each time the server has opened a room and has its state, for example to start
   * `runEffects(document, …)`. `node` has the stored form of the state, as the HTTP API does.
   * The server leaves idle rooms, so use an effect in place of `setTimeout`.
   */
  onOpen?<Extra extends { document: DocumentSource<State, M & Own> } = any>(
    // `Extra` is never inferred, so a test that calls `onOpen` need not pass a `document`.
    context: HookContext & { node: Node<Stored<State>, any> } & [Extra][Extra extends unknown
        ? 0
        : never],
  ): unknown
}

/** `doc` has the JSON of the keys that somebody has written. */
type Stored<State> = unknown extends State
  ? any
  : { doc: { [Key in keyof State]?: Json }; '@@conflux': unknown }

/**
 * The options of `createServer`, for a module of their own:
 * `export default { … } satisfies ServerOptions<State, typeof methods>`.
 */
export type ServerOptions<State = any, M extends Methods = any> = ServerSettings &
  (
    | (RoomOptions<State, M> & { rooms?: string })
    | (Hooks<State, M> & { rooms: Record<string, RoomOptions> })
  )

/**
 * The same for `createShared`: `export default { shared, authorize } satisfies SharedServerOptions`.
 */
export type SharedServerOptions<State = any, Own extends Methods = Methods> = ServerSettings &
  DocumentOptions<State, any, Own> & { rooms?: string }

/**
 * Like `ServerOptions`, and also allows timeouts with a unit, the `Request` of Fastify, and
 * `allowBackend` in place of `authorize`.
 */
export type ServerConfig<
  State = any,
  M extends Methods = any,
  Request = IncomingMessage,
> = AnySettings<Request> &
  (
    | ((RoomKind<State, M> | DocumentKind<State, any, M>) & { rooms?: string })
    | (ServerHooks<State, M> & { rooms: Record<string, RoomKind | DocumentKind> })
  )

/** A running server. */
export interface Server<State = any, M extends Methods = any> extends Rooms<State, M> {
  /**
   * An Express middleware for the route that calls `authorize`. Add it after your login's middleware.
   * The other routes check a token, so `attach` still serves them before Express does.
   */
  express(): Middleware
  /** The same as a Fastify plugin, which also calls `attach`. `authorize` gets Fastify's request. */
  fastify(): (app: any) => Promise<void>
  /**
   * Serves Conflux's routes, under `path`, on your HTTP or HTTPS server. Your own handlers still get
   * all other requests and WebSockets.
   */
  attach(httpServer: { listen(...args: any[]): unknown; address(): unknown }): void
  /** Serves only these routes, on an HTTP server of its own. `host` is 127.0.0.1 by default. */
  listen(port: number, host?: string): Promise<HttpServer>
  /**
   * Calls the relay's HTTP API with the `judge` role for all rooms, or reads `/readyz` or
   * `/metrics`. Encode a room's name with `encodeURIComponent`.
   */
  fetch(path: string, init?: RequestInit): Promise<Response>
  /**
   * Saves the state of each room that an earlier release of Conflux has left without one. Run it once
   * before your reducer next changes. It does not postpone a room's expiry.
   */
  saveRooms(): Promise<SavedRooms>
  /** Disconnects the pages, mirrors, saves and leaves all rooms, and stops the relay. */
  close(): Promise<void>
}

/**
 * Starts a relay, and runs the methods of its rooms. `rooms` is `*` by default. Resolves when the
 * server is ready. Rejects with `INVALID_OPTIONS`, with `MISSING_PEER` if the package
 * `conflux-relay` is not installed, or with `RELAY` if the relay cannot start. To run a different
 * relay binary than that package's, put its path in the environment variable `CONFLUX_RELAY`.
 */
export declare function createServer<
  State,
  M extends Methods = {},
  Declared = State,
  This = Declared,
  Request = IncomingMessage,
>(
  options: InferredRules<State, M, Declared, This> &
    ServerHooks<Inferred<State, Declared>, M> &
    AnySettings<Request> & { rooms?: string },
): Promise<Server<Inferred<State, Declared>, M>>
/** The same for the documents of `createShared`. */
export declare function createServer<
  State = any,
  Request = IncomingMessage,
  M extends Methods = any,
  Own extends Methods = {},
>(
  options: AnySettings<Request> & DocumentKind<State, M, Own> & { rooms?: string },
): Promise<Server<State, Performed<M & Own>>>
/**
 * The same for several kinds of rooms. Each key of `rooms` is a name, or a prefix followed by `*`.
 * Hooks beside `rooms` are the defaults for all of them.
 */
export declare function createServer<Request = IncomingMessage>(
  options: AnySettings<Request> &
    ServerHooks<any, any> & { rooms: Record<string, RoomKind | DocumentKind> },
): Promise<Server>
/** The signature that `Parameters<typeof createServer>` refers to. */
export declare function createServer(
  options: ServerSettings &
    Hooks<any, any> & { rooms: Record<string, RoomOptions | DocumentOptions> },
): Promise<Server>

export {}
