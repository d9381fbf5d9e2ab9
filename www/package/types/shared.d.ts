import type { ConfluxError, Node, Performer, conflux } from './index.js'
import type { MergeRule, NodeOptions } from './stores.js'

/** The type of a document for that of `initial`. An empty list without a type takes any item. */
export type StateOf<Initial> = {
  [Key in keyof Initial]: Initial[Key] extends never[] ? any[] : Initial[Key]
}

/** A new value, or a function that returns it for the current one. */
export type Update<Value> = Value | ((current: Value) => Value)

/** The options that a page and its server have in common. The server takes them as `shared`. */
export interface DocumentRules<State> {
  /** The value of each top-level key until somebody edits it. Keys can come and go without `version`. */
  initial?: State
  /** Rules for paths, such as `{ likes: { kind: 'counter' } }`. A change needs a higher `version`. */
  merge?: Readonly<Record<string, MergeRule>>
  /** Properties that stay in the page, such as `'nodes.*.selected'`. An object gives their defaults. */
  local?: readonly string[] | Readonly<Record<string, unknown>>
  /**
   * Runs on the server, or in the leading tab, before a change is committed. Return `false`, a message
   * or an Error to reject it. Must be synchronous.
   */
  validate?(
    change: { paths: string[][] },
    state: StateOf<State>,
    performer: Performer,
    next: StateOf<State>,
  ): boolean | string | Error | undefined | void
  /** The app's version. Default 1. */
  version?: number
  /**
   * Converts the data of an older `version`. A key that nobody has edited is absent. A page also runs
   * it to convert unsent edits, so it must have no side effects.
   */
  migrate?(stored: any, fromVersion: number): object
}

/** What `onRejected` learns about a change. */
export interface RejectedChange {
  /** The values that were not saved, if the error is `SYNC_CONFLICT` or they were never sent. */
  dropped?: { path: string[]; value?: unknown }[] | undefined
}

/** The options of `createShared`. It passes the others, such as `offline`, to its node. */
export interface SharedOptions<State>
  extends
    DocumentRules<State>,
    Pick<NodeOptions<any>, 'offline' | 'storage' | 'maxActionBytes' | 'id' | 'members'> {
  /** Tabs with the same name share one document. Required without `room`. */
  name?: string
  /** Shares the document between devices, in this room of your server. */
  room?: string
  /** More about the connection, such as the `url` of a server on another origin. */
  channel?: Partial<NodeOptions<any>['channel']>
  /**
   * Called when a change was rolled back. The default logs a warning. If several calls share a
   * connection, this is that of the latest one that is still open.
   */
  onRejected?(error: ConfluxError, change: RejectedChange): void
  /** The engine, which a page loads by itself. Pass it to open a document in Node.js or a worker. */
  conflux?: typeof conflux
}

/** The reference is stable until a field changes. */
export interface SharedStatus {
  /** Whether `get()` has the stored data, or the browser's cached copy of it. */
  readonly hasState: boolean
  readonly connected: boolean
  /** The number of unsaved changes, including those from before the engine has loaded. */
  readonly pending: number
  readonly canUndo: boolean
  readonly canRedo: boolean
  /** Why the engine could not load, or its node has stopped. */
  readonly error: ConfluxError | null
}

/** A store that can be attached to a document. A Zustand store is one. */
export interface AttachableStore<State> {
  /** Returns immutable data, and the same values until they change. */
  getState(): State
  /** Replaces these top-level keys at once. */
  setState(changes: any): unknown
  subscribe(listener: () => void): () => void
  /** The real store, if this is a wrapper. Attaching it to another document then detaches it first. */
  source?: object
}

/** A shared document. Its functions need no `this`. */
export interface Shared<State> {
  /** The state, with this page's unsaved changes. Do not mutate it. */
  get(): State
  /** Changes one key. The page shows the result at once. Throws `UNSUPPORTED` on a server. */
  set<Key extends keyof State & string>(key: Key, value: Update<State[Key]>): void
  /** Changes these keys, and keeps the others. */
  set(changes: Partial<State> | ((state: State) => Partial<State>)): void
  /** Calls back when `get()`, `status()` or `node` has changed. Returns a function that stops that. */
  subscribe(callback: () => void): () => void
  status(): SharedStatus
  /** Reverts this page's last change, as far as others have not overwritten it. Never rejects. */
  undo(): Promise<void>
  redo(): Promise<void>
  /** Starts a gesture, such as a drag, which is one undo step. Returns the function that ends it. */
  gesture(): () => void
  /**
   * Shares a store under the key `name`. Its current values are the defaults. Returns a function that
   * detaches the store, and gives it those values back.
   * @param keys by default, all that are not functions
   */
  attach<Store>(
    name: string,
    store: AttachableStore<Store>,
    keys?: readonly (keyof Store & string)[],
  ): () => void
  /** For files, history and presence. It is `undefined` until the engine has loaded. */
  readonly node: Node<any, any> | undefined
  /** Resolves with `node` when the engine has loaded, also offline. */
  loaded(): Promise<Node<any, any>>
  /** Resolves when `get()` has caught up with the other tabs, or with the server. */
  ready(): Promise<void>
  /**
   * Detaches the stores, and closes the connection unless the page uses it elsewhere. Unsaved changes
   * get ten seconds to be sent.
   */
  close(): Promise<void>
}

/**
 * Opens a document that tabs or devices share. Calls with the same name, room and user share one
 * connection in a page. Elsewhere, a call with a function in `channel` has its own.
 * During server rendering, it opens nothing and has only `initial`.
 */
export declare function createShared<Initial extends object = {}>(
  options: SharedOptions<Initial>,
): Shared<StateOf<Initial>>

export interface AvatarsOptions {
  /** A document or a node. */
  of: Shared<any> | Node<any, any> | null | undefined
}

/** A canvas shows its point `[a, b]` at `[a * zoom + x, b * zoom + y]`, in CSS pixels. */
export interface CanvasView {
  x?: number
  y?: number
  zoom?: number
}

export interface CursorsOptions extends AvatarsOptions {
  /** How far the element's canvas is panned and zoomed in this page. */
  view?: CanvasView | (() => CanvasView) | undefined
  /** Tells several elements of one document apart. */
  area?: string | undefined
}

/** `HTMLElement`, without needing the DOM library: a server's types import this file. */
type PageElement = typeof globalThis extends { HTMLElement: { prototype: infer Element } }
  ? Element
  : never

/** Has the shape of a Svelte action's result. */
export interface Widget<Options> {
  update(options: Options): void
  destroy(): void
}

/** Shares the pointer while it is over this element, and shows the pointers of other users there. */
export declare function cursors(
  element: PageElement,
  options: CursorsOptions,
): Widget<CursorsOptions>

/** Shows an avatar for each user who is present, at the end of this element. */
export declare function avatars(
  element: PageElement,
  options: AvatarsOptions,
): Widget<AvatarsOptions>
