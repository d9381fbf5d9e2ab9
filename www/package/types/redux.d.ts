// @ts-ignore `createStore` works without the package `redux`, which only the enhancer's users have.
import type { StoreEnhancer } from 'redux'
import type { ConfluxError, Methods, Node, Options, Performer, conflux } from './index.js'
import type {
  Controls,
  InvertSync,
  NodeOptions,
  SharedAction,
  SharingOptions,
  StoreMethods,
} from './stores.js'

/** An action type, an action creator, an async thunk or a predicate. */
export type ActionMatcher =
  string | { type: string } | { typePrefix: string } | ((action: SharedAction) => boolean)

/**
 * Which parts and actions are shared. Give `sync`, `shared` or both. All other options go to the
 * node.
 */
export type SharedOptions<Shared> = NodeOptions<Shared> &
  SharingOptions<Shared> & {
    /**
     * The actions that load data from the app's own server or storage. They fill only what nobody
     * has written yet.
     */
    load?: ActionMatcher | readonly ActionMatcher[]
    /**
     * The actions that log the user out. The store disconnects, so that their reset deletes no
     * shared data.
     */
    logout?: ActionMatcher | readonly ActionMatcher[]
    /**
     * The slices that are shared by their actions, for counters and other data that depends on
     * order. For all other data, use `sync`. Give each slice's reducer under its key in the root
     * state. Changing the keys needs a higher `version`.
     */
    shared?: { [Key in keyof Shared]: (state: any, action: any) => Shared[Key] }
    /**
     * Shares actions besides those whose type starts with a shared key and `/`. A library's `@@`
     * action is sent only if it changes a shared slice.
     */
    predicate?(action: SharedAction): boolean
  }

/**
 * A store enhancer that shares parts of your store. `dispatch` stays synchronous.
 * @param create the default export of `conflux-wasm`, or of its `inline` or `slim` entry
 * @param options with `autoConnect: false`, shared actions stay in the page until `store.connect()`
 */
export declare function confluxEnhancer<Shared = any, Auto extends boolean = true>(
  create: typeof conflux,
  options: SharedOptions<Shared> & { autoConnect?: Auto },
): StoreEnhancer<Controls<Shared, SharedOptions<Shared>, Auto>>

/**
 * Turns the sharing options of a Redux or Zustand store into options for your server:
 * `createServer({ ...sharedOptions({ sync, merge: true, validate }), authorize })`. They also work
 * for `serveRooms`. With `channel`, they are the options of a node without a store, such as a
 * trusted judge: `conflux(sharedOptions({ sync, merge: true, validate, channel }))`.
 */
export declare function sharedOptions<Shared = any>(
  options: Omit<SharedOptions<Shared>, 'channel'> & {
    /** Left out for `createServer` and `serveRooms`. */
    channel?: SharedOptions<Shared>['channel']
    /** The app's initial state, which `validate` sees for `sync` paths that nobody has written. */
    initialState?: object
  },
): Options<Shared, StoreMethods>

/** Reverses a change to `sync` paths: `createUndo(node, { invert: invertSync })`. */
export declare const invertSync: InvertSync

/** Matches an action of the enhancer, in `addCase` or `startListening`. */
export interface EnhancerAction<Type extends string, Payload> {
  (payload: Payload): { type: Type; payload: Payload }
  readonly type: Type
  match(action: unknown): action is { type: Type; payload: Payload }
}

/**
 * Dispatched when the shared slices change from outside. `commits` is empty if a whole state has
 * arrived.
 */
export declare const sharedChanged: EnhancerAction<
  '@@conflux/changed',
  { commits: { action: SharedAction; performer: Performer }[] }
>

/**
 * Dispatched when an action from this page fails. It also rolls the shared slices back. With
 * `SYNC_CONFLICT`, only the parts in `action.dropped` have failed.
 */
export declare const actionRejected: EnhancerAction<
  '@@conflux/rejected',
  { action: SharedAction; error: { code: string; message: string } }
>

/**
 * A Redux action: a plain object with a `type`.
 * @deprecated Use `Action` from `redux`, with `confluxEnhancer`.
 */
export interface ReduxAction {
  type: string
}

/**
 * A Redux reducer.
 * @deprecated Use `Reducer` from `redux`, with `confluxEnhancer`.
 */
export type Reducer<State, A extends ReduxAction> = (state: State | undefined, action: A) => State

type Dispatch<A> = { dispatch: (action: A) => A }

/**
 * Creates node options from a Redux reducer: `conflux(reduxOptions(reducer, {...}))`. The reducer
 * receives `{ type: '@@conflux/INIT' }` for the initial state. Throws `INVALID_OPTIONS` if
 * `reducer` is not a function.
 * @deprecated Use `confluxEnhancer` with your own Redux store.
 */
export declare function reduxOptions<State, A extends ReduxAction>(
  reducer: Reducer<State, A>,
  options: Omit<Options<State, Methods>, 'methods' | 'reduce'> & {
    /**
     * Accepts actions for slices that were injected after `ready`, although their data can be lost.
     * Default `false`: `LATE_SLICE`.
     */
    allowLateSlices?: boolean
  },
): Options<State, Dispatch<A>>

/**
 * A Redux-compatible store, for react-redux, middleware and other Redux tools.
 * @deprecated Use the type of your own Redux store, with `confluxEnhancer`.
 */
export interface ConfluxStore<State, A extends ReduxAction> {
  /** The node. */
  readonly node: Node<State, Dispatch<A>>
  /** The committed state, or the past state that the user has selected in the Redux DevTools. */
  getState(): State
  /**
   * Calls `listener` after every committed action, and when the user selects another state in the
   * Redux DevTools. Returns a function that removes the listener.
   */
  subscribe(listener: () => void): () => void
  /**
   * Returns the action immediately. The state changes once the action is committed and applied on
   * this node; on failure, `onError` is called. Throws `INVALID_ARGUMENT` unless the action is a
   * plain object with a string `type`.
   */
  dispatch<B extends A>(action: B): B
  /**
   * Like `dispatch`, but returns a promise, which resolves when the action is committed and applied
   * on this node, and rejects with a `ConfluxError`.
   */
  perform(action: A): Promise<A | undefined>
  /** Always throws `UNSUPPORTED`: every node must have the same reducer. */
  replaceReducer(next: Reducer<State, A>): never
  [Symbol.observable](): {
    subscribe(observer: { next?(state: State): void }): { unsubscribe(): void }
    [Symbol.observable](): unknown
  }
}

/**
 * The options of `createStore`.
 * @deprecated Use `SharedOptions`, with `confluxEnhancer`.
 */
export interface StoreOptions<A extends ReduxAction> {
  /**
   * Called with each dispatched action that fails, and the error. The default writes the error to
   * the console.
   */
  onError?: (error: ConfluxError, action: A) => void
  /**
   * Shows each committed action, with its index, term and node, in the Redux DevTools extension if
   * installed. Time travel affects only this store, not the cluster. `name` is the instance name,
   * `Conflux` by default. Default `true`.
   */
  devTools?: boolean | { name?: string }
  /**
   * Shows the provisional state, so that `dispatch` changes the state before it returns. Default
   * `false`.
   */
  provisional?: boolean
}

/**
 * Creates a store for a node configured with `reduxOptions`.
 * @deprecated Use `confluxEnhancer` with your own Redux store.
 */
export declare function createStore<State, A extends ReduxAction>(
  node: Node<State, Dispatch<A>>,
  options?: StoreOptions<A>,
): ConfluxStore<State, A>

declare global {
  interface SymbolConstructor {
    readonly observable: symbol
  }
}

// Without this line TypeScript would export every declaration of this file.
export {}
