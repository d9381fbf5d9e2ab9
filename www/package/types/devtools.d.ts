import type { Methods, Node } from './index.js'

/** The panel: a custom element, `<conflux-devtools>`. */
export interface ConfluxDevtools extends HTMLElement {
  /** The node that it shows. */
  node: Node<any, any> | undefined
}

/**
 * Makes a panel that shows a node, for the page that you develop: who takes part, every action with the state before and
 * after it, and what waits. With its buttons you see what your users see on a slow line, or without one:
 * `document.body.append(devtools(node))`. Only for browsers.
 */
export declare function devtools<State, M extends Methods>(node: Node<State, M>): ConfluxDevtools
