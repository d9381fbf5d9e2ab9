import type { Methods, Node } from './index.js'

/** The panel: a custom element, `<conflux-devtools>`. */
export interface ConfluxDevtools extends HTMLElement {
  /** The node to inspect. */
  node: Node<any, any> | undefined
}

/**
 * Creates a debugging panel: `document.body.append(devtools(node))`. It shows the members, pending performs, and each
 * action with the state before and after it, and can simulate a slow or lost connection. Browsers only.
 */
export declare function devtools<State, M extends Methods>(node: Node<State, M>): ConfluxDevtools
