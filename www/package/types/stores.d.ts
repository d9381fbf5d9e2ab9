import type { Node, Options, Performer } from './index.js'

/** A shared action. */
export interface SharedAction {
  type: string
  [key: string]: unknown
}

/** The methods of a store's node. */
export type StoreMethods = { dispatch: (action: SharedAction) => SharedAction }

/** The node of a store. Its state has the shared keys. */
export type StoreNode<Shared> = Node<Shared, StoreMethods>

/** The options of a node that a store does not set itself. */
export type NodeOptions<Shared> = Omit<Options<Shared, StoreMethods>, 'methods' | 'reduce' | 'migrate' | 'migrateAction' | 'migratePerform' | 'optimistic'>

/** Options for both Redux and Zustand. */
export interface SharingOptions<Shared> {
  /**
   * Runs on the leader or judge before an action is committed. Return `false`, a message or an Error to reject the action.
   * Any other result accepts it. Must be synchronous.
   */
  validate?(action: SharedAction, state: Shared, performer: Performer): boolean | string | Error | undefined | void
  /** Converts the shared state of an older `version`. Missing keys get their initial state. By default the state is kept as it is. */
  migrate?(state: any, fromVersion: number): Partial<Shared>
  /** Allows `importState`, which sets whole slices. Default `false`. */
  allowImport?: boolean
}

/** Connects a store to a cluster or room. `Auto` is the option `autoConnect`. */
export interface Controls<Shared, Changes, Auto extends boolean = true> {
  /** The latest node. With `autoConnect: false`, there is none until `connect()`. */
  readonly node: Auto extends true ? StoreNode<Shared> : StoreNode<Shared> | undefined
  /** Connects with these changes to the options, for example to another room. If only the reducers change, the node stays. */
  connect(this: object, changes?: Partial<Changes>): StoreNode<Shared>
  /**
   * Resets the shared keys in this page only, and closes the node once its pending actions are committed, or after ten
   * seconds. Shared actions are rejected until the next `connect()`.
   */
  disconnect(): Promise<void>
  /** Imports those shared keys of `state` that no action or import has changed yet. Resolves with their names. Needs `allowImport`. If `state` is a promise, shared actions wait for it. */
  importState(state: object | undefined): Promise<string[]>
}
