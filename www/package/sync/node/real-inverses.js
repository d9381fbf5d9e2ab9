// Lets the judge correct an undo that was made before its change was saved.
//
// Ann deletes a column while offline, and undoes that. Her undo has the column as she saw it, but
// her deletion will remove it with all that Bob has added since. A page that stays open replaces the
// undo with the real inverse (addons/undo/undo-reverser.js). After a reload, only the judge can. So
// a change has an `id`, such an undo has that id in `reverts`, and the judge remembers the inverses
// of the latest changes. Neither field is committed.
import { UNDO } from '../data/change.js'
import { invertEdits } from '../merge/merge-state.js'

/** @import { Action, Slices } from '../data/values.js' */
/** @import { PackedEdit } from '../merge/operations.js' */

/** The characters that the inverses of all rooms may have together. */
const MAX_SIZE = 2 ** 22
/** An allowance for the memory around each inverse, in characters. */
const OVERHEAD = 100

export class RealInverses {
  /**
   * The edits as JSON, which keeps no old state alive. The oldest come first.
   * @type {Map<string, string>}
   */
  #inverses = new Map()
  #size = 0

  /**
   * Judges a change, with its real edits if it is a predicted undo.
   * @param {Action} change
   * @param {{ room: unknown, state: Slices }} where
   * @param {(change: Action) => any} judge Returns what the method returns.
   */
  judge(change, { room, state }, judge) {
    /** @param {unknown} id */
    const keyOf = (id) => JSON.stringify([room, id])
    /** @param {PackedEdit[]} edits */
    const remember = (edits) => change.id && this.#remember(keyOf(change.id), JSON.stringify(edits))
    const isPredicted = change.label === UNDO && Array.isArray(change.reverts)
    const edits = isPredicted ? this.#find([...new Set(change.reverts.map(keyOf))]) : undefined
    // A rejected change has nothing to revert.
    remember([])
    if (edits?.length === 0) return undefined
    const result = judge(edits ? { ...change, edits } : change)
    if (change.id && result?.edits) remember(invertEdits(result, state)?.edits ?? [])
    return result
  }

  /**
   * The inverses of these changes in one list, if all are known.
   * @type {(keys: string[]) => PackedEdit[] | undefined}
   */
  #find(keys) {
    const known = keys.flatMap((key) => this.#inverses.get(key) ?? [])
    return known.length === keys.length ? known.flatMap((json) => JSON.parse(json)) : undefined
  }

  /** @type {(key: string, json: string) => void} */
  #remember(key, json) {
    this.#forget(key)
    this.#inverses.set(key, json)
    this.#size += key.length + json.length + OVERHEAD
    if (this.#size <= MAX_SIZE) return
    // Many at once, because finding a map's first key passes all that were deleted before it.
    for (const oldest of this.#inverses.keys()) {
      if (this.#size <= (7 / 8) * MAX_SIZE) break
      this.#forget(oldest)
    }
  }

  /** @param {string} key */
  #forget(key) {
    const json = this.#inverses.get(key)
    if (json !== undefined) this.#size -= key.length + json.length + OVERHEAD
    this.#inverses.delete(key)
  }
}
