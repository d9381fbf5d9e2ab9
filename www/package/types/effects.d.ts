import type { Methods, Node } from './index.js'
import type { DocumentSource, Shared } from './shared.js'

/** The names of the methods that take only an item's id. */
type TakesId<M, Id> = {
  // With method syntax this also holds for `string | number`, which `Id` is until it is inferred.
  [K in keyof M & string]: M[K] extends { method(id: Id, ...none: never[]): unknown }['method']
    ? K
    : never
}[keyof M & string]

export interface EffectOptions<State, M extends Methods, Item extends { id: string | number }> {
  /**
   * Selects the pending effects from the committed state. Each item needs an `id`, such as
   * `this.performId`.
   */
  outbox(state: State): Iterable<Item>
  /**
   * Runs one effect. If it throws or rejects, it is retried with backoff. On a server the error goes
   * to `onError`, and elsewhere it is reported as uncaught.
   *
   * An effect can run twice if its node crashes, closes or is replaced, so use `item.id` as an
   * idempotency key. Switching tabs does not repeat it. Pass `signal` to `fetch`: it aborts when
   * another node takes over.
   */
  run(item: Item, signal: AbortSignal): unknown
  /**
   * When an item should run, in ms since 1970, for example `this.now + 30_000` from its method.
   * An ISO string with a UTC offset works too. Default: at once.
   */
  due?(item: Item): number | string | undefined
  /**
   * The method that removes a finished item from the outbox. It receives the item's `id`. If it
   * gives the item another time instead, the effect runs again then.
   */
  done: TakesId<M, Item['id']>
  /**
   * Aborts the `signal` of a running effect when its item is removed or postponed. `done` is not
   * performed after an abort. Default `false`.
   */
  cancelable?: boolean
  /**
   * How many times `run` may fail before the effect is given up. The count starts again if another
   * node takes over. Default: no limit.
   */
  attempts?: number
  /** With `attempts`: the method that is performed instead of `done` after the last failure. */
  failed?: TakesId<M, Item['id']>
}

/**
 * Runs side effects, such as emails and API calls, at least once each. **Call it on every node**
 * that may lead or judge: only the current leader or judge runs effects, and its successor
 * continues them. With `createServer`, call it in `onOpen`. For several kinds of effects, call it
 * once for each outbox. Throws `INVALID_OPTIONS` if an option is missing.
 * @returns a function that stops running effects here
 */
export declare function runEffects<State, M extends Methods, Item extends { id: string | number }>(
  source: Node<State, M> | Shared<State, M> | DocumentSource<State, M>,
  options: EffectOptions<State, M, Item>,
): () => void

export {}
