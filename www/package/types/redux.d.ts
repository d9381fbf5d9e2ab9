// @ts-ignore `sharedOptions` works without the package `redux`, which only the enhancer's users have.
import type { StoreEnhancer } from 'redux'
import type { Options, Performer, conflux } from './index.js'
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
 * `createServer({ ...sharedOptions({ sync, validate }), authorize })`. They also work
 * for `serveRooms`. With `channel`, they are the options of a node without a store, such as a
 * trusted judge: `conflux(sharedOptions({ sync, validate, channel }))`.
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
