import type { DefineComponent, MaybeRefOrGetter, Ref, ShallowRef } from 'vue'
import type { FirstView, Methods, Node, Present, StateSource, Status, Viewer } from './index.js'
import type {
  AttachableStore,
  AvatarsOptions,
  CursorsOptions,
  Shared,
  SharedSource,
  SharedStatus,
} from './shared.js'
import type { Undo, UndoStatus } from './undo.js'

/** A node, or the result of `withFirstView`. Unlike `StateSource`, it also fits a node inside a `ref`. */
export interface Readable<State> {
  getState(): State
  getProvisionalState(): State
}

/**
 * Ties a node to a component's lifetime:
 * `const node = useNode(() => conflux({ … }), () => props.room)`. Calls `make` on mount, and closes
 * the node on unmount or when the result of `keys` changes. The ref is empty before mount and on
 * the server, which the other composables accept.
 *
 * The old node first finishes its pending performs in the background, for up to `timeout` ms
 * (default 30,000), and emits `rejected` for those it gives up. Once the keys have changed, you
 * never get the old node, so a component cannot show one room's state under another room's name.
 */
export declare function useNode<N extends { close(): unknown }>(
  make: () => N,
  keys?: () => unknown,
  options?: { timeout?: number },
): Readonly<ShallowRef<N | undefined>>

/** The node's status. Log indexes, `pending` and frame counters do not trigger updates. */
export declare function useStatus<State, M extends Methods>(
  node: MaybeRefOrGetter<Node<State, M>>,
): Readonly<ShallowRef<Status>>
export declare function useStatus(
  shared: MaybeRefOrGetter<SharedSource<any>>,
): Readonly<ShallowRef<SharedStatus>>
export declare function useStatus<State, M extends Methods>(
  node: MaybeRefOrGetter<Node<State, M> | null | undefined>,
): Readonly<ShallowRef<Status | undefined>>

/** The value of `node.presence.all()`. Unchanged entries keep their identity. */
export declare function usePresence<Value = any>(
  node: MaybeRefOrGetter<Shared<any> | Node<any, any> | null | undefined>,
): Readonly<ShallowRef<readonly Present<Value>[]>>
/**
 * Selects from the presence list, and updates only when the selection changes. `isEqual` defaults
 * to `Object.is`.
 */
export declare function usePresence<Selected, Value = any>(
  node: MaybeRefOrGetter<Shared<any> | Node<any, any>>,
  selector: (everybody: readonly Present<Value>[]) => Selected,
  isEqual?: (a: Selected, b: Selected) => boolean,
): Readonly<ShallowRef<Selected>>
export declare function usePresence<Selected, Value = any>(
  node: MaybeRefOrGetter<Shared<any> | Node<any, any> | null | undefined>,
  selector: (everybody: readonly Present<Value>[]) => Selected,
  isEqual?: (a: Selected, b: Selected) => boolean,
): Readonly<ShallowRef<Selected | undefined>>

/** The number of pending performs (`status().pending`), or 0 without a node. */
export declare function usePending(
  node: MaybeRefOrGetter<Shared<any> | Node<any, any> | null | undefined>,
): Readonly<ShallowRef<number>>

/** The committed state, or `undefined` without a node. */
export declare function useConflux<State, M extends Methods>(
  node: MaybeRefOrGetter<Readable<State>>,
): Readonly<ShallowRef<State>>
export declare function useConflux<State, M extends Methods>(
  node: MaybeRefOrGetter<Readable<State> | null | undefined>,
): Readonly<ShallowRef<State | undefined>>
/**
 * Selects from the committed state, and updates only when the selection changes. `isEqual` defaults
 * to `Object.is`, so pass your own if the selector returns a new object each time.
 */
export declare function useConflux<State, M extends Methods, Selected>(
  node: MaybeRefOrGetter<Readable<State>>,
  selector: (state: State) => Selected,
  isEqual?: (a: Selected, b: Selected) => boolean,
): Readonly<ShallowRef<Selected>>
export declare function useConflux<State, M extends Methods, Selected>(
  node: MaybeRefOrGetter<Readable<State> | null | undefined>,
  selector: (state: State) => Selected,
  isEqual?: (a: Selected, b: Selected) => boolean,
): Readonly<ShallowRef<Selected | undefined>>

/**
 * Like `useConflux`, for the provisional state, which includes optimistic performs as soon as
 * `perform()` returns. Use it for direct input, such as the `value` of a text field.
 */
export declare const useProvisional: typeof useConflux

/** Returns `undo.status()`: whether undo and redo are available. */
export declare function useUndo(
  undo: MaybeRefOrGetter<SharedSource<any> | Undo<any>>,
): Readonly<ShallowRef<UndoStatus>>
export declare function useUndo(
  undo: MaybeRefOrGetter<SharedSource<any> | Undo<any> | null | undefined>,
): Readonly<ShallowRef<UndoStatus | undefined>>

/** Like `ref`, for one key of a document. Assign it, mutate it, or use it with `v-model`. */
export declare function useShared<State, Key extends keyof State & string>(
  shared: MaybeRefOrGetter<SharedSource<State>>,
  key: Key,
): Ref<State[Key]>

/**
 * Adapts a Pinia store for `attach`: `board.attach('todos', fromPinia(useTodos()), ['cards'])`.
 *
 * State can be shallow, raw, frozen or `readonly`. Where Vue does not track an object, a change replaces
 * it with a copy of the same kind. New items are plain objects.
 */
export declare function fromPinia<State extends object>(store: {
  $state: State
}): AttachableStore<State>

/**
 * Ties a document to a component's lifetime: `useDocument(() => createShared({ … }))`.
 * The first render has it already, with `initial`. Its unsaved changes are sent after an unmount.
 */
export declare function useDocument<State, M extends Methods = any>(
  create: () => Shared<State, M>,
): Readonly<ShallowRef<Shared<State, M>>>
/** `create` may also return a history, which stays open. */
export declare function useDocument<Source extends SharedSource<any>>(
  create: () => Source,
): Readonly<ShallowRef<Source>>

/** A `div` that shares the pointer, and shows those of other users over its children. */
export declare const Cursors: DefineComponent<CursorsOptions>

/** A `div` with an avatar for each user who is present. */
export declare const Avatars: DefineComponent<AvatarsOptions>

/**
 * Returns what the server's `view` returns for this user. It is `undefined` until that has arrived, and
 * after a logout or a revocation. The last view stays during a request or an outage.
 * A history has no view.
 * @param node a node, or the result of `withFirstView`
 * @param select returns the parts of the state that `view` reads. The view is requested again when
 * their content changes. By default, that is the whole state.
 */
export declare function useView<View = unknown, State = any>(
  node: MaybeRefOrGetter<Readable<State> | null | undefined>,
  select?: (state: State, user: Viewer) => unknown,
): Readonly<ShallowRef<View | undefined>>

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
