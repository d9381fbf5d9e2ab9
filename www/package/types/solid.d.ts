import type { Accessor } from 'solid-js'
import type { FirstView, Methods, Node, Present, StateSource, Status, Viewer } from './index.js'
import type {
  AvatarsOptions,
  CursorsOptions,
  IdOf,
  ItemOf,
  ItemUpdate,
  Shared,
  SharedSource,
  SharedStatus,
  Update,
} from './shared.js'
import type { Undo, UndoStatus } from './undo.js'

type MaybeAccessor<T> = T | Accessor<T>

/**
 * Ties a node to a component's lifetime:
 * `const node = useNode(() => conflux({ … }), () => props.room)`. Calls `make` on mount, and closes
 * the node on unmount or when the result of `keys` changes. The value is `undefined` before mount
 * and on the server, which the other primitives accept.
 *
 * The old node first finishes its pending performs in the background, for up to `timeout` ms
 * (default 30,000), and emits `rejected` for those it gives up. Once the keys have changed, you
 * never get the old node, so a component cannot show one room's state under another room's name.
 */
export declare function useNode<N extends { close(): unknown }>(
  make: () => N,
  keys?: () => unknown,
  options?: { timeout?: number },
): Accessor<N | undefined>

/** The node's status. Log indexes, `pending` and frame counters do not trigger updates. */
export declare function useStatus<State, M extends Methods>(
  node: MaybeAccessor<Node<State, M>>,
): Accessor<Status>
export declare function useStatus(shared: MaybeAccessor<SharedSource<any>>): Accessor<SharedStatus>
export declare function useStatus<State, M extends Methods>(
  node: MaybeAccessor<Node<State, M> | null | undefined>,
): Accessor<Status | undefined>

/** The value of `node.presence.all()`. Unchanged entries keep their identity. */
export declare function usePresence<Value = any>(
  node: MaybeAccessor<Shared<any> | Node<any, any> | null | undefined>,
): Accessor<readonly Present<Value>[]>
/**
 * Selects from the presence list, and updates only when the selection changes. `isEqual` defaults
 * to `Object.is`.
 */
export declare function usePresence<Selected, Value = any>(
  node: MaybeAccessor<Shared<any> | Node<any, any>>,
  selector: (everybody: readonly Present<Value>[]) => Selected,
  isEqual?: (a: Selected, b: Selected) => boolean,
): Accessor<Selected>
export declare function usePresence<Selected, Value = any>(
  node: MaybeAccessor<Shared<any> | Node<any, any> | null | undefined>,
  selector: (everybody: readonly Present<Value>[]) => Selected,
  isEqual?: (a: Selected, b: Selected) => boolean,
): Accessor<Selected | undefined>

/** The number of pending performs (`status().pending`), or 0 without a node. */
export declare function usePending(
  node: MaybeAccessor<Shared<any> | Node<any, any> | null | undefined>,
): Accessor<number>

/** The committed state, or `undefined` without a node. */
export declare function useConflux<State, M extends Methods>(
  node: MaybeAccessor<StateSource<State, M>>,
): Accessor<State>
export declare function useConflux<State, M extends Methods>(
  node: MaybeAccessor<StateSource<State, M> | null | undefined>,
): Accessor<State | undefined>
/**
 * Selects from the committed state, and updates only when the selection changes. `isEqual` defaults
 * to `Object.is`, so pass your own if the selector returns a new object each time.
 */
export declare function useConflux<State, M extends Methods, Selected>(
  node: MaybeAccessor<StateSource<State, M>>,
  selector: (state: State) => Selected,
  isEqual?: (a: Selected, b: Selected) => boolean,
): Accessor<Selected>
export declare function useConflux<State, M extends Methods, Selected>(
  node: MaybeAccessor<StateSource<State, M> | null | undefined>,
  selector: (state: State) => Selected,
  isEqual?: (a: Selected, b: Selected) => boolean,
): Accessor<Selected | undefined>

/**
 * Like `useConflux`, for the provisional state, which includes optimistic performs as soon as
 * `perform()` returns. Use it for direct input, such as the `value` of a text field.
 */
export declare const useProvisional: typeof useConflux

/** Returns `undo.status()`: whether undo and redo are available. */
export declare function useUndo(
  undo: MaybeAccessor<SharedSource<any> | Undo<any>>,
): Accessor<UndoStatus>
export declare function useUndo(
  undo: MaybeAccessor<SharedSource<any> | Undo<any> | null | undefined>,
): Accessor<UndoStatus | undefined>

/** Like `createSignal`, for one key of a document. */
export declare function useShared<State, Key extends keyof State & string>(
  shared: MaybeAccessor<SharedSource<State>>,
  key: Key,
): [Accessor<State[Key]>, (update: Update<State[Key]>) => State[Key]]

/**
 * The ids of the records under a key, in their order. It changes only when a record is added, removed
 * or moved. A list's items are identified by `id`, or by the name in the option `merge`.
 */
export declare function useSharedIds<State, Key extends keyof State & string>(
  shared: MaybeAccessor<SharedSource<State>>,
  key: Key,
): Accessor<readonly IdOf<State[Key]>[]>

/**
 * Like `useShared`, for one record under a key. It is `undefined` if no record has this id, and the
 * setter then does nothing.
 */
export declare function useSharedItem<State, Key extends keyof State & string>(
  shared: MaybeAccessor<SharedSource<State>>,
  key: Key,
  id: MaybeAccessor<IdOf<State[Key]> | null | undefined>,
): [Accessor<ItemOf<State[Key]> | undefined>, (update: ItemUpdate<ItemOf<State[Key]>>) => void]

/**
 * Ties a document to a component's lifetime: `useDocument(() => createShared({ … }))`.
 * The first render has it already, with `initial`. Its unsaved changes are sent after an unmount.
 */
export declare function useDocument<State, M extends Methods = any>(
  create: () => Shared<State, M>,
): Accessor<Shared<State, M>>
/** `create` may also return a history, which stays open. */
export declare function useDocument<Source extends SharedSource<any>>(
  create: () => Source,
): Accessor<Source>

/** Shows the pointers of other users: `<div ref={cursors(() => ({ of: board }))}>`. */
export declare function cursors(options: Accessor<CursorsOptions>): (element: HTMLElement) => void

/** Shows who is present: `<div ref={avatars(() => ({ of: board }))} />`. */
export declare function avatars(options: Accessor<AvatarsOptions>): (element: HTMLElement) => void

/**
 * Returns what the server's `view` returns for this user. It is `undefined` until that has arrived, and
 * after a logout or a revocation. The last view stays during a request or an outage.
 * A history has no view.
 * @param node a node, or the result of `withFirstView`
 * @param select returns the parts of the state that `view` reads. The view is requested again when
 * their content changes. By default, that is the whole state.
 */
export declare function useView<View = unknown, State = any>(
  node: MaybeAccessor<StateSource<State> | null | undefined>,
  select?: (state: State, user: Viewer) => unknown,
): Accessor<View | undefined>

/**
 * For `useConflux` and `useProvisional`: shows a state that the server has rendered, until the node has
 * a state and has caught up, is offline or has pending performs. It is never stored or sent.
 */
export declare function withFirstView<State>(
  node: Node<State, any> | null | undefined,
  first: FirstView<State>,
): StateSource<State>
/**
 * Makes a document show a state that the server has rendered, with the user's edits on it, until the
 * document has caught up. Only those edits are sent.
 */
export declare function withFirstView<State, M extends Methods = any>(
  shared: Shared<State, M>,
  first: FirstView<Partial<State>>,
): Shared<State, M>
/** Returns a history as it is, because it already has its state. */
export declare function withFirstView<Source extends SharedSource<any>>(
  source: Source,
  first: FirstView<Partial<ReturnType<Source['get']>>>,
): Source
