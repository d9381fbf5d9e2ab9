import type { Methods, Node, Present, Status } from './index.js'
import type { Undo, UndoStatus } from './undo.js'

type MaybeGetter<T> = T | (() => T)

/** Something reactive: read `current` in the markup, in `$derived` or in `$effect`. */
export interface Current<T> {
  readonly current: T
}

/**
 * A node that belongs to a Svelte component: `const node = useNode(() => conflux({ … }))`. `make` is called when the component
 * is in a page, and the node is closed when the component goes. Until then and on a server `current` is `undefined`; give
 * the other functions `() => node.current`.
 */
export declare function useNode<N extends { close(): unknown }>(make: () => N): Current<N | undefined>

/** The status of a node. It changes when the status does, but not for the log's indexes, `pending` and the numbers of frames alone. */
export declare function useStatus<State, M extends Methods>(node: MaybeGetter<Node<State, M>>): Current<Status>
export declare function useStatus<State, M extends Methods>(node: MaybeGetter<Node<State, M> | null | undefined>): Current<Status | undefined>

/** What the nodes say about themselves: `node.presence.all()`. Who has not changed is the same object as before. */
export declare function usePresence<Value = any>(node: MaybeGetter<Node<any, any> | null | undefined>): Current<readonly Present<Value>[]>

/** The committed state of a node; `undefined` as long as there is no node. */
export declare function useConflux<State, M extends Methods>(node: MaybeGetter<Node<State, M>>): Current<State>
export declare function useConflux<State, M extends Methods>(node: MaybeGetter<Node<State, M> | null | undefined>): Current<State | undefined>
/**
 * What `selector` selects from the committed state. It changes only when the selection does, as `isEqual` decides. The
 * default is `Object.is`, so a selector that builds a new object at each call needs an `isEqual` of its own.
 */
export declare function useConflux<State, M extends Methods, Selected>(
  node: MaybeGetter<Node<State, M>>,
  selector: (state: State) => Selected,
  isEqual?: (a: Selected, b: Selected) => boolean,
): Current<Selected>
export declare function useConflux<State, M extends Methods, Selected>(
  node: MaybeGetter<Node<State, M> | null | undefined>,
  selector: (state: State) => Selected,
  isEqual?: (a: Selected, b: Selected) => boolean,
): Current<Selected | undefined>

/**
 * The same with the provisional state, which has the node's optimistic performs as soon as `perform()` returns: for what
 * the user changes directly, such as the `value` of a text field.
 */
export declare function useProvisional<State, M extends Methods>(node: MaybeGetter<Node<State, M>>): Current<State>
export declare function useProvisional<State, M extends Methods>(node: MaybeGetter<Node<State, M> | null | undefined>): Current<State | undefined>
export declare function useProvisional<State, M extends Methods, Selected>(
  node: MaybeGetter<Node<State, M>>,
  selector: (state: State) => Selected,
  isEqual?: (a: Selected, b: Selected) => boolean,
): Current<Selected>
export declare function useProvisional<State, M extends Methods, Selected>(
  node: MaybeGetter<Node<State, M> | null | undefined>,
  selector: (state: State) => Selected,
  isEqual?: (a: Selected, b: Selected) => boolean,
): Current<Selected | undefined>

/** Whether there is something to undo or to redo, for the buttons: `undo.status()`. */
export declare function useUndo(undo: MaybeGetter<Undo<any>>): Current<UndoStatus>
export declare function useUndo(undo: MaybeGetter<Undo<any> | null | undefined>): Current<UndoStatus | undefined>
