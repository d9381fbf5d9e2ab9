// A state from the server while a document shows it as its own. Every hook, edit and perform then
// sees that state, with the user's work on it. base.js decides when it ends.

/** @import { Slices } from '../data/values.js' */
/** @import { SharedDocument } from './shared-document.js' */

export class ShownView {
  #document
  /** The position in the room's log that the node must reach. */
  index = -1
  /**
   * The top-level keys that the server has rendered. The others come from the node.
   * @type {Set<string>}
   */
  keys = new Set()
  /**
   * Set if the page has fetched the view itself: the room's state, without the user's work.
   * @type {Slices | undefined}
   */
  stored
  /**
   * The same as a node has it, with the keys of its items and the histories of its texts.
   * @type {{ state: Slices, index: number } | undefined}
   */
  base
  /** The user has edited the view, or has called a method. */
  isEdited = false
  /** The page has done something that the view does not show. */
  isIncomplete = false

  /** @param {SharedDocument} document */
  constructor(document) {
    this.#document = document
  }

  get source() {
    return this.stored ? 'fetched' : 'rendered'
  }

  /**
   * Shows the keys that are new, and newer values while the user has edited nothing. A layout and
   * a page may each have read the room.
   * @type {(state: Slices, index: number) => void}
   */
  add(state, index) {
    const isNewer = index > this.index && !this.isEdited
    const entries = Object.entries(state).filter(([key]) => isNewer || !this.keys.has(key))
    if (!isNewer && entries.length === 0) return
    const { state: own, initial } = this.#document
    // A server renders the default of a local key, which the page may have set already.
    const values = entries.filter(([key]) => !this.#isLocal(key) || own[key] === initial[key])
    if (!this.#replace(Object.fromEntries(values))) return
    for (const [key] of entries) this.keys.add(key)
    this.index = Math.max(this.index, index)
  }

  /** @param {string} key */
  #isLocal(key) {
    const { local = [] } = this.#document.options
    return Array.isArray(local) ? local.includes(key) : key in local
  }

  /** @param {Slices} values */
  #replace(values) {
    this.isIncomplete ||= this.#document.status.pending > 0
    return this.#document.showFirst(this, values)
  }
}
