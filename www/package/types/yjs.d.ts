import type { Awareness } from 'y-protocols/awareness'
import type { Doc } from 'yjs'
import type { ConfluxError, Methods, Node, Options, conflux } from './index.js'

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
      /** The size of all updates when their compaction was last too large for an action. */
      size?: number
      /** How much of each Yjs client's work is stored. */
      clocks?: Record<string, number>
      /** Large updates of which some parts have arrived. */
      uploads: Record<string, { time: number; parts: string[] }>
    }

/**
 * What a perform carries: an update in base64, or a part of a large one. Pass it to
 * `prepareUpdate`.
 */
export type YjsEdit = string | { id: string; index: number; isLast: boolean; data: string }

/** What an action carries. Pass it to `storeUpdate`. */
export type YjsChange = {
  update?: string
  part?: { id: string; data: string; isLast: boolean; time: number }
  clocks?: Record<string, number>
  compact?: { count: number; update?: string; size?: number; expired: string[] }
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

/** Call this in the reducer, with the document that the method saw. Returns the new one. */
export declare function storeUpdate(stored: StoredDoc | undefined, change: YjsChange): StoredDoc

/** A new `Y.Doc` with the stored content, for example to read its text on a server. */
export declare function toDoc(stored: StoredDoc | undefined): Doc

/** A document's content as a state, for example to seed a room. */
export declare function fromDoc(doc: Doc): StoredDoc

/** The methods of a node whose whole state is one document. */
export type YjsMethods = { edit: (edit: YjsEdit) => YjsChange }

/**
 * Adds the method, the reducer and the version of a provider's own node:
 * `serveRooms(yjsOptions({ url, key, rooms }))`.
 */
export declare function yjsOptions<const Given extends object = {}>(
  options?: Given,
): Given & {
  methods: YjsMethods
  reduce(stored: StoredDoc | undefined, change: YjsChange | null): StoredDoc
  version: number
  migrate(stored: StoredDoc): StoredDoc
}

/** The options of a provider with its own node. All but `awareness` go to the node. */
export type ProviderOptions = Omit<Options<StoredDoc, YjsMethods>, 'methods' | 'reduce'> & {
  /** By default the provider creates one. */
  awareness?: Awareness
}

/** Where a document is in the state of the app's own node, and how it is edited. */
export interface FieldOptions<State, M extends Methods> {
  /** Returns the document. It must not throw if its item is missing. */
  select(state: State): StoredDoc | undefined
  /**
   * The method to perform. It gets `args`, and then the edit. The page needs it too, to show stored
   * edits offline.
   */
  method: keyof M & string
  /** Identifies the document, such as `[id]`. Default: none. */
  args?: unknown[]
  /** By default the provider creates one. */
  awareness?: Awareness
}

/** The events of a provider. */
export interface ProviderEvents {
  /** The document has the stored content. */
  synced(isSynced: true): void
  /** The same, under the name that y-websocket uses. */
  sync(isSynced: true): void
  /** The connection was made or lost. */
  status(event: { status: 'connected' | 'disconnected' }): void
  /**
   * A change was rejected, and nothing more is sent. Stop the editor, and call `retry()` or start
   * again with a new `Y.Doc`.
   */
  rejected(error: ConfluxError): void
}

/** Shares a Yjs document and its awareness, between tabs or in a room. */
export declare class ConfluxProvider<State = StoredDoc, M extends Methods = YjsMethods> {
  /** Creates a node whose state is the document. */
  constructor(create: typeof conflux, doc: Doc, options: ProviderOptions)
  /** Binds the document to one field of a node's state. */
  constructor(node: Node<State, M>, doc: Doc, options: FieldOptions<State, M>)
  /** The node. */
  readonly node: Node<State, M>
  /** The document. */
  readonly doc: Doc
  /** Carets and names, which travel as the node's presence. */
  readonly awareness: Awareness
  /**
   * Whether the document has had the stored content. It stays `true` when the connection is lost.
   */
  readonly synced: boolean
  /** The rejection that has stopped the provider, until `retry()`. */
  readonly error: ConfluxError | null
  /** After a rejection, sends everything that the document has and the others lack. */
  retry(): void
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
