import type { StateCreator, StoreMutatorIdentifier } from 'zustand/vanilla'
import type { ConfluxError, conflux } from './index.js'
import type { Controls, InvertSync, NodeOptions, SharedAction, SharingOptions } from './stores.js'

/** The options of the middleware. Give `sync`, `keys` or both. All others go to the node. */
export type SharedOptions<State, Auto extends boolean = true> = NodeOptions<State> &
  SharingOptions<State> & {
    /** The default export of `conflux-wasm`, or of its `inline` or `slim` entry. */
    conflux: typeof conflux
    /**
     * The keys that you change with `operation`, for counters and other data that depends on order.
     * A `set` that changes one of them throws `INVALID_ARGUMENT`, so use `sync` for such data.
     * Changing this list needs a higher `version`.
     */
    keys?: readonly (keyof State & string)[]
    /** Called after a change was rejected and rolled back. */
    onRejected?(error: ConfluxError, action: SharedAction): void
    /** With `false`, changes stay in the page until `connect()`. Default `true`. */
    autoConnect?: Auto
  }

/** What the middleware adds to a store. */
export interface SharedApi<State, Auto extends boolean = true> {
  /**
   * Defines an update that every node applies to its latest state, so that concurrent calls all
   * count. `reducer` must be pure. It gets only the shared keys, and returns those that change.
   * Assign the result to a top-level property of the state.
   */
  operation<Args extends unknown[]>(
    reducer: (state: State, ...args: Args) => Partial<State>,
  ): (...args: Args) => void
  /**
   * Runs a synchronous function that sets data from the app's own server or storage. It fills only
   * what nobody has written yet.
   */
  load<Result>(run: () => Result): Result
  /**
   * Disconnects, and then runs a synchronous function that resets the store. The reset deletes no
   * shared data.
   */
  logout<Result>(run: () => Result): Result
  /** The node, and the functions to switch it. */
  conflux: Controls<State, NodeOptions<State>, Auto>
}

declare module 'zustand/vanilla' {
  interface StoreMutators<S, A> {
    conflux: S extends { getState(): infer State } ? S & SharedApi<State, A & boolean> : never
  }
}

/** Reverses a change to `sync` paths: `createUndo(node, { invert: invertSync })`. */
export declare const invertSync: InvertSync

/** A Zustand middleware that shares parts of a store. `set` stays synchronous. */
export declare function shared<
  State,
  Outer extends [StoreMutatorIdentifier, unknown][] = [],
  Inner extends [StoreMutatorIdentifier, unknown][] = [],
  Auto extends boolean = true,
>(
  creator: StateCreator<State, [...Outer, ['conflux', boolean]], Inner>,
  options: SharedOptions<State, Auto>,
): StateCreator<State, Outer, [['conflux', Auto], ...Inner]>
