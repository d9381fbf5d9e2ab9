import type { Methods, Node } from './index.js'
import type { Shared } from './shared.js'

/** The panel: a custom element, `<conflux-devtools>`. */
export interface ConfluxDevtools extends HTMLElement {
  /** The node to inspect. */
  node: Node<any, any> | undefined
}

export interface DevtoolsOptions {
  /** Whether the panel is visible at first. Default `true`. */
  open?: boolean
  /** The letter or digit that toggles the overlay, together with Alt and Shift. Default `D`. */
  shortcut?: string
}

/**
 * Creates a debugging panel: `document.body.append(devtools(board))`. For a document, it shows the
 * errors, data, pending changes and users. For a node, it shows the members and the number of pending
 * performs. It lists each saved change with its effect, and can simulate a slow or lost connection.
 * Directly in the body it is an overlay; in any other element it is a normal block.
 * In a development build, its button "Start over" deletes the shared state. Browsers only.
 */
export declare function devtools<State, M extends Methods>(
  source: Node<State, M> | Shared<State, M>,
  options?: DevtoolsOptions,
): ConfluxDevtools
