/** A JSON-serializable value. */
export type Json = string | number | boolean | null | Json[] | { [key: string]: Json | undefined }

/**
 * The type of the action that a method returns: its return type without `null`, `undefined` and
 * errors.
 */
type Returned<R> = Exclude<R, Error | null | undefined | void>

// Declared with method syntax, so that methods with any parameters are accepted. `perform` checks
// the arguments.
type Method = { method(...args: unknown[]): unknown }['method']

/**
 * Action creators that run on the leader, with `this` bound to the leader's node.
 *
 * If the reducer is written inline, TypeScript types the state of `this` as `any`, because it
 * infers the reducer later. A method can declare the type:
 * `append(this: Node<string[]>, word: string)`.
 */
export type Methods = { [name: string]: Method }

/**
 * For methods in their own module: `export const methods = { … } satisfies MethodsFor<State>`. It
 * types `this`, and keeps each action's `type` literal, so that a reducer can narrow
 * `Action<typeof methods>`.
 */
export type MethodsFor<State> = MethodsOn<Judging<State>>

/**
 * `MethodsFor` for methods that a server runs: `this.performer.claims.sub` and `this.room` are
 * strings.
 */
export type ServerMethodsFor<State> = MethodsOn<Serving<State>>

/**
 * What a method returns. `Uppercase` keeps the `type` literal.
 * @internal
 */
export type MethodResult = { type: Uppercase<string> } | {} | null | void

/**
 * Passes the type of `this` to `withArgs` and `serverOnly`, whose arguments `ThisType` does not
 * reach. No method has this property.
 * @internal
 */
export interface RunsOn<This> {
  readonly '~this'?: This
}

type MethodsOn<This> = ThisType<This> & {
  [name: string]: { method(...args: unknown[]): MethodResult }['method'] & RunsOn<This>
}

/**
 * The type of all thrown errors, rejections and `error` events. `code` is stable; `message` may
 * change. docs/errors.md lists every code and its fix.
 */
export interface ConfluxError extends Error {
  /** A Conflux error code, or the `code` of an error thrown by a method or the reducer. */
  code: string
  /**
   * Whether a rejected perform was applied. `no`: it never will be, so you can retry. `unknown`: it
   * may have been, or may still be, once.
   */
  applied: 'no' | 'unknown'
  /**
   * The underlying error. For `UNAUTHORIZED` it is the failure of `channel.token`, and missing if the
   * relay refused the token.
   */
  cause?: unknown
}

/**
 * Work that was rejected. The browser keeps it for its author, also through a reload, until the app
 * dismisses it. It keeps the newest 200 entries of all rooms, up to a million characters of JSON.
 */
export interface HandedBack extends Pick<ConfluxError, 'code' | 'message' | 'applied'> {
  /** Unique, and the same in every tab. */
  id: string
  /** When it was handed back, in ms since 1970. */
  time: number
  /** The edits that are certainly not saved, as `onRejected` gets them, but as JSON. */
  dropped?: { path: string[]; value?: unknown }[]
  /** The edits whose outcome is unknown. */
  unconfirmed?: { path: string[]; value?: unknown }[]
  /** The name of a rejected method. It is `dispatch` for a store's action. */
  method?: string
  args?: unknown
  /** Deletes the entry, in all tabs. */
  dismiss(): void
}

/** Connects nodes in one JavaScript process. */
export interface MemoryChannel {
  name: 'memory'
  /** The channel's name: nodes reach each other if they use the same name. Default `default`. */
  channel?: string
  /**
   * Without `clusterSize`: joins an in-memory room, for tests in Node.js. The room is deleted when
   * its last node closes.
   */
  room?: string
  /**
   * The node's role in that room. Default `write`. Writers can judge until a node with the `judge`
   * role joins.
   */
  role?: 'read' | 'write' | 'judge'
  /** The other claims that the node's token would have, such as `name`. */
  claims?: Record<string, unknown>
}

/** Connects the tabs of one browser and origin. Workers can use it only in a fixed cluster. */
export interface BroadcastChannelOptions {
  name: 'broadcast'
  /**
   * The channel's name: nodes reach each other if they use the same name. Default: the name of the
   * `cluster`; required if `cluster` is not set.
   */
  channel?: string
}

/**
 * Connects browsers and machines through a `conflux-relay` that you run yourself. An app with
 * `createServer` uses {@link ServerChannel} instead.
 */
export interface WebsocketChannel {
  name: 'websocket'
  /** The relay's address, such as `ws://localhost:8080/ws`. In a page it can be relative: `/ws`. */
  url: string
  /** The room, 1 to 255 bytes: nodes in the same room reach each other. */
  room: string
  /**
   * Rooms only: a JWT that identifies the user. Required if the relay has an `--auth-key`, and refused if not. A
   * function is called before the node connects, and retried with backoff until the relay accepts a
   * token.
   */
  token?: string | (() => string | Promise<string>)
  /** A class to use instead of the global `WebSocket`, or of the bundled `ws` in Node.js. */
  WebSocket?: new (url: string) => object
}

/** Joins a room of your app's `createServer`, and gets its tokens there: `{ room: 'board' }`. */
export interface ServerChannel {
  name?: undefined
  /** The room, 1 to 255 bytes. */
  room: string
  /**
   * The server's `path`, or a URL such as `https://api.example.org/conflux`. Default `/conflux`.
   * Outside a page, it must be a full URL.
   */
  url?: string | undefined
  /**
   * Your own route that issues tokens, such as `/api/token`, in place of the server's `authorize`. It
   * gets a POST with `?room=NAME`, and responds with the token as text, or with 401 or 403.
   */
  tokenUrl?: string
  /**
   * Headers for the server's `authorize`, such as `Authorization`. A function is called for each
   * token. Cookies are always sent.
   */
  headers?:
    Record<string, string> | (() => Record<string, string> | Promise<Record<string, string>>)
  /** A class to use instead of the global `WebSocket`, or of the bundled `ws` in Node.js. */
  WebSocket?: new (url: string) => object
}

/** A room's state as a backend has read it. Pass it to `withFirstView` in the page. */
export interface FirstView<State> {
  /** The committed state. */
  state: State
  /** Its position in the room's log. */
  index: number
  /** The app version that has produced it. */
  version: number
  /** With `read(room, { as: user })`: that user's private view, for `useView`. */
  view?: unknown
}

/** Encrypts private values, which only the app's server can decrypt. */
export interface Sealer {
  /**
   * Encrypts a JSON value for this room and this `place`, such as `vote/ROUND/USER`. Put the result
   * into the state. It works on a server and in a memory room, and throws `UNSUPPORTED` elsewhere. A
   * method that calls it has no optimistic result.
   */
  seal(value: unknown, place: string): string
  /**
   * Decrypts a result of `seal`. Throws `INVALID_ARGUMENT` if it was sealed for another room or place,
   * and `MISSING_KEY` if the server lacks its key.
   */
  unseal<Value = unknown>(sealed: string, place: string): Value
}

/** The user of a private view, as `authorize` has returned them. */
export interface Viewer {
  /** The user's id, as in `this.performer.claims.sub`. */
  sub: string
  /** The display name. */
  name: string | undefined
  /** Your own claims. */
  claims: { [claim: string]: Json }
}

/** The third argument of `view`. */
export interface ViewContext extends Pick<Sealer, 'unseal'> {
  /** The room's name. */
  room: string
  /** Aborted after `hookTimeout`. */
  signal: AbortSignal
}

/** What `useConflux` and `useProvisional` read: a node, a document, or the result of `withFirstView`. */
export type StateSource<State, M extends Methods = any> =
  Node<State, M> | { getState(): State; getProvisionalState(): State }

/** Connects Node.js processes through a Redis server. Requires the npm package `redis`. */
export interface RedisChannel {
  name: 'redis'
  /**
   * The channel's name on the server: nodes reach each other if they use the same name. Default
   * `conflux`.
   */
  channelName?: string
  /**
   * The server's address, such as `redis://user:password@127.0.0.1:6379`. Default
   * `redis://localhost:6379`.
   */
  connectionString?: string
}

/**
 * Connects nodes through a socket.io server set up with `enhanceServerForSocketIOChannel` from
 * `conflux-wasm/socket.io`. Requires the npm package `socket.io-client`.
 */
export interface SocketIoChannel {
  name: 'socket.io'
  /** The server's address, such as `http://localhost:9000`. */
  host: string
  /** The channel's name on the server: nodes reach each other if they use the same name. */
  channel: string
  /** In browsers: the `io` of `socket.io-client`. Default: the global `io`. */
  io?: (host: string, options: object) => object
}

/**
 * A custom transport for frames, which are binary messages of at most 1 MiB. It may drop,
 * duplicate, delay and reorder them. `disconnect`, `send` and `broadcast` may be asynchronous. If
 * one throws or rejects, the frame counts as lost and the node emits `error` with the code
 * `CHANNEL_FAILED`.
 */
export interface CustomChannel {
  name: 'custom'
  /**
   * Called once, by `conflux()`. If `connect` throws an error, `conflux()` throws the same error.
   * From then on, call `receive` with every frame that is sent to the node `id` or to all nodes.
   */
  connect(id: string, receive: (frame: Uint8Array) => void, changed: () => void): void
  /**
   * Whether the channel is connected, as shown by `status().connected`. Call `changed` when it
   * changes. Default `true`.
   */
  readonly connected?: boolean
  /** Called once, when the node closes or the cluster has refused it. */
  disconnect(): void
  /** Sends a frame to the node `to`. */
  send(to: string, frame: Uint8Array): void
  /** Sends a frame to every other node. */
  broadcast(frame: Uint8Array): void
}

/**
 * Custom storage for a node of a fixed cluster, such as a database. It holds one byte sequence and
 * serves one node at a time. Its functions may be asynchronous, and calls never overlap. If one
 * throws or rejects, the node stops with `STORAGE_FAILED`.
 */
export interface CustomStorage {
  name: 'custom'
  /**
   * Called first. Returns the bytes of the last `replace` followed by every later `append`, or
   * nothing if empty.
   */
  read(): Uint8Array | undefined | null | Promise<Uint8Array | undefined | null>
  /**
   * Appends bytes. They must be durable when it returns or resolves, because the node then
   * acknowledges performs.
   */
  append(bytes: Uint8Array): unknown
  /** Replaces all bytes atomically: a crash must leave either the old or the new content. */
  replace(bytes: Uint8Array): unknown
  /** Called last, when the node has closed. */
  close?(): unknown
}

/** A reducer that accepts the action `null`, or one that declares its actions as in Redux. */
type Reducer<Before, A, After> =
  | ((state: Before, action: A | null) => After)
  | ReduxReducer<Before, [A] extends [{ type: string }] ? A : A | null, After>

// TypeScript ignores overloads with different type parameters when it types an inline function. So
// an `action` without an annotation keeps the type above, with `null`.
type ReduxReducer<Before, A, After> = {
  (state: Before, action: A): After
  <_>(state: Before, action: A): After
}

/** The options of a node. */
export interface Options<State, M extends Methods> {
  /**
   * This node's unique id, 1 to 255 bytes. Required in a fixed cluster, where a node that restarts
   * with the same id is the same member even if it has lost its state. Not allowed in elastic
   * clusters and rooms, which generate ids.
   */
  id?: string
  /**
   * The number of voters, 1 to 63. With 2 or more, extra nodes follow as learners until a seat is
   * free. Setting `clusterSize` or `members` makes the cluster *fixed*. With neither, the
   * `broadcast` channel gives an *elastic* cluster, which has one node per open tab (a node
   * outlives its tab), and the `websocket` channel gives a *room*, where devices join and leave as
   * guests and the relay stores the state.
   */
  clusterSize?: number
  /**
   * The ids of all nodes (1 to 63), this node's included. Replaces `clusterSize` if you know the
   * ids beforehand.
   */
  members?: readonly string[]
  /**
   * The cluster's name. Required in an elastic cluster, because all pages of a site share the
   * browser's storage. Fixed clusters need different names only if they share a channel. Their
   * default is the channel's name. Not allowed in a room, which has a name: `channel.room`.
   */
  cluster?: string
  /** How the nodes reach each other. */
  channel:
    | MemoryChannel
    | BroadcastChannelOptions
    | WebsocketChannel
    | ServerChannel
    | RedisChannel
    | SocketIoChannel
    | CustomChannel
  /**
   * The action creators. They run on the leader, synchronously and one at a time. A method returns
   * a JSON-serializable action, `null` or `undefined` for no action, or an Error to reject the
   * perform.
   *
   * In TypeScript, put `methods` above `reduce` so that the action types are inferred, and annotate
   * the parameters so that `perform` checks its arguments.
   */
  methods: M & ThisType<Judging<State, M>>
  /**
   * The reducer, which may be one from Redux. It must be pure, so that every node computes the same
   * state. For the initial state, it is called with the state `undefined` and the action `null`.
   * If that throws an error without a `code`, it gets `{ type: '@@conflux/INIT' }` instead.
   *
   * In TypeScript, annotate the state: `(state: string[] = [], action) => ...`. Otherwise its type
   * is inferred from the default value, which for `[]` is `never[]`.
   */
  reduce: Reducer<State | undefined, Action<M>, State>
  /**
   * Converts the state to a JSON-serializable value. Needed if it contains a Map or a Date, for
   * example, because nodes exchange the state as JSON. Equal states must give the same JSON.
   * Requires `deserialize`.
   */
  serialize?(state: State): Json
  /** Converts what `serialize` returned back into the state. Requires `serialize`. */
  deserialize?(saved: Json): State
  /** The server's `view`, for the judge of a memory room. Other nodes ignore it. */
  view?(state: State, user: Viewer, context: ViewContext): unknown
  /**
   * How long a node waits for the leader before it starts an election, in ms. Each attempt picks a
   * random time in this range (Raft paper, section 5.2). `min` must exceed `heartbeatInterval`.
   * Default `{ min: 300, max: 500 }`, or 6 and 10 times `heartbeatInterval` if that is more. After
   * three failed elections it doubles, up to eightfold. A tab that has long tasks of its own waits
   * longer.
   */
  electionTimeout?: { min: number; max: number }
  /**
   * The time between the leader's heartbeats, in ms. Default 50. When idle, the interval grows to
   * 10 s in an elastic cluster, and otherwise to half the minimum election timeout.
   */
  heartbeatInterval?: number
  /**
   * The size limit for an action and for a perform's arguments, in bytes of JSON. Default 6 MiB, at
   * most 256 MiB.
   */
  maxActionBytes?: number
  /**
   * The size limit for a room's state, in bytes of JSON. The judge rejects an action that would grow
   * the state beyond it with `TOO_LARGE`. Default 32 MiB, at most 1 GiB.
   */
  maxStateBytes?: number
  /**
   * Where the node stores its term, vote and log. An elastic cluster always uses `indexeddb`. A
   * fixed cluster can use `memory`, custom storage or, in Node.js, one folder per node. It defaults
   * to `memory`, but `members` requires this option unless the channel is in memory too.
   *
   * In a room: where the device caches the state that it shows until it connects. The default is
   * `indexeddb` on HTTPS pages, and `memory` (no cache) in Node.js, where a folder enables the
   * cache.
   */
  storage?: 'memory' | 'indexeddb' | { name: 'file'; path: string } | CustomStorage
  /**
   * When a write to storage counts as done. `strict`, the default: when the write is on the disk.
   * `relaxed`: when the operating system has accepted the write, so that a power failure may undo
   * it.
   */
  durability?: 'strict' | 'relaxed'
  /**
   * Elastic clusters: whether the first click or key press asks the browser to protect the site's
   * data from eviction. Firefox shows a prompt, once. Set it to `false` to call
   * `navigator.storage.persist()` yourself. Default `true`.
   */
  persistentStorage?: boolean
  /**
   * Fixed clusters without `members`: how long a member must be unreachable before it is removed, in
   * ms. A learner takes its vote earlier, after three election timeouts, and `close()` frees the
   * seat immediately. Either way, a majority must remain. Default 10,000, at least 1,000.
   */
  replaceAfter?: number
  /**
   * Fixed clusters without `members`: whether a node beyond `clusterSize` joins as a learner. With
   * `false` on all nodes, it stops with `CLUSTER_FULL` instead. Default `true`.
   */
  learners?: boolean
  /**
   * Elastic clusters: the maximum number of voters, 1 to 15. Voters write the log to disk. Other
   * nodes are in-memory learners that replace missing voters. Default 3; more adds no safety,
   * because all copies share one disk.
   */
  maxVoters?: number
  /**
   * Enables optimistic updates: `getProvisionalState()` includes the predicted result as soon as
   * `perform()` returns. The method also runs locally, and reruns whenever the state changes (see
   * `Node.optimistic`). If the leader or judge rejects the perform, the update is rolled back.
   * Default `false`; each perform can override it.
   */
  optimistic?: boolean
  /**
   * With `false`, a production build saves CPU time by trusting your app: it returns the node's own
   * state instead of a frozen copy, and reuses a Redux store's results for `shared` slices. Code
   * that mutates the state, or a root reducer that changes such a slice, then corrupts shared data.
   * Default `true`.
   */
  productionGuards?: boolean
  /**
   * The id of the user who is logged in, for a page of a room that may open without a connection.
   * Until the page has a token, this says whose cached room and unsent work it shows, and whose its
   * edits are. The id is bound to the `sub` of the first token that comes with it. Without tokens,
   * it alone names the owner. `true` and `false` mean the default: the last user of this browser.
   */
  offline?: boolean | string
  /**
   * Your app's version. Default 1. Increase it when a release changes the methods, the reducer or
   * the state's shape. If several versions run at once, the newest takes over and the others emit
   * `outdated`. Downgrades are not possible. In a room, only a node that may judge takes over.
   */
  version?: number
  /**
   * Converts an older version's state to this `version`. Required once such a state exists. It runs
   * on one node, and the others load the result. `state` has passed through this version's
   * `deserialize`. Must be synchronous and return a serializable state.
   */
  migrate?(state: any, fromVersion: number): State
  /**
   * Converts an action that an older version has committed, so that the reducer can forget its old
   * form. Return the action itself if it is unchanged, or `null` to skip it. It runs when the
   * action is replayed on the migrated state.
   */
  migrateAction?(action: any, fromVersion: number): Action<M> | null
  /**
   * Converts a perform that a page of an older version has stored but not completed. Return
   * `[name, args]`, or `null` to drop it. If this throws, the node emits `rejected` with the code
   * `MIGRATION_FAILED`.
   */
  migratePerform?(
    name: string,
    args: any[],
    fromVersion: number,
  ): readonly [name: string, args: readonly unknown[]] | null
  /**
   * Pass `import.meta.hot` (Vite) or `import.meta.webpackHot`. When the module runs again, the
   * nodes of its earlier run close before this one connects.
   */
  hot?: { data?: unknown } | undefined
}

/** The union of the actions that the methods may return. */
export type Action<M extends Methods> = Returned<ReturnType<M[keyof M]>>

/** The result of `status()`. The reference is stable until a field changes. Do not mutate it. */
export interface Status {
  /** This node's id. Empty in an elastic cluster until this tab's node is found or created. */
  id: string
  /**
   * `forming`: not yet a member, or still catching up (see `ready`). `member`: running normally.
   * `outdated`: the cluster runs a newer app version. `refused`: stopped, with the reason in an
   * `error` event. `closing` and `closed`: `close()` was called.
   */
  phase: 'forming' | 'member' | 'outdated' | 'refused' | 'closing' | 'closed'
  /**
   * The node's role in Raft. A `learner` is a follower that does not vote. In a room, the `judge`
   * does what a leader does in a cluster: it runs the methods. All others are `guest`.
   */
  role: 'leader' | 'follower' | 'candidate' | 'learner' | 'judge' | 'guest'
  /** The current term. */
  term: number
  /**
   * The id of the current term's leader; `null` if this node knows of none. In a saved room whose
   * server has not joined yet, it is a placeholder.
   */
  leaderId: string | null
  /** The highest log index that this node knows to be committed. */
  commitIndex: number
  /** The highest log index that is applied to this node's committed state. */
  lastApplied: number
  /** The last index of this node's log. */
  lastIndex: number
  /** The last index that the snapshot covers: the log begins after it. 0 without a snapshot. */
  snapshotIndex: number
  /** The ids of the members, once the cluster has formed. */
  members: string[]
  /** The members that do not vote. */
  learners: string[]
  /**
   * In an elastic cluster: the members whose own tab is gone. Another tab runs them until they are
   * removed.
   */
  adopted: string[]
  /** In an elastic cluster: the members whose tab is hidden. */
  hidden: string[]
  /** In an elastic cluster: the nodes that this tab runs besides its own. */
  running: string[]
  /** How many members the cluster has, or will have once it has formed. */
  clusterSize: number
  /**
   * In a fixed cluster: how many nodes this node has found while the cluster forms, itself
   * included; afterwards, how many it formed with. In an elastic cluster: how many open tabs are
   * known.
   */
  present: number
  /** The number of this node's pending performs, reads and uploads, excluding `ready`. */
  pending: number
  /** The number of changes and files that this browser has stored for the user's other rooms. */
  unsentElsewhere: number
  /** The number of changes and files that other users of this browser have stored for this room. */
  unsentByOthers: number
  /** The rejected performs that the app has not dismissed yet, oldest first. */
  handedBack: readonly HandedBack[]
  /**
   * Use this for a loading screen. It is `false` until the shared state, or a room's cached copy, has
   * loaded. `getState()` returns the initial or an older state meanwhile. It stays `true` when the
   * connection drops.
   */
  hasState: boolean
  /** In a room: the relay is connected, but no judge is available, so performs stay pending. */
  waitingForJudge: boolean
  /**
   * In a room that still has an older version: why this node cannot migrate the state for display.
   */
  migrationError: string | null
  /** Whether the channel is connected. Detecting a dead connection takes up to 15 seconds. */
  connected: boolean
  /** Why the channel is disconnected, if known, as a message for developers. */
  reason: string | null
  /**
   * The role that the room has granted: the token's, or `write` on a relay without tokens. It is
   * kept during an outage. `null` before the first connection, while the token is refused, and
   * outside rooms.
   */
  access: 'read' | 'write' | 'judge' | null
  /** Set by `simulate`. */
  paused: boolean
  /** Set by `simulate`. */
  isolated: boolean
  /** On the leader: the highest log index replicated to each other member. Empty on other nodes. */
  matchIndex: { [id: string]: number }
  /** Totals since the node was created. */
  counters: {
    framesSent: number
    framesReceived: number
    /** Frames that were malformed or of another version of Conflux. */
    badFrames: number
    /** Frames of other clusters. */
    foreignFrames: number
    /** Messages from members that violate the protocol. */
    invalidMessages: number
  }
}

/** A user's public profile, from the server's option `profile`. Users cannot fake it. */
export interface Profile {
  readonly id: string
  readonly picture?: string
  readonly [key: string]: Json | undefined
}

/** The caller of a method. */
export interface Performer {
  /** The id of the node: the `nodeId` of the `commit` event. */
  id: string
  /** In a room: the name in the user's token, if it has one. */
  name?: string
  /** In a method of a room: the user's profile, if the server supplies one. */
  profile?: Profile
  /** In a room: the token's other claims. Only methods see them; they are not stored in the log. */
  claims?: { [claim: string]: Json }
}

/** The payload of a `commit` event: one committed action, or a batch. */
export interface Commit<A> {
  /** The log index of the action, or of the last action in a batch. */
  index: number
  /** The term of the entry at `index`. */
  term: number
  /**
   * The id of the node that performed the action; in an elastic cluster, of the node that opened
   * the session. `null` for a batch.
   */
  nodeId: string | null
  /** That node's id, with the user's name if known. */
  performer: Performer | null
  /** Whether this node performed the action. */
  isOwn: boolean
  /**
   * The promise that `perform()` returned, if `isOwn`. Absent if `perform()` was given a callback.
   * Not enumerable, so the event can be cloned.
   */
  perform?: Promise<unknown> | undefined
  /**
   * The action. Absent for a batch: the actions from before `ready`, or those covered by a
   * snapshot.
   */
  action?: A
}

/** One node's presence. The reference is stable until its value changes. */
export interface Present<Value = any> {
  /** The id of the node: its `status().id`. In a room, no other guest can take it. */
  readonly id: string
  /** The node's latest value. */
  readonly value: Value
  /** Whether this is the local node. */
  readonly isOwn: boolean
  /** In a room, the `name` in the guest's token, which the relay has verified. */
  readonly name?: string
  /** In a room, the user's profile, if the server supplies one. */
  readonly profile?: Profile
}

/** The payload of a `presence` event: the changes since the previous event. */
export interface PresenceChange<Value = any> {
  /** Nodes that had no value before. */
  joined: Present<Value>[]
  /** Nodes whose value changed. */
  changed: Present<Value>[]
  /** Nodes that left, with their last value. */
  left: Present<Value>[]
}

/**
 * Ephemeral per-node data, such as a name, a cursor or a typing indicator. It is not stored, not
 * part of the state, and not ordered with actions. It has no overhead until a node uses it.
 */
export interface Presence {
  /**
   * Replaces this node's whole value; `null` clears it. To publish fields, use `update`, which keeps
   * those of other components, such as an editor's caret. The value is removed when the node closes
   * or its tab dies. After a lost connection it expires within 30 s, or within 20 s in a room.
   *
   * Updates are throttled to 60 per second (30 among more than eight nodes), and the latest wins.
   * Throws `NOT_JSON` if the value is not JSON-serializable, and `TOO_LARGE` if its JSON exceeds
   * 16,384 characters.
   */
  set(value: unknown): void
  /**
   * Like `set`, but keeps the fields that `changes` does not name. Throws `INVALID_ARGUMENT` unless
   * it is an object.
   */
  update<Value extends object = any>(changes: Partial<Value>): void
  /**
   * All nodes with a value, including this one. The array is stable until presence changes. Do not
   * mutate it.
   */
  all<Value = any>(): readonly Present<Value>[]
}

/** The payload of a `broadcast` event. */
export interface Broadcast<Value = any> {
  /** The sender's `status().id`. In a room, no other guest can use it. */
  readonly id: string
  /** What the sender has passed to `broadcast`. Validate it like any input from another user. */
  readonly value: Value
  /** Whether this node is the sender. */
  readonly isOwn: boolean
  /** In a room, the `name` in the sender's token, which the relay has verified. */
  readonly name?: string
  /** In a room, the sender's profile, if the server supplies one. */
  readonly profile?: Profile
}

/** The payload of a `rejected` event: a rejected or dropped perform. */
export interface Refusal {
  /** The method. */
  name: string
  args: Json[]
  /** The app version that made the perform. */
  version: number
  /** Why it was refused. With the code `OUTCOME_UNKNOWN` it may have taken effect. */
  error: ConfluxError
}

/** The payload of a `divergence` event. */
export interface Divergence<A> {
  /** The index of the log entry at fault, or of the check that found the difference. */
  index: number
  /** The action on which this node's reducer failed. Absent if the reducer did not fail. */
  action?: A
  /** The code of the error, for example `REDUCER_FAILED`. */
  code: string
  /** A description of the error. */
  message: string
}

/** Options for a single perform. */
export interface PerformOptions<A = any> {
  /** The time until the perform rejects with `TIMEOUT`, in ms. No timeout by default. */
  timeout?: number
  /** Overrides the node's `optimistic` option. */
  optimistic?: boolean
  /**
   * A key, such as a field's name. If the newest pending perform has the same method and key and is
   * unsent, this one replaces it and both settle together. Equal rejections in a row for one key
   * share the same Error object.
   *
   * Only one perform per key is in flight. The next is sent when that has settled, a different perform
   * follows, or the page is hidden. A perform over the size limit replaces nothing, so the last value
   * that fit is saved.
   */
  latest?: string | number
  /**
   * With `latest`: merges the argument lists of the replaced perform and this one. By default, the
   * later list wins. `null` keeps both performs. If it throws, this perform rejects with
   * `INVALID_ARGUMENT`.
   */
  combine?: (earlier: A, later: A) => A | null
  /**
   * For add-ons such as undo: called before `perform` returns, if the method has run
   * optimistically.
   */
  onPredict?: (prediction: Prediction) => void
  /**
   * For add-ons such as undo: the perform is shown and stored at once, but neither it nor later
   * ones are sent until this resolves with the final method and arguments. With nothing, it is
   * dropped and resolves with `undefined`. Derive the promise from an earlier perform, never a
   * later one. A page that resumes a stored perform sends its first arguments.
   */
  sendAs?: Promise<
    readonly [name: string, args?: readonly unknown[] | undefined] | null | undefined
  >
}

/** The result of a method's first optimistic run. */
export interface Prediction {
  /** The provisional state that the method saw. */
  before: any
  /** Its action, or `undefined` if the state did not change. */
  action: any
  /** With `latest`: the promise of the perform that this one has replaced. */
  replaces: Promise<unknown> | undefined
}

type Callback<R> = (error: ConfluxError | null, action?: R) => void
type Result<F> = F extends (...args: never[]) => infer R ? Returned<R> | undefined : never
type Args<F> = F extends (...args: infer A) => unknown ? A : never
/**
 * Nothing if the method can be called without arguments. Otherwise more than a call of `perform`
 * ever has.
 */
type None<F> = [] extends Args<F> ? [] : [never, never, never, never]

/**
 * A node of the cluster. Every function may be called from within callbacks, methods and the
 * reducer.
 */
export interface Node<State, M extends Methods = Methods> extends Sealer {
  /**
   * Runs a method on the leader. Resolves with the action once it is committed and applied on this
   * node, or with `undefined` if the method returned none. A node's performs take effect in call
   * order and at most once, even across leader changes.
   *
   * `args` is a JSON-serializable array, also for one argument; `undefined` arrives as `null`,
   * except in the schemas of `withArgs`. A timeout in ms or `PerformOptions` follows the array, as in
   * `perform('reset', [], 5000)`. Without a timeout, the perform waits as long as the cluster lacks
   * a majority. After a `TIMEOUT` rejection, it may or may not take effect.
   *
   * Never throws: every failure rejects with a `ConfluxError`.
   */
  perform<K extends keyof M & string>(name: K, ...rest: Rest<M[K]>): Promise<Result<M[K]>>
  /**
   * The same with a Node-style callback, which is called exactly once, after `perform` has
   * returned: with the error, or with `null` and the action, if there is one.
   */
  perform<K extends keyof M & string>(
    name: K,
    args: Args<M[K]>,
    callback: Callback<Result<M[K]>>,
  ): void
  /**
   * The same with a timeout or options, and a callback.
   * @param timeout in ms; `undefined` means none
   */
  perform<K extends keyof M & string>(
    name: K,
    args: Args<M[K]>,
    timeout: number | PerformOptions<Args<M[K]>> | undefined,
    callback: Callback<Result<M[K]>>,
  ): void
  // TypeScript shows which argument is wrong only if all overloads with that many arguments fail at
  // the same place. `none` excludes this overload if the method needs arguments. `never[]` makes it
  // fail where the first one fails.
  /** The same for a method that needs no arguments, with a callback. */
  perform<K extends keyof M & string>(
    name: K,
    callback: Callback<Result<M[K]>> | never[],
    ...none: None<M[K]>
  ): void
  /**
   * Calls `callback` after every action that is committed on this node, and after every snapshot
   * that replaces its state. While the node starts, `callback` is called when a room's cached copy
   * has loaded, and then once for all actions up to `ready`. An error that `callback` throws is
   * reported like an uncaught error, and the other subscribers are still called. Throws
   * `INVALID_ARGUMENT` if `callback` is not a function.
   * @returns a function that removes the callback; it may be called at any time, also twice
   */
  subscribe(callback: () => void): () => void
  /**
   * The committed state, read-only; the same reference until it changes. Still readable after
   * `close()`. A reducer's method should read `getProvisionalState()` instead, which has the actions
   * just before it. In development, the first call from such a method logs a warning.
   */
  getState(): State
  /**
   * The committed state plus the uncommitted actions in this node's log and its pending optimistic
   * performs. The reference is stable until the state changes.
   */
  getProvisionalState(): State
  /**
   * Resolves when this node's committed state is at least as new as the cluster's was at the call
   * (a linearizable read: Raft dissertation, section 6.4). There is no timeout. Rejects with
   * `CLOSED`, or with the code with which the node stopped.
   */
  read(): Promise<void>
  /**
   * Resolves when this node first catches up with the cluster or room. Until then, `getState()`
   * returns the initial state or a room's cached copy. It needs a connection, so use
   * `status().hasState` for a loading screen. That is `true` after `ready`, unless a new room has no
   * judge to seed it. Rejects like `read()`.
   */
  readonly ready: Promise<void>
  /**
   * Inside a method: its caller. Otherwise `null`. If a room's relay checks tokens, users cannot
   * impersonate each other.
   */
  readonly performer: Performer | null
  /**
   * Inside a method: the perform's unique id, which is stable across reruns. Otherwise `null`. Use
   * it to identify new items: `{ id: this.performId, text }`. Only a perform that has waited ten
   * minutes for a connection gets a new id.
   */
  readonly performId: string | null
  /** The room's name, which methods read as `this.room`. `null` in a cluster. */
  readonly room: string | null
  /**
   * `true` while a method runs locally to predict an optimistic perform. Such runs are not
   * committed, may repeat, and ignore nested performs, so methods must have no side effects.
   */
  readonly optimistic: boolean
  /**
   * The shared time, in ms since 1970. In a room it is the relay's clock, to within half a round
   * trip. Before the first connection and in clusters, it is the local clock.
   * Inside a method, read `this.now` instead.
   */
  readonly now: () => number
  /** Ephemeral per-node data, such as cursors. */
  readonly presence: Presence
  /**
   * Sends a small value, such as a reaction, to every node that is connected now, and emits it on
   * this node at once. It is not stored, and not sent again.
   *
   * Throws `NOT_JSON` if the value is not JSON-serializable, and `TOO_LARGE` if its JSON exceeds
   * 1,024 characters.
   * @returns `false` if it was dropped, because this node has closed, or exceeds 20 broadcasts per
   * second after a burst of 50. `true` does not mean that it was delivered: without a connection,
   * nobody else gets it.
   */
  broadcast(value: unknown): boolean
  /** This node's view of itself and of the cluster. */
  status(): Status
  /**
   * Calls `callback` with the leader's id whenever this node learns of another leader, or (`null`)
   * that there is none. Throws `INVALID_ARGUMENT` for an unknown event or a callback that is not a
   * function.
   * @returns a function that removes the callback; it may be called at any time, also twice
   */
  on(event: 'leader', callback: (leaderId: string | null) => void): () => void
  /** Calls `callback` with the ids of the members whenever they change. */
  on(event: 'members', callback: (members: string[]) => void): () => void
  /**
   * Calls `callback` when the status changes, ignoring log indexes and frame counters. `pending`
   * triggers it only by dropping below a value that `status()` has returned.
   */
  on(event: 'status', callback: (status: Status) => void): () => void
  /**
   * Calls `callback` with errors that are not tied to a call. Without a listener, they are logged
   * to the console.
   */
  on(event: 'error', callback: (error: ConfluxError) => void): () => void
  /** Calls `callback` when this node's state may differ from the states of the other nodes. */
  on(event: 'divergence', callback: (divergence: Divergence<Action<M>>) => void): () => void
  /**
   * Calls `callback` with the version of the application that the cluster runs, if it is newer than
   * this node's `version`. From then on, this node's state does not change: ask the user to reload
   * the page. A page whose reducer differs under the same `version` gets that version, and keeps
   * working until it reloads.
   */
  on(event: 'outdated', callback: (version: number) => void): () => void
  /**
   * Calls `callback` with every action that is committed on this node, before the subscribers are
   * called. For all actions from before the node was `ready`, `callback` is called once, without an
   * `action`.
   */
  on(event: 'commit', callback: (commit: Commit<Action<M>>) => void): () => void
  /**
   * Calls `callback` when the provisional state changes. For an optimistic perform, that is before
   * `perform()` returns. An optimistic perform in an `input` or `change` handler emits even if
   * nothing changed, so a field can drop rejected text.
   */
  on(event: 'provisional', callback: (state: State) => void): () => void
  /**
   * Calls `callback` when presence changes: immediately for this node, and at most 60 times per
   * second for all others combined.
   */
  on<Value = any>(event: 'presence', callback: (change: PresenceChange<Value>) => void): () => void
  /** Calls `callback` for each broadcast, including this node's, in the order of its sender. */
  on<Value = any>(event: 'broadcast', callback: (broadcast: Broadcast<Value>) => void): () => void
  /** Calls `callback` with `status().pending` whenever it changes, also after a rejection. */
  on(event: 'pending', callback: (count: number) => void): () => void
  /**
   * Calls `callback` when a perform is rejected. With a listener, a promise from `perform` needs no
   * `catch`. An error is skipped if one with the same message occurred in the last three seconds.
   * Performs that an earlier page has stored, or that a background node gives up, are never
   * skipped, so that you get the arguments of each. Without a listener, those are logged.
   */
  on(event: 'rejected', callback: (rejection: Refusal) => void): () => void
  /**
   * Opens a new connection to the relay without waiting for the backoff, and calls `channel.token`
   * first. Call it after a login, or from a "Retry" button. Pending performs are kept. Attempts are
   * at least a second apart. It does nothing on other channels than `websocket`.
   */
  reconnect(): void
  /**
   * Injects faults for demos and tests. `paused` freezes the node, `isolated` disconnects it, and
   * `latency` delays every sent and received message, in ms. Omitted fields keep their value.
   */
  simulate(faults: { paused?: boolean; isolated?: boolean; latency?: number }): void
  /**
   * In an elastic cluster: shuts the cluster down in all tabs and deletes its data, files and
   * history from this browser. Other tabs, including frozen ones when they resume, emit
   * `error` with `DESTROYED` and reset to the initial state. Resolves once the data is deleted and
   * this node is closed. If it rejects with `STORAGE_FAILED`, the next page to open the cluster
   * finishes the deletion.
   *
   * In a room: closes this node and deletes this browser's copy. The room's other tabs stop with
   * `DESTROYED`; the relay and other devices keep their data. Throws `UNSUPPORTED` if the node uses
   * no browser storage.
   */
  destroy(): Promise<void>
  /**
   * Resolves when no perform is pending, including those of earlier pages. Await it before
   * `close()`. It never rejects and has no timeout; each perform reports its own outcome.
   */
  settled(): Promise<void>
  /**
   * Saves the state, hands leadership over, stops this node and releases its storage. Pending
   * performs and reads reject with `CLOSED`; such a perform may still take effect. Never rejects.
   * If you call `close` again, it returns the same promise. In a fixed cluster, a voter first hands
   * its seat to a waiting learner. Saving and that handover take at most 5 s.
   */
  close(): Promise<void>
  /** The same with a callback. */
  close(callback: (error: null) => void): void
}

/**
 * What methods have as `this`: the node that runs them.
 * @internal
 */
export interface Judging<State, M extends Methods = Methods> extends Node<State, M> {
  readonly performer: Performer
  readonly performId: string
  /**
   * The shared time of this run, in ms since 1970. Do not call it: the function type only keeps
   * `this` assignable to `Node`.
   */
  readonly now: number & (() => number)
}

/**
 * The same on a server, where every caller has a token.
 * @internal
 */
export interface Serving<State> extends Judging<State> {
  readonly performer: Performer & { claims: { sub: string; [claim: string]: Json } }
  readonly room: string
}

// The arguments may be omitted if the method can be called without any.
type Rest<F> =
  [] extends Args<F>
    ? [args?: Args<F>, timeout?: number | PerformOptions<Args<F>>]
    : [args: Args<F>, timeout?: number | PerformOptions<Args<F>>]

// TypeScript fixes a type parameter as soon as it checks a function that needs it. So there are
// three for the state: `This` for methods that use `this`, `Declared` for the reducer's parameter,
// and `State` for what the reducer returns. One that was fixed before TypeScript found a type for
// it is `unknown`. `M` is `{}` until TypeScript has read the methods. Without this default,
// TypeScript would refuse a reducer that declares the types of its actions.

/**
 * The type that the reducer declares for its state; without one, the type of what it returns. @internal
 */
export type Inferred<State, Declared> = unknown extends Declared ? State : Declared

/**
 * Turns `unknown` into `never`: a parameter for which `never` is expected has the type of its
 * default value.
 */
type Known<T> = unknown extends T ? never : T

/**
 * A hint, not a demand: TypeScript keeps the type of a literal such as `'ADD'` where it expects
 * some strings and not others, as with `Uppercase`. So the reducer can tell the actions apart by
 * their `type`, without `as const`.
 */
type Creators<This> = {
  [name: string]: ((...args: unknown[]) => { type: Uppercase<string> }) & RunsOn<This>
}

/**
 * The option `methods` for inference. `Wrapped` is `this` in `withArgs` and `serverOnly`, which
 * cannot depend on a state that is still being inferred.
 * @internal
 */
export type InferredMethods<M, This, Wrapped = Judging<any>> = M &
  (Creators<Wrapped> | {}) &
  ThisType<This>

/**
 * `Options` for inference: with types of its own for every function that gets or returns the state. @internal
 */
export interface InferredOptions<State, M extends Methods, Declared, This> extends Options<
  any,
  any
> {
  methods: InferredMethods<M, Judging<Inferred<any, This>>>
  reduce: Reducer<Known<Declared | undefined>, Action<M>, Inferred<State, Declared>>
  serialize?(state: Inferred<State, Declared>): Json
  deserialize?(saved: Json): Inferred<State, Declared>
  view?(state: Inferred<State, Declared>, user: Viewer, context: ViewContext): unknown
  migrate?(state: any, fromVersion: number): Inferred<State, Declared>
  migrateAction?(action: any, fromVersion: number): Action<M> | null
}

/**
 * Creates a node and returns it synchronously, before it has joined its cluster.
 *
 * Throws `INVALID_OPTIONS`, naming the option, if one is missing or invalid; `UNSUPPORTED`,
 * `MISSING_PEER` or `CANNOT_LOAD` if a dependency is unavailable; `NOT_JSON` or `REDUCER_FAILED` if
 * the initial state is invalid.
 * @param options see {@link Options}. TypeScript infers all type parameters from them.
 */
export declare function conflux<State, M extends Methods = {}, Declared = State, This = Declared>(
  options: InferredOptions<State, M, Declared, This>,
): Node<Inferred<State, Declared>, M>
export default conflux
