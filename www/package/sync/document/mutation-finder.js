// Finds where an app has mutated immutable state, by keeping a shallow copy of each object.
// Freezing would throw in apps that sort the result of `get()`.
import { isPlain } from '../data/values.js'

/**
 * An object's contents as a flat list of keys and values.
 * @type {(value: any) => unknown[]}
 */
const contentsOf = (value) => {
  if (value instanceof Date) return [undefined, value.getTime()]
  const contents = []
  if (Array.isArray(value) || value instanceof Map || value instanceof Set)
    for (const [key, part] of value.entries()) contents.push(key, part)
  else if (isPlain(value)) for (const key in value) contents.push(key, value[key])
  return contents
}

/**
 * @typedef {object} Snapshot
 * @property {unknown[]} contents
 * @property {Snapshot} [parent]
 * @property {unknown} [key] The object's key in its parent.
 */

/** @type {(snapshot: Snapshot) => string[]} */
const pathOf = ({ parent, key }) => (parent ? [...pathOf(parent), String(key)] : [])

export class MutationFinder {
  /** @type {Map<object, Snapshot>} */
  #snapshots = new Map()

  /**
   * Returns the paths that were mutated since the last call, also in objects that have been
   * replaced since, and remembers this state for the next call.
   * @param {object} state
   */
  check(state) {
    const old = this.#snapshots
    this.#snapshots = new Map([[state, { contents: contentsOf(state) }]])
    // The loop also visits the entries that it adds.
    for (const parent of this.#snapshots.values()) {
      for (let i = 0; i < parent.contents.length; i += 2) {
        const part = parent.contents[i + 1]
        if (typeof part === 'object' && part && !this.#snapshots.has(part))
          this.#snapshots.set(part, { contents: contentsOf(part), parent, key: parent.contents[i] })
      }
    }
    const paths = []
    for (const [value, snapshot] of old) {
      const now = this.#snapshots.get(value)?.contents ?? contentsOf(value)
      const [long, short] =
        now.length > snapshot.contents.length ? [now, snapshot.contents] : [snapshot.contents, now]
      const index = long.findIndex((it, i) => !Object.is(it, short[i]))
      if (index < 0) continue
      const property = isPlain(value) ? [String(long[index - (index % 2)])] : []
      paths.push([...pathOf(snapshot), ...property])
    }
    return paths
  }
}
