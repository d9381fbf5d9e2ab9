import type { Methods, Node, Present, Status } from './index.js'
import type { Undo, UndoStatus } from './undo.js'

/**
 * A React hook for a node that belongs to a component: `useNode(() => conflux({ … }), [room])`. `make` is called when the
 * component is there, also in StrictMode, and the node is closed when the component goes or one of
 * `keys` changes. Returns `undefined` until then and on a server; the other hooks take that.
 */
export declare function useNode<N extends { close(): unknown }>(make: () => N, keys?: readonly unknown[]): N | undefined

/**
 * A React hook that returns the status of a node and renders the component again when the status changes, but not for
 * changes of the log's indexes, `pending` and the numbers of frames alone. Returns `undefined` as long as there is no node.
 */
export declare function useStatus<State, M extends Methods>(node: Node<State, M>): Status
export declare function useStatus<State, M extends Methods>(node: Node<State, M> | null | undefined): Status | undefined

/**
 * A React hook that returns what the nodes say about themselves: `node.presence.all()`. It renders the component again
 * when that changes. Who has not changed is the same object as before, so a component in `memo` renders for the others
 * only. The list is empty as long as there is no node.
 */
export declare function usePresence<Value = any>(node: Node<any, any> | null | undefined): readonly Present<Value>[]

/**
 * A React hook that returns the committed state of a node and renders the component again when the state changes.
 * Returns `undefined` as long as there is no node (`null` or `undefined`).
 */
export declare function useConflux<State, M extends Methods>(node: Node<State, M>): State
export declare function useConflux<State, M extends Methods>(node: Node<State, M> | null | undefined): State | undefined
/**
 * Returns what `selector` selects from the committed state. The component renders again only when the selection
 * changes, as `isEqual` decides. The default is `Object.is`, so a selector that builds a new object at each call
 * needs an `isEqual` of its own.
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
 * The same with the provisional state, which has the node's optimistic performs as soon as `perform()` returns: for what
 * the user changes directly, such as the `value` of a text field.
 */
export declare function useProvisional<State, M extends Methods>(node: Node<State, M>): State
export declare function useProvisional<State, M extends Methods>(node: Node<State, M> | null | undefined): State | undefined
export declare function useProvisional<State, M extends Methods, Selected>(
  node: Node<State, M>,
  selector: (state: State) => Selected,
  isEqual?: (a: Selected, b: Selected) => boolean,
): Selected
export declare function useProvisional<State, M extends Methods, Selected>(
  node: Node<State, M> | null | undefined,
  selector: (state: State) => Selected,
  isEqual?: (a: Selected, b: Selected) => boolean,
): Selected | undefined

/** Whether there is something to undo or to redo, for the buttons: `undo.status()`. */
export declare function useUndo(undo: Undo<any>): UndoStatus
export declare function useUndo(undo: Undo<any> | null | undefined): UndoStatus | undefined
