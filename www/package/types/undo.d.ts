import type { Action, Methods, Node, PerformOptions } from './index.js'

type Args<F> = F extends (...args: infer A) => unknown ? A : never
type Rest<F> =
  [] extends Args<F>
    ? [args?: Args<F>, options?: number | PerformOptions]
    : [args: Args<F>, options?: number | PerformOptions]

/** A perform: the name of a method, and its arguments. */
export type Inverse<M extends Methods> = { [K in keyof M & string]: [name: K, args?: [...Args<M[K]>]] }[keyof M & string]

export interface UndoOptions<State, M extends Methods> {
  /**
   * Says which perform undoes an action; nothing if it cannot be undone. `before` is the committed state in front of the
   * action, such as the place from which something was moved. Called when the action is committed.
   */
  invert(action: Action<M>, before: State): Inverse<M> | null | undefined
  /** How many steps are kept. Default 100. */
  limit?: number
}

export interface UndoStatus {
  readonly canUndo: boolean
  readonly canRedo: boolean
}

/** What the user here has done, step by step. It is gone when the page is loaded again. */
export interface Undo<M extends Methods> {
  /**
   * `node.perform`, for whatever can be undone. What rejects with `TIMEOUT` cannot, even if it takes effect later.
   */
  perform<K extends keyof M & string>(name: K, ...rest: Rest<M[K]>): Promise<Action<M> | undefined>
  /**
   * What is performed from now on is one step, such as all moves of a drag, until the function that this returns is
   * called.
   */
  group(): () => void
  /**
   * Undoes the last step: performs the inverse of everything in it, the last first. How to undo something is known when it
   * was committed, so a step that is still pending is waited for. Rejects if a method refuses, for example because somebody
   * else has deleted what was moved; the step is gone then.
   */
  undo(): Promise<void>
  /** Does again what was undone last. Nothing is left of it once something else had an effect. */
  redo(): Promise<void>
  /** Whether there is something to undo or to redo: the same object until that changes. */
  status(): UndoStatus
  /** Calls `callback` when `status()` has changed. Returns a function that removes it. */
  subscribe(callback: () => void): () => void
  /** Lets go of the node, which stays open. */
  close(): void
}

/**
 * Keeps what is performed through it, so that the user can undo it while others go on. Throws `INVALID_OPTIONS` if `invert`
 * is not a function.
 */
export declare function createUndo<State, M extends Methods>(node: Node<State, M>, options: UndoOptions<State, M>): Undo<M>
