import type {
  ConfluxError,
  HandedBack,
  Judging,
  Methods,
  Node,
  Options,
  Performer,
  Presence,
  RunsOn,
  conflux,
} from './index.js'
import type { MergeRule, NodeOptions, Unshared } from './stores.js'

/** The type of a document for that of `initial`. An empty list without a type takes any item. */
export type StateOf<Initial> = {
  [Key in keyof Initial]: Initial[Key] extends never[] ? any[] : Initial[Key]
}

/** A new value, or a function that returns it for the current one. */
export type Update<Value> = Value | ((current: Value) => Value)

/** A record of a list, of an object by id, or of a `Map`. */
export type ItemOf<Records> = Records extends readonly (infer Item)[]
  ? Item
  : Records extends ReadonlyMap<any, infer Item>
    ? Item
    : Records[keyof Records]

/** The id of such a record. */
export type IdOf<Records> = Records extends readonly (infer Item)[]
  ? Item extends { id: infer Id }
    ? Id
    : string | number
  : Records extends ReadonlyMap<infer Id, any>
    ? Id
    : string

/** A new record, or a function that returns it for the current one. `undefined` removes it. */
export type ItemUpdate<Item> = Item | undefined | ((current: Item) => Item | undefined)

/** The caller of a document's method, or the author of a change. */
export interface DocumentPerformer extends Performer {
  /** The `sub` of the user's token. Between tabs, and in a room without tokens, it is `anonymous`. */
  user: string
}

/** What a document's method has as `this`. `getState()` and `getProvisionalState()` both return the state that it changes. */
export interface DocumentJudge<State> extends Judging<State> {
  readonly performer: DocumentPerformer
}

/**
 * The methods of a document. Each returns the top-level keys that change, nothing, or an Error. In a
 * module of their own: `export const methods = { … } satisfies DocumentMethods<State>`.
 */
export type DocumentMethods<State> = InlineMethods<State, State>

/**
 * `Wrapped` is the state in `withArgs` and `serverOnly`, which cannot be one that is still being inferred.
 * @internal
 */
export type InlineMethods<State, Wrapped = any> = ThisType<DocumentJudge<State>> & {
  [name: string]: {
    method(...args: unknown[]): Changes<State> | Error | null | undefined | void
  }['method'] &
    RunsOn<DocumentJudge<Wrapped>>
}

/**
 * `State` is not inferred from it. No value has the second type: it only keeps TypeScript from widening
 * a result such as `{ phase: 'closed' }` before it knows the state.
 */
type Changes<State> =
  Partial<[State][State extends unknown ? 0 : never]> | (Literals & { '~hint': never })
type Literals = { [key: string]: Uppercase<string> | Literals | Literals[] }

/** A committed change: the result of `perform`, and the `action` of a history's entry. */
export interface DocumentChange {
  /** The method that has made it, if any. Pages cannot fake this. */
  method?: string
}

/**
 * A document's methods as `perform` sees them.
 * @internal
 */
export type Performed<M> = 0 extends 1 & M
  ? any
  : {
      [Name in keyof M]: (
        ...args: M[Name] extends (...args: infer A) => unknown ? A : never
      ) => DocumentChange
    }

/** The options that a page and its server have in common. The server takes them as `shared`. */
export interface DocumentRules<State, M extends Methods = Methods, Wrapped = StateOf<State>> {
  /** The value of each top-level key until somebody edits it. Keys can come and go without `version`. */
  initial?: State
  /** Rules for paths, such as `{ likes: { kind: 'counter' } }`. A change needs a higher `version`. */
  merge?: Readonly<Record<string, MergeRule>>
  /** Properties that stay in the page, such as `'nodes.*.selected'`. An object gives their defaults. */
  local?: readonly string[] | Readonly<Record<string, unknown>>
  /**
   * Functions that `perform` runs on the server, or in the leading tab, one at a time. The page also
   * runs them to show their result at once, so they must be synchronous and have no side effects.
   */
  methods?: M & InlineMethods<StateOf<State>, Wrapped>
  /** The keys of `initial` that only methods can change. */
  methodsOnly?: readonly string[]
  /**
   * Runs on the server, or in the leading tab, before a user's edit or the result of their method is
   * committed. Return `true` to accept it, and `false`, a message or an Error to reject it. Must be
   * synchronous. `change.method` names the method, if any. Calls of your backend and effects skip it.
   */
  validate?<Author extends DocumentPerformer = any>(
    change: DocumentChange & { paths: string[][] },
    state: StateOf<State>,
    // `Author` is never inferred, so a test that calls `validate` need not pass a `user`.
    performer: Performer & [Author][Author extends unknown ? 0 : never],
    next: StateOf<State>,
  ): boolean | string | Error
  /** The app's version. Default 1. */
  version?: number
  /**
   * Converts the data of an older `version`. A key that nobody has edited is absent. It fails if it
   * leaves out a stored key that the document still has: return `undefined` for a key to delete it.
   * A page also runs it to convert unsent edits, so it must have no side effects.
   */
  migrate?(stored: any, fromVersion: number): object
}

/**
 * What `onRejected` learns about a change. A stored change has no `args` and no `dropped` if Conflux
 * does not know which user made it.
 */
export interface RejectedChange {
  /**
   * The edits that are certainly not saved, and will not be sent again. `value` is the whole text
   * that the user wrote, the list of added items, or the value that was set. A removal or a move has
   * none. With `NOT_JSON`, it is the whole top-level key. In `path`, an item without an id is `*`.
   */
  dropped?: { path: string[]; value?: unknown }[] | undefined
  /** Like `dropped`, for edits whose outcome is unknown. They may have been saved. */
  unconfirmed?: { path: string[]; value?: unknown }[] | undefined
  /** With `TEXT_CONFLICT`: the texts in which this typing was saved at an estimated place. */
  estimated?: { path: string[]; value: string }[]
  /** The name of a rejected method, or `files.add` for a refused upload. */
  method?: string
  args?: unknown
}

/** The options of `createShared`. It passes the others, such as `storage`, to its node. */
export interface SharedOptions<State, M extends Methods = Methods>
  extends
    DocumentRules<State, M, any>,
    Pick<Options<any, any>, 'migratePerform' | 'view'>,
    Pick<
      NodeOptions<any>,
      | 'offline'
      | 'storage'
      | 'maxActionBytes'
      | 'maxStateBytes'
      | 'id'
      | 'members'
      | 'clusterSize'
      | 'replaceAfter'
    > {
  /** Tabs with the same name share one document. Required without `room`. */
  name?: string
  /** Shares the document between devices, in this room of your server. */
  room?: string
  /**
   * On a browser's first visit to the `room`, shows its stored state before the engine has loaded.
   * The state comes with the token from `createServer`, and `hasState` is then `true`. By default,
   * that happens if the server need not open the room for it, and there is no `headers` function,
   * `tokenUrl` or `conflux`. `true` lifts these conditions, and shows the state one round trip sooner.
   */
  firstView?: boolean
  /** More about the connection, such as the `url` of a server on another origin. */
  channel?: Partial<NodeOptions<any>['channel']>
  /**
   * Called when a change or a perform was rolled back. With it, the promise of `perform` needs no
   * `catch`. Without it, a change's error is reported as an uncaught error in a page, and logged as
   * a warning elsewhere. `TEXT_CONFLICT` is always a warning. If several calls share a connection,
   * the latest one that is still open gets the error. Also gets `NOT_SHOWN` if an attached store
   * does not take a value.
   */
  onRejected?(error: ConfluxError, change: RejectedChange): void
  /**
   * Gets what `load` could not fill in, because the document has other data there. That stays in
   * IndexedDB, and is offered on every visit until you add or discard it. The default logs a warning.
   */
  onUnshared?(unshared: Unshared<StateOf<State>>): void
  /**
   * Changes that are less than `pause` ms apart are one undo step. The default is 0. Typing in a
   * text has its own steps, with a pause of at least 1,000. `limit` is the number of steps to keep,
   * by default 100.
   */
  undo?: { pause?: number; limit?: number }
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
  /** The number of changes and files that this browser has stored for the user's other rooms. */
  readonly unsentElsewhere: number
  /** The number of changes and files that other users of this browser have stored for this room. */
  readonly unsentByOthers: number
  /** What `onRejected` has handed back, until the app dismisses it. Oldest first. */
  readonly handedBack: readonly HandedBack[]
  readonly canUndo: boolean
  readonly canRedo: boolean
  /** What methods read as `this.performer.user`. `null` while it is unknown, or access is denied. */
  readonly user: string | null
  /** What the user may do. `null` until the server has answered. While `denied`, edits stay pending. */
  readonly access: 'read' | 'write' | 'denied' | null
  /**
   * Present only while `access` is `denied`. With `login`, the user must log in, and with
   * `forbidden`, they have no access to this room. `null` if the server has failed without saying.
   */
  readonly denial?: 'login' | 'forbidden' | null
  /** The document has a newer `version`, so this page gets no more changes: ask the user to reload. */
  readonly outdated: boolean
  /** Why the engine could not load, its node has stopped, or `migrate` cannot show an older room. */
  readonly error: ConfluxError | null
}

/** A store that can be attached to a document. A Zustand store is one. */
export interface AttachableStore<State> {
  /** Returns immutable data, and the same values until they change. */
  getState(): State
  /** Replaces these top-level keys at once. Otherwise `onRejected` gets `NOT_SHOWN`. */
  setState(changes: any): unknown
  subscribe(listener: () => void): () => void
  /** The real store, if this is a wrapper. Attaching it to another document then detaches it first. */
  source?: object
}

/** A value without `readonly`, as `update` passes it. Dates, maps and sets stay read-only. */
export type Draft<Value> = Value extends Date | ReadonlyMap<any, any> | ReadonlySet<any>
  ? Value
  : Value extends object
    ? { -readonly [Key in keyof Value]: Draft<Value[Key]> }
    : Value

/** What `useShared` reads: a document, or the result of `openHistory`, which ignores edits. */
export interface SharedSource<State> {
  /** The state, with this page's unsaved changes. It is frozen. Throws in a method or `validate`. */
  get(): State
  /** Changes one key. The page shows the result at once. Throws `UNSUPPORTED` on a server. */
  set<Key extends keyof State & string>(key: Key, value: Update<State[Key]>): void
  /** Changes these keys, and keeps the others. */
  set(changes: Partial<State> | ((state: State) => Partial<State>)): void
  subscribe(callback: () => void): () => void
}

/** What add-ons take: a document of a page, or the one that a server's `onOpen` gets. */
export interface DocumentSource<State, M extends Methods = any> {
  /**
   * The committed state, without unsaved changes. A key that nobody has edited is as in `initial`.
   * The others have no `local` properties. It is frozen.
   */
  getState(): State
  /**
   * Runs a method, like a node's `perform`, but optimistic by default in a page. It keeps its order
   * with `set`, except that it overtakes the edits of a gesture with `hold`. It waits for the engine,
   * and is not an undo step. It resolves with Conflux's record of the change, not with what the
   * method has returned.
   */
  perform: Node<State, Performed<M>>['perform']
  /** Calls back when the state, `status()` or `node` has changed. Returns a function that stops that. */
  subscribe(callback: () => void): () => void
  /** Resolves with the node when the engine has loaded, also offline. */
  loaded(): Promise<Node<any, any>>
}

/** Ends a gesture with `hold`, and merges its edits. Only the first end or cancellation counts. */
export interface HeldGesture {
  (): void
  /** Ends the gesture, and discards all edits since its start. */
  cancel(): void
}

/** A shared document. Its functions need no `this`. */
export interface Shared<State, M extends Methods = any>
  extends SharedSource<State>, DocumentSource<State, M> {
  /** The same as `get()`. */
  getProvisionalState(): State
  /**
   * Calls `recipe` with a mutable draft of the state, and saves its edits as one change. If it
   * throws, nothing changes. It must not be `async`.
   */
  update(recipe: (draft: Draft<State>) => unknown): void
  /**
   * Takes over data that this device has saved. It fills the top-level keys that nobody has written,
   * and offers the rest to `onUnshared`. A device's same value counts only once. Resolves once
   * connected: with `true` if nothing is left to offer, so that you can delete your copy.
   *
   * Data over the size limit is sent in several changes. If users delete an item in between, it stays
   * deleted, and `onRejected` gets it if a part of it was not sent. Data for a key in `methodsOnly`
   * is rejected.
   */
  load(values: Partial<State> | null | undefined): Promise<boolean>
  /** Resolves when every edit and perform so far is saved, or `onRejected` has it. Never rejects. */
  settled(): Promise<void>
  status(): SharedStatus
  /** This page's presence. A value that is set before the engine has loaded is sent then. */
  readonly presence: Presence
  /** Reverts this page's last change, as far as others have not overwritten it. Never rejects. */
  undo(): Promise<void>
  redo(): Promise<void>
  /**
   * Starts a gesture for a drag-and-drop library, or joins the one that is running. Until it ends, the
   * page shows no other changes, keeps its edits to itself, and ignores `undo` and `redo`. A `perform`
   * runs at once, without those edits. If the page or document closes first, they are dropped.
   */
  gesture(options: { hold: true }): HeldGesture
  /** Starts a gesture, such as a drag, which is one undo step. Returns the function that ends it. */
  gesture(): () => void
  /**
   * Shares a store under the key `name`. Its current values are the defaults. Returns a function that
   * detaches the store, and gives it those values back.
   * @param keys by default, those in `initial[name]`, or all of `fromAtoms` and `fromWritables`
   */
  attach<Store>(
    name: string,
    store: AttachableStore<Store>,
    keys?: readonly (unknown extends Store ? string : keyof Store & string)[],
  ): () => void
  /** For events and broadcasts. It has the stored form of the state, and is `undefined` until `loaded()`. */
  readonly node: Node<any, any> | undefined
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
 * A mistake in the options throws `INVALID_OPTIONS`. In a page, most are found when the engine has
 * loaded, and become an uncaught error and `status().error`.
 * During server rendering, it opens nothing and has only `initial`.
 * A page that the browser prerenders connects when the user opens it. Until then, `ready` and changes wait.
 */
export declare function createShared<Initial extends object = {}, M extends Methods = Methods>(
  options: SharedOptions<Initial, M>,
): Shared<StateOf<Initial>, M>

/**
 * Saves an edit form. It writes only what differs between `from` and `to`, so the changes that others
 * have made meanwhile stay, and texts merge. Saving the same form again writes only what has changed
 * since. If the item has been deleted, `onRejected` gets the changed values.
 *
 * A save that was rolled back is written by the next one. So are all of the form's changes once the
 * document has the value `from` again, as after an undo. If the page has not loaded the item yet, the save
 * waits in memory, and counts as pending.
 * @param path A key, or the keys and ids that lead to the value, such as `['expenses', id]`.
 * @param values `from` is the value that the form opened with, and `to` the value to save. A property
 * that `to` lacks stays as it is, and `undefined` deletes it.
 */
export declare function saveChanges<Value>(
  document: Shared<any>,
  path: string | readonly (string | number)[],
  values: { from: Value; to: Partial<Value> },
): void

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
