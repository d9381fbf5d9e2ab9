// Decides when a document's node takes over from a first view.
//
// The node takes over once its state is at least as new as the view. Before that it has only an
// older cached copy, and shows that only if the user would otherwise miss something:
//
// | The user has     | The cached copy is shown if                                   |
// | ---------------- | ------------------------------------------------------------- |
// | done nothing yet | the node is offline, or has pending work                      |
// | edited the view  | the node is offline, and has work that the view does not show |
//
// A view that the page has fetched always follows the second row: another tab has made that copy.
import { CONNECTING } from '../../common/connecting.js'
import { hostOf } from '../../common/host-of.js'
import { isPlain } from '../data/values.js'

/** @import { ShownView } from './shown-view.js' */
/** @import { Connection } from '../connection/connection.js' */
/** @import { SharedDocument } from './shared-document.js' */

export class ViewHandover {
  #document
  #connection
  /** A node that has taken over never returns to a view. */
  isDone = false

  /**
   * @param {SharedDocument} document
   * @param {Connection} connection
   */
  constructor(document, connection) {
    this.#document = document
    this.#connection = connection
  }

  /** @param {Pick<ShownView, 'index'> & Partial<ShownView>} view */
  isDue({ index, isEdited, isIncomplete, stored }) {
    const { node, freshness } = this.#connection
    if (this.isDone || !node || freshness === 'early') return this.isDone
    const { phase, lastApplied, reason } = node.status()
    // After the Back button, the cached copy is often newer than the rendered state.
    if (phase !== 'forming' || lastApplied >= index) return true
    const isOffline = reason !== null && reason !== CONNECTING
    const host = hostOf(node)
    if (!isEdited && !stored) return isOffline || Boolean(host?.unsaved)
    return isOffline && Boolean(isIncomplete || host?.hasStoredWork)
  }

  /**
   * Starts a perform, and shows its predicted result on the view. The node's own prediction is
   * based on the cached copy, or on the defaults.
   * @type {<Result>(perform: () => Result) => Result}
   */
  predicting(perform) {
    const { model, node } = this.#connection
    const [document, host] = [this.#document, hostOf(node)]
    const view = document.firstView
    if (!view || !host) return perform()
    // Earlier performs are predicted now, so that the last method to run is the new one.
    this.#connection.flush()
    host.provisional()
    /** @type {any} */
    let changes
    model.onPredict = (runOn) => {
      try {
        changes = runOn(document.state)
      } catch {
        // Only the judge's verdict counts.
        changes = undefined
      }
    }
    const result = perform()
    host.provisional()
    model.onPredict = undefined
    if (!isPlain(changes) || document.firstView !== view) return result
    if (!document.showFirst(view, changes)) view.isIncomplete = true
    return result
  }
}
