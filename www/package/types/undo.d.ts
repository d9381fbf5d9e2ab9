import type { Action, Methods, Node, PerformOptions } from './index.js'

type Args<F> = F extends (...args: infer A) => unknown ? A : never
type Rest<F> =
  [] extends Args<F>
    ? [args?: Args<F>, options?: number | PerformOptions<Args<F>>]
    : [args: Args<F>, options?: number | PerformOptions<Args<F>>]

/** A perform: the name of a method, and its arguments. */
export type Inverse<M extends Methods> = {
  [K in keyof M & string]: [name: K, args?: [...Args<M[K]>]]
}[keyof M & string]

export interface UndoOptions<State, M extends Methods> {
  /**
   * Returns the perform that undoes an action, or nothing if it cannot be undone. `before` is the
   * state before the action. Called when the action commits, and with the predicted action if the
   * user undoes it earlier. It must be pure.
   */
  invert(action: Action<M>, before: State): Inverse<M> | null | undefined
  /** The maximum number of undo steps. Default 100. */
  limit?: number
  /**
   * Merges consecutive performs with the same method and `latest` key into one step, until the user
   * pauses for this long, in ms. Default 0: each perform outside a group is a step.
   */
  pause?: number
}

export interface UndoStatus {
  readonly canUndo: boolean
  readonly canRedo: boolean
}

/** The local user's undo history. It does not survive a reload. */
export interface Undo<M extends Methods> {
  /**
   * Like `node.perform`, but records an undo step. A perform that times out is not recorded, even
   * if it commits later.
   */
  perform<K extends keyof M & string>(
    name: K,
    ...rest: Rest<M[K]>
  ): Promise<Action<Pick<M, K>> | undefined>
  /**
   * Groups performs into one step, such as all moves of a drag, until you call the returned
   * function or start another group. After an undo, the group continues with a new step.
   */
  group(): () => void
  /**
   * Undoes the last step by performing its inverses in reverse order. Optimistic performs are
   * undone on screen at once, even while they are pending. If a method rejects, for example after
   * another user's edit, this rejects and the step is discarded.
   */
  undo(): Promise<void>
  /** Redoes the last undone step. A new perform that takes effect clears the redo history. */
  redo(): Promise<void>
  /** Whether undo and redo are available. The reference is stable until that changes. */
  status(): UndoStatus
  /** Calls `callback` when `status()` has changed. Returns a function that removes it. */
  subscribe(callback: () => void): () => void
  /** Detaches from the node without closing it. */
  close(): void
}

/**
 * Creates an undo history for one user's performs, which works while others keep editing. Throws
 * `INVALID_OPTIONS` if an option is invalid.
 */
export declare function createUndo<State, M extends Methods>(
  node: Node<State, M>,
  options: UndoOptions<State, M>,
): Undo<M>
