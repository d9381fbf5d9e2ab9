import type { Methods, Node } from './index.js'

export interface EffectOptions<State, M extends Methods, Item extends { id: string | number }> {
  /** What has to be done, of the committed state: a list whose items have an `id`, such as `this.performId`. */
  outbox(state: State): Iterable<Item>
  /**
   * Does it. It is repeated, after growing pauses, until it succeeds; what it throws is reported like an uncaught error. It
   * may happen twice, when the node that does it dies, closes or loses its role. So give the service `item.id`, if it can tell
   * repetitions by such a key, and pass `signal` on to `fetch`: it is aborted when another node takes over.
   */
  run(item: Item, signal: AbortSignal): unknown
  /** The method that is performed with the item's `id` afterwards, and removes the item from the outbox. */
  done: { [K in keyof M & string]: M[K] extends (id: Item['id'], ...none: never[]) => unknown ? K : never }[keyof M & string]
}

/**
 * Carries out effects outside of the state, such as mails and calls of an API, each at least once. **Call it on every node**
 * that may lead or judge: only the one that does carries them out, and the next one goes on when it is gone. Throws
 * `INVALID_OPTIONS` if an option is missing.
 * @returns a function that ends this node's part
 */
export declare function runEffects<State, M extends Methods, Item extends { id: string | number }>(
  node: Node<State, M>,
  options: EffectOptions<State, M, Item>,
): () => void
