import type { FirstView, Methods, Node, Present, StateSource, Status, Viewer } from './index.js'
import type {
  AttachableStore,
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
export declare function useStatus(shared: SharedSource<any>): SharedStatus
export declare function useStatus<State, M extends Methods>(
  node: Node<State, M> | null | undefined,
): Status | undefined

/**
 * Returns `node.presence.all()`, or an empty array without a node, and re-renders when it changes.
 * Unchanged entries keep their identity, so `memo` components skip them.
 */
export declare function usePresence<Value = any>(
  node: Shared<any> | Node<any, any> | null | undefined,
): readonly Present<Value>[]
/**
 * Selects from the presence list, and updates only when the selection changes. `isEqual` defaults
 * to `Object.is`.
 */
export declare function usePresence<Selected, Value = any>(
  node: Shared<any> | Node<any, any>,
  selector: (everybody: readonly Present<Value>[]) => Selected,
  isEqual?: (a: Selected, b: Selected) => boolean,
): Selected
export declare function usePresence<Selected, Value = any>(
  node: Shared<any> | Node<any, any> | null | undefined,
  selector: (everybody: readonly Present<Value>[]) => Selected,
  isEqual?: (a: Selected, b: Selected) => boolean,
): Selected | undefined

/** The number of pending performs (`status().pending`), or 0 without a node. */
export declare function usePending(node: Shared<any> | Node<any, any> | null | undefined): number

/** Returns the committed state, or `undefined` without a node, and re-renders when it changes. */
export declare function useConflux<State, M extends Methods>(node: StateSource<State, M>): State
export declare function useConflux<State, M extends Methods>(
  node: StateSource<State, M> | null | undefined,
): State | undefined
/**
 * Selects from the committed state, and re-renders only when the selection changes. `isEqual`
 * defaults to `Object.is`, so pass your own if the selector returns a new object each time.
 */
export declare function useConflux<State, M extends Methods, Selected>(
  node: StateSource<State, M>,
  selector: (state: State) => Selected,
  isEqual?: (a: Selected, b: Selected) => boolean,
): Selected
export declare function useConflux<State, M extends Methods, Selected>(
  node: StateSource<State, M> | null | undefined,
  selector: (state: State) => Selected,
  isEqual?: (a: Selected, b: Selected) => boolean,
): Selected | undefined

/**
 * Like `useConflux`, for the provisional state, which includes optimistic performs as soon as
 * `perform()` returns. Use it for direct input, such as the `value` of a text field.
 */
export declare const useProvisional: typeof useConflux

/** Returns `undo.status()`: whether undo and redo are available. */
export declare function useUndo(undo: SharedSource<any> | Undo<any>): UndoStatus
export declare function useUndo(
  undo: SharedSource<any> | Undo<any> | null | undefined,
): UndoStatus | undefined

/** Like `useState`, for one key of a document. */
export declare function useShared<State, Key extends keyof State & string>(
  shared: SharedSource<State>,
  key: Key,
): [State[Key], (update: Update<State[Key]>) => void]

/**
 * The ids of the records under a key, in their order. It changes only when a record is added, removed
 * or moved. A list's items are identified by `id`, or by the name in the option `merge`.
 */
export declare function useSharedIds<State, Key extends keyof State & string>(
  shared: SharedSource<State>,
  key: Key,
): readonly IdOf<State[Key]>[]

/**
 * Like `useShared`, for one record under a key. It is `undefined` if no record has this id, and the
 * setter then does nothing.
 */
export declare function useSharedItem<State, Key extends keyof State & string>(
  shared: SharedSource<State>,
  key: Key,
  id: IdOf<State[Key]> | null | undefined,
): [ItemOf<State[Key]> | undefined, (update: ItemUpdate<ItemOf<State[Key]>>) => void]

/**
 * Ties a document to a component's lifetime: `useDocument(() => createShared({ … }), [room])`.
 * The first render has it already, with `initial`. Its unsaved changes are sent after an unmount.
 */
export declare function useDocument<State, M extends Methods = any>(
  create: () => Shared<State, M>,
  keys?: readonly unknown[],
): Shared<State, M>
/** `create` may also return a history, which stays open. */
export declare function useDocument<Source extends SharedSource<any>>(
  create: () => Source,
  keys?: readonly unknown[],
): Source

/** The attributes of a `div`. They are not React's own types, which an app need not have installed. */
export interface DivProps {
  children?: unknown
  className?: string | undefined
  style?: object | undefined
  /** Gets the `div`. A string is a legacy ref of React 18. */
  ref?:
    | { method(element: Div | null): unknown }['method']
    | { readonly current?: unknown }
    | string
    | null
    | undefined
  [attribute: string]: unknown
}

/** `HTMLDivElement`, without needing the DOM library. */
type Div = typeof globalThis extends { HTMLDivElement: { prototype: infer Element } }
  ? Element
  : never

/** A result of React's `forwardRef`. It is an object: render it with JSX or `createElement`. */
export interface DivComponent<Options> {
  /** JSX reads the props from this signature. `this: never` rejects a call, which would throw. */
  (this: never, props: Options & DivProps): any
  readonly $$typeof: symbol
  displayName?: string | undefined
}

/** A `div` that shares the pointer, and shows those of other users over its children. */
export declare const Cursors: DivComponent<CursorsOptions>

/** A `div` with an avatar for each user who is present. */
export declare const Avatars: DivComponent<AvatarsOptions>

/**
 * Returns what the server's `view` returns for this user. It is `undefined` until that has arrived, and
 * after a logout or a revocation. The last view stays during a request or an outage.
 * A history has no view.
 * @param node a node, or the result of `withFirstView`
 * @param select returns the parts of the state that `view` reads. The view is requested again when
 * their content changes. By default, that is the whole state.
 */
export declare function useView<View = unknown, State = any>(
  node: StateSource<State> | null | undefined,
  select?: (state: State, user: Viewer) => unknown,
): View | undefined

/**
 * Adapts writable Jotai atoms for `attach`: `board.attach('todos', fromAtoms({ items }, store))`. While it is
 * attached, an `atomWithStorage` ignores its storage, so pass its saved data to the document's `load`.
 * A stored atom that an attached atom reads ignores its storage too.
 * A promise in an ordinary atom is rejected.
 * @param store the result of `getDefaultStore()`, or of `useStore()` under a `Provider`
 */
export declare function fromAtoms<
  Atoms extends Record<
    string,
    { read: (...args: any[]) => unknown; write: (...args: any[]) => unknown }
  >,
>(
  atoms: Atoms,
  store: Record<'get' | 'set' | 'sub', (...args: any[]) => unknown>,
): AttachableStore<{ [Key in keyof Atoms]: Awaited<ReturnType<Atoms[Key]['read']>> }>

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
