import type { Signal, WritableSignal } from '@angular/core'
import type { FirstView, Methods, Node, Present, Status } from './index.js'
import type { Shared, SharedSource, SharedStatus } from './shared.js'

/** A value, a signal, or a function that reads signals. */
export type MaybeSignal<T> = T | (() => T)

/**
 * Like `signal`, for one key of a document. It needs no injection context. With a history, `set` and
 * `update` do nothing.
 */
export declare function sharedSignal<State, Key extends keyof State & string>(
  shared: MaybeSignal<SharedSource<State>>,
  key: Key,
): WritableSignal<State[Key]>

/** The document's status, for loading screens, connection indicators and undo buttons. */
export declare function sharedStatus(shared: MaybeSignal<Shared<any>>): Signal<SharedStatus>
/** The status of a node or history. Log indexes and frame counters do not trigger updates. */
export declare function sharedStatus<State, M extends Methods>(
  node: MaybeSignal<Node<State, M>>,
): Signal<Status>

/** The value of `presence.all()`. Unchanged entries keep their identity. */
export declare function sharedPresence<Value = any>(
  shared: MaybeSignal<Shared<any> | Node<any, any> | null | undefined>,
): Signal<readonly Present<Value>[]>

/**
 * Ties a document to the lifetime of a component or service: `injectDocument(() => createShared({ … }))`.
 * Call it in an injection context. When a signal that `create` reads has changed, the document is
 * replaced. Unsaved changes are still sent after it has closed. It runs outside `NgZone`, so write to
 * signals in callbacks such as `onRejected`.
 */
export declare function injectDocument<State, M extends Methods = any>(
  create: () => Shared<State, M>,
): Signal<Shared<State, M>>

/**
 * Makes a document show a state that the server has rendered, with the user's edits on it, until the
 * document has caught up. Only those edits are sent.
 */
export declare function withFirstView<State, M extends Methods = any>(
  shared: Shared<State, M>,
  first: FirstView<Partial<State>>,
): Shared<State, M>
