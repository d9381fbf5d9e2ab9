import type { Awareness } from 'y-protocols/awareness'
import type { Doc } from 'yjs'
import type { ConfluxError, Methods, Node, Options, conflux } from './index.js'
import type { Shared } from './shared.js'

/**
 * A Yjs document in the state. It starts as `''`, or as the result of `fromDoc`. Read it with
 * `toDoc`.
 */
export type StoredDoc =
  | string
  | {
      /** In base64. The first may be many that were compacted. */
      updates: string[]
      /** How many updates were ever stored. */
      count: number
      /** The size of the updates since the last compaction, or since the last attempt. */
      tail: number
      /** The size of the compacted document, at the last attempt that has left the updates alone. */
      size?: number
      /** How much of each Yjs client's work is stored, and marks such as `keepsDeleted`. */
      clocks?: Record<string, number>
      /** Large updates of which some parts have arrived. */
      uploads: Record<string, { time: number; parts: string[] }>
    }

/**
 * What a perform carries: an update in base64, a part of a large one, or a request for a
 * compaction. Pass it to `prepareUpdate`.
 */
export type YjsEdit =
  | string
  | {
      id: string
      index: number
      isLast: boolean
      data: string
      /** `false` if the author's `Y.Doc` keeps deleted content. */
      gc?: boolean
      /** It is the document's `initialContent`. */
      isInitial?: boolean
      /** It deletes more than it adds, so a full room accepts it. */
      isRemoval?: boolean
      /** The earlier parts are to be dropped. */
      isCancelled?: boolean
    }
  | { compact: true }

/** What an action carries. Pass it to `storeUpdate`. */
export type YjsChange = {
  update?: string
  part?: { id: string; data: string; isLast: boolean; time: number }
  clocks?: Record<string, number>
  compact?: { count: number; update?: string; size?: number; expired: string[] }
  replace?: { at: number; count: number; updates: string[] }
}

/**
 * Call this in a method, with `this`. Checks an edit, and from time to time compacts the stored
 * updates. Throws `INVALID_ARGUMENT` for a malformed edit, and `TEXT_CONFLICT` for one that builds
 * on a rejected edit.
 */
export declare function prepareUpdate(
  node: object,
  stored: StoredDoc | undefined,
  edit: YjsEdit,
): YjsChange

/**
 * Call this in the reducer, with the document that the method saw. Returns the new one. With
 * `createShared`, call it in the method.
 */
export declare function storeUpdate(stored: StoredDoc | undefined, change: YjsChange): StoredDoc

/** A new `Y.Doc` with the stored content, for example to read its text on a server. */
export declare function toDoc(stored: StoredDoc | undefined): Doc

/** A document's content as a state, for example to seed a room. */
export declare function fromDoc(doc: Doc): StoredDoc

/** The methods of a node whose whole state is one document. */
export type YjsMethods = { edit: (edit: YjsEdit) => YjsChange }

/**
 * Returns the method, the reducer and the version of a provider's own node. Use it for your server:
 * `createServer({ ...yjsOptions(), authorize })`.
 */
export declare function yjsOptions(): {
  methods: YjsMethods
  reduce(stored: StoredDoc | undefined, change: YjsChange | null): StoredDoc
  version: number
  migrate(stored: StoredDoc): StoredDoc
}
/** The same, added to the given options: `serveRooms(yjsOptions({ url, key, rooms }))`. */
export declare function yjsOptions<const Given extends object = {}>(
  options?: Given,
): Given & {
  methods: YjsMethods
  reduce(stored: StoredDoc | undefined, change: YjsChange | null): StoredDoc
  version: number
  migrate(stored: StoredDoc): StoredDoc
}

/** The options that every provider has. */
export interface DocOptions {
  /** By default the provider creates one. */
  awareness?: Awareness
  /** With `false`, the provider waits for `connect()`. */
  connect?: boolean
  /**
   * Fills the given `Y.Doc` with the content of a new document. It is inserted exactly once, however
   * many users open the document at the same time, and before `synced`.
   */
  initialContent?(doc: Doc): void
}

/** The options of a provider with its own node. All but the `DocOptions` go to the node. */
export type ProviderOptions = Omit<Options<StoredDoc, YjsMethods>, 'methods' | 'reduce'> &
  DocOptions

/** Where a document is in the state of the app's own node, and how it is edited. */
export interface FieldOptions<State, M extends Methods> extends DocOptions {
  /** Returns the document. It must not throw if its item is missing. */
  select(state: State): StoredDoc | undefined
  /**
   * The method to perform. It gets `args`, and then the edit. The page needs it too, to show stored
   * edits offline.
   */
  method: keyof M & string
  /** Identifies the document, such as `[id]`. Default: none. */
  args?: unknown[]
}

/** The events of a provider. */
export interface ProviderEvents {
  /** The document has the stored content. */
  synced(isSynced: true): void
  /** `provider.synced` has changed. */
  sync(isSynced: boolean): void
  /** The connection was made or lost. `connecting` follows a call of `connect()`. */
  status(event: { status: 'connected' | 'disconnected' | 'connecting' }): void
  /** The connection has ended. */
  'connection-close'(event: null, provider: ConfluxProvider<any, any>): void
  /** The node has emitted an error, such as `RELAY` or `UNAUTHORIZED`. */
  'connection-error'(error: ConfluxError, provider: ConfluxProvider<any, any>): void
  /**
   * A change was rejected, the room has gone back (`ROOM_ROLLED_BACK`, `ROOM_DELETED`), or the user
   * is no longer logged in (`UNAUTHORIZED`). Nothing more is sent. Stop the editor, and call `retry()`
   * or start again with a new `Y.Doc`.
   */
  rejected(error: ConfluxError): void
}

/** Shares a Yjs document and its awareness, between tabs or in a room. */
export declare class ConfluxProvider<
  State = StoredDoc,
  M extends Methods = YjsMethods,
  Source = unknown,
> {
  /** Creates a node whose state is the document. */
  constructor(create: typeof conflux, doc: Doc, options: ProviderOptions)
  /** Binds the document to one field of a node's state. */
  constructor(node: Node<State, M>, doc: Doc, options: FieldOptions<State, M>)
  /** Binds it to one field of a document of `createShared`, also before its engine has loaded. */
  constructor(shared: Source & Shared<State, M>, doc: Doc, options: FieldOptions<State, M>)
  /** The node. With `createShared`, it is `undefined` until the engine has loaded. */
  readonly node: unknown extends Source ? Node<State, M> : Node<any, any> | undefined
  /** The document. */
  readonly doc: Doc
  /** Carets and names, which travel as the node's presence. */
  readonly awareness: Awareness
  /**
   * Whether the document has caught up with the stored one. It stays `true` when the connection is
   * lost, and becomes `false` after `disconnect()` or a logout.
   */
  readonly synced: boolean
  /** The rejection that has stopped the provider, until `retry()`. */
  readonly error: ConfluxError | null
  /** `false` after `disconnect()`, or with `connect: false`, until `connect()`. */
  readonly shouldConnect: boolean
  /** Whether the provider is connected, under the name that y-websocket uses. */
  readonly wsconnected: boolean
  /** Whether it is trying to connect. */
  readonly wsconnecting: boolean
  /** Reverses `disconnect()` or `connect: false`. */
  connect(): void
  /**
   * Stops receiving changes and sharing carets. The provider's own connection to a room closes once
   * the changes so far are sent, and later ones are pending until `connect()`. Between tabs, and on
   * the app's own node, later changes are still saved.
   */
  disconnect(): void
  /**
   * After a rejection, sends the changes that are not stored. If the room has gone back, it throws
   * that error. With `force` it then sends everything that the room lacks, including deletions.
   */
  retry(options?: { force?: boolean }): void
  /** Adds a listener. */
  on<E extends keyof ProviderEvents>(event: E, listener: ProviderEvents[E]): void
  /** Adds a listener for the next event only. */
  once<E extends keyof ProviderEvents>(event: E, listener: ProviderEvents[E]): void
  /** Removes a listener. */
  off<E extends keyof ProviderEvents>(event: E, listener: ProviderEvents[E]): void
  /**
   * Stops sharing. The provider's own node closes once its pending changes are committed, or after
   * ten seconds.
   */
  destroy(): Promise<void>
}
