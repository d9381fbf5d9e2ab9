// What the two formats of a change have in common: edits (merge/) and patches (patches/).

/** @import { Edit } from '../merge/operations.js' */
/** @import { Part } from './parts.js' */
/** @import { Action, Slices } from './values.js' */
/**
 * @typedef {{ names: string[], fields: object, onSettled?: () => void }} Written The paths that a
 *   change touches, and its contents.
 */
/**
 * @typedef {object} Writer Makes changes in one of the two formats.
 * @property {(
 *   parts: Part[],
 *   dispatch: Dispatch,
 *   page: { freshness: Freshness, unwritten: string[], isConnected: boolean, maxLength?: number },
 * ) => Written | undefined} write Returns nothing if the JSON exceeds `maxLength`. May throw.
 * @property {(state: Slices, shown: Slices) => void} [show] The store takes over this state.
 * @property {(state: Slices, part: Part) => Map<unknown, unknown>} [counterparts] See reconcile.js.
 * @property {(edit: Edit) => Edit | undefined} [wholeOf]
 * @property {(change: Action, send: (again: Written) => void) => Dropped[]} [recover] Sends again
 *   what it can of the dropped parts, and returns the others.
 */
/**
 * @typedef {{ before: Slices, after: Slices, label: string, between?: Slices[] }} Dispatch With
 *   `between`, it is several.
 */
/**
 * @typedef {{ path: string[], value?: unknown, string?: import('../merge/identity.js').Path }} Dropped
 *   A part of a change that no longer fits. `string` is set if it is a range of that string.
 */
/**
 * @typedef {'early' | 'cached' | 'live'} Freshness What a page showed when it made a change: its
 *   own values, the browser's copy of the shared state, or a state that it has caught up with.
 */

export const CHANGE = '@@conflux/change'
/** The label of a change that reverts another. */
export const UNDO = '@@conflux/undo'
