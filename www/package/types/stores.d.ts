import type { Methods, Node, Options, Performer } from './index.js'
import type { Inverse, Undo } from './undo.js'

/** A shared action. */
export interface SharedAction {
  type: string
  [key: string]: unknown
}

/**
 * What `validate` gets: a shared action, or the description of a change to `sync` paths, whose type
 * is `@@conflux/change`.
 */
export interface ValidatedAction extends SharedAction {
  /** The name of the action that made the change. The page chooses it, so do not trust it. */
  label?: any
  /**
   * The path of each value that the change sets, deletes or moves. An array's item is named by its
   * id.
   */
  paths?: string[][]
}

/** Data that this device has loaded, and that the shared data has replaced. */
export interface Unshared<Shared> {
  /** The loaded values, at their `sync` paths. */
  data: Partial<Shared>
  /**
   * Adds the items and properties that the shared data lacks, as one change, and then deletes the
   * stored copy. If that change is rejected, the copy stays. If both sides have changed a value, the
   * shared one stays, and the other is reported as `SYNC_CONFLICT`.
   */
  add(): Promise<void>
  /** Deletes the stored copy. */
  discard(): Promise<void>
}

/**
 * `invert` for `createUndo`, which reverses changes to `sync` paths. It reverts what nobody else
 * has changed since.
 */
export type InvertSync = (action: SharedAction, before: any) => Inverse<StoreMethods> | null

/** The methods of a store's node. */
export type StoreMethods = { dispatch: (action: SharedAction) => SharedAction }

/** The node of a store. Its state has the shared keys. */
export type StoreNode<Shared> = Node<Shared, StoreMethods>

/** The options of a node that a store does not set itself. */
export type NodeOptions<Shared> = Omit<
  Options<Shared, StoreMethods>,
  'methods' | 'reduce' | 'migrate' | 'migrateAction' | 'migratePerform' | 'optimistic'
>

/**
 * How the value at a path merges. A string names the id property of a list's items. `false` is like
 * the kind `whole`, but always sends all of the value.
 * - `keyed`: a list whose items are identified by their id, or by their value
 * - `positional`: a list whose items are identified by their index
 * - `whole`: the last writer wins
 * - `counter`: a number whose concurrent changes add up
 * - `text`: a string in which several users can type at once
 * - `date`, `map`, `set`: a `Date`, `Map` or `Set`
 */
export type MergeRule =
  | string
  | false
  | {
      readonly kind: 'keyed' | 'positional' | 'whole' | 'counter' | 'text' | 'date' | 'map' | 'set'
    }

/** Options for both Redux and Zustand. */
export interface SharingOptions<Shared> {
  /**
   * The paths whose changes are shared, such as `'notes.items'`. Lists merge item by item, edits
   * follow items that move between lists, and all dispatches of a synchronous handler are one change.
   * Changing this list needs a higher `version`.
   */
  sync?: readonly string[]
  /**
   * Properties inside `sync` paths that stay in the page, such as `'nodes.*.selected'`. An item
   * from another page lacks them. To give it defaults, pass an object:
   * `{ 'nodes.*.selected': false }`.
   */
  local?: readonly string[] | Readonly<Record<string, unknown>>
  /**
   * Rules for how the values in `sync` paths merge: `{ 'tracks.*.steps': { kind: 'positional' } }`.
   * `true` is the same as no rules. Changing the rules needs a higher `version`.
   */
  merge?: true | Readonly<Record<string, MergeRule>>
  /**
   * Recomputes local state, such as a copy or an index of shared data. It runs after remote
   * changes, rollbacks and loads, before subscribers. Return the top-level keys that change.
   */
  derive?(state: any, previous: any): object | undefined | void
  /**
   * Called if the shared data has replaced what this device first showed, and lacks some of it.
   * That stays in IndexedDB, and every page load calls this again, until you add or discard it.
   * The default logs a warning.
   */
  onUnshared?(unshared: Unshared<Shared>): void
  /**
   * Runs on the leader or judge before an action or change is committed. Return `true` to accept it,
   * and `false`, a message or an Error to reject it. Must be synchronous.
   * @param next the state after a change to `sync` paths; `undefined` for an action
   * @param method the name in `methods` of the method that has returned the action, if any
   */
  validate?(
    action: ValidatedAction,
    state: Shared,
    performer: Performer,
    next: Shared | undefined,
    method?: string,
  ): boolean | string | Error
  /**
   * Creates the undo history of each node: `(node) => createUndo(node, { invert: invertSync })`. It
   * records all changes to `sync` paths.
   */
  undo?(node: StoreNode<any>): Undo<StoreMethods>
  /** Further methods of the node, for example for shared text. They return shared actions. */
  methods?: Methods
  /**
   * Converts the shared state of an older `version`. It fails if it leaves out a stored key or
   * path that is still shared. One that is new or `undefined` gets its initial state. A `sync` path
   * that nobody has written is absent. By default the state is kept as it is.
   */
  migrate?(state: any, fromVersion: number): { [Key in keyof Shared]?: Shared[Key] | undefined }
  /**
   * Allows `load` and `importState` to fill Redux's `shared` slices and Zustand's `keys`. `validate`
   * sees that as the action `@@conflux/import`. In a room, the server needs this option too. Default
   * `false`, or `true` with Redux's `load`.
   */
  allowImport?: boolean
}

/** Connects a store to a cluster or room. `Auto` is the option `autoConnect`. */
export interface Controls<Shared, Changes, Auto extends boolean = true> {
  /** The latest node. With `autoConnect: false`, there is none until `connect()`. */
  readonly node: Auto extends true ? StoreNode<Shared> : StoreNode<Shared> | undefined
  /** The latest node's undo history, with the option `undo`. */
  readonly undo: Undo<StoreMethods> | undefined
  /**
   * Starts a gesture, such as a drag, and returns the function that ends it. Its changes are one
   * undo step, and those that have not been sent yet are folded into one.
   */
  gesture(): () => void
  /**
   * Connects with these changes to the options, for example to another room. If only the reducers
   * change, the node stays.
   */
  connect(this: object, changes?: Partial<Changes>): StoreNode<Shared>
  /**
   * Resets the shared parts in this page only, and closes the node once its pending actions are
   * committed, or after ten seconds. Shared actions are rejected until the next `connect()`.
   */
  disconnect(): Promise<void>
  /**
   * Moves persisted data into Redux's `shared` slices or Zustand's `keys`. For `sync` paths, use
   * `load` or hydration instead. Imports the keys of `state` that no action or import has changed
   * yet, and resolves with their names, so that you know when the old copy can be deleted. Needs
   * `allowImport`. If `state` is a promise, shared actions wait for it.
   */
  importState(state: object | undefined): Promise<string[]>
}
