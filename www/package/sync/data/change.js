// A change to `sync` paths, and what a page makes it from.

/** @import { FieldInput } from '../../addons/text/field-input.js' */
/** @import { Action, Slices } from './values.js' */
/**
 * @typedef {object} Written
 * @property {string[]} names The paths that a change touches.
 * @property {object} fields The properties of the change's action, apart from `type` and `label`.
 * @property {string} [typing] Identifies the edited texts, if the change is typing.
 * @property {() => void} [onSettled]
 * @property {(earlier: Action, maxBytes: number) => Written | undefined} [fold] In a gesture, makes
 *   one change of the previous one and this one. Call it before anything else is written or shown.
 */
/**
 * @typedef {object} WriteContext What a page knows of its node when it makes a change.
 * @property {Freshness} freshness
 * @property {boolean} isConnected
 * @property {boolean} [mayBeLate] A later page may send the change, at any time.
 * @property {Slices} [committed]
 * @property {import('./scope.js').Rules} [addedRules] The page's rules that `committed` lacks.
 * @property {number} [maxBytes] The limit for one change.
 * @property {Slices} [prediction] The provisional state, while it has the result of a pending
 *   method, whose new items may get other keys when it commits.
 */
/**
 * @typedef {WriteContext & { unwritten: string[], isGesture: boolean, fits?: Fits }} WriteOptions
 */
/** @typedef {(edits: unknown[]) => boolean} Fits Whether edits are small enough for one change. */
/**
 * @typedef {object} Update One update of a document or store by its app.
 * @property {Slices} before The shared parts.
 * @property {Slices} after
 * @property {string} label
 * @property {Slices[]} [between] The intermediate states, if it stands for several updates.
 * @property {boolean} [isStaged] It has a document's staged writes. Such updates in a row are joined,
 *   so that their states do not stay in memory.
 * @property {string[][]} [resets] The paths of a document that it has set to `undefined`, and that
 *   show their defaults again. A counter there is set, and not counted.
 * @property {boolean} [isImport] It adds data that a device has saved.
 * @property {{ onSettled(isApplied: boolean): void }[]} [forms] The forms that it saves. Such a
 *   change is never typing, and all of its edits that find no item are reported.
 * @property {FieldInput} [input] The input of an ordinary field during which the store has changed.
 */
/**
 * @typedef {{
 *   path: string[],
 *   value?: unknown,
 *   string?: any[],
 *   source?: { path: any[], id?: string },
 * }} Dropped A part of a change that no longer fits. If the part was the difference of a long string
 *   or a `whole` value, `string` is the path of that value. In a document, `source` has the edit's
 *   own path, and the id of a text edit.
 */
/**
 * @typedef {'early' | 'cached' | 'live'} Freshness What a page showed when it made a change: its
 *   own values, the browser's copy of the shared state, or a state that it has caught up with.
 */

export const CHANGE = '@@conflux/change'
/** The label of a change that reverts another. */
export const UNDO = '@@conflux/undo'
/** The label of a change with data that a device has loaded. It cannot be undone. */
export const LOAD = '@@conflux/load'
/** The label of a change that adds a device's data to the shared data. */
export const ADD = '@@conflux/add'

/** @param {any} action */
export const hasEdits = (action) => action?.type === CHANGE && Array.isArray(action.edits)

/**
 * The size of a change, or a part of one, as it is sent.
 * @param {unknown} value
 */
export const jsonBytes = (value) => new TextEncoder().encode(JSON.stringify(value)).length

/**
 * Runs a step that fails only for a bug in the app. It throws a TypeError then, which a server logs.
 * @type {<T>(step: () => T) => T}
 */
export const asTypeError = (step) => {
  try {
    return step()
  } catch (/** @type {any} */ error) {
    throw Object.assign(new TypeError(error.message), { code: error.code })
  }
}
