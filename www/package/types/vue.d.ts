import type { MaybeRefOrGetter, ShallowRef } from 'vue'
import type { Methods, Node, Present, Status } from './index.js'
import type { Undo, UndoStatus } from './undo.js'

/**
 * A Vue composable for a node that belongs to a component: `const node = useNode(() => conflux({ … }), () => props.room)`.
 * `make` is called when the component is in a page, and the node is closed when the component goes or what `keys` returns
 * changes. Until then and on a server the ref is empty; the other composables take that.
 */
export declare function useNode<N extends { close(): unknown }>(make: () => N, keys?: () => unknown): Readonly<ShallowRef<N | undefined>>

/** The status of a node. It changes when the status does, but not for the log's indexes, `pending` and the numbers of frames alone. */
export declare function useStatus<State, M extends Methods>(node: MaybeRefOrGetter<Node<State, M>>): Readonly<ShallowRef<Status>>
export declare function useStatus<State, M extends Methods>(node: MaybeRefOrGetter<Node<State, M> | null | undefined>): Readonly<ShallowRef<Status | undefined>>

/** What the nodes say about themselves: `node.presence.all()`. Who has not changed is the same object as before. */
export declare function usePresence<Value = any>(node: MaybeRefOrGetter<Node<any, any> | null | undefined>): Readonly<ShallowRef<readonly Present<Value>[]>>

/** The committed state of a node; `undefined` as long as there is no node. */
export declare function useConflux<State, M extends Methods>(node: MaybeRefOrGetter<Node<State, M>>): Readonly<ShallowRef<State>>
export declare function useConflux<State, M extends Methods>(node: MaybeRefOrGetter<Node<State, M> | null | undefined>): Readonly<ShallowRef<State | undefined>>
/**
 * What `selector` selects from the committed state. It changes only when the selection does, as `isEqual` decides. The
 * default is `Object.is`, so a selector that builds a new object at each call needs an `isEqual` of its own.
 */
export declare function useConflux<State, M extends Methods, Selected>(
  node: MaybeRefOrGetter<Node<State, M>>,
  selector: (state: State) => Selected,
  isEqual?: (a: Selected, b: Selected) => boolean,
): Readonly<ShallowRef<Selected>>
export declare function useConflux<State, M extends Methods, Selected>(
  node: MaybeRefOrGetter<Node<State, M> | null | undefined>,
  selector: (state: State) => Selected,
  isEqual?: (a: Selected, b: Selected) => boolean,
): Readonly<ShallowRef<Selected | undefined>>

/**
 * The same with the provisional state, which has the node's optimistic performs as soon as `perform()` returns: for what
 * the user changes directly, such as the `value` of a text field.
 */
export declare function useProvisional<State, M extends Methods>(node: MaybeRefOrGetter<Node<State, M>>): Readonly<ShallowRef<State>>
export declare function useProvisional<State, M extends Methods>(node: MaybeRefOrGetter<Node<State, M> | null | undefined>): Readonly<ShallowRef<State | undefined>>
export declare function useProvisional<State, M extends Methods, Selected>(
  node: MaybeRefOrGetter<Node<State, M>>,
  selector: (state: State) => Selected,
  isEqual?: (a: Selected, b: Selected) => boolean,
): Readonly<ShallowRef<Selected>>
export declare function useProvisional<State, M extends Methods, Selected>(
  node: MaybeRefOrGetter<Node<State, M> | null | undefined>,
  selector: (state: State) => Selected,
  isEqual?: (a: Selected, b: Selected) => boolean,
): Readonly<ShallowRef<Selected | undefined>>

/** Whether there is something to undo or to redo, for the buttons: `undo.status()`. */
export declare function useUndo(undo: MaybeRefOrGetter<Undo<any>>): Readonly<ShallowRef<UndoStatus>>
export declare function useUndo(undo: MaybeRefOrGetter<Undo<any> | null | undefined>): Readonly<ShallowRef<UndoStatus | undefined>>
