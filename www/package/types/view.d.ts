import type { Node, Viewer } from './index.js'
import type { Shared } from './shared.js'

/**
 * Calls `callback` with what the server's `view` returns for this user, and again when that changes.
 * After a logout or a revocation, it gets `undefined`. In a component, use `useView` instead.
 * @param select returns the parts of the state that `view` reads. The view is requested again when
 * their content changes.
 * @returns a function that stops watching
 */
export declare function watchView<View = unknown, State = any>(
  source: Node<State, any> | Shared<State>,
  select: (state: State, user: Viewer) => unknown,
  callback: (view: View | undefined) => void,
): () => void
