/** A value that JSON can carry. */
export type Json = string | number | boolean | null | Json[] | { [key: string]: Json | undefined }

/** The type of the action that a method returns: its return type without `null`, `undefined` and errors. */
type Returned<R> = Exclude<R, Error | null | undefined | void>

// Declared with method syntax, so that methods with any parameters are accepted. `perform` checks the arguments.
type Method = { method(...args: unknown[]): unknown }['method']

/**
 * The methods of a node: action creators that run on the leader, with `this` bound to the leader's node.
 *
 * In TypeScript, the state of `this` is `any` if the reducer is written in the options, because TypeScript reads it
 * later. A method can declare the type: `append(this: Node<string[]>, word: string)`.
 */
export type Methods = { [name: string]: Method }

/**
 * An error that a call throws, that a perform or a read rejects with, or that an `error` event reports. `code` is
 * stable; `message` is for people and may change. The page docs/errors.md of Conflux has all codes. It says what to do
 * about each, and whether a perform that rejects with it may have happened: it may with `TIMEOUT`, `CLOSED` and
 * `OUTCOME_UNKNOWN`, and with the code of an `error` event that came while it was pending.
 */
export interface ConfluxError extends Error {
  /** One of the codes of that page, or the `code` of an error that a method or the reducer threw. */
  code: string
}

/** Between nodes of one JavaScript process. */
export interface MemoryChannel {
  name: 'memory'
  /** The channel's name: nodes reach each other if they use the same name. Default `default`. */
  channel?: string
}

/** Between tabs and workers of one browser and origin. */
export interface BroadcastChannelOptions {
  name: 'broadcast'
  /**
   * The channel's name: nodes reach each other if they use the same name. Default: the name of the `cluster`; required
   * if `cluster` is not set.
   */
  channel?: string
}

/** Through a `conflux-relay`, across browsers and machines. */
export interface WebsocketChannel {
  name: 'websocket'
  /** The relay's address, such as `ws://localhost:8080/ws`. */
  url: string
  /** The room, 1 to 255 bytes: nodes in the same room reach each other. */
  room: string
  /**
   * In a room without `clusterSize`: what proves to the relay who this user is, a JWT. A function is asked for a new one
   * before the node connects, and again, with growing pauses, until the relay takes one. Needed if the relay has an `--auth-key`.
   */
  token?: string | (() => string | Promise<string>)
  /** A WebSocket class, such as that of the npm package `ws`. Required in Node.js 20, which has no global WebSocket. */
  WebSocket?: new (url: string) => object
}

/** Through a Redis server, in Node.js. Needs the npm package `redis`. */
export interface RedisChannel {
  name: 'redis'
  /** The channel's name on the server: nodes reach each other if they use the same name. Default `conflux`. */
  channelName?: string
  /** The server's address, such as `redis://user:password@127.0.0.1:6379`. Default `redis://localhost:6379`. */
  connectionString?: string
}

/**
 * Through a socket.io server set up with `enhanceServerForSocketIOChannel` of `conflux-wasm/socket.io`. Needs the
 * npm package `socket.io-client`.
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
 * A channel of your own. It carries frames: messages between nodes, as bytes, each at most 1 MiB. The channel may lose,
 * repeat, delay and reorder frames. `disconnect`, `send` and `broadcast` may be asynchronous. If one of them throws or
 * rejects, the frame counts as lost, and an `error` event with the code `CHANNEL_FAILED` reports the failure.
 */
export interface CustomChannel {
  name: 'custom'
  /**
   * Called once, by `conflux()`. If `connect` throws an error, `conflux()` throws the same error. From then on, call
   * `receive` with every frame that is sent to the node `id` or to all nodes.
   */
  connect(id: string, receive: (frame: Uint8Array) => void, changed: () => void): void
  /** Whether frames can travel now: what `status().connected` shows. Call `changed` after a change. Default `true`. */
  readonly connected?: boolean
  /** Called once, when the node closes or the cluster has refused it. */
  disconnect(): void
  /** Sends a frame to the node `to`. */
  send(to: string, frame: Uint8Array): void
  /** Sends a frame to every other node. */
  broadcast(frame: Uint8Array): void
}

/**
 * A storage of your own for a node of a fixed cluster: a database, or what a device has. It keeps one row of bytes, and is used by one node at a time. Its functions may be asynchronous; none is called before the
 * last one has ended. If one of them throws or rejects, the node stops with the code `STORAGE_FAILED`.
 */
export interface CustomStorage {
  name: 'custom'
  /** Called first. Returns all bytes: what `replace` was given last, and behind it what `append` was given since; nothing if there are none. */
  read(): Uint8Array | undefined | null | Promise<Uint8Array | undefined | null>
  /** Adds bytes at the end. When it returns or resolves, they must be safe: the node then acknowledges performs. */
  append(bytes: Uint8Array): unknown
  /** Replaces all bytes by these. After a crash either the old ones or the new ones must be there, whole. */
  replace(bytes: Uint8Array): unknown
  /** Called last, when the node has closed. */
  close?(): unknown
}

/** The options of a node. */
export interface Options<State, M extends Methods> {
  /**
   * This node's id, 1 to 255 bytes, different for every node. Required in a fixed cluster: a node that starts again
   * under the same id is the same member, even if it has lost its state. Not allowed in an elastic cluster and in a
   * room, where Conflux chooses the ids.
   */
  id?: string
  /**
   * How many voters the cluster has, 1 to 63; from 2 on, further nodes follow as learners until a seat is free.
   * A cluster with a `clusterSize` or `members` is *fixed*. A cluster with
   * neither, on the channel `broadcast`, is *elastic*: it has one node for each open tab, and a node outlives its tab.
   * With neither, on the channel `websocket`, the node is a guest of a *room*: any number of devices come and go, and
   * the relay keeps the state.
   */
  clusterSize?: number
  /** The ids of all nodes (1 to 63), this node's included. Replaces `clusterSize` if you know the ids beforehand. */
  members?: readonly string[]
  /**
   * The cluster's name. Required in an elastic cluster, because all pages of a site share the browser's storage. Fixed
   * clusters need different names only if they share a channel. Their default is the channel's name. Not allowed in a
   * room, which has a name: `channel.room`.
   */
  cluster?: string
  /** How the nodes reach each other. */
  channel:
    | MemoryChannel
    | BroadcastChannelOptions
    | WebsocketChannel
    | RedisChannel
    | SocketIoChannel
    | CustomChannel
  /**
   * The action creators. They run on the leader, synchronously, one after the other. A method returns an action that
   * JSON can carry, nothing (`null` or `undefined`: nothing is appended), or an Error (the perform rejects).
   *
   * In TypeScript, write `methods` above `reduce`, so that the reducer knows the types of the actions, and declare the
   * types of the parameters, so that `perform` checks its arguments.
   */
  methods: M & ThisType<Judging<State, M>>
  /**
   * The reducer. It must be pure: the same state and action give the same new state on every node. It is called once
   * with the state `undefined` and the action `null`, for the first state.
   *
   * In TypeScript, declare the type of the state: `(state: string[] = [], action) => ...`. Otherwise the parameter has
   * the type of its default value, and the type of `[]` is a list that is always empty (`never[]`).
   */
  reduce: (state: State | undefined, action: Action<M> | null) => State
  /**
   * Converts the state into something that JSON can carry. Needed for a state such as a Map or a Date, because nodes
   * send each other the state as JSON. Must be deterministic: equal states give the same JSON. Requires `deserialize`.
   */
  serialize?(state: State): Json
  /** Converts what `serialize` returned back into the state. Requires `serialize`. */
  deserialize?(saved: Json): State
  /**
   * How long a node waits for a message of the leader before it becomes a candidate, in ms. For every attempt, the node
   * draws a random time from this range (Raft paper, section 5.2). `min` must be greater than `heartbeatInterval`.
   * Default `{ min: 300, max: 500 }`, or 6 and 10 times `heartbeatInterval` if that is more.
   */
  electionTimeout?: { min: number; max: number }
  /**
   * How often a leader sends a heartbeat, in ms. Default 50. While nothing happens it sends fewer: in an elastic cluster one every 10 s, in
   * others one in half of the shortest election timeout.
   */
  heartbeatInterval?: number
  /** How large the arguments of a perform and an action may be, in bytes of JSON. Default 1 MiB, at most 256 MiB. */
  maxActionBytes?: number
  /**
   * Where a node keeps its term, vote and log. An elastic cluster always uses `indexeddb`. A fixed cluster uses
   * `memory` by default. In Node.js it can use a folder; every node needs a folder of its own. Anywhere it can use a
   * storage of yours.
   *
   * In a room: where this device keeps a copy of the state, which it shows until it is connected. In pages on https the
   * default is `indexeddb`, and `memory` keeps no copy. In Node.js the default is `memory`, and a folder keeps one.
   */
  storage?: 'memory' | 'indexeddb' | { name: 'file'; path: string } | CustomStorage
  /**
   * When a write to storage counts as done. `strict`, the default: when the write is on the disk. `relaxed`: when the
   * operating system has accepted the write, so that a power failure may undo it.
   */
  durability?: 'strict' | 'relaxed'
  /**
   * In a fixed cluster without `members`: how long a member must be silent, in ms, before a node with a new id may take
   * its place. If the member calls `close()`, its place is free at once. In both cases a majority of the members must be
   * left to take the new node in. Default 10,000, at least 1,000.
   */
  replaceAfter?: number
  /**
   * In an elastic cluster: how many nodes may vote, 1 to 15. These write the log to the disk. All others are learners, which follow in
   * memory and take the place of a voter when one is missing. Default 3: all copies are on one disk, so more make nothing safer.
   */
  maxVoters?: number
  /**
   * Whether performs show at once. `getProvisionalState()` then has what a perform will probably lead to as soon as
   * `perform()` returns. For that its method runs here, too, on the newest state, and again whenever that changes (see
   * `optimistic` of a node). If it is judged otherwise in the end, its effect disappears, and the perform rejects as
   * usual. Default `false`. A perform can differ.
   */
  optimistic?: boolean
  /**
   * In a room, in a browser: whether performs outlive the page. What waits for a connection is stored, and is sent when this
   * user opens a page of the room next, in order and once. `true`, or the name of the user if several use this browser:
   * nobody else sends it. What is refused then is told by the event `refused`. Default `false`.
   */
  offline?: boolean | string
  /**
   * The version of the application: of its methods, reducer and state. Default 1. Raise it whenever a release changes
   * what they do. Tabs of several versions can be open at once: the newest takes over, and the others get the event
   * `outdated`. There is no way back to an older version. In a room, only a node that may judge takes over.
   */
  version?: number
  /**
   * Converts a state of an older version into a state of this `version`. Needed as soon as an older version has a
   * state. Called on one node only; all others load the result. `state` is what this version's `deserialize` makes of
   * the stored state. Must be synchronous, and return a state that JSON (or `serialize`) can carry.
   */
  migrate?(state: any, fromVersion: number): State
}

/** The union of the actions that the methods may return. */
export type Action<M extends Methods> = Returned<ReturnType<M[keyof M]>>

/** What `status()` returns: the same object until something changes. Do not change it. */
export interface Status {
  /** This node's id. Empty in an elastic cluster until this tab's node is found or created. */
  id: string
  /**
   * `forming`: the node is not yet a member, or does not have the cluster's newest state yet (see `ready`). `member`:
   * the node takes part. `outdated`: the cluster runs a newer version of the application. `refused`: the node has
   * stopped, and an `error` event said why. `closing` and `closed`: `close()` was called.
   */
  phase: 'forming' | 'member' | 'outdated' | 'refused' | 'closing' | 'closed'
  /**
   * The node's role in Raft. A `learner` is a follower that does not vote. In a room, the `judge` does what a leader does
   * in a cluster: it runs the methods. All others are `guest`.
   */
  role: 'leader' | 'follower' | 'candidate' | 'learner' | 'judge' | 'guest'
  /** The current term. */
  term: number
  /** The id of the current term's leader; `null` if this node knows of none. */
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
  /** In an elastic cluster: the members whose own tab is gone. Another tab runs them until they are removed. */
  adopted: string[]
  /** In an elastic cluster: the members whose tab is hidden. */
  hidden: string[]
  /** In an elastic cluster: the nodes that this tab runs besides its own. */
  running: string[]
  /** How many members the cluster has, or will have once it has formed. */
  clusterSize: number
  /**
   * In a fixed cluster: how many nodes this node has found while the cluster forms, itself included; afterwards, how
   * many it formed with. In an elastic cluster: how many open tabs are known.
   */
  present: number
  /** How many performs and reads of this node are not settled yet, `ready` aside. */
  pending: number
  /**
   * Whether messages arrive now. A connection that has fallen silent counts until it is noticed, which takes 15 seconds at
   * most.
   */
  connected: boolean
  /** Why messages do not arrive, if the channel knows. In words, for the developer. */
  reason: string | null
  /** Set by `simulate`. */
  paused: boolean
  /** Set by `simulate`. */
  isolated: boolean
  /** On the leader: for each other member, up to which index its log equals the leader's. Empty on other nodes. */
  matchIndex: { [id: string]: number }
  /** Counted since the node was made. */
  counters: {
    framesSent: number
    framesReceived: number
    /** Frames that were malformed or of another version of Conflux. */
    badFrames: number
    /** Frames of other clusters. */
    foreignFrames: number
    /** Impossible messages of members. */
    invalidMessages: number
  }
}

/** Who performs a method. */
export interface Performer {
  /** The id of the node: the `nodeId` of the `commit` event. */
  id: string
  /** In a room: the name in the user's token, if it has one. */
  name?: string
  /** In a room: what else the user's token says. Only methods see the claims; they are not in the log. */
  claims?: { [claim: string]: Json }
}

/** What a `commit` event reports: one committed action, or many at once. */
export interface Commit<A> {
  /** The index of the action in the log. If there are many actions: the index of the last one. */
  index: number
  /** The term of the entry at `index`. */
  term: number
  /**
   * The id of the node on which the action was performed; in an elastic cluster, of the node that opened the session.
   * `null` for many actions.
   */
  nodeId: string | null
  /** The same with the user's name, if one is known. */
  performer: Performer | null
  /** Whether it was performed in this page or process, through this node. */
  isOwn: boolean
  /** The promise that `perform()` has returned for it, if `isOwn`. Absent if `perform()` got a callback. */
  perform?: Promise<unknown> | undefined
  /**
   * The action. Absent if the event stands for many actions: those from before this node was `ready`, or those that a
   * snapshot covers.
   */
  action?: A
}

/** What one node says about itself. The object is the same one until the node says something else. */
export interface Present<Value = any> {
  /** The id of the node: its `status().id`. In a room, no other guest can take it. */
  readonly id: string
  /** What the node said last. */
  readonly value: Value
  /** Whether it is this node itself. */
  readonly isOwn: boolean
}

/** What a `presence` event reports: everything that has changed since the last one. */
export interface PresenceChange<Value = any> {
  /** Who had no value before. */
  joined: Present<Value>[]
  /** Who has another value than before. */
  changed: Present<Value>[]
  /** Who is gone, with the last value. */
  left: Present<Value>[]
}

/**
 * What the nodes say about themselves and nobody keeps: a name, a cursor, "is typing". It takes no part in the order of
 * the actions, and the state does not contain it. As long as no node uses it, it costs nothing.
 */
export interface Presence {
  /**
   * Tells the other nodes `value`, which replaces the last one. `null` withdraws it. The value is gone when the node
   * closes or its tab dies; if only its connection is lost, the others forget it within 30 s, and in a room at once.
   *
   * Call this as often as you like: at most 30 values a second are sent, and always the newest. Throws `NOT_JSON` if
   * JSON cannot carry the value, and `TOO_LARGE` if it has more than 16,384 characters in JSON.
   */
  set(value: unknown): void
  /** Everybody who has a value, this node too; the same list until something changes. Do not change it. */
  all<Value = any>(): readonly Present<Value>[]
}

/** What a `refused` event reports: a perform of an earlier page, which the option `offline` has kept. */
export interface Refusal {
  /** The method. */
  name: string
  args: Json[]
  /** The version of the application that has performed it. */
  version: number
  /** Why it was refused. With the code `OUTCOME_UNKNOWN` it may have taken effect. */
  error: ConfluxError
}

/** What a `divergence` event reports. */
export interface Divergence<A> {
  /** The index of the log entry at fault, or of the check that found the difference. */
  index: number
  /** The action on which this node's reducer failed. Absent if the reducer did not fail. */
  action?: A
  /** The code of the error, for example `REDUCER_FAILED`. */
  code: string
  /** What is wrong. */
  message: string
}

/** How a perform differs from others. */
export interface PerformOptions {
  /** After how many ms the perform rejects with `TIMEOUT`. There is no timeout by default. */
  timeout?: number
  /** Whether the perform shows at once. Default: what the node's option `optimistic` says. */
  optimistic?: boolean
}

type Callback<R> = (error: ConfluxError | null, action?: R) => void
type Result<F> = F extends (...args: never[]) => infer R ? Returned<R> | undefined : never
type Args<F> = F extends (...args: infer A) => unknown ? A : never
/** Nothing if the method can be called without arguments. Otherwise more than a call of `perform` ever has. */
type None<F> = [] extends Args<F> ? [] : [never, never, never, never]

/** A node of the cluster. Every function may be called from within callbacks, methods and the reducer. */
export interface Node<State, M extends Methods = Methods> {
  /**
   * Runs a method on the leader. Resolves once the action is committed and applied on this node: with the action, or
   * with `undefined` if the method returned none. The performs of one node take effect in the order of the calls, each
   * at most once, however often the leader changes.
   *
   * `args` is a list that JSON can carry; an argument that is `undefined` arrives as `null`. `timeout` is in ms, and
   * there is none by default: a perform then waits for as long as the cluster has no majority. When the timeout
   * passes, the perform rejects with `TIMEOUT`, and whether it takes effect is unknown. In place of a timeout there can
   * be `PerformOptions`.
   *
   * Never throws: all errors reject, with a `code` (see `ConfluxError`).
   */
  perform<K extends keyof M & string>(
    name: K,
    ...rest: Rest<M[K]>
  ): Promise<Result<M[K]>>
  /**
   * The same with a Node-style callback, which is called exactly once, after `perform` has returned: with the error,
   * or with `null` and the action, if there is one.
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
    timeout: number | PerformOptions | undefined,
    callback: Callback<Result<M[K]>>,
  ): void
  // TypeScript shows which argument is wrong only if all overloads with that many arguments fail at the same place.
  // `none` excludes this overload if the method needs arguments. `never[]` makes it fail where the first one fails.
  /** The same for a method that needs no arguments, with a callback. */
  perform<K extends keyof M & string>(
    name: K,
    callback: Callback<Result<M[K]>> | never[],
    ...none: None<M[K]>
  ): void
  /**
   * Calls `callback` after every action that is committed on this node, and after every snapshot that replaces its
   * state. For all actions from before the node was `ready`, `callback` is called once. An error that `callback` throws
   * is reported like an uncaught error, and the other subscribers are still called. Throws `INVALID_ARGUMENT` if
   * `callback` is not a function.
   * @returns a function that removes the callback; it may be called at any time, also twice
   */
  subscribe(callback: () => void): () => void
  /** The committed state; the same reference until it changes. Still readable after `close()`. */
  getState(): State
  /**
   * The committed state plus every uncommitted action in this node's log, plus the optimistic performs of this node that
   * nobody has judged yet; the same reference until it changes.
   */
  getProvisionalState(): State
  /**
   * Resolves when this node's committed state is at least as new as the cluster's was at the call (a linearizable read:
   * Raft dissertation, section 6.4). There is no timeout. Rejects with `CLOSED`, or with the code with which the node
   * stopped.
   */
  read(): Promise<void>
  /** The same with a callback, which is called exactly once. */
  read(callback: (error: ConfluxError | null) => void): void
  /**
   * Resolves when this node has the cluster's newest state for the first time, for example after the page was loaded
   * again. Until then, `getState()` may return the first state or an old state, and subscribers are not called. Rejects
   * like `read()`.
   */
  readonly ready: Promise<void>
  /**
   * While a method runs, who performs it. Otherwise `null`. In a room whose relay checks tokens, nobody can pass for
   * another user.
   */
  readonly performer: Performer | null
  /**
   * While a method runs, the id of the perform: the same each time that the method runs for it, and no other perform has
   * it. Use it for what a method adds, such as `{ id: this.performId, text }`. Otherwise `null`. (Only a perform that has
   * waited for a connection for ten minutes begins anew, with another id.)
   */
  readonly performId: string | null
  /**
   * While a method runs: whether it runs in advance, to show at once what an optimistic perform will probably lead to.
   * Such a run counts for nothing, there may be many of them, and what the method performs itself in one is ignored. So
   * a method must do nothing but read and return. Otherwise `false`.
   */
  readonly optimistic: boolean
  /** What this node and the others say about themselves. */
  readonly presence: Presence
  /** This node's view of itself and of the cluster. */
  status(): Status
  /**
   * Calls `callback` with the leader's id whenever this node learns of another leader, or (`null`) that there is none.
   * Throws `INVALID_ARGUMENT` for an unknown event or a callback that is not a function.
   * @returns a function that removes the callback; it may be called at any time, also twice
   */
  on(event: 'leader', callback: (leaderId: string | null) => void): () => void
  /** Calls `callback` with the ids of the members whenever they change. */
  on(event: 'members', callback: (members: string[]) => void): () => void
  /**
   * Calls `callback` with the status when it has changed, but not for changes of the log's indexes, `pending` and the
   * numbers of frames alone.
   */
  on(event: 'status', callback: (status: Status) => void): () => void
  /** Calls `callback` with an error that belongs to no call. Without such a callback it is written to the console. */
  on(event: 'error', callback: (error: ConfluxError) => void): () => void
  /** Calls `callback` when this node's state may differ from the states of the other nodes. */
  on(event: 'divergence', callback: (divergence: Divergence<Action<M>>) => void): () => void
  /**
   * Calls `callback` with the version of the application that the cluster runs, if it is newer than this node's
   * `version`. From then on, this node's state does not change: ask the user to reload the page.
   */
  on(event: 'outdated', callback: (version: number) => void): () => void
  /**
   * Calls `callback` with every action that is committed on this node, before the subscribers are called. For all
   * actions from before the node was `ready`, `callback` is called once, without an `action`.
   */
  on(event: 'commit', callback: (commit: Commit<Action<M>>) => void): () => void
  /**
   * Calls `callback` with the provisional state when it has changed: for an optimistic perform before `perform()`
   * returns.
   */
  on(event: 'provisional', callback: (state: State) => void): () => void
  /**
   * Calls `callback` when what the nodes say about themselves has changed: at once for this node, and at most 60 times a
   * second for the others, however many they are.
   */
  on<Value = any>(event: 'presence', callback: (change: PresenceChange<Value>) => void): () => void
  /**
   * Calls `callback` with what an earlier page has performed without a connection and is refused now. Needs the option
   * `offline`. Without such a callback it is written to the console.
   */
  on(event: 'refused', callback: (refusal: Refusal) => void): () => void
  /**
   * For demos and tests: `paused` stops the node as if its tab were frozen, `isolated` cuts the node off from the others,
   * and `latency` is how many ms each message takes longer, there and back. What you leave out stays as it is.
   */
  simulate(faults: { paused?: boolean; isolated?: boolean; latency?: number }): void
  /**
   * In an elastic cluster: ends the cluster in all tabs and deletes everything that it has stored in this browser, for
   * example when the user logs out. The other tabs get an `error` event with the code `DESTROYED` and show the first
   * state, also those that stand still and come back later. Resolves when everything is deleted and this node is closed.
   * Rejects with `STORAGE_FAILED` if something cannot be deleted now: it is deleted when a page opens the cluster next.
   *
   * In a room: closes this node and deletes this browser's copy of the room. Other tabs of the room end with `DESTROYED`.
   * The relay and other devices keep theirs. Throws `UNSUPPORTED` if the node stores nothing in a browser.
   */
  destroy(): Promise<void>
  /**
   * Hands leadership over, stops this node and releases its storage. Pending performs and reads reject with `CLOSED`;
   * such a perform may still take effect. Never rejects. If you call `close` again, it returns the same promise.
   * In a fixed cluster, a voter first hands its seat to a waiting learner, for at most 5 s.
   */
  close(): Promise<void>
  /** The same with a callback. */
  close(callback: (error: null) => void): void
}

/** What methods have as `this`: the node that runs them. */
interface Judging<State, M extends Methods = Methods> extends Node<State, M> {
  readonly performId: string
}

// The arguments may be omitted if the method can be called without any.
type Rest<F> =
  [] extends Args<F>
    ? [args?: Args<F>, timeout?: number | PerformOptions]
    : [args: Args<F>, timeout?: number | PerformOptions]

// TypeScript fixes a type parameter as soon as it checks a function that needs it. So there are three for the state:
// `This` for methods that use `this`, `Declared` for the reducer's parameter, and `State` for what the reducer returns.
// One that was fixed before TypeScript found a type for it is `unknown`. `M` is `{}` until TypeScript has read the
// methods. Without this default, TypeScript would refuse a reducer that declares the types of its actions.

/** The type that the reducer declares for its state; without one, the type of what it returns. */
type Inferred<State, Declared> = unknown extends Declared ? State : Declared

/** Turns `unknown` into `never`: a parameter for which `never` is expected has the type of its default value. */
type Known<T> = unknown extends T ? never : T

/**
 * A hint, not a demand: TypeScript keeps the type of a literal such as `'ADD'` where it expects some strings and not
 * others, as with `Uppercase`. So the reducer can tell the actions apart by their `type`, without `as const`.
 */
type Creators = { [name: string]: (...args: unknown[]) => { type: Uppercase<string> } }

/** `Options` for inference: with types of its own for every function that gets or returns the state. */
interface InferredOptions<State, M extends Methods, Declared, This> extends Options<any, any> {
  methods: M & (Creators | {}) & ThisType<Judging<Inferred<any, This>>>
  reduce: (state: Known<Declared | undefined>, action: Action<M> | null) => Inferred<State, Declared>
  serialize?(state: Inferred<State, Declared>): Json
  deserialize?(saved: Json): Inferred<State, Declared>
  migrate?(state: any, fromVersion: number): Inferred<State, Declared>
}

/**
 * Makes a node. The call is synchronous: it returns the node before the node has joined its cluster.
 *
 * Throws `INVALID_OPTIONS` if an option is missing or wrong, with a message that names the option; `UNSUPPORTED`,
 * `MISSING_PEER` or `CANNOT_LOAD` if something that the node needs is missing; `NOT_JSON` or `REDUCER_FAILED` if the
 * first state is not valid.
 *
 * @param options see {@link Options}. TypeScript infers all type parameters from them.
 */
export declare function conflux<State, M extends Methods = {}, Declared = State, This = Declared>(
  options: InferredOptions<State, M, Declared, This>,
): Node<Inferred<State, Declared>, M>
export default conflux
