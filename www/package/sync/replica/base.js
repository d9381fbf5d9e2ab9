// Chooses the state on which a page shows its pending work.
//
// The node takes over from a first view once its state is at least as new. Before that it has only
// an older cached copy, which is shown only if the user would otherwise miss something:
//
// | The user has     | The cached copy is shown if                                   |
// | ---------------- | ------------------------------------------------------------- |
// | done nothing yet | the node is offline, or has pending work                      |
// | edited the view  | the node is offline, and has work that the view does not show |
//
// A view that the page has fetched always follows the second row: another tab has made that copy.
import { CONNECTING } from '../../common/connecting.js'

/** @import { Status } from '../../types/index.js' */
/**
 * @typedef {object} Interim What a page shows without its node.
 * @property {'defaults' | 'kept' | 'rendered' | 'fetched'} source `kept` is the last state from
 *   before a component released the document. The last two are first views.
 * @property {number} [index] A view's position in the room's log.
 * @property {boolean} [isEdited] The user has edited the view, or has called a method.
 * @property {boolean} [isIncomplete] The page has done something that the view does not show.
 */
/**
 * @typedef {Pick<Status, 'hasState' | 'phase' | 'lastApplied' | 'reason' | 'pending'> & {
 *   hasStoredWork?: boolean,
 * }} NodeFacts
 */

/** @type {(interim: Interim, node?: NodeFacts) => Interim['source'] | 'cached' | 'live'} */
export const chooseBase = ({ source, index = -1, isEdited, isIncomplete }, node) => {
  if (!node?.hasState) return source
  if (node.phase !== 'forming') return 'live'
  // After the Back button, the cached copy is often newer than the rendered state.
  if (node.lastApplied >= index) return 'cached'
  const isOffline = node.reason !== null && node.reason !== CONNECTING
  const missesSomething =
    source === 'rendered' && !isEdited
      ? isOffline || node.pending > 0
      : isOffline && (isIncomplete || node.hasStoredWork)
  return missesSomething ? 'cached' : source
}

/** @type {(interim: Interim, node?: NodeFacts) => boolean} */
export const prefersNode = (interim, node) => chooseBase(interim, node) !== interim.source
