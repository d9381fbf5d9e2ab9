// What the two formats of a change have in common: edits (merge/) and patches (patches/).

/** @import { Part } from './parts.js' */
/** @import { Action, Slices } from './values.js' */
/**
 * @typedef {object} Written
 * @property {string[]} names The paths that a change touches.
 * @property {object} fields Its contents.
 * @property {string} [typing] Names the texts in which it types.
 * @property {() => void} [onSettled]
 * @property {(earlier: Action, maxBytes: number) => Written | undefined} [fold] In a gesture, makes
 *   one change of the previous one and this one. Call it before anything else is written or shown.
 */
/**
 * @typedef {object} Link What a page knows of its node when it makes a change.
 * @property {Freshness} freshness
 * @property {boolean} isConnected
 * @property {Slices} [committed]
 * @property {number} [maxBytes] The limit for one change.
 * @property {boolean} [showsPrediction] It shows a pending method, whose items may get other keys.
 */
/** @typedef {Link & { unwritten: string[], isGesture: boolean, maxLength?: number }} WriteOptions */
/**
 * @typedef {object} Writer Makes changes in one of the two formats.
 * @property {(parts: Part[], dispatch: Dispatch, options: WriteOptions) => Written | undefined} write
 *   Returns nothing if the JSON exceeds `maxLength`. May throw.
 * @property {(state: Slices, shown: Slices) => void} [show] The store takes over this state.
 * @property {(state: Slices, part: Part) => Map<unknown, unknown>} [counterparts] See reconcile.js.
 * @property {(change: any, state: Slices) => any} [predict] Judges a pending change in its own page.
 * @property {(change: Action, send: (again: Written) => void) => Dropped[]} [recover] Sends again
 *   what it can of the dropped parts, and returns the others.
 */
/**
 * @typedef {{ before: Slices, after: Slices, label: string, between?: Slices[] }} Dispatch With
 *   `between`, it is several.
 */
/**
 * @typedef {{ path: string[], value?: unknown, string?: any[] }} Dropped
 *   A part of a change that no longer fits. `string` is set to the path of a long
 *   value if only its difference was sent.
 */
/**
 * @typedef {'early' | 'cached' | 'live'} Freshness What a page showed when it made a change: its
 *   own values, the browser's copy of the shared state, or a state that it has caught up with.
 */

export const CHANGE = '@@conflux/change'
/** The label of a change that reverts another. */
export const UNDO = '@@conflux/undo'

/**
 * The size of a change, or a part of one, as it is sent.
 * @param {unknown} value
 */
export const jsonBytes = (value) => new TextEncoder().encode(JSON.stringify(value)).length

/**
 * A document's app writes paths without the name of the synced path.
 * @param {string} message
 */
export const withAppPaths = (message) => message.replace(/(['`])doc\./g, '$1')

/**
 * Runs a step whose errors name a document's paths.
 * @type {<T>(step: () => T) => T}
 */
export const inAppTerms = (step) => {
  try {
    return step()
  } catch (/** @type {any} */ error) {
    // A TypeError, so that a server reports it as a bug.
    throw Object.assign(new TypeError(withAppPaths(error.message)), { code: error.code })
  }
}
