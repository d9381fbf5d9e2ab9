import type { Methods, Node } from './index.js'

export interface EffectOptions<State, M extends Methods, Item extends { id: string | number }> {
  /**
   * Selects the pending effects from the committed state. Each item needs an `id`, such as
   * `this.performId`.
   */
  outbox(state: State): Iterable<Item>
  /**
   * Runs one effect, and is retried with backoff until it succeeds. Its errors are reported as
   * uncaught errors. An effect can run twice if its node crashes, closes or loses its role, so use
   * `item.id` as an idempotency key. Pass `signal` to `fetch`: it aborts when another node takes
   * over.
   */
  run(item: Item, signal: AbortSignal): unknown
  /**
   * When an item should run, in ms since 1970, for example `this.now + 30_000` from its method.
   * An ISO string with its offset works too. Default: at once.
   */
  due?(item: Item): number | string | undefined
  /** The method that removes a finished item from the outbox. It receives the item's `id`. */
  done: {
    [K in keyof M & string]: M[K] extends (id: Item['id'], ...none: never[]) => unknown ? K : never
  }[keyof M & string]
}

/**
 * Runs side effects, such as emails and API calls, at least once each. **Call it on every node**
 * that may lead or judge: only the current leader or judge runs effects, and its successor
 * continues them. Throws `INVALID_OPTIONS` if an option is missing.
 * @returns a function that stops running effects on this node
 */
export declare function runEffects<State, M extends Methods, Item extends { id: string | number }>(
  node: Node<State, M>,
  options: EffectOptions<State, M, Item>,
): () => void
