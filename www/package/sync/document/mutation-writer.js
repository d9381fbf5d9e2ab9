// Saves the mutations of Vue's and Svelte's `useShared`, and keeps a loop of them linear. Each new
// version of a list is a copy of it, so a handler's later writes are only staged: the document
// builds one version for all of them when somebody reads its state, or at the end of the handler.
import { internalsOf, isUnwrapped } from '../../common/source.js'
import { pick } from '../data/values.js'
import { DATA } from '../data/without-proxies.js'

/** @import { SharedSource } from '../../types/shared.js' */
/** @import { Slices } from '../data/values.js' */
/** @import { SharedDocument } from './shared-document.js' */
/** @typedef {{ source: SharedSource<any>, root: { data: Slices } }} Tree */

/**
 * This many of a handler's writes get a version each. merge/compare.js looks at no more than these
 * to tell edits from replacements, so staging the others does not alter the change that is sent.
 */
const UNSTAGED = 21
/** A generous estimate for a number, or for one step of a path, in a change. */
const BYTES = 32

/**
 * Estimates the size of these values as JSON, and stops counting above `limit`.
 * @type {(values: unknown[], limit: number) => number}
 */
const sizeOf = (values, limit) => {
  const queue = [...values]
  let size = 0
  for (const value of queue) {
    size += typeof value === 'string' ? value.length + 3 : BYTES
    if (size > limit) break
    if (typeof value !== 'object' || value === null) continue
    const parts = Symbol.iterator in value ? value : Object.entries(value).flat()
    for (const part of /** @type {Iterable<unknown>} */ (parts)) queue.push(part)
  }
  return size
}

export class MutationWriter {
  #tree
  /** @type {SharedDocument | undefined} A history has none. */
  #document
  /** The number of writes in the running handler. */
  #count = 0
  /** The estimated size of the writes since the last one that got a version of its own. */
  #size = 0
  /**
   * The top-level keys that have staged writes.
   * @type {Set<string>}
   */
  #keys = new Set()

  /** @param {Tree} tree */
  constructor(tree) {
    this.#tree = tree
    this.#document = /** @type {SharedDocument} */ (internalsOf(tree.source)?.document)
  }

  get hasStaged() {
    return this.#keys.size > 0
  }

  /**
   * Saves a write that the tree has made under a top-level key.
   * @param {string} key
   * @param {unknown[]} values What was written.
   * @param {number} depth The length of each value's path.
   */
  save(key, values, depth) {
    const { source, root } = this.#tree
    const document = this.#document
    if (this.#count++ === 0) queueMicrotask(() => this.#endHandler())
    const mustSet = !this.hasStaged && (this.#count <= UNSTAGED || !isUnwrapped(source))
    if (!document || mustSet) {
      const data = root.data[key]
      // Pass the data in the form of a proxy, so that `set` does not search it for proxies.
      return void source.set(key, { [DATA]: () => data })
    }
    this.#keys.add(key)
    // An attached store must show the write at once, and `undefined` must become the key's default.
    const mustBuild = document.attachments.has(key) || (depth === 1 && values[0] === undefined)
    const limit = mustBuild ? 0 : document.stagingLimit
    if (limit < Infinity) this.#size += values.length * depth * BYTES + sizeOf(values, limit)
    // A change that is too large is sent in parts, and can only be split between two versions.
    const isStaged = this.#size < limit
    if (!isStaged) this.#size = 0
    document.write(this.#take, isStaged)
  }

  /**
   * Runs `write`, and returns a function that calls the app's listeners for it, if there are any.
   * @param {() => void} write
   */
  withoutListeners(write) {
    return this.#document ? this.#document.listeners.postpone(write) : void write()
  }

  /** @param {() => unknown[] | false} idsOf See `DevelopmentChecks.afterUnsavedWrite`. */
  checkUnsaved(idsOf) {
    this.#document?.link?.checks?.afterUnsavedWrite(idsOf)
  }

  #take = () => {
    const keys = [...this.#keys]
    this.#keys.clear()
    return pick(this.#tree.root.data, keys)
  }

  #endHandler() {
    this.#count = this.#size = 0
    this.#document?.notify()
  }
}
