import type { Methods, Node, Present, Status } from './index.js'
import type { Undo, UndoStatus } from './undo.js'

/**
 * Ties a node to a component's lifetime: `useNode(() => conflux({ … }), [room])`. Calls `make` on
 * mount, and closes the node on unmount or when `keys` change. Works in StrictMode. Returns
 * `undefined` before mount and on the server. The other hooks accept that in place of a node.
 *
 * The old node first finishes its pending performs in the background, for up to `timeout` ms
 * (default 30,000), and emits `rejected` for those it gives up. Once the keys have changed, you
 * never get the old node, so a component cannot show one room's state under another room's name.
 */
export declare function useNode<N extends { close(): unknown }>(
  make: () => N,
  keys?: readonly unknown[],
  options?: { timeout?: number },
): N | undefined

/**
 * Returns the node's status, or `undefined` without a node. Re-renders when it changes, ignoring
 * log indexes, `pending` and frame counters.
 */
export declare function useStatus<State, M extends Methods>(node: Node<State, M>): Status
export declare function useStatus<State, M extends Methods>(
  node: Node<State, M> | null | undefined,
): Status | undefined

/**
 * Returns `node.presence.all()`, or an empty array without a node, and re-renders when it changes.
 * Unchanged entries keep their identity, so `memo` components skip them.
 */
export declare function usePresence<Value = any>(
  node: Node<any, any> | null | undefined,
): readonly Present<Value>[]
/**
 * Selects from the presence list, and updates only when the selection changes. `isEqual` defaults
 * to `Object.is`.
 */
export declare function usePresence<Selected, Value = any>(
  node: Node<any, any>,
  selector: (everybody: readonly Present<Value>[]) => Selected,
  isEqual?: (a: Selected, b: Selected) => boolean,
): Selected
export declare function usePresence<Selected, Value = any>(
  node: Node<any, any> | null | undefined,
  selector: (everybody: readonly Present<Value>[]) => Selected,
  isEqual?: (a: Selected, b: Selected) => boolean,
): Selected | undefined

/** The number of pending performs (`status().pending`), or 0 without a node. */
export declare function usePending(node: Node<any, any> | null | undefined): number

/** Returns the committed state, or `undefined` without a node, and re-renders when it changes. */
export declare function useConflux<State, M extends Methods>(node: Node<State, M>): State
export declare function useConflux<State, M extends Methods>(
  node: Node<State, M> | null | undefined,
): State | undefined
/**
 * Selects from the committed state, and re-renders only when the selection changes. `isEqual`
 * defaults to `Object.is`, so pass your own if the selector returns a new object each time.
 */
export declare function useConflux<State, M extends Methods, Selected>(
  node: Node<State, M>,
  selector: (state: State) => Selected,
  isEqual?: (a: Selected, b: Selected) => boolean,
): Selected
export declare function useConflux<State, M extends Methods, Selected>(
  node: Node<State, M> | null | undefined,
  selector: (state: State) => Selected,
  isEqual?: (a: Selected, b: Selected) => boolean,
): Selected | undefined

/**
 * Like `useConflux`, for the provisional state, which includes optimistic performs as soon as
 * `perform()` returns. Use it for direct input, such as the `value` of a text field.
 */
export declare const useProvisional: typeof useConflux

/** Returns `undo.status()`: whether undo and redo are available. */
export declare function useUndo(undo: Undo<any>): UndoStatus
export declare function useUndo(undo: Undo<any> | null | undefined): UndoStatus | undefined
